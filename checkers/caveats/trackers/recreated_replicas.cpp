#include "checkers/caveats/trackers/recreated_replicas.h"

#include "checkers/core/witness.h"

namespace assize::checkers {

bool RecreatedReplicas::is_reassigned_during_deletion(const model::LeaderAndIsrSent& fact) const {
    const auto& topics = run_.white_box().zookeeper()->znodes().topics();
    const auto topic = topics.find(fact.topic);
    if (topic == topics.end() || !topic->second.deleted_at) return false;
    const auto partition = topic->second.partitions.find(fact.partition);
    return partition != topic->second.partitions.end() &&
           !(partition->second.adding.empty() && partition->second.removing.empty());
}

void RecreatedReplicas::on_event(const Events& event) {
    const auto key_of = [](const auto& fact) { return Key(label_in(fact), fact.broker); };
    if (const auto* sent = event.as<model::LeaderAndIsrSent>()) {
        if (is_reassigned_during_deletion(*sent))
            reassigned_.emplace(sent->topic_id, sent->partition);
    } else if (const auto* stopped = event.as<model::StopReplicaHandled>()) {
        if (stopped->deletes && stopped->error == "NONE") replicas_.erase(key_of(*stopped));
    } else if (const auto& handled = *event.as<model::LeaderAndIsrHandled>();
               handled.error == "INCONSISTENT_TOPIC_ID") {
        const auto found = replicas_.find(key_of(handled));
        if (found != replicas_.end() && !found->second.refused_at)
            found->second.refused_at = event.id;
    } else if (handled.error == "NONE") {
        if (reassigned_.contains({handled.topic_id, handled.partition})) {
            replicas_.try_emplace(key_of(handled), Replica{event.id});
        } else if (!replicas_.empty()) {
            replicas_.erase(key_of(handled));
        }
    }
}

}  // namespace assize::checkers
