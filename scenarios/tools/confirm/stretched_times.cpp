#include "scenarios/tools/confirm/stretched_times.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <functional>
#include <iterator>
#include <set>

#include "scenarios/plan/quantity_text.h"
#include "scenarios/real/refusals.h"
#include "scenarios/tools/confirm/rehearsal.h"

namespace assize::scenarios::confirm {

namespace {

using sim::Duration;
using namespace sim::literals;

constexpr Duration kLongerWarmUp = 4_s;
constexpr Duration kGapBetweenFaults = 1_s;
constexpr std::int64_t kTimeFactor = 3;
/// Larger settings stand for "never".
constexpr std::int64_t kTimeoutMsMost = 300'000;

/// Maps a time since the start of the warm-up to a later one, and keeps the order of times.
using TimeMap = std::function<Duration(Duration)>;

Duration& start_of(FaultPlan& fault) {
    auto* time = std::get_if<AtTime>(&fault.begins);
    return time ? time->at : std::get<AtEvent>(fault.begins).since;
}

/// The spans of a fault with a trigger are taken to begin at its earliest time.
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

/// Postpones all that follows each of the times, which count from the start of the faults phase.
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

// --- The changes. Each returns itself in words.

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
    // A plan gets at most one change of each line.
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
