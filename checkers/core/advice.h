#pragma once

#include <string>
#include <vector>

namespace assize::checkers {

/// A change of the configuration that would have prevented an impact.
struct Advice {
    /// The guarantee that the change would have preserved, such as "durability.acked-survives". May
    /// be empty.
    std::string property;
    /// The owner of the setting, such as "producer-1", "topic orders", "brokers" or
    /// "controllers".
    std::string where;
    std::string key;       // Kafka's name for the setting, such as "acks".
    std::string present;   // The value that the run used, such as "1".
    std::string proposed;  // The recommended value, such as "all".
    std::string cost;      // A sentence that describes the cost of the change.
};

}  // namespace assize::checkers
