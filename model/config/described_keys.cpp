#include "model/config/described_keys.h"

#include <array>
#include <set>
#include <utility>

#include "model/config/key_text.h"
#include "model/config/release.h"
#include "model/config/value.h"
#include "model/config/words.h"

namespace assize::model::config {

namespace {

using Synonym = DescribedKey::Synonym;

std::optional<std::string> default_at(const BrokerSettings& broker,
                                      const KeyDefinition* definition) {
    const auto text = definition ? default_of(broker.release, *definition) : std::nullopt;
    return text ? std::optional(std::string(*text)) : std::nullopt;
}

/// Returns the canonical text of a value that was validated when it was set.
std::string canonical(const KeyDefinition& definition, const std::string& text) {
    return canonical_text(definition, text).value_or(text);
}

std::array<std::pair<const Settings*, Source>, 3> places_of(const BrokerSettings& broker) {
    return {std::pair{&broker.own, Source::kDynamicBroker},
            std::pair{&broker.of_all, Source::kDynamicDefaultBroker},
            std::pair{&broker.file, Source::kStaticBroker}};
}

/// Returns the values of a broker's key and of its synonyms, the strongest first. Synonyms before
/// the first value of the key itself are omitted, as in Kafka.
std::vector<Synonym> synonyms_of(std::string_view key, const BrokerSettings& broker) {
    const KeyDefinition* definition = find_key(broker.release, Scope::kBroker, key);
    const bool is_secret = !definition || definition->type == KeyType::kPassword;
    std::vector<Synonym> synonyms;
    const auto add = [&](std::string_view name, std::optional<std::string> value, Source source) {
        if (!value || (synonyms.empty() && name != key)) return;
        if (is_secret) value.reset();
        synonyms.push_back({std::string(name), std::move(value), source});
    };
    for (const auto& [settings, source] : places_of(broker)) {
        for (const std::string_view name : Words(broker_synonyms(key))) {
            add(name, sim::optional_at(*settings, name), source);
        }
    }
    for (const std::string_view name : Words(broker_synonyms(key))) {
        const KeyDefinition* synonym = name == key ? definition : find_key(Scope::kBroker, name);
        add(name, default_at(broker, synonym), Source::kDefault);
    }
    return synonyms;
}

}  // namespace

std::optional<std::string> value_at_broker(std::string_view key, const BrokerSettings& broker) {
    const KeyDefinition* definition = find_key(broker.release, Scope::kBroker, key);
    for (const auto& [settings, source] : places_of(broker)) {
        if (auto text = sim::optional_at(*settings, key))
            return definition ? canonical(*definition, *text) : *text;
    }
    return default_at(broker, definition);
}

namespace {

/// Converts the value of a broker's key to the unit of a topic's key, which may be finer.
std::string in_unit_of(std::string_view key, std::string_view broker_key, const std::string& text) {
    const std::int64_t factor = unit_of(broker_key) / unit_of(key);
    const auto number = factor == 1 ? std::nullopt : read_number(text);
    return number && *number >= 0 ? std::to_string(*number * factor) : text;
}

std::optional<std::string> inherited_value(const KeyDefinition& definition,
                                           const BrokerSettings& broker) {
    for (const std::string_view name : Words(definition.broker_keys)) {
        if (const auto text = value_at_broker(name, broker)) {
            return in_unit_of(definition.name, name, *text);
        }
    }
    return default_at(broker, &definition);
}

std::string_view first_of(std::string_view words) {
    return words.substr(0, words.find(' '));
}

/// Describes a key that the resource either sets itself or inherits from the broker.
DescribedKey describe(const KeyDefinition& definition, const Settings& own, Source source,
                      const BrokerSettings& broker) {
    DescribedKey key{.name = std::string(definition.name), .definition = &definition};
    if (!definition.broker_keys.empty()) {
        key.synonyms = synonyms_of(first_of(definition.broker_keys), broker);
    }
    if (const auto text = sim::optional_at(own, definition.name)) {
        key.value = canonical(definition, *text);
        key.synonyms.insert(key.synonyms.begin(),
                            Synonym{std::string(definition.name), key.value, source});
    } else {
        key.value = inherited_value(definition, broker);
    }
    if (!key.synonyms.empty()) key.source = key.synonyms.front().source;
    return key;
}

std::vector<DescribedKey> describe_all(Scope scope, const Settings& own, Source source,
                                       const BrokerSettings& broker) {
    std::vector<DescribedKey> keys;
    for (const KeyDefinition& definition : definitions_of(scope)) {
        DescribedKey key = describe(definition, own, source, broker);
        // An internal key is listed if it is set: for a group, also by the broker.
        const bool is_set =
            scope == Scope::kGroup ? key.source != Source::kDefault : own.contains(definition.name);
        if (!definition.is_internal || is_set) keys.push_back(std::move(key));
    }
    return keys;
}

}  // namespace

std::vector<DescribedKey> describe_broker(const BrokerSettings& broker) {
    std::set<std::string, std::less<>> names;
    for (const KeyDefinition& definition : definitions_of(Scope::kBroker)) {
        if (definition.is_internal || !find_key(broker.release, Scope::kBroker, definition.name))
            continue;
        names.emplace(definition.name);
    }
    for (const auto& [settings, source] : places_of(broker)) {
        for (const auto& [name, text] : *settings) names.insert(name);
    }
    std::vector<DescribedKey> keys;
    for (const std::string& name : names) {
        DescribedKey key{.name = name,
                         .definition = find_key(broker.release, Scope::kBroker, name),
                         .synonyms = synonyms_of(name, broker)};
        if (!key.is_sensitive()) key.value = value_at_broker(name, broker);
        if (!key.synonyms.empty()) key.source = key.synonyms.front().source;
        keys.push_back(std::move(key));
    }
    return keys;
}

std::vector<DescribedKey> describe_all_brokers(const Settings& of_all) {
    const Settings none;
    std::vector<DescribedKey> keys;
    for (const auto& [name, text] : of_all) {
        DescribedKey key{.name = name,
                         .definition = find_key(Scope::kBroker, name),
                         .source = Source::kDynamicDefaultBroker,
                         .synonyms = synonyms_of(name, {none, of_all, none})};
        std::erase_if(key.synonyms, [](const Synonym& each) {
            return each.source != Source::kDynamicDefaultBroker;
        });
        if (!key.is_sensitive()) key.value = text;
        keys.push_back(std::move(key));
    }
    return keys;
}

std::vector<DescribedKey> describe_topic(const Settings& own, const BrokerSettings& broker) {
    std::vector<DescribedKey> keys = describe_all(Scope::kTopic, own, Source::kTopic, broker);
    std::erase_if(keys, [&](const DescribedKey& key) {
        return key.definition && !find_key(broker.release, Scope::kTopic, key.name);
    });
    return keys;
}

namespace {

/// Uses the strongest setting of the broker under any of its names, or else Kafka's
/// default.
void inherit_setting(DescribedKey& key, const BrokerSettings& broker) {
    for (const auto& [settings, source] : places_of(broker)) {
        for (const std::string_view name : Words(key.definition->broker_keys)) {
            const auto text = sim::optional_at(*settings, name);
            if (!text) continue;
            key.source = source;
            key.value = in_unit_of(key.name, name, canonical(*key.definition, *text));
            return;
        }
    }
    key.source = Source::kDefault;
    key.value = default_at(broker, key.definition);
}

}  // namespace

std::vector<DescribedKey> describe_new_topic(const Settings& own, const BrokerSettings& broker) {
    std::vector<DescribedKey> keys = describe_topic(own, broker);
    for (DescribedKey& key : keys) {
        if (key.source != Source::kTopic) {
            inherit_setting(key, broker);
        } else if (broker.release == Release::k4_4) {
            key.value =
                sim::optional_at(own, key.name);  // The controller repeats the text of the request.
        }
    }
    return keys;
}

std::vector<DescribedKey> describe_group(const Settings& own, const BrokerSettings& broker) {
    std::vector<DescribedKey> keys = describe_all(Scope::kGroup, own, Source::kGroup, broker);
    for (DescribedKey& key : keys) {
        if (!key.definition->broker_keys.empty()) continue;
        if (auto text = default_at(broker, key.definition)) {
            key.synonyms.push_back({key.name, std::move(text), Source::kDefault});
        }
    }
    return keys;
}

std::vector<DescribedKey> describe_client_metrics(const Settings& own) {
    const Settings none;
    return describe_all(Scope::kClientMetrics, own, Source::kClientMetrics, {none, none, none});
}

}  // namespace assize::model::config
