#include "checkers/state/group_positions.h"

#include <algorithm>
#include <map>
#include <utility>

namespace assize::checkers {

using ledger::kNoEvent;
using ledger::Reading;

namespace {

void add_stretches(const Reading& reading, std::uint32_t index, std::vector<Stretch>& all) {
    std::size_t delivery = 0;
    const auto add = [&](const Reading::Turn* turn, bool replaces, std::size_t until) {
        std::int64_t begin = turn ? turn->position : reading.from;
        if (begin == ledger::kNoOffset && delivery < until)
            begin = reading.deliveries[delivery].offset;
        if (begin == ledger::kNoOffset && reading.processed.empty() && reading.transformed.empty())
            return;
        sim::EventId began = turn ? turn->event : reading.assigned;
        if (began == kNoEvent && delivery < until) began = reading.deliveries[delivery].event;
        const sim::EventId delivered =
            delivery < until ? reading.deliveries[delivery].event : began;
        std::int64_t end = begin;
        for (; delivery < until; ++delivery) {
            end = std::max(end, reading.deliveries[delivery].offset + 1);
        }
        all.push_back({.reading = &reading,
                       .reading_index = index,
                       .turn = turn,
                       .replaces_turn = replaces,
                       .began = began,
                       .first_delivered = delivered,
                       .begin = std::max<std::int64_t>(begin, 0),
                       .end = end});
    };
    const std::vector<Reading::Turn>& turns = reading.turns;
    const std::size_t first = turns.empty() ? reading.deliveries.size() : turns.front().index;
    if (turns.empty() || first > 0) add(nullptr, false, first);
    for (std::size_t i = 0; i < turns.size(); ++i) {
        const bool is_last = i + 1 == turns.size();
        if (!is_last && turns[i + 1].index == turns[i].index) continue;  // It was replaced at once.
        // A seek just before the partition is lost says nothing about the position of the group.
        const bool is_unused = is_last && i > 0 && reading.over != kNoEvent &&
                               turns[i].index == reading.deliveries.size() &&
                               turns[i].reason == model::PositionReason::kSeek;
        if (is_unused && turns[i - 1].index < turns[i].index) continue;
        const bool replaces = i > 0 && turns[i - 1].index == turns[i].index;
        add(&turns[i], replaces, is_last ? reading.deliveries.size() : turns[i + 1].index);
    }
}

}  // namespace

sim::EventId Stretch::decided() const {
    const bool is_first = !turn || turn->index == 0;
    return is_first && reading->assigned != kNoEvent ? reading->assigned : began;
}

const Stretch* PartitionHistory::stretch_with(std::size_t reading, std::int64_t offset,
                                              sim::EventId before) const {
    const Stretch* found = nullptr;
    for (const std::uint32_t number : stretches_of[reading]) {
        const Stretch& each = stretches[number];
        // An application may process a record after the position was set back behind it.
        if (each.first_delivered > before && found) break;
        if (!found || (offset >= each.begin && offset < each.end)) found = &each;
    }
    return found;
}

std::vector<PartitionHistory> histories_of(const ledger::Ledger& ledger) {
    std::map<std::pair<std::uint32_t, std::uint32_t>, PartitionHistory> all;
    for (const Reading& reading : ledger.readings().all()) {
        if (!reading.is_of_group()) continue;
        PartitionHistory& history = all[{reading.group, reading.partition}];
        history.group = reading.group;
        history.partition = reading.partition;
        add_stretches(reading, static_cast<std::uint32_t>(history.readings.size()),
                      history.stretches);
        history.readings.push_back(&reading);
        history.processed.emplace_back(reading.processed);
    }
    std::vector<PartitionHistory> sorted;
    for (auto& [key, history] : all) {
        history.commits = &ledger.commits().find(history.group, history.partition);
        std::ranges::stable_sort(history.stretches, {}, &Stretch::began);
        history.stretches_of.resize(history.readings.size());
        for (std::uint32_t number = 0; number < history.stretches.size(); ++number) {
            history.stretches_of[history.stretches[number].reading_index].push_back(number);
        }
        sorted.push_back(std::move(history));
    }
    return sorted;
}

}  // namespace assize::checkers
