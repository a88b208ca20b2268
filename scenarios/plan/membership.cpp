#include "scenarios/plan/membership.h"

#include <fmt/format.h>

#include <vector>

namespace assize::scenarios::format {

namespace {

std::optional<sim::Duration> time_of(const std::vector<sim::Duration>& times, std::size_t index) {
    if (times.empty()) return std::nullopt;
    return times.size() == 1 ? times.front() : times[index];
}

std::vector<sim::Duration> times_of(const std::optional<sim::Duration>& time) {
    if (!time) return {};
    return {*time};
}

}  // namespace

std::optional<MembershipPlan> membership_of(const ConsumerScenario& consumers, std::size_t index) {
    if (!consumers.group) return std::nullopt;
    const MembershipPlan defaults;
    return MembershipPlan{
        .group = *consumers.group,
        .pattern = consumers.pattern,
        .commits = consumers.commits.value_or(defaults.commits),
        .commit_leader_epoch = consumers.commit_leader_epoch.value_or(defaults.commit_leader_epoch),
        .processing = consumers.processing.value_or(defaults.processing),
        .concurrent = consumers.concurrent.value_or(defaults.concurrent),
        .joins = time_of(consumers.joins, index),
        .leaves = time_of(consumers.leaves, index)};
}

model::config::Settings own_config(const ConsumerScenario& consumers, std::size_t index) {
    model::config::Settings config = consumers.config;
    const auto instance = config.find("group.instance.id");
    if (consumers.count > 1 && instance != config.end()) {
        instance->second += fmt::format("-{}", index + 1);
    }
    return config;
}

std::optional<TransactionsPlan> transactions_of(const ProducerScenario& producers,
                                                std::size_t index) {
    if (!producers.transactional_id) return std::nullopt;
    TransactionsPlan transactions{.transactional_id = *producers.transactional_id};
    if (producers.count > 1) transactions.transactional_id += fmt::format("-{}", index + 1);
    if (producers.records_per_transaction)
        transactions.records = *producers.records_per_transaction;
    if (producers.abort_ratio) transactions.abort_ratio = *producers.abort_ratio;
    return transactions;
}

ProducerScenario producer_table(const ProducerPlan& producer) {
    ProducerScenario scenario{.name = producer.name,
                              .config = producer.config,
                              .host = producer.host,
                              .starts = producer.starts,
                              .timestamps = producer.timestamps,
                              .sends = producer.sends,
                              .rule = producer.rule,
                              .resend = producer.resend,
                              .user = producer.user};
    if (producer.content) {
        scenario.key = producer.content->key;
        scenario.value = producer.content->value;
        scenario.headers = producer.content->headers;
        scenario.lines = producer.content->lines;
    }
    if (!producer.transactions) return scenario;
    scenario.transactional_id = producer.transactions->transactional_id;
    scenario.records_per_transaction = producer.transactions->records;
    scenario.abort_ratio = producer.transactions->abort_ratio;
    return scenario;
}

ConsumerScenario consumer_table(const ConsumerPlan& consumer) {
    ConsumerScenario scenario{.name = consumer.name,
                              .topics = consumer.topics,
                              .config = consumer.config,
                              .host = consumer.host,
                              .user = consumer.user};
    if (!consumer.membership) return scenario;
    const MembershipPlan& membership = *consumer.membership;
    scenario.group = membership.group;
    scenario.pattern = membership.pattern;
    scenario.commits = membership.commits;
    scenario.commit_leader_epoch = membership.commit_leader_epoch;
    scenario.processing = membership.processing;
    scenario.concurrent = membership.concurrent;
    scenario.joins = times_of(membership.joins);
    scenario.leaves = times_of(membership.leaves);
    return scenario;
}

}  // namespace assize::scenarios::format
