#include "scenarios/tools/confirm/plan_changes.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <set>

#include "model/facts/rpc.h"
#include "model/facts/trial.h"
#include "scenarios/faults/triggers/event_trigger.h"
#include "scenarios/plan/quantity_text.h"
#include "scenarios/real/refusals.h"
#include "scenarios/run/run.h"

namespace assize::scenarios::confirm {
namespace {

using namespace sim::literals;

/// A message is unlikely to have caused an event if it precedes the event by more than this time.
constexpr sim::Duration kMessageAgeMost = 100_ms;

sim::Duration rounded_up(sim::Duration time, sim::Duration unit) {
    return (time + unit - 1_ns) / unit * unit;
}

/// The moment at which a fault started in a simulated run. It is stored as a time and, if possible,
/// as the message that preceded the fault's trigger.
struct FaultMoment {
    sim::Duration at = 0_s;  // Measured from the start of the faults phase.
    std::optional<AtEvent> after_message;
};
using FaultMoments = std::map<std::size_t, FaultMoment>;  // Keyed by the index in Plan::faults.

/// Observes a run, and records when each fault starts. If an event of one of the given kinds
/// triggered the fault, also records the node's last message before this event.
class MomentFinder final : public sim::TraceSubscriber {
public:
    MomentFinder(sim::Trace& trace, const std::set<std::string, std::less<>>& kinds,
                 FaultMoments& moments)
        : trace_(trace), kinds_(kinds), moments_(moments) {
        trace_.subscribe(*this);
    }
    ~MomentFinder() override { trace_.unsubscribe(*this); }

    void on_event(const sim::Event& event) override {
        const auto* phase = event.as<model::PhaseBegan>();
        if (phase && phase->phase == model::Phase::kFaults) phase_began_ = event.at;
        if (!phase_began_) return;
        if (const auto* sent = event.as<model::MessageSent>()) on_message(event, *sent);
        if (const auto* got = event.as<model::MessageReceived>()) on_message(event, *got);
        if (const auto* fault = event.as<model::FaultBegan>()) on_fault(event, *fault);
        if (!kinds_.contains(event.kind.name) || !event.emitter) return;
        const auto last = last_messages_.find(event.emitter->process);
        if (last != last_messages_.end() && event.at - last->second.at <= kMessageAgeMost)
            messages_before_.emplace(event.id, last->second);
    }

private:
    struct SeenMessage {
        EventPattern pattern;
        sim::Instant at;
    };

    /// Remembers a message as the last message of its process. Skips routine messages such as
    /// Fetch, because a real node sees a different number of them.
    void on_message(const sim::Event& event, const auto& message) {
        if (event.about.changed == sim::Changed::kNo) return;
        EventPattern pattern{.event = std::string(event.kind.name),
                             .by = Target(trace_.name(event.emitter->process)),
                             .fields = {{"api", std::string(message.api)},
                                        {"side", std::string(to_string(message.side))}}};
        pattern.nth = ++counts_[to_words(pattern)];
        last_messages_.insert_or_assign(event.emitter->process, SeenMessage{pattern, event.at});
    }

    void on_fault(const sim::Event& event, const model::FaultBegan& fault) {
        FaultMoment& moment = moments_[static_cast<std::size_t>(fault.fault)];
        moment.at = rounded_up(event.at - *phase_began_, 1_ms);
        if (event.about.causes.empty()) return;
        const auto before = messages_before_.find(event.about.causes.front());
        if (before == messages_before_.end()) return;
        moment.after_message = {.when = before->second.pattern,
                                .then = rounded_up(event.at - before->second.at, 10_us)};
    }

    sim::Trace& trace_;
    const std::set<std::string, std::less<>>& kinds_;
    FaultMoments& moments_;
    std::optional<sim::Instant> phase_began_;
    std::map<std::string, std::uint64_t> counts_;
    std::map<sim::ProcessId, SeenMessage> last_messages_;
    // For each event that could trigger a fault (see `kinds_`), the node's last message before the
    // event.
    std::map<sim::EventId, SeenMessage> messages_before_;
};

bool has_hidden_trigger(const FaultPlan& fault) {
    const auto* trigger = std::get_if<AtEvent>(&fault.begins);
    return trigger && (!real::is_visible(trigger->when) ||
                       (trigger->before && !real::is_visible(*trigger->before)));
}

FaultMoments moments_of_hidden_triggers(const Plan& plan) {
    std::set<std::string, std::less<>> kinds;
    for (const FaultPlan& fault : plan.faults) {
        if (has_hidden_trigger(fault)) kinds.insert(std::get<AtEvent>(fault.begins).when.event);
    }
    FaultMoments moments;
    const auto finder = [&](sim::Trace& trace) {
        return std::make_unique<MomentFinder>(trace, kinds, moments);
    };
    if (!kinds.empty()) run(plan, {.observers = {finder}});
    return moments;
}

/// Replaces the trigger of a fault, and returns a description of the change.
std::string replace_trigger(FaultPlan& fault, const FaultMoment& moment, Substitute substitute) {
    const AtEvent hidden = std::get<AtEvent>(fault.begins);
    if (real::is_visible(hidden.when)) {
        std::get<AtEvent>(fault.begins).before.reset();
        return fmt::format("begins even after {}", scenarios::to_words(*hidden.before));
    }
    if (substitute == Substitute::kTime || !moment.after_message) {
        fault.begins = AtTime{moment.at};
        return fmt::format("begins at {} instead of at {}", scenarios::to_words(moment.at),
                           scenarios::to_words(hidden.when));
    }
    fault.begins = *moment.after_message;
    return fmt::format("begins {} after {}, instead of at {}",
                       scenarios::to_words(moment.after_message->then),
                       scenarios::to_words(moment.after_message->when), to_words(hidden.when));
}

using sim::Duration;

constexpr Duration kLongerWarmUp = 4_s;
constexpr Duration kGapBetweenFaults = 1_s;
constexpr std::int64_t kTimeFactor = 3;
/// A timeout of this length or longer is treated as infinite, so it is not multiplied when the plan
/// is slowed down.
constexpr std::int64_t kTimeoutMsMost = 300'000;

/// A function that maps a time to a later time, and preserves the order of times. Times are
/// measured from the start of the warm-up.
using TimeMap = std::function<Duration(Duration)>;

Duration& start_of(FaultPlan& fault) {
    auto* time = std::get_if<AtTime>(&fault.begins);
    return time ? time->at : std::get<AtEvent>(fault.begins).since;
}

/// Maps the start and the end of a fault to new times, and adjusts its durations accordingly. If an
/// event triggers the fault, its start is unknown. In that case, the earliest time at which the
/// trigger can fire is used as the start.
void move_fault(FaultPlan& fault, const TimeMap& in_phase) {
    const Duration start = start_of(fault);
    const auto move_span = [&](Duration& span) { span = in_phase(start + span) - in_phase(start); };
    start_of(fault) = in_phase(start);
    if (fault.lasts) move_span(*fault.lasts);
    if (auto* message = std::get_if<fault::Message>(&fault.action)) move_span(message->by);
    if (auto* slow = std::get_if<fault::SlowProcessing>(&fault.action)) move_span(slow->by);
}

void move_times(Plan& plan, const TimeMap& moved) {
    const Duration zero = plan.phases.warm_up;
    const TimeMap in_phase = [&](Duration at) { return moved(zero + at) - moved(zero); };
    const auto move_if_set = [&](std::optional<Duration>& at) {
        if (at) at = in_phase(*at);
    };
    plan.phases.warm_up = moved(zero);
    plan.phases.faults = in_phase(plan.phases.faults);
    for (FaultPlan& fault : plan.faults) move_fault(fault, in_phase);
    for (ProducerPlan& producer : plan.producers) {
        move_if_set(producer.starts);
        for (SendPlan& send : producer.sends) send.at = moved(send.at);
        if (!producer.rule) continue;
        producer.rule->from = moved(producer.rule->from);
        producer.rule->until = moved(producer.rule->until);
    }
    for (ConsumerPlan& consumer : plan.consumers) {
        if (!consumer.membership) continue;
        move_if_set(consumer.membership->joins);
        move_if_set(consumer.membership->leaves);
    }
    for (PipelinePlan& pipeline : plan.pipelines) {
        for (Duration& at : pipeline.joins) at = in_phase(at);
        for (Duration& at : pipeline.leaves) at = in_phase(at);
    }
}

/// Inserts a gap of `length` after each time in `after`, which postpones everything that follows.
/// The times are measured from the start of the faults phase.
void insert_gaps(Plan& plan, const std::set<Duration>& after, Duration length) {
    const Duration zero = plan.phases.warm_up;
    move_times(plan, [&](Duration at) {
        return at + length * std::distance(after.begin(), after.lower_bound(at - zero));
    });
}

void multiply_timeouts(model::config::Settings& settings) {
    for (auto& [key, value] : settings) {
        std::int64_t ms = 0;
        std::from_chars(value.data(), value.data() + value.size(), ms);
        if (key.ends_with(".ms") && ms > 0 && ms < kTimeoutMsMost)
            value = std::to_string(ms * kTimeFactor);
    }
}

// --- The changes. Each function changes the plan and returns a description of the change.

std::string multiply_times(Plan& plan) {
    move_times(plan, [](Duration at) { return at * kTimeFactor; });
    multiply_timeouts(plan.cluster.settings);
    plan.cluster.ensemble.tick_time =
        plan.cluster.ensemble.tick_time * (plan.cluster.zookeepers > 0 ? kTimeFactor : 1);
    for (model::NodeConfig& node : plan.cluster.nodes) multiply_timeouts(node.settings);
    for (TopicPlan& topic : plan.topics) multiply_timeouts(topic.config);
    for (FaultPlan& fault : plan.faults) {
        if (auto* event = std::get_if<AtEvent>(&fault.begins))
            event->then = event->then * kTimeFactor;
    }
    for (ProducerPlan& producer : plan.producers) {
        multiply_timeouts(producer.config);
        if (!producer.rule) continue;
        SendRule& rule = *producer.rule;
        if (rule.every) rule.every = *rule.every * kTimeFactor;
        if (rule.rate) rule.rate = std::max<std::int64_t>(*rule.rate / kTimeFactor, 1);
    }
    for (ConsumerPlan& consumer : plan.consumers) multiply_timeouts(consumer.config);
    for (PipelinePlan& pipeline : plan.pipelines) {
        multiply_timeouts(pipeline.consumer_config);
        multiply_timeouts(pipeline.producer_config);
    }
    return fmt::format("all times, and the timeouts that the plan sets, are {} times as long",
                       kTimeFactor);
}

std::string lengthen_warm_up(Plan& plan) {
    insert_gaps(plan, {-1_ns}, kLongerWarmUp);
    return fmt::format("the warm-up is {} longer", scenarios::to_words(kLongerWarmUp));
}

std::string separate_faults(Plan& plan) {
    std::set<Duration> moments;
    for (const FaultPlan& fault : plan.faults) {
        const auto* time = std::get_if<AtTime>(&fault.begins);
        if (time) moments.insert({time->at, time->at + fault.lasts.value_or(0_s)});
    }
    std::set<Duration> crowded;
    for (const Duration at : moments) {
        const auto next = moments.upper_bound(at);
        if (next != moments.end() && *next - at <= kGapBetweenFaults) crowded.insert(at);
    }
    insert_gaps(plan, crowded, kGapBetweenFaults);
    return fmt::format("faults that began or ended within {0} of each other are {0} further apart",
                       scenarios::to_words(kGapBetweenFaults));
}

std::string wait_for_restarts(Plan& plan) {
    std::set<Duration> restarts;
    for (FaultPlan& fault : plan.faults) {
        if (fault.lasts && restarts_node(fault)) restarts.insert(start_of(fault) + *fault.lasts);
    }
    insert_gaps(plan, restarts, kJvmStartMost);
    return fmt::format("all that follows the restart of a node comes {} later",
                       scenarios::to_words(kJvmStartMost));
}

std::string restart_earlier(Plan& plan) {
    for (FaultPlan& fault : plan.faults) {
        if (fault.lasts > kJvmStartLeast && restarts_node(fault)) *fault.lasts -= kJvmStartLeast;
    }
    return fmt::format("a node that is down for more than {0} is started {0} earlier",
                       scenarios::to_words(kJvmStartLeast));
}

}  // namespace

ChangedPlan with_visible_triggers(const Plan& plan, Substitute substitute) {
    const FaultMoments moments = moments_of_hidden_triggers(plan);
    ChangedPlan changed{plan};
    changed.plan.faults.clear();
    for (std::size_t i = 0; i < plan.faults.size(); ++i) {
        FaultPlan fault = plan.faults[i];
        if (has_hidden_trigger(fault)) {
            const std::string name = fmt::format("fault {} ({})", i + 1, name_of(fault.action));
            if (!moments.contains(i) || moments.at(i).at >= plan.phases.faults) {
                changed.changes.push_back(name + " is left out, since it never begins");
                continue;
            }
            changed.changes.push_back(name + " " +
                                      replace_trigger(fault, moments.at(i), substitute) +
                                      ", which the proxy cannot see");
        }
        changed.plan.faults.push_back(std::move(fault));
    }
    return changed;
}

bool restarts_node(FaultPlan fault) {
    return kind_of(fault.action).area == model::FaultArea::kDeath &&
           !real::selects_only_clients(*references_of(fault.action).targets.front());
}

std::vector<ChangedPlan> stretchings_of(ChangedPlan original) {
    if (std::ranges::any_of(original.plan.faults, restarts_node)) {
        original.plan.phases.healing.within += kJvmStartMost;
        original.changes.push_back(
            fmt::format("the cluster has {} more to recover", scenarios::to_words(kJvmStartMost)));
    }
    using Change = std::string (*)(Plan&);
    // Each inner list contains alternatives. A plan gets at most one change from each list.
    const std::vector<std::vector<Change>> choices{{multiply_times},
                                                   {lengthen_warm_up},
                                                   {separate_faults},
                                                   {wait_for_restarts, restart_earlier}};
    std::vector<ChangedPlan> all{original};
    for (const std::vector<Change>& choice : choices) {
        for (const ChangedPlan& base : std::vector(all)) {
            for (const Change change : choice) {
                ChangedPlan next = base;
                next.changes.push_back(change(next.plan));
                if (next.plan != base.plan) all.push_back(std::move(next));
            }
        }
    }
    return all;
}

}  // namespace assize::scenarios::confirm
