#include "model/log/cleaner/cleaner_checkpoints.h"

#include "model/facts/log.h"
#include "model/log/disk_files.h"

namespace assize::model::log {
namespace {

std::string path_of_checkpoint(const LogDirectory& directory) {
    return directory.path() + "/" + std::string(kCleanerOffsetFile);
}

}  // namespace

void CleanerCheckpoints::load(sim::Fiber& fiber, LogDirectory& directory) {
    const std::string path = path_of_checkpoint(directory);
    if (!directory.disk().exists(path)) return;
    const auto text = read_text(fiber, directory.disk(), path);
    if (!text) {
        directory.fail(text.error(), "read a checkpoint");
        return;
    }
    by_directory_[directory.path()] = read_offsets(*text).value_or(OffsetsByPartition{});
}

std::optional<Offset> CleanerCheckpoints::find(const PartitionLog& log) const {
    const auto directory = by_directory_.find(log.directory().path());
    if (directory == by_directory_.end()) return std::nullopt;
    const auto found = directory->second.find(log.partition());
    if (found == directory->second.end()) return std::nullopt;
    return found->second;
}

void CleanerCheckpoints::set(sim::Fiber& fiber, const PartitionLog& log, Offset clean_end) {
    if (find(log) == clean_end) return;
    by_directory_[log.directory().path()].insert_or_assign(log.partition(), clean_end);
    write(fiber, log.directory());
}

void CleanerCheckpoints::erase(sim::Fiber& fiber, const PartitionLog& log) {
    if (!find(log)) return;
    by_directory_[log.directory().path()].erase(log.partition());
    write(fiber, log.directory());
}

void CleanerCheckpoints::write(sim::Fiber& fiber, LogDirectory& directory) {
    const auto turn = writing_.lock(fiber);
    if (!turn || !directory.online()) return;
    const OffsetsByPartition offsets = by_directory_[directory.path()];
    const std::string path = path_of_checkpoint(directory);
    const auto written =
        replace_file(fiber, directory.disk(), path, write_offsets(offsets), Durability::kSynced);
    if (!written) {
        directory.fail(written.error(), "checkpoint");
        return;
    }
    directory.incarnation().emit(
        OffsetsCheckpointed{.broker = directory.broker().value(),
                            .path = path,
                            .logs = static_cast<std::int64_t>(offsets.size())},
        {.changed = sim::Changed::kNo});
}

}  // namespace assize::model::log
