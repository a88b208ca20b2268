#include <algorithm>
#include <cstdlib>
#include <string>

#include "checkers/explain/advice/changes.h"
#include "checkers/properties/refusals.h"

namespace assize::checkers::changes_of_cluster {

namespace {

/// Returns true if a group or pipeline repeated or skipped records for a cause of that kind.
bool has_group_cause(const Situation& run, std::string_view kind) {
    const auto has_it = [&](const auto& each) {
        return std::ranges::count(each.causes, kind, &GroupCause::kind) > 0;
    };
    return std::ranges::any_of(run.verdict.groups, has_it) ||
           std::ranges::any_of(run.verdict.pipelines, has_it);
}

}  // namespace

std::vector<Change> fewer_internal_replicas(const Situation& run) {
    const char* topic =
        run.key.starts_with("offsets.") ? "__consumer_offsets" : "__transaction_state";
    const auto running = std::ranges::count_if(run.setup.nodes, [&](const NodeSetup& node) {
        return node.is_broker && run.state.is_running(node.id);
    });
    const std::string present = run.setup.value_of(KeyOwner::kBrokers, "", run.key);
    if (!why_topic_is_missing(topic, run.state) || running == 0 ||
        std::atoll(present.c_str()) <= running)
        return {};
    return {{"brokers", present, std::to_string(running)}};
}

std::vector<Change> more_offsets_replicas(const Situation& run) {
    const TopicSetup* topic = run.setup.topic("__consumer_offsets");
    if (!topic || topic->replication_factor >= 3 || !has_group_cause(run, "offset_lost")) return {};
    return {{"brokers", std::to_string(topic->replication_factor), "3"}};
}

std::vector<Change> flush_offsets(const Situation& run) {
    const TopicSetup* topic = run.setup.topic("__consumer_offsets");
    const auto took_offsets = [&](const Loss& loss) {
        return loss.partition.starts_with("__consumer_offsets-") && is_by_power_loss(run, loss);
    };
    if (!topic || topic->flush_messages == 1 || !has_group_cause(run, "offset_lost") ||
        std::ranges::none_of(run.state.losses().losses(), took_offsets))
        return {};
    return {{"brokers",
             topic->flush_messages ? std::to_string(*topic->flush_messages) : "unlimited", "1"}};
}

std::vector<Change> producer_id_expiration(const Situation& run) {
    constexpr std::int64_t kDefaultMs = 86'400'000;
    if (std::ranges::count(run.verdict.caveats(), "producer-id-expired", &CaveatInfo::id) == 0)
        return {};
    const std::string present = run.setup.value_of(KeyOwner::kBrokers, "", run.key);
    if (present.empty() || std::atoll(present.c_str()) >= kDefaultMs) return {};
    return {{"brokers", present, std::to_string(kDefaultMs)}};
}

std::vector<Change> offsets_retention(const Situation& run) {
    constexpr std::int64_t kDefaultMinutes = 10'080;
    if (!has_group_cause(run, "offset_expired")) return {};
    const std::int64_t present = run.setup.cluster.offsets_retention / sim::Duration::seconds(60);
    return {{"brokers", std::to_string(present),
             std::to_string(std::max(kDefaultMinutes, 2 * present))}};
}

std::vector<Change> heartbeat_interval(const Situation& run) {
    constexpr sim::Duration kDefault = sim::Duration::seconds(2);
    constexpr std::int64_t kHeartbeatsPerSession = 4;
    const ClusterSetup& cluster = run.setup.cluster;
    const sim::Duration proposed =
        std::min(kDefault, cluster.session_timeout / kHeartbeatsPerSession);
    if (run.setup.has_zookeeper() || cluster.heartbeat_interval <= proposed) return {};
    return {{"brokers", in_milliseconds(cluster.heartbeat_interval), in_milliseconds(proposed)}};
}

/// With them, replicas that left an ISR below min.insync.replicas may still lead (KIP-966).
std::vector<Change> eligible_leader_replicas(const Situation& run) {
    const auto is_of_election = [](const Loss& loss) {
        return loss.cause == Loss::Cause::kAllLost || loss.cause == Loss::Cause::kUncleanElection;
    };
    if (run.setup.elr || run.setup.has_zookeeper() ||
        std::ranges::none_of(run.state.losses().losses(), is_of_election))
        return {};
    return {{"cluster", "0", "1"}};
}

std::vector<Change> transaction_version(const Situation& run) {
    const auto is_fixed_by_it = [&](const CaveatInfo* each) {
        return each->workaround.find(run.key) != std::string_view::npos;
    };
    if (run.setup.transaction_version >= 2 || run.setup.has_zookeeper() ||
        std::ranges::none_of(run.verdict.caveats(), is_fixed_by_it))
        return {};
    return {{"cluster", std::to_string(run.setup.transaction_version), "2"}};
}

std::vector<Change> transaction_verification(const Situation& run) {
    if (run.setup.verifies_transactions || run.setup.transaction_version >= 2) return {};
    if (std::ranges::count(run.verdict.run_impact.impacts, to_string(Property::kTransactionsClose),
                           &ImpactTotal::property) == 0)
        return {};
    return {{"brokers", "false", "true"}};
}

}  // namespace assize::checkers::changes_of_cluster
