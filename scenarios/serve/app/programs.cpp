#include "scenarios/serve/app/programs.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <cstring>
#include <utility>

#include "scenarios/plan/hidden_text.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/serve/app/mariadb.h"
#include "scenarios/serve/app/postgres.h"
#include "scenarios/serve/connect/class_archive.h"
#include "sim/native/supervisor/sandbox.h"

namespace assize::scenarios::serve {

namespace {

constexpr const char* kLoopback = "127.0.0.1";

LoadError unavailable(std::string why) {
    return {ExitCode::kUnavailable, std::move(why)};
}

std::vector<std::string> inherited_variables() {
    std::vector<std::string> names;
    for (char** each = environ; *each; ++each) names.emplace_back(*each, std::strcspn(*each, "="));
    return names;
}

/// A scenario can come from anybody, so its commands must not be able to hide on a terminal.
std::string with_visible_controls(std::string_view command) {
    std::string text;
    for (const char each : command) {
        const auto code = static_cast<unsigned char>(each);
        text += each == '\n'                 ? "\n    "
                : code < ' ' || code == 0x7f ? fmt::format("\\x{:02x}", code)
                                             : std::string(1, each);
    }
    return text;
}

}  // namespace

sim::Result<void, LoadError> check_programs(const std::optional<AppPlan>& app) {
    if (!app) return {};
    if (const auto commands = commands_of(*app); !commands.empty() && !permissions().commands) {
        std::string why = "the scenario has these commands:\n";
        for (const std::string& each : commands)
            why += "  " + with_visible_controls(without_secrets(each, TextKind::kMessage)) + "\n";
        return sim::Failure(
            LoadError{ExitCode::kBadInput, why + "to run them, add --allow-commands"});
    }
    if (std::error_code ignored;
        !app->folder.empty() && !std::filesystem::is_directory(app->folder, ignored)) {
        return sim::Failure(
            LoadError{ExitCode::kBadInput,
                      fmt::format("app.folder: the commands run in {}, which is not a folder here",
                                  app->folder)});
    }
    for (const ServicePlan& each : app->services) {
        if (each.kind == ServiceKind::kPostgres) TRY(find_postgres().map_error(unavailable));
        if (each.kind == ServiceKind::kMariaDb) TRY(find_mariadb().map_error(unavailable));
    }
    if (first_worker_of(*app)) TRY(ConnectCluster::find(*app));
    return {};
}

void warn_of_inherited_urls(const std::optional<AppPlan>& app) {
    std::vector<std::string> names = inherited_variables();
    std::erase_if(names, [&](const std::string& name) {
        const auto replaces_it = [&](const ServicePlan& each) {
            return (each.is_database() && name == "DATABASE_URL") ||
                   (each.kind && name == variable_of(each, "URL"));
        };
        return !name.ends_with("_URL") || name == "ASSIZE_URL" ||
               (app && std::ranges::any_of(app->services, replaces_it));
    });
    if (names.empty()) return;
    fmt::print(stderr, "assize: warning: COMMAND inherits {}; a test must not reach real data\n",
               fmt::join(names, ", "));
}

bool has_fixed_port(const AppPlan& app) {
    return (app.ready && app.ready->port) ||
           std::ranges::any_of(app.services,
                               [](const ServicePlan& each) { return each.own_port().has_value(); });
}

sim::Result<std::unique_ptr<Programs>, LoadError> Programs::make(const Plan& plan,
                                                                 std::vector<std::string> command,
                                                                 os::PrivateFolder sockets,
                                                                 SessionShortcuts shortcuts) {
    std::unique_ptr<Programs> made(new Programs);
    made->app_ = plan.app.value_or(AppPlan());
    made->brokers_ = std::ranges::count_if(plan.cluster.nodes, &model::NodeConfig::is_broker);
    if (first_worker_of(made->app_)) made->connect_ = TRY(ConnectCluster::find(made->app_));
    if (made->connect_ && sockets && shortcuts.new_archive.empty())
        made->archive_ = archive_of_classes(*made->connect_, plan, command, shortcuts.progress);
    if (sockets) made->saved_setup_ = SavedSetup(shortcuts.saved_setup);
    made->shortcuts_ = std::move(shortcuts);
    made->command_ = std::move(command);
    made->sockets_ = std::move(sockets);
    for (const ServicePlan& each : made->app_.services) TRY(made->add_service(each));
    if (made->app_.ready && made->app_.ready->port && made->is_app_listening()) {
        return sim::Failure(unavailable(
            fmt::format("another program listens on port {}, which is the port of the application",
                        *made->app_.ready->port)));
    }
    return made;
}

std::string Programs::local(const char* address) const {
    return sockets_ ? (*sockets_ / address).string() : address;
}

sim::Result<void, LoadError> Programs::add_service(const ServicePlan& plan) {
    Service& service =
        services_.emplace_back(Service{TRY(os::make_private_folder().map_error(unavailable))});
    if (!plan.has_port()) return {};
    const std::uint16_t usual_port = TRY(choose_port(plan, service));
    auto port = TRY(os::ListeningPort::open(local(kLoopback), sockets_ ? usual_port : 0)
                        .map_error(unavailable));
    if (plan.is_worker()) TRY(add_worker(plan, service, port.port()).map_error(unavailable));
    publish(plan, service, port.port());
    relay_.add(static_cast<std::uint8_t>(services_.size() - 1),
               {std::move(port), service.address, service.port,
                service.database ? service.database->protocol() : ServiceProtocol::kUnknown});
    return {};
}

/// Sets the place at which the service listens. Returns the port of its relay in virtual time.
sim::Result<std::uint16_t, LoadError> Programs::choose_port(const ServicePlan& plan,
                                                            Service& service) {
    const auto first_free = [this](std::uint16_t port) {
        while (sockets_ && os::is_listened_on(local(kLoopback), port)) ++port;
        return port;
    };
    if (plan.is_database()) {
        const auto clock = sockets_ ? Database::Time::kVirtual : Database::Time::kReal;
        if (plan.kind == ServiceKind::kPostgres) {
            service.database = std::make_unique<Postgres>(plan, service.folder, clock);
        } else {
            service.database = std::make_unique<MariaDb>(plan, service.folder, clock);
        }
        service.database->start_from(saved_setup_.database(plan));
        TRY(service.database->create().map_error(unavailable));
        service.address = service.database->address();
        service.port = service.database->usual_port();
        return first_free(service.port);
    }
    service.address = sockets_ ? local(supervisor::kMovedAddress) : kLoopback;
    if (plan.is_worker()) {
        if (sockets_) return service.port = first_free(kUsualConnectPort);
        return service.port =
                   TRY(os::ListeningPort::open(kLoopback, 0).map_error(unavailable)).port();
    }
    service.port = static_cast<std::uint16_t>(*plan.own_port());
    // Otherwise the application and the faults would use a server that Assize has not started.
    if (!os::is_listened_on(local(kLoopback), service.port)) return service.port;
    return sim::Failure(
        unavailable(fmt::format("another program listens on port {}, which is the port of the "
                                "service {}; stop that program, or choose another port",
                                service.port, plan.name)));
}

sim::Result<void, std::string> Programs::add_worker(const ServicePlan& plan, Service& service,
                                                    std::uint16_t offered_port) {
    const std::filesystem::path seen = sockets_ ? kServiceFolderInSandbox : *service.folder;
    std::vector<std::string> java_options;
    if (std::error_code ignored; std::filesystem::exists(archive_, ignored))
        java_options.push_back("-XX:SharedArchiveFile=" + archive_.string());
    if (!shortcuts_.new_archive.empty() && !registration_)
        java_options.push_back("-XX:ArchiveClassesAtExit=" + shortcuts_.new_archive);
    service.worker = TRY(connect_->prepare_worker(
        plan, {*service.folder, seen, service.port, offered_port, brokers_, java_options}));
    if (!registration_)
        registration_.emplace(connect_->connectors(), service.address, service.port);
    return {};
}

/// Tells all programs the port at which the relay offers a service.
void Programs::publish(const ServicePlan& plan, const Service& service, std::uint16_t port) {
    auto& variables = shared_.environment;
    variables[variable_of(plan, "HOST")] = kLoopback;
    variables[variable_of(plan, "PORT")] = std::to_string(port);
    if (plan.is_worker())
        variables[variable_of(plan, "URL")] = fmt::format("http://{}:{}", kLoopback, port);
    if (!service.database) return;
    const std::string url = service.database->url(fmt::format("{}:{}", kLoopback, port));
    variables[variable_of(plan, "URL")] = url;
    // The usual variables stay with the first database.
    variables.emplace("DATABASE_URL", url);
    if (plan.kind == ServiceKind::kPostgres) publish_postgres(*service.database, port);
}

void Programs::publish_postgres(const Database& database, std::uint16_t port) {
    auto& variables = shared_.environment;
    variables.insert({{"PGHOST", kLoopback},
                      {"PGPORT", std::to_string(port)},
                      {"PGUSER", "postgres"},
                      {"PGDATABASE", "postgres"},
                      {"PSQLRC", "/dev/null"}});
    // On Debian, the psql in PATH is a script that needs several times as long as psql itself.
    if (const std::string path = os::search_path(); !path.empty())
        path_of_tasks_ = fmt::format("{}:{}", database.server().parent_path().string(), path);
    // An inherited variable could lead a client of PostgreSQL to another server.
    shared_.hidden_variables = inherited_variables();
    std::erase_if(shared_.hidden_variables, [&](const auto& each) {
        return !each.starts_with("PG") || variables.contains(each);
    });
}

std::string Programs::name_of(std::uint8_t program) const {
    constexpr std::array kTaskNames{"setup", "load", "listing", "check", "ready-app"};
    if (program > kReadyTask) return "ready-" + app_.services.at(program - kReadyTask - 1U).name;
    if (is_task(program)) return kTaskNames.at(program - kSetupTask);
    return is_service(program) ? app_.services.at(program - kFirstService).process()
                               : name_of_copy(program);
}

std::filesystem::path Programs::log_of(std::uint8_t program) const {
    return logs_ / (name_of(program) + ".log");
}

ProgramSpec Programs::in_shell(std::uint8_t program, const std::string& command) const {
    std::error_code ignored;
    std::filesystem::create_directory(logs_, ignored);
    ProgramSpec spec = shared_;
    spec.name = name_of(program);
    spec.words = {"/bin/sh", "-c", command};
    spec.working_folder = app_.folder;
    spec.log = log_of(program);
    return spec;
}

ProgramSpec Programs::prepare_start(std::uint8_t program) {
    if (!is_service(program)) {
        ProgramSpec spec = shared_;
        spec.name = name_of(program);
        spec.words = command_;
        spec.environment["ASSIZE_COPY"] = std::to_string(program);
        return spec;
    }
    const ServicePlan& plan = app_.services.at(program - kFirstService);
    const Service& service = services_.at(program - kFirstService);
    ProgramSpec spec = in_shell(program, plan.command.value_or(""));
    spec.own_folder = *service.folder;
    if (service.database) {
        service.database->prepare_start(spec);
    } else if (plan.has_port()) {
        if (plan.is_worker()) spec.words = service.worker;
        // The service may use the variable to choose its port, so it must not get the relay's.
        spec.environment[variable_of(plan, "PORT")] = std::to_string(service.port);
        spec.moved_port = service.port;
    }
    return spec;
}

ProgramSpec Programs::prepare_task(std::uint8_t task, const std::string& command) {
    ProgramSpec spec = in_shell(task, command);
    std::error_code ignored;
    std::filesystem::remove(spec.log, ignored);
    if (task == kListingTask) spec.standard_output = logs_ / "listing.txt";
    if (!path_of_tasks_.empty()) spec.environment["PATH"] = path_of_tasks_;
    return spec;
}

bool Programs::is_listening(std::uint8_t service) {
    const Service& own = services_.at(service - kFirstService);
    if (own.database) return own.database->is_ready();
    return own.port == 0 || os::is_listened_on(own.address, own.port);
}

void Programs::copy_databases() {
    if (relay_.has_seen_volatile_sql()) return;
    std::map<std::string, std::filesystem::path> folders;
    for (std::uint8_t i = 0; i < services_.size(); ++i) {
        const ServicePlan& plan = app_.services[i];
        // A service without a kind may have used a database, and would do so again.
        if (!plan.kind || (plan.is_worker() && relay_.was_reached(i))) return;
        if (plan.is_database()) folders[plan.name] = *services_[i].folder;
    }
    saved_setup_.copy(folders);
}

bool Programs::may_be_killed(std::uint8_t program) const {
    return is_service(program) && app_.services.at(program - kFirstService).kind &&
           !stop_within(program);
}

std::optional<sim::Duration> Programs::stop_within(std::uint8_t program) const {
    return is_service(program) ? app_.services.at(program - kFirstService).stop_within
                               : app_.stop_within;
}

bool Programs::is_app_listening() const {
    if (!app_.ready || !app_.ready->port) return true;
    const auto port = static_cast<std::uint16_t>(*app_.ready->port);
    return os::is_listened_on(local(kLoopback), port) ||
           (sockets_ && os::is_listened_on(local("0.0.0.0"), port));
}

}  // namespace assize::scenarios::serve
