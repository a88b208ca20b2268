#include "checkers/state/group_positions.h"

#include <algorithm>
#include <map>
#include <utility>

#include "checkers/core/checker_assert.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

using state::kNoEvent;
using state::ReadSpan;

namespace {

/// Returns true if the consumer has lost the partition, and only seeks followed its last record.
bool ends_with_unused_seeks(const ReadSpan& read_span) {
    const std::vector<ReadSpan::Turn>& turns = read_span.turns;
    const std::size_t end = read_span.deliveries.size();
    if (read_span.over == kNoEvent || turns.empty()) return false;
    return turns.front().index < end && turns.back().index == end &&
           std::ranges::all_of(
               turns,
               [&](const ReadSpan::Turn& each) {
                   return each.index < end || each.reason == model::PositionReason::kSeek;
               });
}

void add_stretches(const ReadSpan& read_span, std::uint32_t index, std::vector<Stretch>& all) {
    std::size_t delivery = 0;
    const auto add = [&](const ReadSpan::Turn* turn, bool replaces, std::size_t until) {
        CHECKER_ASSERT(delivery <= until && until <= read_span.deliveries.size(),
                       "the turns of a read span are in the order of its deliveries");
        std::int64_t begin = turn ? turn->position : read_span.from;
        if (begin == state::kNoOffset && delivery < until)
            begin = read_span.deliveries[delivery].offset;
        if (begin == state::kNoOffset && read_span.processed.empty() &&
            read_span.transformed.empty())
            return;
        sim::EventId began = turn ? turn->event : read_span.assigned;
        if (began == kNoEvent && delivery < until) began = read_span.deliveries[delivery].event;
        const sim::EventId delivered =
            delivery < until ? read_span.deliveries[delivery].event : began;
        std::int64_t end = begin;
        for (; delivery < until; ++delivery) {
            end = std::max(end, read_span.deliveries[delivery].offset + 1);
        }
        all.push_back({.read_span = &read_span,
                       .read_span_index = index,
                       .turn = turn,
                       .replaces_turn = replaces,
                       .began = began,
                       .first_delivered = delivered,
                       .begin = std::max<std::int64_t>(begin, 0),
                       .end = end});
    };
    const std::vector<ReadSpan::Turn>& turns = read_span.turns;
    const std::size_t first = turns.empty() ? read_span.deliveries.size() : turns.front().index;
    if (turns.empty() || first > 0) add(nullptr, false, first);
    for (std::size_t i = 0; i < turns.size(); ++i) {
        const bool is_last = i + 1 == turns.size();
        // A turn is a change of the consumer's position. Skip this turn if the next turn came
        // before any record was delivered.
        if (!is_last && turns[i + 1].index == turns[i].index) continue;
        // Ignore a seek if the consumer loses the partition before it receives another record. Such
        // a seek says nothing about the position of the group.
        if (is_last && ends_with_unused_seeks(read_span)) continue;
        const bool replaces = i > 0 && turns[i - 1].index == turns[i].index;
        add(&turns[i], replaces, is_last ? read_span.deliveries.size() : turns[i + 1].index);
    }
}

}  // namespace

sim::EventId Stretch::decided() const {
    const bool is_first = !turn || turn->index == 0;
    return is_first && read_span->assigned != kNoEvent ? read_span->assigned : began;
}

const Stretch* GroupPartition::stretch_with(std::size_t read_span, std::int64_t offset,
                                            sim::EventId before) const {
    const Stretch* found = nullptr;
    for (const std::uint32_t number : stretches_of[read_span]) {
        const Stretch& each = stretches[number];
        // An application may process a record after the consumer's position was moved back. The
        // record may therefore belong to an earlier stretch, and not to the latest one.
        if (each.first_delivered > before && found) break;
        if (!found || (offset >= each.begin && offset < each.end)) found = &each;
    }
    return found;
}

std::vector<GroupPartition> histories_of(const state::Ledger& ledger) {
    std::map<std::pair<std::uint32_t, std::uint32_t>, GroupPartition> all;
    for (const ReadSpan& read_span : ledger.read_spans().all()) {
        if (!read_span.concerns_group()) continue;
        GroupPartition& history = all[{read_span.group, read_span.partition}];
        history.group = read_span.group;
        history.partition = read_span.partition;
        add_stretches(read_span, static_cast<std::uint32_t>(history.read_spans.size()),
                      history.stretches);
        history.read_spans.push_back(&read_span);
        history.processed.push_back(&read_span.processed);
    }
    std::vector<GroupPartition> sorted;
    for (auto& [key, history] : all) {
        history.commits = &ledger.commits().find(history.group, history.partition);
        sim::stable_sort(history.stretches, {}, &Stretch::began);
        history.stretches_of.resize(history.read_spans.size());
        for (std::uint32_t number = 0; number < history.stretches.size(); ++number) {
            history.stretches_of[history.stretches[number].read_span_index].push_back(number);
        }
        sorted.push_back(std::move(history));
    }
    return sorted;
}

}  // namespace assize::checkers
