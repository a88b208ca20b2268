#include "checkers/properties/group/commit_monotonic.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/properties/group/offsets_seen.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/properties/white_box_property.h"

namespace assize::checkers {
namespace {

using model::PositionReason;
using state::CommitRequest;
using state::CommittedOffset;
using state::kNoEvent;
using state::Ledger;
using state::ReadSpan;

class RegressSearch {
public:
    RegressSearch(const Ledger& ledger, const RunState& run) : ledger_(ledger), run_(run) {}

    std::vector<Regress> search() {
        ledger_.commits().for_each([&](std::uint32_t group, std::uint32_t partition,
                                       const state::Commits::OfPartition& commits) {
            look_at(group, partition, commits);
        });
        return std::move(found_);
    }
    std::int64_t committed() const { return committed_; }
    std::int64_t set_back() const { return set_back_; }

private:
    void look_at(std::uint32_t group, std::uint32_t partition,
                 const state::Commits::OfPartition& commits) {
        const CommittedOffset* before = nullptr;
        for (const CommittedOffset& each : commits.written) {
            committed_ += 1;
            // Ignore the commits of a coordinator that has been replaced, because these commits do
            // not stay in the log.
            if (before && each.coordinator_epoch < before->coordinator_epoch) continue;
            if (before && each.offset < before->offset && before->removed == kNoEvent) {
                const Regress found{group, partition, before, &each, commits.request_of(each)};
                judge(found);
            }
            before = &each;
        }
    }

    void judge(const Regress& found) {
        const bool from_outside = found.after->generation < 0;
        const bool may_be_lost = found.before->acknowledged == kNoEvent &&
                                 found.before->coordinator_epoch < found.after->coordinator_epoch;
        if (from_outside || may_be_lost || is_by_position(found)) {
            set_back_ += 1;
            return;
        }
        found_.push_back(found);
    }

    bool is_by_position(const Regress& found) const {
        // The application of a real consumer may seek back at any time.
        if (!found.request) return run_.setup().has_real_clients;
        const auto& commits = ledger_.commits().find(found.group, found.partition);
        return was_set_back(ledger_, commits.request_of(*found.before), *found.request,
                            found.partition);
    }

    const Ledger& ledger_;
    const RunState& run_;
    std::vector<Regress> found_;
    std::int64_t committed_ = 0;
    std::int64_t set_back_ = 0;
};

void tell(PropertyVerdict& verdict, const Ledger& ledger, const Regress& found) {
    const std::string& group = ledger.group_name(found.group);
    const std::string& partition = ledger.partition_name(found.partition);
    verdict.summary =
        describe_moved_offset(group, partition, found.before->offset, found.after->offset);
    verdict.expected = fmt::format("an offset of at least {}", found.before->offset);
    verdict.observed =
        fmt::format("{} in generation {}", found.after->offset, found.after->generation);
    if (found.request) {
        const std::string& name = ledger.read_spans().reader_name(found.request->reader);
        verdict.observed += ", by " + name;
        verdict.witness.push_back(
            {found.request->began, fmt::format("{} commits {}", name, found.after->offset)});
    }
    verdict.witness.push_back(
        {found.before->written, fmt::format("{} is committed", found.before->offset)});
    verdict.witness.push_back({found.after->written, "violated here"});
    keep_few(verdict.witness);
    const std::int64_t generation = found.after->generation;
    verdict.subjects = {{"group", group, generation, generation + 1},
                        {"records", partition, found.after->offset, found.before->offset + 1}};
}

/// Returns true if the consumer received a record at or above `offset` between the events `after`
/// and `before`.
bool got_from(const ReadSpan& read_span, std::int64_t offset, sim::EventId after,
              sim::EventId before) {
    return std::ranges::any_of(read_span.deliveries, [&](const state::Delivery& each) {
        return each.offset >= offset && after < each.event && each.event < before;
    });
}

}  // namespace

std::string describe_moved_offset(std::string_view group, std::string_view partition,
                                  std::int64_t from, std::optional<std::int64_t> to) {
    return fmt::format("the committed offset of group {} for {} {} from {} to {}", group, partition,
                       to > from ? "jumped" : "went back", from, to ? std::to_string(*to) : "none");
}

bool was_set_back(const Ledger& ledger, const CommitRequest* higher, const CommitRequest& request,
                  std::uint32_t partition) {
    const std::string& name = ledger.partition_name(partition);
    const ReadSpan::Turn* last = nullptr;
    const ReadSpan* span_of_last = nullptr;
    for (const ReadSpan& read_span : ledger.read_spans().all()) {
        const bool is_own =
            read_span.reader == request.reader && read_span.incarnation == request.incarnation;
        // Compare partitions by name, because a consumer keeps its position and its commits if the
        // topic is deleted and created again.
        if (!is_own || ledger.partition_name(read_span.partition) != name) continue;
        for (const ReadSpan::Turn& turn : read_span.turns) {
            if (turn.event >= request.began) break;
            if (last && turn.event < last->event) continue;
            last = &turn;
            span_of_last = &read_span;
        }
    }
    if (!last || last->reason == PositionReason::kCommitted) return false;
    const bool is_own =
        higher && higher->reader == request.reader && higher->incarnation == request.incarnation;
    if (last->position > request.offset) return false;
    if (!is_own || higher->began < last->event) return true;
    // The consumer sent `higher` after its position had moved back. This is normal if the
    // application was still processing records that it had read before the move.
    const auto was_reached_only_before = [&](std::int64_t offset) {
        return got_from(*span_of_last, offset, span_of_last->assigned, last->event) &&
               !got_from(*span_of_last, offset, last->event, higher->began);
    };
    // The offset before `higher` can be a transaction marker, which is not delivered.
    return was_reached_only_before(higher->offset - 1) || was_reached_only_before(request.offset);
}

std::vector<Regress> find_regressions(const RunState& run) {
    return RegressSearch(run.ledger(), run).search();
}

Violation violation_of(const Regress& found, const Ledger& ledger) {
    return {
        .anomaly = Anomaly::kCommitRegression,
        .scope = {.partition = ledger.partition_name(found.partition),
                  .offsets = {found.after->offset, found.before->offset},
                  .client =
                      found.request ? ledger.read_spans().reader_name(found.request->reader) : "",
                  .group = ledger.group_name(found.group)},
        .at = found.after->written,
        .describe = [&ledger, found](PropertyVerdict& verdict) { tell(verdict, ledger, found); }};
}

Findings check_commit_monotonic(const RunState& run) {
    const state::Ledger& ledger = run.ledger();
    RegressSearch search(ledger, run);
    Findings findings{.property = Property::kCommitMonotonic};
    add_invariants(findings, run.white_box());
    for (const Regress& each : search.search())
        findings.violations.push_back(violation_of(each, ledger));
    findings.was_tested = search.committed() > 0;
    findings.exposure = {{"offsets_committed", search.committed()},
                         {"set_back_by_right", search.set_back()}};
    if (!ledger.sees_nodes()) add_offsets_seen_by_members(findings, run);
    return findings;
}

}  // namespace assize::checkers
