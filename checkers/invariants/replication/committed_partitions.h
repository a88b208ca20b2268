#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checkers/invariants/replication/replication_checker.h"
#include "checkers/invariants/violation.h"
#include "model/events.h"

namespace assize::checkers {

/// Holds the committed state of each partition, with KRaft or with ZooKeeper. Checks the epochs,
/// ISRs, ELRs and reassignments in these states, and passes the states to the ReplicationChecker.
///
/// The committed states come from ControllerChecker with KRaft, and from KafkaZnodes with
/// ZooKeeper.
class CommittedPartitions {
public:
    /// Requires: The arguments outlive this object.
    CommittedPartitions(ReplicationChecker& replication, Violations& violations)
        : replication_(replication), violations_(violations) {}

    /// A committed change of a partition.
    struct Change {
        const model::PartitionChanged& state;
        PartitionShadow* logs;  // Null if unknown.
        sim::EventId decided_at;
        /// True if only the replica assignment changed, so that the epochs need not increase. This
        /// happens with ZooKeeper, which stores the assignment and the epochs in different znodes.
        bool concerns_assignment = false;
        /// The replicas that a reassignment is removing or has removed. With ZooKeeper, a leader
        /// may stop waiting for them while they are still in the ISR. With KRaft, the list is
        /// always empty.
        std::vector<std::int32_t> leaving = {};
    };
    void commit(const Change& change);

    /// Returns the last committed state of the partition that `change` refers to. Returns null if
    /// the partition has no committed state.
    const model::PartitionChanged* before(const model::PartitionChanged& change) const;

private:
    struct Partition {
        model::PartitionChanged state;
        sim::EventId decided_at;
    };

    void check_sets(const model::PartitionChanged& now, sim::EventId at);
    void check_epochs(const Partition& before, const model::PartitionChanged& now, sim::EventId at);
    void check_reassignment(const Partition& before, const model::PartitionChanged& now,
                            sim::EventId at);

    ReplicationChecker& replication_;
    Violations& violations_;
    /// Keyed by topic id and partition index.
    std::map<std::pair<std::string, std::int32_t>, Partition> partitions_;
};

/// The `reason` of an unclean election that an ElectLeaders request caused.
inline constexpr std::string_view kElectedByOperator = "elect_leaders_unclean";

// A list of broker ids, in the form that events use.
namespace broker_lists {

using Numbers = std::vector<std::int32_t>;

bool contains(const Numbers& all, std::int32_t one);
bool includes(const Numbers& all, const Numbers& some);
bool are_apart(const Numbers& some, const Numbers& others);
/// Formats a list, such as "[1, 2]".
std::string list(const Numbers& numbers);

}  // namespace broker_lists

}  // namespace assize::checkers
