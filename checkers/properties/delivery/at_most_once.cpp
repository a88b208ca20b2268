#include "checkers/properties/delivery/at_most_once.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/properties/group/delivery.h"
#include "checkers/state/clients/segments.h"

namespace assize::checkers {
namespace {

using ledger::Delivery;
using ledger::kNoEvent;
using ledger::kNoNumber;
using ledger::Ledger;
using ledger::ReadSpan;
using ledger::RecordLocation;
using ledger::SendRef;

/// Searches all sends, then all deliveries.
class DuplicateSearch {
public:
    DuplicateSearch(const Ledger& ledger, const Contract& contract, Property property)
        : ledger_(ledger), contract_(contract), property_(property) {}

    Cases<Duplicate> search() {
        for (std::uint32_t producer = 0; producer < ledger_.sends().producers(); ++producer) {
            const auto count = static_cast<std::uint32_t>(ledger_.sends().of(producer).size());
            for (std::uint32_t number = 0; number < count; ++number)
                look_at(SendRef{producer, number});
        }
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
            std::erase_if(locations,
                          [](const RecordLocation& at) { return !at.survives && !at.deleted; });
            // A copy in a deleted topic excuses one copy in the new topic, but not two.
            const auto same = std::ranges::adjacent_find(locations, {}, &RecordLocation::partition);
            const auto one = same == locations.end() ? locations.begin() : same;
            add({.send = send, .one = *one, .other = *std::next(one)});
        } else if (delivered > 1) {
            suspects_.insert_or_assign(send, ledger_.record_index().locations_of(send));
        }
    }

    void look_at(const ReadSpan& read_span) {
        std::map<SendRef, const Delivery*> met;
        for_each_delivery(read_span, [&](const Delivery& delivery, std::int64_t at_least,
                                         const Delivery* before) {
            if (!delivery.send.known()) return;
            if (before && delivery.offset < at_least) {
                give_again(read_span, delivery, delivery);
                return;
            }
            if (!suspects_.contains(delivery.send)) return;
            const auto [known, is_new] = met.try_emplace(delivery.send, &delivery);
            if (is_new || known->second->offset == delivery.offset) return;
            give_again(read_span, *known->second, delivery);
            suspects_.erase(delivery.send);
        });
    }

    void give_again(const ReadSpan& read_span, const Delivery& first, const Delivery& again) {
        Duplicate duplicate{.send = again.send,
                            .one = location(again.send, read_span.partition, first.offset),
                            .other = location(again.send, read_span.partition, again.offset),
                            .read_span = &read_span,
                            .again = again.event};
        if (duplicate.one.delivered == kNoEvent) duplicate.one.delivered = first.event;
        add(duplicate);
    }

    RecordLocation location(SendRef send, std::uint32_t partition, std::int64_t offset) const {
        for (const RecordLocation& location : ledger_.record_index().locations_of(send)) {
            if (location.partition == partition && location.offset == offset) return location;
        }
        return {.partition = partition, .offset = offset};
    }

    void add(const Duplicate& duplicate) {
        Guarantee guarantee =
            guarantee_for_location(contract_, property_, ledger_, duplicate.send, duplicate.one);
        if (guarantee.promise == Promise::kPromised) {
            guarantee = guarantee_for_location(contract_, property_, ledger_, duplicate.send,
                                               duplicate.other);
        }
        if (guarantee.promise == Promise::kPromised) {
            auto excuse = excuse_of_producer(duplicate);
            if (excuse) guarantee = {.promise = Promise::kNone, .reason = std::move(*excuse)};
        }
        found_.add(guarantee, duplicate);
    }

    /// Returns the reason why a log could not recognize a duplicate of an idempotent producer.
    std::optional<std::string> excuse_of_producer(const Duplicate& duplicate) {
        if (duplicate.one.written == kNoNumber || duplicate.other.written == kNoNumber) {
            return std::nullopt;
        }
        const auto& partitions = ledger_.logs().partitions();
        if (partitions[duplicate.one.partition].before == duplicate.other.partition ||
            partitions[duplicate.other.partition].before == duplicate.one.partition) {
            return "the topic was deleted and created again, and its new log does not know the "
                   "producer";
        }
        const auto& written = ledger_.logs().written();
        const ledger::WrittenBatch* first = &written[duplicate.one.written];
        const ledger::WrittenBatch* again = &written[duplicate.other.written];
        if (again->written < first->written) std::swap(first, again);
        if (first->producer_id < 0) return std::nullopt;
        if (was_deleted(*first, again->written)) {
            return "the first copy was deleted before the second was written, and a replica that "
                   "began anew at the log start does not know the producer";
        }
        if (partitions[first->partition].has_expired(first->producer_id, first->written,
                                                     again->written)) {
            return "the log had forgotten the producer after producer.id.expiration.ms";
        }
        if (first->producer_id != again->producer_id ||
            first->producer_epoch != again->producer_epoch) {
            const bool has_reason = has_failed_send(duplicate, again->written) ||
                                    has_lost_records(duplicate.send.producer, again->written) ||
                                    was_loaded(*first, *again) || took_any_sequence(*first) ||
                                    may_be_copied_without(*first, *again) ||
                                    was_refused_by_old_leader(*first, *again) ||
                                    was_out_of_window(*first, *again);
            if (!has_reason) return std::nullopt;
            return "the producer had to bump its epoch, and a log knows duplicates only within "
                   "one epoch (KIP-360)";
        }
        return std::nullopt;
    }

    /// Returns true if the producer went back to a leader that was replaced without knowing it.
    /// That log lacks its last batches. A producer accepts an older leader epoch after a
    /// rebootstrap.
    /// Source: Kafka, Metadata.updateLatestMetadata; KIP-899.
    bool was_refused_by_old_leader(const ledger::WrittenBatch& first,
                                   const ledger::WrittenBatch& again) const {
        return std::ranges::any_of(refusals_between(first, again), [&](const auto& refusal) {
            const auto epoch = leader_epoch_of(refusal, first.partition);
            return epoch && *epoch < first.leader_epoch;
        });
    }

    /// Returns true if a retry was refused because the log had five later batches. The limit of
    /// requests in flight is for one connection: a new leader gets more while the old one is
    /// silent. Source: Kafka, RecordAccumulator.shouldStopDrainBatchesForPartition;
    /// ProducerStateEntry.
    bool was_out_of_window(const ledger::WrittenBatch& first,
                           const ledger::WrittenBatch& again) const {
        constexpr std::size_t kBatchesRetained = 5;
        const auto& written = ledger_.logs().written();
        return std::ranges::any_of(refusals_between(first, again), [&](const auto& refusal) {
            const auto refused =
                std::ranges::find(written, refusal.batch, &ledger::WrittenBatch::sent);
            if (refused == written.end() || refused->broker == refusal.broker) return false;
            std::set<std::int64_t> later;  // By first sequence number: a retry counts once.
            for (const ledger::WrittenBatch& each : batches_of_producer(*refused)) {
                const bool is_later = each.producer_epoch == refused->producer_epoch &&
                                      each.base_sequence > refused->base_sequence;
                const bool is_there = each.written < refusal.event &&
                                      (each.survives || each.broker == refusal.broker);
                if (is_later && is_there) later.insert(each.base_sequence);
            }
            return later.size() >= kBatchesRetained;
        });
    }

    /// Returns the attempts of that producer and partition that were out of order before the second
    /// append, since the batch was first sent: a paused leader may write the first copy late.
    std::vector<ledger::OutOfOrder> refusals_between(const ledger::WrittenBatch& first,
                                                     const ledger::WrittenBatch& again) const {
        std::vector<ledger::OutOfOrder> refusals;
        if (first.sent == kNoNumber) return refusals;
        const auto& sent = ledger_.sends().batches();
        for (const ledger::OutOfOrder& each : ledger_.sends().out_of_order()) {
            const bool is_meanwhile =
                sent[first.sent].first_sent < each.event && each.event < again.written;
            const bool is_same = sent[each.batch].producer == sent[first.sent].producer &&
                                 sent[each.batch].partition == sent[first.sent].partition;
            if (is_meanwhile && is_same) refusals.push_back(each);
        }
        return refusals;
    }

    /// Returns the epoch in which the broker led when it refused the batch, if it is known.
    std::optional<std::int32_t> leader_epoch_of(const ledger::OutOfOrder& refusal,
                                                std::uint32_t partition) const {
        std::optional<std::int32_t> epoch;
        for (const auto& election : ledger_.logs().partitions()[partition].elections) {
            if (election.event > refusal.event) break;
            if (election.leader == refusal.broker) epoch = election.leader_epoch;
        }
        return epoch;
    }

    /// Returns true if the next leader may have copied a compacted log, which keeps only the last
    /// of several unacknowledged batches.
    bool may_be_copied_without(const ledger::WrittenBatch& first,
                               const ledger::WrittenBatch& again) const {
        const auto& partition = ledger_.logs().partitions()[first.partition];
        // The same broker has another log after a reassignment, or with a new disk.
        const bool is_copy = first.broker != again.broker ||
                             first.written < partition.replicas.at(first.broker).created;
        const sim::EventId before(again.written.value() - 1);
        return first.base < partition.cleaned_end && is_copy && unanswered(first, before) > 1;
    }

    /// Returns true if the log did not know the producer when it took this batch or one before: it
    /// had forgotten it, or got a later batch first. It then refuses the earlier ones for good.
    /// Source: Kafka, ProducerAppendInfo.checkSequence.
    bool took_any_sequence(const ledger::WrittenBatch& batch) const {
        const auto& log = ledger_.logs().partitions()[batch.partition];
        if (log.has_expired(batch.producer_id, last_answered_before(batch), batch.written))
            return true;
        const std::vector<ledger::WrittenBatch> own = batches_of_producer(batch);
        return std::ranges::any_of(own, [&](const ledger::WrittenBatch& each) {
            return each.producer_epoch == batch.producer_epoch && each.base_sequence > 0 &&
                   is_first_of(own, each);
        });
    }

    std::vector<ledger::WrittenBatch> batches_of_producer(const ledger::WrittenBatch& like) const {
        std::vector<ledger::WrittenBatch> own;
        std::ranges::copy_if(ledger_.logs().written(), std::back_inserter(own),
                             [&](const auto& each) { return each.shares_sequence_with(like); });
        return own;
    }

    /// Returns true if the log had no batch of the producer below this one. A batch that was
    /// truncated later counts, too: until then its log refuses the earlier ones. A deleted one
    /// counts only if this one follows it without a gap.
    bool is_first_of(const std::vector<ledger::WrittenBatch>& own,
                     const ledger::WrittenBatch& batch) const {
        return std::ranges::none_of(own, [&](const ledger::WrittenBatch& each) {
            const bool is_in_log =
                (each.survives && !ledger_.logs().was_elected_without(batch, each)) ||
                (!batch.survives && each.broker == batch.broker);
            const bool is_followed = each.producer_epoch == batch.producer_epoch &&
                                     each.base_sequence + each.count == batch.base_sequence;
            return each.base < batch.base && is_in_log &&
                   (is_followed || !was_deleted(each, batch.written));
        });
    }

    /// Returns the append of the producer's last batch that had ended before this one was sent.
    sim::EventId last_answered_before(const ledger::WrittenBatch& batch) const {
        if (batch.sent == kNoNumber) return batch.written;
        const auto& sent = ledger_.sends().batches();
        sim::EventId last = kNoEvent;
        for (const ledger::WrittenBatch& each : ledger_.logs().written()) {
            if (!each.shares_sequence_with(batch)) continue;
            const sim::EventId ended = each.sent == kNoNumber ? kNoEvent : sent[each.sent].ended;
            if (each.written < ended && ended < sent[batch.sent].first_sent) last = each.written;
        }
        return last;
    }

    bool was_deleted(const ledger::WrittenBatch& batch, sim::EventId before) const {
        const auto& deletions = ledger_.logs().partitions()[batch.partition].deletions;
        return std::ranges::any_of(deletions, [&](const auto& deletion) {
            return deletion.below > batch.base && deletion.event < before;
        });
    }

    /// Returns true if a leader that got the retry had loaded or truncated its log after the
    /// first copy, while several batches of the producer were unacknowledged. A snapshot of
    /// producer states has only the last batch, so the log rejects the others as out of order. Then
    /// the producer bumps its epoch and writes all of them again. Source: Kafka,
    /// ProducerStateManager.writeSnapshot.
    bool was_loaded(const ledger::WrittenBatch& first, const ledger::WrittenBatch& again) const {
        const auto& loads = ledger_.logs().partitions()[first.partition].loads;
        const auto refusals = refusals_between(first, again);
        return std::ranges::any_of(loads, [&](const auto& load) {
            if (load.event < first.written || again.written < load.event) return false;
            const bool was_asked =
                load.broker == again.broker ||
                std::ranges::count(refusals, load.broker, &ledger::OutOfOrder::broker) > 0;
            return was_asked && unanswered(first, load.event) > 1;
        });
    }

    /// Returns the number of batches of the same producer and partition that were written, but not
    /// acknowledged before the event.
    std::ptrdiff_t unanswered(const ledger::WrittenBatch& like, sim::EventId before) const {
        const auto& sent = ledger_.sends().batches();
        return std::ranges::count_if(
            ledger_.logs().written(), [&](const ledger::WrittenBatch& each) {
                if (!each.shares_sequence_with(like) || before < each.written) return false;
                const sim::EventId ended =
                    each.sent == kNoNumber ? kNoEvent : sent[each.sent].ended;
                return ended == kNoEvent || before < ended;
            });
    }

    /// Returns true if an allowed loss before the event was in a partition of the producer. A log
    /// without its last batch rejects the next one, and the producer bumps its epoch for all
    /// partitions. After a loss of metadata another producer may have its id, in any partition.
    bool has_lost_records(std::uint32_t producer, sim::EventId before) const {
        return std::ranges::any_of(contract_.losses().losses(), [&](const Loss& loss) {
            if (!loss.is_legal() || before < loss.elected_at) return false;
            return loss.excuse == Loss::Excuse::kMetadataLost ||
                   has_sent_to(producer, loss.partition, before);
        });
    }

    bool has_sent_to(std::uint32_t producer, std::string_view partition,
                     sim::EventId before) const {
        return std::ranges::any_of(ledger_.sends().batches(), [&](const ledger::SentBatch& each) {
            return each.producer == producer && each.first_sent < before &&
                   ledger_.partition_name(each.partition) == partition;
        });
    }

    /// Returns true if a send of the same producer to the same partition, invoked before the event,
    /// failed. Otherwise a producer has no reason to bump its epoch: the log recognizes each batch
    /// that can be sent again.
    bool has_failed_send(const Duplicate& duplicate, sim::EventId before) {
        const std::uint32_t partition = duplicate.one.partition;
        const auto [first, is_new] =
            first_failed_.try_emplace({duplicate.send.producer, partition}, kNoEvent);
        if (is_new) {
            const auto& sends = ledger_.sends().of(duplicate.send.producer);
            const auto failed = std::ranges::find_if(sends, [&](const ledger::Send& send) {
                return send.partition == partition && send.outcome && !send.ok();
            });
            if (failed != sends.end()) first->second = failed->invoked;
        }
        return first->second != kNoEvent && first->second < before;
    }

    const Ledger& ledger_;
    const Contract& contract_;
    Property property_;
    /// Delivered at several offsets, of which at most one still exists.
    std::map<SendRef, std::vector<RecordLocation>> suspects_;
    /// By producer and partition: the first send that ended with an error, or kNoEvent.
    std::map<std::pair<std::uint32_t, std::uint32_t>, sim::EventId> first_failed_;
    Cases<Duplicate> found_;
};

/// Counts the records that applications sent again after a failure, and those that are in a log
/// several times for this reason. These are not Kafka's duplicates: it wrote each send once.
void count_repeats(PropertyVerdict& verdict, const Ledger& ledger) {
    std::map<SendRef, int> standing;  // Sends in a log, by the first send of the record.
    const auto count_if_standing = [&](SendRef send, SendRef first) {
        int& count = standing[first];
        ledger.record_index().for_each_location(send, [&](const RecordLocation& location) {
            count += location.survives || location.deleted ? 1 : 0;
        });
    };
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        const auto& sends = ledger.sends().of(producer);
        for (std::uint32_t number = 0; number < sends.size(); ++number) {
            const SendRef first{producer, sends[number].repeats};
            if (first.number >= sends.size()) continue;
            if (!standing.contains(first)) count_if_standing(first, first);
            count_if_standing({producer, number}, first);
        }
    }
    if (standing.empty()) return;
    verdict.exposure["sent_again_by_application"] = std::ssize(standing);
    verdict.exposure["written_twice_for_that"] =
        std::ranges::count_if(standing, [](const auto& entry) { return entry.second > 1; });
}

}  // namespace

Cases<Duplicate> find_duplicates(const Ledger& ledger, const Contract& contract,
                                 Property property) {
    return DuplicateSearch(ledger, contract, property).search();
}

void tell(PropertyVerdict& verdict, const Ledger& ledger, const Duplicate& found) {
    WitnessBuilder builder(verdict, ledger);
    const std::string name = builder.name(found.send);
    if (!found.read_span) {
        const bool same = found.one.partition == found.other.partition;
        verdict.summary =
            same ? fmt::format("record {} of {} was written twice, at {} and {}", name,
                               builder.partition(found.one.partition), found.one.offset,
                               found.other.offset)
                 : fmt::format("record {} was written twice, at {} and {}", name,
                               builder.location(found.one), builder.location(found.other));
        verdict.observed = fmt::format("{} and {} are both {}", builder.location(found.one),
                                       builder.location(found.other), name);
    } else {
        const std::string& reader = builder.reader(*found.read_span);
        verdict.summary = fmt::format("{} read record {} of {} twice, at {} and {}", reader, name,
                                      builder.partition(found.one.partition), found.one.offset,
                                      found.other.offset);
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

PropertyVerdict AtMostOnce::finish(const Contract& contract) {
    const auto cases = find_duplicates(ledger_, contract, Property::kAtMostOnce);
    PropertyVerdict verdict =
        initial_verdict(Property::kAtMostOnce, contract, saw_records(ledger_));
    if (cases.first()) {
        mark_violated(verdict, cases);
        tell(verdict, ledger_, *cases.first());
    }
    count_risks(verdict, ledger_);
    count_repeats(verdict, ledger_);
    check_groups(verdict, GroupAnomaly::kRepeated, groups_, ledger_, contract);
    return verdict;
}

}  // namespace assize::checkers
