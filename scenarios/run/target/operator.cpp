#include "scenarios/run/target/operator.h"

#include <utility>

#include "model/events.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/plan/topology.h"
#include "sim/sync/condition.h"

namespace assize::scenarios {

using namespace sim::literals;

Operator::Operator(World& world, std::vector<checkers::AdminRequest>& declared)
    : world_(world),
      declared_(declared),
      process_(world.add_helper("operator", [](sim::Fiber& fiber) {
          // Jobs run as fibers of this process, so the process must never end.
          sim::Condition never;
          never.wait(fiber);
      })) {
    world.cluster().follow(declared);
}

void Operator::begin(Job job) {
    jobs_ += 1;
    process_.spawn([this, job = std::move(job)](sim::Fiber& fiber) {
        model::config::AdminConfig config;
        config.release = world_.cluster().release();
        config.security = world_.logins().security_of(kOperatorUser);
        config.is_beside_brokers = true;
        config.request_timeout = kRequestTimeout;
        config.default_api_timeout = 30_s;
        model::client::Admin admin(fiber, world_.bootstrap(), config);
        job(fiber, admin);
        jobs_ -= 1;
    });
}

std::map<std::string, std::set<model::TopicPartition>> partitions_of_groups(const World& world) {
    std::map<std::string, std::set<model::TopicPartition>> groups;
    const auto add = [&](const std::string& group, const std::vector<std::string>& topics) {
        for (const model::TopicPartition& each : world.partitions()) {
            if (sim::contains(topics, each.topic)) groups[group].insert(each);
        }
    };
    const Plan& plan = world.plan();
    for (const ConsumerPlan& each : plan.consumers) {
        if (each.membership) add(each.membership->group, subscribed_topics(plan, each));
    }
    for (const PipelinePlan& each : plan.pipelines) add(each.group, each.from);
    return groups;
}

bool fetch_offsets(sim::Fiber& fiber, model::client::Admin& admin, const fault::ReadOffsets& read,
                   bool sees_nodes, std::set<model::TopicPartition>& known) {
    using enum model::client::StableOffsets;
    const auto offsets = admin.group_offsets(fiber, read.group, read.require_stable ? kYes : kNo);
    if (!offsets || sees_nodes) return offsets.has_value();
    for (const auto& each : *offsets) known.insert(each.first);
    for (const model::TopicPartition& partition : known) {
        const std::string name = to_string(partition);
        // A client does not know the coordinator's epoch.
        model::CommittedOffsetFetched event{.group = read.group,
                                            .partition = name,
                                            .offset = std::nullopt,
                                            .coordinator_epoch = -1,
                                            .require_stable = read.require_stable};
        if (offsets->contains(partition)) event.offset = offsets->at(partition).offset.value();
        fiber.incarnation().emit(event, {.changed = sim::Changed::kNo});
    }
    return true;
}

void Operator::set_quotas() {
    const Plan& plan = world_.plan();
    for (const QuotaPlan& quota : plan.security.quotas) {
        begin([&plan, &quota](sim::Fiber& fiber, model::client::Admin& admin) {
            while (!set_quota(fiber, admin, plan, quota)) fiber.sleep(500_ms);
        });
    }
}

void Operator::commit_start_offsets() {
    for (const auto& of_group : world_.plan().app->offsets) {
        for (const auto& start : of_group.second) {
            begin([&of_group, &start](sim::Fiber& fiber, model::client::Admin& admin) {
                const model::TopicPartition partition = *format::parse_partition(start.first);
                const model::Offset offset(start.second);
                for (;; fiber.sleep(50_ms)) {
                    const auto end = admin.end_offset(fiber, partition);
                    if (!end || *end < offset) continue;
                    if (admin.alter_group_offset(fiber, of_group.first, partition, offset)) return;
                }
            });
        }
    }
}

void Operator::remove_quotas() {
    const Plan& plan = world_.plan();
    if (plan.security.quotas.empty()) return;
    begin([this, &plan](sim::Fiber& fiber, model::client::Admin& admin) {
        while (jobs_ > 1) fiber.sleep(50_ms);
        for (const QuotaPlan& quota : plan.security.quotas) {
            while (!set_quota(fiber, admin, plan, {quota.user, quota.client_id})) {
                fiber.sleep(500_ms);
            }
        }
    });
}

model::client::AdminResult<void> set_quota(sim::Fiber& fiber, model::client::Admin& admin,
                                           const Plan& plan, const QuotaPlan& quota) {
    model::client::ClientQuotaEntity entity;
    if (quota.user) entity["user"] = principal_name(plan, *quota.user);
    if (quota.client_id) entity["client-id"] = quota.client_id;
    if (quota.user == kDefaultEntity) entity["user"].reset();
    if (quota.client_id == kDefaultEntity) entity["client-id"].reset();
    for (const auto& [key, rate] : quota.rates()) {
        if (auto set = admin.alter_quota(fiber, entity, key, rate); !set) return set;
    }
    return {};
}

model::client::NewTopic new_topic(const TopicPlan& plan) {
    model::client::NewTopic topic{.name = plan.name};
    for (const auto& replicas : plan.assignment) {
        auto& brokers = topic.assignments.emplace_back();
        for (const std::int32_t replica : replicas) brokers.push_back(model::BrokerId(replica));
    }
    if (topic.assignments.empty()) {
        topic.partitions = plan.partitions;
        topic.replication_factor = plan.replication_factor;
    }
    for (const auto& [key, value] : plan.config) topic.configs[key] = value;
    return topic;
}

}  // namespace assize::scenarios
