#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/properties/property.h"
#include "scenarios/plan/real_node_events.h"

namespace assize::scenarios::real {

/// Finds the uncaught exceptions and the fatal exits of real nodes that no fault explains.
/// Source: docs/reference/real-kafka.md#errors-of-a-node.
class NodeErrors {
public:
    /// The faults that have happened so far, as far as they can explain an error.
    struct Faults {
        bool has_any = false;
        bool has_damaged_message = false;
        /// The nodes whose disks have returned an error or have dropped a write.
        std::set<std::string> with_bad_disk = {};
        /// The controllers and ZooKeeper servers that have lost data that they had synced.
        std::set<std::string> forgetful_voters = {};
    };
    Faults faults;

    void on_start(const std::string& node);
    void on_shutdown(const std::string& node) { jvm_of(node).is_stopping = true; }
    void on_line(const std::string& node, std::string_view line);
    void on_error(const std::string& node, const NodeErrorLogged& error, sim::EventId event);
    /// Called if the JVM has ended although nobody had asked for that.
    void on_exit(const std::string& node, int status, sim::EventId event);

    /// Returns one violation for each JVM with an error that no fault explains.
    std::vector<checkers::Violation> unexplained() const;

private:
    struct Jvm {
        std::string node;
        bool is_stopping = false;
        bool has_failed_start = false;
        bool has_timed_out = false;    // It has given up waiting for the controllers or ZooKeeper.
        bool is_exit_excused = false;  // Another voter had lost data when it exited.
        std::string error = {};        // The first one that nothing explained at its time.
        sim::EventId event{0};
        std::optional<int> status = std::nullopt;
    };

    Jvm& jvm_of(const std::string& node);
    bool explains_all(const std::string& node) const;

    std::vector<Jvm> jvms_;
    std::map<std::string, std::size_t> current_;  // By node.
};

}  // namespace assize::scenarios::real
