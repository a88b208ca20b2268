#include "scenarios/run/monitor/metrics.h"

#include <prometheus/metric_family.h>
#include <prometheus/text_serializer.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <limits>
#include <utility>

#include "model/broker/broker.h"
#include "model/log/partition_log.h"
#include "scenarios/run/target/world.h"
#include "sim/quoting.h"
#include "sim/unicode.h"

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
    if (node.is_active_controller() || sim::contains(status.roles, "controller")) {
        report.controller = report_of_controller(node);
    } else if (world.model_cluster().has_zookeeper()) {
        report.controller.emplace();
    }
    return report;
}

using Samples = std::vector<prometheus::ClientMetric>;
using SampleLabels = std::vector<prometheus::ClientMetric::Label>;
/// The value of one sample. With std::nullopt, the series is left out of the scrape.
using SampleValue = std::optional<std::int64_t>;
using Sampler = std::function<void(const Scrape&, Samples&)>;

/// Adds a sample. Both its gauge value and its counter value are set, and the type of the metric
/// family decides which is used.
void add_sample(Samples& samples, SampleLabels labels, SampleValue value) {
    if (!value) return;
    prometheus::ClientMetric& sample = samples.emplace_back();
    sample.label = std::move(labels);
    sample.gauge.value = sample.counter.value = static_cast<double>(*value);
}

template <class Id>
SampleValue sample_value(const std::optional<Id>& id) {
    return id ? SampleValue(id->value()) : std::nullopt;
}

// --- The series of kafka_exporter.

Sampler per_partition(SampleValue (*value)(const PartitionStatus&)) {
    return [=](const Scrape& scrape, Samples& samples) {
        for (const TopicStatus& topic : scrape.cluster.topics) {
            for (const PartitionStatus& each : topic.partitions) {
                add_sample(samples,
                           {{"partition", std::to_string(each.index)}, {"topic", topic.name}},
                           value(each));
            }
        }
    };
}

prometheus::ClientMetric::Label label_of_group(const GroupStatus& group) {
    return {"consumergroup",
            sim::with_controls_escaped(sim::replace_invalid_utf8(group.name, '?'))};
}

Sampler per_group_offset(SampleValue (*value)(const GroupOffset&)) {
    return [=](const Scrape& scrape, Samples& samples) {
        for (const GroupStatus& group : scrape.cluster.groups) {
            for (const GroupOffset& each : group.offsets) {
                add_sample(samples,
                           {label_of_group(group),
                            {"partition", std::to_string(each.partition.partition)},
                            {"topic", each.partition.topic}},
                           value(each));
            }
        }
    };
}

void sample_brokers(const Scrape& scrape, Samples& samples) {
    if (!scrape.cluster.metadata_from) return;
    const auto is_listed = [](const NodeStatus& node) { return node.fenced == false; };
    add_sample(samples, {}, std::ranges::count_if(scrape.cluster.nodes, is_listed));
}

void sample_partition_counts(const Scrape& scrape, Samples& samples) {
    for (const TopicStatus& topic : scrape.cluster.topics) {
        add_sample(samples, {{"topic", topic.name}}, std::ssize(topic.partitions));
    }
}

void sample_members(const Scrape& scrape, Samples& samples) {
    for (const GroupStatus& group : scrape.cluster.groups) {
        add_sample(samples, {label_of_group(group)}, std::ssize(group.members));
    }
}

void sample_lag_sums(const Scrape& scrape, Samples& samples) {
    for (const GroupStatus& group : scrape.cluster.groups) {
        std::map<std::string, std::int64_t> sums;
        for (const GroupOffset& each : group.offsets) {
            sums[each.partition.topic] += each.lag.value_or(0);
        }
        for (const auto& [topic, sum] : sums) {
            add_sample(samples, {label_of_group(group), {"topic", topic}}, sum);
        }
    }
}

// --- The series of each node.

void sample_up(const Scrape& scrape, Samples& samples) {
    for (const NodeStatus& node : scrape.cluster.nodes) {
        add_sample(samples, {{"instance", node.name}}, serves_scrapes(node));
    }
}

/// Adds the label `instance` to all samples of a node.
Sampler per_node(std::function<void(const NodeReport&, Samples&)> sample) {
    return [=](const Scrape& scrape, Samples& samples) {
        for (const NodeReport& node : scrape.reports) {
            const std::size_t first = samples.size();
            sample(node, samples);
            for (std::size_t i = first; i < samples.size(); ++i) {
                samples[i].label.insert(samples[i].label.begin(), {"instance", node.name});
            }
        }
    };
}

Sampler per_broker(std::int64_t (*value)(const NodeReport&)) {
    return per_node([=](const NodeReport& node, Samples& samples) {
        if (node.replicas) add_sample(samples, {}, value(node));
    });
}

Sampler per_controller(std::int64_t (*value)(const NodeReport&)) {
    return per_node([=](const NodeReport& node, Samples& samples) {
        if (node.controller) add_sample(samples, {}, value(node));
    });
}

Sampler per_replica(std::function<std::int64_t(const ReplicaReport&)> value) {
    return per_node([=](const NodeReport& node, Samples& samples) {
        if (!node.replicas) return;
        for (const ReplicaReport& each : *node.replicas) {
            add_sample(samples,
                       {{"partition", std::to_string(each.partition.partition)},
                        {"topic", each.partition.topic}},
                       value(each));
        }
    });
}

Sampler replicas_with(bool ReplicaReport::* flag) {
    return per_node([=](const NodeReport& node, Samples& samples) {
        if (node.replicas) add_sample(samples, {}, std::ranges::count(*node.replicas, true, flag));
    });
}

/// As in Kafka, the series without the label `topic` contains the sum over all topics.
Sampler per_topic_and_all(std::int64_t AppendCounts::* count) {
    return per_node([=](const NodeReport& node, Samples& samples) {
        std::int64_t all = 0;
        for (const auto& [topic, appended] : node.appends_by_topic) {
            add_sample(samples, {{"topic", topic}}, appended.*count);
            all += appended.*count;
        }
        if (node.replicas) add_sample(samples, {}, all);
    });
}

void sample_requests(const NodeReport& node, Samples& samples) {
    for (const auto& [api, counts] : node.counts.apis) {
        add_sample(samples, {{"request", std::string(api)}}, counts.received);
    }
}

void sample_errors(const NodeReport& node, Samples& samples) {
    for (const auto& [api, counts] : node.counts.apis) {
        for (const auto& [error, count] : counts.responses) {
            add_sample(samples, {{"error", std::string(error)}, {"request", std::string(api)}},
                       count);
        }
    }
}

void sample_durations(const NodeReport& node, Samples& samples) {
    const auto in_seconds = [](sim::Duration time) {
        return static_cast<double>(time.nanoseconds()) / 1e9;
    };
    for (const auto& [api, counts] : node.counts.apis) {
        add_sample(samples, {{"request", std::string(api)}}, 0);
        prometheus::ClientMetric::Histogram& histogram = samples.back().histogram;
        histogram.sample_sum = in_seconds(counts.duration_sum);
        for (std::size_t i = 0; i < counts.durations.size(); ++i) {
            histogram.sample_count += counts.durations[i];
            histogram.bucket.push_back(
                {histogram.sample_count, i < kDurationBounds.size()
                                             ? in_seconds(kDurationBounds[i])
                                             : std::numeric_limits<double>::infinity()});
        }
    }
}

// --- The table.

struct MetricRow {
    const char* name;
    /// The help text of the metric. It must not contain quotes or backslashes, because the
    /// Prometheus and OpenMetrics formats escape these characters differently.
    const char* help;
    Sampler sample;
    prometheus::MetricType type = prometheus::MetricType::Gauge;
};

constexpr prometheus::MetricType kCounterType = prometheus::MetricType::Counter;

// clang-format off
const MetricRow kMetricRows[] = {
    {"up", "1 if the node would answer a scrape: it is neither down nor paused.", sample_up},

    {"kafka_brokers", "Brokers in the metadata, without fenced ones.", sample_brokers},
    {"kafka_topic_partitions", "Partitions of the topic.", sample_partition_counts},
    {"kafka_topic_partition_leader", "Id of the leader. Absent if there is none.",
     per_partition([](const PartitionStatus& one) { return sample_value(one.leader); })},
    {"kafka_topic_partition_leader_is_preferred", "1 if the first replica leads.",
     per_partition([](const PartitionStatus& one) -> SampleValue {
         return one.leader == one.replicas.front(); })},
    {"kafka_topic_partition_replicas", "Number of replicas.",
     per_partition([](const PartitionStatus& one) -> SampleValue { return one.replicas.size(); })},
    {"kafka_topic_partition_in_sync_replica", "Size of the ISR in the metadata.",
     per_partition([](const PartitionStatus& one) -> SampleValue { return one.isr.size(); })},
    {"kafka_topic_partition_under_replicated_partition", "1 if a replica is not in the ISR.",
     per_partition([](const PartitionStatus& one) -> SampleValue {
         return one.isr.size() < one.replicas.size(); })},
    {"kafka_topic_partition_oldest_offset", "Log start offset. Absent if no leader answers.",
     per_partition([](const PartitionStatus& one) { return sample_value(one.log_start); })},
    {"kafka_topic_partition_current_offset", "High watermark. Absent if no leader answers.",
     per_partition([](const PartitionStatus& one) { return sample_value(one.high_watermark); })},
    {"kafka_consumergroup_members", "Members of the group.", sample_members},
    {"kafka_consumergroup_current_offset", "Committed offset.",
     per_group_offset([](const GroupOffset& one) -> SampleValue { return one.committed.value(); })},
    {"kafka_consumergroup_lag", "High watermark minus the committed offset.",
     per_group_offset([](const GroupOffset& one) { return one.lag; })},
    {"kafka_consumergroup_lag_sum", "Lag in all partitions of the topic whose leaders answer.",
     sample_lag_sums},

    {"kafka_server_replicamanager_partitioncount", "Replicas on the broker.",
     per_broker([](const NodeReport& node) { return std::int64_t{std::ssize(*node.replicas)}; })},
    {"kafka_server_replicamanager_leadercount", "Partitions that the broker leads.",
     replicas_with(&ReplicaReport::is_leader)},
    {"kafka_server_replicamanager_underreplicatedpartitions",
     "Partitions that it leads with an ISR below the replication factor.",
     replicas_with(&ReplicaReport::is_under_replicated)},
    {"kafka_server_replicamanager_atminisrpartitioncount",
     "Partitions that it leads with an ISR of min.insync.replicas.",
     replicas_with(&ReplicaReport::is_at_min_isr)},
    {"kafka_server_replicamanager_underminisrpartitioncount",
     "Partitions that it leads with an ISR below min.insync.replicas.",
     replicas_with(&ReplicaReport::is_under_min_isr)},
    {"kafka_server_replicamanager_isrshrinks_total", "Removals from an ISR by this leader.",
     per_broker([](const NodeReport& node) { return node.counts.isr_shrinks; }), kCounterType},
    {"kafka_server_replicamanager_isrexpands_total", "Additions to an ISR by this leader.",
     per_broker([](const NodeReport& node) { return node.counts.isr_expands; }), kCounterType},
    {"kafka_server_brokertopicmetrics_messagesin_total", "Records appended as leader.",
     per_topic_and_all(&AppendCounts::records), kCounterType},
    {"kafka_server_brokertopicmetrics_bytesin_total", "Bytes appended as leader.",
     per_topic_and_all(&AppendCounts::bytes), kCounterType},

    {"kafka_cluster_partition_insyncreplicascount", "Size of the ISR on the leader, else 0.",
     per_replica(&ReplicaReport::isr_size)},
    {"kafka_cluster_partition_atminisr", "1 on a leader with an ISR of min.insync.replicas.",
     per_replica(&ReplicaReport::is_at_min_isr)},
    {"kafka_cluster_partition_underminisr", "1 on a leader with an ISR below min.insync.replicas.",
     per_replica(&ReplicaReport::is_under_min_isr)},
    {"kafka_cluster_partition_laststableoffsetlag", "High watermark minus last stable offset.",
     per_replica(&ReplicaReport::unstable)},
    {"kafka_log_log_logendoffset", "Log end offset of the replica.",
     per_replica(&ReplicaReport::log_end)},

    {"kafka_controller_kafkacontroller_activecontrollercount", "1 if this controller is active.",
     per_controller([](const NodeReport& node) -> std::int64_t {
         return node.controller->is_active; })},
    {"kafka_controller_kafkacontroller_offlinepartitionscount", "Partitions without a leader.",
     per_controller([](const NodeReport& node) { return node.controller->offline_partitions; })},
    {"kafka_controller_kafkacontroller_activebrokercount", "Registered, unfenced brokers.",
     per_controller([](const NodeReport& node) { return node.controller->active_brokers; })},
    {"kafka_controller_kafkacontroller_fencedbrokercount", "Registered, fenced brokers.",
     per_controller([](const NodeReport& node) { return node.controller->fenced_brokers; })},
    {"kafka_controller_controllerstats_uncleanleaderelections_total",
     "Leaders elected from outside of the ISR and the ELR.",
     per_controller([](const NodeReport& node) { return node.counts.unclean_elections; }),
     kCounterType},
    {"assize_clean_leader_elections_total", "Leaders elected from the ISR or the ELR.",
     per_controller([](const NodeReport& node) { return node.counts.clean_elections; }),
     kCounterType},

    {"kafka_network_requestmetrics_requests_total", "Requests received.",
     per_node(sample_requests), kCounterType},
    {"kafka_network_requestmetrics_errors_total", "Responses by their first error, or NONE.",
     per_node(sample_errors), kCounterType},
    {"assize_request_duration_seconds", "Virtual time from reading a request to its response.",
     per_node(sample_durations), prometheus::MetricType::Histogram},
};
// clang-format on

}  // namespace

Scrape read_scrape(const World& world, const NodeCounters& counters) {
    Scrape scrape{.cluster = read_status(world, Viewpoint::kClient), .reports = {}};
    for (const NodeStatus& node : scrape.cluster.nodes) {
        if (world.plan().on || !serves_scrapes(node) || !world.model_cluster().view(node.name))
            continue;
        scrape.reports.push_back(
            report_of_node(world, node, counters.of(world.process(node.name).id())));
    }
    return scrape;
}

bool serves_scrapes(const NodeStatus& node) {
    return node.state == "up" || node.state == "starting" || node.state == "stopping";
}

std::vector<prometheus::MetricFamily> metric_families(const Scrape& scrape) {
    std::vector<prometheus::MetricFamily> families;
    for (const MetricRow& row : kMetricRows) {
        families.push_back({row.name, row.help, row.type, {}});
        row.sample(scrape, families.back().metric);
    }
    return families;
}

std::string to_prometheus_text(const Scrape& scrape) {
    return prometheus::TextSerializer().Serialize(metric_families(scrape));
}

}  // namespace assize::scenarios::monitor
