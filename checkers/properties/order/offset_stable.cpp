#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include "checkers/core/property_table.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/properties/witness_builder.h"

namespace assize::checkers {
namespace {

using state::Disagreement;
using state::kNoEvent;
using state::kNoNumber;
using state::Ledger;
using state::RecordLocation;
using state::Send;
using state::SendRef;

/// Two observations of different records at the same offset. If both observations are the same
/// event, they contradict the log.
struct Conflict {
    std::uint32_t partition;
    std::int64_t offset;
    SendRef one;
    sim::EventId one_said;
    std::string one_by;
    SendRef other;
    sim::EventId other_said;
    std::string other_by;
    /// The acks setting of the send. Set only if `one_by` is the producer.
    std::optional<std::int8_t> acks = std::nullopt;
};

class ConflictSearch {
public:
    ConflictSearch(const Ledger& ledger, std::function<void(const Conflict&)> report)
        : ledger_(ledger), report_(std::move(report)) {}

    void search() {
        for (const Disagreement& found : ledger_.record_index().disagreements()) {
            add(found);
            compare_others(found);
        }
        ledger_.sends().for_each([&](SendRef ref) {
            const Send send = ledger_.sends().at(ref);
            compare_reported(ref, send);
            compare_written(ref, send);
        });
    }

private:
    void add(const Disagreement& found) {
        report_({.partition = found.partition,
                 .offset = found.offset,
                 .one = found.one,
                 .one_said = found.one_seen,
                 .one_by = reader(found.one_read_span),
                 .other = found.other,
                 .other_said = found.other_seen,
                 .other_by = reader(found.other_read_span)});
    }

    // Compares the later reads of an offset with each other. The ledger compares each read only
    // with the first read of that offset. That is not enough, because the later reads must still
    // agree if the first record was lost.
    void compare_others(const Disagreement& found) {
        const auto [before, is_first] =
            last_at_.try_emplace(std::pair(found.partition, found.offset), found);
        if (is_first) return;
        const Disagreement other = std::exchange(before->second, found);
        if (other.other == found.other) return;
        add({.partition = found.partition,
             .offset = found.offset,
             .one = other.other,
             .one_seen = other.other_seen,
             .one_read_span = other.other_read_span,
             .other = found.other,
             .other_seen = found.other_seen,
             .other_read_span = found.other_read_span});
    }

    void compare_reported(SendRef ref, const Send& send) {
        if (!send.ok() || send.offset == state::kNoOffset || send.partition == kNoNumber) return;
        const auto row = ledger_.record_index().offsets(send.partition).find(send.offset);
        if (!row || row->read_span == kNoNumber || row->send == ref) return;
        const RecordLocation at = location_of(ledger_, row->send, send.partition, send.offset);
        const sim::EventId seen = at.delivered != kNoEvent ? at.delivered : at.final_read;
        if (seen == kNoEvent) return;
        report_({.partition = send.partition,
                 .offset = send.offset,
                 .one = ref,
                 .one_said = send.ended,
                 .one_by = ledger_.sends().producer_name(ref.producer),
                 .other = row->send,
                 .other_said = seen,
                 .other_by = reader(row->read_span),
                 .acks = send.acks});
    }

    /// Finds the reads of a written record at an offset at which no leader has written anything.
    void compare_written(SendRef ref, const Send& send) {
        ledger_.record_index().for_each_location(ref, [&](const RecordLocation& at) {
            if (at.written != kNoNumber || at.delivered == kNoEvent || !send.ok() ||
                at.partition != send.partition)
                return;
            const auto row = ledger_.record_index().offsets(at.partition).get(at.offset);
            if (row.written != kNoNumber || row.read_span == kNoNumber ||
                location_of(ledger_, ref, at.partition, send.offset).written == kNoNumber)
                return;
            report_({at.partition, at.offset, ref, at.delivered, reader(row.read_span), ref,
                     at.delivered, reader(row.read_span)});
        });
    }

    std::string reader(std::uint32_t read_span) const {
        return ledger_.read_spans().reader_name(ledger_.read_spans().all()[read_span].reader);
    }

    const Ledger& ledger_;
    std::function<void(const Conflict&)> report_;
    /// The last disagreement for each partition and offset.
    std::map<std::pair<std::uint32_t, std::int64_t>, Disagreement> last_at_;
};

/// Looks up the leader epochs of the two conflicting records, and returns the lower epoch. Returns
/// -1 if either epoch is unknown.
std::int32_t older_epoch(const Conflict& found, const Ledger& ledger) {
    const auto epoch = [&](SendRef send) {
        const RecordLocation location = location_of(ledger, send, found.partition, found.offset);
        if (location.written == kNoNumber) return -1;
        // A record can be read, lost, and then written again at the same offset. In that case, we
        // do not know the leader epoch of the copy that was read.
        const state::WrittenBatch& batch = ledger.logs().written()[location.written];
        return location.was_read_before(batch) ? -1 : batch.leader_epoch;
    };
    return std::min(epoch(found.one), epoch(found.other));
}

void tell(PropertyVerdict& verdict, const Ledger& ledger, const Conflict& found) {
    WitnessBuilder builder(verdict, ledger);
    const std::string location = builder.location(found.partition, found.offset);
    const std::string one = builder.name(found.one);
    const std::string other = builder.name(found.other);
    verdict.summary =
        fmt::format("{} saw record {} at {}, but {} saw record {} there", found.one_by, one,
                    builder.place(found.partition, found.offset), found.other_by, other);
    verdict.expected = fmt::format("{} = {} for all readers, always", location, one);
    verdict.observed = fmt::format("{} = {} as {} has it", location, other, found.other_by);
    if (found.one_said == found.other_said) {
        verdict.summary =
            fmt::format("{} saw record {} at {}, where no leader wrote it", found.one_by, one,
                        builder.place(found.partition, found.offset));
        verdict.expected = "no record at " + location;
    }
    for (const auto& [send, said, by] :
         {std::tuple(found.one, found.one_said, found.one_by),
          std::tuple(found.other, found.other_said, found.other_by)}) {
        builder.invoked(send);
        builder.written(send, location_of(ledger, send, found.partition, found.offset));
        builder.step(said, fmt::format("{} observes {} = {}", by, location, builder.name(send)),
                     StepKind::kOffsetObserved);
        builder.about(send);
    }
    builder.about(found.partition, found.offset);
    builder.close();
}

Violation violation_of(const Conflict& found, const Ledger& ledger) {
    Violation violation{
        .anomaly = Anomaly::kInconsistentOffsets,
        .scope =
            scope_of(ledger, found.one, {.partition = found.partition, .offset = found.offset}),
        .at = std::max(found.one_said, found.other_said),
        .describe = [&ledger, found](PropertyVerdict& verdict) { tell(verdict, ledger, found); },
        .acks = found.acks};
    violation.scope.leader_epochs = Range::of(older_epoch(found, ledger));
    violation.scope.client = found.one_by;
    violation.scope.peer = found.other_by;
    return violation;
}

}  // namespace

Findings check_offset_stable(const RunState& run) {
    const state::Ledger& ledger = run.ledger();
    const std::int64_t delivered = ledger.read_spans().delivered();
    Findings findings{.property = Property::kOffsetStable,
                      .was_tested = delivered > 0,
                      .exposure = {{"delivered", delivered}}};
    std::int64_t truncations = 0;
    for (const auto& partition : ledger.logs().partitions())
        truncations += static_cast<std::int64_t>(partition.truncations);
    if (ledger.sees_nodes()) findings.exposure["truncations"] = truncations;
    findings.add_search([&ledger](const ViolationSink& sink) {
        const auto report = [&](const Conflict& each) { sink(violation_of(each, ledger)); };
        ConflictSearch(ledger, report).search();
    });
    // The ledger stores only the first few disagreements, so we add the number of the other
    // disagreements to the first violation.
    const state::RecordIndex& index = ledger.record_index();
    if (!findings.violations.empty()) {
        findings.violations.front().cases +=
            index.disagreement_count() - std::ssize(index.disagreements());
    }
    return findings;
}

}  // namespace assize::checkers
