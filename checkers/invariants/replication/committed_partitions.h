#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checkers/invariants/replication/replication_checker.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/partition_history.h"
#include "model/facts.h"

namespace assize::checkers {

/// The committed states of partitions, wherever the cluster keeps its metadata. Checks their
/// epochs, ISRs, ELRs and reassignments, and passes the states to the checks of replication.
///
/// The ControllerChecker finds what is committed with KRaft, and KafkaZnodes with ZooKeeper.
class CommittedPartitions {
public:
    /// Requires: both outlive this.
    CommittedPartitions(ReplicationChecker& replication, Violations& violations)
        : replication_(replication), violations_(violations) {}

    /// A change of a partition that is committed.
    struct Change {
        const model::PartitionChanged& state;
        PartitionShadow* logs;  // Null if unknown.
        sim::EventId decided_at;
        /// True if only the replicas changed, and these are stored apart from the epochs.
        bool is_of_assignment = false;
        /// Members of the ISR that a leader may be told to ignore. None with KRaft.
        std::vector<std::int32_t> leaving = {};
    };
    void commit(const Change& change);

    /// Returns the committed state of the partition that a change is about, or null.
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
    /// By topic id and index.
    std::map<std::pair<std::string, std::int32_t>, Partition> partitions_;
};

/// The reason of unclean elections that an ElectLeaders request caused.
inline constexpr std::string_view kElectedByOperator = "elect_leaders_unclean";

// Lists of brokers, as facts have them.
namespace broker_lists {

using Numbers = std::vector<std::int32_t>;

bool contains(const Numbers& all, std::int32_t one);
bool includes(const Numbers& all, const Numbers& some);
bool are_apart(const Numbers& some, const Numbers& others);
/// Returns "[1, 2]".
std::string list(const Numbers& numbers);

}  // namespace broker_lists

}  // namespace assize::checkers
