#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <bit>
#include <optional>
#include <string>
#include <utility>

#include "checkers/core/witness.h"
#include "checkers/explain/advice/changes.h"
#include "checkers/explain/impact/impact_collector.h"
#include "checkers/properties/property.h"

namespace assize::checkers {

std::int64_t size_for(std::int64_t largest_value, std::int64_t limit) {
    constexpr std::int64_t kOverhead = 512;  // Of a batch with one record: key, headers, fields.
    const auto needed = static_cast<std::uint64_t>(std::max(largest_value + kOverhead, limit + 1));
    return static_cast<std::int64_t>(std::bit_ceil(needed));
}

bool is_by_power_loss(const Situation& run, const Loss& loss) {
    return loss.cause == Loss::Cause::kAllLost &&
           std::ranges::all_of(loss.struck, [&](std::int32_t broker) {
               const ProcessHistory::Process& process =
                   run.state.processes().find(run.setup.node_name(broker));
               return process.lost_power_at && !process.wiped_at && !process.has_false_syncs;
           });
}

namespace changes_of_topics {

namespace {

/// A partition survives the loss of one broker, and takes sends meanwhile.
constexpr std::int32_t kReplicas = 3;
constexpr std::int32_t kInSync = 2;
constexpr std::int64_t kDefaultRetentionMs = std::int64_t{7} * 24 * 3600 * 1000;

/// Calls make(setup of the topic) for each of these topics that the run has.
template <class Make>
std::vector<Change> for_each(const Situation& run, const std::set<std::string>& names, Make make) {
    std::vector<Change> changes;
    for (const std::string& name : names) {
        const TopicSetup* topic = run.setup.topic(name);
        if (!topic) continue;
        if (auto values = make(*topic)) {
            changes.push_back(
                {"topic " + name, std::move(values->first), std::move(values->second)});
        }
    }
    return changes;
}

using Values = std::optional<std::pair<std::string, std::string>>;  // Present, and proposed.

Values more_replicas(const TopicSetup& topic) {
    if (topic.replication_factor >= kReplicas) return std::nullopt;
    return std::pair(std::to_string(topic.replication_factor), std::to_string(kReplicas));
}

/// Returns those of the topics from which a consumer got too late for some records.
std::set<std::string> read_too_late(const Situation& run, const std::set<std::string>& expired) {
    std::set<std::string> topics = run.affected.unread;
    const PropertyVerdict* delivery = run.verdict.find(Property::kAtLeastOnce);
    if (delivery && delivery->exposure.contains("expired_for_consumers")) {
        for (const ConsumerSetup& consumer : run.setup.consumers) {
            if (!consumer.membership) topics.insert(consumer.topics.begin(), consumer.topics.end());
        }
    }
    std::erase_if(topics, [&](const std::string& topic) { return !expired.contains(topic); });
    return topics;
}

using Brokers = LossOracle::Brokers;

Change reassignment(std::string_view partition, const Brokers& present, const Brokers& proposed) {
    return {fmt::format("topic {}", topic_of(partition)),
            fmt::format("[{}]", fmt::join(present, ", ")),
            fmt::format("[{}]", fmt::join(proposed, ", "))};
}

/// Returns the losses of the user's records in which faults hit all replicas that could lead.
std::vector<const Loss*> losses_by_faults(const Situation& run) {
    std::vector<const Loss*> found;
    for (const Loss& loss : run.state.losses().losses()) {
        if (loss.cause == Loss::Cause::kAllLost &&
            run.affected.lost.topics.contains(std::string(topic_of(loss.partition))))
            found.push_back(&loss);
    }
    return found;
}

/// Returns true if faults took the records from all replicas at once, and these were enough.
bool was_lost_everywhere(const Situation& run, const std::string& partition) {
    const LossOracle& losses = run.state.losses();
    const LossOracle::PartitionState* state = losses.in_force(partition);
    const PartitionShadow* logs = losses.logs_of(partition);
    if (!state || !logs || std::ssize(state->replicas) < kReplicas) return false;
    const auto was_struck = [&](std::int32_t broker) {
        return run.state.white_box().damage().struck_at(*logs, broker) > 0;
    };
    const auto struck_all = [&](const Loss& loss) {
        return loss.is_in(partition) && loss.struck.size() >= state->replicas.size();
    };
    return std::ranges::any_of(losses.losses(), struck_all) ||
           (losses.may_be_gone_from(partition) && std::ranges::all_of(state->replicas, was_struck));
}

/// Returns true if records were lost because of a bug of Kafka, which has its own workaround.
bool is_lost_by_bug(const Situation& run) {
    return std::ranges::any_of(run.verdict.run_impact.impacts, [&](const ImpactTotal& each) {
        const PropertyVerdict* property = run.verdict.find(each.property);
        return each.impact == Impact::kLost && property && property->caveat &&
               property->caveat->kind == CaveatKind::kKafkaBug;
    });
}

/// Returns the topics with a lost record that one more copy would have saved.
std::set<std::string> lost_with_few_copies(const Situation& run) {
    const state::Ledger& ledger = run.state.ledger();
    std::set<std::uint32_t> partitions;
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        for (std::uint32_t number = 0; number < ledger.sends().of(producer).size(); ++number) {
            if (!ledger.record_index().is_lost({producer, number})) continue;
            for (const auto& location : ledger.record_index().locations_of({producer, number})) {
                if (location.written == state::kNoNumber) continue;
                // The operator may have raised min.insync.replicas before the acknowledgement.
                const sim::EventId ended = ledger.sends().at({producer, number}).ended;
                if (run.impacts.min_isr_at(ledger.partition_name(location.partition), ended) <
                    kInSync)
                    partitions.insert(location.partition);
            }
        }
    }
    std::set<std::string> topics;
    for (const std::uint32_t partition : partitions) {
        const std::string& name = ledger.partition_name(partition);
        if (!was_lost_everywhere(run, name)) topics.emplace(topic_of(name));
    }
    return topics;
}

}  // namespace

std::vector<Change> replicas_in_other_racks(const Situation& run) {
    std::vector<Change> changes;
    for (const Loss* loss : losses_by_faults(run)) {
        const LossOracle::PartitionState* state = run.state.losses().in_force(loss->partition);
        if (!state) continue;
        std::set<std::string> racks;
        for (const NodeSetup& node : run.setup.nodes) {
            if (state->replicas.contains(node.id)) racks.insert(node.rack);
        }
        if (racks.size() != 1 || racks.contains("")) continue;
        // One replica stays. Brokers of other racks replace the rest, the last ones first.
        Brokers proposed = state->replicas, replaceable = state->replicas;
        for (const NodeSetup& node : run.setup.nodes) {
            if (!node.is_broker || replaceable.size() < 2 || !racks.insert(node.rack).second)
                continue;
            proposed.erase(replaceable.extract(*replaceable.rbegin()).value());
            proposed.insert(node.id);
        }
        if (proposed != state->replicas)
            changes.push_back(reassignment(loss->partition, state->replicas, proposed));
    }
    return changes;
}

std::vector<Change> replicas_on_running_brokers(const Situation& run) {
    std::vector<Change> changes;
    const auto runs = [&](std::int32_t broker) { return run.state.is_running(broker); };
    for (const std::string& partition : run.state.partitions()) {
        const LossOracle::PartitionState* state = run.state.losses().in_force(partition);
        if (!state || std::ranges::any_of(state->replicas, runs)) continue;
        Brokers proposed;
        for (const NodeSetup& node : run.setup.nodes) {
            if (node.is_broker && runs(node.id) && proposed.size() < state->replicas.size())
                proposed.insert(node.id);
        }
        if (proposed.size() == state->replicas.size())
            changes.push_back(reassignment(partition, state->replicas, proposed));
    }
    return changes;
}

std::vector<Change> flush_messages(const Situation& run) {
    std::set<std::string> topics;
    for (const Loss* loss : losses_by_faults(run)) {
        if (is_by_power_loss(run, *loss)) topics.emplace(topic_of(loss->partition));
    }
    return for_each(run, topics, [](const TopicSetup& topic) -> Values {
        if (topic.flush_messages == 1) return std::nullopt;
        return std::pair(topic.flush_messages ? std::to_string(*topic.flush_messages) : "unlimited",
                         "1");
    });
}

std::vector<Change> unclean_election(const Situation& run) {
    std::set<std::string> topics;
    for (const PartitionOutage& outage : run.verdict.run_impact.outages) {
        const std::string topic(topic_of(outage.partition));
        if (outage.unclean_elections > 0 && run.affected.lost.topics.contains(topic)) {
            topics.insert(topic);
        }
    }
    return for_each(run, topics, [](const TopicSetup& topic) -> Values {
        if (!topic.unclean_leader_election) return std::nullopt;
        return std::pair("true", "false");
    });
}

std::vector<Change> replication_factor_for_lost(const Situation& run) {
    if (is_lost_by_bug(run)) return {};
    return for_each(run, run.affected.lost.topics, more_replicas);
}

std::vector<Change> replication_factor_for_stuck(const Situation& run) {
    // Another replica helps only a partition without a leader, and only if it can be elected.
    if (!run.state.has_quorum() || run.state.white_box().metadata_lost()) return {};
    std::set<std::string> topics;
    for (const PartitionOutage& outage : run.verdict.run_impact.outages) {
        const LossOracle::PartitionState* state = run.state.losses().in_force(outage.partition);
        if (state && !(state->leader && run.state.is_running(*state->leader)))
            topics.emplace(topic_of(outage.partition));
    }
    return for_each(run, topics, more_replicas);
}

std::vector<Change> min_insync_replicas(const Situation& run) {
    if (is_lost_by_bug(run)) return {};
    return for_each(run, lost_with_few_copies(run), [](const TopicSetup& topic) -> Values {
        if (topic.min_insync_replicas >= kInSync) return std::nullopt;
        return std::pair(std::to_string(topic.min_insync_replicas), std::to_string(kInSync));
    });
}

std::vector<Change> max_message_bytes(const Situation& run) {
    // A record that its producer refused may exceed the limit of the topic, too.
    AffectedNames names = run.affected.too_large;
    names.producers.insert(run.affected.too_large_to_send.producers.begin(),
                           run.affected.too_large_to_send.producers.end());
    names.topics.insert(run.affected.too_large_to_send.topics.begin(),
                        run.affected.too_large_to_send.topics.end());
    std::int64_t largest = 0;
    for (const std::string& name : names.producers) {
        const ProducerSetup* producer = run.setup.producer(name);
        if (producer) largest = std::max<std::int64_t>(largest, producer->largest_value);
    }
    return for_each(run, names.topics, [&](const TopicSetup& topic) -> Values {
        const bool fits = size_for(largest, 0) <= topic.max_message_bytes;
        if (fits && !run.affected.too_large.topics.contains(topic.name)) return std::nullopt;
        return std::pair(std::to_string(topic.max_message_bytes),
                         std::to_string(size_for(largest, topic.max_message_bytes)));
    });
}

std::vector<Change> retention_ms(const Situation& run) {
    return for_each(run, read_too_late(run, run.affected.expired_by_time),
                    [](const TopicSetup& topic) -> Values {
                        if (!topic.retention_ms) return std::nullopt;
                        const bool is_short = *topic.retention_ms < kDefaultRetentionMs;
                        return std::pair(
                            std::to_string(*topic.retention_ms),
                            is_short ? std::to_string(kDefaultRetentionMs) : std::string("-1"));
                    });
}

std::vector<Change> retention_bytes(const Situation& run) {
    return for_each(run, read_too_late(run, run.affected.expired_by_size),
                    [](const TopicSetup& topic) -> Values {
                        if (!topic.retention_bytes) return std::nullopt;
                        return std::pair(std::to_string(*topic.retention_bytes), "-1");
                    });
}

}  // namespace changes_of_topics

}  // namespace assize::checkers
