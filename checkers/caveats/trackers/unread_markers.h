#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/replication/loss_oracle.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the leaders that have read their log while it contained a damaged record. After a restart
/// or a truncation, a replica rebuilds its transaction state from its log. The replica misses all
/// markers from the damaged record onwards, but it does see the markers that are written later.
/// Source: docs/reference/caveats.md.
class UnreadMarkers {
public:
    using Events = EventOf<model::BecameLeader, model::LogLoaded, model::LogTruncated>;

    struct Leader {
        std::string partition;  // "orders-0"
        std::int32_t broker;
        std::int64_t damaged_at;  // The first damaged offset.
        sim::EventId read_at;     // The restart or truncation that made the replica read its log.
        sim::EventId since;
    };

    /// Requires: the arguments outlive this object.
    UnreadMarkers(const sim::Trace& trace, const LossOracle& losses)
        : trace_(trace), losses_(losses) {}

    void on_event(const Events& event);

    const std::vector<Leader>& leaders() const { return leaders_; }

private:
    const sim::Trace& trace_;
    const LossOracle& losses_;
    std::map<std::pair<sim::NameId, std::int32_t>, sim::EventId>
        reads_;  // By partition and broker.
    std::vector<Leader> leaders_;
};

}  // namespace assize::checkers
