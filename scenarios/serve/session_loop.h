#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/console/common_options.h"
#include "scenarios/launch/limits.h"
#include "scenarios/launch/load_plan.h"
#include "scenarios/launch/run_command.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/serve/gateway/session_inputs.h"
#include "scenarios/serve/sockets/session_security.h"
#include "sim/native/os/listening_port.h"
#include "sim/native/os/private_folder.h"

namespace assize::scenarios {

/// The command line of `assize serve`.
struct ServeOptions : PlanOptions {
    int port = 9092;
    int http_port = 0;
    bool opens_page = false;
    double speed = 1;
    bool starts_paused = false;
    std::optional<std::string> length = std::nullopt;
    bool ends_with_input = false;
    std::optional<std::string> stuck_after = std::nullopt;
    std::string listen = "127.0.0.1";
    std::optional<std::string> advertise = std::nullopt;
    std::optional<std::string> security = std::nullopt;
    bool traffic = false;
    bool virtual_time = false;
    std::optional<std::string> on = std::nullopt;
    PrepareRealRun* prepare_real_run = nullptr;
    std::vector<std::string> command = {};
    /// A run without faults needs no such runs of its own. A hunt makes them only once, and names
    /// the file with the result of run_references().
    bool is_reference = false;
    std::optional<std::string> references = std::nullopt;
    std::string new_archive = {};  // See SessionShortcuts for these two.
    std::string saved_setup = {};
    Limits limits = {};  // The limits apply to each cluster separately.
};

/// Returns true if the services of the scenario or the plan can be the whole application.
bool needs_no_command(const PlanChoice& choice);
/// Returns a message if the plan needs a COMMAND and `command` is empty, or the other way round.
std::optional<std::string> check_command(const Plan& plan, const std::vector<std::string>& command);

/// The open ports of all brokers, all ZooKeeper servers and the HTTP API.
struct ServedPorts {
    serve::SessionHeader header;
    std::vector<os::ListeningPort> ports = {};
    std::string bootstrap_servers = {};
    std::string zookeeper_connect = {};
    std::optional<os::ListeningPort> http = std::nullopt;
    std::string url = {};
    std::string token = {};
    /// In virtual time, the folder in which `ports` are files. Otherwise null.
    os::PrivateFolder sockets = {};
};

/// Runs `assize serve`. Reads the plan, opens the ports, and calls serve_session().
ExitCode run_serve(ServeOptions options, const CommonOptions& common);

/// Reads the plan of a session. If the path is empty, returns the plan of the default cluster.
/// Fails: the errors are the same as for load_plan().
sim::Result<Plan, LoadError> load_served_plan(PlanChoice choice, const ServeOptions& options,
                                              Secrets& secrets);

/// Serves a cluster for the plan until the session ends. Each reset replaces the cluster with a new
/// cluster. Each cluster is a separate run with its own folder and verdict. Returns the worst exit
/// code of these runs.
ExitCode serve_session(const Plan& plan, const serve::SessionSecurity& security, ServedPorts open,
                       const ServeOptions& options, const CommonOptions& common);

}  // namespace assize::scenarios
