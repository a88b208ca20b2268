#include "scenarios/kafka/real_run.h"

#include <sys/resource.h>

#include <algorithm>
#include <cstring>
#include <optional>

#include "scenarios/kafka/clients/driver_jar.h"
#include "scenarios/kafka/clients/java_clients.h"
#include "scenarios/kafka/clients/share_groups.h"
#include "scenarios/kafka/real_cluster.h"
#include "scenarios/kafka/rejections.h"
#include "scenarios/plan/kafka_release.h"
#include "scenarios/plan/topology.h"
#include "scenarios/run/run_folder.h"
#include "sim/native/os/stopwatch.h"

namespace assize::scenarios::real {

namespace {

/// Returns the plan without the simulated default latency and scheduling, because a real machine
/// has its own.
Plan without_simulated_machine(Plan plan) {
    if (plan.link.latency == sim::LinkProfile().latency) {
        plan.link.latency = sim::LatencyDistribution::fixed(sim::Duration::zero());
    }
    plan.schedule = {};
    return plan;
}

/// A worker of a hunt limits its files and its memory, and the nodes would inherit that. The usual
/// limit on open files is too low, because the number of sockets grows with the square of the
/// number of nodes.
void lift_soft_limits() {
    for (const auto resource : {RLIMIT_NOFILE, RLIMIT_FSIZE, RLIMIT_DATA}) {
        rlimit limit{};
        if (getrlimit(resource, &limit) != 0) continue;
        limit.rlim_cur = limit.rlim_max;
        setrlimit(resource, &limit);
    }
}

/// Owns the real processes of one run, which must outlive its simulation.
class RealRun {
public:
    RealRun(const Plan& plan, RunOptions options) : plan_(plan), options_(std::move(options)) {}

    sim::Result<void, std::string> prepare();
    RunResult go();

private:
    sim::Result<void, std::string> prepare_nodes();
    ClusterResult make_cluster(sim::Simulation& simulation);
    void add_findings(RunResult& result);

    Plan plan_;
    RunOptions options_;
    const supervisor::Clock clock_ =
        options_.real_time ? supervisor::Clock::kReal : supervisor::Clock::kVirtual;
    reports::RealTarget target_{.has_virtual_time = !options_.real_time};
    os::PrivateFolder temporary_;
    os::PrivateFolder sockets_;  // Null in real time.
    Distribution kafka_;
    std::unique_ptr<Nodes> nodes_;  // Null if the cluster is simulated.
    std::optional<supervisor::EventLoop> loop_;
    std::optional<supervisor::Supervisor> supervisor_;
    std::optional<JavaClients> clients_;
    std::optional<ShareGroups> share_groups_;
    std::vector<std::string> notes_;
};

sim::Result<void, std::string> RealRun::prepare() {
    if (const auto rejections = rejections_of_real_parts(plan_, "", clock_); !rejections.empty())
        return sim::Failure(rejections.front().message);
    if (const auto obstacle = options_.real_time ? std::nullopt : supervisor::find_obstacle())
        return sim::Failure("the plan needs virtual time, but Assize " + *obstacle);
    lift_soft_limits();
    std::filesystem::path& folder = options_.nodes_folder;
    if (folder.empty()) folder = *(temporary_ = TRY(os::make_private_folder()));
    folder = std::filesystem::absolute(folder);
    if (plan_.clients) {
        const KafkaChoice choice = TRY(parse_kafka_choice(*plan_.clients, true));
        const Distribution jars = TRY(find_distribution(choice, plan_.cluster));
        clients_.emplace(plan_, TRY(prepare_driver(jars, folder)), folder);
        target_.clients = jars.version;
        target_.jars_sha256[to_string(choice)] = jars.sha256;
        target_.java = jars.java_version;
    }
    if (!plan_.on) return os::make_private_folder().map([&](const auto& made) { sockets_ = made; });
    TRY(prepare_nodes());
    if (!plan_.share_consumers.empty() && !clients_)
        clients_.emplace(plan_, TRY(prepare_driver(kafka_, folder)), folder);
    if (!plan_.share_consumers.empty()) share_groups_.emplace(plan_, *clients_);
    sockets_ = nodes_->addresses().folder();
    target_.version = kafka_.version;
    target_.java = kafka_.java_version;
    options_.sees_nodes = false;
    return {};
}

/// The oldest release with which a node starts formats the disks, and limits the clients' requests.
sim::Result<void, std::string> RealRun::prepare_nodes() {
    std::map<std::string, Distribution> releases;
    const auto find = [&](const std::string& name) -> sim::Result<Distribution, std::string> {
        if (releases.contains(name)) return releases.at(name);
        const KafkaChoice choice =
            TRY(parse_kafka_choice(name.empty() ? *plan_.on : "kafka:" + name));
        const Distribution found = TRY(find_distribution(choice, plan_.cluster));
        target_.jars_sha256[to_string(choice)] = found.sha256;
        return releases[name] = found;
    };
    const auto release_of = [&](const std::string& node) {
        return sim::value_or(plan_.kafka.releases, node,
                             sim::value_or(plan_.kafka.releases, "nodes", std::string()));
    };
    const std::vector<std::string> names = format::names_of_nodes(plan_.cluster);
    for (const std::string& node : names) {
        const Distribution own = TRY(find(release_of(node)));
        if (kafka_.version.empty() || strverscmp(own.version.c_str(), kafka_.version.c_str()) < 0)
            kafka_ = own;
    }
    if (std::string why = rejection_of_releases(plan_, kafka_.version, target_.clients);
        !why.empty())
        return sim::Failure(std::move(why));
    add_features_of_release(kafka_.version, plan_.cluster);
    // An application may use whatever its release has by default.
    const bool has_all_groups = options_.external_clients && kafka_.is_at_least(4, 2);
    if (has_all_groups) plan_.cluster.features.emplace("streams.version", std::int16_t{1});
    if (has_all_groups || !plan_.share_consumers.empty())
        plan_.cluster.features.emplace("share.version", std::int16_t{1});
    nodes_ =
        TRY(Nodes::prepare(kafka_, plan_.cluster, options_.nodes_folder, {}, clock_, plan_.kafka));
    add_migration_controllers(plan_.kafka, plan_.cluster);
    for (const FaultPlan& each : plan_.faults) {
        const auto* roll = std::get_if<fault::RollingRestart>(&each.action);
        if (roll && roll->release) TRY(find(*roll->release));
    }
    if (clock_ == supervisor::Clock::kReal) return {};
    for (const auto& [name, distribution] : releases) nodes_->add_release(name, distribution);
    for (const std::string& node : names) nodes_->set_release(node, release_of(node));
    return {};
}

ClusterResult RealRun::make_cluster(sim::Simulation& simulation) {
    loop_.emplace(simulation, clock_);
    if (sockets_)
        supervisor_.emplace(
            *loop_, supervisor::SupervisorOptions{sockets_, options_.nodes_folder / kCallsFile});
    if (clients_) clients_->use(*supervisor_);
    if (!nodes_)
        return make_model_cluster(simulation, plan_,
                                  [this](sim::Instant limit) { loop_->run_until(limit); });
    return make_real_cluster(simulation, plan_, kafka_, *nodes_, *loop_,
                             supervisor_ ? &*supervisor_ : nullptr, notes_);
}

RunResult RealRun::go() {
    options_.real =
        RealProcesses{options_.real_time ? os::date_shift_of_now() : sim::Duration::zero(),
                      std::bind_front(&RealRun::make_cluster, this),
                      clients_ ? &*clients_ : nullptr, share_groups_ ? &*share_groups_ : nullptr};
    if (share_groups_)
        options_.observers.push_back(std::bind_front(&ShareGroups::observe, &*share_groups_));
    options_.over_limit = [this, given = options_.over_limit](std::uint64_t events) {
        return (clients_ && clients_->error()) || (given && given(events));
    };
    const std::int64_t cpu_ns_before = os::own_cpu_ns();
    RunResult result = run(options_.real_time ? without_simulated_machine(plan_) : plan_, options_);
    if (nodes_) nodes_->stop();
    target_.assize_cpu_ns = os::own_cpu_ns() - cpu_ns_before;
    add_findings(result);
    return result;
}

void RealRun::add_findings(RunResult& result) {
    target_.nodes_cpu_ns = (supervisor_ ? supervisor_->cpu_time : nodes_->cpu_time()).nanoseconds();
    target_.is_replayable = supervisor_ && supervisor_->is_repeatable;
    result.target = target_;
    if (share_groups_) std::ranges::copy(share_groups_->notes(), std::back_inserter(result.notes));
    std::ranges::move(notes_, std::back_inserter(result.notes));
    if (nodes_)
        std::ranges::move(notes_on_ignored_settings(plan_, clock_),
                          std::back_inserter(result.notes));
    if (clients_ && clients_->error())
        result.errors.insert(result.errors.begin(), {*clients_->error()});
    if (!supervisor_) return;
    std::ranges::copy(supervisor_->unsupported, std::back_inserter(result.notes));
    if (!supervisor_->calls.close())
        result.file_errors.push_back("cannot write " +
                                     (options_.nodes_folder / kCallsFile).string());
    // Two runs are the same only if the processes made the same calls. That includes their logs.
    result.trace_hash ^= supervisor_->calls.hash();
}

}  // namespace

RunResult run_on_kafka(const Plan& plan, RunOptions options) {
    RealRun real(plan, std::move(options));
    const auto prepared = real.prepare();
    if (prepared) return real.go();
    RunResult failed;
    failed.errors.push_back({prepared.error()});
    return failed;
}

}  // namespace assize::scenarios::real
