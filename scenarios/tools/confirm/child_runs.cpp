#include "scenarios/tools/confirm/child_runs.h"

#include <fmt/format.h>

#include <optional>

#include "scenarios/batch/child_pool.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/progress.h"
#include "scenarios/os/output_file.h"

namespace assize::scenarios::confirm {
namespace {

/// The time in which an interrupted run can remove the data of its nodes. Then it is killed.
constexpr sim::Duration kTimeToEnd = sim::Duration::milliseconds(1500);

sim::Result<void, std::string> start_child(ChildPool& pool, std::size_t job, const ChildRun& run) {
    const std::filesystem::path output = run.folder / kOutputFile;
    TRY(write_whole_file(output, ""));
    std::vector<std::string> command{"/proc/self/exe", "--progress=none", "run", "--out",
                                     run.folder.string()};
    command.insert(command.end(), run.arguments.begin(), run.arguments.end());
    return pool.start(job, command, {.file = output.string()})
        .map_error([](const std::string& why) { return "cannot start assize run: " + why; });
}

}  // namespace

sim::Result<void, std::string> run_children(
    const std::vector<ChildRun>& runs, ChildPool& pool, const CommonOptions& common,
    const std::function<void(const ChildRun&, int status)>& on_end) {
    std::size_t next = 0;
    std::optional<ProgressLine> progress;
    while ((next < runs.size() || pool.running() > 0) &&
           !InterruptGuard::is_interrupt_requested()) {
        if (next < runs.size() && pool.has_room()) {
            TRY(start_child(pool, next, runs[next]));
            ++next;
        }
        if (!progress) progress.emplace(common, "confirming");
        progress->show([&] {
            return fmt::format("{} of {} runs have ended, {} running", next - pool.running(),
                               runs.size(), pool.running());
        });
        const auto ended = pool.take();
        if (!ended) continue;
        progress.reset();  // `on_end` prints.
        on_end(runs[ended->job], *ended->exit_status);
    }
    pool.terminate(kTimeToEnd);
    return {};
}

}  // namespace assize::scenarios::confirm
