#include "checkers/properties/delivery/at_most_once.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "checkers/core/property_table.h"
#include "checkers/properties/group/delivery.h"
#include "checkers/state/clients/segments.h"

namespace assize::checkers {
namespace {

using state::Delivery;
using state::kNoEvent;
using state::kNoNumber;
using state::Ledger;
using state::ReadSpan;
using state::RecordLocation;
using state::SendRef;

/// Searches for duplicates, first among all sends and then among all deliveries.
class DuplicateSearch {
public:
    explicit DuplicateSearch(const Ledger& ledger) : ledger_(ledger) {}

    std::vector<Duplicate> search() {
        ledger_.sends().for_each([&](SendRef send) { look_at(send); });
        for (const ReadSpan& read_span : ledger_.read_spans().all()) look_at(read_span);
        return std::move(found_);
    }

private:
    void look_at(SendRef send) {
        int delivered = 0;
        ledger_.record_index().for_each_location(send, [&](const RecordLocation& location) {
            delivered += location.delivered != kNoEvent ? 1 : 0;
        });
        if (ledger_.record_index().is_duplicated(send)) {
            std::vector<RecordLocation> locations = ledger_.record_index().locations_of(send);
            // Before the run has ended, a copy that has not been read can still be truncated.
            std::erase_if(locations, [&](const RecordLocation& at) {
                return (!at.survives && !at.deleted) || is_misreported(send, at) ||
                       (ledger_.is_provisional() && at.delivered == kNoEvent);
            });
            for (std::size_t i = 1; i < locations.size(); ++i) {
                found_.push_back({.send = send,
                                  .one = locations[i - 1],
                                  .other = locations[i],
                                  .is_first = i == 1});
            }
            if (locations.size() > 1) return;
        }
        if (delivered > 1) suspects_.insert(send);
    }

    /// Returns true if only a client claims that the send was at the location, and the leaders
    /// wrote another record there, or none. The deletion of that offset then deleted no copy of the
    /// send.
    bool is_misreported(SendRef send, const RecordLocation& at) const {
        if (at.survives || at.written != kNoNumber) return false;
        const state::OffsetRow row = ledger_.record_index().offsets(at.partition).get(at.offset);
        if (row.written == kNoNumber) return ledger_.sees_nodes();
        return row.send.known() && row.send != send;
    }

    void look_at(const ReadSpan& read_span) {
        std::map<SendRef, Delivery> met;
        for_each_delivery(read_span, [&](const Delivery& delivery, std::int64_t at_least,
                                         const std::optional<Delivery>& before) {
            if (!delivery.send.known()) return;
            if (before && delivery.offset < at_least) {
                give_again(read_span, delivery, delivery);
                return;
            }
            if (!suspects_.contains(delivery.send)) return;
            const auto [known, is_new] = met.try_emplace(delivery.send, delivery);
            if (is_new || known->second.offset == delivery.offset) return;
            give_again(read_span, known->second, delivery);
            suspects_.erase(delivery.send);
        });
    }

    void give_again(const ReadSpan& read_span, const Delivery& first, const Delivery& again) {
        Duplicate duplicate{
            .send = again.send,
            .one = location_of(ledger_, again.send, read_span.partition, first.offset),
            .other = location_of(ledger_, again.send, read_span.partition, again.offset),
            .read_span = &read_span,
            .again = again.event};
        if (duplicate.one.delivered == kNoEvent) duplicate.one.delivered = first.event;
        found_.push_back(duplicate);
    }

    const Ledger& ledger_;
    /// The sends that consumers received at several offsets, although the log keeps at most one
    /// copy of each. The search checks whether a single consumer received two of the copies.
    std::set<SendRef> suspects_;
    std::vector<Duplicate> found_;
};

/// Counts the records that an application sent again after a failure. Also counts how many of these
/// records are in a log more than once. Kafka is not responsible for these duplicates, because
/// Kafka wrote each send only once.
void count_repeats(Findings& findings, const Ledger& ledger) {
    // For each record, the number of its copies in the logs. The key is the record's first send.
    std::map<SendRef, int> standing;
    const auto count_if_standing = [&](SendRef send, SendRef first) {
        int& count = standing[first];
        ledger.record_index().for_each_location(send, [&](const RecordLocation& location) {
            count += location.survives || location.deleted ? 1 : 0;
        });
    };
    ledger.sends().for_each([&](SendRef send) {
        const SendRef first{send.producer, ledger.sends().at(send).repeats};
        if (first.number >= ledger.sends().of(send.producer).size()) return;
        if (!standing.contains(first)) count_if_standing(first, first);
        count_if_standing(send, first);
    });
    if (standing.empty()) return;
    findings.exposure["sent_again_by_application"] = std::ssize(standing);
    findings.exposure["written_twice_for_that"] =
        std::ranges::count_if(standing, [](const auto& entry) { return entry.second > 1; });
}

/// Handles a duplicate that arises as follows. Broker 1 writes a record. Broker 2 is elected
/// without the record, and correctly writes the producer's retry. Later, the first copy returns to
/// the leader's log and is committed. Only then does the duplicate exist. Returns the event of that
/// commit, or kNoEvent if the duplicate arose in another way.
sim::EventId return_of_missing_copy(const Duplicate& duplicate, const Ledger& ledger) {
    if (duplicate.one.written == kNoNumber || duplicate.other.written == kNoNumber) return kNoEvent;
    const state::WrittenBatches& logs = ledger.logs();
    const state::WrittenBatch& one = logs.written()[duplicate.one.written];
    const state::WrittenBatch& other = logs.written()[duplicate.other.written];
    if (logs.was_elected_without(other, one)) return one.committed;
    return logs.was_elected_without(one, other) ? other.committed : kNoEvent;
}

void tell(PropertyVerdict& verdict, const Ledger& ledger, const Duplicate& found) {
    WitnessBuilder builder(verdict, ledger);
    const std::string name = builder.name(found.send);
    if (!found.read_span) {
        const bool same = found.one.partition == found.other.partition;
        verdict.summary =
            same ? fmt::format("record {} of {} was written twice, at offsets {} and {}", name,
                               builder.partition(found.one.partition), found.one.offset,
                               found.other.offset)
                 : fmt::format("record {} was written twice, at {} and {}", name,
                               builder.place(found.one.partition, found.one.offset),
                               builder.place(found.other.partition, found.other.offset));
        verdict.observed = fmt::format("{} and {} are both {}", builder.location(found.one),
                                       builder.location(found.other), name);
    } else {
        const std::string& reader = builder.reader(*found.read_span);
        verdict.summary = fmt::format("{} read record {} of {} twice, at offsets {} and {}", reader,
                                      name, builder.partition(found.one.partition),
                                      found.one.offset, found.other.offset);
        verdict.observed = fmt::format("{} read {} at {}, and again at {}", reader, name,
                                       builder.location(found.one), builder.location(found.other));
    }
    verdict.expected = fmt::format("{} once, since it was sent once", name);
    builder.invoked(found.send);
    builder.first_sent(found.send);
    builder.written(found.send, found.one);
    builder.retried(found.send);
    if (!found.read_span || found.one.offset != found.other.offset) {
        builder.written(found.send, found.other);
    }
    if (found.read_span) {
        builder.step(found.one.delivered, name + " is read");
        builder.step(found.again, name + " is read again");
    } else {
        builder.ended(found.send);
        builder.delivered(found.send, found.other);
    }
    builder.about(found.send);
    builder.about(found.one.partition, found.one.offset);
    if (found.other.offset != found.one.offset) {
        builder.about(found.other.partition, found.other.offset);
    }
    builder.close();
}

}  // namespace

std::vector<Duplicate> find_duplicates(const Ledger& ledger) {
    return DuplicateSearch(ledger).search();
}

Violation violation_of(const Duplicate& duplicate, const Ledger& ledger) {
    const auto written = [&](const RecordLocation& at) { return appearance_of(ledger, at); };
    const RecordLocation& later =
        written(duplicate.other) < written(duplicate.one) ? duplicate.one : duplicate.other;
    Violation violation{
        .anomaly = Anomaly::kDuplicateWrite,
        .scope = scope_of(ledger, duplicate.send, later),
        .at =
            std::max({written(later), duplicate.again, return_of_missing_copy(duplicate, ledger)}),
        .describe = [&ledger,
                     duplicate](PropertyVerdict& verdict) { tell(verdict, ledger, duplicate); },
        .cases = duplicate.is_first ? 1 : 0,
        .producer = producer_of(ledger, duplicate.send)};
    if (duplicate.read_span && duplicate.one.offset == duplicate.other.offset) {
        violation.anomaly = Anomaly::kNonmonotonicPoll;
        violation.scope.client = ledger.read_spans().reader_name(duplicate.read_span->reader);
    }
    return violation;
}

Findings check_at_most_once(const RunState& run, const GroupDelivery& groups) {
    const state::Ledger& ledger = run.ledger();
    Findings findings{.property = Property::kAtMostOnce, .was_tested = saw_records(ledger)};
    for (const Duplicate& each : find_duplicates(ledger)) {
        findings.violations.push_back(violation_of(each, ledger));
    }
    count_risks(findings, ledger);
    count_repeats(findings, ledger);
    check_groups(findings, GroupAnomaly::kRepeated, groups, run);
    return findings;
}

}  // namespace assize::checkers
