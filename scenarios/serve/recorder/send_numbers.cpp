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
        Failed& failed = failed_[batch.partition];
        for (const Fingerprint& each : batch.records) numbers.push_back(by_content(failed, each));
        return numbers;
    }
    reservable_ = std::min<std::int64_t>(reservable_ + kBatchesInFlight * std::ssize(batch.records),
                                         kReservableMax);
    used_.emplace(batch.partition, stamp->epoch);
    Sequences& known = sequences_[{batch.partition, stamp->epoch}];
    std::int64_t sequence = stamp->base_sequence->value();
    for (const Fingerprint& each : batch.records) {
        numbers.push_back(by_sequence(known, sequence++, each.content));
    }
    return numbers;
}

void SendNumbers::expect_again(const ObservedBatch& batch) {
    Failed& failed = failed_[batch.partition];
    for (std::size_t i = 0; i < batch.sends.size(); ++i) {
        failed.emplace(batch.records[i], batch.sends[i]);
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

std::int64_t SendNumbers::by_content(Failed& failed, const Fingerprint& record) {
    const auto found = failed.lower_bound(record);
    if (found == failed.end() || found->first != record) return next_++;
    return failed.extract(found).mapped();
}

std::int64_t SendNumbers::by_sequence(Sequences& known, std::int64_t sequence,
                                      std::uint64_t content) {
    if (const auto found = known.find(sequence); found != known.end()) {
        Slot& slot = found->second;
        if (!slot.content) slot.content = content;
        if (slot.content == content) return slot.number;
        known.erase(found, known.end());  // The producer uses the sequences of failed sends again.
    }
    // Earlier records may have gone into a dead connection. They keep their place in the order.
    std::int64_t missing = known.empty() ? 0 : known.rbegin()->first + 1;
    if (sequence - missing <= reservable_) {
        for (; missing < sequence; ++missing, --reservable_) known.emplace(missing, Slot{next_++});
    }
    known.emplace_hint(known.end(), sequence, Slot{next_, content});
    return next_++;
}

}  // namespace assize::scenarios::serve
