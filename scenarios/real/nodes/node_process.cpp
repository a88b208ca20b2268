#include "scenarios/real/nodes/node_process.h"

#include <fmt/format.h>

#include <system_error>

#include "scenarios/real/nodes/java.h"
#include "sim/invariant.h"

namespace assize::scenarios::real {

sim::Result<void, std::string> NodeProcess::start() {
    INVARIANT(!is_running(), "the last JVM of the node has ended");
    if (needs_blank_disk_) {
        // Removing the files would take too long during a run.
        std::error_code error;
        const std::string old_disk = fmt::format("{}.disk-{}", setup_.data.string(), disks_);
        if (std::filesystem::exists(setup_.data, error))
            std::filesystem::rename(setup_.data, old_disk, error);
        if (error)
            return sim::Failure(fmt::format("cannot make {}: {}", old_disk, error.message()));
        TRY(setup_.format(++disks_));
        needs_blank_disk_ = false;
    }
    jvm_ = std::make_unique<ChildProcess>();
    return jvm_->start(setup_.command, logging_to(setup_.log)).map_error([&](const auto& why) {
        jvm_.reset();
        return fmt::format("cannot start {}: {}", setup_.command.front(), why);
    });
}

bool NodeProcess::is_running() {
    return jvm_ && !jvm_->exit_status();
}

std::optional<int> NodeProcess::exit_status() {
    return jvm_ ? jvm_->exit_status() : std::nullopt;
}

void NodeProcess::signal(int number) {
    if (jvm_) jvm_->signal(number);
}

void NodeProcess::wipe() {
    kill();
    needs_blank_disk_ = true;
}

std::string NodeProcess::end_of_log() const {
    return last_lines_of(setup_.log);
}

}  // namespace assize::scenarios::real
