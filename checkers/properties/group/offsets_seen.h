#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/properties/property.h"
#include "model/events.h"

namespace assize::checkers {

/// Adds the violations of group.offsets-survive or group.commit-monotonic that the members of a
/// group can observe. This function is used for runs that have no events from coordinators.
///
/// There are two kinds of violations. In the first kind, a commit of a lower offset succeeds after
/// a commit of a higher offset. In the second kind, a member starts at a wrong offset. The member
/// must start at the last acknowledged commit, or at a commit that may have taken effect later.
void add_offsets_seen_by_members(Findings& findings, const RunState& run);

/// Collects the committed offsets that the simulated admin client fetches for the action
/// read_offsets. If the run has no events from coordinators, the admin client itself emits an event
/// with the offsets directly after each response.
class OffsetsOfOperator {
public:
    using Events =
        EventOf<model::MessageSent, model::MessageReceived, model::CommittedOffsetFetched>;

    void on_event(const Events& event);
    /// Adds a violation for each stale response. A response is stale if its offset is older than a
    /// commit that was acknowledged before the request was sent.
    void add_stale(Findings& findings, const RunState& run) const;

    struct Response {
        sim::EventId asked;
        std::optional<std::int64_t> offset;
        sim::EventId event;
        sim::Instant at;
        bool is_stable = false;  // True if the coordinator has waited for pending transactions.
    };

private:
    struct Caller {
        /// The OffsetFetch requests in flight, keyed by peer and correlation id.
        std::map<std::pair<sim::HostId, std::int32_t>, sim::EventId> open = {};
        sim::EventId responded{0};  // The event at which the last answered request was sent.
    };

    std::map<sim::ProcessId, Caller> callers_;
    /// The responses for each group and partition. If consecutive responses are equal, only the
    /// last response is kept.
    std::map<std::pair<std::string, std::string>, std::vector<Response>> responses_;
};

}  // namespace assize::checkers
