#include <string>
#include <utility>

#include "scenarios/hunt/swarm/episode.h"

namespace assize::scenarios::episodes {

using namespace sim::literals;

namespace {

fault::Message delayed_requests(std::string api, sim::Duration by) {
    return {.api = std::move(api), .fate = fault::Message::Fate::kDelay, .by = by};
}

}  // namespace

void producer_is_late(Episode& episode, Draws& draws) {
    ProducerScenario& producer = episode.scenario().producers.back();
    std::string api = "Produce";
    if (producer.transactional_id && draws.percent(50)) {
        api = draws.one_of({"EndTxn", "EndTxn", "EndTxn", "AddPartitionsToTxn", "WriteTxnMarkers"});
    }
    const bool gives_up = api == "Produce" && draws.percent(70);
    const sim::Duration timeout =
        timeout_in(producer.config, gives_up ? "delivery.timeout.ms" : "request.timeout.ms");
    fault::Message late = delayed_requests(api, timeout + draws.duration(200_ms, 2_s));
    if (!gives_up) late.nth = 1;
    episode.add(late, timeout + 500_ms);
    // Later records can repair the damage of a late request, so some producers end here.
    if (gives_up && draws.percent(60)) {
        const sim::Duration active = episode.scenario().phases.warm_up + episode.now();
        producer.records = active * *producer.rate / 1_s + draws.number(1, 4);
    }
    episode.wait(late.by + 500_ms);
}

void member_is_late(Episode& episode, Draws& draws) {
    const Target member = draws.one_of({"member(billing, 0)", "member(billing, 1)"});
    const sim::Duration silence = draws.duration(1_s, 4_s);
    fault::Message late = delayed_requests(
        draws.one_of({"OffsetCommit", "OffsetCommit", "Heartbeat", "JoinGroup"}), silence);
    late.from = {member};
    episode.add(draws.one_of<FaultAction>({fault::Pause{member}, fault::Pause{member}, late,
                                           fault::Cut{.from = {member}, .to = {"brokers"}}}),
                silence);
    episode.wait(silence + 1_s);
}

void group_is_idle(Episode& episode, Draws& draws) {
    Scenario& scenario = episode.scenario();
    scenario.cluster.config["offsets.retention.minutes"] = "1";  // The smallest value.
    scenario.cluster.config["offsets.retention.check.interval.ms"] = "1000";
    for (ProducerScenario& producer : scenario.producers) producer.records = 50;
    episode.wait(2_s);
    ConsumerScenario successor = scenario.consumers.back();
    for (ConsumerScenario& members : scenario.consumers) {
        if (members.group) members.leaves = {episode.now()};
    }
    episode.wait(draws.duration(59_s, 66_s));
    successor.joins = {episode.now()};
    successor.leaves.clear();
    successor.config.erase("group.instance.id");
    scenario.consumers.push_back(std::move(successor));
    episode.wait(1_s);
}

}  // namespace assize::scenarios::episodes
