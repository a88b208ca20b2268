#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>

#include "checkers/core/event_of.h"
#include "checkers/properties/ledger_property.h"
#include "model/facts.h"

namespace assize::checkers {

/// order.key: all records that one incarnation of a producer sends to a topic with the same key are
/// in one partition, unless the application chose the partitions, and are there in the order of
/// their sends. A key may move once for each change of the number of
/// partitions.
/// Source: C13 and P10.
class KeyOrder final : public PropertyChecker {
public:
    using Events = EventOf<model::PartitionChanged, model::FaultBegan>;

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;
    Answers answers() const override { return Answers::kAfterSearch; }

private:
    /// The times at which partitions were created, by topic.
    std::map<std::string, std::set<sim::Instant>, std::less<>> created_;
    std::size_t changes_asked_ = 0;  // By the operator, of any topic.
};

}  // namespace assize::checkers
