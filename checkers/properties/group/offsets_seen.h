#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/properties/property.h"
#include "model/facts.h"

namespace assize::checkers {

/// Adds the violations of group.offsets-survive or group.commit-monotonic that members see, for
/// runs without facts of coordinators: they are told that a lower offset is committed after a
/// higher one, or begin at another offset than the last acknowledged one and those that may have
/// followed.
void add_offsets_seen_by_members(Findings& findings, const RunState& run);

/// The committed offsets that the operator gets (read_offsets). In a run without facts of
/// coordinators it states them itself, right after each response.
class OffsetsOfOperator {
public:
    using Events =
        EventOf<model::MessageSent, model::MessageReceived, model::CommittedOffsetFetched>;

    void on_event(const Events& event);
    /// Adds the responses that are older than a commit that was acknowledged before their request.
    void add_stale(Findings& findings, const RunState& run) const;

    struct Answer {
        sim::EventId asked;
        std::optional<std::int64_t> offset;
        sim::EventId event;
        sim::Instant at;
    };

private:
    struct Caller {
        std::map<std::pair<sim::HostId, std::int32_t>, sim::EventId> open = {};  // OffsetFetch.
        sim::EventId answered{0};  // The request of the last response.
    };

    std::map<sim::ProcessId, Caller> callers_;
    /// By group and partition. Only the last of equal answers in a row is kept.
    std::map<std::pair<std::string, std::string>, std::vector<Answer>> answers_;
};

}  // namespace assize::checkers
