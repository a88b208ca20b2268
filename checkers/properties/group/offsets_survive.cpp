#include "checkers/properties/group/offsets_survive.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/properties/group/commit_monotonic.h"
#include "checkers/properties/group/offsets_seen.h"
#include "checkers/properties/white_box_property.h"

namespace assize::checkers {

using state::CommittedOffset;
using state::kNoEvent;

namespace {

std::string in_words(const std::optional<std::int64_t>& offset) {
    return offset ? fmt::format("offset {}", *offset) : "no committed offset";
}

/// Returns the first record that can be the one that `commit` has written, or null.
const CommittedOffset* record_of(const RunConfig::RealCommit& commit,
                                 const std::vector<CommittedOffset>& written) {
    const auto since =
        std::ranges::upper_bound(written, commit.began, {}, &CommittedOffset::written);
    const auto found =
        std::ranges::find(since, written.end(), commit.offset, &CommittedOffset::offset);
    if (found == written.end()) return nullptr;
    return commit.is_transactional || found->written <= commit.acknowledged ? &*found : nullptr;
}

/// Checks whether an OffsetFetch response is stale. The response is stale if a newer commit with a
/// different offset has been acknowledged. Returns that commit, unless the response is correct.
/// `real` may be null.
std::optional<CommittedOffset> missed_by(const std::optional<std::int64_t>& fetched,
                                         const std::vector<CommittedOffset>& written,
                                         const RunConfig::RealCommit* real) {
    const CommittedOffset* of_real = real ? record_of(*real, written) : nullptr;
    for (auto each = written.rbegin(); each != written.rend(); ++each) {
        if (each->removed != kNoEvent || each->offset == fetched) break;
        CommittedOffset missed = *each;
        if (&*each == of_real) missed.acknowledged = real->acknowledged;
        if (missed.acknowledged != kNoEvent) return missed;
    }
    return std::nullopt;
}

void tell(PropertyVerdict& verdict, std::string_view group, std::string_view partition,
          std::string_view coordinator, const std::optional<std::int64_t>& fetched,
          const CommittedOffset& committed, sim::EventId event) {
    verdict.summary = describe_moved_offset(group, partition, committed.offset, fetched);
    verdict.expected = fmt::format("offset {}, which was acknowledged", committed.offset);
    verdict.observed = fmt::format("{} returned {}", coordinator, in_words(fetched));
    verdict.witness = {{committed.written, fmt::format("{} is committed", committed.offset)},
                       {committed.acknowledged, "the consumer is told so"},
                       {event, "violated here"}};
    keep_few(verdict.witness);
    const std::int64_t generation = committed.generation;
    verdict.subjects = {
        {"group", std::string(group), generation, generation + 1},
        {"records", std::string(partition), committed.offset, committed.offset + 1}};
}

}  // namespace

void OffsetsSurvive::on_event(const Events& event) {
    topic_.on_event(event);
    if (const auto* fetched = event.as<model::CommittedOffsetFetched>()) {
        on(*fetched, event);
    } else if (const auto* moved = event.as<model::HighWatermarkMoved>()) {
        move_high_watermark(event, moved->to);
    } else if (const auto* loaded = event.as<model::LogLoaded>()) {
        move_high_watermark(event, loaded->high_watermark);
    } else if (event.as<model::CoordinatorLoaded>()) {
        loaded_ += 1;
    }
}

void OffsetsSurvive::move_high_watermark(const sim::Event& event, std::int64_t to) {
    const auto partition = partition_of(event);
    if (!partition || !event.emitter) return;
    const std::string_view name = trace_.name(*partition);
    if (!name.starts_with("__consumer_offsets-")) return;
    HighWatermark& known = high_watermarks_[{event.emitter->process, std::string(name)}];
    if (known.since < event.at) known.before = known.now;
    known.now = to;
    known.since = event.at;
}

std::int64_t OffsetsSurvive::high_watermark_of(std::string_view group,
                                               const sim::Event& event) const {
    if (!event.emitter) return 0;
    const auto found = high_watermarks_.find({event.emitter->process, topic_.partition_of(group)});
    if (found == high_watermarks_.end()) return 0;
    return found->second.since < event.at ? found->second.now : found->second.before;
}

void OffsetsSurvive::on(const model::CommittedOffsetFetched& payload, const sim::Event& event) {
    fetched_ += 1;
    const std::uint32_t group = ledger_.find_group(payload.group);
    const std::uint32_t partition = ledger_.find_partition(payload.partition);
    if (group == state::kNoNumber || partition == state::kNoNumber) return;
    const std::pair<std::string, std::string> names(payload.group, payload.partition);
    const RunConfig::RealCommit* real = sim::lookup(setup_.real_commits, names);
    // A new coordinator may still wait for the marker, and then returns the earlier offset.
    if (real && real->is_transactional && !payload.require_stable) real = nullptr;
    const auto missed =
        missed_by(payload.offset, ledger_.commits().find(group, partition).written, real);
    if (!missed) return;
    stale_.push_back({.group = std::string(payload.group),
                      .partition = std::string(payload.partition),
                      .committed = *missed,
                      .fetched = payload.offset,
                      .coordinator_epoch = payload.coordinator_epoch,
                      .require_stable = payload.require_stable,
                      .high_watermark = high_watermark_of(payload.group, event),
                      .coordinator = event.emitter
                                         ? std::string(trace_.name(event.emitter->process))
                                         : std::string("the coordinator"),
                      .event = event.id});
}

Violation violation_of(const StaleFetch& stale) {
    return {.anomaly = Anomaly::kStaleOffsetFetch,
            .scope = {.partition = stale.partition,
                      .offsets = Range::of(stale.committed.offset - 1),
                      .group = stale.group},
            .at = stale.event,
            .describe = [&stale](PropertyVerdict& verdict) {
                tell(verdict, stale.group, stale.partition, stale.coordinator, stale.fetched,
                     stale.committed, stale.event);
            }};
}

Findings OffsetsSurvive::finish(const RunState& run) {
    Findings findings{
        .property = Property::kOffsetsSurvive,
        .was_tested = fetched_ > 0,
        .exposure = {{"offsets_fetched", fetched_}, {"coordinators_loaded", loaded_}}};
    for (const StaleFetch& each : stale_) findings.violations.push_back(violation_of(each));
    add_invariants(findings, box_);
    if (!ledger_.sees_nodes()) add_offsets_seen_by_members(findings, run);
    return findings;
}

}  // namespace assize::checkers
