#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "model/events/broker.h"
#include "model/events/log.h"
#include "model/log/manager/log_manager.h"
#include "sim/host.h"
#include "sim/numbers.h"
#include "sim/simulation.h"

namespace assize::model::log {

using wire::ErrorCode;

namespace {

/// Returns the partition in the name of a log's directory.
std::optional<TopicPartition> partition_of(std::string_view name) {
    const std::size_t dash = name.rfind('-');
    if (dash == std::string_view::npos || dash == 0) return std::nullopt;
    const auto partition = sim::parse_number<std::int32_t>(name.substr(dash + 1));
    if (!partition || *partition < 0) return std::nullopt;
    return TopicPartition{std::string(name.substr(0, dash)), *partition};
}

Offset at_or_zero(const OffsetsByPartition& offsets, const TopicPartition& partition) {
    return sim::value_or(offsets, partition, Offset(0));
}

/// Returns the text of a file, or an empty one if it does not exist.
DiskResult<std::string> text_or_nothing(sim::Fiber& fiber, const LogDirectory& directory,
                                        std::string_view name) {
    auto text = read_text(fiber, directory.disk(), directory.path() + "/" + std::string(name));
    if (!text && text.error() == sim::DiskError::kNotFound) return std::string();
    return text;
}

}  // namespace

struct LogManager::Checkpoints {
    OffsetsByPartition recovery_points;
    OffsetsByPartition log_starts;
    OffsetsByPartition high_watermarks;
    bool are_recovery_points_lost = false;
};

// --- Directories ---------------------------------------------------------------------------

LogManager::Result<void> LogManager::open_directories(sim::Fiber& fiber) {
    std::vector<CleanShutdown> marks;
    for (std::size_t i = 0; i < directories_.size(); ++i) {
        LogDirectory& directory = *directories_[i];
        if (auto opened = open_directory(fiber, directory, ledgers_[i], marks); !opened) {
            directory.fail(opened.error(), "open");
        }
    }
    if (all_directories_failed()) return sim::Failure(ErrorCode::kKafkaStorageError);
    const bool all_agree = marks.size() == directories_.size() &&
                           std::all_of(marks.begin(), marks.end(), [&](const CleanShutdown& mark) {
                               return mark.broker_epoch == marks.front().broker_epoch;
                           });
    if (all_agree) previous_broker_epoch_ = marks.front().broker_epoch;
    return {};
}

std::optional<MetaProperties> LogManager::find_other_owner(sim::Fiber& fiber,
                                                           std::optional<BrokerId> node) const {
    for (const auto& directory : directories_) {
        const auto text = text_or_nothing(fiber, *directory, kMetaPropertiesFile);
        const auto found = text ? read_meta_properties(*text) : std::nullopt;
        if (found && (found->cluster_id != options_.cluster_id || (node && found->node_id != node)))
            return found;
    }
    return std::nullopt;
}

DiskResult<void> LogManager::open_directory(sim::Fiber& fiber, LogDirectory& directory,
                                            DirectoryState& ledger,
                                            std::vector<CleanShutdown>& marks) {
    sim::Disk& disk = directory.disk();
    TRY(disk.create_directory(fiber, directory.path()));
    const auto text = TRY(text_or_nothing(fiber, directory, kMetaPropertiesFile));
    if (text.empty()) {
        auto ids = incarnation_.process()
                       .simulation()
                       .random("directory ids")
                       .split(incarnation_.process().host().name() + directory.path(),
                              incarnation_.id().value());
        const std::uint64_t most_significant = ids.next();  // In an order that compilers keep.
        const Uuid id(most_significant, ids.next());
        auto written =
            replace_file(fiber, disk, directory.path() + "/" + std::string(kMetaPropertiesFile),
                         write_meta_properties({.cluster_id = options_.cluster_id,
                                                .node_id = options_.broker,
                                                .directory_id = id}),
                         Durability::kSynced);
        if (written) directory.set_id(id);
        return written;
    }
    const auto properties = read_meta_properties(text);
    const bool ours = properties && properties->node_id == options_.broker &&
                      properties->cluster_id == options_.cluster_id;
    if (!ours) return sim::Failure(sim::DiskError::kIo);

    const auto mark_text = TRY(text_or_nothing(fiber, directory, kCleanShutdownFile));
    if (const auto mark = read_clean_shutdown(mark_text)) {
        ledger.marked_clean = true;
        marks.push_back(*mark);
    }
    needs_recovery_ |= !ledger.marked_clean;
    directory.set_id(properties->directory_id);
    return {};
}

// --- Logs ----------------------------------------------------------------------------------

LogManager::Result<void> LogManager::start(sim::Fiber& fiber, const LogManagerStart& start) {
    for (std::size_t i = 0; i < directories_.size(); ++i) {
        LogDirectory& directory = *directories_[i];
        if (!directory.online()) continue;
        if (auto loaded = load_directory(fiber, directory, ledgers_[i], start); !loaded) {
            directory.fail(loaded.error(), "load");
        }
    }
    if (all_directories_failed()) return sim::Failure(ErrorCode::kKafkaStorageError);
    if (!conflicts_.empty()) {
        report_conflicts();
        return sim::Failure(ErrorCode::kKafkaStorageError);
    }
    checkpoint_everywhere(fiber, kRecoveryPointFile);
    for (const auto& directory : directories_) {
        if (directory->online()) cleaner_.load(fiber, *directory);
    }
    return {};
}

DiskResult<void> LogManager::load_directory(sim::Fiber& fiber, LogDirectory& directory,
                                            DirectoryState& ledger, const LogManagerStart& start) {
    sim::Disk& disk = directory.disk();
    // If the process ends while it loads, the next one has to recover the logs again.
    const std::string mark = directory.path() + "/" + std::string(kCleanShutdownFile);
    TRY(unlink_if_there(fiber, disk, mark));
    TRY(disk.sync_directory(fiber, directory.path()));
    const auto checkpoints = TRY(read_checkpoints(fiber, directory));
    const auto names = TRY(disk.list(fiber, directory.path()));

    for (const std::string& name : names) {
        const std::string path = directory.path() + "/" + name;
        const auto status = disk.stat(path);
        if (!status || status->kind != sim::PathKind::kDirectory) continue;
        if (name.ends_with("-delete")) {
            directory.unlink_later(path, fiber.now() + options_.default_config.file_delete_delay);
            continue;
        }
        const auto partition = partition_of(name);
        if (!partition || partition->topic == options_.metadata_topic) continue;
        const PartitionLogOptions options{
            .partition = *partition,
            .topic_id = {},
            .config = start.config_of ? start.config_of(partition->topic) : options_.default_config,
            .clean_shutdown = ledger.marked_clean,
            .is_recovery_point_lost = checkpoints.are_recovery_points_lost,
            .recovery_point = at_or_zero(checkpoints.recovery_points, *partition),
            .log_start_offset = at_or_zero(checkpoints.log_starts, *partition),
            .high_watermark = at_or_zero(checkpoints.high_watermarks, *partition)};
        TRY(load_log(fiber, directory, options, start));
    }
    ledger.loaded = true;
    return {};
}

DiskResult<LogManager::Checkpoints> LogManager::read_checkpoints(sim::Fiber& fiber,
                                                                 const LogDirectory& directory) {
    Checkpoints checkpoints;
    const auto read = [&](std::string_view name, OffsetsByPartition& into) -> DiskResult<void> {
        const auto text = TRY(text_or_nothing(fiber, directory, name));
        const auto offsets = read_offsets(text);
        into = offsets.value_or(OffsetsByPartition{});
        if (!offsets && name == kRecoveryPointFile) {
            const std::string path = directory.path() + "/" + std::string(name);
            checkpoints.are_recovery_points_lost = directory.disk().stat(path).has_value();
        }
        return {};
    };
    TRY(read(kRecoveryPointFile, checkpoints.recovery_points));
    TRY(read(kLogStartFile, checkpoints.log_starts));
    TRY(read(kHighWatermarkFile, checkpoints.high_watermarks));
    return checkpoints;
}

DiskResult<void> LogManager::load_log(sim::Fiber& fiber, LogDirectory& directory,
                                      const PartitionLogOptions& options,
                                      const LogManagerStart& start) {
    const auto log = PartitionLog::open(fiber, directory, options);
    if (!log) return sim::Failure(sim::DiskError::kIo);
    if (!start.is_stray || !start.is_stray(options.partition, (*log)->topic_id(), directory)) {
        if (!logs_.emplace(options.partition, *log).second) conflicts_.push_back((*log)->path());
        return {};
    }
    const std::string path = directory.path() + "/" + name_of_removed(options.partition, "stray");
    if (!(*log)->rename_and_close(fiber, path)) return sim::Failure(sim::DiskError::kIo);
    return {};
}

/// Reports partitions with logs in two directories. Only the operator can decide which one to keep.
void LogManager::report_conflicts() const {
    incarnation_.emit(NodeFailed{.node = options_.broker.value(),
                                 .why = fmt::format("{}: another log directory has a log of this "
                                                    "partition, too; delete one of them",
                                                    fmt::join(conflicts_, ", ")),
                                 .has_duplicate_logs = true},
                      {.changed = sim::Changed::kYes});
}

}  // namespace assize::model::log
