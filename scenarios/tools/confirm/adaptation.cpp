#include "scenarios/tools/confirm/adaptation.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <memory>
#include <numeric>
#include <set>
#include <utility>

#include "scenarios/faults/triggers/response_watch.h"
#include "scenarios/format/plan_file.h"
#include "scenarios/real/refusals.h"
#include "scenarios/target/world.h"
#include "scenarios/tools/confirm/plan_changes.h"
#include "sim/network/network.h"
#include "sim/random.h"

namespace assize::scenarios::confirm {
namespace {

using namespace sim::literals;

/// Delays messages to imitate class loading, garbage collection and a busy machine.
class JvmDelays final : public sim::Rule {
public:
    explicit JvmDelays(int slowness) : slowness_(slowness) {}

    sim::Verdict on_frame(const sim::FrameInTransit& frame, sim::Random& random) override {
        const std::optional<Asked> asked = asked_by(frame);
        if (asked && known_.emplace(frame.to.host, asked->api).second)
            return sim::Verdict::delayed(random.between(20_ms, 80_ms) * slowness_);
        if (!random.happens(sim::Chance::percent(10))) return sim::Verdict::pass();
        return sim::Verdict::delayed(random.exponential(8_ms) * slowness_);
    }
    std::string describe() const override { return "delay messages like JVMs"; }

private:
    int slowness_;
    std::set<std::pair<sim::HostId, std::string_view>> known_;
};

void slow_down_nodes(Plan& plan) {
    sim::Random random(plan.seed);
    const auto slow_start = [&](auto& node) {
        node.start_up = random.between(kJvmStartLeast, kJvmStartMost);
    };
    plan.cluster.ensemble.nodes.resize(static_cast<std::size_t>(plan.cluster.zookeepers));
    std::ranges::for_each(plan.cluster.ensemble.nodes, slow_start);
    for (model::NodeConfig& node : plan.cluster.nodes) {
        slow_start(node);
        node.cpu = {.per_request = 1_ms};
    }
}

/// Returns the reasons why the plan cannot run on real Kafka. Ignores problems with the events that
/// trigger faults, because such triggers can be replaced.
std::vector<FileError> lasting_refusals(Plan plan, std::string_view path) {
    for (FaultPlan& fault : plan.faults) fault.begins = AtTime{sim::Duration::zero()};
    return real::refusals_of(plan, path, Clock::kVirtual);
}

sim::Result<Anomaly, std::string> anomaly_in_model(const Plan& plan, std::string_view caveat) {
    const RunResult whole = run(plan);
    if (whole.lacks_verdict()) return sim::Failure(whole.errors.front().what);
    auto anomaly = anomaly_of(whole.verdict, rehearse(plan, 0).verdict, caveat);
    // The code below rejects an anomaly that occurs even without faults. Apply this test only if
    // the anomaly is a stall and Kafka does not guarantee progress in this configuration. Other
    // anomalies are accepted without the test, because some real bugs need no fault.
    if (!anomaly || anomaly->stalled.empty() || anomaly->not_promised.empty()) return anomaly;
    Plan calm = plan;
    calm.faults.clear();
    // Without its faults, the plan may be invalid, because a fault may have created a topic that
    // other parts of the plan name.
    if (!read_plan(to_toml(calm), "") || !shows(*anomaly, rehearse(calm, 0).verdict))
        return anomaly;
    return sim::Failure("the plan itself causes " + to_words(*anomaly) +
                        ": the model shows it without any fault, so there is nothing to confirm. " +
                        anomaly->not_promised);
}

/// Returns the candidates for the adapted plan, sorted by duration with the shortest first.
std::vector<ChangedPlan> candidates_for(Plan plan) {
    plan.expect.clear();
    plan.expected_caveats.clear();
    plan.limits.clear();
    const ChangedPlan at_messages = with_visible_triggers(plan, Substitute::kMessage);
    const ChangedPlan at_times = with_visible_triggers(plan, Substitute::kTime);
    std::vector<ChangedPlan> all = stretchings_of(at_messages);
    if (at_times.plan != at_messages.plan)
        std::ranges::move(stretchings_of(at_times), std::back_inserter(all));
    std::ranges::stable_sort(all, {}, [](const ChangedPlan& each) {
        return each.plan.phases.warm_up + each.plan.phases.faults;
    });
    return all;
}

/// Simulates the plan up to kRehearsals times with rehearse(), and returns how many of these runs
/// show the anomaly. Returns std::nullopt if that number is not greater than `to_beat`.
std::optional<int> times_shown(const Plan& plan, const Anomaly& anomaly, int to_beat) {
    int possible = kRehearsals;
    for (int number = 0; number < kRehearsals && possible > to_beat; ++number) {
        const RunResult result = rehearse(plan, number);
        if (result.lacks_verdict() || !shows(anomaly, result.verdict)) possible -= 1;
    }
    return possible > to_beat ? std::optional(possible) : std::nullopt;
}

/// Returns the indexes of the faults, with the mildest fault first. Among equally mild faults, the
/// last fault comes first. The control run tries to omit the faults in this order, because it
/// should differ as little as possible from the original plan.
std::vector<std::size_t> mildest_first(const std::vector<FaultPlan>& faults) {
    using enum model::FaultArea;
    const auto weight = [&](std::size_t index) {
        constexpr std::array kByWeight{kOperator, kNetwork, kPause};
        const FaultAction& action = faults[index].action;
        if (std::holds_alternative<fault::Message>(action)) return std::ptrdiff_t{-1};
        return std::ranges::find(kByWeight, kind_of(action).area) - kByWeight.begin();
    };
    std::vector<std::size_t> indexes(faults.size());
    std::iota(indexes.rbegin(), indexes.rend(), 0);
    std::ranges::stable_sort(indexes, {}, weight);
    return indexes;
}

Control control_without(const Plan& plan, std::size_t index) {
    Control control{plan, index, fault_lines_of(plan).at(index)};
    control.plan.faults.erase(control.plan.faults.begin() + static_cast<std::ptrdiff_t>(index));
    // Without the omitted fault, other faults may have no effect, so make them optional.
    for (FaultPlan& fault : control.plan.faults) fault.optional = true;
    return control;
}

enum class ControlRuns : std::uint8_t { kUnfit, kBreakOtherPromises, kHold };

ControlRuns try_control(const Plan& plan, const Anomaly& anomaly) {
    // The plan may be invalid, because the omitted fault may have created a topic that other parts
    // of the plan name.
    if (!read_plan(to_toml(plan), "")) return ControlRuns::kUnfit;
    ControlRuns runs = ControlRuns::kHold;
    for (int number = 0; number < kRehearsals; ++number) {
        const RunResult result = rehearse(plan, number);
        if (result.lacks_verdict() || shows(anomaly, result.verdict)) return ControlRuns::kUnfit;
        if (result.verdict.result != checkers::Result::kHeld)
            runs = ControlRuns::kBreakOtherPromises;
    }
    return runs;
}

std::optional<Control> control_for(const Plan& plan, const Anomaly& anomaly) {
    std::optional<Control> second_best;
    for (const std::size_t index : mildest_first(plan.faults)) {
        Control control = control_without(plan, index);
        const ControlRuns runs = try_control(control.plan, anomaly);
        if (runs == ControlRuns::kHold) return control;
        if (runs != ControlRuns::kUnfit && !second_best) second_best = std::move(control);
    }
    return second_best;
}

}  // namespace

RunResult rehearse(Plan plan, int number) {
    RunOptions options;
    options.sees_nodes = false;
    if (number == 0) return run(plan, options);
    plan.seed += static_cast<std::uint64_t>(number);
    slow_down_nodes(plan);
    std::optional<sim::RuleGuard> delays;
    options.after_step = [&](const World& world) {
        if (delays) return;
        delays.emplace(world.simulation().network().install(std::make_unique<JvmDelays>(number)));
    };
    options.on_last_event = [&] { delays.reset(); };
    return run(plan, options);
}

sim::Result<Adaptation, Obstacle> adapt(const Plan& plan, std::string_view path,
                                        std::string_view caveat) {
    if (auto refusals = lasting_refusals(plan, path); !refusals.empty())
        return sim::Failure(Obstacle{Obstacle::Kind::kRefused, std::move(refusals)});
    if (caveat.empty() && !plan.expected_caveats.empty()) caveat = plan.expected_caveats.front();
    const auto anomaly = anomaly_in_model(plan, caveat);
    if (!anomaly) {
        const FileError reason{.path = std::string(path), .message = anomaly.error()};
        return sim::Failure(Obstacle{Obstacle::Kind::kNothingToSee, {reason}});
    }
    Adaptation best{.anomaly = *anomaly, .plan = {}, .changes = {}, .shown = -1};
    for (ChangedPlan& candidate : candidates_for(plan)) {
        if (const auto shown = times_shown(candidate.plan, *anomaly, best.shown))
            best = {*anomaly, std::move(candidate.plan), std::move(candidate.changes), *shown};
    }
    if (best.shown > 0) best.control = control_for(best.plan, *anomaly);
    return best;
}

}  // namespace assize::scenarios::confirm
