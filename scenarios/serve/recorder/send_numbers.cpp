#include "scenarios/serve/recorder/send_numbers.h"

#include <algorithm>
#include <cstddef>

namespace assize::scenarios::serve {

SendRuns SendNumbers::of(const ObservedBatch& batch, std::size_t count,
                         const std::optional<model::wire::ProducerStamp>& stamp) {
    constexpr std::int64_t kBatchesInFlight = 5;
    constexpr std::int64_t kReservableMax = 500'000;
    SendRuns numbers;
    Failed& failed = failed_[batch.partition];
    if (!stamp || !stamp->base_sequence) {
        for (std::size_t i = 0; i < count; ++i) {
            numbers.push_back(by_content(failed, std::nullopt, batch.first_record + i, -1));
        }
        return numbers;
    }
    reservable_ =
        std::min(reservable_ + kBatchesInFlight * static_cast<std::int64_t>(count), kReservableMax);
    used_.emplace(batch.partition, stamp->epoch);
    Sequences& known = sequences_[{batch.partition, stamp->epoch}];
    std::int64_t sequence = stamp->base_sequence->value();
    for (std::size_t i = 0; i < count; ++i) {
        numbers.push_back(
            by_sequence(failed, known, stamp->epoch, sequence++, batch.first_record + i));
    }
    return numbers;
}

void SendNumbers::expect_again(const ObservedBatch& batch) {
    Failed& failed = failed_[batch.partition];
    for (std::size_t i = 0; i < batch.sends.size(); ++i) {
        failed.insert_or_assign({fingerprints_[batch.first_record + i], batch.sends[i]},
                                batch.epoch);
    }
}

void SendNumbers::free_sequences(const std::function<bool(std::int64_t)>& is_given_up) {
    for (const Stream& stream : std::exchange(used_, {})) {
        Sequences& known = sequences_[stream];
        while (!known.empty()) {
            Slots& last = known.rbegin()->second;
            if (!is_given_up(last.number + last.count - 1)) break;
            if (--last.count == 0) known.erase(std::prev(known.end()));
        }
    }
}

std::int64_t SendNumbers::by_content(Failed& failed, std::optional<model::ProducerEpoch> epoch,
                                     std::uint64_t record, std::int64_t after) {
    if (failed.empty()) return next_++;
    const Fingerprint seen = fingerprints_[record];
    auto found = failed.upper_bound({seen, after});
    if (found != failed.end() && found->first.first == seen) {
        keeps_timestamps_ = true;
    } else {
        if (epoch || keeps_timestamps_) return next_++;
        found = failed.lower_bound({{seen.content, INT64_MIN}, 0});
        if (found == failed.end() || found->first.first.content != seen.content) return next_++;
    }
    // If the send failed in this epoch or a later one, a retry would have kept its sequence number.
    // This record has another sequence number, so it is a new send with equal content.
    if (epoch && found->second >= epoch) return next_++;
    return failed.extract(found).key().second;
}

std::int64_t SendNumbers::by_sequence(Failed& failed, Sequences& known, model::ProducerEpoch epoch,
                                      std::int64_t sequence, std::uint64_t record) {
    auto next = split_at(known, sequence);
    if (next != known.end() && next->first == sequence) {
        split_at(known, sequence + 1);
        const Slots slot{1, next->second.number, next->second.record.value_or(record)};
        const std::uint64_t content = fingerprints_[*slot.record].content;
        const Fingerprint seen = fingerprints_[record];
        if (content == seen.content) {
            insert(known, known.erase(next), sequence, slot);
            failed.erase({seen, slot.number});
            return slot.number;
        }
        // The content differs, so the producer is reusing the sequence numbers of failed sends.
        next = known.erase(next, known.end());
    }
    // If sequence numbers are missing, the producer may have sent those records on a connection
    // that was already dead. Reserve send numbers for those records, so that they keep their place
    // in the order if they arrive later.
    if (const std::int64_t gap = sequence - end_of(known); gap > 0 && gap <= reservable_) {
        insert(known, next, sequence - gap, {gap, next_, std::nullopt});
        next_ += gap;
        reservable_ -= gap;
    }
    // Match only failed sends that come after the last known send. Send numbers must increase with
    // sequence numbers, or the checkers would mistake a retry for a reordering.
    const Slots last = known.empty() ? Slots{0, 0, std::nullopt} : known.rbegin()->second;
    const std::int64_t number = by_content(failed, epoch, record, last.number + last.count - 1);
    insert(known, next, sequence, {1, number, record});
    return number;
}

SendNumbers::Slots SendNumbers::Slots::after(std::int64_t skipped) const {
    Slots rest{count - skipped, number + skipped, record};
    if (record) *rest.record += static_cast<std::uint64_t>(skipped);
    return rest;
}

std::int64_t SendNumbers::end_of(const Sequences& known) {
    return known.empty() ? 0 : known.rbegin()->first + known.rbegin()->second.count;
}

SendNumbers::Sequences::iterator SendNumbers::split_at(Sequences& known, std::int64_t sequence) {
    if (sequence >= end_of(known)) return known.end();
    const auto next = known.lower_bound(sequence);
    if (next == known.begin()) return next;
    auto& [first, slots] = *std::prev(next);
    if (first + slots.count <= sequence) return next;
    const Slots rest = slots.after(sequence - first);
    slots.count -= rest.count;
    return known.emplace_hint(next, sequence, rest);
}

void SendNumbers::insert(Sequences& known, Sequences::iterator next, std::int64_t sequence,
                         Slots slots) {
    if (next != known.begin()) {
        auto& [first, before] = *std::prev(next);
        const Slots following = before.after(before.count);
        if (first + before.count == sequence && following.number == slots.number &&
            following.record == slots.record) {
            before.count += slots.count;
            return;
        }
    }
    known.emplace_hint(next, sequence, slots);
}

}  // namespace assize::scenarios::serve
