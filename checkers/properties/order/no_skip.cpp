#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <utility>

#include "checkers/core/property_table.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/properties/witness_builder.h"
#include "checkers/state/clients/segments.h"

namespace assize::checkers {
namespace {

using state::Delivery;
using state::kNoEvent;
using state::kNoNumber;
using state::Ledger;
using state::OffsetFate;
using state::OffsetRow;
using state::ReadSpan;
using state::RecordLocation;
using state::SendRef;

struct Skip {
    const ReadSpan* read_span;
    std::optional<Delivery> before;
    Delivery after;
    std::int64_t offset;
    SendRef send;  // The record at this offset, if known.
    /// The leader epoch of the skipped record or of the record after the gap, whichever is lower.
    std::int32_t leader_epoch = -1;
};

class SkipSearch {
public:
    SkipSearch(const RunState& run, std::function<void(const Skip&)> report)
        : ledger_(run.ledger()), run_(run), report_(std::move(report)) {}

    void search() {
        for (const ReadSpan& read_span : ledger_.read_spans().all()) {
            // If the reader's start position is unknown, we cannot check for a gap before the first
            // delivery.
            bool known = read_span.from != state::kNoOffset || begins_with_turn(read_span);
            hides_aborted_ = reads_committed(run_, ledger_, read_span);
            for_each_delivery(read_span, [&](const Delivery& delivery, std::int64_t at_least,
                                             const std::optional<Delivery>& before) {
                if (known) look_between(read_span, before, delivery, at_least);
                known = true;
            });
        }
    }

private:
    static bool begins_with_turn(const ReadSpan& read_span) {
        return !read_span.turns.empty() && read_span.turns.front().index == 0;
    }

    void look_between(const ReadSpan& read_span, const std::optional<Delivery>& before,
                      const Delivery& after, std::int64_t from) {
        const auto& rows = ledger_.record_index().offsets(read_span.partition);
        rows.for_each_in(from, after.offset, [&](std::int64_t offset, const OffsetRow& row) {
            if (!was_there(read_span.partition, offset, row, after.event)) return;
            const bool is_hidden = hides_aborted_ && !ledger_.is_for_committed_readers(
                                                         read_span.partition, offset, row);
            if (is_hidden || (hides_aborted_ && row.aborted_before_loss)) return;
            const bool was_compacted =
                row.compacted_elsewhere &&
                ledger_.logs().was_cleaned(read_span.partition, offset, after.event);
            if (was_compacted) return;
            Skip skip{.read_span = &read_span,
                      .before = before,
                      .after = after,
                      .offset = offset,
                      .send = row.send};
            skip.leader_epoch =
                std::min(epoch_of(ledger_, row.written), epoch_read(skip)).value_or(-1);
            report_(skip);
        });
    }

    /// Returns the leader epoch of the record after the gap. If this epoch is older than the epoch
    /// of the skipped record, the reader was reading the log of a replaced leader.
    std::optional<std::int32_t> epoch_read(const Skip& skip) const {
        std::int32_t epoch = std::numeric_limits<std::int32_t>::max();
        if (!skip.after.send.known()) return epoch;
        ledger_.record_index().for_each_location(
            skip.after.send, [&](const RecordLocation& location) {
                if (location.partition != skip.read_span->partition ||
                    location.offset != skip.after.offset)
                    return;
                epoch = epoch_of(ledger_, location.written).value_or(epoch);
            });
        return epoch;
    }

    /// Returns true if a reader should receive a record at `offset` when the reader passes that
    /// offset at `event`.
    bool was_there(std::uint32_t partition, std::int64_t offset, const OffsetRow& row,
                   sim::EventId event) const {
        // The record did not exist yet when the reader passed the offset. This happens if a later
        // leader reuses the offset of a lost record.
        if (row.written != kNoNumber && event < ledger_.logs().written()[row.written].written) {
            return false;
        }
        if (!ledger_.sees_nodes() && row.send.known() &&
            event < ledger_.sends().at(row.send).invoked)
            return false;
        if (row.fate == OffsetFate::kRead || row.fate == OffsetFate::kUnread) {
            return is_visible(row);
        }
        if (row.fate != OffsetFate::kDeleted || !is_visible(row)) return false;
        const auto* deletion = ledger_.logs().at(partition).deletion_of(offset);
        return deletion && event < deletion->event;
    }
    bool is_visible(const OffsetRow& row) const {
        if (row.fate == OffsetFate::kRead) return true;
        if (row.written == kNoNumber) return row.seen != kNoEvent;
        // Readers never receive markers. `row.seen` can still be set for a marker, if a record at
        // the same offset was read and then lost.
        const state::WrittenBatch& batch = ledger_.logs().written()[row.written];
        return !batch.control && (row.seen != kNoEvent || batch.committed != kNoEvent);
    }

    const Ledger& ledger_;
    const RunState& run_;
    std::function<void(const Skip&)> report_;
    bool hides_aborted_ = false;  // True if the current reader uses read_committed.
};

void tell(PropertyVerdict& verdict, const Ledger& ledger, const Skip& found) {
    WitnessBuilder builder(verdict, ledger);
    const std::string& reader = builder.reader(*found.read_span);
    const std::string location = builder.location(found.read_span->partition, found.offset);
    const std::string name = found.send.known() ? builder.name(found.send) : "a record";
    verdict.summary = fmt::format("{} skipped {}, which holds {}", reader,
                                  builder.place(found.read_span->partition, found.offset), name);
    verdict.expected = fmt::format("{} = {} for each reader that passes it", location, name);
    if (found.before) {
        verdict.observed =
            fmt::format("{} read {} and then {}", reader, found.before->offset, found.after.offset);
        builder.step(found.before->event, fmt::format("{} reads {}", reader, found.before->offset));
    } else {
        verdict.observed = fmt::format("{} read {} first", reader, found.after.offset);
        builder.step(found.read_span->assigned, fmt::format("{} begins to read", reader));
    }
    builder.step(found.after.event, fmt::format("{} reads {}", reader, found.after.offset));
    if (found.send.known()) {
        builder.invoked(found.send);
        for (const RecordLocation& at : ledger.record_index().locations_of(found.send)) {
            if (at.partition != found.read_span->partition || at.offset != found.offset) continue;
            builder.written(found.send, at);
            builder.delivered(found.send, at);
        }
        builder.about(found.send);
    }
    builder.about(found.read_span->partition, found.offset);
    builder.close();
}

Violation violation_of(const Skip& found, const RunState& run) {
    const Ledger& ledger = run.ledger();
    Scope scope = scope_of(ledger, found.send,
                           {.partition = found.read_span->partition, .offset = found.offset});
    scope.leader_epochs = Range::of(found.leader_epoch);
    scope.client = ledger.read_spans().reader_name(found.read_span->reader);
    return {
        .anomaly = Anomaly::kPollSkip,
        .scope = std::move(scope),
        .at = std::max({found.after.event, last_change_of(found.send, run),
                        last_change_of(found.after.send, run)}),
        .describe = [&ledger, found](PropertyVerdict& verdict) { tell(verdict, ledger, found); }};
}

}  // namespace

Findings check_no_skip(const RunState& run) {
    const std::int64_t delivered = run.ledger().read_spans().delivered();
    Findings findings{.property = Property::kNoSkip,
                      .was_tested = delivered > 0,
                      .exposure = {{"delivered", delivered}}};
    findings.add_search([&run](const ViolationSink& sink) {
        SkipSearch(run, [&](const Skip& each) { sink(violation_of(each, run)); }).search();
    });
    return findings;
}

}  // namespace assize::checkers
