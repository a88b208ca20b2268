#include "checkers/caveats/trackers/client_failures.h"

#include <algorithm>

#include "checkers/core/witness.h"

namespace assize::checkers {

void ClientFailures::on_event(const Events& event) {
    if (!event.emitter) return;
    const Healing& healing = run_.healing();
    const auto client = [&] { return std::string(run_.trace().name(event.emitter->process)); };
    if (const auto* sent = event.as<model::MessageSent>()) {
        if (sent->api == "OffsetForLeaderEpoch") validations[client()].push_back(event.id);
    } else if (const auto* lookup = event.as<model::TimestampLookedUp>()) {
        const auto partition = partition_of(event);
        if (partition && healing.began && !lookup->found)
            without_recent_record.emplace(run_.trace().name(*partition));
    } else if (const auto* split = event.as<model::ProducerBatchSplit>()) {
        splits.try_emplace({client(), std::string(split->partition)}, event.id);
    } else if (const auto* failed = event.as<model::ProducerBatchFailed>()) {
        if (healing.began && failed->error == "INVALID_TIMESTAMP")
            with_invalid_timestamps.insert(client());
        if (healing.final_check_began && failed->error == "OUT_OF_ORDER_SEQUENCE_NUMBER") {
            out_of_order_in[client()] = failed->partition;
        }
    } else if (const auto* began = event.as<model::ConsumerRebalanceBegan>()) {
        rebalances[client()].push_back(event.id);
        if (began->reason == model::kPollTimeoutReason)
            missed_poll_interval.insert_or_assign(client(), event.at);
    } else if (const auto* call = event.as<model::CallFailed>()) {
        if (healing.final_check_began && call->call == "poll") failed_polls[client()] = call->error;
    } else if (const auto* served = event.as<model::FollowerReadServed>()) {
        const auto partition = partition_of(event);
        if (!partition || !healing.began) return;
        std::int64_t& end = served_by_followers[{std::string(run_.trace().name(*partition)),
                                                 served->broker.value()}];
        end = std::max(end, served->end.value());
    } else if (const auto* changed = event.as<model::TransactionStateChanged>()) {
        on_transaction(*changed);
    } else if (const auto* producer = event.as<model::ProducerFailed>()) {
        // The Java producer reports the error of a whole batch only in this way.
        if (healing.began && producer->error == "INVALID_TIMESTAMP")
            with_invalid_timestamps.insert(client());
        if (producer->error != "INVALID_PRODUCER_ID_MAPPING") return;
        const bool has_expired = expired_ids_.erase(std::string(producer->transactional_id)) > 0;
        if (has_expired && healing.final_check_began) ++failures_after_expiry[client()];
    }
}

void ClientFailures::on_transaction(const model::TransactionStateChanged& changed) {
    const bool was_idle = changed.from == "Empty" || changed.from.starts_with("Complete");
    if (was_idle && changed.to == "Dead") {
        expired_ids_.emplace(changed.transactional_id);
    } else if (!expired_ids_.empty()) {
        expired_ids_.erase(std::string(changed.transactional_id));
    }
    if (changed.to != "PrepareCommit") return;
    for (const ProducerSetup& producer : run_.setup().producers) {
        if (producer.transactional_id == changed.transactional_id)
            failures_after_expiry.erase(producer.name);
    }
}

}  // namespace assize::checkers
