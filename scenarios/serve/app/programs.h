#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/launch/load_plan.h"
#include "scenarios/plan/app_plan.h"
#include "scenarios/plan/hidden_text.h"
#include "scenarios/serve/app/command_runner.h"
#include "scenarios/serve/app/database.h"
#include "scenarios/serve/app/saved_setup.h"
#include "scenarios/serve/connect/connect_cluster.h"
#include "scenarios/serve/connect/registration.h"
#include "scenarios/serve/sockets/service_relay.h"
#include "sim/native/os/private_folder.h"

namespace assize::scenarios::serve {

/// Checks that the commands of a scenario may run, and that its services are installed.
/// Fails: --allow-commands is missing. The message lists the commands. Or a server is not
/// installed.
sim::Result<void, LoadError> check_programs(const std::optional<AppPlan>& app);

/// Prints the names of the inherited variables that end in _URL. In real time, they can lead an
/// application that gets faults to a database whose data matters.
void warn_of_inherited_urls(const std::optional<AppPlan>& app);

/// Returns true if two sessions in real time would need the same port.
bool has_fixed_port(const AppPlan& app);

/// The files through which sessions in virtual time save work. An empty path stands for no file.
struct SessionShortcuts {
    /// The file to which the first worker of Kafka Connect writes the archive of its classes.
    std::string new_archive = {};
    /// If this folder exists, it has the databases after the setup, which then does not run again.
    /// Otherwise the session creates it, if the setup has had no other effect.
    std::string saved_setup = {};
    real::Progress progress = {};  // It announces the session that prepares such a file.
};

/// Describes the real programs of a session, and owns the folders and the relay of its services.
/// The programs have the numbers of Input::copy. This class starts none of them.
class Programs {
public:
    /// `sockets` is the result of prepare_virtual_time(), or null in real time.
    /// Fails: A folder or a port cannot be made, or another program uses the port of a service.
    static sim::Result<std::unique_ptr<Programs>, LoadError> make(const Plan& plan,
                                                                  std::vector<std::string> command,
                                                                  os::PrivateFolder sockets,
                                                                  SessionShortcuts shortcuts);

    const AppPlan& plan() const { return app_; }
    /// Sets the folder in which the services and the tasks get their logs.
    void log_in(std::filesystem::path folder) { logs_ = std::move(folder); }
    std::filesystem::path log_of(std::uint8_t program) const;
    /// Returns a name such as "app-1", "service-db" or "setup".
    std::string name_of(std::uint8_t program) const;
    /// Returns the first word of the user's command, or "the application" if there is none.
    std::string program() const {
        return command_.empty() ? "the application" : program_of(command_);
    }

    /// Removes what an earlier start of a copy or a service has left in the way of the next one.
    ProgramSpec prepare_start(std::uint8_t program);
    /// Empties the log of the task.
    ProgramSpec prepare_task(std::uint8_t task, const std::string& command);

    /// Returns true if a service accepts connections, or has no port.
    /// Requires: The real process of the service runs.
    bool is_listening(std::uint8_t service);
    /// Returns true if the application listens on the port of AppPlan::ready, or has no such port.
    bool is_app_listening() const;
    /// Returns true if the end of a session kills the service without SIGTERM. That is the default
    /// for a server with a `kind`, whose orderly end would only cost time.
    bool may_be_killed(std::uint8_t program) const;
    std::optional<sim::Duration> stop_within(std::uint8_t program) const;
    /// Returns null if the session has no worker of Kafka Connect.
    Registration* registration() { return registration_ ? &*registration_ : nullptr; }
    SavedSetup& saved_setup() { return saved_setup_; }
    /// Copies the databases for saved_setup(), unless the setup has used another service.
    /// Requires: The setup has just ended.
    void copy_databases();
    ServiceRelay& relay() { return relay_; }

private:
    struct Service {
        os::PrivateFolder folder;
        std::unique_ptr<Database> database = nullptr;
        std::vector<std::string> worker = {};  // The command of a worker of Kafka Connect.
        std::string address = {};              // See os::is_listened_on().
        std::uint16_t port = 0;
    };

    Programs() = default;
    sim::Result<void, LoadError> add_service(const ServicePlan& plan);
    sim::Result<std::uint16_t, LoadError> choose_port(const ServicePlan& plan, Service& service);
    sim::Result<void, std::string> add_worker(const ServicePlan& plan, Service& service,
                                              std::uint16_t offered_port);
    void publish(const ServicePlan& plan, const Service& service, std::uint16_t port);
    void publish_postgres(const Database& database, std::uint16_t port);
    ProgramSpec in_shell(std::uint8_t program, const std::string& command) const;
    std::string local(const char* address) const;

    AppPlan app_;
    SessionShortcuts shortcuts_;
    SavedSetup saved_setup_;
    std::filesystem::path archive_;  // See archive_of_classes().
    std::int64_t brokers_ = 0;
    std::optional<ConnectCluster> connect_;
    std::optional<Registration> registration_;
    std::vector<std::string> command_;
    os::PrivateFolder sockets_;
    std::filesystem::path logs_;
    std::vector<Service> services_;
    ProgramSpec shared_;         // It has the variables that all programs get.
    std::string path_of_tasks_;  // Their PATH, unless it is empty.
    ServiceRelay relay_;
};

}  // namespace assize::scenarios::serve
