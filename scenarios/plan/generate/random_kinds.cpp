#include "scenarios/plan/generate/random_kinds.h"

#include <algorithm>
#include <array>
#include <utility>

#include "model/wire/api_key.h"
#include "scenarios/plan/target_text.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::format {

namespace {

using sim::Chance;
using sim::Duration;
using sim::operator""_ms;

Target peers_of_role(const TargetText& role, const Scenario& scenario) {
    return role.kind == TargetText::Kind::kZooKeepers ? "brokers" : target_of_voters(scenario);
}

bool is_rack_or_list(const Target& target) {
    const auto text = parse_target(target);
    return !text || text->kind == TargetText::Kind::kRack;
}

// Returns the hosts from which a network fault separates the target: all nodes, and all racks other
// than the target. The result may include the target's own hosts. That is harmless, because the
// fault removes these hosts from the result later.
std::vector<Target> nodes_and_other_racks(const RandomScene& scene) {
    std::vector<Target> others{"nodes"};
    for (const std::string& rack : names_of_racks(scene.scenario)) {
        if (Target one = "rack(" + rack + ")"; one != scene.target)
            others.push_back(std::move(one));
    }
    return others;
}

// Returns some or all of the nodes other than the target. If the target is the only node, returns
// the clients instead.
std::vector<Target> others_of(const RandomScene& scene) {
    if (is_rack_or_list(scene.target)) return nodes_and_other_racks(scene);
    const auto target = parse_target(scene.target);
    if (target->kind == TargetText::Kind::kNthLeader) return {"nodes"};
    if (target->kind == TargetText::Kind::kLeader) {
        return {"followers(" + to_string(*target->partition) + ")"};
    }
    if (target->kind != TargetText::Kind::kName) return {peers_of_role(*target, scene.scenario)};
    std::vector<Target> others = names_of_nodes(scene.scenario);
    std::erase(others, scene.target);
    if (others.empty()) return {"clients"};
    if (scene.random.happens(Chance::percent(50))) return others;
    std::vector<Target> some;
    for (const Target& each : others) {
        if (scene.random.happens(Chance::percent(50))) some.push_back(each);
    }
    return some.empty() ? std::vector<Target>{others[scene.random.below(others.size())]} : some;
}

template <class A>
FaultAction one_target(RandomScene& scene) {
    return A{.target = scene.target};
}

// Draws a fault that expires a ZooKeeper session. Only brokers have such sessions. If the target is
// not a broker, the fault hits the broker that is the controller instead.
FaultAction expire_session(RandomScene& scene) {
    if (is_rack_or_list(scene.target)) return fault::ExpireSession{scene.target};
    const TargetText target = *parse_target(scene.target);
    const bool is_broker = target.partition || target.kind == TargetText::Kind::kCoordinator ||
                           target.kind == TargetText::Kind::kBrokers ||
                           parse_node_name(scene.target);
    return fault::ExpireSession{is_broker ? scene.target : "controller"};
}

FaultAction delay_inside_node(RandomScene& scene) {
    const auto is_compacted = [](const TopicPlan& topic) {
        const auto policy = topic.config.find("cleanup.policy");
        return policy != topic.config.end() && policy->second.find("compact") != std::string::npos;
    };
    const Scenario& scenario = scene.scenario;
    const auto points = delay_points_of(
        scenario.cluster, {.compaction = std::ranges::any_of(scenario.topics, is_compacted),
                           .groups = !names_of_groups(scenario).empty(),
                           .transactions = !names_of_transactional_ids(scenario).empty()});
    fault::Delay delay{.target = scene.target, .point = points[scene.random.below(points.size())]};
    // Short delays change the order of steps. Long delays last longer than elections and timeouts.
    const bool is_short = scene.random.happens(Chance::percent(50));
    delay.by = scene.random.between(10, is_short ? 100 : 3000) * 1_ms;
    return delay;
}

// --- Network

// Splits the nodes into two groups. The first group contains the target and about half of the other
// nodes.
FaultAction split(RandomScene& scene) {
    if (is_rack_or_list(scene.target)) {
        return fault::Partition{.groups = {parts_of(scene.target), nodes_and_other_racks(scene)}};
    }
    std::vector<Target> first;
    std::vector<Target> second;
    for (const std::string& node : names_of_nodes(scene.scenario)) {
        const bool with_target = node == scene.target || scene.random.happens(Chance::percent(50));
        (with_target ? first : second).push_back(node);
    }
    if (first.empty()) std::swap(first, second);
    if (second.empty() && first.size() == 1) second = {"clients"};
    if (second.empty()) {
        second.push_back(first.back());
        first.pop_back();
    }
    return fault::Partition{.groups = {std::move(first), std::move(second)}};
}

template <class A>
FaultAction two_sides(RandomScene& scene) {
    return A{.from = parts_of(scene.target), .to = others_of(scene)};
}
FaultAction cut(RandomScene& scene) {
    return fault::Cut{.from = parts_of(scene.target),
                      .to = others_of(scene),
                      .one_way = scene.random.happens(Chance::percent(25))};
}
FaultAction slow_link(RandomScene& scene) {
    return fault::SlowLink{.from = parts_of(scene.target),
                           .to = others_of(scene),
                           .by = scene.random.between(10, 500) * 1_ms};
}
FaultAction corrupt(RandomScene& scene) {
    return fault::Corrupt{.from = parts_of(scene.target),
                          .to = others_of(scene),
                          .per_mille = static_cast<std::int32_t>(scene.random.between(1, 50))};
}

// Returns the APIs of this scenario whose loss or delay matters most.
std::vector<std::string> main_apis_of(const Scenario& scenario) {
    std::vector<std::string> apis{"Produce",        "Fetch",           "Metadata",
                                  "AlterPartition", "BrokerHeartbeat", "ListOffsets"};
    if (scenario.cluster.has_zookeeper()) {
        std::erase(apis, "BrokerHeartbeat");
        apis.insert(apis.end(), {"LeaderAndIsr", "UpdateMetadata", "StopReplica",
                                 "ControlledShutdown", "ZooKeeper", "ZooKeeper.multi", "Zab"});
    }
    if (!names_of_groups(scenario).empty()) {
        apis.insert(apis.end(), {"JoinGroup", "SyncGroup", "Heartbeat", "OffsetCommit",
                                 "OffsetFetch", "FindCoordinator"});
    }
    if (std::ranges::any_of(scenario.consumers,
                            [](const auto& each) { return has_consumer_protocol(each); })) {
        apis.emplace_back("ConsumerGroupHeartbeat");
    }
    if (!names_of_transactional_ids(scenario).empty()) {
        apis.insert(apis.end(), {"InitProducerId", "AddPartitionsToTxn", "TxnOffsetCommit",
                                 "EndTxn", "WriteTxnMarkers"});
    }
    return apis;
}

fault::Message message_among(const std::vector<std::string>& apis, RandomScene& scene) {
    using M = fault::Message;
    M message{.api = apis[scene.random.below(apis.size())]};
    if (scene.random.happens(Chance::percent(50))) message.side = M::Side::kResponse;
    if (scene.random.happens(Chance::percent(80))) message.nth = 1 + scene.random.below(5);
    if (scene.random.happens(Chance::percent(50))) {
        message.fate = M::Fate::kDelay;
        message.by = scene.random.between(10, 4000) * 1_ms;
    }
    return message;
}
FaultAction message(RandomScene& scene) {
    return message_among(main_apis_of(scene.scenario), scene);
}
FaultAction any_message(RandomScene& scene) {
    const std::vector<std::string> apis = apis_of(scene.scenario);
    fault::Message drawn = message_among(apis, scene);
    // If the API is rarely sent, select its first message. The fault would usually end before a
    // second message is sent.
    if (drawn.nth && std::ranges::count(apis, drawn.api) < kOftenSent) drawn.nth = 1;
    return drawn;
}

// --- Disks

FaultAction with_disk_fault(const RandomScene& scene, sim::DiskOperation operation,
                            sim::DiskFaultEffect effect,
                            sim::FaultTiming when = sim::FaultTiming::always()) {
    return fault::Disk{
        .target = scene.target,
        .fault = {.path = "*", .operation = operation, .when = when, .effect = std::move(effect)}};
}

FaultAction slow_disk(RandomScene& scene) {
    const bool writes = scene.random.happens(Chance::percent(50));
    const Duration by = scene.random.between(10, 500) * 1_ms;
    return with_disk_fault(scene, writes ? sim::DiskOperation::kWrite : sim::DiskOperation::kSync,
                           sim::disk_fault::Slow{by});
}
FaultAction failing_disk(RandomScene& scene) {
    constexpr std::array kOperations{sim::DiskOperation::kRead, sim::DiskOperation::kWrite,
                                     sim::DiskOperation::kSync, sim::DiskOperation::kOpen};
    const auto operation = kOperations[scene.random.below(kOperations.size())];
    return with_disk_fault(scene, operation, sim::disk_fault::Fails{},
                           sim::FaultTiming::nth(1 + scene.random.below(20)));
}
// Draws a fault in which syncs lose data, with or without reporting an error.
FaultAction lying_disk(RandomScene& scene) {
    if (scene.random.happens(Chance::percent(30))) {
        return with_disk_fault(scene, sim::DiskOperation::kSync, sim::disk_fault::LosesPages{});
    }
    return with_disk_fault(scene, sim::DiskOperation::kSync, sim::disk_fault::Lies{});
}
FaultAction rot_log(RandomScene& scene) {
    return fault::RotLog{.target = scene.target, .partition = std::string(kRandomPartition)};
}

// --- Clocks

FaultAction clock_jump(RandomScene& scene) {
    const std::int64_t seconds = scene.random.between(1, 3600);
    const bool back = scene.random.happens(Chance::percent(50));
    return fault::ClockJump{.target = scene.target,
                            .by = Duration::seconds(back ? -seconds : seconds)};
}
FaultAction clock_drift(RandomScene& scene) {
    return fault::ClockDrift{.target = scene.target,
                             .parts_per_million = scene.random.between(-500, 500)};
}

// --- Administrative actions

const TopicPlan& any_topic(RandomScene& scene) {
    return scene.scenario.topics[scene.random.below(scene.scenario.topics.size())];
}

FaultAction reassign(RandomScene& scene) {
    const TopicPlan& topic = any_topic(scene);
    std::vector<std::int32_t> brokers;
    for (const std::string& name : names_of_brokers(scene.scenario)) {
        brokers.push_back(parse_node_name(name)->id);
    }
    for (std::size_t i = brokers.size(); i > 1; --i) {
        std::swap(brokers[i - 1], brokers[scene.random.below(i)]);
    }
    brokers.resize(std::min(brokers.size(), static_cast<std::size_t>(topic.replication_factor)));
    return fault::Reassign{.partition = std::string(kRandomPartition) + " of " + topic.name,
                           .replicas = std::move(brokers)};
}
FaultAction elect_leader(RandomScene&) {
    return fault::ElectLeader{.partition = std::string(kRandomPartition)};
}
FaultAction elect_any_leader(RandomScene&) {
    return fault::ElectLeader{.partition = std::string(kRandomPartition), .unclean = true};
}
FaultAction delete_records(RandomScene& scene) {
    const bool all = scene.random.happens(Chance::percent(50));
    return fault::DeleteRecords{.partition = std::string(kRandomPartition),
                                .before = all ? -1 : scene.random.between(1, 200)};
}

FaultAction add_partitions(RandomScene& scene) {
    const TopicPlan& topic = any_topic(scene);
    const auto more = static_cast<std::int32_t>(scene.random.between(1, 2));
    return fault::AddPartitions{.topic = topic.name,
                                .count = std::min(topic.partitions + more, kMaxPartitions)};
}
FaultAction alter_min_isr(RandomScene& scene) {
    const TopicPlan& topic = any_topic(scene);
    const std::int64_t minimum = scene.random.between(1, topic.replication_factor);
    return fault::AlterTopic{.topic = topic.name,
                             .config = {{"min.insync.replicas", std::to_string(minimum)}}};
}

constexpr std::array kRandomKinds = {
    RandomKind{.name = "crash", .draw = one_target<fault::Crash>},
    RandomKind{.name = "power_loss", .draw = one_target<fault::PowerLoss>},
    RandomKind{.name = "wipe", .draw = one_target<fault::Wipe>},
    RandomKind{.name = "pause", .draw = one_target<fault::Pause>},
    RandomKind{.name = "shut_down", .draw = one_target<fault::ShutDown>},
    RandomKind{.name = "expire_session", .draw = expire_session, .mode = ModeNeed::kZooKeeper},
    RandomKind{.name = "delay", .draw = delay_inside_node},
    RandomKind{.name = "cut", .draw = cut},
    RandomKind{.name = "partition", .draw = split},
    RandomKind{.name = "slow_link", .draw = slow_link},
    RandomKind{.name = "stall", .draw = two_sides<fault::Stall>},
    RandomKind{.name = "refuse", .draw = one_target<fault::Refuse>},
    RandomKind{.name = "reset", .draw = two_sides<fault::Reset>},
    RandomKind{.name = "corrupt", .draw = corrupt},
    RandomKind{.name = "message", .draw = message},
    RandomKind{.name = "any_message", .draw = any_message},
    RandomKind{.name = "disk", .draw = slow_disk},
    RandomKind{.name = "disk_full", .draw = one_target<fault::DiskFull>},
    RandomKind{.name = "disk_fails", .draw = failing_disk},
    RandomKind{.name = "disk_lies", .draw = lying_disk},
    RandomKind{.name = "rot_log", .draw = rot_log, .needs_topic = true},
    RandomKind{.name = "clock_jump", .draw = clock_jump},
    RandomKind{.name = "clock_drift", .draw = clock_drift},
    RandomKind{.name = "reassign", .draw = reassign, .needs_topic = true},
    RandomKind{.name = "elect_leader", .draw = elect_leader, .needs_topic = true},
    RandomKind{.name = "elect_any_leader", .draw = elect_any_leader, .needs_topic = true},
    RandomKind{.name = "delete_records", .draw = delete_records, .needs_topic = true},
    RandomKind{.name = "add_partitions", .draw = add_partitions, .needs_topic = true},
    RandomKind{.name = "alter_topic", .draw = alter_min_isr, .needs_topic = true},
};

// --- The APIs that the processes of a scenario send

bool has_fault_kind(const Scenario& scenario, std::string_view kind) {
    const auto draws_it = [&](const RandomFaults& each) { return sim::contains(each.kinds, kind); };
    const auto is_it = [&](const FaultPlan& each) { return name_of(each.action) == kind; };
    return std::ranges::any_of(scenario.random_faults, draws_it) ||
           std::ranges::any_of(scenario.faults, is_it);
}

/// Returns true if any group member uses the given protocol. `is_new_protocol` selects the KIP-848
/// protocol if true, and the classic protocol if false.
bool has_member_with(const Scenario& scenario, bool is_new_protocol) {
    const auto in_group = [&](const ConsumerScenario& each) {
        return each.group && has_consumer_protocol(each.config) == is_new_protocol;
    };
    const auto in_pipeline = [&](const PipelinePlan& each) {
        return has_consumer_protocol(each.consumer_config) == is_new_protocol;
    };
    return std::ranges::any_of(scenario.consumers, in_group) ||
           std::ranges::any_of(scenario.pipelines, in_pipeline);
}

/// Returns the weight of an API in random choices. The weight is 0 if no process sends the API, 1
/// if the API is sent only occasionally (for example after a fault), and kOftenSent otherwise.
int weight_of(model::wire::ApiKey api, const Scenario& scenario) {
    using enum model::wire::ApiKey;
    const bool has_kraft = !scenario.cluster.has_zookeeper();
    const bool has_quorum = has_kraft && names_of_voters(scenario).size() > 1;
    const bool has_groups = !names_of_groups(scenario).empty();
    const bool has_transactions = !names_of_transactional_ids(scenario).empty();
    switch (api) {
        case kProduce:
        case kFetch:
        case kMetadata: return kOftenSent;
        case kApiVersions:
        case kAlterPartition:
        case kListOffsets:
        case kOffsetForLeaderEpoch:
        case kInitProducerId: return 1;
        case kBrokerHeartbeat: return has_kraft * kOftenSent;
        case kBrokerRegistration:
        case kControllerRegistration: return has_kraft;
        case kVote:
        case kBeginQuorumEpoch:
        case kEndQuorumEpoch: return has_quorum;
        case kFetchSnapshot:
            return scenario.cluster.config.contains("metadata.max.retention.bytes");
        case kAssignReplicasToDirs:
            return has_kraft && scenario.cluster.config.contains("log.dirs");
        case kLeaderAndIsr:
        case kUpdateMetadata:
        case kStopReplica:
        case kControlledShutdown: return !has_kraft;
        case kSaslHandshake:
        case kSaslAuthenticate: return !scenario.security.empty();
        case kFindCoordinator: return has_groups || has_transactions;
        case kOffsetCommit: return has_groups * kOftenSent;
        case kOffsetFetch: return has_groups;
        case kHeartbeat: return has_member_with(scenario, false) * kOftenSent;
        case kJoinGroup:
        case kSyncGroup:
        case kLeaveGroup: return has_member_with(scenario, false);
        case kConsumerGroupHeartbeat: return has_member_with(scenario, true) * kOftenSent;
        case kAddPartitionsToTxn:
        case kEndTxn:
        case kWriteTxnMarkers: return has_transactions * kOftenSent;
        case kAllocateProducerIds: return has_transactions;
        case kAddOffsetsToTxn: return !scenario.pipelines.empty();
        case kTxnOffsetCommit: return !scenario.pipelines.empty() * kOftenSent;
        case kElectLeaders: return has_fault_kind(scenario, "elect_leader");
        case kAlterPartitionReassignments: return has_fault_kind(scenario, "reassign");
        case kEnvelope: return has_kraft && has_fault_kind(scenario, "reassign");
        case kCreatePartitions: return has_fault_kind(scenario, "add_partitions");
        case kIncrementalAlterConfigs: return has_fault_kind(scenario, "alter_topic");
        case kDeleteRecords: return has_fault_kind(scenario, "delete_records");
        case kCreateTopics:
        case kDeleteTopics: return has_fault_kind(scenario, "delete_topic");
        case kCreateAcls:
        case kDeleteAcls:
            return has_fault_kind(scenario, "grant") || has_fault_kind(scenario, "revoke");
        case kAlterUserScramCredentials: return has_fault_kind(scenario, "rotate_password");
        case kAlterClientQuotas: return has_fault_kind(scenario, "set_quota");
        default: return 0;
    }
}

}  // namespace

std::span<const RandomKind> random_kinds() {
    return kRandomKinds;
}

std::vector<model::DelayPoint> delay_points_of(const ClusterScenario& cluster, OptionalWork work) {
    using model::DelayPoint;
    const auto is_passed = [&](DelayPoint point) {
        switch (point) {
            case DelayPoint::kCleanerSwap: return work.compaction;
            case DelayPoint::kGroupEvent: return work.groups;
            case DelayPoint::kVerificationCallback:
            case DelayPoint::kMarkerSend: return work.transactions;
            case DelayPoint::kRebalanceCallback: return false;  // This point is in the clients.
            case DelayPoint::kCoordinatorLoad:
            case DelayPoint::kCoordinatorReplay:
            case DelayPoint::kCoordinatorUnload: return work.groups || work.transactions;
            default: return is_met(need_of(fault::Delay{.target = {}, .point = point}), cluster);
        }
    };
    std::vector<DelayPoint> points;
    for (std::size_t i = 0; i < model::kDelayPoints.size(); ++i) {
        if (is_passed(DelayPoint(i))) points.push_back(DelayPoint(i));
    }
    return points;
}

bool has_consumer_protocol(const model::config::Settings& config) {
    const auto protocol = config.find("group.protocol");
    return protocol != config.end() && protocol->second == "consumer";
}

std::vector<std::string> apis_of(const Scenario& scenario) {
    std::vector<std::string> apis;
    for (const model::wire::Api& api : model::wire::all_apis()) {
        if (!api.known) continue;
        apis.insert(apis.end(), static_cast<std::size_t>(weight_of(api.key, scenario)),
                    std::string(api.name));
    }
    if (!scenario.cluster.has_zookeeper()) return apis;
    apis.insert(apis.end(), kOftenSent, std::string(fault::kZooKeeperApi));
    apis.insert(apis.end(), {"ZooKeeper.multi", "ZooKeeper.notification", "ZooKeeper.getData"});
    if (scenario.cluster.zookeepers > 1) apis.insert(apis.end(), {"Zab", "Zab", "ZabElection"});
    return apis;
}

}  // namespace assize::scenarios::format
