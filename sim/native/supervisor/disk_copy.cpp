#include "sim/native/supervisor/disk_copy.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <set>
#include <span>
#include <vector>

#include "sim/disk/disk.h"
#include "sim/host.h"
#include "sim/native/os/owned_descriptor.h"
#include "sim/native/supervisor/clock_page.h"

namespace assize::supervisor {

namespace {

constexpr std::size_t kCopiedAtOnce = 4096;

void set_time_of_file(const sim::Fiber& fiber, const std::filesystem::path& file) {
    const timespec now = to_timespec(fiber.wall_time().since_origin());
    utimensat(AT_FDCWD, file.c_str(), std::array{now, now}.data(), 0);
}

/// Leaves holes for pages of zeros, because a preallocated file can be large and nearly empty.
bool write_sparse_file(const std::filesystem::path& path, std::span<const std::byte> bytes) {
    static constexpr std::array<std::byte, kCopiedAtOnce> kZeros{};
    const os::OwnedDescriptor file(open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644));
    for (std::size_t at = 0; at < bytes.size(); at += kCopiedAtOnce) {
        const auto page = bytes.subspan(at, std::min(kCopiedAtOnce, bytes.size() - at));
        if (std::memcmp(page.data(), kZeros.data(), page.size()) != 0 &&
            pwrite(file.get(), page.data(), page.size(), static_cast<off_t>(at)) !=
                std::ssize(page))
            return false;
    }
    return ftruncate(file.get(), std::ssize(bytes)) == 0;
}

}  // namespace

sim::Result<void, sim::DiskError> copy_to_disk(sim::Fiber& fiber,
                                               const std::filesystem::path& folder) {
    sim::Disk& disk = fiber.host().disk();
    std::error_code ignored;
    const std::set<std::filesystem::path> all(
        std::filesystem::recursive_directory_iterator(folder, ignored), {});
    for (const std::filesystem::path& real : all) {
        const std::string path = "/" + real.lexically_relative(folder).string();
        if (std::filesystem::is_directory(real, ignored)) {
            TRY(disk.create_directory(fiber, path));
        } else {
            sim::File file = TRY(disk.open(fiber, path, sim::OpenMode::kCreateIfMissing));
            TRY(file.truncate(
                fiber, static_cast<std::int64_t>(std::filesystem::file_size(real, ignored))));
            TRY(sync_from_real_file(fiber, real, file));
            set_time_of_file(fiber, real);
        }
        TRY(disk.sync_directory(fiber, std::filesystem::path(path).parent_path().string()));
    }
    return {};
}

sim::Result<void, std::string> copy_from_disk(sim::Fiber& fiber,
                                              const std::filesystem::path& folder) {
    const sim::Disk& disk = fiber.host().disk();
    std::error_code error;
    std::filesystem::remove_all(folder, error);
    if (!error) std::filesystem::create_directories(folder, error);
    for (const std::string& path : disk.paths_below("/")) {
        if (error) break;
        const std::filesystem::path real = folder / path.substr(1);
        const auto bytes = disk.peek(path);
        if (!bytes) std::filesystem::create_directories(real, error);
        if (bytes && !write_sparse_file(real, *bytes)) error.assign(errno, std::generic_category());
        set_time_of_file(fiber, real);
    }
    if (!error) return {};
    return sim::Failure(fmt::format("cannot restore {}: {}", folder.string(), error.message()));
}

sim::Result<void, sim::DiskError> sync_from_real_file(sim::Fiber& fiber,
                                                      const std::filesystem::path& real,
                                                      sim::File& simulated) {
    const os::OwnedDescriptor file(open(real.c_str(), O_RDONLY | O_CLOEXEC));
    std::vector<std::byte> page(kCopiedAtOnce), known(kCopiedAtOnce);
    // The file system decides what counts as a hole. That has no effect, since a hole is never a
    // change.
    for (off_t at = 0; (at = lseek(file.get(), at, SEEK_DATA)) >= 0;) {
        at -= at % off_t{kCopiedAtOnce};
        const ssize_t size = pread(file.get(), page.data(), page.size(), at);
        if (size <= 0) break;
        const std::span read(page.data(), static_cast<std::size_t>(size));
        simulated.peek(at, known);
        if (std::memcmp(read.data(), known.data(), read.size()) != 0)
            TRY(simulated.pwrite(fiber, at, read));
        at += size;
    }
    return simulated.sync(fiber);
}

}  // namespace assize::supervisor
