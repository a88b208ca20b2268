#include "model/node/node.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "model/broker/cpu.h"
#include "model/broker/kraft/kraft_membership.h"
#include "model/broker/node_authorizer.h"
#include "model/controller/kraft/raft_node.h"
#include "model/log/manager/log_manager.h"
#include "model/node/controller/controller_node.h"
#include "model/node/kraft_control_plane.h"
#include "model/node/metadata_feed.h"
#include "model/node/raft_transport.h"
#include "sim/host.h"
#include "sim/network/network.h"
#include "sim/process.h"
#include "sim/simulation.h"
#include "sim/sync/task_group.h"

namespace assize::model::broker {

namespace {

// Time that a leader of the quorum waits for its successor before it shuts down.
constexpr sim::Duration kQuorumPatience = sim::Duration::seconds(5);

kraft::RaftOptions raft_options(const NodeSetup& setup) {
    const config::BrokerConfig& config = setup.config;
    const std::vector<BrokerId> voters = sim::keys_of(setup.voters);
    return {.node = config.node_id,
            .cluster_id = setup.cluster_id,
            .voters = kraft::VoterSet::of(voters),
            .times = {.election_timeout = config.controller_quorum_election_timeout,
                      .election_jitter = config.controller_quorum_election_timeout,
                      .fetch_timeout = config.controller_quorum_fetch_timeout,
                      .election_backoff_max = config.controller_quorum_election_backoff_max,
                      .append_linger = config.controller_quorum_append_linger,
                      .request_timeout = config.controller_quorum_request_timeout,
                      .retry_backoff = config.controller_quorum_retry_backoff},
            .retention = {.bytes = config.metadata_max_retention_bytes.value_or(-1),
                          .age = config.metadata_max_retention.value_or(
                              sim::Duration::nanoseconds(-1))},
            .segment_bytes = config.metadata_log_segment_bytes,
            .bug = config.bug};
}

}  // namespace

/// Forwards all calls to several listeners, in the order in which they were added.
/// Requires: the listeners outlive this object.
class QuorumListeners final : public kraft::RaftListener {
public:
    void add(kraft::RaftListener& listener) { listeners_.push_back(&listener); }

    void on_commit(const std::vector<kraft::CommittedBatch>& batches) override {
        for (kraft::RaftListener* listener : listeners_) listener->on_commit(batches);
    }
    void on_load_snapshot(const kraft::SnapshotContents& snapshot) override {
        for (kraft::RaftListener* listener : listeners_) listener->on_load_snapshot(snapshot);
    }
    void on_leader_change(const kraft::LeaderAndEpoch& leader) override {
        for (kraft::RaftListener* listener : listeners_) listener->on_leader_change(leader);
    }
    void on_end() override {
        for (kraft::RaftListener* listener : listeners_) listener->on_end();
    }

private:
    std::vector<kraft::RaftListener*> listeners_;
};

/// One incarnation of a node. The local objects of its functions are its parts, in the order of
/// their dependencies; they are destroyed in reverse order.
class Node final : public NodeView {
public:
    Node(const NodeSetup& setup, NodeControls& controls)
        : setup_(setup),
          controls_(controls),
          cpu_(setup.cpu),
          feed_(setup.config.node_id,
                {.bytes_between = setup.config.metadata_log_max_record_bytes_between_snapshots,
                 .interval = setup.config.metadata_log_max_snapshot_interval},
                setup.config.bug) {
        controls_.view_ = this;
    }
    ~Node() override {
        // The next incarnation may have started while this one was unwinding.
        if (controls_.view_ == this) controls_.view_ = nullptr;
    }

    void run(sim::Fiber& fiber);

    const metadata::MetadataImage& image() const override {
        return controller_ ? controller_->committed_image() : feed_.image();
    }
    bool is_active_controller() const override { return controller_ && controller_->is_active(); }
    kraft::LeaderAndEpoch quorum_leader() const override {
        return quorum_ ? quorum_->leader_and_epoch()
                       : kraft::LeaderAndEpoch{.epoch = LeaderEpoch(0)};
    }
    const Broker* running_broker() const override { return broker_ ? &broker_->broker() : nullptr; }
    BrokerState broker_state() const override {
        return broker_ ? broker_->state() : BrokerState::kNotRunning;
    }
    std::optional<BrokerEpoch> broker_epoch() const override {
        return broker_ ? broker_->epoch() : std::nullopt;
    }

private:
    void run_with(sim::Fiber& fiber, log::LogManager& logs, log::LogDirectory& metadata_directory);
    void run_in_quorum(sim::Fiber& fiber, log::LogManager& logs);
    void run_broker(sim::Fiber& fiber, log::LogManager& logs);
    void drive_quorum(sim::Fiber& fiber);
    void drive_feed(sim::Fiber& fiber);
    void end_because(sim::Fiber& fiber, std::string_view why, bool concerns_metadata = false);
    bool ended() const { return ended_ || controls_.shutdown_requested_; }

    const NodeSetup& setup_;
    NodeControls& controls_;
    Cpu cpu_;
    MetadataFeed feed_;
    QuorumListeners listeners_;
    std::unique_ptr<NodeAuthorizer> authorizer_;  // Null if none is configured.
    std::unique_ptr<kraft::RaftNode> quorum_;
    controller::QuorumController* controller_ = nullptr;  // Null if not running, or if none.
    ClusterMembership* broker_ = nullptr;                 // Null if not running.
    bool ended_ = false;                                  // Set after a fatal error.
    bool quorum_ended_ = false;
};

void Node::run(sim::Fiber& fiber) {
    const config::BrokerConfig& config = setup_.config;
    log::LogManager logs(fiber.incarnation(), log_options(setup_, config.log_dirs));
    if (const auto failed = setup_.ids ? verify_ids(fiber, setup_, logs) : std::nullopt) {
        fiber.incarnation().emit(*failed, {.changed = sim::Changed::kYes});
        return;
    }
    if (!logs.open_directories(fiber)) return end_because(fiber, "no log directory can be used");
    const std::string metadata_path = config.metadata_log_dir.value_or(config.log_dirs.front());
    for (const auto& directory : logs.directories()) {
        if (directory->path() == metadata_path) return run_with(fiber, logs, *directory);
    }
    log::LogManager metadata_logs(fiber.incarnation(), log_options(setup_, {metadata_path}));
    if (!metadata_logs.open_directories(fiber)) {
        return end_because(fiber, "the directory of the metadata log cannot be used");
    }
    run_with(fiber, logs, *metadata_logs.directories().front());
}

void Node::run_with(sim::Fiber& fiber, log::LogManager& logs,
                    log::LogDirectory& metadata_directory) {
    auto quorum =
        kraft::RaftNode::open(fiber, metadata_directory, raft_options(setup_), listeners_);
    if (!quorum) return end_because(fiber, "the metadata log cannot be read");
    quorum_ = std::move(*quorum);
    run_in_quorum(fiber, logs);
    quorum_.reset();
}

void Node::run_in_quorum(sim::Fiber& fiber, log::LogManager& logs) {
    if (setup_.config.has_authorizer()) {
        authorizer_ = std::make_unique<NodeAuthorizer>(
            fiber.incarnation(), setup_.config,
            [this]() -> const metadata::MetadataImage& { return image(); });
    }
    std::optional<ControllerNode> controller;
    if (setup_.is_controller()) {
        controller.emplace(fiber.incarnation(), setup_, *quorum_, cpu_, authorizer_.get());
        controller_ = &controller->controller();
        listeners_.add(*controller_);
    }
    // Only a broker empties the queue of the feed.
    if (setup_.is_broker()) {
        if (controller) feed_.follow(*controller_);
        listeners_.add(feed_);
    }
    sim::TaskGroup tasks(fiber);
    tasks.spawn([this](sim::Fiber& task) { drive_quorum(task); });
    if (controller) {
        tasks.spawn([&](sim::Fiber& task) {
            controller->run(task);
            end_because(task, "the controller failed", true);
        });
    }
    if (setup_.is_broker()) {
        run_broker(fiber, logs);
    } else {
        controls_.changed_.wait_until(fiber, sim::Deadline::never(), [this] { return ended(); });
    }
    if (!quorum_ended_) quorum_->shut_down(kQuorumPatience);
    controls_.changed_.wait_until(fiber, fiber.after(kQuorumPatience * 2),
                                  [this] { return quorum_ended_; });
}

void Node::run_broker(sim::Fiber& fiber, log::LogManager& logs) {
    KraftControlPlane controllers(*quorum_, feed_, setup_);
    KraftMembership broker(fiber, setup_, logs, cpu_, controllers, authorizer_.get(),
                           [this]() -> const metadata::MetadataImage& { return image(); });
    sim::TaskGroup tasks(fiber);
    tasks.spawn([this](sim::Fiber& task) { drive_feed(task); });
    tasks.spawn([&](sim::Fiber& task) {
        controls_.changed_.wait_until(task, sim::Deadline::never(), [this] { return ended(); });
        if (ended_) return broker.shut_down();
        broker.begin_controlled_shutdown();
        controls_.changed_.wait_until(task, sim::Deadline::never(), [this] { return ended_; });
        broker.shut_down();
    });
    broker_ = &broker;
    broker.run(fiber);
    broker_ = nullptr;
}

void Node::drive_quorum(sim::Fiber& fiber) {
    RaftTransport transport(setup_);
    const kraft::RaftNode::End end = quorum_->run(fiber, transport);
    quorum_ended_ = true;
    if (end == kraft::RaftNode::End::kFailed) end_because(fiber, "the metadata log failed");
    controls_.changed_.notify_all();
}

void Node::drive_feed(sim::Fiber& fiber) {
    feed_.run(fiber, *quorum_);
    end_because(fiber, "a record of the metadata log is invalid", true);
}

void Node::end_because(sim::Fiber& fiber, std::string_view why, bool concerns_metadata) {
    if (std::exchange(ended_, true)) return;
    fiber.incarnation().emit(NodeFailed{.node = setup_.config.node_id.value(),
                                        .why = std::string(why),
                                        .concerns_metadata = concerns_metadata},
                             {.changed = sim::Changed::kYes});
    controls_.changed_.notify_all();
}

bool NodeControls::start_up(sim::Fiber& fiber, sim::Duration time) {
    shutdown_requested_ = false;
    if (time == sim::Duration::zero()) return true;
    return !changed_.wait_until(fiber, fiber.after(time), [this] { return shutdown_requested_; });
}

void NodeControls::run_until_shutdown(sim::Fiber& fiber, const sim::FiberBody& body,
                                      const std::function<bool()>& ends_by_itself) {
    bool ended = false;
    sim::TaskGroup tasks(fiber);
    tasks.spawn([&](sim::Fiber& task) {
        body(task);
        ended = true;
        changed_.notify_all();
    });
    changed_.wait_until(fiber, sim::Deadline::never(),
                        [&] { return ended || shutdown_requested_; });
    if (!ended && ends_by_itself && ends_by_itself()) tasks.wait(fiber);
}

NodeSetup setup_at_start(NodeSetup setup, const NodeControls& controls, const sim::Host& host) {
    setup.ids = controls.ids;
    if (setup.ids && setup.ids->cluster_id) setup.cluster_id = *setup.ids->cluster_id;
    for (BrokerListener& each : setup.listeners) {
        if (each.advertised.host == kOwnIpAddress)
            each.advertised.host = host.simulation().network().names().ip_of(host.id());
    }
    return setup;
}

void run_node(sim::Fiber& fiber, const NodeSetup& setup, NodeControls& controls) {
    if (!controls.start_up(fiber, setup.start_up)) return;
    Node(setup, controls).run(fiber);
}

}  // namespace assize::model::broker
