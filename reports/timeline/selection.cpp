#include "reports/timeline/selection.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "model/events.h"
#include "reports/timeline/breaks.h"
#include "reports/timeline/lane_names.h"
#include "reports/words/fill.h"
#include "sim/events.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

constexpr std::size_t kPagesOfRecords = 5;

bool is_world_event(std::string_view kind) {
    return kind.starts_with("rule_") || kind.starts_with("disk_fault_");
}

/// Identifies similar messages by their sender, receiver, API, and whether they are requests.
using MessageFlow = std::tuple<std::string_view, std::string_view, std::string_view, bool>;

}  // namespace

Selector::Selector(const TimelineSources& sources, const TimelineOptions& options)
    : sources_(sources),
      options_(options),
      steps_(steps_of(sources)),
      reported_(sources, places_of(steps_)),
      plan_tells_of_faults_(sources.log.name_of(model::FaultBegan::kName).has_value()) {}

Selector::Steps Selector::steps_of(const TimelineSources& sources) {
    Steps steps;
    if (!sources.property) return steps;
    int number = 0;
    for (const checkers::WitnessStep& step : sources.property->witness) {
        ++number;
        if (const auto index = sources.log.find(step.event)) {
            steps.emplace(*index, Step{number, step.role});
        }
    }
    return steps;
}

std::vector<std::size_t> Selector::places_of(const Steps& steps) {
    return sim::keys_of(steps);
}

Selection Selector::select() {
    Selection selection;
    find_window(selection);
    if (options_.only) {
        choose_followed(selection);
    } else {
        choose(selection);
        if (!options_.all) choose_affected_messages(selection);
        if (shows_witness() && !options_.all) choose_lost_messages(selection);
    }
    if (!options_.all) fold_repeats(selection);
    if (!options_.all) make_room(selection);
    add_causes(selection);
    return selection;
}

// --- The window.

void Selector::find_window(Selection& selection) const {
    const EventLog& log = sources_.log;
    std::size_t first = log.size();
    std::size_t last = 0;
    if (options_.only) {
        for (const std::uint64_t id : *options_.only) {
            const auto index = log.find(sim::EventId(id));
            first = std::min(first, index.value_or(first));
            last = index.value_or(last);
        }
    } else if (shows_witness()) {
        for (const auto& [index, step] : steps_) {
            first = std::min(first, index);
            last = std::max(last, index);
        }
        const bool begins_with_witness =
            (shows_groups() || shows_transactions()) && !steps_.empty();
        if (shows_transactions()) first = reported_.begin(first);
        if (begins_with_witness && shows_groups()) first = last_commit_before(first);
        for (std::size_t i = 0; i < log.size() && !begins_with_witness; ++i) {
            if (!sources_.focus.is_about_records(i)) continue;
            first = std::min(first, i);
            if (steps_.empty()) last = i;
        }
    }
    if (first >= log.size()) {
        first = first_phase_of_faults();
        last = log.empty() ? 0 : log.size() - 1;
    }
    selection.begin = first;
    selection.end = std::min(last + 1, log.size());
    if (options_.all || options_.from) selection.begin = 0;
    if (options_.all || options_.to) selection.end = log.size();
    if (options_.from) {
        while (selection.begin < log.size() && log[selection.begin].at < *options_.from) {
            ++selection.begin;
        }
    }
    if (options_.to) {
        while (selection.end > 0 && log[selection.end - 1].at > *options_.to) --selection.end;
    }
    selection.end = std::max(selection.begin, selection.end);
}

// Returns the last event before `index` that committed an offset for the records in focus. A
// timeline about a group starts at this commit, not at the write of the record. The commit matters
// more, because it determines where the partition's next owner starts to read.
std::size_t Selector::last_commit_before(std::size_t index) const {
    const EventLog& log = sources_.log;
    const auto committed = log.name_of(model::OffsetCommitted::kName);
    for (std::size_t i = std::min(index, log.size()); committed && i > 0; --i) {
        if (log[i - 1].kind == *committed && sources_.focus.is_about_records(i - 1)) return i - 1;
    }
    return index;
}

std::size_t Selector::first_phase_of_faults() const {
    const EventLog& log = sources_.log;
    const auto phase = log.name_of(model::PhaseBegan::kName);
    for (std::size_t i = 0; phase && i < log.size(); ++i) {
        if (log[i].kind == *phase && log.text(i, &model::PhaseBegan::phase) == "faults") return i;
    }
    return 0;
}

// --- Selecting events.

Weight Selector::weigh(std::size_t index) const {
    if (steps_.contains(index)) return Weight::kWitness;
    const EventWords* words = sources_.describer.words().find(index);
    if (!words || sources_.starts.is_left_out(index)) return Weight::kNone;
    if (sources_.describer.zookeeper().is_repeated(index)) return Weight::kNone;
    switch (words->scope) {
        case Scope::kNever: return Weight::kNone;
        case Scope::kAlways: return weight_always(index, words->weight);
        case Scope::kCluster:
            return sources_.focus.is_about_partition(index) ? Weight::kMust : words->weight;
        case Scope::kPartition:
            return sources_.focus.is_about_partition(index) ? words->weight : Weight::kNone;
        case Scope::kRecords: return weight_of_records(index, words->weight);
        case Scope::kGroup:
            return sources_.focus.is_about_group(index) ? words->weight : Weight::kNone;
        case Scope::kOwnership:
            return sources_.focus.is_about_ownership(index) ? words->weight : Weight::kNone;
        case Scope::kTransaction:
            return reported_.contains(index) && is_about_transaction(index) ? words->weight
                                                                            : Weight::kNone;
        case Scope::kProducer: return is_about_transaction(index) ? words->weight : Weight::kNone;
    }
    return Weight::kNone;
}

bool Selector::is_about_transaction(std::size_t index) const {
    if (reported_.is_opening(index)) return true;
    return !sources_.messages.is_by_follower(index) && sources_.focus.is_about_transaction(index);
}

Weight Selector::weight_of_records(std::size_t index, Weight weight) const {
    if (reported_.is_opening(index)) return Weight::kHigh;
    if (!sources_.focus.is_about_records(index)) return Weight::kNone;
    // Give a low weight to events that do not explain the problem. In a timeline about a consumer
    // group, these are the events that name no group, such as appends. In a timeline about
    // transactions, these are the events of followers.
    const bool is_aside = (shows_groups() && !sources_.log.text(index, "group")) ||
                          (shows_transactions() && sources_.messages.is_by_follower(index));
    return is_aside ? Weight::kLow : weight;
}

Weight Selector::weight_always(std::size_t index, Weight weight) const {
    const std::string_view kind = sources_.log.kind_of(index);
    if (kind == sim::ProcessStarted::kName && !is_restart(index)) return Weight::kNone;
    if (kind == sim::ProcessDied::kName && is_end_of_client(index)) return Weight::kNone;
    // Show the first rejection of a client for each reason. We do not show them all, because a
    // rejected client keeps retrying.
    if (std::ranges::count(sources_.rejections, sources_.log[index].id,
                           &checkers::AccessRejection::first))
        return Weight::kHigh;
    // A fault of the plan already has fault_began and fault_ended events. Omit the simulated
    // network's and disks' own events about the fault, because they would show it a second time.
    if (plan_tells_of_faults_ && is_world_event(kind)) return Weight::kNone;
    return weight;
}

// Returns true if a client exited because it finished its work. Brokers and controllers never
// finish in this way.
bool Selector::is_end_of_client(std::size_t index) const {
    return sources_.log.text(index, &sim::ProcessDied::death) == "returned" &&
           LaneNames::role_of(sources_.log.process_of(index)) == Timeline::Role::kClient;
}

bool Selector::is_restart(std::size_t index) const {
    if (sources_.log[index].incarnation > 1) return true;
    return index > 0 && sources_.messages.is_down(sources_.log.process_of(index), index - 1);
}

void Selector::choose(Selection& selection) const {
    const Weight least = options_.all                             ? Weight::kNone
                         : !shows_witness()                       ? Weight::kHigh
                         : shows_groups() || shows_transactions() ? Weight::kMiddle
                                                                  : Weight::kLow;
    for (std::size_t i = selection.begin; i < selection.end; ++i) {
        const Weight weight = weigh(i);
        if (weight < least) continue;
        Shown shown{.index = i, .weight = weight};
        if (const auto step = steps_.find(i); step != steps_.end()) {
            shown.step = step->second.number;
            shown.role = step->second.role;
        }
        selection.events.push_back(std::move(shown));
    }
}

void Selector::choose_followed(Selection& selection) const {
    const EventLog& log = sources_.log;
    const auto is_followed = [&](std::size_t index) {
        return std::ranges::binary_search(*options_.only, log[index].id.value());
    };
    std::size_t count = 0;
    for (std::size_t i = selection.begin; i < selection.end; ++i) count += is_followed(i) ? 1U : 0U;
    const bool shows_all = options_.all || count <= options_.max_rows;
    std::optional<sim::Instant> last_fault;
    for (std::size_t i = selection.begin; i < selection.end; ++i) {
        if (!options_.all && log.is<model::FaultBegan, model::FaultEnded>(i))
            last_fault = log[i].at;
        // A fault comes with the crashes, pauses and restarts that it causes at once.
        const bool is_fault =
            log[i].at == last_fault &&
            log.is<model::FaultBegan, model::FaultEnded, sim::ProcessDied, sim::ProcessStarted,
                   sim::ProcessPaused, sim::ProcessResumed>(i);
        if (!is_fault && !is_followed(i)) continue;
        const EventWords* words = sources_.describer.words().find(i);
        Weight weight = words ? words->weight : Weight::kNone;
        // The events of single records make room for all others. A few out of very many say
        // nothing.
        if (words && words->scope == Scope::kRecords)
            weight = count / kPagesOfRecords > options_.max_rows ? Weight::kNone : Weight::kLow;
        if (shows_all) weight = Weight::kMust;
        if (weight != Weight::kNone) selection.events.push_back({.index = i, .weight = weight});
    }
}

// Adds the messages that the plan's faults dropped or delayed.
void Selector::choose_affected_messages(Selection& selection) const {
    // The ids of the messages that are already shown, because they caused a selected event.
    std::set<std::uint64_t> reported;
    for (Shown& shown : selection.events) {
        const Message* cause = sources_.messages.cause_of(shown.index);
        if (!cause || !sources_.messages.was_affected(*cause)) continue;
        shown.weight = std::max(shown.weight, Weight::kHigh);
        reported.insert(cause->id);
    }
    // A node can retry a lost request many times per second, so we show only the first of a series
    // of similar lost messages. `losing` holds the index of this first message in the selection.
    std::map<MessageFlow, std::size_t> losing;
    for (const Message& message : sources_.messages.all()) {
        const MessageFlow flow{message.from, message.to, message.api, message.is_request};
        if (message.received) losing.erase(flow);
        if (!sources_.messages.was_affected(message) || reported.contains(message.id)) continue;
        const std::size_t index = message.received.value_or(message.sent);
        if (index < selection.begin || index >= selection.end || steps_.contains(index)) continue;
        if (!message.received) {
            const auto [first, is_new] = losing.emplace(flow, selection.events.size());
            if (!is_new) {
                selection.events[first->second].repeat_at(index);
                continue;
            }
        }
        selection.events.push_back({.index = index,
                                    .weight = Weight::kHigh,
                                    .cause = message.received ? &message : nullptr,
                                    .lost = message.received ? nullptr : &message});
    }
    sim::stable_sort(selection.events, {}, &Shown::index);
}

// Adds the lost messages. Several equal messages are represented by the first message.
void Selector::choose_lost_messages(Selection& selection) const {
    std::set<std::string_view> participants;
    for (const Shown& shown : selection.events) {
        if (shown.weight >= Weight::kMiddle)
            participants.insert(sources_.log.process_of(shown.index));
    }
    participants.erase("");
    // For each series of similar lost messages, the index of its first message in `lost`.
    std::map<MessageFlow, std::size_t> losing;
    std::vector<Shown> lost;
    for (const Message& message : sources_.messages.all()) {
        if (message.sent < selection.begin || message.sent >= selection.end) continue;
        if (!participants.contains(message.from) || !participants.contains(message.to)) continue;
        if (sources_.messages.was_affected(message)) continue;
        if (is_group_api(message.api) && !sources_.focus.names_groups()) continue;
        const MessageFlow flow{message.from, message.to, message.api, message.is_request};
        if (message.received) {
            losing.erase(flow);
        } else if (const auto before = losing.find(flow); before != losing.end()) {
            lost[before->second].repeat_at(message.sent);
        } else {
            losing.emplace(flow, lost.size());
            // It is no surprise that a message to a process that is down is lost. Such a loss gets
            // a low weight, so it is dropped first if the timeline is too long.
            const bool to_the_dead = sources_.messages.is_down(message.to, message.sent);
            lost.push_back({.index = message.sent,
                            .weight = to_the_dead ? Weight::kLow : Weight::kMiddle,
                            .lost = &message});
        }
    }
    selection.events.insert(selection.events.end(), lost.begin(), lost.end());
    sim::stable_sort(selection.events, {}, &Shown::index);
}

void Selector::add_causes(Selection& selection) const {
    for (Shown& shown : selection.events) {
        if (shown.cause) continue;
        const Message* cause = sources_.messages.cause_of(shown.index);
        if (cause && cause->from != sources_.log.process_of(shown.index)) shown.cause = cause;
    }
}

// --- Reducing the number of rows.

// Collapses three or more consecutive equal events of one process into the first event. A fault, a
// change of role or a witness step ends every such series.
void Selector::fold_repeats(Selection& selection) const {
    std::vector<std::vector<Shown*>> all_series;
    // For each process, the text of its last event, and the index in `all_series` of the series
    // that this event belongs to.
    std::map<std::string_view, std::pair<std::string, std::size_t>> open;
    for (Shown& shown : selection.events) {
        if (shown.weight >= Weight::kMust) open.clear();
        const EventWords* words = sources_.describer.words().find(shown.index);
        if (shown.weight >= Weight::kMust || shown.lost || !words) continue;
        const std::string text = fmt::format("{}\n{}\n{}\n{}", words->kind,
                                             fill(words->lane, sources_.describer, shown.index),
                                             fill(words->note, sources_.describer, shown.index),
                                             sources_.describer.who(shown.index)) +
                                 sources_.describer.partition_of(shown.index);
        auto& last = open[sources_.log.process_of(shown.index)];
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
        kinds[plain_name(sources_.log.kind_of(shown.index))] += 1;
    const auto musts = static_cast<std::size_t>(std::ranges::count_if(
        selection.events, [](const Shown& shown) { return shown.weight >= Weight::kMust; }));
    // If the mandatory events alone need more than one page, also keep all events of Weight::kHigh.
    const bool several_pages = musts > options_.max_rows;
    for (const Weight weight : {Weight::kLow, Weight::kMiddle, Weight::kHigh}) {
        if (selection.events.size() <= options_.max_rows) break;
        if (weight == Weight::kHigh && several_pages) break;
        const auto others = static_cast<std::size_t>(std::ranges::count_if(
            selection.events, [&](const Shown& shown) { return shown.weight != weight; }));
        keep_nearest(selection, weight,
                     options_.max_rows > others ? options_.max_rows - others : 0);
    }
    if (selection.events.size() == before) return;
    for (const Shown& shown : selection.events)
        kinds[plain_name(sources_.log.kind_of(shown.index))] -= 1;
    std::erase_if(kinds, [](const auto& each) { return each.second <= 0; });
    const std::vector<Timeline::CountOfKind> counts = by_frequency(kinds);
    selection.omitted.push_back(
        fmt::format("for lack of space: {}",
                    counted(static_cast<std::int64_t>(before - selection.events.size()), counts)));
}

// Drops events of this weight until at most `room` of them remain. We keep the events that are
// nearest to a witness event or, if there is no witness, to an event of a higher weight.
void Selector::keep_nearest(Selection& selection, Weight weight, std::size_t room) const {
    std::vector<std::size_t> anchors;
    for (const Shown& shown : selection.events) {
        const bool is_anchor = steps_.empty() ? shown.weight > weight : shown.step.has_value();
        if (is_anchor) anchors.push_back(shown.index);
    }
    const auto distance = [&](std::size_t index) {
        const auto next = std::ranges::lower_bound(anchors, index);
        std::size_t least = next == anchors.end() ? sources_.log.size() : *next - index;
        if (next != anchors.begin()) least = std::min(least, index - *std::prev(next));
        return least;
    };
    // The events of this weight, as pairs of (distance to the nearest anchor, event index).
    std::vector<std::pair<std::size_t, std::size_t>> candidates;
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
