#include "scenarios/serve/recorder/send_numbers.h"

#include <algorithm>
#include <cstddef>

namespace assize::scenarios::serve {

std::vector<std::int64_t> SendNumbers::of(const ObservedBatch& batch,
                                          const std::optional<model::wire::ProducerStamp>& stamp) {
    constexpr std::int64_t kBatchesInFlight = 5;
    constexpr std::int64_t kReservableMax = 500'000;
    std::vector<std::int64_t> numbers;
    if (!stamp || !stamp->base_sequence) {
        for (const Fingerprint& each : batch.records)
            numbers.push_back(by_content(batch, std::nullopt, each, -1));
        return numbers;
    }
    reservable_ = std::min<std::int64_t>(reservable_ + kBatchesInFlight * std::ssize(batch.records),
                                         kReservableMax);
    used_.emplace(batch.partition, stamp->epoch);
    std::int64_t sequence = stamp->base_sequence->value();
    for (const Fingerprint& each : batch.records) {
        numbers.push_back(by_sequence(batch, stamp->epoch, sequence++, each));
    }
    return numbers;
}

void SendNumbers::expect_again(const ObservedBatch& batch) {
    Failed& failed = failed_[batch.partition];
    for (std::size_t i = 0; i < batch.sends.size(); ++i) {
        failed.insert_or_assign({batch.records[i], batch.sends[i]}, batch.epoch);
    }
}

void SendNumbers::free_sequences(const std::function<bool(std::int64_t)>& is_given_up) {
    for (const Stream& stream : std::exchange(used_, {})) {
        Sequences& known = sequences_[stream];
        while (!known.empty() && is_given_up(known.rbegin()->second.number)) {
            known.erase(std::prev(known.end()));
        }
    }
}

std::int64_t SendNumbers::by_content(const ObservedBatch& batch,
                                     std::optional<model::ProducerEpoch> epoch,
                                     const Fingerprint& record, std::int64_t after) {
    Failed& failed = failed_[batch.partition];
    const auto found = failed.upper_bound({record, after});
    if (found == failed.end() || found->first.first != record) return next_++;
    // Within an epoch the sequence tells equal records apart.
    if (epoch && found->second >= epoch) return next_++;
    return failed.extract(found).key().second;
}

std::int64_t SendNumbers::by_sequence(const ObservedBatch& batch, model::ProducerEpoch epoch,
                                      std::int64_t sequence, const Fingerprint& record) {
    Sequences& known = sequences_[{batch.partition, epoch}];
    if (const auto found = known.find(sequence); found != known.end()) {
        Slot& slot = found->second;
        if (!slot.content) slot.content = record.content;
        if (slot.content == record.content) {
            failed_[batch.partition].erase({record, slot.number});
            return slot.number;
        }
        known.erase(found, known.end());  // The producer uses the sequences of failed sends again.
    }
    // Earlier records may have gone into a dead connection. They keep their place in the order.
    std::int64_t missing = known.empty() ? 0 : known.rbegin()->first + 1;
    if (sequence - missing <= reservable_) {
        for (; missing < sequence; ++missing, --reservable_) known.emplace(missing, Slot{next_++});
    }
    // Numbers increase with sequences, so that a retry never looks like a reordering.
    const std::int64_t number =
        by_content(batch, epoch, record, known.empty() ? -1 : known.rbegin()->second.number);
    known.emplace_hint(known.end(), sequence, Slot{number, record.content});
    return number;
}

}  // namespace assize::scenarios::serve
