#include "checkers/explain/impact/dynamic_settings.h"

namespace assize::checkers {

void DynamicSettings::add(const model::ConfigChanged& change, sim::EventId event) {
    unknown_since_.erase(change.key);
    const bool concerns_topic = change.resource_type == "topic";
    auto& value = values_[{concerns_topic ? change.resource : "", change.key}][event] =
        change.value;
    if (value && !concerns_topic && !change.resource.empty()) value->clear();
}

void DynamicSettings::add(const model::FaultBegan& fault, sim::EventId event) {
    for (const std::string& key : fault.keys) unknown_since_.emplace(key, event);
}

std::optional<std::string> DynamicSettings::value_of(const std::string& topic,
                                                     const std::string& key,
                                                     sim::EventId at) const {
    if (unknown_since_.contains(key) && unknown_since_.at(key) < at) return "";
    if (const auto history = values_.find({topic, key}); history != values_.end()) {
        const auto next = history->second.lower_bound(at);
        if (next != history->second.begin() && std::prev(next)->second)
            return std::prev(next)->second;
    }
    if (topic.empty()) return std::nullopt;
    // The brokers have another name for most keys of a topic (ServerTopicConfigSynonyms).
    const auto value = value_of("", key == "max.message.bytes" ? "message.max.bytes" : key, at);
    return value ? value : value_of("", "log." + key, at);
}

}  // namespace assize::checkers
