#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/config/key_text.h"
#include "model/config/parse.h"
#include "model/config/unsupported.h"
#include "scenarios/cli/command.h"
#include "scenarios/cli/exit_status.h"
#include "scenarios/cli/live_session.h"
#include "scenarios/cli/options/limit_options.h"
#include "scenarios/cli/options/plan_options.h"
#include "scenarios/cli/output/print_error.h"
#include "scenarios/cli/output/run_output.h"
#include "scenarios/format/java_properties.h"
#include "scenarios/format/plan_file.h"
#include "scenarios/format/units.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/serve/live/session_security.h"
#include "scenarios/serve/real_clients.h"
#include "scenarios/serve/served_plan.h"

namespace assize::scenarios {

namespace {

constexpr int kPortMax = 65'535;

/// The scenario of `assize serve` without one.
constexpr std::string_view kQuietCluster = R"(title = "A cluster for development"
[cluster]
brokers = 3
controllers = 1
[cluster.config]
"group.initial.rebalance.delay.ms" = 0
[cluster.link]
latency = "20us"
)";

struct ServeOptions : PlanOptions {
    int port = 9092;
    double speed = 1;
    std::optional<std::string> length = std::nullopt;
    std::string listen = "127.0.0.1";
    std::optional<std::string> advertise = std::nullopt;
    std::optional<std::string> security = std::nullopt;
    std::vector<std::string> command = {};
    Limits limits = {};
};

std::optional<std::string> check_serve_options(const ServeOptions& options) {
    constexpr std::size_t kHostBytesMax = 253;
    if (options.port < 0 || options.port > kPortMax) {
        return fmt::format("--port is {}; it is at most {}, or 0 for free ports", options.port,
                           kPortMax);
    }
    if (!(options.speed >= 0.01 && options.speed <= 1000)) {
        return fmt::format("--speed is {}; it is a number from 0.01 to 1000", options.speed);
    }
    if (options.length && !(file::read_duration(*options.length) > sim::Duration::zero())) {
        return fmt::format("--for is '{}'; it is a duration such as 60s or 5m", *options.length);
    }
    if (serve::kind_of_address(options.listen) == serve::AddressKind::kInvalid) {
        return fmt::format("--listen is '{}'; it is an IP address such as 0.0.0.0", options.listen);
    }
    if (options.security && *options.security != "ssl" && *options.security != "sasl_plaintext" &&
        *options.security != "sasl_ssl") {
        return fmt::format("--security is '{}'; it is ssl, sasl_plaintext or sasl_ssl",
                           *options.security);
    }
    if (!options.advertise) return std::nullopt;
    const std::string& host = *options.advertise;
    const bool is_name =
        !host.empty() && host.size() <= kHostBytesMax && host.find_first_of(":/, ") == host.npos;
    if (is_name || serve::kind_of_address(host) != serve::AddressKind::kInvalid)
        return std::nullopt;
    return fmt::format("--advertise is '{}'; it is a host name or an IP address, without a port",
                       host);
}

sim::Result<Plan, LoadError> load_quiet_cluster(PlanChoice choice, Secrets& secrets) {
    choice.path = "serve";
    auto plan = load_plan(choice, kQuietCluster, &secrets);
    if (!plan) return plan;
    const auto brokers = std::ranges::count_if(plan->cluster.nodes, &model::NodeConfig::is_broker);
    const auto set_at_most = [&](const char* key, std::ptrdiff_t value) {
        plan->cluster.settings.try_emplace(key, std::to_string(std::min(brokers, value)));
    };
    set_at_most("default.replication.factor", 3);
    set_at_most("offsets.topic.replication.factor", 3);
    set_at_most("transaction.state.log.replication.factor", 3);
    set_at_most("transaction.state.log.min.isr", 2);
    return plan;
}

/// Adds the defaults of --security to a plan that was read with its protocol.
sim::Result<Plan, LoadError> with_security_defaults(Plan plan) {
    SecurityPlan& security = plan.security;
    const SecurityPlan in_keys = completed({}, plan.cluster);
    if (in_keys.protocol != SecurityProtocol::kPlaintext) {
        // The table would replace the user's listeners, and with them their keys.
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
    // The first is that of the made-up settings; the others serve an application's own.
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
    if (serve::kind_of_address(options.listen) != serve::AddressKind::kAllInterfaces) {
        return options.listen;
    }
    std::array<char, 256> name{};
    gethostname(name.data(), name.size() - 1);
    return name.data();
}

/// The open ports of all brokers and ZooKeeper servers.
struct ServedPorts {
    serve::SessionHeader header;
    std::vector<serve::ListeningPort> ports = {};
    std::string bootstrap_servers = {};
    std::string zookeeper_connect = {};
};

sim::Result<ServedPorts, LoadError> open_ports(const Plan& plan, const ServeOptions& options) {
    ServedPorts all{{.date_shift = serve::date_shift_of_now(), .host = advertised_host(options)}};
    const auto brokers = std::ranges::count_if(plan.cluster.nodes, &model::NodeConfig::is_broker);
    const auto servers = brokers + plan.cluster.zookeepers;
    if (options.port + servers - 1 > kPortMax) {
        return sim::Failure(
            LoadError{ExitCode::kUsage,
                      fmt::format("--port is {}; {} brokers{} need ports above {}", options.port,
                                  brokers, servers > brokers ? " and ZooKeeper" : "", kPortMax)});
    }
    for (int i = 0; i < servers; ++i) {
        const auto number = static_cast<std::uint16_t>(options.port == 0 ? 0 : options.port + i);
        auto port = serve::ListeningPort::open(options.listen, number);
        if (!port) {
            return sim::Failure(
                LoadError{ExitCode::kCannotWrite, port.error() + " (--port 0 takes free ports)"});
        }
        std::string& list = i < brokers ? all.bootstrap_servers : all.zookeeper_connect;
        if (!list.empty()) list += ",";
        list += serve::host_and_port(all.header.host, port->port());
        all.header.ports.push_back(port->port());
        all.ports.push_back(std::move(*port));
    }
    return all;
}

/// Returns the exit code of a session whose verdict has the exit code `judged`.
ExitCode with_command(ExitCode judged, const LiveSession& session, const ServeOptions& options,
                      const serve::RealClients& clients) {
    if (const auto& failure = session.command_failure(); failure && failure->exit_status != 0) {
        const auto status = static_cast<ExitCode>(failure->exit_status);
        return print_error(judged == ExitCode::kViolated ? judged : status, failure->what);
    }
    if (judged != ExitCode::kHeld || options.command.empty() || clients.requests() > 0)
        return judged;
    return print_error(ExitCode::kNothingRan,
                       fmt::format("nothing ran: {} sent no request; {}", options.command.front(),
                                   session.has_refused() ? "its connections were refused"
                                                         : "does it use KAFKA_BOOTSTRAP_SERVERS?"));
}

/// Prepares the security of the session before a port is open, and warns if it has none.
sim::Result<serve::SessionSecurity, std::string> security_of(const Plan& plan, Secrets secrets,
                                                             const ServeOptions& options) {
    const auto brokers = std::ranges::count_if(plan.cluster.nodes, &model::NodeConfig::is_broker);
    serve::SessionHeader any_ports{.host = advertised_host(options)};
    any_ports.ports.assign(static_cast<std::size_t>(brokers + plan.cluster.zookeepers), kPortMax);
    auto made = serve::with_listeners(plan, any_ports).and_then([&](const Plan& served) {
        return serve::SessionSecurity::make(served, std::move(secrets), any_ports.host);
    });
    if (made && !made->authenticates_all() &&
        serve::kind_of_address(options.listen) != serve::AddressKind::kLoopback) {
        fmt::print(stderr,
                   "assize: warning: anybody who can reach {} can use this cluster; {} has "
                   "no authentication\n",
                   options.listen, plan.cluster.zookeepers > 0 ? "ZooKeeper" : "it");
    }
    return made;
}

/// Returns "server.properties:7: " if the error begins with a key that comes from that file.
std::string place_of(const std::string& error, const Plan& plan, const PlanChoice& choice) {
    const std::string key = error.substr(0, error.find(':'));
    const auto sets_it = [&](const std::string& each) { return each.find(key) != each.npos; };
    if (!choice.broker_config || std::ranges::any_of(choice.settings, sets_it)) return "";
    const auto text = read_text(*choice.broker_config);
    const auto given = read_properties(text ? *text : "", *choice.broker_config);
    if (!given) return "";
    const std::string prefix = "listener.name." + model::config::lowered(client_listener(plan));
    for (const std::string& name : {prefix + "." + key, key}) {
        const auto found = std::ranges::find(given->properties, name, &BrokerFile::Property::key);
        if (found != given->properties.end())
            return fmt::format("{}:{}: ", given->path, found->line);
    }
    return "";
}

ExitCode serve_plan(const Plan& plan, const serve::SessionSecurity& security, ServedPorts open,
                    const ServeOptions& options, const CommonOptions& common) {
    StepTimer phases(common.verbose);
    const std::string path = options.path.empty() ? "serve" : options.path;
    const auto served = serve::with_listeners(plan, open.header);
    if (!served) return print_error(ExitCode::kBadInput, served.error());
    auto config = security.write_client_config(open.bootstrap_servers);
    if (!config) return print_error(ExitCode::kCannotWrite, config.error());
    // The port keeps the folders of simultaneous sessions apart.
    auto folder = RunFolder::create(
        options.out,
        fmt::format("{}-port{}", run_name(plan.scenario, plan.seed), open.header.ports.front()));
    if (!folder) return print_error(ExitCode::kCannotWrite, folder.error());
    const std::string plan_text = to_toml(plan);
    auto written = folder->write(kPlanFile, plan_text);
    if (!written) return print_error(ExitCode::kCannotWrite, written.error());

    const std::string reproduce = "assize replay " + for_shell(folder->path().string()) +
                                  policy_options(options.caveats, options.strict);
    LiveSession session({.bootstrap_servers = open.bootstrap_servers,
                         .zookeeper_connect = open.zookeeper_connect,
                         .client_config = *config ? (*config)->string() : "",
                         .file = folder->path_of(kSessionFile),
                         .command = options.command,
                         .length = file::read_duration(options.length.value_or(""))},
                        open.header, common);
    serve::SocketSecurity sockets = security.of_sockets();
    sockets.on_refused = [&](const std::string& line) { session.on_refused(line); };
    serve::LiveSource source(std::move(open.ports), std::move(sockets),
                             session.source_options(options.speed));
    serve::RealClients clients(open.header, source);
    LiveRun live_run = run_live(*served,
                                {.reproduce = reproduce,
                                 .trace_file = folder->path_of(kTraceFile).string(),
                                 .history_file = folder->path_of(kHistoryFile).string(),
                                 .external_clients = &clients,
                                 .ends_itself = true,
                                 .limits = options.limits,
                                 .caveats = options.caveats},
                                common);
    config->reset();
    phases.done("the session");

    RunResult& result = live_run.result;
    if (completed(plan.security, plan.cluster).clients().has_tls()) {
        // Unlike a simulation alone, this session has used the stores.
        const std::string_view unread =
            *reason_without_effect(model::config::Scope::kBroker, "ssl.keystore.location");
        std::erase_if(result.notes,
                      [&](const std::string& each) { return each.ends_with(unread); });
    }
    if (session.file_error()) result.file_errors.push_back(*session.file_error());
    if (session.command_failure()) result.notes.push_back(session.command_failure()->what);
    written = folder->become_latest();
    if (!written) result.file_errors.push_back(written.error());
    if (!has_verdict(plan, result)) return print_run_error(plan, path, result, reproduce);
    reports::RunSummary summary = summary_of(plan, path, result, reproduce);
    written = write_reports(*folder, summary, live_run, plan_text, phases);
    if (!written) return print_error(ExitCode::kCannotWrite, written.error());
    print_report(summary, live_run, common);
    const ExitCode judged = exit_code_of(plan, result, strictness_of(options.strict));
    return with_command(judged, session, options, clients);
}

ExitCode run_serve(const ServeOptions& options, const CommonOptions& common) {
    if (const auto wrong = check_serve_options(options))
        return print_error(ExitCode::kUsage, *wrong);
    auto choice = choice_of(options);
    if (!choice) return print_error(ExitCode::kUsage, choice.error());
    if (options.security) choice->settings.push_back("security.protocol=" + *options.security);
    Secrets secrets;
    auto plan =
        options.path.empty() ? load_quiet_cluster(*choice, secrets) : load_plan(*choice, &secrets);
    if (plan && options.security) plan = with_security_defaults(std::move(*plan));
    if (!plan) return print_error_lines(plan.error().code, plan.error().why);
    const auto security = security_of(*plan, std::move(secrets), options);
    if (!security) {
        return print_error(ExitCode::kBadInput,
                           place_of(security.error(), *plan, *choice) + security.error());
    }
    auto open = open_ports(*plan, options);
    if (!open) return print_error(open.error().code, open.error().why);
    return serve_plan(serve::without_workload(*plan), *security, std::move(*open), options, common);
}

}  // namespace

Command add_serve(CLI::App& line, const CommonOptions& common,
                  std::vector<std::string> client_command) {
    CLI::App* parser =
        line.add_subcommand("serve", "Let real clients use a simulated cluster, and check them");
    parser->footer(
        "After the options: -- COMMAND [ARG...] runs with KAFKA_BOOTSTRAP_SERVERS set.\n"
        "Its end is the end of the session. With security, ASSIZE_CLIENT_CONFIG is a folder with\n"
        "java.properties, librdkafka.properties and ca.pem.");
    const auto options = std::make_shared<ServeOptions>();
    options->command = std::move(client_command);
    parser->add_option("scenario", options->path, "Default: three brokers without faults")
        ->type_name("SCENARIO|PLAN");
    parser->add_option("--port", options->port, "Of the first broker; default: 9092; 0: free ports")
        ->type_name("N");
    parser->add_option("--speed", options->speed, "Virtual seconds in a real one; default: 1")
        ->type_name("N");
    parser->add_option("--for", options->length, "End after this real time, such as 60s")
        ->type_name("TIME");
    parser->add_option("--listen", options->listen, "Default: 127.0.0.1, only this machine")
        ->type_name("ADDRESS");
    parser->add_option("--advertise", options->advertise, "The host that brokers name to clients")
        ->type_name("HOST");
    parser
        ->add_option("--security", options->security,
                     "ssl, sasl_plaintext or sasl_ssl; makes up certificates and a user")
        ->type_name("PROTOCOL");
    add_plan_options(*parser, *options);
    add_limits(*parser, options->limits);
    return Command{.parser = parser,
                   .run = [options, &common] { return run_serve(*options, common); }};
}

}  // namespace assize::scenarios
