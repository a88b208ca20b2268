#include "scenarios/serve/app/virtual_time_runner.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>

#include "scenarios/console/interrupt.h"
#include "scenarios/launch/limits.h"
#include "scenarios/plan/hidden_text.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/serve/app/cost_words.h"
#include "sim/containers.h"
#include "sim/native/os/instruction_traps.h"
#include "sim/native/supervisor/supervisor.h"
#include "sim/scope_exit.h"

namespace assize::scenarios::serve {

namespace {

/// The start of a JVM with Kafka's clients needs fewer calls than this.
constexpr std::int64_t kFreeCallsOfCommand = 20'000;
/// Each start of a copy gets its own range of process ids, because applications derive unique names
/// from these ids. The ranges repeat before they reach 32,768, which is the default pid_max.
constexpr int kProcessIdsOfStart = 100;
constexpr int kRangesOfProcessIds = 300;

/// The machine that the programs see. Servers divide by its number of cores, and size their caches.
constexpr const char* kOneProcessor =
    "processor\t: 0\nmodel name\t: Simulated\ncpu MHz\t\t: 1000.000\nphysical id\t: 0\n"
    "siblings\t: 1\ncore id\t\t: 0\ncpu cores\t: 1\nflags\t\t:\n\n";
constexpr const char* kEightGibibytes =
    "MemTotal: 8388608 kB\nMemFree: 8388608 kB\nMemAvailable: 8388608 kB\nBuffers: 0 kB\n"
    "Cached: 0 kB\nSwapTotal: 0 kB\nSwapFree: 0 kB\n";

/// The command does not inherit the variables that start with these texts. They differ between
/// sessions or shells, and even the length of a variable changes the addresses in a program.
constexpr std::array kChangingVariables{"ASSIZE_URL=", "ASSIZE_TOKEN=", "_=",       "OLDPWD=",
                                        "SHLVL=",      "TERM=",         "TERM_",    "SSH_",
                                        "TMUX",        "XDG_SESSION_",  "WINDOWID="};

std::vector<std::string> environment_of_program(const ProgramSpec& spec) {
    const std::string own = supervisor::kMountFolder;
    const char* java_options = std::getenv("JAVA_TOOL_OPTIONS");
    std::map<std::string, std::string> all{
        {"ASSIZE_REPORT", own + "/report"},
        {"ASSIZE_APP_DIR", own + "/app"},
        // Two sessions would choose the same names for their files in a shared folder.
        {"TMPDIR", own},
        {"JAVA_TOOL_OPTIONS",
         fmt::format("-Djava.io.tmpdir={} -XX:-UsePerfData -XX:TieredStopAtLevel=1 {}", own,
                     java_options ? java_options : "")},
        // The output is a file, so Python would keep it in a buffer and lose it in a crash.
        {"PYTHONUNBUFFERED", "1"},
        // The next session would read the cache instead of compiling the source again.
        {"PYTHONDONTWRITEBYTECODE", "1"},
        // Otherwise a thread of .NET waits for a debugger by opening a named pipe.
        {"DOTNET_EnableDiagnostics", "0"},
        // The C library then sends its DNS queries with a call that the supervisor reads.
        {"RES_OPTIONS", "single-request"}};
    all.insert(spec.environment.begin(), spec.environment.end());
    if (!spec.own_folder.empty()) all["ASSIZE_SERVICE_DIR"] = kServiceFolderInSandbox;
    for (char** each = environ; *each; ++each) {
        const std::string entry = *each;
        const std::size_t equals = entry.find('=');
        if (!sim::contains(spec.hidden_variables, entry.substr(0, equals)) &&
            std::ranges::none_of(kChangingVariables,
                                 [&](const char* start) { return entry.starts_with(start); }))
            all.emplace(entry.substr(0, equals), entry.substr(equals + 1));
    }
    std::vector<std::string> entries;
    for (const auto& [name, value] : all) entries.push_back(name + "=" + value);
    return entries;
}

bool is_session_ending(sim::Duration cpu_time) {
    return LimitGuard::check_time(cpu_time) || InterruptGuard::is_interrupt_requested();
}

}  // namespace

sim::Result<os::PrivateFolder, std::string> prepare_virtual_time() {
    if (const auto obstacle = supervisor::find_obstacle(kProcessIdsOfStart))
        return sim::Failure("--virtual-time does not work here, because Assize " + *obstacle);
    const os::PrivateFolder folder = TRY(os::make_private_folder());
    return os::with_short_path(folder);
}

struct VirtualTimeRunner::Machine {
    struct Copy {
        supervisor::Sandbox sandbox = {};
        sim::Process* process = nullptr;
        supervisor::Program* program = nullptr;  // Null unless the copy runs.
        std::optional<sim::Result<int, std::string>> result;
    };

    Machine(sim::SimulationOptions of_simulation, supervisor::SupervisorOptions of_supervisor)
        : simulation(std::move(of_simulation)), tracer(loop, std::move(of_supervisor)) {}
    ~Machine() { simulation.end(); }

    sim::Simulation simulation;
    supervisor::EventLoop loop{simulation, supervisor::Clock::kVirtual};
    supervisor::Supervisor tracer;
    std::map<std::uint8_t, Copy> copies;
    int starts = 0;
};

VirtualTimeRunner::VirtualTimeRunner(CommandSetup setup, const os::PrivateFolder& sockets,
                                     std::uint64_t seed, sim::Duration date)
    : setup_(std::move(setup)),
      log_(setup_.folder.parent_path() / "command.log"),
      unprinted_(open(log_.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600)) {
    thread_ = std::thread([this, sockets, seed, date] {
        machine_ = std::make_unique<Machine>(
            sim::SimulationOptions{.seed = seed, .date_shift = date},
            supervisor::SupervisorOptions{.sockets = sockets,
                                          .call_log = log_.parent_path() / kCallsFile,
                                          .free_calls = kFreeCallsOfCommand,
                                          .tracks_connections = true,
                                          .wants_to_stop = is_session_ending});
        for (pollfd jobs{mailbox_.descriptor(), POLLIN, 0}; machine_; mailbox_.run_jobs())
            poll(&jobs, 1, -1);
    });
    // The two threads only take turns, which is fastest on the processor that the supervisor chose.
    cpu_set_t chosen{};
    in_simulation([&] { sched_getaffinity(0, sizeof chosen, &chosen); });
    sched_setaffinity(0, sizeof chosen, &chosen);
}

VirtualTimeRunner::~VirtualTimeRunner() {
    mailbox_.run([this] { return machine_.reset(), true; }, [] { return false; });
    thread_.join();
}

void VirtualTimeRunner::in_simulation(const std::function<void()>& action) {
    const auto job = [&] {
        const os::InstructionTraps for_whole_job;
        sim::Simulation& simulation = machine_->simulation;
        simulation.run_until(now_);
        machine_->loop.run_until(now_);
        action();
        now_ = simulation.now();
        machine_->loop.run_until(now_);
        next_event_ = simulation.scheduler().next_time();
        return true;
    };
    is_asleep_ = false;
    mailbox_.run(job, [] { return false; });
    std::FILE* const stream = setup_.output == os::StandardOutput::kShared ? stdout : stderr;
    std::array<char, 4096> bytes;
    for (ssize_t size = 0; (size = read(unprinted_.get(), bytes.data(), bytes.size())) > 0;) {
        std::fwrite(bytes.data(), 1, static_cast<std::size_t>(size), stream);
        error_lines_.add({bytes.data(), static_cast<std::size_t>(size)});
    }
    std::fflush(stream);
}

sim::Result<void, std::string> VirtualTimeRunner::start(std::uint8_t copy,
                                                        const ProgramSpec& spec) {
    std::error_code ignored;
    const char* home = std::getenv("HOME");
    const std::filesystem::path here = std::filesystem::current_path(ignored);
    Machine::Copy& started = machine_->copies[copy];
    started.sandbox = {
        .command = spec.words,
        .environment = environment_of_program(spec),
        .mounts = {{"app", setup_.folder}, {"report", setup_.report}},
        .working_folder = spec.working_folder.empty() ? here : here / spec.working_folder,
        .output = spec.log.empty() ? log_ : spec.log,
        .home_of_user = home ? home : "/",
        .standard_output = spec.standard_output,
        .moved_port = spec.moved_port,
        .texts = {{supervisor::kListOfProcessors, "0\n"},
                  {supervisor::kDescriptionOfProcessors, kOneProcessor},
                  {supervisor::kDescriptionOfMemory, kEightGibibytes}},
        .shown_program = program_of(spec.words)};
    if (!spec.own_folder.empty()) started.sandbox.mounts["service"] = spec.own_folder;
    started.result.reset();
    const auto body = [&started, &machine = *machine_](sim::Fiber& fiber) {
        supervisor::Sandbox own = started.sandbox;
        own.skipped_process_ids = machine.starts++ % kRangesOfProcessIds * kProcessIdsOfStart;
        supervisor::Program program(machine.tracer, std::move(own));
        started.program = &program;
        const sim::ScopeExit at_end([&] { started.program = nullptr; });
        started.result = program.run(fiber);
    };
    in_simulation([&] {
        if (started.process) return started.process->start();
        // The clock of a host that is added later must not start at the date of the first one.
        sim::ClockOptions clock;
        clock.wall_at_start = clock.wall_at_start + machine_->simulation.now().since_origin();
        started.process = &machine_->simulation.add_host({.name = spec.name, .clock = clock})
                               .start(spec.name, body);
    });
    if (started.result && !*started.result) return sim::Failure(started.result->error());
    return {};
}

void VirtualTimeRunner::signal(std::uint8_t copy, int number) {
    in_simulation([number, &target = machine_->copies.at(copy)] {
        if (number == SIGKILL) target.process->crash();
        if (number == SIGSTOP) target.process->pause();
        if (number == SIGCONT) target.process->resume();
        if (number == SIGTERM && target.program) target.program->terminate();
    });
}

std::optional<int> VirtualTimeRunner::exit_status(std::uint8_t copy) {
    const auto& result = machine_->copies.at(copy).result;
    return result ? std::optional(result->value_or(127)) : std::nullopt;
}

std::uint8_t VirtualTimeRunner::copy_at(int descriptor) {
    const std::string name = supervisor::program_at(descriptor);
    for (const auto& [number, copy] : machine_->copies) {
        if (copy.process->name() == name) return number;
    }
    return 0;
}

sim::Duration VirtualTimeRunner::run(std::span<pollfd> descriptors, sim::Duration most) {
    const auto is_ready = [&] { return poll(descriptors.data(), descriptors.size(), 0) > 0; };
    const sim::Instant begin = now_, limit = now_ + most;
    is_asleep_ = false;
    if (is_ready()) return sim::Duration::zero();
    is_asleep_ = next_event_ > limit && !machine_->loop.has_news();
    if (is_asleep_) {
        now_ = limit;
    } else {
        in_simulation([&, &simulation = machine_->simulation] {
            while (simulation.now() < limit && !is_ready())
                machine_->loop.run_until(std::min(simulation.scheduler().next_time(), limit));
        });
    }
    return now_ - begin;
}

bool VirtualTimeRunner::skip(sim::Duration time) {
    if (!is_asleep_ || next_event_ <= now_ + time) return false;
    now_ = now_ + time;
    return true;
}

std::vector<reports::ProgramCost> VirtualTimeRunner::costs() const {
    std::vector<reports::ProgramCost> all{{"Assize", os::own_cpu_ns()}};
    const std::int64_t seconds = std::max<std::int64_t>(elapsed() / sim::Duration::seconds(1), 1);
    for (const auto& [name, usage] : machine_->tracer.usage)
        all.push_back({name, usage.cpu_time.nanoseconds(), usage.timeouts / seconds});
    return all;
}

bool VirtualTimeRunner::has_changed_files(const std::string& program,
                                          supervisor::FileReach reach) const {
    return sim::value_or_empty(machine_->tracer.usage, program).changed_files >= reach;
}

std::vector<std::string> VirtualTimeRunner::obstacles() const {
    const supervisor::Supervisor& tracer = machine_->tracer;
    std::vector<std::string> all(tracer.unsupported.begin(), tracer.unsupported.end());
    for (const std::string& name : tracer.outside)
        all.push_back(
            fmt::format("COMMAND tried to reach {}, which is outside the supervisor", name));
    for (std::string& each : all) each += "; run it in real time, without --virtual-time";
    return all;
}

std::vector<std::string> VirtualTimeRunner::notes() const {
    auto all = sim::collect<std::string>(machine_->tracer.datagram_targets, [](const auto& each) {
        return "COMMAND sent UDP packets to " + each +
               ", which reach no other program in virtual time";
    });
    for (const reports::ProgramCost& each : costs()) {
        if (each.is_restless()) all.push_back(restless_in_words(each));
    }
    for (const auto& [program, calls] : machine_->tracer.probes) {
        all.push_back(fmt::format("{} had to do without these system calls in virtual time: {}",
                                  program, fmt::join(calls, ", ")));
    }
    return all;
}

}  // namespace assize::scenarios::serve
