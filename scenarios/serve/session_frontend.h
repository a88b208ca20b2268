#pragma once

#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reports/trace/run_summary.h"
#include "scenarios/console/common_options.h"
#include "scenarios/serve/app/app_stages.h"
#include "scenarios/serve/app/virtual_time_runner.h"
#include "scenarios/serve/gateway/session_inputs.h"
#include "scenarios/serve/sockets/report_file.h"
#include "sim/native/os/private_folder.h"
#include "sim/native/os/stopwatch.h"
#include "sim/trace.h"

namespace assize::scenarios {

struct SessionFrontendOptions {
    std::string bootstrap_servers;
    std::string zookeeper_connect;  // Empty in KRaft mode.
    /// The folder with the client configuration. Empty if the session has no security.
    std::string client_config;
    std::string url;  // The URL of the HTTP API.
    std::string token;
    bool opens_page;
    bool has_programs;                    // False if the user starts the clients separately.
    std::optional<sim::Duration> length;  // The maximum length of the session.
    /// If true, the session ends when standard input is a pipe whose writer has closed it.
    bool ends_with_input;
    /// The result of prepare_virtual_time(), or null if the command runs in real time.
    os::PrivateFolder sockets;
    serve::Programs& programs;
    std::string references;  // The result of run_references(), or an empty string.
};

/// The user-facing part of an `assize serve` session. It prints the address and the faults, runs
/// the user's command, writes the recording, and decides when the session ends.
class SessionFrontend final : public sim::TraceSubscriber {
public:
    /// Requires: this object outlives all runs of the session.
    SessionFrontend(SessionFrontendOptions options, const CommonOptions& common)
        : options_(std::move(options)), common_(common) {}

    ~SessionFrontend() override;

    /// Starts the recording of the next cluster.
    void open(const std::filesystem::path& file, const serve::SessionHeader& header);
    // The following methods are the callbacks of LiveSourceOptions. on_ready() starts the user's
    // command when the first cluster is ready.
    void on_ready(const serve::RealClients& clients, const serve::LiveSource& source);
    std::vector<serve::Input> poll();
    void on_turn();
    std::uint8_t copy_at(int descriptor) const { return watch_ ? runner_->copy_at(descriptor) : 0; }
    void record(const serve::Input& input);
    bool is_over();
    std::vector<serve::Input> take_report(bool has_ended);
    bool is_stopping() const;
    sim::Duration run_command(std::span<pollfd> descriptors, sim::Duration most) {
        return in_virtual_time_->run(descriptors, most);
    }
    /// Before the test, Assize itself sends requests to the programs, which may wake them.
    bool skip_command(sim::Duration time) {
        return (!stages_ || stages_->test_began_at()) && in_virtual_time_->skip(time);
    }

    /// Returns the time since the first cluster became ready, on the clock of the command.
    sim::Duration elapsed() const;
    /// Returns the reasons why the programs could not be tested as the scenario describes.
    std::vector<std::string> obstacles() const;
    std::vector<reports::LoggedError> take_logged_errors() {
        return std::exchange(logged_errors_, {});
    }
    /// See VirtualTimeRunner::notes().
    std::vector<std::string> notes() const {
        return in_virtual_time_ ? in_virtual_time_->notes() : std::vector<std::string>();
    }
    std::vector<reports::ProgramCost> costs() const {
        return in_virtual_time_ ? in_virtual_time_->costs() : std::vector<reports::ProgramCost>();
    }

    /// Prints a line for the user, unless the output is quiet.
    void say(std::string_view line) const;
    /// Prints why a client was rejected. Each distinct text is printed once, up to 100 texts.
    void on_rejected(const std::string& line);
    bool has_rejected() const { return !rejections_.empty(); }
    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override { return true; }

    /// Returns a message if the recording could not be written.
    const std::optional<std::string>& file_error() const { return file_error_; }

    const std::optional<serve::CommandFailure>& command_failure() const { return command_failure_; }
    /// Returns the end of the log of the service or the setup that has failed, or an empty string.
    std::string end_of_failed_log() const { return processes_ ? processes_->end_of_log() : ""; }
    /// Returns true if a signal ended the session while its command was running.
    bool was_interrupted() const { return was_interrupted_; }

private:
    void publish_addresses();
    void publish_control();
    void open_report(const std::filesystem::path& folder);
    void start_command();
    void say_now(const std::string& what) const;
    void collect_logged_errors(sim::Instant now);
    bool is_command_over();
    void note_forced_stop();
    bool is_app_over();
    bool is_setup_only_in_databases() const;
    void note_interruption();
    std::FILE* stream() const { return common_.json ? stderr : stdout; }
    void write(const std::vector<std::byte>& bytes);

    const SessionFrontendOptions options_;
    const CommonOptions& common_;
    std::optional<os::Stopwatch> clock_;  // Started when the first cluster became ready.
    std::filesystem::path path_;
    std::ofstream file_;
    std::optional<std::string> file_error_;
    std::set<std::string> rejections_;
    /// The descriptions of the active faults, keyed by fault number.
    std::map<std::int64_t, std::string> active_faults_;
    os::PrivateFolder
        page_link_;  // The folder with the link that opens the live page in the browser.
    const serve::RealClients* clients_ = nullptr;  // The clients of the current cluster.
    std::filesystem::path app_folder_;
    os::PrivateFolder report_folder_;  // Has the report file if there is no command.
    std::optional<serve::ReportFile> report_;
    std::unique_ptr<serve::CommandRunner> runner_;  // Null if there is no command.
    std::vector<reports::LoggedError> logged_errors_;
    serve::VirtualTimeRunner* in_virtual_time_ = nullptr;  // The same object, or null.
    std::set<std::string> printed_obstacles_;
    std::optional<serve::AppProcesses> processes_;
    std::optional<serve::AppWatch> watch_;    // Set if the plan has an [app] table.
    std::optional<serve::AppStages> stages_;  // Likewise.
    bool has_given_references_ = false;       // To the current cluster.
    bool has_warned_ = false;  // True once we have warned that the command has sent no request.
    bool has_setup_used_kafka_ = false;
    bool was_interrupted_ = false;
    std::optional<serve::CommandFailure> command_failure_;
    bool is_signalled_ = false;  // True once a command without [app] has got SIGTERM.
};

}  // namespace assize::scenarios
