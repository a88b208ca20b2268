#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "reports/timeline/breaks.h"
#include "reports/timeline/selection.h"
#include "reports/words/fill.h"
#include "sim/stable_sort.h"

namespace assize::reports {

// Replaces three or more equal events in a row of one process with the first of them. No series
// continues beyond a fault, a change of role or a step of the witness.
void Selector::fold_repeats(Selection& selection) const {
    std::vector<std::vector<Shown*>> all_series;
    std::map<std::string_view, std::pair<std::string, std::size_t>> open;  // Text and series.
    for (Shown& shown : selection.events) {
        if (shown.weight >= Weight::kMust) open.clear();
        const EventWords* words = known_.words.find(shown.index);
        if (shown.weight >= Weight::kMust || shown.lost || !words) continue;
        const std::string text = fmt::format("{}\n{}\n{}\n{}", words->kind,
                                             fill(words->lane, known_.describer, shown.index),
                                             fill(words->note, known_.describer, shown.index),
                                             known_.describer.who(shown.index)) +
                                 known_.describer.partition_of(shown.index);
        auto& last = open[known_.log.process_of(shown.index)];
        if (last.first != text) {
            last = {text, all_series.size()};
            all_series.emplace_back();
        }
        all_series[last.second].push_back(&shown);
    }
    for (const std::vector<Shown*>& series : all_series) {
        for (std::size_t i = 1; series.size() >= 3 && i < series.size(); ++i) {
            series.front()->repeat_at(series[i]->index);
            series[i]->alike = 0;
        }
    }
    std::erase_if(selection.events, [](const Shown& shown) { return shown.alike == 0; });
}

void Selector::make_room(Selection& selection) const {
    const std::size_t before = selection.events.size();
    std::map<std::string, std::int64_t> kinds;
    for (const Shown& shown : selection.events)
        kinds[plain_name(known_.log.kind_of(shown.index))] += 1;
    const auto musts = static_cast<std::size_t>(std::ranges::count_if(
        selection.events, [](const Shown& shown) { return shown.weight >= Weight::kMust; }));
    // If several pages are needed anyway, they have room for important events.
    const bool several_pages = musts > options_.rows_most;
    for (const Weight weight : {Weight::kLow, Weight::kMiddle, Weight::kHigh}) {
        if (selection.events.size() <= options_.rows_most) break;
        if (weight == Weight::kHigh && several_pages) break;
        const auto others = static_cast<std::size_t>(std::ranges::count_if(
            selection.events, [&](const Shown& shown) { return shown.weight != weight; }));
        keep_nearest(selection, weight,
                     options_.rows_most > others ? options_.rows_most - others : 0);
    }
    if (selection.events.size() == before) return;
    for (const Shown& shown : selection.events)
        kinds[plain_name(known_.log.kind_of(shown.index))] -= 1;
    std::vector<Timeline::CountOfKind> counts;
    for (const auto& [kind, count] : kinds) {
        if (count > 0) counts.push_back({kind, count});
    }
    sim::stable_sort(counts, std::ranges::greater(), &Timeline::CountOfKind::count);
    selection.omitted.push_back(
        fmt::format("for lack of space: {}",
                    counted(static_cast<std::int64_t>(before - selection.events.size()), counts)));
}

// Keeps `room` events of that weight: those nearest to events of more weight.
void Selector::keep_nearest(Selection& selection, Weight weight, std::size_t room) const {
    std::vector<std::size_t> anchors;
    for (const Shown& shown : selection.events) {
        const bool is_anchor = steps_.empty() ? shown.weight > weight : shown.step.has_value();
        if (is_anchor) anchors.push_back(shown.index);
    }
    const auto distance = [&](std::size_t index) {
        const auto next = std::ranges::lower_bound(anchors, index);
        std::size_t least = next == anchors.end() ? known_.log.size() : *next - index;
        if (next != anchors.begin()) least = std::min(least, index - *std::prev(next));
        return least;
    };
    std::vector<std::pair<std::size_t, std::size_t>> candidates;  // By distance, then in order.
    for (const Shown& shown : selection.events) {
        if (shown.weight == weight) candidates.emplace_back(distance(shown.index), shown.index);
    }
    std::ranges::sort(candidates);
    std::set<std::size_t> gone;
    for (std::size_t i = room; i < candidates.size(); ++i) gone.insert(candidates[i].second);
    std::erase_if(selection.events, [&](const Shown& shown) {
        return shown.weight == weight && gone.contains(shown.index);
    });
}

}  // namespace assize::reports
