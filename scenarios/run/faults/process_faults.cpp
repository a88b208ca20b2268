// Faults that crash, shut down or pause processes, or expire their sessions.

#include <fmt/format.h>

#include <memory>

#include "scenarios/run/faults/effect.h"

namespace assize::scenarios {

namespace {

EffectResult death(const Target& target, DownCounts::Death how, FaultForm form,
                   const FaultTools& tools) {
    const auto names = TRY(resolve(tools.world, target));
    DownCounts& counts = tools.down_counts;
    return Effect{
        .targets = names,
        .what = described(form, in_words(names)),
        .act = for_each_of(names, [&counts, how](auto& name) { counts.bring_down(name, how); }),
        .revert = for_each_of(names, [&counts](auto& name) { counts.bring_up(name); })};
}

EffectResult make_effect(const fault::Crash& crash, const FaultTools& tools) {
    return death(crash.target, DownCounts::Death::kCrash, FaultForm::kCrash, tools);
}

EffectResult make_effect(const fault::PowerLoss& loss, const FaultTools& tools) {
    return death(loss.target, DownCounts::Death::kPowerLoss, FaultForm::kPowerLoss, tools);
}

EffectResult make_effect(const fault::Wipe& wipe, const FaultTools& tools) {
    return death(wipe.target, DownCounts::Death::kWipe, FaultForm::kWipe, tools);
}

EffectResult make_effect(const fault::ShutDown& shut_down, const FaultTools& tools) {
    return death(shut_down.target, DownCounts::Death::kShutDown, FaultForm::kShutDown, tools);
}

EffectResult make_effect(const fault::Pause& pause, const FaultTools& tools) {
    const auto names = TRY(resolve(tools.world, pause.target));
    DownCounts& counts = tools.down_counts;
    return Effect{.targets = names,
                  .what = described(FaultForm::kPause, in_words(names)),
                  .act = for_each_of(names, [&counts](auto& name) { counts.freeze(name); }),
                  .revert = for_each_of(names, [&counts](auto& name) { counts.thaw(name); })};
}

EffectResult make_effect(const fault::ExpireSession& expire, const FaultTools& tools) {
    const World& world = tools.world;
    const auto names = TRY(resolve_brokers(world, expire.target));
    if (!world.cluster().zookeeper_leader()) {
        return sim::Failure(std::string("ZooKeeper has no leader"));
    }
    const auto expired = std::make_shared<std::uint64_t>(0);
    const auto end_session = [&world, expired](const std::string& name) {
        *expired += world.cluster().expire_session(name);
    };
    return Effect{.targets = names,
                  .what = described(FaultForm::kExpireSession, in_words(names)),
                  .act = for_each_of(names, end_session),
                  .hits = [expired] { return *expired; }};
}

}  // namespace

EffectResult effect_in_family(const fault::ProcessFault& action, const FaultTools& tools) {
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
