#include "checkers/explain/accounts/reader_history.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "checkers/core/witness.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

namespace {

/// A reader asks each leader for its first positions, so it does not get them all at once.
constexpr sim::Duration kStartOfReader = sim::Duration::seconds(1);

void extend_path(ReaderHistory& reader, const state::ReadSpan& span, const RunTimes& times) {
    if (span.turns.empty() && span.deliveries.empty()) return;
    ReaderHistory::Path& path = reader.paths[span.partition];
    if (span.turns.empty() || span.turns.front().index > 0) {
        // No event states the position. With earliest, a first record above 0 is no start position.
        const state::Delivery first = span.deliveries.front();
        const bool is_earliest = reader.from_earliest && path.positions.empty();
        path.positions.push_back({is_earliest ? std::max<std::int64_t>(span.from, 0) : first.offset,
                                  first.event, times.of(first.event)});
    }
    for (const state::ReadSpan::Turn& each : span.turns)
        path.positions.push_back({each.position, each.event, each.at});
    const bool ends_with_turn =
        !span.turns.empty() && span.turns.back().index == span.deliveries.size();
    path.next = ends_with_turn ? span.turns.back().position : span.deliveries.back().offset + 1;
}

void find_start(ReaderHistory& reader, const state::Ledger& ledger) {
    const ReaderHistory::Position* start = nullptr;
    for (auto& [partition, path] : reader.paths) {
        sim::stable_sort(path.positions, {}, &ReaderHistory::Position::event);
        if (!start || path.positions.front().event < start->event) start = &path.positions.front();
    }
    if (!start) return;
    reader.started = start->event;
    for (auto& [partition, path] : reader.paths) {
        // The position of a real client shows only when it gets its first record.
        path.is_initial =
            (reader.is_real || path.positions.front().at <= start->at + kStartOfReader) &&
            !reader.paths.contains(ledger.logs().at(partition).before);
    }
}

/// Returns the group of a consumer, or "". Real consumers with the same client id count as one.
/// Their group is therefore known only if no member of it has used another group.
std::string group_of_consumer(const ConsumerSetup& consumer, const RunConfig& setup) {
    if (consumer.real_groups.empty()) return consumer.membership ? consumer.membership->group : "";
    const std::string& group = *consumer.real_groups.begin();
    const auto blurs_it = [&](const ConsumerSetup& each) {
        return each.membership ? each.membership->group == group
                               : each.real_groups.size() > 1 && each.real_groups.contains(group);
    };
    return std::ranges::any_of(setup.consumers, blurs_it) ? "" : group;
}

}  // namespace

std::vector<ReaderHistory> reader_histories(const RunState& run, const RunTimes& times) {
    const RunConfig& setup = run.setup();
    const state::Ledger& ledger = run.ledger();
    std::map<std::pair<ReaderKind, std::string>, ReaderHistory> readers;
    std::map<std::string_view, ReaderHistory*> of_process;
    for (const ConsumerSetup& each : setup.consumers) {
        if (each.name == setup.reader || each.name == kCommittedReader) continue;
        const std::string group = group_of_consumer(each, setup);
        const std::string& name = group.empty() ? each.name : group;
        const ReaderKind kind = group.empty()          ? ReaderKind::kConsumer
                                : setup.pipeline(name) ? ReaderKind::kPipeline
                                                       : ReaderKind::kGroup;
        ReaderHistory& reader =
            readers.try_emplace({kind, name}, ReaderHistory{kind, name}).first->second;
        reader.topics.insert(each.topics.begin(), each.topics.end());
        reader.reads_committed |= each.reads_committed;
        reader.from_earliest &= each.from_earliest && !each.is_real;
        reader.is_real = each.is_real;
        reader.processes.push_back(each.name);
        if (each.membership)
            reader.busy_for = std::max(reader.busy_for, each.membership->longest_processing);
        of_process[each.name] = &reader;
    }
    for (const state::ReadSpan& span : ledger.read_spans().all()) {
        const auto found = of_process.find(ledger.read_spans().reader_name(span.reader));
        if (found == of_process.end()) continue;
        ReaderHistory& reader = *found->second;
        const std::string_view topic = topic_of(ledger.partition_name(span.partition));
        // The topics of a pattern and of a real client are known only from the reads.
        if (span.concerns_group() || reader.only_receives()) reader.topics.emplace(topic);
        // A pipeline also reads its own output, but only to restore its state.
        if (!reader.topics.contains(topic)) continue;
        reader.spans.push_back(&span);
        extend_path(reader, span, times);
    }
    std::vector<ReaderHistory> all;
    for (auto& [key, reader] : readers) find_start(all.emplace_back(std::move(reader)), ledger);
    return all;
}

}  // namespace assize::checkers
