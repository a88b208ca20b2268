#include "checkers/properties/delivery/at_least_once.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/caveats/reused_sequences.h"
#include "checkers/properties/group/delivery.h"
#include "checkers/properties/unchecked_records.h"
#include "checkers/properties/witness_builder.h"
#include "checkers/state/clients/segments.h"

namespace assize::checkers {
namespace {

using ledger::Delivery;
using ledger::kNoEvent;
using ledger::kNoNumber;
using ledger::Ledger;
using ledger::OffsetFate;
using ledger::OffsetRow;
using ledger::ReadSpan;
using ledger::RecordLocation;
using ledger::Send;
using ledger::SendFate;
using ledger::SendRef;

class MissingSearch {
public:
    MissingSearch(const Ledger& ledger, const Contract& contract, Property property)
        : ledger_(ledger), contract_(contract), property_(property) {}

    MissingSends search() {
        for (std::uint32_t producer = 0; producer < ledger_.sends().producers(); ++producer) {
            const auto& sends = ledger_.sends().of(producer);
            for (std::uint32_t number = 0; number < sends.size(); ++number) {
                if (sends[number].ok()) look_for({producer, number});
            }
        }
        for (const ReadSpan& read_span : ledger_.read_spans().all()) {
            if (read_span.over == kNoEvent && is_consumer(read_span)) look_at(read_span);
        }
        return std::move(found_);
    }

private:
    /// Returns true for consumers without a group. Groups are checked as a whole.
    bool is_consumer(const ReadSpan& read_span) const {
        const std::string& name = ledger_.read_spans().reader_name(read_span.reader);
        const ConsumerSetup* consumer = contract_.setup().consumer(name);
        const bool is_member = read_span.is_of_group() || (consumer && consumer->membership);
        return name != contract_.setup().reader && !read_span.is_final() && !is_member;
    }

    /// Looks for an acknowledged record in the final read.
    void look_for(SendRef send) {
        found_.acknowledged += 1;
        const ledger::SendRow row = ledger_.record_index().row_of(send);
        bool read = false, deleted = false, survives = false;
        ledger_.record_index().for_each_location(send, [&](const RecordLocation& location) {
            read = read || location.final_read != kNoEvent;
            deleted = deleted || location.deleted;
            survives = survives || location.survives;
        });
        if (read) return;
        const std::uint32_t partition = ledger_.sends().at(send).partition;
        const ReadSpan* last =
            partition == kNoNumber ? nullptr : ledger_.read_spans().final_of(partition);
        // A retry may have written another copy, which the final read cannot see.
        if (deleted && (last || !survives)) {
            found_.excused += 1;
            return;
        }
        if (!last && !nobody_has(row.fate)) {
            found_.unchecked += 1;
            if (found_.why_unchecked.empty() && partition != kNoNumber) {
                found_.why_unchecked = why_unread(ledger_.partition_name(partition), contract_);
            }
            return;
        }
        if (survives && contract_.is_too_late_to_check(ledger_.sends().at(send).ended)) {
            found_.unchecked += 1;
            if (found_.why_unchecked.empty())
                found_.why_unchecked = "they came after the final read";
            return;
        }
        const auto locations = ledger_.record_index().locations_of(send);
        Missing missing{.send = send, .read_span = last};
        if (!locations.empty()) missing.location = best(send, locations);
        add(missing);
    }

    static bool nobody_has(SendFate fate) {
        return fate == SendFate::kLost || fate == SendFate::kNeverWritten;
    }

    /// Returns the acknowledged location, or else the last one that was written.
    const RecordLocation& best(SendRef send, const std::vector<RecordLocation>& locations) const {
        const std::int64_t told = ledger_.sends().at(send).offset;
        const auto found = std::ranges::find(locations, told, &RecordLocation::offset);
        return found == locations.end() ? locations.back() : *found;
    }

    void add(const Missing& missing) {
        Guarantee guarantee = missing.location
                                  ? guarantee_for_location(contract_, property_, ledger_,
                                                           missing.send, *missing.location)
                                  : guarantee_for(contract_, property_, ledger_, missing.send);
        found_.cases.add(unless_renumbered(std::move(guarantee), contract_, ledger_, missing.send),
                         missing);
    }

    /// Checks that a running consumer got all records that the final read found, from its first
    /// position on, except those that its application skipped.
    void look_at(const ReadSpan& read_span) {
        ledger::OffsetMap<bool> given;
        const std::int64_t begin = begin_of(read_span);
        const std::int64_t end = end_of(read_span, begin);
        for (const Delivery& delivery : read_span.deliveries) given.at(delivery.offset) = true;
        look_at_jumps(read_span, begin, given);
        for_each_due(read_span, begin, INT64_MAX, [&](std::int64_t offset, const OffsetRow& row) {
            found_.for_consumers += 1;
            if (given.find(offset)) return;
            if (offset < end) {
                miss(read_span, offset, row);
            } else {
                found_.behind += 1;
                found_.late = &read_span;
            }
        });
    }

    /// Returns the offset up to which a consumer has read. After a truncation it reads again from
    /// the new end of the log.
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
        if (read_span.from != ledger::kNoOffset) return std::max<std::int64_t>(read_span.from, 0);
        if (!read_span.turns.empty() && read_span.turns.front().index == 0) {
            return read_span.turns.front().position;
        }
        return read_span.deliveries.empty() ? 0 : read_span.deliveries.front().offset;
    }

    /// Calls visit(offset, row) for the acknowledged records in [begin, end) that the consumer
    /// should get.
    template <class Visit>
    void for_each_due(const ReadSpan& read_span, std::int64_t begin, std::int64_t end,
                      Visit visit) const {
        const bool hides_aborted = reads_committed(contract_, ledger_, read_span);
        const auto& rows = ledger_.record_index().offsets(read_span.partition);
        rows.for_each_in(begin, end, [&](std::int64_t offset, const OffsetRow& row) {
            if (row.fate != OffsetFate::kRead || !ledger_.sends().at(row.send).ok()) return;
            const bool is_hidden = hides_aborted && !ledger_.is_for_committed_readers(
                                                        read_span.partition, offset, row);
            if (!is_hidden && !row.may_be_left_out(hides_aborted)) visit(offset, row);
        });
    }

    /// Adds the records that a consumer skipped because of auto.offset.reset. Marks all records as
    /// delivered that were skipped by setting the position.
    void look_at_jumps(const ReadSpan& read_span, std::int64_t begin,
                       ledger::OffsetMap<bool>& given) {
        std::int64_t next = begin;
        std::size_t delivery = 0;
        for (const ReadSpan::Turn& turn : read_span.turns) {
            for (; delivery < turn.index; ++delivery) {
                next = read_span.deliveries[delivery].offset + 1;
            }
            for_each_due(read_span, next, turn.position,
                         [&](std::int64_t offset, const OffsetRow& row) {
                             if (given.find(offset)) return;
                             given.at(offset) = true;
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
                       const ledger::OffsetMap<bool>& given) {
        const auto& logs = ledger_.logs().partitions();
        if (read_span.partition >= logs.size()) return;
        const auto& rows = ledger_.record_index().offsets(read_span.partition);
        rows.for_each_in(begin, turn.position, [&](std::int64_t offset, const OffsetRow& row) {
            if (row.fate != OffsetFate::kDeleted || !row.send.known() || given.find(offset)) return;
            const ledger::Logs::Deletion* deletion = logs[read_span.partition].deletion_of(offset);
            const bool is_expired =
                deletion && deletion->is_by_retention() && deletion->event < turn.event;
            found_.expired += is_expired ? 1 : 0;
        });
    }

    /// Returns true if a leader had deleted the record before the event, even if the current leader
    /// still has it.
    bool was_deleted_before(sim::EventId event, std::uint32_t partition,
                            std::int64_t offset) const {
        const auto& logs = ledger_.logs().partitions();
        if (partition >= logs.size()) return false;
        const ledger::Logs::Deletion* deletion = logs[partition].deletion_of(offset);
        return deletion && deletion->event < event;
    }

    bool resets_to_latest(const ReadSpan& read_span) const {
        const ConsumerSetup* consumer =
            contract_.setup().consumer(ledger_.read_spans().reader_name(read_span.reader));
        return consumer && !consumer->from_earliest;
    }

    void miss(const ReadSpan& read_span, std::int64_t offset, const OffsetRow& row,
              const ReadSpan::Turn* reset = nullptr, std::int64_t position_before_reset = 0) {
        Missing missing{.send = row.send,
                        .location = std::nullopt,
                        .read_span = &read_span,
                        .reset = reset,
                        .position_before_reset = position_before_reset};
        for (const RecordLocation& location : ledger_.record_index().locations_of(row.send)) {
            if (location.offset == offset) missing.location = location;
        }
        found_.passed += 1;
        if (reset && resets_to_latest(read_span)) {
            found_.cases.add({.promise = Promise::kNone,
                              .reason = "the position was out of range, and "
                                        "auto.offset.reset=latest goes to the end"},
                             missing);
        } else if (auto why = excuse_for_hidden_record(contract_, ledger_, read_span, offset)) {
            found_.cases.add({.promise = Promise::kNone, .reason = std::move(*why)}, missing);
        } else {
            add(missing);
        }
    }

    const Ledger& ledger_;
    const Contract& contract_;
    Property property_;
    MissingSends found_;
};

/// Returns the event with which a reader passed an offset.
sim::EventId passed(const ReadSpan& read_span, std::int64_t offset) {
    if (read_span.is_final()) return read_span.final_read;
    for (const Delivery& delivery : read_span.deliveries) {
        if (delivery.offset > offset) return delivery.event;
    }
    return kNoEvent;
}

/// Describes a record that a consumer skipped because its position was reset.
void describe_reset(PropertyVerdict& verdict, const Ledger& ledger, const Missing& missing) {
    WitnessBuilder builder(verdict, ledger);
    const std::string& reader = builder.reader(*missing.read_span);
    const std::string& partition = builder.partition(missing.read_span->partition);
    const ReadSpan::Turn& reset = *missing.reset;
    verdict.summary = fmt::format(
        "{} skipped records of {}: its position {} was out of range, and auto.offset.reset took it "
        "to {}",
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

}  // namespace

MissingSends find_missing(const Ledger& ledger, const Contract& contract, Property property) {
    return MissingSearch(ledger, contract, property).search();
}

void tell(PropertyVerdict& verdict, const Ledger& ledger, const Missing& missing) {
    if (missing.reset && missing.location) return describe_reset(verdict, ledger, missing);
    WitnessBuilder builder(verdict, ledger);
    const std::string name = builder.name(missing.send);
    const std::string partition = builder.partition_of(missing.send);
    const bool unasked = ledger.sends().at(missing.send).acks == 0;
    const std::string_view promise = unasked ? "counted as sent" : "was acknowledged";
    const bool is_final = !missing.read_span || missing.read_span->is_final();
    builder.invoked(missing.send);
    builder.first_sent(missing.send);
    if (missing.location) builder.written(missing.send, *missing.location);
    builder.ended(missing.send);
    if (!missing.location) {
        const auto row = ledger.record_index().row_of(missing.send);
        const bool never = row.fate == SendFate::kNeverWritten;
        verdict.summary = fmt::format("record {} {}, but {}", name, promise,
                                      never ? "was never in a log" : "is missing");
        verdict.expected = fmt::format("{} in {}", name, partition.empty() ? "a log" : partition);
        verdict.observed = never ? std::string(row.because) : "nobody read it";
    } else {
        const std::string location = builder.location(*missing.location);
        verdict.expected = fmt::format("{} = {}", location, name);
        verdict.summary =
            is_final ? fmt::format("record {} of {} {}, but is missing", name, partition, promise)
                     : fmt::format("{} was never given record {} of {}",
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

void add_to(PropertyVerdict& verdict, const Ledger& ledger, const MissingSends& missing) {
    verdict.exposure["acknowledged"] = missing.acknowledged;
    verdict.exposure["deleted_by_right"] = missing.excused;
    if (missing.expired > 0) verdict.exposure["expired_for_consumers"] = missing.expired;
    if (missing.passed > 0) {
        verdict.exposure["for_consumers"] = missing.for_consumers;
        verdict.exposure["passed_by_consumers"] = missing.passed;
    }
    if (verdict.status == Status::kViolated) return;
    if (missing.unchecked > 0) {
        verdict.status = Status::kUndecided;
        verdict.cases = missing.unchecked;
        verdict.summary = could_not_be_checked(missing.unchecked, missing.why_unchecked);
    } else if (missing.behind > 0) {
        const std::string& name = ledger.read_spans().reader_name(missing.late->reader);
        verdict.status = Status::kUndecided;
        verdict.cases = missing.behind;
        verdict.summary = fmt::format("{} had not come to the end of {} when the run ended", name,
                                      ledger.partition_name(missing.late->partition));
        verdict.expected = "all that the final read found";
        verdict.observed = fmt::format("{} records were still to be delivered", missing.behind);
    }
}

PropertyVerdict AtLeastOnce::finish(const Contract& contract) {
    const MissingSends missing = find_missing(ledger_, contract, Property::kAtLeastOnce);
    PropertyVerdict verdict =
        initial_verdict(Property::kAtLeastOnce, contract, missing.acknowledged > 0);
    if (missing.cases.first()) {
        mark_violated(verdict, missing.cases);
        tell(verdict, ledger_, *missing.cases.first());
    }
    count_risks(verdict, ledger_);
    add_to(verdict, ledger_, missing);
    check_groups(verdict, GroupAnomaly::kSkipped, groups_, ledger_, contract);
    return verdict;
}

}  // namespace assize::checkers
