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
using ledger::Place;
using ledger::Reading;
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
        for (const Reading& reading : ledger_.readings().all()) {
            if (reading.over == kNoEvent && is_consumer(reading)) look_at(reading);
        }
        return std::move(found_);
    }

private:
    /// Returns true for consumers without a group. Groups are checked as a whole.
    bool is_consumer(const Reading& reading) const {
        const std::string& name = ledger_.readings().reader_name(reading.reader);
        const ConsumerSetup* consumer = contract_.setup().consumer(name);
        const bool is_member = reading.is_of_group() || (consumer && consumer->membership);
        return name != contract_.setup().reader && !reading.is_final() && !is_member;
    }

    /// Looks for an acknowledged record in the final read.
    void look_for(SendRef send) {
        found_.acknowledged += 1;
        const ledger::SendRow row = ledger_.account().row_of(send);
        bool read = false, deleted = false, survives = false;
        ledger_.account().for_each_place(send, [&](const Place& place) {
            read = read || place.final_read != kNoEvent;
            deleted = deleted || place.deleted;
            survives = survives || place.survives;
        });
        if (read) return;
        const std::uint32_t partition = ledger_.sends().at(send).partition;
        const Reading* last =
            partition == kNoNumber ? nullptr : ledger_.readings().final_of(partition);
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
        const auto places = ledger_.account().places_of(send);
        Missing missing{.send = send, .reading = last};
        if (!places.empty()) missing.place = best(send, places);
        add(missing);
    }

    static bool nobody_has(SendFate fate) {
        return fate == SendFate::kLost || fate == SendFate::kNeverWritten;
    }

    /// Returns the place that the producer was told, or else the last one that was written.
    const Place& best(SendRef send, const std::vector<Place>& places) const {
        const std::int64_t told = ledger_.sends().at(send).offset;
        const auto found = std::ranges::find(places, told, &Place::offset);
        return found == places.end() ? places.back() : *found;
    }

    void add(const Missing& missing) {
        Clause clause = missing.place ? clause_for_place(contract_, property_, ledger_,
                                                         missing.send, *missing.place)
                                      : clause_for(contract_, property_, ledger_, missing.send);
        found_.cases.add(unless_renumbered(std::move(clause), contract_, ledger_, missing.send),
                         missing);
    }

    /// Checks that a running consumer got all records that the final read found, from its first
    /// position on, except those that its application skipped.
    void look_at(const Reading& reading) {
        ledger::OffsetMap<bool> given;
        const std::int64_t begin = begin_of(reading);
        const std::int64_t end = end_of(reading, begin);
        for (const Delivery& delivery : reading.deliveries) given.at(delivery.offset) = true;
        look_at_jumps(reading, begin, given);
        for_each_due(reading, begin, INT64_MAX, [&](std::int64_t offset, const OffsetRow& row) {
            found_.for_consumers += 1;
            if (given.find(offset)) return;
            if (offset < end) {
                miss(reading, offset, row);
            } else {
                found_.behind += 1;
                found_.late = &reading;
            }
        });
    }

    /// Returns the offset up to which a consumer has read. After a truncation it reads again from
    /// the new end of the log.
    static std::int64_t end_of(const Reading& reading, std::int64_t begin) {
        std::int64_t end = begin;
        std::size_t next = 0;
        const auto read_until = [&](std::size_t index) {
            for (; next < index; ++next) end = std::max(end, reading.deliveries[next].offset + 1);
        };
        for (const Reading::Turn& turn : reading.turns) {
            if (turn.reason != model::PositionReason::kTruncation) continue;
            read_until(turn.index);
            end = std::min(end, turn.position);
        }
        read_until(reading.deliveries.size());
        return end;
    }

    static std::int64_t begin_of(const Reading& reading) {
        if (reading.from != ledger::kNoOffset) return std::max<std::int64_t>(reading.from, 0);
        if (!reading.turns.empty() && reading.turns.front().index == 0) {
            return reading.turns.front().position;
        }
        return reading.deliveries.empty() ? 0 : reading.deliveries.front().offset;
    }

    /// Calls visit(offset, row) for the acknowledged records in [begin, end) that the consumer
    /// should get.
    template <class Visit>
    void for_each_due(const Reading& reading, std::int64_t begin, std::int64_t end,
                      Visit visit) const {
        const bool hides_aborted = reads_committed(contract_, ledger_, reading);
        const auto& rows = ledger_.account().offsets(reading.partition);
        rows.for_each_in(begin, end, [&](std::int64_t offset, const OffsetRow& row) {
            if (row.fate != OffsetFate::kRead || !ledger_.sends().at(row.send).ok()) return;
            const bool is_hidden =
                hides_aborted && !ledger_.is_for_committed_readers(reading.partition, offset, row);
            if (!is_hidden && !row.may_be_left_out(hides_aborted)) visit(offset, row);
        });
    }

    /// Adds the records that a consumer skipped because of auto.offset.reset. Marks all records as
    /// delivered that were skipped by setting the position.
    void look_at_jumps(const Reading& reading, std::int64_t begin, ledger::OffsetMap<bool>& given) {
        std::int64_t next = begin;
        std::size_t delivery = 0;
        for (const Reading::Turn& turn : reading.turns) {
            for (; delivery < turn.index; ++delivery) {
                next = reading.deliveries[delivery].offset + 1;
            }
            for_each_due(reading, next, turn.position,
                         [&](std::int64_t offset, const OffsetRow& row) {
                             if (given.find(offset)) return;
                             given.at(offset) = true;
                             const bool is_skipped =
                                 turn.reason == model::PositionReason::kReset &&
                                 !was_deleted_before(turn.event, reading.partition, offset);
                             if (is_skipped) miss(reading, offset, row, &turn, next);
                         });
            if (turn.reason == model::PositionReason::kReset) {
                count_expired(reading, next, turn, given);
            }
            next = turn.position;
        }
    }

    void count_expired(const Reading& reading, std::int64_t begin, const Reading::Turn& turn,
                       const ledger::OffsetMap<bool>& given) {
        const auto& logs = ledger_.logs().partitions();
        if (reading.partition >= logs.size()) return;
        const auto& rows = ledger_.account().offsets(reading.partition);
        rows.for_each_in(begin, turn.position, [&](std::int64_t offset, const OffsetRow& row) {
            if (row.fate != OffsetFate::kDeleted || !row.send.known() || given.find(offset)) return;
            const ledger::Logs::Deletion* deletion = logs[reading.partition].deletion_of(offset);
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

    bool resets_to_latest(const Reading& reading) const {
        const ConsumerSetup* consumer =
            contract_.setup().consumer(ledger_.readings().reader_name(reading.reader));
        return consumer && !consumer->from_earliest;
    }

    void miss(const Reading& reading, std::int64_t offset, const OffsetRow& row,
              const Reading::Turn* reset = nullptr, std::int64_t position_before_reset = 0) {
        Missing missing{.send = row.send,
                        .place = std::nullopt,
                        .reading = &reading,
                        .reset = reset,
                        .position_before_reset = position_before_reset};
        for (const Place& place : ledger_.account().places_of(row.send)) {
            if (place.offset == offset) missing.place = place;
        }
        found_.passed += 1;
        if (reset && resets_to_latest(reading)) {
            found_.cases.add({.promise = Promise::kNone,
                              .reason = "the position was out of range, and "
                                        "auto.offset.reset=latest goes to the end"},
                             missing);
        } else if (auto why = excuse_for_hidden_record(contract_, ledger_, reading, offset)) {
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
sim::EventId passed(const Reading& reading, std::int64_t offset) {
    if (reading.is_final()) return reading.final_read;
    for (const Delivery& delivery : reading.deliveries) {
        if (delivery.offset > offset) return delivery.event;
    }
    return kNoEvent;
}

/// Describes a record that a consumer skipped because its position was reset.
void tell_of_reset(PropertyVerdict& verdict, const Ledger& ledger, const Missing& missing) {
    WitnessBuilder story(verdict, ledger);
    const std::string& reader = story.reader(*missing.reading);
    const std::string& partition = story.partition(missing.reading->partition);
    const Reading::Turn& reset = *missing.reset;
    verdict.summary = fmt::format(
        "{} skipped records of {}: its position {} was out of range, and auto.offset.reset took it "
        "to {}",
        reader, partition, missing.position_before_reset, reset.position);
    verdict.expected =
        fmt::format("{} = {}", story.place(*missing.place), story.name(missing.send));
    verdict.observed = fmt::format("{} went on at {}", reader, reset.position);
    for (const Delivery& delivery : missing.reading->deliveries) {
        if (delivery.offset + 1 != missing.position_before_reset) continue;
        story.step(delivery.event, fmt::format("the last record that {} got before", reader));
    }
    story.written(missing.send, *missing.place);
    story.ended(missing.send);
    story.step(reset.event, fmt::format("{} goes on at {}", reader, reset.position));
    story.about(missing.place->partition, missing.place->offset);
    story.about(missing.send);
    story.close();
}

}  // namespace

MissingSends find_missing(const Ledger& ledger, const Contract& contract, Property property) {
    return MissingSearch(ledger, contract, property).search();
}

void tell(PropertyVerdict& verdict, const Ledger& ledger, const Missing& missing) {
    if (missing.reset && missing.place) return tell_of_reset(verdict, ledger, missing);
    WitnessBuilder story(verdict, ledger);
    const std::string name = story.name(missing.send);
    const std::string partition = story.partition_of(missing.send);
    const bool unasked = ledger.sends().at(missing.send).acks == 0;
    const std::string_view promise = unasked ? "counted as sent" : "was acknowledged";
    const bool is_final = !missing.reading || missing.reading->is_final();
    story.invoked(missing.send);
    story.first_sent(missing.send);
    if (missing.place) story.written(missing.send, *missing.place);
    story.ended(missing.send);
    if (!missing.place) {
        const auto row = ledger.account().row_of(missing.send);
        const bool never = row.fate == SendFate::kNeverWritten;
        verdict.summary = fmt::format("record {} {}, but {}", name, promise,
                                      never ? "was never in a log" : "is missing");
        verdict.expected = fmt::format("{} in {}", name, partition.empty() ? "a log" : partition);
        verdict.observed = never ? std::string(row.because) : "nobody read it";
    } else {
        const std::string place = story.place(*missing.place);
        verdict.expected = fmt::format("{} = {}", place, name);
        verdict.summary =
            is_final ? fmt::format("record {} of {} {}, but is missing", name, partition, promise)
                     : fmt::format("{} was never given record {} of {}",
                                   story.reader(*missing.reading), name, partition);
        if (is_final) story.lost(missing.send, *missing.place);
        story.about(missing.place->partition, missing.place->offset);
    }
    if (missing.reading) {
        const std::string& reader = story.reader(*missing.reading);
        if (missing.place) {
            verdict.observed = fmt::format("{} read on past {}, and was not given {}", reader,
                                           story.place(*missing.place), name);
        } else {
            verdict.observed += fmt::format("; {} read all of {}", reader, partition);
        }
        const std::int64_t offset = missing.place ? missing.place->offset : 0;
        story.step(passed(*missing.reading, offset), fmt::format("{} did not get it", reader));
    } else if (missing.place) {
        verdict.observed = fmt::format("{} is no longer in any log", name);
    }
    story.about(missing.send);
    story.close();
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
        const std::string& name = ledger.readings().reader_name(missing.late->reader);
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
    judge_groups(verdict, GroupAnomaly::kSkipped, groups_, ledger_, contract);
    return verdict;
}

}  // namespace assize::checkers
