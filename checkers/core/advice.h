#pragma once

#include <string>
#include <vector>

namespace assize::checkers {

/// A change of the configuration that would have prevented an impact.
struct Advice {
    std::string property;  // What it would have kept: "durability.acked-survives". May be empty.
    std::string where;     // Whose key it is: "producer-1", "topic orders" or "brokers".
    std::string key;       // Kafka's: "acks".
    std::string present;   // Its value in the run: "1".
    std::string proposed;  // "all"
    std::string cost;      // What the change costs, in a sentence.
};

}  // namespace assize::checkers
