#include "model/config/key_definitions.h"

#include <algorithm>
#include <vector>

#include "model/config/words.h"
#include "sim/spelling.h"

namespace assize::model::config {

const KeyDefinition* find_key(Scope scope, std::string_view name) {
    const auto definition = definitions_of(scope);
    const auto found = std::ranges::lower_bound(definition, name, {}, &KeyDefinition::name);
    return found != definition.end() && found->name == name ? &*found : nullptr;
}

const KeyDefinition* find_listener_key(std::string_view name) {
    constexpr std::string_view kPrefix = "listener.name.";
    if (!name.starts_with(kPrefix)) return nullptr;
    name.remove_prefix(kPrefix.size());
    name.remove_prefix(name.find('.') + 1);
    const KeyDefinition* key = find_key(Scope::kBroker, name);
    return key ? key : find_key(Scope::kBroker, name.substr(name.find('.') + 1));
}

std::string_view broker_synonyms(std::string_view name) {
    for (const KeyDefinition& topic : definitions_of(Scope::kTopic)) {
        for (const std::string_view each : Words(topic.broker_keys)) {
            if (each == name) return topic.broker_keys;
        }
    }
    return name;
}

std::optional<std::string_view> nearest_key(Scope scope, std::string_view misspelt) {
    std::vector<std::string_view> names;
    for (const KeyDefinition& key : definitions_of(scope)) {
        if (!key.is_internal) names.push_back(key.name);
    }
    const std::size_t max_edits = std::max<std::size_t>(3, misspelt.size() / 3);
    const auto found = sim::most_similar(misspelt, names, max_edits);
    return found ? std::optional(found->word) : std::nullopt;
}

}  // namespace assize::model::config
