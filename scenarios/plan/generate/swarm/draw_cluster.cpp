#include <algorithm>
#include <string>

#include "scenarios/plan/generate/swarm/features.h"

namespace assize::scenarios {

namespace {

using model::config::Settings;

void set_ms(Settings& config, const std::string& key, std::int32_t milliseconds) {
    config[key] = std::to_string(milliseconds);
}

void draw_nodes(const Features& features, Draws& draws, ClusterScenario& cluster) {
    cluster.brokers = draws.one_of({3, 3, 3, 3, 4, 5});
    if (features.has_zookeeper()) {
        cluster.zookeepers = features.zookeepers;
    } else if (draws.percent(20)) {
        cluster.roles = Layout::kCombined;
    } else {
        cluster.controllers = draws.one_of({1, 1, 1, 1, 3, 3, 3, 5});
        // The only voter cannot leave the quorum.
        if (features.quorum_changes && cluster.controllers == 1) cluster.controllers = 3;
    }
    if (draws.percent(15)) {
        cluster.racks = {"a", "b"};
        cluster.config["replica.selector.class"] =
            "org.apache.kafka.common.replica.RackAwareReplicaSelector";
    }
    if (draws.percent(40)) cluster.disk.nothing_unsynced_survives = sim::Chance::percent(80);
    if (!features.old_protocols) return;
    if (draws.percent(30)) cluster.defaults = Release::k3_9;
    if (features.has_zookeeper()) return;
    if (draws.percent(50)) {
        cluster.features[std::string(model::metadata::kEligibleLeaderReplicasVersion)] = 0;
    }
    if (draws.percent(80)) {
        cluster.features[std::string(model::metadata::kTransactionVersion)] =
            draws.one_of<std::int16_t>({0, 1});
    }
}

void draw_zookeeper_timeouts(std::int32_t session, Draws& draws, ClusterScenario& cluster) {
    set_ms(cluster.config, "zookeeper.session.timeout.ms", session);
    // The connection timeout defaults to the session timeout, which is short in these runs. Set it
    // higher, because a starting broker must wait for the ensemble's first election.
    set_ms(cluster.config, "zookeeper.connection.timeout.ms", 18'000);
    set_ms(cluster.config, "controller.socket.timeout.ms", draws.one_of({1000, 5000}));
    set_ms(cluster.config, "controlled.shutdown.retry.backoff.ms", 300);
    cluster.ensemble.tick_time = sim::Duration::milliseconds(session / 2);
    cluster.ensemble.init_limit = 5;
    cluster.ensemble.sync_limit = draws.one_of({2, 3});
}

void draw_kraft_timeouts(std::int32_t session, Draws& draws, Settings& config) {
    set_ms(config, "broker.session.timeout.ms", session);
    set_ms(config, "broker.heartbeat.interval.ms", session / 4);
    // Until the first election, each node polls each controller at this interval. With Kafka's
    // default of 20 ms, this polling would take a quarter of the cost of a short run.
    set_ms(config, "controller.quorum.retry.backoff.ms", 100);
    set_ms(config, "controller.quorum.election.timeout.ms", 300);
    // When there are no new records, the quorum leader holds each fetch for 500 ms. The fetch
    // timeout must be longer than that.
    set_ms(config, "controller.quorum.fetch.timeout.ms", 1000);
    set_ms(config, "controller.quorum.election.backoff.max.ms", 200);
    set_ms(config, "controller.quorum.request.timeout.ms", 800);
    // Usually make an idle controller write its no-op records less often. With Kafka's default
    // interval, these records cause a quarter of all messages.
    if (draws.percent(75)) set_ms(config, "metadata.max.idle.interval.ms", 5000);
}

/// Draws short timeouts, so that the cluster reacts to a fault within one or two seconds instead of
/// half a minute.
void draw_timeouts(Draws& draws, ClusterScenario& cluster) {
    const std::int32_t session = draws.one_of({900, 1200, 2000});
    const std::int32_t lag = draws.one_of({500, 1000, 2000});
    set_ms(cluster.config, "replica.lag.time.max.ms", lag);
    set_ms(cluster.config, "replica.fetch.wait.max.ms", std::min(lag / 2, 400));
    set_ms(cluster.config, "replica.socket.timeout.ms", 1000);
    if (cluster.has_zookeeper()) return draw_zookeeper_timeouts(session, draws, cluster);
    draw_kraft_timeouts(session, draws, cluster.config);
}

void draw_coordinators(const Features& features, Draws& draws, Settings& config) {
    if (features.has_groups()) {
        set_ms(config, "group.initial.rebalance.delay.ms", draws.one_of({0, 200}));
        set_ms(config, "group.min.session.timeout.ms", 500);
        if (!features.has_zookeeper()) {
            set_ms(config, "group.consumer.min.session.timeout.ms", 500);
            set_ms(config, "group.consumer.session.timeout.ms", draws.one_of({1000, 2000}));
            set_ms(config, "group.consumer.min.heartbeat.interval.ms", 100);
            set_ms(config, "group.consumer.heartbeat.interval.ms", 300);
        }
        config["offsets.topic.num.partitions"] = std::to_string(draws.one_of({1, 1, 2}));
    }
    if (features.has_transactions()) {
        config["transaction.state.log.num.partitions"] = std::to_string(draws.one_of({1, 1, 2}));
        set_ms(config, "transaction.abort.timed.out.transaction.cleanup.interval.ms", 500);
    }
    if (features.unsafe_cluster && draws.percent(30)) {
        config["offsets.topic.replication.factor"] = "1";
        config["transaction.state.log.replication.factor"] = "1";
        config["transaction.state.log.min.isr"] = "1";
    }
}

void draw_storage(const Features& features, Draws& draws, ClusterScenario& cluster) {
    Settings& config = cluster.config;
    if (features.compaction) set_ms(config, "log.cleaner.backoff.ms", 300);
    if (features.retention || draws.percent(20)) {
        set_ms(config, "log.retention.check.interval.ms", 500);
    }
    if (draws.percent(30)) {
        set_ms(config, "log.flush.offset.checkpoint.interval.ms", 1000);
        set_ms(config, "replica.high.watermark.checkpoint.interval.ms", 1000);
    }
    if (draws.percent(15)) keep_little_metadata(cluster);
    if (features.unsafe_cluster && draws.percent(15)) {
        set_ms(config, "producer.id.expiration.ms", 2000);
        set_ms(config, "producer.id.expiration.check.interval.ms", 500);
    }
    if (features.bad_disks && draws.percent(50)) {
        config["log.dirs"] = "/data-a,/data-b";
        if (!features.has_zookeeper()) config["metadata.log.dir"] = "/metadata";
    }
}

void draw_replication(const Features& features, Draws& draws, Settings& config) {
    if (draws.percent(40)) config["leader.imbalance.check.interval.seconds"] = "2";
    if (draws.percent(20)) config["num.replica.fetchers"] = "2";
    if (features.unsafe_cluster && draws.percent(40)) {
        config["unclean.leader.election.enable"] = "true";
    }
}

}  // namespace

void keep_little_metadata(ClusterScenario& cluster) {
    if (cluster.has_zookeeper()) {
        cluster.ensemble.snap_count = 20;
        cluster.ensemble.commit_log_count = 3;
        return;
    }
    Settings& config = cluster.config;
    config["metadata.log.max.record.bytes.between.snapshots"] = "2000";
    config["metadata.max.retention.bytes"] = "4000";
    config["internal.metadata.log.segment.bytes"] = "1000";
}

void draw_cluster(const Features& features, Draws draws, ClusterScenario& cluster) {
    draw_nodes(features, draws, cluster);
    draw_timeouts(draws, cluster);
    draw_coordinators(features, draws, cluster.config);
    draw_storage(features, draws, cluster);
    draw_replication(features, draws, cluster.config);
}

}  // namespace assize::scenarios
