#include "checkers/properties/group/commit_monotonic.h"

#include <fmt/format.h>

#include <optional>
#include <string>
#include <utility>

#include "checkers/core/witness.h"
#include "checkers/properties/group/guarantees.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/properties/white_box_property.h"

namespace assize::checkers {
namespace {

using ledger::CommitRequest;
using ledger::CommittedOffset;
using ledger::kNoEvent;
using ledger::Ledger;
using ledger::ReadSpan;
using model::PositionReason;

struct Regress {
    std::uint32_t group;
    std::uint32_t partition;
    const CommittedOffset* before;
    const CommittedOffset* after;
    const CommitRequest* request;  // Of `after`. Null: unknown.
};

class RegressSearch {
public:
    RegressSearch(const Ledger& ledger, const Contract& contract)
        : ledger_(ledger), contract_(contract) {}

    Cases<Regress> search() {
        ledger_.commits().for_each([&](std::uint32_t group, std::uint32_t partition,
                                       const ledger::Commits::OfPartition& commits) {
            look_at(group, partition, commits);
        });
        return std::move(found_);
    }
    std::int64_t committed() const { return committed_; }
    std::int64_t set_back() const { return set_back_; }

private:
    void look_at(std::uint32_t group, std::uint32_t partition,
                 const ledger::Commits::OfPartition& commits) {
        const CommittedOffset* before = nullptr;
        for (const CommittedOffset& each : commits.written) {
            committed_ += 1;
            // Commits of a replaced coordinator are in no log.
            if (before && each.coordinator_epoch < before->coordinator_epoch) continue;
            if (before && each.offset < before->offset && before->removed == kNoEvent) {
                const Regress found{group, partition, before, &each, commits.request_of(each)};
                judge(found, commits);
            }
            before = &each;
        }
    }

    void judge(const Regress& found, const ledger::Commits::OfPartition& commits) {
        const bool from_outside = found.after->generation < 0;
        const bool may_be_lost = found.before->acknowledged == kNoEvent &&
                                 found.before->coordinator_epoch < found.after->coordinator_epoch;
        if (from_outside || may_be_lost || was_set_back(found)) {
            set_back_ += 1;
            return;
        }
        Guarantee guarantee{.promise = Promise::kPromised,
                            .reason = "members commit offsets in the order in which they read"};
        if (auto why = excuse_for(found, commits)) {
            guarantee = {.promise = Promise::kNone, .reason = std::move(*why)};
        }
        found_.add(guarantee, found);
    }

    std::optional<std::string> excuse_for(const Regress& found,
                                          const ledger::Commits::OfPartition& commits) const {
        const std::string& group = ledger_.group_name(found.group);
        const CommitRequest* earlier = commits.request_of(*found.before);
        if (commits.is_overtaken(*found.after, earlier)) return std::string(kLateCommit);
        if (auto why = contract_.excuse_for_committed_offset(group, found.before->written_at,
                                                             found.before->coordinator_epoch)) {
            return why;
        }
        if (auto why = contract_.excuse_for_second_topic(ledger_.partition_name(found.partition),
                                                         found.after->written)) {
            return why;
        }
        // A coordinator that has lost an assignment accepts the commits of two owners.
        const ReadSpan* one = read_span_of(earlier, found.partition);
        const ReadSpan* other = read_span_of(found.request, found.partition);
        if (!one || !other || one->reader == other->reader) return std::nullopt;
        if (other->assigned < one->assigned) std::swap(one, other);
        if (one->over != kNoEvent && one->over < other->assigned) return std::nullopt;
        return contract_.excuse_for_lost_assignment(group, one->assigned, found.after->written);
    }

    static bool is_of(const ReadSpan& read_span, const CommitRequest& request,
                      std::uint32_t partition) {
        return read_span.reader == request.reader && read_span.incarnation == request.incarnation &&
               read_span.partition == partition;
    }

    /// Returns the last assignment of the partition to a consumer before its request, or null.
    const ReadSpan* read_span_of(const CommitRequest* request, std::uint32_t partition) const {
        if (!request) return nullptr;
        const ReadSpan* last = nullptr;
        for (const ReadSpan& read_span : ledger_.read_spans().all()) {
            const bool is_before =
                read_span.assigned != kNoEvent && read_span.assigned < request->began;
            if (is_before && is_of(read_span, *request, partition)) last = &read_span;
        }
        return last;
    }

    /// Returns true if the consumer read from a lower position before it committed.
    bool was_set_back(const Regress& found) const {
        // The application of a real consumer may seek back at any time.
        if (!found.request) return contract_.setup().has_real_clients;
        const ReadSpan::Turn* last = nullptr;
        for (const ReadSpan& read_span : ledger_.read_spans().all()) {
            if (!is_of(read_span, *found.request, found.partition)) continue;
            for (const ReadSpan::Turn& turn : read_span.turns) {
                if (turn.event < found.request->began) last = &turn;
            }
        }
        return last && last->reason != PositionReason::kCommitted &&
               last->position <= found.after->offset;
    }

    const Ledger& ledger_;
    const Contract& contract_;
    Cases<Regress> found_;
    std::int64_t committed_ = 0;
    std::int64_t set_back_ = 0;
};

void tell(PropertyVerdict& verdict, const Ledger& ledger, const Regress& found) {
    const std::string& group = ledger.group_name(found.group);
    const std::string& partition = ledger.partition_name(found.partition);
    verdict.summary = fmt::format("the committed offset of group {} for {} went back from {} to {}",
                                  group, partition, found.before->offset, found.after->offset);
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

}  // namespace

PropertyVerdict CommitMonotonic::finish(const Contract& contract) {
    RegressSearch search(ledger_, contract);
    const Cases<Regress> cases = search.search();
    PropertyVerdict verdict =
        verdict_of(Property::kCommitMonotonic, box_, contract, search.committed() > 0);
    const bool is_fenced = verdict.status != Status::kViolated;
    if (cases.first() && is_fenced) {
        mark_violated(verdict, cases);
        tell(verdict, ledger_, *cases.first());
    } else {
        verdict.cases += cases.count();
    }
    verdict.exposure = {{"offsets_committed", search.committed()},
                        {"set_back_by_right", search.set_back()}};
    return verdict;
}

}  // namespace assize::checkers
