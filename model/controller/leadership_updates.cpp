#include "model/controller/leadership_updates.h"

#include <algorithm>

namespace assize::model::controller {

using metadata::contains;

ElectionRules election_rules(const ClusterView& view, const TopicImage& topic) {
    const config::TopicConfig config = metadata::topic_config(view.image, topic.name, view.config);
    return {.min_isr = config.min_insync_replicas,
            .unclean = config.unclean_leader_election_enable};
}

namespace {

/// Cache of the rules of the last topic: partitions are visited topic by topic.
class RulesByTopic {
public:
    explicit RulesByTopic(const ClusterView& view) : view_(view) {}

    const ElectionRules& of(const TopicImage& topic) {
        if (!rules_ || id_ != topic.id) rules_ = election_rules(view_, topic);
        id_ = topic.id;
        return *rules_;
    }

private:
    const ClusterView& view_;
    Uuid id_;
    std::optional<ElectionRules> rules_;
};

/// A broker event that requires other leaders and in-sync replicas.
struct BrokerChange {
    std::optional<BrokerId> leaving = std::nullopt;  // Leaves all ISRs and leaderships.
    std::optional<BrokerId> coming = std::nullopt;   // Can lead, though fenced in the image.
    std::optional<BrokerId> unclean_shutdown = std::nullopt;  // Leaves ISRs and ELRs.
};

/// Adds a record if the partition changes.
void add_leader_and_isr_update(const ClusterView& view, const BrokerChange& change,
                               const PartitionRef& partition, const ElectionRules& rules,
                               std::vector<MetadataRecord>& records) {
    const auto leaving = change.unclean_shutdown ? change.unclean_shutdown : change.leaving;
    PartitionChangeBuilder builder(
        view, partition, Liveness{.image = view.image, .leaving = leaving, .coming = change.coming},
        rules.min_isr);
    if (rules.unclean) builder.election = Election::kUnclean;
    if (leaving) builder.isr = metadata::without(builder.isr, *leaving);
    if (change.unclean_shutdown) builder.unclean_shutdown = {*change.unclean_shutdown};
    if (auto record = builder.build()) records.push_back(std::move(*record));
}

/// Adds a record for each changed partition for which `concerns(partition)` is true.
/// Source: ReplicationControlManager.generateLeaderAndIsrUpdates.
template <class Concerns>
void add_leader_and_isr_updates(const ClusterView& view, const BrokerChange& change,
                                Concerns concerns, std::vector<MetadataRecord>& records) {
    RulesByTopic rules(view);
    for_each_partition(view.image, [&](const PartitionRef& partition) {
        if (!concerns(partition.registration)) return;
        add_leader_and_isr_update(view, change, partition, rules.of(partition.topic), records);
    });
}

}  // namespace

void add_updates_for_leaving(const ClusterView& view, BrokerId broker,
                             std::vector<MetadataRecord>& records) {
    add_leader_and_isr_updates(
        view, {.leaving = broker},
        [&](const PartitionRegistration& partition) { return contains(partition.isr, broker); },
        records);
}

void add_updates_for_coming(const ClusterView& view, BrokerId broker,
                            std::vector<MetadataRecord>& records) {
    add_leader_and_isr_updates(
        view, {.coming = broker},
        [&](const PartitionRegistration& partition) { return !partition.leader; }, records);
}

void add_updates_for_unclean_shutdown(const ClusterView& view, BrokerId broker,
                                      std::vector<MetadataRecord>& records) {
    add_leader_and_isr_updates(
        view, {.unclean_shutdown = broker},
        [&](const PartitionRegistration& partition) {
            return contains(partition.isr, broker) || contains(partition.elr, broker);
        },
        records);
}

void add_updates_for_failed_directories(const ClusterView& view, BrokerId broker,
                                        const std::vector<Uuid>& failed,
                                        std::vector<MetadataRecord>& records) {
    add_leader_and_isr_updates(
        view, {.leaving = broker},
        [&](const PartitionRegistration& partition) {
            return contains(partition.isr, broker) &&
                   std::find(failed.begin(), failed.end(), partition.directory_of(broker)) !=
                       failed.end();
        },
        records);
}

void add_update_for_offline_replica(const ClusterView& view, BrokerId broker,
                                    const PartitionRef& partition,
                                    std::vector<MetadataRecord>& records) {
    add_leader_and_isr_update(view, {.leaving = broker}, partition,
                              election_rules(view, partition.topic), records);
}

bool leads_partitions(const MetadataImage& image, BrokerId broker) {
    bool leads = false;
    for_each_partition(image, [&](const PartitionRef& partition) {
        leads |= partition.registration.leader == broker;
    });
    return leads;
}

namespace {

PartitionChangeBuilder builder_for_election(const ClusterView& view, const PartitionRef& partition,
                                            Election election) {
    PartitionChangeBuilder builder(view, partition, Liveness{.image = view.image},
                                   election_rules(view, partition.topic).min_isr);
    builder.election = election;
    return builder;
}

bool has_preferred_leader(const PartitionRegistration& partition) {
    return partition.leader && partition.leader == partition.replicas.front();
}

}  // namespace

Decision<wire::PartitionChangeRecord> elect_leader(const ClusterView& view,
                                                   const PartitionRef& partition,
                                                   ElectionType type) {
    const bool preferred = type == ElectionType::kPreferred;
    if (preferred ? has_preferred_leader(partition.registration)
                  : partition.registration.leader.has_value()) {
        return reject(ErrorCode::kElectionNotNeeded, "Leader election not needed.");
    }
    auto record =
        builder_for_election(view, partition, preferred ? Election::kPreferred : Election::kUnclean)
            .build();
    if (record) return std::move(*record);
    if (preferred) {
        return reject(ErrorCode::kPreferredLeaderNotAvailable,
                      "The preferred leader was not available.");
    }
    return reject(ErrorCode::kEligibleLeadersNotAvailable, "No eligible leaders were found.");
}

std::vector<MetadataRecord> balance_leaders(const ClusterView& view) {
    std::vector<MetadataRecord> records;
    for_each_partition(view.image, [&](const PartitionRef& partition) {
        if (has_preferred_leader(partition.registration)) return;
        auto record = builder_for_election(view, partition, Election::kPreferred).build();
        if (record) records.push_back(std::move(*record));
    });
    return records;
}

std::vector<MetadataRecord> elect_where_leaderless(const ClusterView& view) {
    std::vector<MetadataRecord> records;
    for_each_partition(view.image, [&](const PartitionRef& partition) {
        if (partition.registration.leader || !election_rules(view, partition.topic).unclean) return;
        auto record = elect_leader(view, partition, ElectionType::kUnclean);
        if (record) records.push_back(std::move(*record));
    });
    return records;
}

}  // namespace assize::model::controller
