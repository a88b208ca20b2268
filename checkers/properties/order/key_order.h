#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/properties/ledger_property.h"
#include "model/events.h"

namespace assize::checkers {

/// Two sends of one producer with the same key that went to different partitions.
struct PartitionMismatch {
    state::SendRef one;  // The first send with that key.
    state::SendRef other;
};

/// Returns each send that went to another partition than the first send with its key, even if the
/// number of partitions had changed.
std::vector<PartitionMismatch> find_moved_keys(const state::Ledger& ledger);
Violation violation_of(const PartitionMismatch& found, const state::Ledger& ledger);

/// Checks order.key: if a producer sends records with the same key to a topic, the records must be
/// in one partition, in the order in which they were sent. Each incarnation (the time between two
/// restarts) of a producer is checked separately.
///
/// The records may be in different partitions if the application chose the partitions. A key may
/// also move once for each change in the number of partitions.
/// Source: the invariants `keys_delivered_in_order` and `same_key_same_partition`.
class KeyOrder final : public PropertyChecker {
public:
    using Events = EventOf<model::PartitionChanged, model::FaultBegan>;

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;
    Decides decides() const override { return Decides::kAfterSearch; }

private:
    /// For each topic, the times at which its partitions were created.
    std::map<std::string, std::set<sim::Instant>, std::less<>> created_;
    /// The number of times that the simulated admin client tried to create a topic or to add
    /// partitions.
    std::size_t changes_asked_ = 0;
};

}  // namespace assize::checkers
