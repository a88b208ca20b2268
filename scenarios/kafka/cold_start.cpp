#include "scenarios/kafka/cold_start.h"

#include <algorithm>
#include <string>
#include <vector>

#include "model/client/admin/admin.h"
#include "model/wire/messages/fetch.h"
#include "model/wire/messages/produce.h"
#include "model/wire/record_batch_builder.h"
#include "scenarios/kafka/proxy/real_socket.h"

namespace assize::scenarios::real {

namespace {

const std::string kFirstTopic = "assize-cold-start";
constexpr sim::Duration kLimitOfColdStep = sim::Duration::seconds(60);

void create_internal_topics(sim::Fiber& fiber, const Plan& plan, model::client::Admin& admin,
                            const model::NodeConfig& broker, std::int64_t brokers) {
    const auto is_early = [&](std::optional<sim::Duration> start) {
        return start.value_or(sim::Duration::zero()) < plan.phases.warm_up;
    };
    bool has_group = std::ranges::any_of(plan.consumers, [&](const ConsumerPlan& each) {
        return each.membership && is_early(each.membership->joins);
    });
    bool has_transaction = std::ranges::any_of(plan.producers, [&](const ProducerPlan& each) {
        return each.transactions && is_early(each.starts);
    });
    for (const PipelinePlan& pipeline : plan.pipelines) {
        if (std::ranges::any_of(workers_of(pipeline), is_early, &WorkerPlan::joins)) {
            has_group = has_transaction = true;
        }
    }
    // Kafka creates an internal topic when a client first looks for a coordinator. Trigger this by
    // describing a group and a transaction, because these two requests write no record.
    const model::config::BrokerConfig config = *model::config_of(plan.cluster, broker);
    if (has_group && config.offsets_topic_replication_factor <= brokers) {
        static_cast<void>(admin.describe_group(fiber, kFirstTopic));
    }
    if (has_transaction && config.transaction_state_log_replication_factor <= brokers) {
        static_cast<void>(admin.describe_transaction(fiber, kFirstTopic));
    }
}

// Writes and reads one record over a real socket. The simulated clients are not used, because they
// would emit events about a record that is not part of the plan.
void write_and_read(sim::Fiber& fiber, RealSocket& leader, std::int32_t partition) {
    namespace wire = model::wire;
    wire::RecordBatchBuilder batch({});
    batch.append(-1, std::as_bytes(std::span(kFirstTopic)), std::as_bytes(std::span(kFirstTopic)));
    wire::ProduceRequest produce{.acks = -1, .timeout_ms = 30'000};
    produce.topic_data.push_back(
        {.name = kFirstTopic, .partition_data = {{partition, wire::Bytes(batch.build())}}});
    wire::FetchRequest fetch;
    fetch.topics.push_back({.topic = kFirstTopic,
                            .partitions = {{.partition = partition, .partition_max_bytes = 1024}}});
    const sim::Deadline deadline = fiber.after(kLimitOfColdStep);
    if (leader.call(fiber, produce, 9, deadline)) {
        leader.call(fiber, fetch, 12, deadline);
    }
}

bool is_settled(const model::metadata::MetadataImage* image, bool may_have_first_topic) {
    if (!image || (!may_have_first_topic && image->topics.find(kFirstTopic))) return false;
    return std::ranges::all_of(image->topics.by_id(), [](const auto& topic) {
        return std::ranges::all_of(topic.second->partitions, [](const auto& each) {
            return each->leader && each->isr.size() == each->replicas.size();
        });
    });
}

}  // namespace

void finish_cold_start(sim::Fiber& fiber, const Plan& plan, const ClusterUnderTest& cluster,
                       supervisor::EventLoop& loop, const Addresses& addresses) {
    std::vector<model::NodeConfig> brokers = plan.cluster.nodes;
    std::erase_if(brokers, [](const model::NodeConfig& node) { return !node.is_broker(); });
    model::config::AdminConfig config;
    config.release = cluster.release();
    config.default_api_timeout = kLimitOfColdStep;
    model::client::Admin admin(fiber, cluster.bootstrap(), config);
    create_internal_topics(fiber, plan, admin, brokers.front(), std::ssize(brokers));

    // Create a temporary topic on all brokers. A broker creates logs in order, so once this topic
    // works, the logs of the internal topics exist too.
    model::client::NewTopic topic{.name = kFirstTopic, .configs = {{"min.insync.replicas", "1"}}};
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        topic.assignments.push_back({brokers[i].id});
        if (brokers.size() > 1)
            topic.assignments[i].push_back(brokers[(i + 1) % brokers.size()].id);
    }
    if (!admin.create_topic(fiber, topic)) return;
    std::int32_t partition = 0;
    for (const model::NodeConfig& broker : brokers) {
        static_cast<void>(admin.end_offset(fiber, {kFirstTopic, partition}));
        RealSocket leader(loop, address_of(addresses, broker.name(), Service::kBroker));
        write_and_read(fiber, leader, partition++);
    }
    const bool is_deleted = admin.delete_topic(fiber, kFirstTopic).has_value();
    // Sleep before the first check. The sleep is longer than one round of polling the nodes, so the
    // check sees up-to-date metadata.
    for (int i = 0; i < 200; ++i) {
        fiber.sleep(kLimitOfColdStep / 200);
        if (is_settled(cluster.image(), !is_deleted)) return;
    }
}

}  // namespace assize::scenarios::real
