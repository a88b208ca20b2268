#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>
#include <variant>
#include <vector>

#include "scenarios/plan/records/send_stream.h"
#include "scenarios/search/batch/shrink/simplify.h"
#include "sim/stable_sort.h"

namespace assize::scenarios {

namespace {

using sim::Duration;
using namespace sim::literals;

constexpr std::array kRoundUnits{10_s, 5_s, 1_s, 500_ms, 100_ms, 50_ms, 10_ms, 1_ms, 100_us, 10_us};

int digits_of(Duration duration) {
    std::int64_t number = duration.nanoseconds();
    while (number != 0 && number % 10 == 0) number /= 10;
    int digits = 0;
    for (; number != 0; number /= 10) ++digits;
    return digits;
}

Duration rounded(Duration duration, Duration unit) {
    return (duration + unit / 2) / unit * unit;
}

/// Returns nearby durations that have fewer digits. The roundest duration comes first.
std::vector<Duration> rounder(Duration duration) {
    std::vector<Duration> all;
    for (const Duration unit : kRoundUnits) {
        const Duration round = rounded(duration, unit);
        if (round <= Duration::zero() || digits_of(round) >= digits_of(duration)) continue;
        if (!sim::contains(all, round)) all.push_back(round);
    }
    return all;
}

/// Returns about an eighth and about half of the duration, each with at most two significant
/// digits.
std::vector<Duration> shorter(Duration duration) {
    std::vector<Duration> all;
    for (const int parts : {8, 2}) {
        Duration unit = 1_ms;
        while (duration / parts / unit >= 100) unit = unit * 10;
        const Duration part = duration / parts / unit * unit;
        if (part > Duration::zero()) all.push_back(part);
    }
    return all;
}

void drop_sends(Plan& plan, Duration begin, Duration end) {
    for (ProducerPlan& producer : plan.producers) {
        std::erase_if(producer.sends,
                      [&](const SendPlan& send) { return send.at < begin || send.at >= end; });
        if (!producer.rule) continue;
        producer.rule->from = std::max(producer.rule->from, begin);
        producer.rule->until = std::min(producer.rule->until, end);
        if (producer.rule->from >= producer.rule->until) producer.rule.reset();
    }
}

/// Moves all sends earlier by `by`. Drops the sends whose time would become negative.
void send_earlier(Plan& plan, Duration by) {
    drop_sends(plan, by, Duration::max());
    for (ProducerPlan& producer : plan.producers) {
        for (SendPlan& send : producer.sends) send.at -= by;
        if (!producer.rule) continue;
        producer.rule->from -= by;
        producer.rule->until -= by;
    }
}

/// Calls `visit` with each client time that is measured from the start of the faults phase.
template <class Visit>
void each_client_time(Plan& plan, Visit visit) {
    for (ProducerPlan& producer : plan.producers) {
        if (producer.starts) visit(*producer.starts);
    }
    for (ConsumerPlan& consumer : plan.consumers) {
        if (!consumer.membership) continue;
        if (consumer.membership->joins) visit(*consumer.membership->joins);
        if (consumer.membership->leaves) visit(*consumer.membership->leaves);
    }
    for (PipelinePlan& pipeline : plan.pipelines) {
        for (Duration& at : pipeline.joins) visit(at);
        for (Duration& at : pipeline.leaves) visit(at);
    }
}

Plan ended_at(Plan plan, Duration end) {
    plan.phases.faults = end;
    std::erase_if(plan.faults, [end](const FaultPlan& fault) {
        const auto* at = std::get_if<AtTime>(&fault.begins);
        return at && at->at >= end;
    });
    drop_sends(plan, Duration::zero(), plan.phases.warm_up + end);
    std::erase_if(plan.phases.checks, [end](Duration at) { return at >= end; });
    return plan;
}

/// Returns the plan without the period (from, to] of its faults phase. A SendRule only ends
/// earlier.
Plan without_period(Plan plan, Duration from, Duration to) {
    const auto is_inside = [=](Duration at) { return from < at && at <= to; };
    const auto move = [=](Duration& at) { at = at > to ? at - (to - from) : std::min(at, from); };
    std::erase_if(plan.faults, [&](const FaultPlan& fault) {
        const auto* start = std::get_if<AtTime>(&fault.begins);
        return start && is_inside(start->at);
    });
    for (FaultPlan& fault : plan.faults) {
        auto* start = std::get_if<AtTime>(&fault.begins);
        move(start ? start->at : std::get<AtEvent>(fault.begins).since);
    }
    std::erase_if(plan.phases.checks, is_inside);
    std::ranges::for_each(plan.phases.checks, move);
    move(plan.phases.faults);
    each_client_time(plan, move);
    const Duration warm_up = plan.phases.warm_up;
    for (ProducerPlan& producer : plan.producers) {
        std::erase_if(producer.sends, [&](auto& each) { return is_inside(each.at - warm_up); });
        for (SendPlan& send : producer.sends) {
            if (send.at - warm_up > to) send.at -= to - from;
        }
    }
    drop_sends(plan, Duration::zero(), warm_up + plan.phases.faults);
    return plan;
}

/// Returns a copy of the plan in which the beginning of the faults phase is cut off. `by` is the
/// length of the removed part. The rest of the phase moves earlier by that length.
Plan begun_earlier(Plan plan, Duration by) {
    plan.phases.faults -= by;
    for (FaultPlan& fault : plan.faults) {
        if (auto* at = std::get_if<AtTime>(&fault.begins)) at->at -= by;
    }
    each_client_time(plan, [by](Duration& at) { at = std::max(Duration::zero(), at - by); });
    std::erase_if(plan.phases.checks, [by](Duration at) { return at < by; });
    for (Duration& at : plan.phases.checks) at -= by;
    send_earlier(plan, by);
    return plan;
}

Plan with_warm_up(Plan plan, Duration warm_up) {
    const Duration by = plan.phases.warm_up - warm_up;
    plan.phases.warm_up = warm_up;
    send_earlier(plan, by);
    return plan;
}

/// Returns the plan with its faults sorted by time. Faults that an event triggers come last.
Plan in_order(Plan plan) {
    const auto time_of = [](const FaultPlan& fault) {
        const auto* at = std::get_if<AtTime>(&fault.begins);
        return at ? at->at : Duration::max();
    };
    sim::stable_sort(plan.faults, [&](const FaultPlan& a, const FaultPlan& b) {
        return time_of(a) < time_of(b);
    });
    return plan;
}

std::vector<Duration> begin_times(const Plan& plan) {
    std::vector<Duration> times;
    for (const FaultPlan& fault : plan.faults) {
        if (const auto* at = std::get_if<AtTime>(&fault.begins)) times.push_back(at->at);
    }
    return times;
}

}  // namespace

std::vector<Plan> end_at_check(const Plan& plan) {
    std::vector<Plan> plans;
    for (const Duration check : plan.phases.checks) {
        if (check == plan.phases.checks.back()) break;
        Plan& shorter = plans.emplace_back(ended_at(plan, check + 1_s));
        each_client_time(shorter, [check](Duration& at) { at = std::min(at, check); });
    }
    return plans;
}

std::vector<Plan> remove_bursts(const Plan& plan) {
    const std::vector<Duration>& checks = plan.phases.checks;
    std::vector<Plan> plans;
    // The last burst stays, because the failure shows after it. So do the records before the first
    // fault, which may be the ones that are harmed.
    const std::vector<Duration> times = begin_times(plan);
    if (checks.size() < 2 || times.empty()) return plans;
    const Duration start = std::min(std::ranges::min(times) - 1_ms, checks.front());
    for (std::size_t size = checks.size() - 1; size > 0; size /= 2) {
        for (std::size_t first = 0; first + size < checks.size(); first += size) {
            const Duration from = first > 0 ? checks[first - 1] : std::max(start, 0_s);
            plans.push_back(without_period(plan, from, checks[first + size - 1]));
        }
    }
    return plans;
}

std::vector<Plan> end_earlier(const Plan& plan) {
    const Duration now = plan.phases.faults;
    std::vector<Plan> plans;
    for (const int eighths : {1, 2, 4, 6, 7}) {
        const Duration end = rounded(now * eighths / 8, 100_ms);
        if (end > Duration::zero() && end < now) plans.push_back(ended_at(plan, end));
    }
    return plans;
}

std::vector<Plan> begin_earlier(const Plan& plan) {
    std::vector<Plan> plans;
    const std::vector<Duration> times = begin_times(plan);
    if (!times.empty()) {
        const Duration first = *std::ranges::min_element(times);
        for (const int quarters : {4, 3, 2, 1}) {
            const Duration by = first * quarters / 4 / 100_ms * 100_ms;
            if (by > Duration::zero()) plans.push_back(begun_earlier(plan, by));
        }
    }
    for (const Duration warm_up : {0_s, 100_ms, 500_ms, 1_s}) {
        if (warm_up < plan.phases.warm_up) plans.push_back(with_warm_up(plan, warm_up));
    }
    return plans;
}

std::vector<Plan> send_less(const Plan& plan) {
    std::vector<Plan> plans{plan};
    list_sends_if_few(plans.back().producers);
    for (const int divisor : {64, 8, 2}) {
        for (ProducerPlan& producer : plans.emplace_back(plan).producers) {
            if (!producer.rule) continue;
            SendRule& rule = *producer.rule;
            if (rule.rate) rule.rate = std::max<std::int64_t>(*rule.rate / divisor, 1);
            if (rule.every && *rule.every < rule.until / divisor)
                rule.every = *rule.every * divisor;
        }
    }
    return plans;
}

std::vector<Plan> round_fault_times(const Plan& plan) {
    std::vector<Plan> plans{in_order(plan)};
    for (std::size_t i = 0; i < plan.faults.size(); ++i) {
        const FaultPlan& fault = plan.faults[i];
        const auto add = [&]() -> FaultPlan& { return plans.emplace_back(plan).faults[i]; };
        if (fault.lasts) {
            for (const Duration each : shorter(*fault.lasts)) add().lasts = each;
            for (const Duration each : rounder(*fault.lasts)) add().lasts = each;
        }
        if (const auto* delay = std::get_if<fault::Delay>(&fault.action)) {
            for (const auto& durations : {shorter(delay->by), rounder(delay->by)}) {
                for (const Duration each : durations)
                    std::get<fault::Delay>(add().action).by = each;
            }
        }
        if (const auto* at = std::get_if<AtTime>(&fault.begins)) {
            if (at->at != Duration::zero()) add().begins = AtTime{Duration::zero()};
            for (const Duration each : rounder(at->at)) add().begins = AtTime{each};
        }
    }
    return plans;
}

std::vector<Plan> shorten_all_faults(const Plan& plan) {
    // From 48 s on, each length exceeds a default timeout of the clients.
    constexpr std::int64_t kFaultSeconds[] = {1, 4, 12, 48, 70, 130};
    std::vector<Plan> plans;
    for (const std::int64_t seconds : kFaultSeconds) {
        const auto most = sim::Duration::seconds(seconds);
        Plan shorter = plan;
        for (FaultPlan& each : shorter.faults) {
            const auto* message = std::get_if<fault::Message>(&each.action);
            const bool ends_itself = message && message->count;
            if (each.lasts && !ends_itself) each.lasts = std::min(*each.lasts, most);
        }
        if (shorter != plan) plans.push_back(std::move(shorter));
    }
    return plans;
}

std::vector<Plan> round_send_times(const Plan& plan) {
    std::vector<Plan> plans;
    for (const Duration unit : {100_ms, 10_ms, 1_ms}) {
        Plan round = plan;
        for (ProducerPlan& producer : round.producers) {
            for (SendPlan& send : producer.sends) send.at = rounded(send.at, unit);
        }
        // If rounding to this unit changes nothing, the finer units would change nothing either.
        if (round == plan) break;
        plans.push_back(std::move(round));
    }
    return plans;
}

}  // namespace assize::scenarios
