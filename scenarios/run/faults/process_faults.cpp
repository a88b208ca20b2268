// Faults that crash, shut down or pause processes, or expire their sessions.

#include <fmt/format.h>

#include <memory>

#include "scenarios/run/faults/effect.h"

namespace assize::scenarios {

namespace {

EffectResult death(const Target& target, DownCounts::Death how, FaultWords words,
                   const FaultTools& tools) {
    const auto names = TRY(resolve(tools.world, target));
    DownCounts& counts = tools.down_counts;
    return Effect{
        .targets = names,
        .what = described(words, in_words(names)),
        .act = for_each_of(names, [&counts, how](auto& name) { counts.bring_down(name, how); }),
        .revert = for_each_of(names, [&counts](auto& name) { counts.bring_up(name); })};
}

constexpr FaultWords kCrashWords{"crash $1", "crash", "$1 crash(es)"};

EffectResult make_effect(const fault::Crash& crash, const FaultTools& tools) {
    return death(crash.target, DownCounts::Death::kCrash, kCrashWords, tools);
}

constexpr FaultWords kPowerLossWords{"cut the power of $1", "power loss",
                                     "$1 lose(s) power, which can destroy unsynced writes"};

EffectResult make_effect(const fault::PowerLoss& loss, const FaultTools& tools) {
    return death(loss.target, DownCounts::Death::kPowerLoss, kPowerLossWords, tools);
}

constexpr FaultWords kWipeWords{"wipe the disk of $1", "disk loss",
                                "$1 stop(s) and lose(s) all data on disk"};

EffectResult make_effect(const fault::Wipe& wipe, const FaultTools& tools) {
    return death(wipe.target, DownCounts::Death::kWipe, kWipeWords, tools);
}

constexpr FaultWords kShutDownWords{"shut down $1", "shutdown", "$1 start(s) a clean shutdown"};

EffectResult make_effect(const fault::ShutDown& shut_down, const FaultTools& tools) {
    return death(shut_down.target, DownCounts::Death::kShutDown, kShutDownWords, tools);
}

constexpr FaultWords kPauseWords{"pause $1", "pause",
                                 "$1 freeze(s)(for), as in a long garbage collection"};

EffectResult make_effect(const fault::Pause& pause, const FaultTools& tools) {
    const auto names = TRY(resolve(tools.world, pause.target));
    DownCounts& counts = tools.down_counts;
    return Effect{.targets = names,
                  .what = described(kPauseWords, in_words(names)),
                  .act = for_each_of(names, [&counts](auto& name) { counts.freeze(name); }),
                  .revert = for_each_of(names, [&counts](auto& name) { counts.thaw(name); })};
}

constexpr FaultWords kExpireSessionWords{"expire the session of $1", "session expiry",
                                         "ZooKeeper expires the session of $1"};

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
                  .what = described(kExpireSessionWords, in_words(names)),
                  .act = for_each_of(names, end_session),
                  .hits = [expired] { return *expired; }};
}

}  // namespace

EffectResult effect_in_family(const fault::ProcessFault& action, const FaultTools& tools) {
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
