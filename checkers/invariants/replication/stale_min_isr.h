#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>

namespace assize::checkers {

/// The members of a partition's ELR that may lack committed records, because the leader had not
/// learnt yet that min.insync.replicas was raised.
///
/// The controller adds a replica to the ELR by the new minimum, and the leader goes on committing
/// records by the old one. The response to AlterPartition does not have the minimum.
/// Source: docs/kafka/stale-min-isr.md.
class StaleMinIsr {
public:
    using Brokers = std::set<std::int32_t>;

    /// The state of the partition in the committed metadata.
    struct State {
        std::optional<std::int32_t> leader;
        const Brokers& isr;
        const Brokers& elr;
        std::int32_t min_isr;
        std::int64_t committed_end;
        bool leader_lags;  // It has not applied the last change of min.insync.replicas.
    };

    /// Called when a broker begins to lead with a minimum, or changes it.
    void on_leader(std::int32_t broker, std::int32_t min_isr);
    /// Called after each change of the state or of the leader's minimum.
    void update(const State& state);

    /// Returns the first offset that a replica may lack.
    std::optional<std::int64_t> may_lack_from(std::int32_t broker) const;

private:
    std::optional<std::int32_t> leader_;
    std::int32_t min_isr_of_leader_ = 0;
    std::map<std::int32_t, std::int64_t> behind_;  // By broker.
};

}  // namespace assize::checkers
