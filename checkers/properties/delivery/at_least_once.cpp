#include "checkers/properties/delivery/at_least_once.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/property_table.h"
#include "checkers/properties/delivery/deleted_records.h"
#include "checkers/properties/delivery/missing_batches.h"
#include "checkers/properties/group/delivery.h"
#include "checkers/properties/unchecked_records.h"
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
using state::Send;
using state::SendFate;
using state::SendRef;

/// An acknowledged send that a reader did not receive.
struct Missing {
    SendRef send;
    /// The current or former location of the record, if known.
    std::optional<RecordLocation> location = std::nullopt;
    /// The period of reading (ReadSpan) in which a reader skipped the record. Null if the location
    /// is unknown, or if no reader reached the location.
    const ReadSpan* read_span = nullptr;
    /// The reset that moved the reader past the record, if any.
    const ReadSpan::Turn* reset = nullptr;
    std::int64_t position_before_reset = 0;
};

struct MissingSends {
    std::int64_t acknowledged = 0;
    std::int64_t deleted = 0;  // Records deleted by retention or DeleteRecords.
    /// Records in partitions that the final check did not read to the end.
    std::int64_t unchecked = 0;
    std::string why_unchecked = {};  // The reason why the first such record could not be checked.
    std::int64_t for_consumers = 0;  // Records that consumers without a group had to read.
    std::int64_t passed = 0;         // Records that consumers without a group skipped.
    /// Records that retention deleted before a consumer without a group read them.
    std::int64_t expired = 0;
    std::vector<Violation> stalls = {};
};

Violation violation_of(const Missing& missing, const RunState& run);
Violation stall_of_consumer(const ReadSpan& span, Range offsets, std::int64_t records,
                            const RunState& run);

class MissingSearch {
public:
    MissingSearch(const RunState& run, const ViolationSink& sink)
        : ledger_(run.ledger()), run_(run), sink_(sink) {}

    MissingSends search() {
        ledger_.sends().for_each([&](SendRef send) {
            if (ledger_.sends().at(send).ok()) look_for(send);
        });
        for (const ReadSpan& read_span : ledger_.read_spans().all()) {
            if (read_span.over == kNoEvent && is_consumer(read_span)) look_at(read_span);
        }
        return std::move(found_);
    }

private:
    /// Returns true for consumers without a group. Groups are checked as a whole.
    bool is_consumer(const ReadSpan& read_span) const {
        const std::string& name = ledger_.read_spans().reader_name(read_span.reader);
        const ConsumerSetup* consumer = run_.setup().consumer(name);
        const bool is_member = read_span.concerns_group() || (consumer && consumer->membership);
        return name != run_.setup().reader && !read_span.is_final() && !is_member;
    }

    /// Looks for an acknowledged record in the final read.
    void look_for(SendRef send) {
        found_.acknowledged += 1;
        bool read = false, deleted = false, survives = false;
        ledger_.record_index().for_each_location(send, [&](const RecordLocation& location) {
            read = read || location.final_read != kNoEvent;
            deleted = deleted || location.deleted;
            survives = survives || location.survives;
        });
        if (read) return;
        const std::uint32_t partition = ledger_.sends().at(send).partition;
        const ReadSpan* last =
            partition == kNoNumber ? nullptr : ledger_.record_index().final_read(partition);
        // Count the record as deleted if one of its copies was deleted. However, a retry may have
        // written a second copy that survives. If there was no final read to check that copy,
        // continue below.
        if (deleted && (last || !survives)) {
            found_.deleted += 1;
            return;
        }
        const state::SendRow row = ledger_.record_index().row_of(send);
        // A record that came after the final read is safe if the log of the leader has it.
        if (survives && last && run_.is_too_late_to_check(ledger_.sends().at(send).ended)) return;
        if ((!last && !nobody_has(row.fate)) || may_survive_unread(send, run_)) {
            found_.unchecked += 1;
            if (found_.why_unchecked.empty() && partition != kNoNumber) {
                found_.why_unchecked = why_unread(ledger_.partition_name(partition), run_);
            }
            return;
        }
        if (is_gone_unseen(send, ledger_)) return;
        if (row.fate == SendFate::kOpen && !ledger_.sees_nodes()) {
            found_.unchecked += 1;
            if (found_.why_unchecked.empty())
                found_.why_unchecked = "the records have no offset, and may have been deleted";
            return;
        }
        if (may_have_unseen_tombstone(send, run_)) {
            found_.unchecked += 1;
            if (found_.why_unchecked.empty()) found_.why_unchecked = kUnseenTombstone;
            return;
        }
        const auto locations = ledger_.record_index().locations_of(send);
        Missing missing{.send = send, .read_span = last};
        if (!locations.empty()) missing.location = best(locations);
        sink_(violation_of(missing, run_));
    }

    static bool nobody_has(SendFate fate) {
        return fate == SendFate::kLost || fate == SendFate::kNeverWritten;
    }

    /// Returns the location that was acknowledged. If no location was acknowledged, returns the
    /// location that was written last.
    static const RecordLocation& best(const std::vector<RecordLocation>& locations) {
        const auto found = std::ranges::find(locations, true, &RecordLocation::reported);
        return found == locations.end() ? locations.back() : *found;
    }

    /// Checks that a running consumer received every record that the final read found, starting at
    /// the consumer's first position. Records that the application skipped on purpose are excluded.
    void look_at(const ReadSpan& read_span) {
        state::OffsetMap<SendRef> given;
        const std::int64_t begin = begin_of(read_span);
        const std::int64_t end = end_of(read_span, begin);
        for (const Delivery& delivery : read_span.deliveries)
            given.set(delivery.offset, delivery.send);
        look_at_jumps(read_span, begin, given);
        Range unreached;
        std::int64_t behind = 0;
        for_each_due(read_span, begin, INT64_MAX, [&](std::int64_t offset, const OffsetRow& row) {
            found_.for_consumers += 1;
            if (given.find(offset)) return;
            if (offset < end) {
                miss(read_span, offset, row);
            } else {
                unreached = {behind == 0 ? offset : unreached.begin, offset + 1};
                behind += 1;
            }
        });
        if (behind > 0)
            found_.stalls.push_back(stall_of_consumer(read_span, unreached, behind, run_));
    }

    /// Returns the offset up to which a consumer has read. After a truncation, the consumer reads
    /// again from the new end of the log.
    static std::int64_t end_of(const ReadSpan& read_span, std::int64_t begin) {
        std::int64_t end = begin;
        std::size_t next = 0;
        const auto read_until = [&](std::size_t index) {
            for (; next < index; ++next) end = std::max(end, read_span.deliveries[next].offset + 1);
        };
        for (const ReadSpan::Turn& turn : read_span.turns) {
            if (turn.reason != model::PositionReason::kTruncation) continue;
            read_until(turn.index);
            end = std::min(end, turn.position);
        }
        read_until(read_span.deliveries.size());
        return end;
    }

    static std::int64_t begin_of(const ReadSpan& read_span) {
        if (read_span.from != state::kNoOffset) return std::max<std::int64_t>(read_span.from, 0);
        if (!read_span.turns.empty() && read_span.turns.front().index == 0) {
            return read_span.turns.front().position;
        }
        return read_span.deliveries.empty() ? 0 : read_span.deliveries.front().offset;
    }

    /// Calls visit(offset, row) for each acknowledged record in [begin, end) that the consumer
    /// should receive.
    template <class Visit>
    void for_each_due(const ReadSpan& read_span, std::int64_t begin, std::int64_t end,
                      Visit visit) const {
        const bool hides_aborted = reads_committed(run_, ledger_, read_span);
        const auto& rows = ledger_.record_index().offsets(read_span.partition);
        rows.for_each_in(begin, end, [&](std::int64_t offset, const OffsetRow& row) {
            if (row.fate != OffsetFate::kRead || !ledger_.sends().at(row.send).ok()) return;
            const bool is_hidden = hides_aborted && !ledger_.is_for_committed_readers(
                                                        read_span.partition, offset, row);
            if (!is_hidden && !row.may_be_left_out(hides_aborted)) visit(offset, row);
        });
    }

    /// Examines each jump of the consumer's position. Records that auto.offset.reset skipped are
    /// reported. All skipped records are added to `given`, regardless of the reason for the jump,
    /// so that the caller does not report them.
    void look_at_jumps(const ReadSpan& read_span, std::int64_t begin,
                       state::OffsetMap<SendRef>& given) {
        std::int64_t next = begin;
        std::size_t delivery = 0;
        for (const ReadSpan::Turn& turn : read_span.turns) {
            for (; delivery < turn.index; ++delivery) {
                next = read_span.deliveries[delivery].offset + 1;
            }
            for_each_due(read_span, next, turn.position,
                         [&](std::int64_t offset, const OffsetRow& row) {
                             if (given.find(offset)) return;
                             given.set(offset, row.send);
                             const bool is_skipped =
                                 turn.reason == model::PositionReason::kReset &&
                                 !was_deleted_before(turn.event, read_span.partition, offset);
                             if (is_skipped) miss(read_span, offset, row, &turn, next);
                         });
            if (turn.reason == model::PositionReason::kReset) {
                count_expired(read_span, next, turn, given);
            }
            next = turn.position;
        }
    }

    void count_expired(const ReadSpan& read_span, std::int64_t begin, const ReadSpan::Turn& turn,
                       const state::OffsetMap<SendRef>& given) {
        const state::WrittenBatches::Partition& log = ledger_.logs().at(read_span.partition);
        const auto& rows = ledger_.record_index().offsets(read_span.partition);
        rows.for_each_in(begin, turn.position, [&](std::int64_t offset, const OffsetRow& row) {
            if (row.fate != OffsetFate::kDeleted || !row.send.known() || given.find(offset)) return;
            const state::WrittenBatches::Deletion* deletion = log.deletion_of(offset);
            const bool is_expired = !row.compacted_elsewhere && deletion &&
                                    deletion->is_by_retention() && deletion->event < turn.event;
            found_.expired += is_expired ? 1 : 0;
        });
    }

    /// Returns true if any leader had deleted the record before `event`. It does not matter whether
    /// the current leader still has the record.
    bool was_deleted_before(sim::EventId event, std::uint32_t partition,
                            std::int64_t offset) const {
        const state::WrittenBatches::Deletion* deletion =
            ledger_.logs().at(partition).deletion_of(offset);
        return deletion && deletion->event < event;
    }

    void miss(const ReadSpan& read_span, std::int64_t offset, const OffsetRow& row,
              const ReadSpan::Turn* reset = nullptr, std::int64_t position_before_reset = 0) {
        found_.passed += 1;
        sink_(violation_of(
            Missing{.send = row.send,
                    .location = location_of(ledger_, row.send, read_span.partition, offset),
                    .read_span = &read_span,
                    .reset = reset,
                    .position_before_reset = position_before_reset},
            run_));
    }

    const Ledger& ledger_;
    const RunState& run_;
    const ViolationSink& sink_;
    MissingSends found_;
};

/// Returns the event at which a reader moved past an offset.
sim::EventId passed(const ReadSpan& read_span, std::int64_t offset) {
    if (read_span.is_final()) return read_span.final_read;
    return read_span.first_delivery_above(offset);
}

/// Describes a record that a consumer skipped because its position was reset.
void describe_reset(PropertyVerdict& verdict, const Ledger& ledger, const Missing& missing) {
    WitnessBuilder builder(verdict, ledger);
    const std::string& reader = builder.reader(*missing.read_span);
    const std::string& partition = builder.partition(missing.read_span->partition);
    const ReadSpan::Turn& reset = *missing.reset;
    verdict.summary = fmt::format(
        "{} skipped records of {}: its position {} was out of range, and auto.offset.reset moved "
        "it to offset {}",
        reader, partition, missing.position_before_reset, reset.position);
    verdict.expected =
        fmt::format("{} = {}", builder.location(*missing.location), builder.name(missing.send));
    verdict.observed = fmt::format("{} went on at {}", reader, reset.position);
    for (const Delivery& delivery : missing.read_span->deliveries) {
        if (delivery.offset + 1 != missing.position_before_reset) continue;
        builder.step(delivery.event, fmt::format("the last record that {} got before", reader));
    }
    builder.written(missing.send, *missing.location);
    builder.ended(missing.send);
    builder.step(reset.event, fmt::format("{} goes on at {}", reader, reset.position));
    builder.about(missing.location->partition, missing.location->offset);
    builder.about(missing.send);
    builder.close();
}

void tell(PropertyVerdict& verdict, const Ledger& ledger, const Missing& missing) {
    if (missing.reset && missing.location) return describe_reset(verdict, ledger, missing);
    WitnessBuilder builder(verdict, ledger);
    const std::string name = builder.name(missing.send);
    const std::string partition = builder.partition_of(missing.send);
    const bool unasked = ledger.sends().at(missing.send).acks == 0;
    const std::string_view acknowledged_as = unasked ? "counted as sent" : "was acknowledged";
    const bool is_final = !missing.read_span || missing.read_span->is_final();
    builder.invoked(missing.send);
    builder.first_sent(missing.send);
    if (missing.location) builder.written(missing.send, *missing.location);
    builder.ended(missing.send);
    if (!missing.location) {
        const auto row = ledger.record_index().row_of(missing.send);
        const bool never = row.fate == SendFate::kNeverWritten;
        verdict.summary = fmt::format("record {} {}, but {}", name, acknowledged_as,
                                      never ? "was never in a log" : "is missing");
        verdict.expected = fmt::format("{} in {}", name, partition.empty() ? "a log" : partition);
        verdict.observed = never ? std::string(row.because) : "nobody read it";
    } else {
        const std::string location = builder.location(*missing.location);
        verdict.expected = fmt::format("{} = {}", location, name);
        verdict.summary = is_final
                              ? fmt::format("record {} of {} {}, but is missing", name, partition,
                                            acknowledged_as)
                              : fmt::format("{} never received record {} of {}",
                                            builder.reader(*missing.read_span), name, partition);
        if (is_final) builder.lost(missing.send, *missing.location);
        builder.about(missing.location->partition, missing.location->offset);
    }
    if (missing.read_span) {
        const std::string& reader = builder.reader(*missing.read_span);
        if (missing.location) {
            verdict.observed = fmt::format("{} read on past {}, and was not given {}", reader,
                                           builder.location(*missing.location), name);
        } else {
            verdict.observed += fmt::format("; {} read all of {}", reader, partition);
        }
        const std::int64_t offset = missing.location ? missing.location->offset : 0;
        builder.step(passed(*missing.read_span, offset), fmt::format("{} did not get it", reader));
    } else if (missing.location) {
        verdict.observed = fmt::format("{} is no longer in any log", name);
    }
    builder.about(missing.send);
    builder.close();
}

Violation violation_of(const Missing& missing, const RunState& run) {
    const Ledger& ledger = run.ledger();
    const Send& send = ledger.sends().at(missing.send);
    const RecordLocation location = missing.location.value_or(
        RecordLocation{.partition = send.partition, .offset = send.offset});
    Violation violation{
        .anomaly = Anomaly::kLostWrite,
        .scope = scope_of(ledger, missing.send, location),
        .at = loss_of(ledger, missing.send, location),
        .describe = [&ledger,
                     missing](PropertyVerdict& verdict) { tell(verdict, ledger, missing); },
        .producer = producer_of(ledger, missing.send)};
    if (missing.read_span && !missing.read_span->is_final()) {
        violation.anomaly = Anomaly::kPollSkip;
        violation.scope.client = ledger.read_spans().reader_name(missing.read_span->reader);
        violation.at =
            missing.reset ? missing.reset->event : passed(*missing.read_span, location.offset);
    }
    if (violation.at == kNoEvent) violation.at = run.last_event();
    // The consumer may have passed this offset in the previous leader's log. An unclean election
    // can later commit a record at that offset. The violation exists only after that commit.
    if (violation.anomaly == Anomaly::kPollSkip && !missing.reset &&
        location.written != state::kNoNumber) {
        violation.at = std::max(violation.at, ledger.logs().written()[location.written].committed);
    }
    return violation;
}

Violation stall_of_consumer(const ReadSpan& span, Range offsets, std::int64_t records,
                            const RunState& run) {
    const Scope scope{.partition = run.ledger().partition_name(span.partition),
                      .offsets = offsets,
                      .client = run.ledger().read_spans().reader_name(span.reader)};
    const auto describe = [scope](PropertyVerdict& verdict) {
        verdict.summary = fmt::format("{} had not reached the end of {} when the run ended",
                                      scope.client, scope.partition);
        verdict.expected = "all that the final read found";
        verdict.observed = fmt::format("{} records were still to be delivered", verdict.cases);
    };
    return {.anomaly = Anomaly::kConsumerBehind,
            .scope = scope,
            .at = run.last_event(),
            .describe = describe,
            .cases = records};
}

}  // namespace

void add_missing_sends(Findings& findings, const RunState& run) {
    const MissingSends missing = findings.add_search(
        [&run](const ViolationSink& sink) { return MissingSearch(run, sink).search(); });
    findings.was_tested = missing.acknowledged > 0;
    findings.exposure["acknowledged"] = missing.acknowledged;
    findings.exposure["deleted_by_right"] = missing.deleted;
    if (missing.expired > 0) findings.exposure["expired_for_consumers"] = missing.expired;
    if (missing.passed > 0) {
        findings.exposure["for_consumers"] = missing.for_consumers;
        findings.exposure["passed_by_consumers"] = missing.passed;
    }
    if (missing.unchecked > 0) {
        findings.doubts.push_back(unchecked_records(missing.unchecked, missing.why_unchecked));
    }
    findings.stalls = missing.stalls;
}

Findings check_at_least_once(const RunState& run, const GroupDelivery& groups) {
    Findings findings{.property = Property::kAtLeastOnce};
    add_missing_sends(findings, run);
    count_risks(findings, run.ledger());
    check_groups(findings, GroupAnomaly::kSkipped, groups, run);
    return findings;
}

}  // namespace assize::checkers
