#include "checkers/properties/order/producer_order.h"

#include <fmt/format.h>

#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "checkers/properties/witness_builder.h"

namespace assize::checkers {
namespace {

using ledger::kNoEvent;
using ledger::kNoNumber;
using ledger::Ledger;
using ledger::OffsetFate;
using ledger::OffsetRow;
using ledger::RecordLocation;
using ledger::Send;
using ledger::SendRef;

/// Searches the offsets of each partition, and stores the latest send of each stream.
class ReorderingSearch {
public:
    ReorderingSearch(const Ledger& ledger, const Contract& contract, Property property,
                     OrderOf order)
        : ledger_(ledger), contract_(contract), property_(property), order_(order) {
        for (std::uint32_t producer = 0; producer < ledger_.sends().producers(); ++producer) {
            met_.emplace_back(ledger_.sends().of(producer).size(), false);
        }
    }

    Cases<Reordering> search() {
        const auto& record_index = ledger_.record_index();
        for (std::uint32_t partition = 0; partition < record_index.partitions(); ++partition) {
            latest_.clear();
            first_.clear();
            record_index.offsets(partition).for_each([&](std::int64_t offset,
                                                         const OffsetRow& row) {
                const bool is_aborted = ledger_.fate_of(row) == ledger::TransactionFate::kAborted;
                if (!row.send.known() || is_aborted) return;
                if (is_there(row)) return look_at(partition, offset, row.send);
                // After a copy that was deleted unread, the next one is a duplicate.
                const bool was_kept =
                    row.written != kNoNumber && ledger_.logs().written()[row.written].survives;
                if (row.fate == OffsetFate::kDeleted && was_kept) {
                    met_[row.send.producer][row.send.number] = true;
                }
            });
        }
        return std::move(found_);
    }

    /// Selects, among the sends that overtook this one, the first that was sent after it.
    void choose_closest(Reordering& found) const {
        const Send& earlier = ledger_.sends().at(found.earlier);
        SendRef next = found.earlier;
        for (next.number += 1; next.number < found.later.number; ++next.number) {
            const Send& send = ledger_.sends().at(next);
            if (send.incarnation != earlier.incarnation) continue;
            if (order_ == OrderOf::kKey && send.key != earlier.key) continue;
            for (const RecordLocation& at : ledger_.record_index().locations_of(next)) {
                const bool ahead = at.partition == found.earlier_at.partition &&
                                   at.offset < found.earlier_at.offset;
                if (!ahead || !(at.survives || at.deleted)) continue;
                found.later = next;
                found.later_at = at;
                return;
            }
        }
    }

private:
    /// Producer, incarnation, and the key if it matters.
    using Stream = std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>;
    struct Latest {
        std::uint32_t number;
        std::int64_t offset;
    };

    static bool is_there(const OffsetRow& row) {
        if (row.fate == OffsetFate::kDeleted) return row.seen != kNoEvent;
        return row.fate == OffsetFate::kRead || row.fate == OffsetFate::kUnread ||
               row.fate == OffsetFate::kNotCommitted;
    }

    void look_at(std::uint32_t partition, std::int64_t offset, SendRef ref) {
        const Send& send = ledger_.sends().at(ref);
        first_.try_emplace({ref.producer, send.incarnation}, ref.number);
        if (order_ == OrderOf::kKey && send.key == kNoNumber) return;
        if (met_[ref.producer][ref.number]) return;
        met_[ref.producer][ref.number] = true;
        const Stream stream{ref.producer, send.incarnation, order_ == OrderOf::kKey ? send.key : 0};
        const auto [latest, is_new] = latest_.try_emplace(stream, Latest{ref.number, offset});
        if (is_new) return;
        if (ref.number > latest->second.number) {
            latest->second = {ref.number, offset};
            return;
        }
        const SendRef later{ref.producer, latest->second.number};
        const Reordering found{.earlier = ref,
                               .earlier_at = location(ref, partition, offset),
                               .later = later,
                               .later_at = location(later, partition, latest->second.offset)};
        found_.add(guarantee(found), found);
    }

    Guarantee guarantee(const Reordering& found) const {
        const SendRef earlier = found.earlier, later = found.later;
        const Send& given_up = ledger_.sends().at(earlier);
        const sim::EventId sent = sent_at(later);
        if (!given_up.ok() && given_up.ended != kNoEvent && given_up.ended < sent) {
            return {.promise = Promise::kNone,
                    .reason =
                        "the producer had given it up: what is in flight may still be "
                        "written, behind what was sent since"};
        }
        if (is_late_attempt(found)) {
            return {
                .promise = Promise::kNone,
                .reason =
                    "the acknowledged copy was lost, where that is allowed, and an attempt that "
                    "had timed out was written later"};
        }
        if (had_no_batch_before(found)) {
            return {.promise = Promise::kNone,
                    .reason =
                        "the log had no batch of the producer when it took the later one: it "
                        "compares sequence numbers from the first batch on"};
        }
        if (was_forgotten(found)) {
            return {.promise = Promise::kNone,
                    .reason =
                        "the log had forgotten the producer after producer.id.expiration.ms, and "
                        "took a batch with any epoch and sequence number"};
        }
        Guarantee guarantee =
            may_be_of_other_log(found)
                ? guarantee_for_location(contract_, property_, ledger_, earlier, found.earlier_at)
                : guarantee_for(contract_, property_, ledger_, earlier);
        if (guarantee.promise == Promise::kPromised && is_lost(found.later_at)) {
            guarantee =
                guarantee_for_location(contract_, property_, ledger_, later, found.later_at);
        }
        if (guarantee.promise == Promise::kPromised && given_up.acks == 0 &&
            used_two_connections(earlier, later)) {
            return {.promise = Promise::kNone,
                    .reason =
                        "with acks=0 a producer waits for no answer: a batch on another connection "
                        "may overtake one that is still in flight"};
        }
        if (guarantee.promise == Promise::kPromised &&
            were_in_flight_to_two_leaders(earlier, later)) {
            return {.promise = Promise::kNone,
                    .reason =
                        "without enable.idempotence a batch for a new leader does not wait for one "
                        "that is in flight to the old leader, which may lead again"};
        }
        return guarantee;
    }

    /// Returns true if the earlier record may be of a log that was lost: later records get the
    /// offsets of lost ones. In one log neither time nor leader epoch decreases with the offset.
    bool may_be_of_other_log(const Reordering& found) const {
        const std::uint32_t earlier = found.earlier_at.written, later = found.later_at.written;
        if (earlier < later || is_lost(found.earlier_at)) return true;
        return earlier != kNoNumber && epoch_of(ledger_, earlier) < epoch_of(ledger_, later);
    }

    bool is_lost(const RecordLocation& location) const {
        return location.written != kNoNumber &&
               !ledger_.logs().written()[location.written].survives;
    }

    bool is_late_attempt(const Reordering& found) const {
        const Send& send = ledger_.sends().at(found.earlier);
        if (send.acks == 0 || !send.ok() || found.earlier_at.written == kNoNumber) return false;
        const ledger::WrittenBatch& late = ledger_.logs().written()[found.earlier_at.written];
        if (late.written < send.ended) return false;
        if (send.acks == 1) return true;
        // With idempotence the log has to refuse it.
        if (late.producer_id >= 0) return false;
        const auto epoch =
            epoch_of(ledger_, location(found.earlier, send.partition, send.offset).written);
        return epoch && contract_.excuse_for_loss(ledger_.partition_name(send.partition),
                                                  send.offset, epoch);
    }

    /// Returns true if the producer expired between the last batch that the log took in order, and
    /// the one that overtook.
    bool was_forgotten(const Reordering& found) const {
        if (found.later_at.written == kNoNumber) return false;
        const auto& written = ledger_.logs().written();
        const ledger::WrittenBatch& later = written[found.later_at.written];
        const auto& log = ledger_.logs().partitions()[later.partition];
        if (log.expired.empty()) return false;
        const auto before = last_in_order(found);
        const sim::EventId in_order =
            before ? written[ledger_.record_index().offsets(later.partition).find(*before)->written]
                         .written
                   : kNoEvent;
        const std::uint32_t earlier = found.earlier_at.written;
        // A batch of an old epoch needs no gap in the sequence numbers, only a late expiry.
        const bool is_of_old_epoch =
            earlier != kNoNumber && written[earlier].producer_epoch < later.producer_epoch;
        const sim::EventId until =
            is_of_old_epoch ? std::max(later.written, written[earlier].written) : later.written;
        return log.has_expired(later.producer_id, in_order, until);
    }

    /// Returns true if the records went to different brokers, or the producer connected in between.
    bool used_two_connections(SendRef earlier, SendRef later) const {
        const ledger::SentBatch* first = ledger_.sends().batch_of(earlier);
        const ledger::SentBatch* second = ledger_.sends().batch_of(later);
        if (!first || !second) return false;
        const auto& process =
            contract_.processes().find(ledger_.sends().producer_name(earlier.producer));
        return first->broker != second->broker ||
               process.has_connected_between(first->first_sent, second->last_sent);
    }

    /// Returns false for max.in.flight.requests.per.connection=1: a partition has one batch then.
    /// Source: docs/kafka/order-without-retries.md.
    bool were_in_flight_to_two_leaders(SendRef earlier, SendRef later) const {
        const ProducerSetup* producer =
            contract_.setup().producer(ledger_.sends().producer_name(earlier.producer));
        if (!producer || producer->enable_idempotence || producer->max_in_flight == 1) return false;
        const ledger::SentBatch* first = ledger_.sends().batch_of(earlier);
        const ledger::SentBatch* second = ledger_.sends().batch_of(later);
        return first && second && first->broker != second->broker &&
               first->first_sent < second->first_sent;
    }

    /// Returns true if the log had no record that the producer sent before the earlier one, or had
    /// deleted it. Such a log accepts any first sequence number, although earlier batches may still
    /// be in flight to another broker. The log knows transactional producers before their first
    /// batch. Source: Kafka, ProducerAppendInfo.checkSequence.
    bool had_no_batch_before(const Reordering& found) const {
        const SendRef earlier = found.earlier;
        const std::string& name = ledger_.sends().producer_name(earlier.producer);
        const ProducerSetup* producer = contract_.setup().producer(name);
        if (!producer || !producer->enable_idempotence || !producer->transactional_id.empty()) {
            return false;
        }
        const auto first = first_.find({earlier.producer, ledger_.sends().at(earlier).incarnation});
        if (first != first_.end() && first->second > earlier.number) return true;
        if (found.later_at.written == kNoNumber) return false;
        const ledger::WrittenBatch& later = ledger_.logs().written()[found.later_at.written];
        const std::optional<std::int64_t> before = last_in_order(found);
        if (!before) return false;
        const auto* deletion = ledger_.logs().partitions()[later.partition].deletion_of(*before);
        return (deletion && deletion->event < later.written) ||
               was_compacted_and_cut(later, *before);
    }

    /// Returns true if compaction passed the offset while the producer had a later batch, the only
    /// one that it has to keep, and that batch was truncated before `later` was written.
    bool was_compacted_and_cut(const ledger::WrittenBatch& later, std::int64_t offset) const {
        return std::ranges::any_of(ledger_.logs().written(), [&](const ledger::WrittenBatch& each) {
            const bool was_cut = !each.survives && each.cut != kNoEvent && each.cut < later.written;
            return each.shares_sequence_with(later) && was_cut && each.base > offset &&
                   ledger_.logs().was_cleaned(later.partition, offset, each.cut);
        });
    }

    /// Returns the offset of the last record that the log took in order, before the one that
    /// overtook. Requires: that one was written.
    std::optional<std::int64_t> last_in_order(const Reordering& found) const {
        const ledger::WrittenBatch& later = ledger_.logs().written()[found.later_at.written];
        std::optional<std::int64_t> last;
        const auto look_at_row = [&](std::int64_t offset, const OffsetRow& row) {
            const bool is_before =
                row.send.producer == found.earlier.producer && row.send < found.earlier;
            if (!is_before || row.written == kNoNumber) return;
            // A replaced leader may have written it to another log. Then this log has another
            // batch at that offset.
            const ledger::WrittenBatch& batch = ledger_.logs().written()[row.written];
            const bool is_own = batch.producer_id == later.producer_id && !batch.is_marker();
            if (!later.survives || (batch.survives && is_own)) last = offset;
        };
        ledger_.record_index().offsets(later.partition).for_each_in(0, later.base, look_at_row);
        return last;
    }

    /// Returns the first request with the record, or if that is unknown the call to send().
    sim::EventId sent_at(SendRef send) const {
        const Send& known = ledger_.sends().at(send);
        if (known.batch == kNoNumber) return known.invoked;
        return ledger_.sends().batches()[known.batch].first_sent;
    }

    RecordLocation location(SendRef send, std::uint32_t partition, std::int64_t offset) const {
        for (const RecordLocation& at : ledger_.record_index().locations_of(send)) {
            if (at.partition == partition && at.offset == offset) return at;
        }
        return {.partition = partition, .offset = offset};
    }

    const Ledger& ledger_;
    const Contract& contract_;
    Property property_;
    OrderOf order_;
    std::vector<std::vector<bool>> met_;
    /// The number of the first record in the partition, by producer and incarnation.
    std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint32_t> first_;
    std::map<Stream, Latest> latest_;
    Cases<Reordering> found_;
};

}  // namespace

Cases<Reordering> find_reorderings(const Ledger& ledger, const Contract& contract,
                                   Property property, OrderOf order) {
    ReorderingSearch search(ledger, contract, property, order);
    auto found = search.search();
    if (found.first()) search.choose_closest(*found.first());
    return found;
}

void tell(PropertyVerdict& verdict, const Ledger& ledger, const Reordering& found) {
    WitnessBuilder builder(verdict, ledger);
    const std::string earlier = builder.name(found.earlier);
    const std::string later = builder.name(found.later);
    const std::string& partition = builder.partition(found.earlier_at.partition);
    verdict.summary = fmt::format("record {} of {} overtook {}, which was sent before it", later,
                                  partition, earlier);
    verdict.expected = fmt::format("{} before {} in {}", earlier, later, partition);
    verdict.observed = fmt::format("{} at {}, {} at {}", later, found.later_at.offset, earlier,
                                   found.earlier_at.offset);
    builder.invoked(found.earlier);
    builder.invoked(found.later);
    builder.first_sent(found.earlier);
    builder.first_sent(found.later);
    builder.retried(found.earlier);
    builder.written(found.later, found.later_at);
    builder.written(found.earlier, found.earlier_at);
    builder.about(found.earlier);
    builder.about(found.later);
    builder.about(found.earlier_at.partition, found.earlier_at.offset);
    builder.about(found.later_at.partition, found.later_at.offset);
    builder.close();
}

PropertyVerdict ProducerOrder::finish(const Contract& contract) {
    const auto cases =
        find_reorderings(ledger_, contract, Property::kOrderProducer, OrderOf::kPartition);
    PropertyVerdict verdict =
        initial_verdict(Property::kOrderProducer, contract, saw_records(ledger_));
    if (cases.first()) {
        mark_violated(verdict, cases);
        tell(verdict, ledger_, *cases.first());
    }
    count_risks(verdict, ledger_);
    return verdict;
}

}  // namespace assize::checkers
