#include "model/log/log_folder.h"

#include <algorithm>
#include <cstdint>

#include "model/log/recovery/checkpoint_files.h"
#include "sim/host.h"
#include "sim/simulation.h"

namespace assize::model::log {

DiskResult<void> LogFolder::move_to(sim::Fiber& fiber, const std::string& path) {
    TRY(disk().rename(fiber, path_, path));
    path_ = path;
    return disk().sync_directory(fiber, directory_.path());
}

DiskResult<std::shared_ptr<LogSegment>> LogFolder::open_segment(sim::Fiber& fiber, Offset base,
                                                                const LogConfig& config) {
    auto segment = LogSegment::open(fiber, disk(), path_, base);
    const sim::Duration jitter = std::min(config.segment_jitter_ms, config.segment_ms);
    if (!segment || jitter <= sim::Duration::zero()) return segment;
    const sim::Process& process = directory_.incarnation().process();
    sim::Random random = process.simulation()
                             .random("log.roll_jitter")
                             .split(process.host().name() + path_)
                             .split("segment", static_cast<std::uint64_t>(base.value()));
    const auto jitter_ms = static_cast<std::uint64_t>(jitter / sim::Duration::milliseconds(1));
    (*segment)->set_roll_jitter(
        sim::Duration::milliseconds(static_cast<std::int64_t>(random.below(jitter_ms))));
    return segment;
}

DiskResult<void> LogFolder::delete_segment(sim::Fiber& fiber, LogSegment& segment,
                                           const LogConfig& config) {
    auto paths = TRY(segment.mark_deleted(fiber));
    for (std::string& path : paths) {
        directory_.unlink_later(std::move(path), fiber.now() + config.file_delete_delay);
    }
    return {};
}

DiskResult<void> LogFolder::write_epochs(sim::Fiber& fiber, const LeaderEpochCache& epochs) {
    return replace_file(fiber, disk(), file(kLeaderEpochFile), write_epochs_text(epochs.entries()),
                        Durability::kSynced);
}

}  // namespace assize::model::log
