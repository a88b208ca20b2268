#include "scenarios/kafka/real_run.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/resource.h>

#include <algorithm>
#include <cstring>
#include <optional>

#include "scenarios/kafka/clients/driver_jar.h"
#include "scenarios/kafka/clients/java_clients.h"
#include "scenarios/kafka/clients/share_groups.h"
#include "scenarios/kafka/hooks/rewritten_jars.h"
#include "scenarios/kafka/hooks/run_hooks.h"
#include "scenarios/kafka/nodes/java.h"
#include "scenarios/kafka/real_cluster.h"
#include "scenarios/kafka/rejections.h"
#include "scenarios/kafka/warm/warm_jvm.h"
#include "scenarios/plan/kafka_release.h"
#include "scenarios/plan/topology.h"
#include "scenarios/run/run_folder.h"
#include "sim/native/os/machine_state.h"
#include "sim/native/os/stopwatch.h"
#include "sim/native/supervisor/processor.h"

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

bool is_unexplained(const checkers::PropertyVerdict& property) {
    return property.has_violation() && property.guaranteed == checkers::Guaranteed::kYes &&
           !property.caveat;
}

std::string first_release_of(const Plan& plan, const std::string& node) {
    return sim::value_or(plan.kafka.releases, node,
                         sim::value_or(plan.kafka.releases, "nodes", std::string()));
}

std::string choice_of_release(const Plan& plan, const std::string& name) {
    return name.empty() ? *plan.on : "kafka:" + name;
}

/// Returns the releases of the nodes, by their names in the plan. The name of Plan::on is empty.
sim::Result<std::map<std::string, Distribution>, std::string> releases_of_nodes(const Plan& plan) {
    std::map<std::string, Distribution> releases;
    if (!plan.on) return releases;
    for (const std::string& node : format::names_of_nodes(plan.cluster))
        releases[first_release_of(plan, node)] = {};
    for (const FaultPlan& each : plan.faults) {
        const auto* roll = std::get_if<fault::RollingRestart>(&each.action);
        if (roll && roll->release) releases[*roll->release] = {};
    }
    for (auto& [name, found] : releases) {
        const KafkaChoice choice = TRY(parse_kafka_choice(choice_of_release(plan, name)));
        found = TRY(find_distribution(choice, plan.cluster));
    }
    return releases;
}

/// Returns all releases of the nodes and the clients, with the plan's kind of jars.
sim::Result<std::vector<Distribution>, std::string> all_releases(const Plan& plan,
                                                                 const Progress& progress = {}) {
    std::vector<Distribution> all;
    const auto of_nodes = TRY(releases_of_nodes(plan));
    for (const auto& [name, found] : of_nodes) all.push_back(found);
    if (plan.clients) {
        const KafkaChoice choice = TRY(parse_kafka_choice(*plan.clients, true));
        all.push_back(TRY(find_distribution(choice, plan.cluster)));
    }
    for (Distribution& each : all) each = TRY(with_jars(each, jars_of(plan), progress));
    return all;
}

sim::Result<void, std::string> warm_up_all(const std::vector<Distribution>& releases,
                                           const Progress& progress) {
    for (const Distribution& each : releases) TRY(warm_jvm(each, {}, progress));
    return {};
}

/// Owns the real processes of one run, which must outlive its simulation.
class RealRun {
public:
    RealRun(const Plan& plan, RunOptions options) : plan_(plan), options_(std::move(options)) {}

    sim::Result<void, std::string> prepare();
    RunResult go();

private:
    sim::Result<void, std::string> prepare_nodes();
    sim::Result<void, std::string> prepare_clients(const Distribution& jars);
    sim::Result<supervisor::Sandbox, std::string> jvm_of_nodes(const Distribution& original);
    void note_release(const std::string& choice, const Distribution& release);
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
    RunHooks hooks_;
    std::unique_ptr<Nodes> nodes_;  // Null if the cluster is simulated.
    std::optional<supervisor::EventLoop> loop_;
    std::optional<supervisor::Supervisor> supervisor_;
    std::optional<JavaClients> clients_;
    std::optional<ShareGroups> share_groups_;
    std::vector<std::string> notes_;
    UnusualErrors unusual_;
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
    if (!options_.real_time) {
        if (std::string note = TRY(choose_jvms(plan_)); !note.empty()) notes_.push_back(note);
        target_.has_warm_jvms = plan_.kafka.jvms == Jvms::kWarm;
    }
    if (plan_.clients) {
        const KafkaChoice choice = TRY(parse_kafka_choice(*plan_.clients, true));
        const Distribution jars = TRY(find_distribution(choice, plan_.cluster));
        TRY(prepare_clients(jars));
        target_.clients = jars.version;
        note_release(*plan_.clients, jars);
    }
    if (!plan_.on) return os::make_private_folder().map([&](const auto& made) { sockets_ = made; });
    TRY(prepare_nodes());
    if (!plan_.share_consumers.empty() && !clients_) TRY(prepare_clients(kafka_));
    if (!plan_.share_consumers.empty()) share_groups_.emplace(plan_, *clients_);
    sockets_ = nodes_->addresses().folder();
    target_.version = kafka_.version;
    options_.sees_nodes = false;
    return {};
}

sim::Result<void, std::string> RealRun::prepare_clients(const Distribution& jars) {
    const std::filesystem::path& folder = options_.nodes_folder;
    TRY(write_logging_settings(folder));
    const Distribution release = TRY(with_jars(jars, jars_of(plan_)));
    supervisor::Sandbox jvm =
        TRY(target_.has_warm_jvms ? warm_jvm(release, folder) : prepare_driver(release, folder));
    TRY(hooks_.connect(release, jvm, folder));
    clients_.emplace(plan_, std::move(jvm), folder);
    return {};
}

sim::Result<supervisor::Sandbox, std::string> RealRun::jvm_of_nodes(const Distribution& original) {
    const std::filesystem::path& folder = options_.nodes_folder;
    const Distribution release = TRY(with_jars(original, jars_of(plan_)));
    supervisor::Sandbox jvm = TRY(target_.has_warm_jvms ? warm_jvm(release, folder)
                                                        : Nodes::cold_jvm(release, folder, clock_));
    TRY(hooks_.connect(release, jvm, folder));
    return jvm;
}

void RealRun::note_release(const std::string& choice, const Distribution& release) {
    target_.jars_sha256[choice] = release.sha256;
    target_.java = release.java_version;
    if (options_.real_time) return;
    // A folder of jars may have another path on another machine.
    target_.environment.insert(
        {{fmt::format("{}_jars_{}", choice.starts_with("java:") ? "client" : "node",
                      release.version),
          release.sha256},
         {"kernel", os::kernel_release()},
         {"processor", supervisor::describe_visible_processor()}});
    if (release.jdk) target_.environment.insert(release.jdk->sums.begin(), release.jdk->sums.end());
}

/// The oldest release with which a node starts formats the disks, and limits the clients' requests.
sim::Result<void, std::string> RealRun::prepare_nodes() {
    const auto releases = TRY(releases_of_nodes(plan_));
    for (const auto& [name, found] : releases) note_release(choice_of_release(plan_, name), found);
    const std::vector<std::string> names = format::names_of_nodes(plan_.cluster);
    for (const std::string& node : names) {
        const Distribution& own = releases.at(first_release_of(plan_, node));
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
    std::optional<supervisor::Sandbox> jvm;
    if (!options_.real_time) jvm = TRY(jvm_of_nodes(kafka_));
    nodes_ =
        TRY(Nodes::prepare(kafka_, plan_.cluster, options_.nodes_folder, {}, plan_.kafka, jvm));
    add_migration_controllers(plan_.kafka, plan_.cluster);
    if (options_.real_time) return {};
    for (const auto& [name, found] : releases) nodes_->add_release(name, TRY(jvm_of_nodes(found)));
    for (const std::string& node : names) nodes_->set_release(node, first_release_of(plan_, node));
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
                             supervisor_ ? &*supervisor_ : nullptr, notes_, unusual_);
}

RunResult RealRun::go() {
    options_.real = RealProcesses{
        options_.real_time ? os::date_shift_of_now() : sim::Duration::zero(),
        std::bind_front(&RealRun::make_cluster, this), clients_ ? &*clients_ : nullptr,
        share_groups_ ? &*share_groups_ : nullptr, hooks_.empty() ? nullptr : &hooks_};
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
    target_.unusual_errors = unusual_.counts();
    result.target = target_;
    if (!unusual_.counts().empty()) {
        notes_.push_back(fmt::format("the nodes logged exceptions that Kafka does not expect: {}",
                                     fmt::join(sim::keys_of(unusual_.counts()), ", ")));
    }
    if (plan_.kafka.jars == Jars::kCoverage) {
        const std::string& release = plan_.on ? *plan_.on : *plan_.clients;
        result.coverage = hooks_.probes_of(sim::value_or(target_.jars_sha256, release, ""));
    }
    if (share_groups_) std::ranges::copy(share_groups_->notes(), std::back_inserter(result.notes));
    std::ranges::move(notes_, std::back_inserter(result.notes));
    if (nodes_)
        std::ranges::move(notes_on_ignored_settings(plan_, clock_),
                          std::back_inserter(result.notes));
    if (clients_ && clients_->error())
        result.errors.insert(result.errors.begin(), {*clients_->error()});
    if (!supervisor_) return;
    if (target_.has_warm_jvms && std::ranges::any_of(result.verdict.properties, is_unexplained)) {
        result.notes.emplace_back(
            "the JVMs were copies of a warm one. Before you report a bug of Kafka, repeat the "
            "failure on cold JVMs, with `assize run PLAN --set kafka.jvms=cold` and several seeds");
    }
    std::ranges::copy(supervisor_->unsupported, std::back_inserter(result.notes));
    if (!supervisor_->calls.close())
        result.file_errors.push_back("cannot write " +
                                     (options_.nodes_folder / kCallsFile).string());
    // Two runs are the same only if the processes made the same calls. That includes their logs.
    result.trace_hash ^= supervisor_->calls.hash();
}

}  // namespace

sim::Result<std::string, std::string> choose_jvms(Plan& plan, const Progress& progress) {
    lift_soft_limits();
    pin_jars(plan);
    const std::vector<Distribution> releases = TRY(all_releases(plan, progress));
    std::optional<Jvms>& jvms = plan.kafka.jvms;
    if (jvms == Jvms::kCold) return "";
    const auto warm = warm_up_all(releases, progress);
    if (!warm && jvms) {
        return sim::Failure(
            fmt::format("the plan needs warm JVMs, but {}\nFor another run on cold JVMs, use "
                        "`assize run PLAN --set kafka.jvms=cold`",
                        warm.error()));
    }
    jvms = warm ? Jvms::kWarm : Jvms::kCold;
    return warm ? "" : "the JVMs start cold, which is much slower, because " + warm.error();
}

sim::Result<std::vector<FileError>, std::string> unknown_places(const Plan& plan,
                                                                std::string_view path,
                                                                const Progress& progress) {
    std::vector<FileError> errors;
    if (std::ranges::none_of(plan.faults, stalls_thread)) return errors;
    const std::vector<Distribution> releases = TRY(all_releases(plan, progress));
    const auto places = sim::collect<std::vector<CodePlace>>(releases, places_of);
    for (const FaultPlan& each : plan.faults) {
        const auto* stall = std::get_if<fault::StallThread>(&each.action);
        const auto has_it = [&](const auto& own) { return find_places(own, *stall).has_value(); };
        if (!stall || std::ranges::any_of(places, has_it)) continue;
        errors.push_back({std::string(path), each.line, each.line > 0 ? 1 : 0,
                          fmt::format("in Kafka {}, {}", releases.front().version,
                                      find_places(places.front(), *stall).error())});
    }
    return errors;
}

RunResult run_on_kafka(const Plan& plan, RunOptions options) {
    RealRun real(plan, std::move(options));
    const auto prepared = real.prepare();
    if (prepared) return real.go();
    RunResult failed;
    failed.errors.push_back({prepared.error()});
    return failed;
}

}  // namespace assize::scenarios::real
