#include "checkers/caveats/trackers/recreated_replicas.h"

#include <algorithm>

#include "checkers/core/witness.h"

namespace assize::checkers {

bool RecreatedReplicas::is_reassigned_during_deletion(const model::LeaderAndIsrSent& event) const {
    const auto& topics = run_.white_box().zookeeper()->znodes().topics();
    const auto topic = topics.find(event.topic);
    if (topic == topics.end() || !topic->second.deleted_at) return false;
    const auto partition = topic->second.partitions.find(event.partition);
    return partition != topic->second.partitions.end() &&
           !(partition->second.adding.empty() && partition->second.removing.empty());
}

std::int64_t RecreatedReplicas::registration_of(std::int32_t broker) const {
    const auto& registrations = run_.white_box().zookeeper()->znodes().registrations();
    return sim::value_or(registrations, broker, -1);
}

/// One controller repeats a request for as long as the broker keeps its registration. Without a
/// change of either, the request to delete the log must therefore have arrived.
bool RecreatedReplicas::could_miss_removal(std::int32_t broker, const Held& held,
                                           std::optional<std::int32_t> controller_epoch) const {
    return held.controller_epoch != controller_epoch ||
           held.registration != registration_of(broker);
}

std::map<RecreatedReplicas::Key, sim::EventId> RecreatedReplicas::stray_leaders() const {
    std::map<Key, sim::EventId> leaders;
    for (const auto& [key, held] : held_) {
        const auto& [label, broker] = key;
        if (!held.led_at || run_.processes().node(model::BrokerId(broker)).died_at > held.led_at)
            continue;
        const KafkaZnodes& znodes = run_.white_box().zookeeper()->znodes();
        const auto topic = znodes.topics().find(std::string(topic_of(label)));
        if (topic == znodes.topics().end() ||
            !could_miss_removal(broker, held, znodes.controller_epoch()))
            continue;
        for (const auto& [index, partition] : topic->second.partitions) {
            if (label.ends_with("-" + std::to_string(index)) &&
                std::ranges::count(partition.replicas, broker) == 0)
                leaders.emplace(key, *held.led_at);
        }
    }
    return leaders;
}

bool RecreatedReplicas::has_served(std::int32_t broker, const std::string& client) const {
    const auto process = run_.processes().node(model::BrokerId(broker)).process;
    const auto host = run_.processes().find(client).host;
    return process && host && served_.contains({*process, *host});
}

void RecreatedReplicas::note_deletion(const model::StopReplicaHandled& event) {
    const auto& topics = run_.white_box().zookeeper()->znodes().topics();
    const auto topic = topics.find(event.topic);
    if (topic == topics.end() || !topic->second.deleted_at) return;
    const auto partition = topic->second.partitions.find(event.partition);
    if (partition == topic->second.partitions.end()) return;
    const std::string label = label_in(event);
    for (auto& [key, held] : held_) {
        if (key.first == label && held.topic_id == partition->second.topic_id &&
            std::ranges::count(partition->second.replicas, key.second) == 0)
            held.left_out_at = topic->second.deleted_at;
    }
}

void RecreatedReplicas::note_rejection(const Key& key, std::int32_t controller_epoch,
                                       sim::EventId event) {
    const auto found = replicas_.find(key);
    if (found != replicas_.end() && !found->second.rejected_at) found->second.rejected_at = event;
    const auto held = held_.find(key);
    if (held == held_.end() || !held->second.left_out_at) return;
    if (could_miss_removal(key.second, held->second, controller_epoch))
        strays_.try_emplace(key, Replica{*held->second.left_out_at, event});
}

void RecreatedReplicas::on_event(const Events& event) {
    const auto key_of = [](const auto& payload) { return Key(label_in(payload), payload.broker); };
    const auto held_after = [&](const auto& payload) {
        return Held{payload.topic_id, payload.controller_epoch, registration_of(payload.broker)};
    };
    if (const auto* message = event.as<model::MessageSent>()) {
        if (run_.healing().ended && event.emitter &&
            message->side == model::MessageSide::kResponse &&
            (message->api == "Produce" || message->api == "Fetch"))
            served_.emplace(event.emitter->process, message->peer);
    } else if (const auto* sent = event.as<model::LeaderAndIsrSent>()) {
        if (is_reassigned_during_deletion(*sent))
            reassigned_.emplace(sent->topic_id, sent->partition);
        // The broker may create the log, and die before it has handled the whole request.
        held_.try_emplace(key_of(*sent), held_after(*sent));
    } else if (const auto* stopped = event.as<model::StopReplicaHandled>()) {
        if (!stopped->deletes || stopped->error != "NONE") return;
        replicas_.erase(key_of(*stopped));
        held_.erase(key_of(*stopped));
        strays_.erase(key_of(*stopped));
        note_deletion(*stopped);
    } else if (const auto& handled = *event.as<model::LeaderAndIsrHandled>();
               handled.error == "INCONSISTENT_TOPIC_ID") {
        note_rejection(key_of(handled), handled.controller_epoch, event.id);
    } else if (handled.error == "NONE") {
        const Key key = key_of(handled);
        held_.insert_or_assign(key, held_after(handled));
        if (handled.leader == handled.broker) held_.at(key).led_at = event.id;
        strays_.erase(key);
        if (reassigned_.contains({handled.topic_id, handled.partition})) {
            replicas_.try_emplace(key, Replica{event.id});
        } else {
            replicas_.erase(key);
        }
    }
}

}  // namespace assize::checkers
