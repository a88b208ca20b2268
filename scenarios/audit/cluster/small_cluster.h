#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "scenarios/audit/audit_result.h"
#include "scenarios/audit/deployment.h"
#include "scenarios/plan/format/file_error.h"
#include "scenarios/plan/scenario.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

/// The reduced cluster that the audit simulates instead of the user's deployment. It has a few
/// brokers in the same racks, one topic for each group of similar topics, and clients with the
/// user's settings.
struct SmallCluster {
    /// The scenario, which has no faults yet. Each topic has one producer for each producer of the
    /// deployment, and one consumer group for each consumer of the deployment.
    Scenario scenario;
    std::string file;  // The text of `scenario` as a commented scenario file.
    /// The groups of similar topics. TopicGroup::simulated names a topic of `scenario` or an
    /// internal topic.
    std::vector<TopicGroup> groups = {};
    /// The simulated nodes without a volume, such as "broker-1", and the events that erase them.
    std::map<std::string, ErasedBy> without_volume = {};
    /// The topics that belong to no simulated group, least safe first.
    std::vector<std::string> topics_left_out = {};
    /// Notes on what was assumed or ignored in building this cluster, most important first. The
    /// report shows them in addition to the notes in the Deployment.
    std::vector<Note> assumed = {};
    std::vector<Note> ignored = {};
    std::optional<Orchestration> containers = std::nullopt;  // The weakest values of any broker.
    std::set<model::config::Scope> given_clients = {};  // The kinds of clients in the deployment.
    bool is_in_cloud = false;                           // True for Kubernetes and Amazon MSK.
    KafkaVersion release = {};
    /// True if the cluster follows the usual advice. Each simulated topic has at least three
    /// replicas, a minimum ISR of at least two and no unclean elections. Each node has a volume,
    /// and each producer has acks=all.
    bool has_safe_settings = true;
    /// One topic of each group that has three or more replicas and allows unclean elections. The
    /// empty name stands for new topics.
    std::vector<std::string> unclean_topics = {};
    bool has_single_replica = false;  // True if a simulated topic has only one replica.
    bool has_assumed_racks = false;
    std::set<std::string> spring_groups = {};  // The groups whose members are Spring listeners.
    std::shared_ptr<const AuditedOperation> operation = nullptr;  // See AuditResult.
    bool skips_operation = false;  // True if the rows of the operation have only their faults.
};

/// Builds the small cluster that represents a deployment.
/// Fails: Kafka would reject a value or a combination of values.
sim::Result<SmallCluster, std::vector<FileError>> small_cluster_of(const Deployment& deployment);

}  // namespace assize::scenarios::audit
