#include "checkers/invariants/producer/session_checker.h"

#include <fmt/format.h>

#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

namespace {

constexpr std::int32_t kBatchesKnownToLogs = 5;

std::pair<sim::ProcessId, std::uint32_t> session_of(const sim::Event& event) {
    return {event.emitter->process, event.emitter->incarnation.value()};
}

}  // namespace

void SessionChecker::on_event(const Events& event) {
    if (!event.emitter) return;
    if (const auto* sent = event.as<model::ProducerBatchSent>()) {
        if (sent->producer_id) begin(*sent, event);
    } else if (const auto* reported = event.as<model::ProducerBatchAcknowledged>()) {
        end(reported->partition, reported->batch, event);
    } else if (const auto* retried = event.as<model::ProducerBatchRetried>()) {
        end(retried->partition, retried->batch, event);
    } else if (const auto* failed = event.as<model::ProducerBatchFailed>()) {
        end(failed->partition, failed->batch, event);
    } else if (const auto* split = event.as<model::ProducerBatchSplit>()) {
        end(split->partition, split->batch, event);
    } else if (const auto* obtained = event.as<model::ProducerIdObtained>()) {
        on(*obtained, event);
    }
}

void SessionChecker::on(const model::ProducerIdObtained& payload, const sim::Event& event) {
    const auto [owner, is_new] = owners_.try_emplace({payload.producer_id, payload.producer_epoch},
                                                     Owner{session_of(event), event.id});
    if (is_new || owner->second.session == session_of(event)) return;
    violations_.add(Invariant::kUniqueProducerEpoch,
                    {.text = fmt::format("producer id {}", payload.producer_id),
                     .producer_id = payload.producer_id},
                    fmt::format("another epoch than {}", payload.producer_epoch),
                    "two producers have it", {owner->second.event});
}

void SessionChecker::begin(const model::ProducerBatchSent& payload, const sim::Event& event) {
    InFlight& all = under_way_[session_of(event)];
    auto found = all.find(payload.partition);
    if (found == all.end()) found = all.emplace(std::string(payload.partition), ToLeader()).first;
    ToLeader& known = found->second;
    const std::tuple latest(payload.broker.value(), *payload.producer_id, payload.producer_epoch);
    if (std::exchange(known.broker_id_and_epoch, latest) != latest) known.batches.clear();
    // A log recognizes a retry by its sequence number, even if the producer has rebuilt the batch.
    std::erase_if(known.batches, [&](const Batch& each) {
        return each.number == payload.batch ||
               (payload.base_sequence && each.base_sequence == payload.base_sequence);
    });
    known.batches.push_back({payload.batch, payload.base_sequence});
    if (std::ssize(known.batches) <= kBatchesKnownToLogs) return;
    violations_.add(
        Invariant::kAtMostFiveInFlight, about_partition(payload.partition),
        fmt::format("at most {} batches", kBatchesKnownToLogs),
        fmt::format("{} of producer id {}", known.batches.size(), *payload.producer_id));
}

void SessionChecker::end(std::string_view partition, std::uint64_t batch, const sim::Event& event) {
    const auto session = under_way_.find(session_of(event));
    if (session == under_way_.end()) return;
    if (auto* found = sim::lookup(session->second, partition))
        std::erase_if(found->batches, [&](const Batch& each) { return each.number == batch; });
}

}  // namespace assize::checkers
