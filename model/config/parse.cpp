#include "model/config/parse.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "model/config/key.h"
#include "model/config/key_text.h"
#include "model/config/nearest.h"

namespace assize::model::config {

namespace {

constexpr std::string_view scope_name(Scope scope) {
    switch (scope) {
        case Scope::kBroker: return "broker";
        case Scope::kTopic: return "topic";
        case Scope::kGroup: return "group";
        case Scope::kClientMetrics: return "client metrics";
        case Scope::kProducer: return "producer";
        case Scope::kConsumer: return "consumer";
        case Scope::kAdmin: return "admin";
    }
    return "?";
}

ConfigError bad_value(const KeyFacts& key, std::string_view value) {
    const std::string allowed = allowed_values(key);
    return ConfigError{
        .key = std::string(key.name),
        .message = fmt::format("Invalid value {} for configuration {}{}{}", value, key.name,
                               allowed.empty() ? "" : ": allowed is ", allowed),
    };
}

ConfigError unknown_key(Scope scope, std::string_view name) {
    const auto meant = nearest_key(scope, name);
    return ConfigError{
        .key = std::string(name),
        .message = fmt::format("Unknown {} config name: {}{}", scope_name(scope), name,
                               meant ? fmt::format("; did you mean {}?", *meant) : ""),
    };
}

}  // namespace

sim::Result<Settings, ConfigError> canonical_settings(Scope scope, const Settings& settings,
                                                      UnknownKeys unknown) {
    Settings canonical;
    for (const auto& [name, value] : settings) {
        const KeyFacts* key = find_key(scope, name);
        if (!key && scope == Scope::kBroker) key = find_listener_key(name);
        if (!key && unknown == UnknownKeys::kIgnored) continue;
        if (!key) return sim::Failure(unknown_key(scope, name));
        auto text = canonical_text(*key, value);
        if (!text) return sim::Failure(ConfigError{name, bad_value(*key, value).message});
        canonical.emplace(name, std::move(*text));
    }
    return canonical;
}

template <class C>
std::optional<ConfigError> check(const C& config) {
    for (const Key<C>& key : keys<C>()) {
        if (key.coarser) continue;
        const auto text = key.write(config, key.format());
        if (text && !canonical_text(*key.facts, *text)) return bad_value(*key.facts, *text);
    }
    return find_conflict(config);
}

template <class C>
sim::Result<C, ConfigError> parse_onto(C config, const Settings& settings, UnknownKeys unknown) {
    const auto canonical = TRY(canonical_settings(kScope<C>, settings, unknown));
    // There are hundreds of keys and few settings: the keys are not compared by name.
    std::vector<const KeyFacts*> given;
    for (const auto& setting : canonical) given.push_back(find_key(kScope<C>, setting.first));
    for (const Key<C>& key : keys<C>()) {  // In this order the finer unit wins.
        if (std::ranges::find(given, key.facts) == given.end()) continue;
        const std::string& text = canonical.find(key.facts->name)->second;
        if (!key.read(config, text, key.format())) {
            return sim::Failure(bad_value(*key.facts, text));
        }
    }
    if (auto error = settle(config, settings)) return sim::Failure(std::move(*error));
    if (auto error = find_conflict(config)) return sim::Failure(std::move(*error));
    return config;
}

template <class C>
sim::Result<C, ConfigError> parse(const Settings& settings, UnknownKeys unknown) {
    return parse_onto(C(), settings, unknown);
}

#define ASSIZE_INSTANTIATE(C)                                                                \
    template sim::Result<C, ConfigError> parse<C>(const Settings& settings, UnknownKeys);    \
    template sim::Result<C, ConfigError> parse_onto(C config, const Settings&, UnknownKeys); \
    template std::optional<ConfigError> check(const C& config);

ASSIZE_INSTANTIATE(BrokerConfig)
ASSIZE_INSTANTIATE(TopicConfig)
ASSIZE_INSTANTIATE(ProducerConfig)
ASSIZE_INSTANTIATE(ConsumerConfig)
ASSIZE_INSTANTIATE(AdminConfig)
#undef ASSIZE_INSTANTIATE

}  // namespace assize::model::config
