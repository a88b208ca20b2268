#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/state/cluster/process_history.h"
#include "model/events.h"
#include "sim/events.h"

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
        std::string operation;  // The operation, as named in LogDirectoryFailed.
    };
    /// The state of a node since its last start.
    struct Node {
        std::optional<std::string> failed_directory = {};
        /// One entry for each failed directory.
        std::vector<FailedOperation> failed_operations = {};
        /// True if a directory also failed before an earlier restart of the node.
        bool has_failed_again = false;
        bool has_metadata_failed = false;
        bool has_log_twice = false;  // True if the same log exists in two log directories.
        std::optional<model::BrokerRegistered> registered = {};
        /// `had_log_twice` and `last_failed_directory` describe failures from before the node's
        /// last restart. They are cleared when the node is unfenced or receives a request from a
        /// controller.
        bool had_log_twice = false;
        /// The directory that failed before the last restart. Set only if that was not the node's
        /// first failure of a directory.
        std::optional<std::string> last_failed_directory = {};
        bool ever_had_failed_directory = false;
        /// True if a corrupt record made a start fail, and the node has had no replica since.
        bool fails_on_corrupt_record = false;
    };
    /// A restarted broker became the leader of a partition before it had registered.
    struct EarlyLeader {
        std::string node;
        std::string partition;
        std::int64_t log_end;
        sim::EventId event;
    };

    /// Requires: The arguments outlive this object.
    NodeFailures(const sim::Trace& trace, const ProcessHistory& processes)
        : trace_(trace), processes_(processes) {}

    void on_event(const Events& event);
    /// Takes an event of any kind that a real node has written to its log.
    void on_logged(const sim::Event& event);

    /// Returns the nodes by process name.
    const std::map<std::string, Node>& nodes() const { return nodes_; }
    /// Returns true if the controller has accepted a later registration from another incarnation of
    /// the same broker.
    bool is_replaced(const model::BrokerRegistered& own) const;
    /// Returns, for each partition, the last leader epoch in which a follower rejected a fetched
    /// batch because the batch started below the follower's log end offset.
    const std::map<std::string, std::int32_t>& rejections() const { return rejections_; }
    /// Only logged events add to this list, because a simulated broker registers first.
    const std::vector<EarlyLeader>& early_leaders() const { return early_leaders_; }

private:
    const sim::Trace& trace_;
    const ProcessHistory& processes_;
    std::map<std::string, Node> nodes_;
    std::vector<model::BrokerRegistrationAccepted> accepted_;
    std::map<std::string, std::int32_t> rejections_;  // By partition.
    std::vector<EarlyLeader> early_leaders_;
};

}  // namespace assize::checkers
