#include "scenarios/serve/app/calm_session.h"

#include <poll.h>

#include <csignal>
#include <utility>

#include "scenarios/console/interrupt.h"
#include "scenarios/launch/saved_run.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/run/run_folder.h"
#include "sim/native/os/output_file.h"

namespace assize::scenarios::serve {

sim::Result<void, std::string> CalmSession::start(Plan plan,
                                                  const std::vector<std::string>& options,
                                                  const std::vector<std::string>& command) {
    plan.faults.clear();
    plan.expect.clear();
    plan.expected_caveats.clear();
    folder_ = TRY(os::make_private_folder());
    TRY(os::write_whole_file(*folder_ / kPlanFile, to_toml(plan)));
    std::error_code ignored;
    std::vector<std::string> words{std::filesystem::read_symlink("/proc/self/exe", ignored),
                                   "serve",
                                   *folder_ / kPlanFile,
                                   "--as-reference",
                                   "--quiet",
                                   "--port=0",
                                   "--out=" + folder_->string()};
    if (permissions().commands) words.emplace_back("--allow-commands");
    for (const auto& more : {permission_arguments(), options, {"--"}, command})
        words.insert(words.end(), more.begin(), more.end());
    return child_.start(words, {.file = *folder_ / "output.txt"});
}

int CalmSession::wait() {
    for (bool was_told = false; !child_.exit_status(); poll(nullptr, 0, 10)) {
        if (InterruptGuard::is_interrupt_requested() && !std::exchange(was_told, true))
            child_.signal(SIGTERM);
    }
    return *child_.exit_status();
}

std::filesystem::path CalmSession::folder() const {
    return latest_run_in(*folder_);
}

}  // namespace assize::scenarios::serve
