#include "reports/story/fault_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <sstream>

#include "model/facts.h"
#include "reports/trace/timeline.h"
#include "reports/words/sentences.h"
#include "sim/facts.h"

namespace assize::reports {

namespace {

/// A table entry that translates the `what` field of a fault_began event into words. The first
/// matching entry of kFaultSentences is used.
struct FaultWords {
    std::string_view what;  // A pattern for match_pattern() (sentences.h).
    std::string_view label;
    /// The sentence template. In a verb such as "lose(s)", the ending is kept only if the fault has
    /// a single target. "(for)" is replaced by the fault's duration.
    std::string_view sentence;
};

constexpr FaultWords kFaultSentences[] = {
    {"crash *", "crash", "$1 crash(es)"},
    {"shut down *", "shutdown", "$1 start(s) a clean shutdown"},
    {"cut the power of *", "power loss", "$1 lose(s) power, and with it all unsynced writes"},
    {"wipe the disk of *", "disk loss", "$1 stop(s) and lose(s) all data on disk"},
    {"reschedule *", "new address", "$1 shut(s) down and get(s) a new IP address"},
    {"change the voters: *", "operator", "the operator changes the controller quorum, to $1"},
    {"migrate to the stage *", "migration",
     "the operator starts to move the cluster to the stage $1"},
    {"set the feature *", "operator", "the operator sets the feature $1"},
    {"remote store for *: *", "remote store",
     "the remote store $2 when $1 use(s) it. This lasts(for)"},
    {"roll * to Kafka * and wait *", "upgrade",
     "a rolling restart moves $1 to Kafka $2. After each restart, it waits $3"},
    {"roll * and wait *", "rolling restart",
     "a rolling restart of $1 starts. After each restart, it waits $2"},
    {"restart * with *", "other id", "the operator restarts $1 with $2(for)"},
    {"delete the cluster of *", "new cluster",
     "$1 lose(s) all data on disk, and become(s) a new cluster"},
    {"lookups of {*} by {*} *", "DNS fault", "the DNS lookups of $2 $3(for)"},
    {"forget connections {*} - {*} after *", "idle timeout",
     "the network starts to forget connections between $1 and $2 that are idle for $3"},
    {"poison * for *", "poison record", "$1 is one that group $2 can never process"},
    {"reset the offsets of *", "operator", "the operator asks to reset the offsets of group $1"},
    {"pause *", "pause", "$1 freeze(s)(for), as in a long garbage collection"},
    {"expire the session of *", "session expiry", "ZooKeeper expires the session of $1"},
    {"cut {*} | {*}", "network partition", "a network partition separates $1 from $2(for)"},
    {"cut {*} -> {*}", "network partition", "the network drops all traffic from $1 to $2(for)"},
    {"partition {*} | {*} | *", "network partition",
     "the network splits into three or more parts(for). One part has $1, and another has $2"},
    {"partition {*} | {*}", "network partition", "a network partition separates $1 from $2(for)"},
    {"ring *", "network partition", "each of $1 can reach only its neighbours in a ring(for)"},
    {"slow {*} -> {*}*", "slow network", "the network slows the traffic from $1 to $2$3(for)"},
    {"stall {*} -> {*}", "stalled network", "the network holds all traffic from $1 to $2(for)"},
    {"refuse to connect to *", "refused connections", "connections to $1 are refused(for)"},
    {"reset connections {*} - {*}", "connection reset", "the connections of $1 to $2 are reset"},
    {"corrupt {*} -> {*}, * of the frames", "corrupt traffic",
     "the network corrupts $3 of the messages from $1 to $2(for)"},
    {"* each *, with a chance of *", "network fault",
     "the network starts to $1 each $2, with a chance of $3. This lasts(for)"},
    {"drop each *", "dropped traffic", "the network drops each $1(for)"},
    {"drop *", "dropped traffic", "the network will drop $1"},
    {"hold each *", "held traffic", "the network holds back each $1(for)"},
    {"hold *", "held traffic", "the network will hold back $1"},
    {"delay each *", "delayed traffic", "the network delays each $1. This lasts(for)"},
    {"delay * in * by *", "slow thread", "a fault delays $1 in $2 by $3"},
    {"delay *", "delayed traffic", "the network will delay $1"},
    {"flip a bit at the end of * on *", "corrupt log", "a bit flips at the end of $1 on $2"},
    {"flip a bit of *", "corrupt traffic", "the network will flip a bit of $1"},
    {"answer * with *", "injected error", "a fault will reject $1 with $2"},
    {"replace * with *", "injected error", "a fault will replace $1 with the error $2"},
    {"disk of * is full", "full disk", "the disk of $1 is full(for)"},
    {"disk of *: * of *: rots bit", "disk fault",
     "the disk of $1 flips a bit in the files $3 during one $2"},
    {"disk of *: * of *: lies", "disk fault",
     "the disk of $1 confirms each $2 of the files $3 without storing the data(for)"},
    {"disk of *: * of *: slow by *", "slow disk",
     "the disk of $1 needs $4 longer for each $2 of the files $3(for)"},
    {"disk of *: * of *: stuck", "stuck disk",
     "the disk of $1 hangs at each $2 of the files $3(for)"},
    {"disk of *: * of *: misdirects", "disk fault",
     "the disk of $1 writes data of the files $3 to the wrong place(for)"},
    {"disk of *: * of *: *", "disk fault", "on the disk of $1, the $2 of the files $3 $4(for)"},
    {"set the clock of * back *", "clock jump", "the clock of $1 jumps back by $2"},
    {"set the clock of * forward *", "clock jump", "the clock of $1 jumps forward by $2"},
    {"let the clock of * drift by *", "clock drift", "the clock of $1 starts to drift by $2"},
    {"slow * down by * per record", "slow consumer",
     "$1 slow(s) down(for), and need(s) $2 longer for each record"},
    {"move * to {*}", "operator", "the operator reassigns $1 to the brokers $2"},
    {"elect any leader of *", "operator", "the operator requests an unclean election for $1"},
    {"elect * of *", "operator", "the operator requests the election of $1 of $2"},
    {"create topic * with 1 partitions", "operator", "the operator creates topic $1"},
    {"create the ACL: *", "operator", "the operator creates the ACL \"$1\""},
    {"create *", "operator", "the operator creates $1"},
    {"delete the ACL: *", "operator", "the operator deletes the ACL \"$1\""},
    {"delete * below *", "operator", "the operator deletes the records of $1 below offset $2"},
    {"delete all of *", "operator", "the operator deletes all records of $1"},
    {"delete *", "operator", "the operator deletes $1"},
    {"extend *", "operator", "the operator extends $1"},
    {"alter *: *", "operator", "the operator sets $2 on $1"},
    {"set the quota of *: none", "operator", "the operator removes the quota of $1"},
    {"set the quota of *: *", "operator", "the operator sets the quota of $1 to $2"},
    {"change the password of *; its clients learn it after *", "operator",
     "the operator changes the password of $1. Its clients get the new password after $2"},
    {"give *", "operator", "the operator gives $1"},
    {"log in at *", "operator", "a client tries to log in at $1"},
    {"read the offsets of *", "operator", "a monitoring tool reads the offsets of group $1"},
    {"*", "fault", "a fault starts: $1"},
};

/// Rewrites a list of processes or ids such as "a b c" to "a, b and c". Other text is unchanged.
std::string with_list_in_words(const std::string& text, const StoryEvents::Fault& fault) {
    constexpr std::size_t kNamesMost = 5;
    std::istringstream words(text);
    std::vector<std::string> names{std::istream_iterator<std::string>(words), {}};
    const auto is_target = [&](const std::string& name) {
        return sim::contains(fault.targets, name) ||
               name.find_first_not_of("0123456789") == name.npos;
    };
    if (names.empty() || !std::ranges::all_of(names, is_target)) return text;
    if (names.size() > kNamesMost) {
        const std::string others = fmt::format("{} others", names.size() - kNamesMost + 1);
        names.resize(kNamesMost - 1);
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
    if (!fault.stops_targets || fault.targets.size() != 1) return false;
    bool is_down = false;
    for (const std::size_t event :
         events.of({sim::ProcessStarted::kName, sim::ProcessDied::kName})) {
        if (event < fault.began && events.log.process_of(event) == fault.targets.front())
            is_down = events.log.is<sim::ProcessDied>(event);
    }
    return is_down;
}

/// Finds the broker that leads the story's partition when the fault starts. Inserts "(the leader of
/// <partition>)" after the first mention of this broker in the sentence.
void mark_leader(std::string& sentence, const StoryEvents& events,
                 const StoryEvents::Fault& fault) {
    std::string leader;
    for (const std::size_t each :
         events.of_partition({model::BecameLeader::kName, model::BecameFollower::kName})) {
        if (each > fault.began) break;
        const std::string_view broker = events.log.process_of(each);
        if (events.log.is<model::BecameLeader>(each)) leader = broker;
        if (events.log.is<model::BecameFollower>(each) && broker == leader) leader.clear();
    }
    for (std::size_t at = 0;
         !leader.empty() && (at = sentence.find(leader, at)) != sentence.npos;) {
        at += leader.size();
        // Do not mistake "broker-10" for "broker-1".
        if (sentence[at] >= '0' && sentence[at] <= '9') continue;
        sentence.insert(at, fmt::format(" (the leader of {})", events.partition));
        return;
    }
}

const FaultWords& words_of_fault(const std::string& what) {
    return *std::ranges::find_if(kFaultSentences, [&](const FaultWords& each) {
        return match_pattern(each.what, what).has_value();
    });
}

}  // namespace

std::string fault_sentence(const StoryEvents& events, const StoryEvents::Fault& fault) {
    const std::string what = events.text(fault.began, &model::FaultBegan::what);
    const FaultWords& words = words_of_fault(what);
    if ((words.label == "crash" || words.label == "shutdown") && is_already_down(events, fault)) {
        return fmt::format("Another {} keeps {} down.{}", words.label, fault.targets.front(),
                           restart_of(events, fault));
    }
    std::vector<std::string> matches = *match_pattern(words.what, what);
    for (std::string& each : matches) each = with_list_in_words(each, fault);
    std::string sentence(words.sentence);
    replace_each(sentence, "(s)", fault.targets.size() > 1 ? "" : "s");
    replace_each(sentence, "(es)", fault.targets.size() > 1 ? "" : "es");
    replace_each(
        sentence, "(for)",
        fault.ended ? " for " + time_between(events, fault.began, *fault.ended) : " from now on");
    sentence = as_sentence(with_matches(sentence, matches));
    replace_each(sentence, "the files * ", "any file ");
    mark_leader(sentence, events, fault);
    return sentence + (fault.stops_targets ? restart_of(events, fault) : "");
}

std::string fault_label(const StoryEvents& events, const StoryEvents::Fault& fault) {
    return std::string(words_of_fault(events.text(fault.began, &model::FaultBegan::what)).label);
}

}  // namespace assize::reports
