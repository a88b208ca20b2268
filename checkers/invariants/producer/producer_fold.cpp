#include "checkers/invariants/producer/producer_fold.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/containers.h"

namespace assize::checkers {

std::string to_string(const std::optional<ProducerMemory>& memory) {
    if (!memory) return "nothing";
    std::string text = fmt::format("epoch {}", memory->epoch);
    if (memory->last_sequence) text += fmt::format(", sequence {}", *memory->last_sequence);
    if (memory->coordinator_epoch) {
        text += fmt::format(", coordinator epoch {}", *memory->coordinator_epoch);
    }
    if (memory->txn_first_offset) {
        text += fmt::format(", a transaction from {} on", *memory->txn_first_offset);
    }
    return text;
}

void remember(std::optional<ProducerMemory>& memory, const ProducerStep& step) {
    using Kind = ProducerStep::Kind;
    if (!memory) memory = ProducerMemory{.epoch = step.epoch};
    if (memory->epoch != step.epoch) {
        memory->epoch = step.epoch;
        memory->last_sequence.reset();
    }
    if (step.kind == Kind::kMarker) {
        memory->coordinator_epoch = step.coordinator_epoch;
        memory->txn_first_offset.reset();
    }
    if (step.kind == Kind::kTransactional && !memory->txn_first_offset) {
        memory->txn_first_offset = step.base;
    }
    if (step.last_sequence >= 0) memory->last_sequence = step.last_sequence;
}

bool ProducerHistory::mark(std::int64_t base, std::int32_t coordinator_epoch) {
    if (steps_.empty() || steps_.back().base != base) return false;
    steps_.back().kind = ProducerStep::Kind::kMarker;
    steps_.back().coordinator_epoch = coordinator_epoch;
    return true;
}

void ProducerHistory::cut(std::int64_t end) {
    while (!steps_.empty() && steps_.back().end() > end) steps_.pop_back();
}

std::optional<ProducerMemory> ProducerHistory::fold() const {
    std::optional<ProducerMemory> memory;
    for (const ProducerStep& step : steps_) remember(memory, step);
    return memory;
}

namespace {

/// A placeholder for a field of a producer's state that differs from the wanted value.
constexpr std::int64_t kOther = -2;

/// Returns `memory` with kOther in each field that differs from `wanted`. The exact value of such a
/// field does not matter, because the field can match only if a later batch overwrites it. The
/// replacement keeps the number of distinct states small.
std::optional<ProducerMemory> compared(std::optional<ProducerMemory> memory,
                                       const std::optional<ProducerMemory>& wanted) {
    if (!memory) return memory;
    if (!wanted) return ProducerMemory{.epoch = kOther};
    if (memory->epoch != wanted->epoch) {
        memory->epoch = kOther;
        memory->last_sequence.reset();
    }
    const auto compare = [](std::optional<std::int64_t>& one, std::optional<std::int64_t> other) {
        if (one && one != other) one = kOther;
    };
    compare(memory->last_sequence, wanted->last_sequence);
    compare(memory->coordinator_epoch, wanted->coordinator_epoch);
    compare(memory->txn_first_offset, wanted->txn_first_offset);
    return memory;
}

}  // namespace

bool ProducerHistory::allows(const std::optional<ProducerMemory>& memory,
                             const Missing& missing) const {
    if (fold() == memory) return true;  // Usually, no batch is missing.
    const auto marker = std::ranges::find(steps_.rbegin(), steps_.rend(),
                                          ProducerStep::Kind::kMarker, &ProducerStep::kind);
    const bool may_be_empty = marker != steps_.rend() && marker->base < missing.markers_below;
    if (may_be_empty && memory && memory->coordinator_epoch < marker->coordinator_epoch) {
        ProducerMemory with_marker = *memory;
        with_marker.coordinator_epoch = marker->coordinator_epoch;
        if (allows(with_marker, missing)) return true;
    }
    using Memories = std::vector<std::optional<ProducerMemory>>;
    const auto add = [](Memories& all, const std::optional<ProducerMemory>& one) {
        if (!sim::contains(all, one)) all.push_back(one);
    };
    Memories possible{std::nullopt};
    for (const ProducerStep& step : steps_) {
        Memories after;
        for (const auto& before : possible) {
            if (step.base < missing.any_below) add(after, before);
            std::optional<ProducerMemory> next = before;
            remember(next, step);
            add(after, compared(std::move(next), memory));
        }
        if (step.base < missing.first_below) add(after, std::nullopt);
        possible = std::move(after);
    }
    return sim::contains(possible, memory);
}

}  // namespace assize::checkers
