#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/console/common_options.h"
#include "scenarios/os/listening_port.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/tools/run/limits.h"
#include "scenarios/tools/run/load_plan.h"
#include "scenarios/tools/serve/gateway/session_inputs.h"
#include "scenarios/tools/serve/live/session_security.h"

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
    std::vector<std::string> command = {};
    Limits limits = {};  // Of each cluster.
};

/// The open ports of all brokers and ZooKeeper servers, and that of the HTTP API.
struct ServedPorts {
    serve::SessionHeader header;
    std::vector<serve::ListeningPort> ports = {};
    std::string bootstrap_servers = {};
    std::string zookeeper_connect = {};
    std::optional<serve::ListeningPort> http = std::nullopt;
    std::string url = {};
    std::string token = {};
};

/// Carries out `assize serve`: reads the plan, opens the ports, and calls serve_session().
ExitCode run_serve(ServeOptions options, const CommonOptions& common);

/// Reads the plan of a session; with an empty path, that of the default cluster. Fails: as
/// load_plan().
sim::Result<Plan, LoadError> load_served_plan(PlanChoice choice, const ServeOptions& options,
                                              Secrets& secrets);

/// Serves a cluster of the plan, and after each reset a new one, until the session is over. Each is
/// a run with its own folder and verdict. Returns the worst of their exit codes.
ExitCode serve_session(const Plan& plan, const serve::SessionSecurity& security, ServedPorts open,
                       const ServeOptions& options, const CommonOptions& common);

}  // namespace assize::scenarios
