#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "model/facts.h"
#include "sim/facts.h"

namespace assize::checkers {

/// Tracks the failures of nodes and followers that Kafka does not repair by itself.
class NodeFailures {
public:
    using Events = EventOf<sim::ProcessStarted, model::LogDirectoryFailed, model::KraftFailed,
                           model::NodeFailed, model::BrokerFencingLearned, model::BrokerRegistered,
                           model::BrokerRegistrationAccepted, model::FetcherStopped,
                           model::ControlRequestHandled>;

    struct FailedOperation {
        std::string directory;
        std::string operation;  // As in LogDirectoryFailed.
    };
    /// The state of a node since its last start.
    struct Node {
        std::optional<std::string> failed_directory = {};
        std::vector<FailedOperation> failed_operations = {};  // One for each failed directory.
        bool has_failed_again = false;  // A directory had failed in an earlier incarnation, too.
        bool has_metadata_failed = false;
        bool has_log_twice = false;  // In two log directories.
        std::optional<model::BrokerRegistered> registered = {};
        /// The failures of the incarnations before, until the node is unfenced, or gets a request
        /// of a controller.
        bool had_log_twice = false;
        std::optional<std::string> last_failed_directory = {};  // Only if it has failed again.
        bool ever_had_failed_directory = false;
    };

    /// Requires: `trace` outlives this object.
    explicit NodeFailures(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event);

    const std::map<std::string, Node>& nodes() const { return nodes_; }  // By process.
    /// Returns true if the controller has accepted a later registration of another incarnation.
    bool is_replaced(const model::BrokerRegistered& own) const;
    /// The last leader epoch in which a follower refused a batch that began below its log end.
    const std::map<std::string, std::int32_t>& refusals() const { return refusals_; }

private:
    const sim::Trace& trace_;
    std::map<std::string, Node> nodes_;
    std::vector<model::BrokerRegistrationAccepted> accepted_;
    std::map<std::string, std::int32_t> refusals_;  // By partition.
};

}  // namespace assize::checkers
