#include "scenarios/monitor/scrape.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "model/broker/broker.h"
#include "model/log/partition_log.h"
#include "scenarios/target/world.h"

namespace assize::scenarios::monitor {

namespace {

/// Source: Kafka, Partition.scala.
ReplicaReport report_of_replica(const model::replication::ReplicaManager& broker,
                                const model::replication::Partition& replica) {
    const model::log::PartitionLog& log = *replica.log();
    ReplicaReport report{.partition = replica.partition(),
                         .log_end = log.log_end_offset().value(),
                         .unstable = (log.high_watermark() - log.last_stable_offset()).value()};
    const model::replication::LeaderState* leader = replica.leader_state();
    if (!leader) return report;
    const auto* state = broker.image().topics.find(replica.partition());
    const std::int64_t factor =
        std::ssize(replica.replicas()) - (state ? std::ssize(state->adding) : 0);
    const std::int32_t min_isr = leader->effective_min_isr(replica.min_insync_replicas());
    report.is_leader = true;
    report.isr_size = std::ssize(leader->isr().committed());
    report.is_under_replicated = report.isr_size < factor;
    report.is_at_min_isr = report.isr_size == min_isr;
    report.is_under_min_isr = report.isr_size < min_isr;
    return report;
}

ControllerReport report_of_controller(const model::broker::NodeView& node) {
    ControllerReport report{.is_active = node.is_active_controller()};
    const model::metadata::MetadataImage& image = node.image();
    for (const auto& [id, broker] : *image.brokers) {
        (broker.fenced ? report.fenced_brokers : report.active_brokers) += 1;
    }
    for (const auto& [id, topic] : image.topics.by_id()) {
        report.offline_partitions += std::ranges::count_if(topic->partitions, [&](const auto& one) {
            return !one->leader || !image.broker(*one->leader);
        });
    }
    return report;
}

NodeReport report_of_node(const World& world, const NodeStatus& status, NodeCounts counts) {
    NodeReport report{.name = status.name, .counts = std::move(counts)};
    for (const auto& [partition, appended] : report.counts.appends) {
        const std::string_view name = world.simulation().trace().name(partition);
        AppendCounts& sum = report.appends_by_topic[std::string(name.substr(0, name.rfind('-')))];
        sum.records += appended.records;
        sum.bytes += appended.bytes;
    }
    const model::broker::NodeView& node = *world.model_cluster().view(status.name);
    if (const model::broker::Broker* broker = node.running_broker()) {
        report.replicas.emplace();
        for (const auto& each : broker->replicas().partitions()) {
            if (each->log())
                report.replicas->push_back(report_of_replica(broker->replicas(), *each));
        }
    }
    if (node.is_active_controller() || std::ranges::count(status.roles, "controller") > 0) {
        report.controller = report_of_controller(node);
    } else if (world.model_cluster().has_zookeeper()) {
        report.controller.emplace();
    }
    return report;
}

}  // namespace

Scrape read_scrape(const World& world, const NodeCounters& counters) {
    Scrape scrape{.cluster = read_status(world, Viewpoint::kClient), .reports = {}};
    for (const NodeStatus& node : scrape.cluster.nodes) {
        if (!answers_scrapes(node) || !world.model_cluster().view(node.name)) continue;
        scrape.reports.push_back(
            report_of_node(world, node, counters.of(world.process(node.name).id())));
    }
    return scrape;
}

bool answers_scrapes(const NodeStatus& node) {
    return node.state == "up" || node.state == "starting" || node.state == "stopping";
}

}  // namespace assize::scenarios::monitor
