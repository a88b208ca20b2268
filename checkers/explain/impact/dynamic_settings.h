#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "model/events.h"

namespace assize::checkers {

/// The history of the settings of topics, and of the dynamic settings of brokers.
class DynamicSettings {
public:
    void add(const model::ConfigChanged& change, sim::EventId event);
    /// Makes the keys that the fault changes unknown, unless the controllers report their changes.
    void add(const model::FaultBegan& fault, sim::EventId event);

    /// Returns the value of a key before the event `at`, or std::nullopt if only the nodes' files
    /// set it. The value is empty if it is unknown. `topic` is empty for a key of the brokers.
    std::optional<std::string> value_of(const std::string& topic, const std::string& key,
                                        sim::EventId at) const;

private:
    std::map<std::string, sim::EventId> unknown_since_;  // By key.
    /// By topic and key.
    std::map<std::pair<std::string, std::string>,
             std::map<sim::EventId, std::optional<std::string>>>
        values_;
};

}  // namespace assize::checkers
