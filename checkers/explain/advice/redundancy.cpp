// The candidates among the replicas of a partition, the voters of a quorum and the members of a
// group.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/explain/advice/candidates.h"
#include "checkers/explain/advice/fixes.h"
#include "checkers/properties/rejections.h"
#include "sim/numbers.h"

namespace assize::checkers {

namespace {

/// With so many replicas, a partition survives the loss of one broker and still accepts writes.
constexpr std::int64_t kUsualReplicas = 3;

std::string where_of(const TopicSetup& topic) {
    return topic.name.starts_with("__") ? "brokers" : "topic " + topic.name;
}

std::string key_of_replicas(std::string_view topic) {
    if (topic == "__consumer_offsets") return "offsets.topic.replication.factor";
    return topic == "__transaction_state" ? "transaction.state.log.replication.factor"
                                          : "replication.factor";
}

void add_replicas(const TopicSetup& topic, std::int64_t wanted, Candidates& found) {
    if (topic.replication_factor >= wanted) return;
    const bool is_for_loss = found.has(prevents::kLoss);
    found.advise({is_for_loss ? std::string(to_string(Property::kAckedSurvives)) : "",
                  where_of(topic), key_of_replicas(topic.name),
                  std::to_string(topic.replication_factor), std::to_string(wanted)});
}

void add_members(const std::string& group, std::int64_t factor, Candidates& found) {
    std::int64_t members = 0, partitions = 2;
    for (const ConsumerSetup* each : found.consumers()) {
        if (!each->membership || each->membership->group != group) continue;
        members += 1;
        for (const std::string& topic : each->topics)
            partitions = std::max(partitions, std::ssize(found.setup.partitions_of(topic)));
    }
    // A member beyond the partitions of a topic is idle, until it takes over.
    const std::int64_t wanted = std::min(members * factor, partitions);
    if (wanted > members) found.advise("group " + group, change::kMembers, members, wanted);
}

void add_for_group(const Outage& outage, Candidates& found) {
    // Another member would seem to prevent duplicates if it takes the partitions from the target.
    if (found.main.kind <= Impact::kReordered) return;
    for (const ConsumerSetup* each : found.consumers()) {
        const bool is_dynamic =
            found.setup.value_of(KeyOwner::kConsumer, each->name, "group.instance.id").empty();
        if (each->membership && each->membership->group == outage.subject && is_dynamic)
            found.advise({"", each->name, "group.instance.id", "", each->name});
    }
    add_members(outage.subject, 2, found);
}

void add_for_outage(const Outage& outage, Candidates& found) {
    using enum OutageKind;
    const RunConfig& setup = found.setup;
    if (outage.kind == kDeadMember) add_for_group(outage, found);
    if (outage.kind == kNoController) {
        const std::int64_t voters = std::ssize(found.run.voters());
        if (voters < 5)
            found.advise("cluster",
                         setup.has_zookeeper() ? "zookeeper.connect" : "controller.quorum.voters",
                         voters, voters < 3 ? 3 : 5);
        return;
    }
    const TopicSetup* topic = setup.topic(
        outage.kind == kNoGroupCoordinator                        ? "__consumer_offsets"
        : outage.kind == kNoTransactionCoordinator                ? "__transaction_state"
        : outage.kind == kNoLeader || outage.kind == kBelowMinIsr ? topic_of(outage.subject)
                                                                  : "");
    if (!topic) return;
    const std::int64_t minimum = topic->min_insync_replicas;
    if (!outage.setting.empty() && minimum > 2)
        found.advise(where_of(*topic), outage.setting, minimum, 2);
    if (!outage.setting.empty() && minimum == 2)
        found.probe(where_of(*topic), outage.setting, 2, 1);
    const std::int64_t enough = std::ssize(outage.processes) + std::min<std::int64_t>(minimum, 2);
    add_replicas(*topic, std::clamp<std::int64_t>(enough, kUsualReplicas, 5), found);
}

/// An internal topic cannot be created with more replicas than there are brokers.
void add_fewer_replicas(const char* topic, const char* key, Candidates& found) {
    const auto running = std::ranges::count_if(found.setup.nodes, [&](const NodeSetup& node) {
        return node.is_broker && found.run.is_running(node.id);
    });
    const std::string value = found.setup.value_of(KeyOwner::kBrokers, "", key);
    const std::int64_t present = sim::parse_number<std::int64_t>(value).value_or(0);
    if (0 < running && running < present && why_topic_is_missing(topic, found.run))
        found.advise("brokers", key, present, running);
}

/// Returns replicas that are on running brokers, and in different racks as far as possible.
LossOracle::Brokers better_place(const LossOracle::Brokers& present, const Candidates& found) {
    const auto runs = [&](std::int32_t broker) { return found.run.is_running(broker); };
    LossOracle::Brokers chosen;
    std::set<std::string> racks;
    // The first two rounds take only new racks, and the even rounds only present replicas.
    for (int round = 0; round < 4; ++round) {
        for (const NodeSetup& node : found.setup.nodes) {
            if (!node.is_broker || !runs(node.id) || chosen.size() == present.size() ||
                (round % 2 == 0 && !present.contains(node.id)))
                continue;
            if (racks.insert(node.rack).second || round >= 2) chosen.insert(node.id);
        }
    }
    return chosen.size() == present.size() ? chosen : present;
}

void add_moves(Candidates& found) {
    const auto topics = found.topics();
    for (const std::string& partition : found.run.partitions()) {
        const auto* state = found.run.losses().in_force(partition);
        if (!state || !sim::contains(topics, found.setup.topic(topic_of(partition)))) continue;
        const LossOracle::Brokers& present = state->replicas;
        const LossOracle::Brokers better = better_place(present, found);
        found.advise(
            {.property = "",
             .where = fmt::format("topic {}", topic_of(partition)),
             .key = std::string(change::kReplicas),
             .present = fmt::format("[{}]", fmt::join(present, ", ")),
             .proposed = fmt::format("[{}]", fmt::join(better, ", ")),
             .replicas = {{present.begin(), present.end()}, {better.begin(), better.end()}}});
    }
}

}  // namespace

void add_redundancy(Candidates& candidates) {
    using namespace prevents;
    const Verdict& verdict = candidates.verdict;
    if (candidates.has(kLoss | kNoRecovery | kOutages)) add_moves(candidates);
    for (const TopicSetup* each : candidates.topics()) {
        if (candidates.has(kLoss | kNoRecovery)) add_replicas(*each, kUsualReplicas, candidates);
    }
    const TopicSetup* offsets = candidates.setup.topic("__consumer_offsets");
    if (offsets && !verdict.groups.empty() && candidates.has(kDuplicates | kSkips))
        add_replicas(*offsets, kUsualReplicas, candidates);
    add_fewer_replicas("__consumer_offsets", "offsets.topic.replication.factor", candidates);
    for (const char* key :
         {"transaction.state.log.replication.factor", "transaction.state.log.min.isr"})
        add_fewer_replicas("__transaction_state", key, candidates);
    for (const Outage& each : verdict.run_impact.cluster_outages) {
        if (each.length() > sim::Duration::seconds(1) && candidates.takes_part(each.longest))
            add_for_outage(each, candidates);
    }
    // A further member can dodge a fault, but only against retention does its speed save records.
    if (candidates.main.kind <= Impact::kReordered && verdict.run_impact.deleted_unread.empty())
        return;
    for (const Lead& lead : leads_of(verdict)) {
        if (lead.kind == Lead::Kind::kLag) add_members(lead.reader->reader, 4, candidates);
    }
}

}  // namespace assize::checkers
