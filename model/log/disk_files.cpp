#include "model/log/disk_files.h"

#include "sim/disk/path.h"

namespace assize::model::log {

DiskResult<void> replace_file(sim::Fiber& fiber, sim::Disk& disk, const std::string& path,
                              std::span<const std::byte> bytes, Durability durability) {
    const std::string unfinished = path + ".tmp";
    auto file = TRY(disk.open(fiber, unfinished, sim::OpenMode::kCreateIfMissing));
    TRY(file.truncate(fiber, 0));
    TRY(file.append(fiber, bytes));
    const bool synced = durability == Durability::kSynced;
    if (synced) TRY(file.sync(fiber));
    TRY(disk.rename(fiber, unfinished, path));
    if (!synced) return {};
    return disk.sync_directory(fiber, sim::parent_path(path));
}

DiskResult<void> replace_file(sim::Fiber& fiber, sim::Disk& disk, const std::string& path,
                              std::string_view text, Durability durability) {
    return replace_file(fiber, disk, path, std::as_bytes(std::span(text.data(), text.size())),
                        durability);
}

DiskResult<std::vector<std::byte>> read_file(sim::Fiber& fiber, sim::Disk& disk,
                                             const std::string& path) {
    auto file = TRY(disk.open(fiber, path, sim::OpenMode::kExisting));
    const auto size = TRY(file.size());
    std::vector<std::byte> bytes(static_cast<std::size_t>(size));
    const auto read = TRY(file.pread(fiber, 0, bytes));
    bytes.resize(read);
    return bytes;
}

DiskResult<std::string> read_text(sim::Fiber& fiber, sim::Disk& disk, const std::string& path) {
    const auto bytes = TRY(read_file(fiber, disk, path));
    return std::string(reinterpret_cast<const char*>(bytes.data()), bytes.size());
}

DiskResult<void> unlink_if_there(sim::Fiber& fiber, sim::Disk& disk, const std::string& path) {
    auto unlinked = disk.unlink(fiber, path);
    if (!unlinked && unlinked.error() == sim::DiskError::kNotFound) return {};
    return unlinked;
}

}  // namespace assize::model::log
