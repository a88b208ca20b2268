
#include "scenarios/search/batch/shrink/simplify.h"

namespace assize::scenarios {

namespace {

void each_send(Plan& plan, void (*change)(SendPlan& send)) {
    for (ProducerPlan& producer : plan.producers) {
        for (SendPlan& send : producer.sends) change(send);
    }
}

/// A change that simplifies all clients of a plan. The change need not check whether it applies,
/// because a plan that stays the same is not used as a candidate.
using ClientChange = void (*)(Plan& plan);
constexpr ClientChange kClientChanges[] = {
    [](Plan& plan) {
        each_send(plan, [](SendPlan& send) { send = {.at = send.at, .topic = send.topic}; });
    },
    [](Plan& plan) { each_send(plan, [](SendPlan& send) { send.key.reset(); }); },
    [](Plan& plan) { each_send(plan, [](SendPlan& send) { send.partition.reset(); }); },
    [](Plan& plan) { each_send(plan, [](SendPlan& send) { send.value_bytes = 100; }); },
    [](Plan& plan) {
        for (ProducerPlan& producer : plan.producers) producer.host = {};
        for (ConsumerPlan& consumer : plan.consumers) consumer.host = {};
        for (PipelinePlan& pipeline : plan.pipelines) pipeline.host = {};
    },
};

/// Changes that simplify a single client.
constexpr void (*kProducerChanges[])(ProducerPlan& producer) = {
    [](ProducerPlan& producer) { producer.transactions.reset(); },
    [](ProducerPlan& producer) {
        if (producer.transactions) producer.transactions->abort_ratio = sim::Chance::never();
    },
    [](ProducerPlan& producer) {
        if (producer.rule) producer.rule->keys = 0;
    },
    [](ProducerPlan& producer) {
        if (producer.rule) producer.rule->value_bytes = 100;
    },
    [](ProducerPlan& producer) {
        if (producer.rule) producer.rule->tombstones = sim::Chance::never();
    },
    [](ProducerPlan& producer) { producer.resend.reset(); },
    [](ProducerPlan& producer) { producer.starts.reset(); },
    [](ProducerPlan& producer) { producer.timestamps.clear(); },
};
constexpr void (*kConsumerChanges[])(ConsumerPlan& consumer) = {
    [](ConsumerPlan& consumer) { consumer.membership.reset(); },
    [](ConsumerPlan& consumer) {
        if (!consumer.membership) return;
        consumer.membership->joins.reset();
        consumer.membership->leaves.reset();
    },
    [](ConsumerPlan& consumer) {
        if (!consumer.membership) return;
        consumer.membership->processing = sim::Duration::zero();
        consumer.membership->concurrent = false;
    },
    [](ConsumerPlan& consumer) {
        if (consumer.membership) consumer.membership->commit_leader_epoch = true;
    },
};
constexpr void (*kPipelineChanges[])(PipelinePlan& pipeline) = {
    [](PipelinePlan& pipeline) {
        pipeline.workers = 1;
        pipeline.joins.clear();
        pipeline.leaves.clear();
    },
    [](PipelinePlan& pipeline) {
        pipeline.joins.clear();
        pipeline.leaves.clear();
    },
    [](PipelinePlan& pipeline) { pipeline.abort_ratio = sim::Chance::never(); },
    [](PipelinePlan& pipeline) { pipeline.dropped_keys = sim::Chance::never(); },
    [](PipelinePlan& pipeline) { pipeline.processing = sim::Duration::zero(); },
    [](PipelinePlan& pipeline) { pipeline.commit_leader_epoch = true; },
};

template <auto clients, class Changes>
void add_changes(const Plan& plan, const Changes& changes, std::vector<Plan>& plans) {
    for (std::size_t i = 0; i < (plan.*clients).size(); ++i) {
        for (const auto change : changes) change((plans.emplace_back(plan).*clients)[i]);
    }
}

}  // namespace

std::vector<Plan> simplify_clients(const Plan& plan) {
    std::vector<Plan> plans;
    for (const ClientChange change : kClientChanges) change(plans.emplace_back(plan));
    add_changes<&Plan::producers>(plan, kProducerChanges, plans);
    add_changes<&Plan::consumers>(plan, kConsumerChanges, plans);
    add_changes<&Plan::pipelines>(plan, kPipelineChanges, plans);
    return plans;
}

}  // namespace assize::scenarios
