#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_config.h"
#include "checkers/invariants/white_box.h"
#include "checkers/properties/property.h"
#include "checkers/state/ledger.h"
#include "model/events.h"

namespace assize::checkers {

/// An OffsetFetch response whose offset is older than an acknowledged commit.
struct StaleFetch {
    std::string group;
    std::string partition;
    state::CommittedOffset committed;
    std::optional<std::int64_t> fetched;
    std::int32_t coordinator_epoch;
    bool require_stable;
    std::int64_t high_watermark;  // The coordinator's high watermark before the response.
    std::string coordinator;
    sim::EventId event;
};

Violation violation_of(const StaleFetch& stale);

/// Checks group.offsets-survive: after a commit has been acknowledged to a consumer, every
/// OffsetFetch must return that offset or the offset of a later commit. This applies until the
/// offset expires or is deleted.
/// Source: `offset_fetch_returns_last_commit` and `committed_offset_is_returned`;
/// docs/internals/rules.md#coordinators.
class OffsetsSurvive final : public PropertyChecker {
public:
    using Events = EventOfAll<OffsetsTopic::Events,
                              EventOf<model::CommittedOffsetFetched, model::HighWatermarkMoved,
                                      model::LogLoaded, model::CoordinatorLoaded>>;

    /// Requires: The arguments must outlive this object, and must receive each event before this
    /// object does.
    OffsetsSurvive(const RunConfig& setup, const sim::Trace& trace, const state::Ledger& ledger,
                   const WhiteBox& box)
        : setup_(setup), trace_(trace), ledger_(ledger), box_(box) {}

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;
    const std::vector<StaleFetch>& stale() const { return stale_; }

private:
    /// The high watermark of a replica of __consumer_offsets.
    struct HighWatermark {
        std::int64_t before = 0;  // The high watermark just before the time `since`.
        std::int64_t now = 0;
        sim::Instant since = sim::Instant::origin();
    };

    void on(const model::CommittedOffsetFetched& payload, const sim::Event& event);
    void move_high_watermark(const sim::Event& event, std::int64_t to);
    std::int64_t high_watermark_of(std::string_view group, const sim::Event& event) const;

    const RunConfig& setup_;
    const sim::Trace& trace_;
    const state::Ledger& ledger_;
    const WhiteBox& box_;
    OffsetsTopic topic_;
    std::map<std::pair<sim::ProcessId, std::string>, HighWatermark> high_watermarks_;
    std::vector<StaleFetch> stale_;
    std::int64_t fetched_ = 0;
    std::int64_t loaded_ = 0;
};

}  // namespace assize::checkers
