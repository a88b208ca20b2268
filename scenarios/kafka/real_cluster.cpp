#include "scenarios/kafka/real_cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <map>
#include <optional>
#include <set>

#include "checkers/check.h"
#include "checkers/core/property_table.h"
#include "checkers/verdict_inputs.h"
#include "model/events/trial.h"
#include "scenarios/kafka/cold_start.h"
#include "scenarios/kafka/inside/final_files.h"
#include "scenarios/kafka/inside/log_tail.h"
#include "scenarios/kafka/inside/logged_events.h"
#include "scenarios/kafka/inside/node_errors.h"
#include "scenarios/kafka/operations.h"
#include "scenarios/kafka/polled_details.h"
#include "scenarios/kafka/proxy/proxy.h"
#include "scenarios/kafka/view_events.h"
#include "scenarios/plan/quantity_text.h"
#include "sim/events.h"
#include "sim/native/os/machine_state.h"
#include "sim/network/network.h"
#include "sim/scope_exit.h"

namespace assize::scenarios::real {

namespace {

/// The time limit for starting the JVMs. It is long because each JVM needs several seconds of CPU
/// time, and all of them start at once on a machine that may be busy.
constexpr sim::Duration kStartOfJvms = sim::Duration::seconds(240);
constexpr sim::Duration kLookAtJvmAfter = sim::Duration::milliseconds(20);

/// With less idle time than this, the JVMs often have to wait for a processor.
constexpr std::int64_t kMinIdlePercent = 10;

/// The user of a session can add faults at any time.
bool may_have_disk_faults(const Plan& plan) {
    const auto is_served = [](const auto& node) { return served_listener_of(node).has_value(); };
    return std::ranges::any_of(plan.cluster.nodes, is_served) ||
           std::ranges::any_of(plan.faults, [](const FaultPlan& each) {
               return std::holds_alternative<fault::Disk>(each.action);
           });
}

/// The simulated hosts and processes that represent real nodes. Whatever happens to a simulated
/// process, such as a crash or a pause, is also done to its JVM.
class RealCluster final : public ClusterUnderTest, private sim::TraceSubscriber {
public:
    RealCluster(sim::Simulation& simulation, const Plan& plan, const Distribution& distribution,
                Nodes& nodes, supervisor::EventLoop& loop, supervisor::Supervisor* supervisor,
                std::vector<std::string>& notes, UnusualErrors& unusual);
    ~RealCluster() override;

    sim::Result<void, std::string> open_proxy();

    model::Cluster* model_cluster() override { return nullptr; }
    void run_until(sim::Instant limit) override;
    void advance(sim::Instant limit) override { loop_.run_until(limit); }
    model::config::Release release() const override {
        using enum model::config::Release;
        return distribution_.is_at_least(4, 1) ? k4_4 : k3_9;
    }

    sim::Duration start() override;
    bool is_up() const override { return is_warm_ && serves(); }
    bool has_failed_to_start() const override { return !ended_by_itself_.empty(); }
    std::string why_not_up() const override;

    sim::Host& host(std::string_view node) const override { return *hosts_.find(node)->second; }
    sim::Process& process(std::string_view node) const override {
        return *host(node).processes().front();
    }
    std::vector<sim::Address> bootstrap() const override { return all_with(Service::kBroker); }
    std::vector<sim::Address> zookeeper_addresses() const override {
        return all_with(Service::kZooKeeperClient);
    }
    void shut_down(std::string_view node) override;
    bool expire_session(std::string_view broker) override;

    std::optional<model::BrokerId> active_controller() const override {
        return view_.active_controller();
    }
    std::optional<std::string> zookeeper_leader() const override {
        return view_.zookeeper_leader();
    }
    const model::metadata::MetadataImage* image() const override {
        return active_controller() ? &view_.image() : nullptr;
    }
    std::optional<model::BrokerState> broker_state(std::string_view broker) const override;
    const model::metadata::TopicImage* find_topic(const model::Uuid& id) const override {
        return view_.image().topics.find(id);
    }
    KafkaOperations* operations() override { return &operations_; }
    void follow(const std::vector<checkers::AdminRequest>& all) override { events_.follow(all); }
    void add_details(monitor::ClusterStatus& status) const override { details_.add_to(status); }
    bool has_offline_directory(std::string_view node) const override {
        return tails_.find(node)->second.has_offline_directory() &&
               broker_state(node) == model::BrokerState::kRunning;
    }
    bool is_replicated(const model::TopicPartition& partition) override {
        return view_.is_replicated(partition);
    }
    std::vector<std::string> check_files(checkers::CheckerSet& checked,
                                         checkers::OutsideEvidence& outside) override;

private:
    void add_host(const std::string& name, const auto& node);
    void emit_logged(const std::string& node);
    void note_fault(const sim::Event& event);
    void write_clock();
    void note_overload();
    sim::Result<int, std::string> run_in_real_time(sim::Fiber& fiber, NodeProcess& jvm);
    bool serves() const { return image() && view_.are_all_serving(); }
    void run_node(sim::Fiber& fiber, const NodeServices& node);
    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override { return true; }
    std::vector<sim::Address> all_with(Service service) const;

    sim::Simulation& simulation_;
    const Plan& plan_;
    const model::ClusterConfig& config_;
    const Distribution& distribution_;
    Nodes& nodes_;
    std::vector<std::string>& notes_;
    UnusualErrors& unusual_;
    supervisor::EventLoop& loop_;
    supervisor::Supervisor* const supervisor_;
    PolledView view_;
    ViewEvents events_;
    PolledDetails details_{view_};
    Migration migration_{plan_, *this, nodes_, view_};
    Operations operations_{plan_, *this, nodes_, migration_};
    std::unique_ptr<Proxy> proxy_;
    std::map<std::string, sim::Host*, std::less<>> hosts_;
    std::map<std::string, sim::Duration> start_ups_;
    std::map<std::string, LogTail, std::less<>> tails_;
    std::map<std::string, LoggedEvents> logged_;
    NodeErrors errors_;
    std::set<std::string, std::less<>> shutting_down_;
    /// For each node that exited by itself, a description of its last exit.
    std::map<std::string, std::string> ended_by_itself_;
    bool has_had_zookeeper_ = false;
    bool is_warm_ = false;  // True after finish_cold_start() has returned.
    os::ProcessorTicks ticks_when_warm_;
    /// The value of EventLoop::left_out() when the last line of kClockFile was written.
    sim::Duration left_out_at_last_line_ = sim::Duration::zero();
};

RealCluster::RealCluster(sim::Simulation& simulation, const Plan& plan,
                         const Distribution& distribution, Nodes& nodes,
                         supervisor::EventLoop& loop, supervisor::Supervisor* supervisor,
                         std::vector<std::string>& notes, UnusualErrors& unusual)
    : simulation_(simulation),
      plan_(plan),
      config_(plan.cluster),
      distribution_(distribution),
      nodes_(nodes),
      notes_(notes),
      unusual_(unusual),
      loop_(loop),
      supervisor_(supervisor),
      view_(loop_, config_, distribution, nodes.addresses()),
      events_(plan, *this) {
    for (const model::NodeConfig& node : config_.nodes) {
        add_host(node.name(), node);
        logged_.try_emplace(node.name(), simulation.trace(), node.id.value());
    }
    auto servers = config_.ensemble.nodes;
    servers.resize(static_cast<std::size_t>(config_.zookeepers));
    std::int32_t number = 0;
    for (const auto& server : servers) add_host(model::zookeeper_name(++number), server);
    simulation.trace().subscribe(*this);
    if (!supervisor_) write_clock();
}

void RealCluster::add_host(const std::string& name, const auto& node) {
    sim::Host& added = simulation_.add_host({.name = name, .clock = node.clock, .disk = node.disk});
    if (node.bandwidth) simulation_.network().limit_host(added.id(), *node.bandwidth);
    hosts_[name] = &added;
    if (node.disk.capacity_bytes < sim::DiskProfile().capacity_bytes)
        errors_.faults.with_bad_disk.insert(name);
    start_ups_.emplace(name, node.start_up);
    tails_.try_emplace(name, nodes_.node(name).log());
}

void RealCluster::emit_logged(const std::string& node) {
    // Incarnation::emit() would drop the last lines of a process that a fault has just killed.
    const sim::Emitter emitter{process(node).id(), process(node).incarnation_id()};
    if (migration_.has_stopped(node)) errors_.on_shutdown(node);
    const auto on_line = [&](std::string_view line) {
        if (logged_.contains(node)) logged_.at(node).take(line, simulation_.now(), emitter);
        errors_.on_line(node, line);
        unusual_.on_line(line);
    };
    for (const NodeErrorLogged& each : tails_.at(node).read(on_line)) {
        simulation_.trace().emit(simulation_.now(), emitter, each, {.changed = sim::Changed::kYes});
        errors_.on_error(node, each, sim::EventId(simulation_.trace().size()));
    }
}

std::vector<std::string> RealCluster::check_files(checkers::CheckerSet& checked,
                                                  checkers::OutsideEvidence& outside) {
    // In virtual time, the JVMs stand still while the simulation does not run.
    for (const auto& each : hosts_) nodes_.node(each.first).kill();
    for (const auto& each : hosts_) nodes_.node(each.first).stop();
    // The nodes' clocks kept running while the run's clock was stopped.
    if (!supervisor_) checked.setup().date_shift += loop_.left_out() + sim::Duration::seconds(1);
    const auto is_understood = [](const auto& each) { return each.second.knows_replicas(); };
    if (!plan_.topics.empty() && std::ranges::none_of(logged_, is_understood))
        outside.missing_checks.push_back(
            {"which broker acted as a leader, because no node's log has a known line about that"});
    std::vector<std::string> notes = operations_.report(outside.unknowns);
    std::ranges::move(check_replica_files(plan_, *this, nodes_, view_.image(), checked, outside),
                      std::back_inserter(notes));
    // If a node never recovers, liveness.cluster-recovers reports its errors.
    const checkers::RunState& run = checked.run_state();
    std::vector<checkers::Violation> errors = errors_.unexplained();
    std::erase_if(errors, [&](const checkers::Violation& each) {
        return run.healing().has_failed() && run.is_in_restart_loop(each.scope.node);
    });
    if (!errors.empty())
        outside.findings.push_back(
            {.property = checkers::Property::kBrokerLifecycle, .violations = std::move(errors)});
    return notes;
}

void RealCluster::write_clock() {
    left_out_at_last_line_ = loop_.left_out();
    const auto ns = static_cast<double>(simulation_.now().since_origin().nanoseconds());
    std::ofstream(nodes_.folder() / kClockFile, std::ios::app)
        << fmt::format("{:.3f} ms is {}\n", ns / 1e6, os::utc_now_in_ms());
}

RealCluster::~RealCluster() {
    simulation_.trace().unsubscribe(*this);
    for (const auto& [node, how] : ended_by_itself_) {
        notes_.push_back(fmt::format("{} {}: see {}", node, how, nodes_.node(node).log().string()));
    }
    if (!supervisor_) note_overload();
}

void RealCluster::note_overload() {
    const os::ProcessorTicks ticks = os::processor_ticks();
    const std::int64_t all = ticks.all - ticks_when_warm_.all;
    const std::int64_t idle = ticks.idle - ticks_when_warm_.idle;
    if (is_warm_ && all > 0 && idle * 100 < all * kMinIdlePercent) {
        notes_.push_back(fmt::format(
            "the machine was overloaded: its processors were idle for {} % of the run, so slow "
            "nodes may have changed the result",
            idle * 100 / all));
    }
    if (loop_.left_out() < sim::Duration::seconds(1)) return;
    notes_.push_back(fmt::format(
        "the machine was busy: the clock of the run left out {} in which the nodes went on",
        to_words(sim::Duration::seconds(loop_.left_out() / sim::Duration::seconds(1)))));
}

sim::Result<void, std::string> RealCluster::open_proxy() {
    proxy_ = TRY(Proxy::open(loop_, nodes_.addresses(), distribution_.version));
    return {};
}

void RealCluster::run_until(sim::Instant limit) {
    loop_.run_until(limit);
    if (loop_.left_out() != left_out_at_last_line_) write_clock();
    for (const auto& each : tails_) emit_logged(each.first);
    if (view_.update() && is_warm_) events_.emit();
    if (active_controller()) proxy_->on_first_controller();
    has_had_zookeeper_ = has_had_zookeeper_ || zookeeper_leader();
}

sim::Duration RealCluster::start() {
    for (const NodeServices& node : nodes_.addresses().nodes()) {
        host(node.name).start(node.name,
                              [this, &node](sim::Fiber& fiber) { run_node(fiber, node); });
    }
    simulation_.add_host({.name = "cold-start"}).start("cold-start", [this](sim::Fiber& fiber) {
        std::optional<sim::FiberHandle> migration;
        if (plan_.kafka.migration_controllers)
            migration = fiber.spawn(std::bind_front(&Migration::run, &migration_));
        while (!serves()) fiber.sleep(kLookAtJvmAfter);
        // In virtual time, a JVM is no slower at first than later.
        if (!supervisor_) finish_cold_start(fiber, plan_, *this, loop_, nodes_.addresses());
        is_warm_ = true;
        ticks_when_warm_ = os::processor_ticks();
        if (migration) fiber.join(*migration);
    });
    sim::Duration longest = sim::Duration::zero();
    for (const auto& [node, start_up] : start_ups_) longest = std::max(longest, start_up);
    return kStartOfJvms + longest;
}

void RealCluster::run_node(sim::Fiber& fiber, const NodeServices& node) {
    NodeProcess& jvm = nodes_.node(node.name);
    const sim::ScopeExit at_death([&] {
        jvm.kill();
        shutting_down_.erase(node.name);
    });
    if (supervisor_) fiber.sleep(start_ups_.at(node.name));
    // Start a broker's JVM only after ZooKeeper has come up. A broker gives up after
    // zookeeper.connection.timeout.ms, and the ensemble may need longer than that to start.
    const bool needs_zookeeper = config_.zookeepers > 0 && node.services[0] == Service::kBroker;
    while (jvm.is_running() || (needs_zookeeper && !has_had_zookeeper_))
        fiber.sleep(kLookAtJvmAfter);
    migration_.hold_back(fiber, node.name);
    if (shutting_down_.contains(node.name)) return;
    emit_logged(node.name);
    tails_.at(node.name).begin_jvm();
    errors_.on_start(node.name);
    proxy_->serve(fiber, node.name);
    for (const Service service : node.services) {
        if (service == Service::kZooKeeperQuorum || service == Service::kZooKeeperElection)
            continue;
        fiber.spawn([this, &node, service](sim::Fiber& own) {
            if (service != Service::kServed) return view_.poll(own, node.name, service);
            details_.poll(own, loop_, address_of(nodes_.addresses(), node.name, service),
                          *sim::find_by(config_.nodes, node.name, &model::NodeConfig::name));
        });
    }
    const auto status = supervisor_ ? jvm.run(fiber, *supervisor_, may_have_disk_faults(plan_))
                                    : run_in_real_time(fiber, jvm);
    emit_logged(node.name);
    if (status && shutting_down_.contains(node.name)) return;
    // Without this event, the exit would look like an orderly shutdown.
    if (LoggedEvents* logged = sim::lookup(logged_, node.name); logged && status && *status != 0)
        fiber.incarnation().emit(logged->failure_of_exit(*status), {.changed = sim::Changed::kYes});
    if (status && !migration_.has_stopped(node.name))
        errors_.on_exit(node.name, *status, sim::EventId(simulation_.trace().size()));
    migration_.hold_back(fiber, node.name);
    ended_by_itself_[node.name] = status ? fmt::format("ended by itself with status {}", *status)
                                         : fmt::format("could not be started ({})", status.error());
}

sim::Result<int, std::string> RealCluster::run_in_real_time(sim::Fiber& fiber, NodeProcess& jvm) {
    TRY(jvm.start());
    while (jvm.is_running()) fiber.sleep(kLookAtJvmAfter);
    return *jvm.exit_status();
}

void RealCluster::note_fault(const sim::Event& event) {
    NodeErrors::Faults& faults = errors_.faults;
    faults.has_any |= event.as<model::FaultBegan>() != nullptr;
    faults.has_damaged_message |= event.as<sim::FrameCorrupted>() != nullptr;
    const auto* struck = event.as<sim::DiskFaultFired>();
    const auto* wiped = event.as<sim::HostWiped>();
    if (!wiped && (!struck || struck->effect == "slow" || struck->effect == "stuck")) return;
    const std::string& name = simulation_.host(wiped ? wiped->host : struck->host).name();
    if (struck) faults.with_bad_disk.insert(name);
    const auto* node = sim::find_by(config_.nodes, name, &model::NodeConfig::name);
    const bool votes = node ? node->is_controller() : hosts_.contains(name);
    if (votes && (wiped || struck->effect != "fails")) faults.forgetful_voters.insert(name);
}

void RealCluster::on_event(const sim::Event& event) {
    note_fault(event);
    if (const auto* fencing = event.as<model::BrokerFencingChanged>())
        return events_.on_fencing(*fencing);
    if (const auto* lost = event.as<sim::HostLostPower>()) {
        const std::string& name = simulation_.host(lost->host).name();
        if (hosts_.contains(name)) nodes_.node(name).lose_power();
    }
    const auto* wiped = event.as<sim::HostWiped>();
    const bool is_paused = event.as<sim::ProcessPaused>() != nullptr;
    if (!wiped && !is_paused && !event.as<sim::ProcessResumed>()) return;
    const std::string& name = wiped ? simulation_.host(wiped->host).name()
                                    : simulation_.process(event.emitter->process).name();
    if (!hosts_.contains(name)) return;
    NodeProcess& jvm = nodes_.node(name);
    if (wiped) return jvm.wipe();
    return is_paused ? jvm.pause() : jvm.resume();
}

void RealCluster::shut_down(std::string_view node) {
    if (!process(node).alive()) return;
    shutting_down_.emplace(node);
    errors_.on_shutdown(std::string(node));
    nodes_.node(node).terminate();
}

// ZooKeeper has no command to expire a session. But any client that knows the session's password
// can take over the session and close it.
bool RealCluster::expire_session(std::string_view broker) {
    namespace zookeeper = model::zookeeper;
    const auto leader = zookeeper_leader();
    const auto session = proxy_->session_of(std::string(broker));
    if (!leader || !session || !process(broker).alive()) return false;
    const RealAddress to = address_of(nodes_.addresses(), *leader, Service::kZooKeeperClient);
    const zookeeper::ConnectRequest take_over{.timeout_ms = session->timeout_ms,
                                              .session = session->session,
                                              .password = session->password};
    process(*leader).spawn([this, to, take_over](sim::Fiber& fiber) {
        RealSocket socket(loop_, to);
        const zookeeper::Request end{.op = zookeeper::OpCode::kCloseSession};
        for (const zookeeper::Frame& frame : {encode(take_over), encode(1, end)}) {
            if (!socket.send(fiber, frame) || !socket.receive_frame(fiber)) return;
        }
    });
    return true;
}

std::optional<model::BrokerState> RealCluster::broker_state(std::string_view broker) const {
    if (!process(broker).alive()) return std::nullopt;
    if (shutting_down_.contains(broker)) return model::BrokerState::kShuttingDown;
    return view_.is_serving(broker) ? model::BrokerState::kRunning : model::BrokerState::kStarting;
}

std::string RealCluster::why_not_up() const {
    const auto with_log = [&](const std::string& node, std::string_view what) {
        const NodeProcess& jvm = nodes_.node(node);
        return fmt::format("the cluster did not start: {} {}. The end of {}:\n{}", node, what,
                           jvm.log().string(), jvm.end_of_log());
    };
    if (has_failed_to_start()) {
        return with_log(ended_by_itself_.begin()->first, ended_by_itself_.begin()->second);
    }
    if (config_.zookeepers > 0 && !has_had_zookeeper_) {
        return with_log(model::zookeeper_name(1), "and the other servers have no leader");
    }
    for (const model::NodeConfig& node : config_.nodes) {
        if (node.is_controller() && !active_controller()) {
            return with_log(node.name(), "and the other controllers have no leader");
        }
    }
    const auto late = std::ranges::find_if(config_.nodes, [&](const model::NodeConfig& node) {
        return node.is_broker() && !view_.is_serving(node.name());
    });
    return late == config_.nodes.end() ? "the cluster did not start: its brokers are too slow"
                                       : with_log(late->name(), "does not serve clients");
}

std::vector<sim::Address> RealCluster::all_with(Service service) const {
    std::vector<sim::Address> all;
    for (const NodeServices& node : nodes_.addresses().nodes()) {
        if (!sim::contains(node.services, service)) continue;
        all.push_back({host(node.name).id(), proxy_->simulated_port(service)});
    }
    return all;
}

}  // namespace

ClusterResult make_real_cluster(sim::Simulation& simulation, const Plan& plan,
                                const Distribution& distribution, Nodes& nodes,
                                supervisor::EventLoop& loop, supervisor::Supervisor* supervisor,
                                std::vector<std::string>& notes, UnusualErrors& unusual) {
    auto made = std::make_unique<RealCluster>(simulation, plan, distribution, nodes, loop,
                                              supervisor, notes, unusual);
    TRY(made->open_proxy());
    return made;
}

}  // namespace assize::scenarios::real
