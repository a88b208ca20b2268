#include "scenarios/cli/shared_options.h"
#include "scenarios/launch/run_on_kafka.h"
#include "scenarios/serve/plan_with_listeners.h"
#include "scenarios/serve/session_loop.h"

namespace assize::scenarios {

namespace {

/// Only Assize itself uses these options.
void add_options_of_child_sessions(Command& command, ServeOptions& options) {
    command.flag("--as-reference", options.is_reference, "Only find the results of [[app.result]]")
        ->group(kHiddenOptions);
    command
        .option("--references", "FILE", options.references,
                "The results of the runs without faults")
        ->group(kHiddenOptions);
    command
        .option("--archive-classes", "FILE", options.new_archive,
                "Write the archive of Kafka Connect's classes")
        ->group(kHiddenOptions);
    command
        .option("--saved-setup", "FOLDER", options.saved_setup,
                "The databases after the setup of an earlier session")
        ->group(kHiddenOptions);
}

}  // namespace

void add_serve(Command& command) {
    auto& options = command.define(
        "serve", run_serve, "Start a simulated cluster that real Kafka clients can connect to");
    command.footer(
        "To test a program, add -- COMMAND [ARG...] after the options. The session ends when the\n"
        "command exits. The command gets these environment variables:\n"
        "  KAFKA_BOOTSTRAP_SERVERS     The addresses of the brokers\n"
        "  ASSIZE_URL, ASSIZE_TOKEN    Access to the session, for assize ctl and the HTTP API\n"
        "                              (not with --virtual-time)\n"
        "  ASSIZE_COPY, ASSIZE_APP_DIR, ASSIZE_REPORT\n"
        "                              With [app], the number of the copy, a shared folder, and\n"
        "                              the file for its report\n"
        "  ASSIZE_CLIENT_CONFIG        With security, a folder with java.properties,\n"
        "                              librdkafka.properties and ca.pem\n\n"
        "Examples:\n"
        "  assize serve --traffic --open\n"
        "  assize serve leader_crash -- python3 my_producer.py");
    command.option("scenario", "SCENARIO|PLAN", options.path,
                   "The cluster and its faults (default: three brokers without faults)");
    options.prepare_real_run = prepare_real_run;
    command.option(
        "--on", "TARGET", options.on,
        "Serve real Kafka nodes. TARGET is a version, such as kafka:4.4.0, or kafka:FOLDER");
    command.option("--port", "N", options.port,
                   "The port of the first broker (default: 9092). The other brokers use the next "
                   "ports. Use 0 to choose free ports");
    command.option("--http", "PORT", options.http_port,
                   "The port of the live page and the HTTP API (default: a free port)");
    command.flag("--open", options.opens_page, "Open the live page in a browser");
    command.option("--speed", "N", options.speed,
                   "Run the clock N times as fast as real time (default: 1)");
    command.flag("--virtual-time", options.virtual_time,
                 "Run COMMAND in virtual time, so that it never waits and the seed determines it");
    command.flag("--paused", options.starts_paused,
                 "Keep the clock stopped until you press Resume on the live page");
    command.option("--for", "TIME", options.length,
                   "End the session after this much real time, such as 60s");
    command.flag("--until-eof", options.ends_with_input,
                 "End the session when the pipe on standard input is closed");
    command.option("--stuck-after", "TIME", options.stuck_after,
                   "Report a client as stuck after this much real time without progress (default: "
                   "60s, or the scenario's [app] timeout)");
    command.option(
        "--listen", "ADDRESS", options.listen,
        "Listen on this IP address (default: 127.0.0.1, which only this machine can reach)");
    command.option("--advertise", "HOST", options.advertise,
                   "The host name that the brokers advertise to clients");
    command.option(
        "--security", "PROTOCOL", options.security,
        "Require ssl, sasl_plaintext or sasl_ssl. Assize creates the certificates and a user");
    command.flag("--traffic", options.traffic,
                 "Also run the simulated clients of the scenario, until the session ends");
    add_allow_commands(command);
    add_options_of_child_sessions(command, options);
    add_plan_options(command, options);
    add_limits(command, options.limits);
    add_time_limit(command, "--max-cpu", options.limits.cpu,
                   "With --virtual-time, stop after this much CPU time (default: 10m)");
}

}  // namespace assize::scenarios
