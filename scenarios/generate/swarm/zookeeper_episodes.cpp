#include <string>

#include "scenarios/generate/swarm/episode.h"

namespace assize::scenarios::episodes {

using namespace sim::literals;

namespace {

/// Makes the controller write znodes and send requests at once.
void give_controller_work(Episode& episode, Draws& draws) {
    const auto broker = draws.one_of<Target>({"leader(orders-0)", "follower(orders-0, 0)"});
    if (draws.percent(50)) return episode.add(fault::ExpireSession{broker});
    episode.add(fault::ShutDown{broker}, draws.duration(50_ms, 2_s));
}

/// Makes a broker lose its session, without a restart. Advances the time to that moment.
void end_session(const Target& broker, Episode& episode, Draws& draws) {
    if (draws.percent(40)) return episode.add(fault::ExpireSession{broker});
    const fault::Cut cut{.from = {broker}, .to = {"zookeepers"}};
    const FaultAction silence = draws.one_of<FaultAction>({fault::Pause{broker}, cut});
    episode.add(silence, time_to_fence(episode) + draws.duration(50_ms, 1500_ms));
    episode.wait(time_to_fence(episode));
}

fault::Message late_control_requests(sim::Duration by, Draws& draws) {
    return delayed_requests(draws.one_of({"LeaderAndIsr", "LeaderAndIsr", "UpdateMetadata",
                                          "UpdateMetadata", "StopReplica", "ControlledShutdown"}),
                            by);
}

}  // namespace

void controller_is_replaced(Episode& episode, Draws& draws) {
    const sim::Duration delay = time_to_fence(episode) + draws.duration(200_ms, 1500_ms);
    if (draws.percent(70)) episode.add(late_control_requests(delay, draws), 200_ms);
    give_controller_work(episode, draws);
    episode.wait(draws.duration(0_ms, 300_ms));
    end_session("controller", episode, draws);
    episode.wait(2_s);
}

void broker_bounces(Episode& episode, Draws& draws) {
    const std::int32_t first = episode.scenario().cluster.first_broker_id;
    const Target broker = "broker-" + std::to_string(first + draws.number(0, 2));
    const sim::Duration delay = draws.duration(300_ms, 2_s);
    if (draws.percent(70)) episode.add(late_control_requests(delay, draws), 200_ms);
    if (draws.percent(70)) give_controller_work(episode, draws);
    episode.wait(draws.duration(0_ms, 200_ms));
    // The controller sees only the new registration.
    if (draws.percent(50)) {
        episode.add(fault::Stall{.from = {"controller"}, .to = {"zookeepers"}},
                    draws.duration(100_ms, time_to_fence(episode) / 3));
    }
    if (draws.percent(50)) {
        episode.add(fault::ExpireSession{broker});
    } else {
        const sim::Duration outage = draws.duration(10_ms, 200_ms);
        episode.add(draws.one_of<FaultAction>({fault::ShutDown{broker}, fault::Crash{broker}}),
                    outage);
    }
    episode.wait(delay + 1_s);
}

void sessions_expire(Episode& episode, Draws& draws) {
    for (std::int32_t left = draws.number(1, 3); left > 0; --left) {
        end_session(draws.one_of<Target>({"controller", "leader(orders-0)", "random broker"}),
                    episode, draws);
        episode.wait(draws.duration(0_ms, 500_ms));
    }
    episode.wait(1_s);
    const sim::Duration lag = time_to_shrink(episode) + draws.duration(100_ms, 600_ms);
    episode.add(fault::Cut{.from = {"follower(orders-0, 0)"}, .to = {"leader(orders-0)"}}, lag);
    episode.wait(lag + 500_ms);
}

void ensemble_synchronizes(Episode& episode, Draws& draws) {
    const Target behind =
        model::zookeeper_name(draws.number(1, episode.scenario().cluster.zookeepers));
    const sim::Duration absence = draws.duration(500_ms, 2500_ms);
    episode.add(draw_stop(behind, draws), absence);
    episode.wait(draws.duration(0_ms, absence / 2));
    give_controller_work(episode, draws);
    episode.wait(absence / 2);
    if (draws.percent(60)) episode.add(draw_stop("zookeeper leader", draws), absence + 1_s);
    const EventPattern step = draws.one_of<EventPattern>(
        {{.event = "zab_acknowledged", .by = behind, .fields = {{"new_leader", "true"}}},
         {.event = "zab_epoch_stored", .by = behind, .nth = 2},
         {.event = "zab_sync_began"}});
    const auto victims = draws.one_of<Target>({behind, behind, "zookeepers", "zookeeper leader"});
    const sim::Duration delay = draws.one_of({0_us, 300_us, 2000_us});
    episode.add_after(step, delay, fault::PowerLoss{victims}, draws.duration(50_ms, 1_s));
    episode.wait(absence + 2_s);
}

}  // namespace assize::scenarios::episodes
