#include "reports/story/fault_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <sstream>

#include "model/events.h"
#include "reports/trace/timeline.h"
#include "reports/words/sentences.h"
#include "sim/events.h"

namespace assize::reports {

namespace {

/// Rewrites a list of processes or ids such as "a b c" to "a, b and c". Other text is unchanged.
/// Marks the leader of the partition.
std::string with_list_in_words(const std::string& text, const StoryEvents::Fault& fault,
                               const std::string& leader, const std::string& partition) {
    constexpr std::size_t kMaxNames = 5;
    std::istringstream words(text);
    std::vector<std::string> names{std::istream_iterator<std::string>(words), {}};
    const auto is_target = [&](const std::string& name) {
        return sim::contains(fault.targets, name) ||
               name.find_first_not_of("0123456789") == name.npos;
    };
    if (names.empty() || !std::ranges::all_of(names, is_target)) return text;
    std::ranges::replace(names, leader, fmt::format("{} (the leader of {})", leader, partition));
    if (names.size() > kMaxNames) {
        const std::string others = fmt::format("{} others", names.size() - kMaxNames + 1);
        names.resize(kMaxNames - 1);
        names.push_back(others);
    }
    return listed(names);
}

void replace_each(std::string& text, std::string_view from, std::string_view to) {
    for (std::size_t at = 0; (at = text.find(from, at)) != text.npos; at += to.size())
        text.replace(at, from.size(), to);
}

std::string time_between(const StoryEvents& events, std::size_t from, std::size_t to) {
    return short_duration(events.log[to].at - events.log[from].at);
}

/// Returns the sentence about the restart of the processes that a fault has stopped.
std::string restart_of(const StoryEvents& events, const StoryEvents::Fault& fault) {
    const bool is_one = fault.targets.size() == 1;
    for (const std::size_t event : events.of({sim::ProcessStarted::kName})) {
        if (event < fault.began || !std::ranges::count(fault.targets, events.log.process_of(event)))
            continue;
        return fmt::format(" {} {} later.", is_one ? "It restarts" : "They restart",
                           time_between(events, fault.began, event));
    }
    return is_one ? " It stays down." : " They stay down.";
}

/// Returns true if the fault stops a single process, and that process is already down.
bool is_already_down(const StoryEvents& events, const StoryEvents::Fault& fault) {
    if (fault.targets.size() != 1) return false;
    bool is_down = false;
    for (const std::size_t event :
         events.of({sim::ProcessStarted::kName, sim::ProcessDied::kName})) {
        if (event < fault.began && events.log.process_of(event) == fault.targets.front())
            is_down = events.log.is<sim::ProcessDied>(event);
    }
    return is_down;
}

/// Returns true if an earlier fault is shutting down the only target of this one.
bool is_already_stopping(const StoryEvents& events, const StoryEvents::Fault& fault) {
    return fault.targets.size() == 1 && std::ranges::any_of(events.faults, [&](const auto& other) {
               return other.began < fault.began && other.ended.value_or(SIZE_MAX) > fault.began &&
                      other.targets == fault.targets &&
                      events.text(other.began, &model::FaultBegan::action) == "shut_down";
           });
}

/// Returns the broker that leads the story's partition when the fault starts, if any.
std::string leader_at(const StoryEvents& events, const StoryEvents::Fault& fault) {
    std::string leader;
    for (const std::size_t each :
         events.of_partition({model::BecameLeader::kName, model::BecameFollower::kName})) {
        if (each > fault.began) break;
        const std::string_view broker = events.log.process_of(each);
        if (events.log.is<model::BecameLeader>(each)) leader = broker;
        if (events.log.is<model::BecameFollower>(each) && broker == leader) leader.clear();
    }
    return leader;
}

/// Returns the response to an operator's request, if it has an error.
std::optional<std::size_t> failure_of(const StoryEvents& events, const StoryEvents::Fault& fault) {
    for (const std::size_t each : events.of({model::OperatorRequestEnded::kName})) {
        if (each < fault.began ||
            events.number(each, &model::OperatorRequestEnded::fault) != fault.number)
            continue;
        if (events.text(each, &model::OperatorRequestEnded::error).empty()) break;
        return each;
    }
    return std::nullopt;
}

/// Turns "the operator deletes $1" into "the operator tries to delete $1".
std::string as_attempt(std::string sentence) {
    constexpr std::string_view kSubject = "the operator ";
    const std::size_t ending = sentence.find("s ", kSubject.size());
    if (!sentence.starts_with(kSubject) || ending == std::string::npos) return sentence;
    sentence.erase(ending, 1);
    return sentence.insert(kSubject.size(), "tries to ");
}

}  // namespace

std::string fault_sentence(const StoryEvents& events, const StoryEvents::Fault& fault,
                           const std::string& remarks) {
    const std::string action = events.text(fault.began, &model::FaultBegan::action);
    if (((action == "crash" || action == "shut_down") && is_already_down(events, fault)) ||
        (action == "shut_down" && is_already_stopping(events, fault))) {
        return fmt::format("Another {} keeps {} down.{}", fault_label(events, fault),
                           fault.targets.front(), restart_of(events, fault));
    }
    if (action == "pause" && is_already_down(events, fault))
        return fmt::format("A pause of {} is due, but it is down.", fault.targets.front());
    std::string sentence = events.text(fault.began, &model::FaultBegan::sentence);
    std::istringstream fields(events.text(fault.began, &model::FaultBegan::arguments) + "\t");
    if (sentence.empty()) {  // The traces of release 1.0 have only the description.
        sentence = "a fault starts: $1";
        fields.str(events.text(fault.began, &model::FaultBegan::what));
    }
    std::vector<std::string> arguments;
    for (std::string each; std::getline(fields, each, '\t');)
        arguments.push_back(
            with_list_in_words(each, fault, leader_at(events, fault), events.partition));
    replace_each(sentence, "(s)", fault.targets.size() > 1 ? "" : "s");
    replace_each(sentence, "(es)", fault.targets.size() > 1 ? "" : "es");
    replace_each(
        sentence, "(for)",
        fault.ended ? " for " + time_between(events, fault.began, *fault.ended) : " from now on");
    if (const auto failure = failure_of(events, fault)) {
        return as_sentence(fmt::format("{}, but the request fails with {}",
                                       with_matches(as_attempt(sentence), arguments),
                                       events.text(*failure, &model::OperatorRequestEnded::error)));
    }
    return as_sentence(with_matches(sentence, arguments)) + remarks +
           (fault.stops_targets ? restart_of(events, fault) : "");
}

std::string fault_label(const StoryEvents& events, const StoryEvents::Fault& fault) {
    const std::string label = events.text(fault.began, &model::FaultBegan::label);
    return label.empty() ? "fault" : label;
}

}  // namespace assize::reports
