#include <string>

#include "scenarios/plan/generate/random_kinds.h"
#include "scenarios/plan/generate/swarm/episode.h"

namespace assize::scenarios::episodes {

using namespace sim::literals;

namespace {

/// Delays a transaction marker, and makes the coordinator send the marker again. A coordinator
/// waits 30 s for a response, but retries immediately if its connection breaks.
void repeat_late_marker(Episode& episode, Draws& draws) {
    const EventPattern sent{.event = "transaction_markers_sent"};
    const fault::Delay queued{.target = "brokers",
                              .point = model::DelayPoint::kRequestQueue,
                              .by = draws.duration(500_ms, 3_s),
                              .count = 1};
    episode.add_after(sent, 0_s, queued, queued.by + 100_ms);
    episode.add_after(sent, 50_ms,
                      fault::Reset{.from = {"leader(__transaction_state-0)"}, .to = {"brokers"}});
    episode.wait(queued.by + 500_ms);
}

}  // namespace

void producer_is_late(Episode& episode, Draws& draws) {
    ProducerScenario& producer = episode.scenario().producers.back();
    producer.records.reset();  // Remove any record limit that an earlier episode has set.
    std::string api = "Produce";
    if (producer.transactional_id && draws.percent(50)) {
        api = draws.one_of(
            {"EndTxn", "EndTxn", "AddPartitionsToTxn", "WriteTxnMarkers", "WriteTxnMarkers"});
    }
    if (api == "WriteTxnMarkers" && draws.percent(60)) return repeat_late_marker(episode, draws);
    const bool gives_up = api == "Produce" && draws.percent(70);
    const sim::Duration timeout =
        timeout_in(producer.config, gives_up ? "delivery.timeout.ms" : "request.timeout.ms");
    fault::Message late = delayed_requests(api, timeout + draws.duration(200_ms, 2_s));
    if (!gives_up) late.nth = 1;
    // A transactional write can also be delayed inside the leader, while the leader verifies the
    // transaction with the coordinator.
    if (api == "Produce" && producer.transactional_id && draws.percent(35)) {
        const fault::Delay inside{.target = "brokers",
                                  .point = model::DelayPoint::kVerificationCallback,
                                  .by = late.by,
                                  .count = late.nth};
        episode.add(inside, late.by + 500_ms);
    } else {
        episode.add(late, timeout + 500_ms);
    }
    // Later records can hide the damage that a late request causes. So sometimes limit the number
    // of records, which makes the producer stop at about this time.
    if (gives_up && draws.percent(60)) {
        const sim::Duration active = episode.scenario().phases.warm_up + episode.now();
        producer.records = active * *producer.rate / 1_s + draws.number(1, 4);
    }
    episode.wait(late.by + 500_ms);
}

void commit_is_late(Episode& episode, Draws& draws) {
    PipelinePlan& pipeline = episode.scenario().pipelines.front();
    pipeline.workers = 2;
    const auto worker = draws.one_of<Target>({"accounting-1", "accounting-2"});
    const sim::Duration session =
        format::has_consumer_protocol(pipeline.consumer_config)
            ? timeout_in(episode.scenario().cluster.config, "group.consumer.session.timeout.ms")
            : timeout_in(pipeline.consumer_config, "session.timeout.ms");
    const sim::Duration delay = session + draws.duration(500_ms, 2500_ms);
    fault::Message late =
        delayed_requests(draws.one_of({"EndTxn", "EndTxn", "TxnOffsetCommit"}), delay);
    late.from = {worker};
    const sim::Duration until_sent = draws.duration(300_ms, 900_ms);
    episode.add(late, until_sent);
    episode.wait(until_sent);
    // Stop the pipeline worker whose commit is delayed. The other worker then takes over the
    // partitions while the open transaction still contains offsets for them.
    episode.add(draw_stop(worker, draws), late.by);
    episode.wait(late.by + 1_s);
}

}  // namespace assize::scenarios::episodes
