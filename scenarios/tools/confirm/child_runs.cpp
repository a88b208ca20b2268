#include "scenarios/tools/confirm/child_runs.h"

#include <fmt/format.h>
#include <poll.h>

#include <csignal>
#include <map>
#include <optional>
#include <utility>

#include "scenarios/console/interrupt.h"
#include "scenarios/console/progress.h"
#include "scenarios/os/output_file.h"
#include "scenarios/os/stopwatch.h"
#include "scenarios/os/subprocess.h"

namespace assize::scenarios::confirm {

namespace {

constexpr int kPollMs = 20;
/// The time in which an interrupted run can remove the data of its nodes. Then it is killed.
constexpr sim::Duration kTimeToEnd = sim::Duration::milliseconds(1500);

sim::Result<void, std::string> start_child(ChildProcess& process, const ChildRun& run) {
    const std::filesystem::path output = run.folder / kOutputFile;
    if (auto made = write_whole_file(output, ""); !made) return made;
    std::vector<std::string> command{"/proc/self/exe", "--progress=none", "run", "--out",
                                     run.folder.string()};
    command.insert(command.end(), run.arguments.begin(), run.arguments.end());
    return process.start(command, {.file = output.string()}).map_error([](const std::string& why) {
        return "cannot start assize run: " + why;
    });
}

}  // namespace

sim::Result<void, std::string> run_children(
    const std::vector<ChildRun>& runs, const ChildPace& pace, const CommonOptions& common,
    const std::function<void(const ChildRun&, int status)>& on_end) {
    std::map<std::size_t, ChildProcess> running;  // By index in `runs`.
    std::size_t next = 0;
    Stopwatch since_start;
    std::optional<ProgressLine> progress;
    while ((next < runs.size() || !running.empty()) && !InterruptGuard::is_interrupt_requested()) {
        const bool has_room = std::cmp_less(running.size(), pace.jobs) &&
                              since_start.elapsed_ns() >= pace.stagger.nanoseconds();
        if (next < runs.size() && (running.empty() || has_room)) {
            if (auto started = start_child(running[next], runs[next]); !started) return started;
            ++next;
            since_start = Stopwatch();
        }
        if (!progress) progress.emplace(common, "confirming");
        progress->show([&] {
            return fmt::format("{} of {} runs have ended, {} running", next - running.size(),
                               runs.size(), running.size());
        });
        poll(nullptr, 0, kPollMs);
        for (auto each = running.begin(); each != running.end();) {
            const std::optional<int> status = each->second.exit_status();
            if (status) {
                progress.reset();  // `on_end` prints.
                on_end(runs[each->first], *status);
            }
            each = status ? running.erase(each) : std::next(each);
        }
    }
    for (const auto& each : running) each.second.signal(SIGTERM);
    for (const Stopwatch asked;
         !running.empty() && asked.elapsed_ns() < kTimeToEnd.nanoseconds();) {
        poll(nullptr, 0, kPollMs);
        if (running.begin()->second.exit_status()) running.erase(running.begin());
    }
    return {};
}

}  // namespace assize::scenarios::confirm
