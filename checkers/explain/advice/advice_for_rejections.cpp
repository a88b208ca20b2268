#include <algorithm>
#include <array>
#include <bit>
#include <cstdlib>
#include <functional>

#include "checkers/core/property_table.h"
#include "checkers/explain/advice/advice_row.h"
#include "checkers/properties/rejections.h"

namespace assize::checkers::advice_rules {

// The advice for settings that make a healthy cluster reject requests, wait or elect leaders.

namespace {

void fewer_internal_replicas(Situation& run) {
    const char* topic =
        run.key.starts_with("offsets.") ? "__consumer_offsets" : "__transaction_state";
    const auto running = std::ranges::count_if(run.setup.nodes, [&](const NodeSetup& node) {
        return node.is_broker && run.state.is_running(node.id);
    });
    const std::string present = run.setup.value_of(KeyOwner::kBrokers, "", run.key);
    if (!why_topic_is_missing(topic, run.state) || running == 0 ||
        std::atoll(present.c_str()) <= running)
        return;
    run.propose("brokers", present, running);
}

void transaction_verification(Situation& run) {
    if (run.setup.verifies_transactions || run.setup.transaction_version >= 2) return;
    if (std::ranges::count(run.verdict.run_impact.impacts, to_string(Property::kTransactionsClose),
                           &ImpactTotal::property) == 0)
        return;
    run.propose("brokers", "false", "true");
}

void heartbeat_interval(Situation& run) {
    constexpr sim::Duration kDefault = sim::Duration::seconds(2);
    constexpr std::int64_t kHeartbeatsPerSession = 4;
    const ClusterSetup& cluster = run.setup.cluster;
    const sim::Duration proposed =
        std::min(kDefault, cluster.session_timeout / kHeartbeatsPerSession);
    if (run.setup.has_zookeeper() || cluster.heartbeat_interval <= proposed) return;
    run.propose("brokers", cluster.heartbeat_interval, proposed);
}

// --- Sizes and timeouts of sends.

/// Returns a new size limit that is above `limit` and fits a record with `largest_value` bytes.
std::int64_t size_for(std::int64_t largest_value, std::int64_t limit) {
    // The bytes that a batch with one record needs for the key, the headers and its own fields.
    constexpr std::int64_t kOverhead = 512;
    const auto needed = static_cast<std::uint64_t>(std::max(largest_value + kOverhead, limit + 1));
    return static_cast<std::int64_t>(std::bit_ceil(needed));
}

/// The results of a pipeline are as large as its inputs.
std::int64_t largest_value_of(const ProducerSetup& producer, const RunConfig& setup) {
    if (!setup.consumer(producer.name)) return producer.largest_value;
    return std::ranges::max(setup.producers, {}, &ProducerSetup::largest_value).largest_value;
}

void max_request_size(Situation& run) {
    for (const ProducerSetup* producer : run.producers(run.affected.too_large_to_send.producers)) {
        if (!run.has_error_by(producer->name, run.key)) continue;
        run.propose(producer->name, producer->max_request_size,
                    size_for(largest_value_of(*producer, run.setup), producer->max_request_size));
    }
}

void max_message_bytes(Situation& run) {
    // A record that the producer itself rejected may also exceed the topic's limit.
    AffectedNames names = run.affected.too_large;
    const AffectedNames& unsent = run.affected.too_large_to_send;
    names.producers.insert(unsent.producers.begin(), unsent.producers.end());
    names.topics.insert(unsent.topics.begin(), unsent.topics.end());
    std::int64_t largest = 0;
    for (const ProducerSetup* producer : run.producers(names.producers))
        largest = std::max(largest, largest_value_of(*producer, run.setup));
    for (const TopicSetup* topic : run.topics(names.topics)) {
        std::int64_t limit = topic->max_message_bytes;
        // An operator may have changed the limit. It is 0 if its new value is not known.
        for (const ClientError& error : run.verdict.run_impact.client_errors) {
            const KeySetting* setting = sim::find_by(error.settings, run.key, &KeySetting::key);
            if (setting && error.topic == topic->name) limit = std::atoll(setting->value.c_str());
        }
        if (size_for(largest, 0) > limit || run.affected.too_large.topics.contains(topic->name))
            run.propose("topic " + topic->name, limit > 0 ? ValueText(limit) : "unknown",
                        size_for(largest, limit));
    }
}

/// Proposes Kafka's default to each producer that timed out with a shorter timeout.
template <sim::Duration ProducerSetup::* kTimeout, std::int64_t kDefaultSeconds>
void default_timeout(Situation& run) {
    constexpr sim::Duration kDefault = sim::Duration::seconds(kDefaultSeconds);
    for (const ProducerSetup* producer : run.producers(run.affected.timed_out.producers)) {
        if (producer->*kTimeout < kDefault)
            run.propose(producer->name, producer->*kTimeout, kDefault);
    }
}
constexpr auto delivery_timeout = default_timeout<&ProducerSetup::delivery_timeout, 120>;
constexpr auto request_timeout = default_timeout<&ProducerSetup::request_timeout, 30>;

// --- The settings that a ClientError names.

/// For each client error that the setting `run.key` caused, proposes the value that `value_for`
/// returns.
void for_rejections(Situation& run,
                    const std::function<std::string(const ClientError&)>& value_for) {
    for (const ClientError& error : run.verdict.run_impact.client_errors) {
        const auto setting = std::ranges::find(error.settings, run.key, &KeySetting::key);
        if (!error.is_rejection || setting == error.settings.end()) continue;
        const std::string proposed = value_for(error);
        if (proposed != setting->value) run.propose(setting->where, setting->value, proposed);
    }
}

void to_value(Situation& run, std::string_view value) {
    for_rejections(run, [&](const ClientError&) { return std::string(value); });
}

void to_name_of_client(Situation& run) {
    for_rejections(run, [](const ClientError& error) { return error.client; });
}

/// Resolves a conflict between two settings by proposing to give `run.key` the value of the other
/// setting. The other setting is the last entry of ClientError::settings.
void to_other_setting(Situation& run) {
    for_rejections(run, [](const ClientError& error) { return error.settings.back().value; });
}

/// Proposes the nearest allowed value for a setting that is out of range.
/// Requires: ClientError::settings has three entries: the setting, its minimum and its maximum.
void to_nearest_limit(Situation& run) {
    for_rejections(run, [](const ClientError& error) {
        const auto number = [&](std::size_t i) {
            return std::atoll(error.settings.at(i).value.c_str());
        };
        return std::to_string(std::min(std::max(number(0), number(1)), number(2)));
    });
}

constexpr auto kRejectionRows = std::to_array<AdviceRow>({
    // --- Stuck.
    {Impact::kStuck, Property::kConsumersCatchUp, "offsets.topic.replication.factor",
     fewer_internal_replicas},
    {Impact::kStuck, Property::kTransactionsClose, "transaction.partition.verification.enable",
     transaction_verification},

    // --- Rejections by a healthy cluster.
    {Impact::kRefused, kAnyProperty, "max.request.size", max_request_size},
    {Impact::kRefused, kAnyProperty, "max.message.bytes", max_message_bytes},
    {Impact::kRefused, kAnyProperty, "delivery.timeout.ms", delivery_timeout},
    {Impact::kRefused, kAnyProperty, "request.timeout.ms", request_timeout},
    {Impact::kRefused, kAnyProperty, "buffer.memory",
     [](Situation& run) { to_value(run, "33554432"); }},
    {Impact::kRefused, kAnyProperty, "cleanup.policy",
     [](Situation& run) { to_value(run, "delete"); }},
    {Impact::kRefused, kAnyProperty, "message.timestamp.type",
     [](Situation& run) { to_value(run, "LogAppendTime"); }},
    {Impact::kRefused, kAnyProperty, "transaction.timeout.ms", to_other_setting},
    {Impact::kRefused, kAnyProperty, "transaction.state.log.replication.factor",
     fewer_internal_replicas},
    {Impact::kRefused, kAnyProperty, "transaction.state.log.min.isr", fewer_internal_replicas},
    {Impact::kRefused, kAnyProperty, "session.timeout.ms", to_nearest_limit},
    {Impact::kRefused, kAnyProperty, "partition.assignment.strategy", to_other_setting},
    {Impact::kRefused, kAnyProperty, "group.instance.id", to_name_of_client},
    {Impact::kRefused, kAnyProperty, "group.max.size",
     [](Situation& run) { to_value(run, "2147483647"); }},
    {Impact::kRefused, kAnyProperty, "group.consumer.max.size",
     [](Situation& run) { to_value(run, "2147483647"); }},
    {Impact::kRefused, kAnyProperty, "group.remote.assignor",
     [](Situation& run) { to_value(run, "uniform"); }},
    {Impact::kRefused, kAnyProperty, "auto.offset.reset",
     [](Situation& run) { to_value(run, "earliest"); }},

    // --- Elections in a healthy cluster.
    {Impact::kUnstable, kAnyProperty, "broker.heartbeat.interval.ms", heartbeat_interval},
});

}  // namespace

std::span<const AdviceRow> rejection_rows() {
    return kRejectionRows;
}

}  // namespace assize::checkers::advice_rules
