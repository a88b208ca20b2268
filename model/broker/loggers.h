#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace assize::model::broker {

inline constexpr std::string_view kRootLogger = "root";

/// The levels of a broker's loggers, which are lost when its process ends.
/// Source: KIP-412; LoggingController.
/// Departs: nothing is logged. The loggers are always those of a Kafka 4.4.0 that has just started;
/// Kafka adds one when it first uses its class.
class Loggers {
public:
    /// Returns all names, sorted.
    static const std::vector<std::string>& names();

    /// Returns the level of a logger, or else that of the nearest one above it that has a level.
    std::string level_of(std::string_view name) const;
    void set(const std::string& name, const std::string& level) { levels_[name] = level; }
    /// Requires: it is not the root logger.
    void unset(const std::string& name) { levels_.erase(name); }

private:
    std::map<std::string, std::string, std::less<>> levels_{{std::string(kRootLogger), "INFO"}};
};

}  // namespace assize::model::broker
