#include "reports/timeline/selection.h"

#include <algorithm>
#include <tuple>

#include "reports/timeline/lane_names.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

bool is_of_the_world(std::string_view kind) {
    return kind.starts_with("rule_") || kind.starts_with("disk_fault_");
}

/// The sender, the receiver and the API of messages, and whether they are requests.
using MessageFlow = std::tuple<std::string_view, std::string_view, std::string_view, bool>;

}  // namespace

Selector::Selector(const Known& known, const TimelineOptions& options)
    : known_(known),
      options_(options),
      steps_(steps_of(known)),
      told_({.log = known.log,
             .transactions = known.transactions,
             .messages = known.messages,
             .focus = known.focus},
            places_of(steps_)),
      plan_tells_of_faults_(known.log.name_of("fault_began").has_value()) {}

Selector::Steps Selector::steps_of(const Known& known) {
    Steps steps;
    if (!known.property) return steps;
    int number = 0;
    for (const checkers::WitnessStep& step : known.property->witness) {
        ++number;
        if (const auto index = known.log.find(step.event)) {
            steps.emplace(*index, Step{number, step.role});
        }
    }
    return steps;
}

std::vector<std::size_t> Selector::places_of(const Steps& steps) {
    std::vector<std::size_t> places;
    for (const auto& [index, step] : steps) places.push_back(index);
    return places;
}

Selection Selector::select() {
    Selection selection;
    find_window(selection);
    choose(selection);
    if (!options_.all) choose_struck_messages(selection);
    if (shows_witness() && !options_.all) choose_lost_messages(selection);
    if (!options_.all) fold_repeats(selection);
    if (!options_.all) make_room(selection);
    add_causes(selection);
    return selection;
}

// --- The window.

void Selector::find_window(Selection& selection) const {
    const EventLog& log = known_.log;
    std::size_t first = log.size();
    std::size_t last = 0;
    if (shows_witness()) {
        for (const auto& [index, step] : steps_) {
            first = std::min(first, index);
            last = std::max(last, index);
        }
        const bool begins_with_witness =
            (shows_groups() || shows_transactions()) && !steps_.empty();
        if (shows_transactions()) first = told_.begin(first);
        if (begins_with_witness && shows_groups()) first = last_commit_before(first);
        for (std::size_t i = 0; i < log.size() && !begins_with_witness; ++i) {
            if (!known_.focus.is_about_records(i)) continue;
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

// Returns the last commit, because it decides where the next owner of a partition begins. The
// timeline of a group starts there, not when the record was written.
std::size_t Selector::last_commit_before(std::size_t index) const {
    const EventLog& log = known_.log;
    const auto committed = log.name_of("offset_committed");
    for (std::size_t i = std::min(index, log.size()); committed && i > 0; --i) {
        if (log[i - 1].kind == *committed && known_.focus.is_about_records(i - 1)) return i - 1;
    }
    return index;
}

std::size_t Selector::first_phase_of_faults() const {
    const EventLog& log = known_.log;
    const auto phase = log.name_of("phase_began");
    for (std::size_t i = 0; phase && i < log.size(); ++i) {
        if (log[i].kind == *phase && log.text(i, "phase") == "faults") return i;
    }
    return 0;
}

// --- Choosing.

Weight Selector::weigh(std::size_t index) const {
    if (steps_.contains(index)) return Weight::kWitness;
    const EventWords* words = known_.words.find(index);
    if (!words || known_.starts.is_left_out(index)) return Weight::kNone;
    if (known_.describer.zookeeper().is_repeated(index)) return Weight::kNone;
    switch (words->scope) {
        case Scope::kNever: return Weight::kNone;
        case Scope::kAlways: return weight_always(index, words->weight);
        case Scope::kCluster:
            return known_.focus.is_about_partition(index) ? Weight::kMust : words->weight;
        case Scope::kPartition:
            return known_.focus.is_about_partition(index) ? words->weight : Weight::kNone;
        case Scope::kRecords: return weight_of_records(index, words->weight);
        case Scope::kGroup:
            return known_.focus.is_about_group(index) ? words->weight : Weight::kNone;
        case Scope::kOwnership:
            return known_.focus.is_about_ownership(index) ? words->weight : Weight::kNone;
        case Scope::kTransaction:
            return told_.contains(index) && is_about_transaction(index) ? words->weight
                                                                        : Weight::kNone;
        case Scope::kProducer: return is_about_transaction(index) ? words->weight : Weight::kNone;
    }
    return Weight::kNone;
}

bool Selector::is_about_transaction(std::size_t index) const {
    if (told_.is_opening(index)) return true;
    return !known_.messages.is_by_follower(index) && known_.focus.is_about_transaction(index);
}

Weight Selector::weight_of_records(std::size_t index, Weight weight) const {
    if (told_.is_opening(index)) return Weight::kHigh;
    if (!known_.focus.is_about_records(index)) return Weight::kNone;
    // Events of the logs do not explain why a group repeats a record, and replication does not
    // explain why a transaction is torn: they matter less here.
    const bool is_aside = (shows_groups() && !known_.log.text(index, "group")) ||
                          (shows_transactions() && known_.messages.is_by_follower(index));
    return is_aside ? Weight::kLow : weight;
}

Weight Selector::weight_always(std::size_t index, Weight weight) const {
    const std::string_view kind = known_.log.kind_of(index);
    if (kind == "process_started" && !is_restart(index)) return Weight::kNone;
    if (kind == "process_died" && is_end_of_client(index)) return Weight::kNone;
    // A refused client tries again and again: the first time of each reason stands for all.
    if (std::ranges::count(known_.refusals, known_.log[index].id, &checkers::AccessRefusal::first))
        return Weight::kHigh;
    // Faults of the plan have facts of their own.
    if (plan_tells_of_faults_ && is_of_the_world(kind)) return Weight::kNone;
    return weight;
}

// Clients end when their work is done. A broker or a controller does not.
bool Selector::is_end_of_client(std::size_t index) const {
    return known_.log.text(index, "death") == "returned" &&
           LaneNames::role_of(known_.log.process_of(index)) == Timeline::Role::kClient;
}

bool Selector::is_restart(std::size_t index) const {
    if (known_.log[index].incarnation > 1) return true;
    return index > 0 && known_.messages.is_down(known_.log.process_of(index), index - 1);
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

// Adds messages that faults of the plan lost or delayed.
void Selector::choose_struck_messages(Selection& selection) const {
    std::set<std::uint64_t> told;  // Messages shown with their effect.
    for (Shown& shown : selection.events) {
        const Message* cause = known_.messages.cause_of(shown.index);
        if (!cause || !known_.messages.was_struck(*cause)) continue;
        shown.weight = std::max(shown.weight, Weight::kHigh);
        told.insert(cause->id);
    }
    // A node may repeat a lost request many times a second. Index in the selection.
    std::map<MessageFlow, std::size_t> losing;
    for (const Message& message : known_.messages.all()) {
        const MessageFlow flow{message.from, message.to, message.api, message.is_request};
        if (message.received) losing.erase(flow);
        if (!known_.messages.was_struck(message) || told.contains(message.id)) continue;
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

// Adds lost messages. The first of several equal ones stands for all of them.
void Selector::choose_lost_messages(Selection& selection) const {
    std::set<std::string_view> participants;
    for (const Shown& shown : selection.events) {
        if (shown.weight >= Weight::kMiddle)
            participants.insert(known_.log.process_of(shown.index));
    }
    participants.erase("");
    std::map<MessageFlow, std::size_t> losing;  // Index in `lost`.
    std::vector<Shown> lost;
    for (const Message& message : known_.messages.all()) {
        if (message.sent < selection.begin || message.sent >= selection.end) continue;
        if (!participants.contains(message.from) || !participants.contains(message.to)) continue;
        if (known_.messages.was_struck(message)) continue;
        if (is_group_api(message.api) && !known_.focus.names_groups()) continue;
        const MessageFlow flow{message.from, message.to, message.api, message.is_request};
        if (message.received) {
            losing.erase(flow);
        } else if (const auto before = losing.find(flow); before != losing.end()) {
            lost[before->second].repeat_at(message.sent);
        } else {
            losing.emplace(flow, lost.size());
            // A message to a process that is down is always lost.
            const bool to_the_dead = known_.messages.is_down(message.to, message.sent);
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
        const Message* cause = known_.messages.cause_of(shown.index);
        if (cause && cause->from != known_.log.process_of(shown.index)) shown.cause = cause;
    }
}

}  // namespace assize::reports
