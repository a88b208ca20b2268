#include "scenarios/kafka/view_events.h"

#include <cstdlib>

#include "model/events/controller.h"
#include "model/metadata/topic_name.h"

namespace assize::scenarios::real {

namespace {

constexpr std::string_view kPolled = "polled";
constexpr int kNotSeen = -1;

}  // namespace

void ViewEvents::emit() {
    emit_controller();
    if (!controller_) return;
    const model::metadata::MetadataImage& image = *cluster_.image();
    const std::int32_t controller = controller_->id.value();
    for (const model::NodeConfig& node : plan_.cluster.nodes) {
        if (image.is_active(node.id) == before_.is_active(node.id)) continue;
        if (!image.is_active(node.id) && is_fenced_[node.id.value()]) continue;
        by_->emit(model::BrokerFencingChanged{.controller = controller,
                                              .epoch = epoch_,
                                              .offset = kNotSeen,
                                              .broker = node.id.value(),
                                              .broker_epoch = kNotSeen,
                                              .fenced = !image.is_active(node.id),
                                              .in_controlled_shutdown = false,
                                              .reason = kPolled,
                                              .metadata_offset = std::nullopt},
                  {.changed = sim::Changed::kYes});
    }
    while (requests_ && requests_seen_ < requests_->size()) {
        const checkers::AdminRequest& asked = (*requests_)[requests_seen_++];
        if (asked.kind == checkers::AdminRequest::Kind::kDeleteTopic)
            being_deleted_.insert(asked.name);
    }
    for (auto it = topics_.begin(); it != topics_.end();) {
        const auto& [name, topic] = *it;
        if (image.topics.find(topic.id) || being_deleted_.erase(name) == 0) {
            ++it;
            continue;
        }
        by_->emit(model::TopicDeleted{controller, epoch_, kNotSeen, name, to_string(topic.id)},
                  {.changed = sim::Changed::kYes});
        it = topics_.erase(it);
    }
    for (const auto& [name, id] : image.topics.ids_by_name()) {
        const model::metadata::TopicImage& topic = *image.topics.find(id);
        for (std::int32_t i = 0; i < std::ssize(topic.partitions); ++i) emit_partition(topic, i);
        topics_.insert_or_assign(name, topic);
    }
    before_ = image;
}

void ViewEvents::emit_controller() {
    const model::NodeConfig* active = nullptr;
    for (const model::NodeConfig& node : plan_.cluster.nodes) {
        if (node.id == cluster_.active_controller()) active = &node;
    }
    if (active == controller_) return;
    const sim::About about{.changed = sim::Changed::kYes};
    if (controller_) {
        by_->emit(model::ControllerResigned{controller_->id.value(), epoch_, kNotSeen, kNotSeen},
                  about);
    }
    controller_ = active;
    if (!active) return;
    by_ = cluster_.process(active->name()).incarnation();
    by_->emit(model::ControllerActivated{active->id.value(), ++epoch_, kNotSeen, 0}, about);
}

void ViewEvents::emit_partition(const model::metadata::TopicImage& topic, std::int32_t index) {
    using model::metadata::contains;
    using model::metadata::to_wire;
    const model::metadata::PartitionRegistration& now = *topic.partition(index);
    const auto known = topics_.find(topic.name);
    const auto* old = known == topics_.end() ? nullptr : known->second.partition(index);
    if (old && *old == now && known->second.id == topic.id) return;
    // While the only member of the ISR is down, there may be no broker to ask. Its return then
    // shows only in the leader epoch.
    const bool has_returned = old && now.isr.size() == 1 && old->isr == now.isr &&
                              old->replicas == now.replicas && old->leader_epoch < now.leader_epoch;
    const bool is_elected = now.leader && (!old || old->leader != now.leader || has_returned);
    // The election looks unclean if the new leader was in neither the ISR nor the ELR at the last
    // poll. But a replica can also join the ISR and be elected cleanly between two polls. Such a
    // leader is normally not alone in the ISR, so we require an ISR of size 1.
    //
    // A reassignment that has just finished can also leave a clean leader alone in the ISR, so we
    // exclude reassignments. The replica lists are compared too, because the controller can report
    // the end of a reassignment before the brokers do.
    const bool is_unclean = is_elected && old && now.isr.size() == 1 &&
                            !contains(old->isr, *now.leader) && !contains(old->elr, *now.leader) &&
                            !old->is_reassigning() && old->replicas == now.replicas;
    const std::int32_t epoch = now.leader_epoch.value();
    const sim::NameId name = by_->process().simulation().trace().intern(
        to_string(model::TopicPartition{topic.name, index}));
    by_->emit(
        model::PartitionChanged{
            .controller = controller_->id.value(),
            .epoch = epoch_,
            .offset = kNotSeen,
            .topic = topic.name,
            .topic_id = to_string(topic.id),
            .partition = index,
            .reason = kPolled,
            .leader = now.leader ? std::optional(now.leader->value()) : std::nullopt,
            .leader_epoch = epoch,
            .partition_epoch = kNotSeen,
            .replicas = to_wire(now.replicas),
            .isr = to_wire(now.isr),
            .isr_broker_epochs = std::vector<std::int64_t>(now.isr.size(), kNotSeen),
            .elr = to_wire(now.elr),
            .last_known_elr = {},
            .adding = to_wire(now.adding),
            .removing = to_wire(now.removing),
            .min_isr = min_isr_of(topic.name),
            .leader_elected = is_elected,
            .unclean = is_unclean,
            .recovering = false},
        {.changed = sim::Changed::kYes, .subjects = {{"leader_epoch", name, epoch, epoch + 1}}});
}

std::int32_t ViewEvents::min_isr_of(const std::string& topic) const {
    for (const TopicPlan& each : topics_ever(plan_.topics, plan_.faults)) {
        const auto own = each.config.find("min.insync.replicas");
        if (each.name == topic && own != each.config.end()) return std::atoi(own->second.c_str());
    }
    const model::config::BrokerConfig config = *model::config_of(plan_.cluster, *controller_);
    return topic == model::metadata::kTransactionsTopic ? config.transaction_state_log_min_isr
                                                        : config.min_insync_replicas;
}

}  // namespace assize::scenarios::real
