#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "model/config/key_text.h"
#include "scenarios/console/print_error.h"
#include "scenarios/plan/format/java_properties.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/units.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/serve/app/programs.h"
#include "scenarios/serve/app/virtual_time_runner.h"
#include "scenarios/serve/http/access.h"
#include "scenarios/serve/plan_with_listeners.h"
#include "scenarios/serve/session_loop.h"
#include "scenarios/serve/sockets/live_source.h"
#include "scenarios/serve/sockets/session_security.h"
#include "sim/native/os/stopwatch.h"
#include "sim/native/supervisor/sandbox.h"

namespace assize::scenarios {
namespace {

constexpr int kPortMax = 65'535;
/// The defaults of `within`. The first outlasts the five minutes of many leases and retries, such
/// as librdkafka's message.timeout.ms. In real time, every session would be too slow with it.
constexpr sim::Duration kWithinInVirtualTime = sim::Duration::seconds(360);
constexpr sim::Duration kWithinInRealTime = sim::Duration::seconds(5);

/// The scenario that `assize serve` uses if the user gives no scenario.
constexpr std::string_view kQuietCluster = R"(title = "A cluster for development"
[cluster]
brokers = 3
controllers = 1
[cluster.config]
"group.initial.rebalance.delay.ms" = 0
[cluster.link]
latency = "20us"
)";

/// The simulated clients that --traffic adds if the user gives no scenario.
constexpr std::string_view kQuietTraffic = R"([[topic]]
name = "orders"
partitions = 3
[[producer]]
topic = "orders"
rate = 20
keys = 10
[[consumer]]
topics = ["orders"]
group = "billing"
count = 2
)";

std::optional<std::string> check_serve_options(const ServeOptions& options) {
    constexpr std::size_t kHostBytesMax = 253;
    for (const auto& [name, port] :
         {std::pair("--port", options.port), {"--http", options.http_port}}) {
        if (port >= 0 && port <= kPortMax) continue;
        return fmt::format("{} is {}; expected a port up to {}, or 0 for free ports", name, port,
                           kPortMax);
    }
    if (!(options.speed >= serve::ClockPace::kSpeedMin &&
          options.speed <= serve::ClockPace::kSpeedMax)) {
        return fmt::format("--speed is {}; expected a number from 0.01 to 1000", options.speed);
    }
    for (const auto& [name, time] :
         {std::pair("--for", options.length), {"--stuck-after", options.stuck_after}}) {
        if (!time || format::read_duration(*time) > sim::Duration::zero()) continue;
        return fmt::format("{} is '{}'; expected a duration such as 60s or 5m", name, *time);
    }
    if (os::kind_of_address(options.listen) == os::AddressKind::kInvalid) {
        return fmt::format("--listen is '{}'; expected an IP address such as 0.0.0.0",
                           options.listen);
    }
    if (options.security && *options.security != "ssl" && *options.security != "sasl_plaintext" &&
        *options.security != "sasl_ssl") {
        return fmt::format("--security is '{}'; expected ssl, sasl_plaintext or sasl_ssl",
                           *options.security);
    }
    if (options.virtual_time &&
        (options.speed != 1 || options.advertise || options.listen != ServeOptions().listen))
        return "--speed, --listen and --advertise do not work with --virtual-time";
    if (!options.advertise) return std::nullopt;
    const std::string& host = *options.advertise;
    const bool is_name =
        !host.empty() && host.size() <= kHostBytesMax && host.find_first_of(":/, ") == host.npos;
    if (is_name || os::kind_of_address(host) != os::AddressKind::kInvalid) return std::nullopt;
    return fmt::format("--advertise is '{}'; expected a host name or an IP address, without a port",
                       host);
}

/// Returns the folders of the input files, and the key stores that --set names.
std::vector<std::filesystem::path> places_of_stores(const ServeOptions& options) {
    std::vector<std::filesystem::path> places;
    for (const std::string& file : {options.path, options.broker_config.value_or("")}) {
        if (!file.empty()) places.push_back(std::filesystem::path(file).parent_path());
    }
    for (std::string setting : options.settings) {
        std::erase_if(setting, [](char each) { return each == '"' || each == '\''; });
        const std::size_t value = setting.find('=') + 1;
        if (setting.substr(0, value).ends_with("store.location=") && value < setting.size())
            places.emplace_back(setting.substr(value));
    }
    return places;
}

sim::Result<Plan, LoadError> load_quiet_cluster(PlanChoice choice, const ServeOptions& options,
                                                Secrets& secrets) {
    choice.path = "serve";
    const std::string text =
        fmt::format("{}{}", kQuietCluster, options.traffic ? kQuietTraffic : "");
    auto plan = load_plan(choice, text, &secrets);
    if (!plan) return plan;
    const auto brokers = std::ranges::count_if(plan->cluster.nodes, &model::NodeConfig::is_broker);
    const auto set_at_most = [&](const char* key, std::ptrdiff_t value) {
        plan->cluster.settings.try_emplace(key, std::to_string(std::min(brokers, value)));
    };
    set_at_most("default.replication.factor", 3);
    set_at_most("offsets.topic.replication.factor", 3);
    set_at_most("transaction.state.log.replication.factor", 3);
    set_at_most("transaction.state.log.min.isr", 2);
    if (!options.on) return plan;
    set_at_most("share.coordinator.state.topic.replication.factor", 3);
    set_at_most("share.coordinator.state.topic.min.isr", 2);
    // Real brokers need seconds to create the usual 50 partitions.
    set_at_most("share.coordinator.state.topic.num.partitions", 3);
    set_at_most("offsets.topic.num.partitions", 3);
    set_at_most("transaction.state.log.num.partitions", 3);
    return plan;
}

/// Applies the defaults of --security. The plan must already have the protocol that --security
/// names.
sim::Result<Plan, LoadError> with_security_defaults(Plan plan) {
    SecurityPlan& security = plan.security;
    const SecurityPlan in_keys = completed({}, plan.cluster);
    if (in_keys.protocol != SecurityProtocol::kPlaintext) {
        // The user's settings already define a secure listener. Disable the [security] table,
        // because it would replace the user's listeners and their keys.
        if (std::exchange(security.protocol, SecurityProtocol::kPlaintext) == in_keys.protocol)
            return plan;
        return sim::Failure(LoadError{
            ExitCode::kUsage, fmt::format("--security does not fit the listener {}, which is {}",
                                          client_listener(plan), to_string(in_keys.protocol))});
    }
    if (!security.users.empty()) return plan;
    if (!security.client_certificates && !security.authorizer && !in_keys.authorizer) {
        security.client_certificates = false;
    }
    if (!security.clients().has_sasl() || plan.cluster.zookeepers > 0) return plan;
    // Offer all mechanisms. The generated client settings use the first mechanism. The others are
    // for applications that bring their own settings.
    std::string offered(to_string(security.mechanism));
    for (const Mechanism each :
         {Mechanism::kPlain, Mechanism::kScramSha256, Mechanism::kScramSha512}) {
        if (each != security.mechanism) offered += fmt::format(",{}", to_string(each));
    }
    plan.cluster.settings.emplace("listener.name.clients.sasl.enabled.mechanisms", offered);
    return plan;
}

std::string advertised_host(const ServeOptions& options) {
    if (options.advertise) return *options.advertise;
    if (os::kind_of_address(options.listen) != os::AddressKind::kAllInterfaces) {
        return options.listen;
    }
    std::array<char, 256> name{};
    gethostname(name.data(), name.size() - 1);
    return name.data();
}

/// Returns the address at which a program on this machine reaches the session.
std::string local_host(const ServeOptions& options) {
    if (os::kind_of_address(options.listen) != os::AddressKind::kAllInterfaces)
        return options.listen;
    return options.listen.find(':') == std::string::npos ? "127.0.0.1" : "::1";
}

sim::Result<ServedPorts, LoadError> open_ports(const Plan& plan, const ServeOptions& options) {
    ServedPorts all{{.date_shift = os::date_shift_of_now(), .host = advertised_host(options)}};
    // The saved plan keeps the name of the default cluster, so it repeats a session in virtual
    // time.
    all.header.background_work_takes_time = plan.scenario == "serve" && !plan.on;
    all.header.usual_within = options.virtual_time ? kWithinInVirtualTime : kWithinInRealTime;
    const auto brokers = std::ranges::count_if(plan.cluster.nodes, &model::NodeConfig::is_broker);
    const auto servers = brokers + plan.cluster.zookeepers;
    if (options.port + servers - 1 > kPortMax) {
        return sim::Failure(
            LoadError{ExitCode::kUsage,
                      fmt::format("--port is {}; {} brokers{} need ports above {}", options.port,
                                  brokers, servers > brokers ? " and ZooKeeper" : "", kPortMax)});
    }
    if (options.virtual_time) {
        const auto folder = serve::prepare_virtual_time();
        if (!folder) return sim::Failure(LoadError{ExitCode::kNothingRan, folder.error()});
        all.sockets = *folder;
    }
    const std::string address =
        all.sockets ? (*all.sockets / options.listen).string() : options.listen;
    for (int i = 0; i < servers; ++i) {
        const auto number = static_cast<std::uint16_t>(options.port == 0 ? 0 : options.port + i);
        auto port = os::ListeningPort::open(address, number);
        if (!port) {
            return sim::Failure(LoadError{ExitCode::kCannotWrite,
                                          port.error() + " (use --port 0 to choose free ports)"});
        }
        std::string& list = i < brokers ? all.bootstrap_servers : all.zookeeper_connect;
        if (!list.empty()) list += ",";
        list += serve::host_and_port(all.header.host, port->port());
        all.header.ports.push_back(port->port());
        all.ports.push_back(std::move(*port));
    }
    auto port =
        os::ListeningPort::open(options.listen, static_cast<std::uint16_t>(options.http_port));
    if (!port)
        return sim::Failure(
            LoadError{ExitCode::kCannotWrite, port.error() + " (choose another port with --http)"});
    const auto token = http::random_token();
    if (!token) return sim::Failure(LoadError{ExitCode::kInternal, token.error()});
    // The advertised host may be a proxy for the brokers' ports, or a name that only containers
    // know. Use it only if the URL is printed for users of other machines.
    const bool is_for_others = options.command.empty() && !plan.app &&
                               os::kind_of_address(options.listen) != os::AddressKind::kLoopback;
    all.url = "http://" + serve::host_and_port(
                              is_for_others ? all.header.host : local_host(options), port->port());
    all.token = *token;
    all.http = std::move(*port);
    return all;
}

/// Prepares the security of the session before any port is opened. Prints a warning if other
/// machines could connect without authentication.
sim::Result<serve::SessionSecurity, std::string> security_of(const Plan& plan, Secrets secrets,
                                                             const ServeOptions& options) {
    const auto brokers = std::ranges::count_if(plan.cluster.nodes, &model::NodeConfig::is_broker);
    serve::SessionHeader any_ports{.host = advertised_host(options)};
    any_ports.ports.assign(static_cast<std::size_t>(brokers + plan.cluster.zookeepers), kPortMax);
    auto made = serve::with_listeners(plan, any_ports).and_then([&](const Plan& served) {
        return serve::SessionSecurity::make(served, std::move(secrets), any_ports.host,
                                            places_of_stores(options));
    });
    if (made && !made->authenticates_all() &&
        os::kind_of_address(options.listen) != os::AddressKind::kLoopback) {
        fmt::print(stderr,
                   "assize: warning: anybody who can reach {} can use this cluster; {} has "
                   "no authentication\n",
                   options.listen, plan.cluster.zookeepers > 0 ? "ZooKeeper" : "it");
    }
    return made;
}

/// Returns a location such as "plan.toml:7: " if `key` names a store and occurs in the scenario.
std::string place_of_store(const std::string& key, const std::string& scenario) {
    if (!key.ends_with("store.location")) return "";
    const std::string text = read_text(scenario).value_or("");
    const std::size_t at = text.find(key);
    if (at == text.npos) return "";
    return fmt::format("{}:{}: ", scenario, std::ranges::count(text.substr(0, at), '\n') + 1);
}

/// Returns a location such as "server.properties:7: " if the error message starts with a key that
/// was set in an input file. Returns an empty string otherwise.
std::string place_of(const std::string& error, const Plan& plan, const PlanChoice& choice) {
    const std::string key = error.substr(0, error.find(':'));
    const auto sets_it = [&](const std::string& each) { return each.find(key) != each.npos; };
    if (std::ranges::any_of(choice.settings, sets_it)) return "";
    if (!choice.broker_config) return place_of_store(key, choice.path);
    const auto text = read_text(*choice.broker_config);
    const auto given = read_properties(text ? *text : "", *choice.broker_config);
    if (!given) return "";
    const std::string prefix = "listener.name." + model::config::lowered(client_listener(plan));
    for (const std::string& name : {prefix + "." + key, key}) {
        const auto found = std::ranges::find(given->properties, name, &BrokerFile::Property::key);
        if (found != given->properties.end())
            return fmt::format("{}:{}: ", given->path, found->line);
    }
    return place_of_store(key, choice.path);
}

sim::Result<void, LoadError> prepare_real_nodes(Plan& plan, const ServeOptions& options,
                                                const CommonOptions& common) {
    if (options.on) plan.on = options.on == "model" ? std::nullopt : options.on;
    if (!plan.on) return {};
    if (options.virtual_time)
        return sim::Failure(bad_usage("--on does not work with --virtual-time"));
    if (const auto obstacle = supervisor::find_obstacle())
        return sim::Failure(LoadError{ExitCode::kUnavailable,
                                      "serve --on needs the supervisor, but Assize " + *obstacle});
    if (!options.traffic) plan.share_consumers.clear();
    bool real_time = false;
    return options.prepare_real_run(plan, real_time, options.path.empty() ? "serve" : options.path,
                                    common);
}

}  // namespace

sim::Result<Plan, LoadError> load_served_plan(PlanChoice choice, const ServeOptions& options,
                                              Secrets& secrets) {
    if (choice.path != kSwarmPath) {
        choice.settings.emplace_back(options.traffic ? "real_clients=beside"
                                                     : "real_clients=instead");
    }
    if (choice.path.empty()) return load_quiet_cluster(choice, options, secrets);
    if (options.command.empty() && needs_no_command(choice))
        choice.settings.emplace_back("app.copies=0");
    return load_plan(choice, &secrets);
}

bool needs_no_command(const PlanChoice& choice) {
    const auto text = read_chosen_text(choice);
    if (!text || choice.path == kSwarmPath) return false;
    Secrets unused;
    const auto plan = load_plan(choice, *text, &unused);
    // A plan states whether its session had a COMMAND.
    return plan && plan->app && has_program(*plan->app) &&
           plan->app->copies <= (is_plan(*text) ? 0 : 1);
}

std::optional<std::string> check_command(const Plan& plan,
                                         const std::vector<std::string>& command) {
    if (!plan.app || command.empty() == (plan.app->copies == 0)) return std::nullopt;
    if (!command.empty()) return "app.copies is 0, so the services run without -- COMMAND";
    return "this scenario tests an application; add its command after the options: -- COMMAND "
           "[ARG...]";
}

ExitCode run_serve(ServeOptions options, const CommonOptions& common) {
    options.command = common.client_command;
    // The application sees the ports, so they must be the same in each session. They are not the
    // machine's ports.
    if (options.virtual_time) options.port = ServeOptions().port;
    if (const auto wrong = check_serve_options(options))
        return print_error(ExitCode::kUsage, *wrong);
    auto choice = choice_of(options);
    if (!choice) return print_error(ExitCode::kUsage, choice.error());
    if (options.security) choice->settings.push_back("security.protocol=" + *options.security);
    Secrets secrets;
    auto plan = load_served_plan(*choice, options, secrets);
    if (plan && options.security) plan = with_security_defaults(std::move(*plan));
    if (!plan) return print_error_lines(plan.error().code, plan.error().why);
    if (const auto wrong = check_command(*plan, options.command))
        return print_error(ExitCode::kUsage, *wrong);
    const bool has_programs = plan->app || !options.command.empty();
    if (options.virtual_time && !has_programs)
        return print_error(ExitCode::kUsage, "--virtual-time needs -- COMMAND");
    if (const auto checked = serve::check_programs(plan->app); !checked)
        return print_error_lines(checked.error().code, checked.error().why);
    if (has_programs && !options.virtual_time && !common.quiet)
        serve::warn_of_inherited_urls(plan->app);
    plan->real_clients = options.traffic ? RealClientsRole::kBeside : RealClientsRole::kInstead;
    if (const auto prepared = prepare_real_nodes(*plan, options, common); !prepared)
        return print_error(prepared.error());
    const auto security = security_of(*plan, std::move(secrets), options);
    if (!security) {
        return print_error(ExitCode::kBadInput,
                           place_of(security.error(), *plan, *choice) + security.error());
    }
    auto open = open_ports(*plan, options);
    if (!open) return print_error(open.error().code, open.error().why);
    return serve_session(serve::without_workload(*plan), *security, std::move(*open), options,
                         common);
}

}  // namespace assize::scenarios
