#include "scenarios/run/target/topics.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>

#include "model/metadata/admin_rules.h"

namespace assize::scenarios {

namespace {

/// Up to this number of topics, each one has its own admin client. More clients at once would make
/// their requests time out.
constexpr std::size_t kTopicsAtOnce = 100;
/// Kafka rejects a request that needs 10,000 metadata records.
constexpr std::int32_t kPartitionsAtOnce = 5'000;
/// The default disk creates the logs of up to this number of partitions early in the warm-up.
constexpr std::size_t kFewPartitions = 500;

}  // namespace

Topics::Topics(World& world, Operator& by) : world_(world) {
    const std::vector<TopicPlan>& plans = world.plan().topics;
    if (plans.size() > kTopicsAtOnce) {
        by.begin([this, &plans](sim::Fiber& fiber, model::client::Admin& admin) {
            create_in_batches(fiber, admin, plans);
        });
        return;
    }
    for (const TopicPlan& plan : plans) {
        by.begin([this, &plan](sim::Fiber& fiber, model::client::Admin& admin) {
            create(fiber, admin, plan);
        });
    }
}

void Topics::create_in_batches(sim::Fiber& fiber, model::client::Admin& admin,
                               std::span<const TopicPlan> plans) {
    while (!plans.empty()) {
        std::vector<model::client::NewTopic> batch;
        std::int64_t records = 0;
        for (const TopicPlan& plan : plans) {
            records += 1 + plan.partitions + std::ssize(plan.config);
            // Kafka notices only in separate requests that names such as a.b and a_b collide.
            const auto collides = [&](const model::client::NewTopic& each) {
                return model::metadata::names_collide(each.name, plan.name);
            };
            if (records > kPartitionsAtOnce || std::ranges::any_of(batch, collides)) break;
            batch.push_back(new_topic(plan));
        }
        std::vector<std::string> created;
        if (!batch.empty()) created = admin.create_topics(fiber, batch).value_or(created);
        std::ranges::sort(created);
        // A topic that is too large for a batch, or that has failed in it, gets its own requests.
        const std::size_t count = std::max<std::size_t>(batch.size(), 1);
        for (const TopicPlan& plan : plans.first(count)) {
            if (std::ranges::binary_search(created, plan.name)) {
                made_ += 1;
            } else {
                create(fiber, admin, plan);
            }
        }
        plans = plans.subspan(count);
    }
}

void Topics::create(sim::Fiber& fiber, model::client::Admin& admin, const TopicPlan& plan) {
    auto made = create_in_steps(fiber, admin, plan);
    // Retry after a failed login, because another broker may have a valid certificate.
    while (!made && made.error().code == model::wire::ErrorCode::kSaslAuthenticationFailed) {
        fiber.sleep(sim::Duration::milliseconds(100));
        made = create_in_steps(fiber, admin, plan);
    }
    if (!made) {
        errors_.push_back(fmt::format("topic '{}' cannot be created: {}: {}", plan.name,
                                      to_string(made.error().code), made.error().message));
    }
    made_ += 1;
}

model::client::AdminResult<void> Topics::create_in_steps(sim::Fiber& fiber,
                                                         model::client::Admin& admin,
                                                         const TopicPlan& plan) {
    using model::wire::ErrorCode;
    TopicPlan part = plan;
    if (plan.assignment.empty()) part.partitions = std::min(plan.partitions, kPartitionsAtOnce);
    const auto made = admin.create_topic(fiber, new_topic(part));
    if (!made && made.error().code != ErrorCode::kTopicAlreadyExists)
        return sim::Failure(made.error());
    while (part.partitions < plan.partitions) {
        part.partitions = std::min(plan.partitions, part.partitions + kPartitionsAtOnce);
        auto added = admin.create_partitions(fiber, plan.name, part.partitions);
        if (!added && added.error().code != ErrorCode::kInvalidPartitions) return added;
        steps_ += 1;
    }
    return {};
}

bool Topics::has_logs(const model::TopicPartition& partition) const {
    const auto* state = world_.registration(partition);
    return state && std::ranges::all_of(state->replicas, [&](model::BrokerId broker) {
               return world_.replica_with_log(broker, partition) != nullptr;
           });
}

bool Topics::are_logs_ready() {
    if (partitions_.empty()) partitions_ = world_.partitions();
    if (partitions_.size() <= kFewPartitions || !world_.cluster().model_cluster()) return true;
    while (with_logs_ < partitions_.size() && has_logs(partitions_[with_logs_])) ++with_logs_;
    return with_logs_ == partitions_.size();
}

bool Topics::are_topics_ready() const {
    if (made_ < world_.plan().topics.size()) return false;
    return std::ranges::all_of(world_.partitions(), [&](const auto& partition) {
        const auto* state = world_.registration(partition);
        return state && state->leader && state->isr.size() == state->replicas.size();
    });
}

}  // namespace assize::scenarios
