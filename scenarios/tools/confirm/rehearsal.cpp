#include "scenarios/tools/confirm/rehearsal.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "scenarios/faults/triggers/response_watch.h"
#include "scenarios/target/world.h"
#include "sim/network/network.h"
#include "sim/random.h"

namespace assize::scenarios::confirm {

namespace {

using namespace sim::literals;

/// Stands for the loading of classes, the collection of garbage, and a busy machine.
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

}  // namespace assize::scenarios::confirm
