#include "checkers/caveats/trackers/stale_verifications.h"

#include <utility>

#include "checkers/core/field.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

void StaleVerifications::on_event(const Events& event) {
    if (!event.emitter) return;
    const Life broker = life_of(event);
    const auto is_response = [&](const auto& message) {
        return message.side == model::MessageSide::kResponse &&
               message.api == "AddPartitionsToTxn" && event.about.message;
    };
    if (const auto* sent = event.as<model::MessageSent>()) {
        if (!is_response(*sent)) return;
        for (const auto& [log, epoch] : loaded_[broker]) {
            if (epoch < latest_[log]) under_way_[*event.about.message][log] = epoch;
        }
    } else if (const auto* received = event.as<model::MessageReceived>()) {
        if (!is_response(*received)) return;
        auto response = under_way_.extract(*event.about.message);
        last_response_[broker] = response ? std::move(response.mapped()) : Epochs();
    } else if (const auto* marker = event.as<model::TxnMarkerAppended>()) {
        if (coordinators_.is_marker_of_leader()) on(*marker, event);
    } else if (const auto* changed = event.as<model::TransactionStateChanged>()) {
        on(*changed, event.id);
    } else if (const auto* verified = event.as<model::TransactionVerified>()) {
        on(*verified, broker, event.id);
    } else if (const auto* loaded = event.as<model::TransactionCoordinatorLoaded>()) {
        const std::string log(loaded->partition);
        loaded_[broker][log] = loaded->coordinator_epoch;
        if (latest_[log] < loaded->coordinator_epoch) latest_[log] = loaded->coordinator_epoch;
    } else if (const auto* unloaded = event.as<model::TransactionCoordinatorUnloaded>()) {
        loaded_[broker].erase(std::string(unloaded->partition));
    }
}

void StaleVerifications::on(const model::TransactionStateChanged& payload, sim::EventId event) {
    if (payload.to.starts_with("Prepare")) decided_.insert_or_assign(payload.producer_id, event);
    if (payload.to != "Ongoing") return;
    for (const std::string& partition : names_in(payload.partitions)) {
        additions_.try_emplace({payload.producer_id, payload.producer_epoch, partition},
                               Addition{payload.coordinator_epoch, event});
    }
}

void StaleVerifications::on(const model::TransactionVerified& payload, Life leader,
                            sim::EventId event) {
    const Epochs& outdated = last_response_[leader];
    if (outdated.empty() || !payload.error.empty()) return;
    if (!coordinators_.why_not_open(payload.producer_id, payload.partition)) return;
    const auto known = coordinators_.by_id().find(payload.transactional_id);
    if (known == coordinators_.by_id().end()) return;
    const std::string partition(payload.partition);
    const auto sender = outdated.find(known->second.log);
    const auto added = additions_.find({payload.producer_id, payload.producer_epoch, partition});
    const auto decided = decided_.find(payload.producer_id);
    if (sender == outdated.end() || added == additions_.end() || decided == decided_.end()) return;
    if (added->second.coordinator_epoch <= sender->second && added->second.event < decided->second)
        stale_.push_back({known->first, payload.producer_id, partition, event});
}

void StaleVerifications::on(const model::TxnMarkerAppended& payload, const sim::Event& event) {
    for (Verification& each : stale_) {
        if (each.marker || each.producer_id != payload.producer_id) continue;
        const auto partition = partition_of(event);
        if (partition && trace_.name(*partition) == each.partition) each.marker = event.id;
    }
}

}  // namespace assize::checkers
