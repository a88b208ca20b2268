#include "scenarios/kafka/nodes/cache.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/sha.h>
#include <pwd.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <system_error>
#include <tuple>

#include "sim/native/os/input_file.h"
#include "sim/native/os/output_file.h"
#include "sim/native/os/owned_descriptor.h"
#include "sim/running_hash.h"

namespace assize::scenarios::real {

namespace {

struct stat status_of_file(const std::filesystem::path& file) {
    struct stat status{};
    stat(file.c_str(), &status);
    return status;
}

/// A file's dates advance in steps, so a second change within one step would keep the stamp.
bool has_settled(const NamedFiles& files, const std::filesystem::path& new_file) {
    return std::ranges::all_of(files, [now = status_of_file(new_file).st_ctime](const auto& each) {
        return status_of_file(each.second).st_ctime < now - 1;
    });
}

}  // namespace

std::filesystem::path cache_folder() {
    const char* cache = std::getenv("XDG_CACHE_HOME");
    if (cache && *cache) return std::filesystem::absolute(cache) / "assize";
    const char* home = std::getenv("HOME");
    if (home && *home) return std::filesystem::absolute(home) / ".cache/assize";
    // The current folder is no alternative, because it may contain somebody else's jars.
    const passwd* user = getpwuid(getuid());
    return std::filesystem::path("/") / (user ? user->pw_dir : "") / ".cache/assize";
}

sim::Result<void, std::string> make_once(const std::filesystem::path& folder,
                                         const FolderContent& fill) {
    std::error_code error;
    const auto failure = [&](std::error_code why) {
        return sim::Failure(fmt::format("cannot make {}: {}; XDG_CACHE_HOME can name another cache",
                                        folder.string(), why.message()));
    };
    if (std::filesystem::exists(folder, error)) return {};
    std::filesystem::create_directories(folder.parent_path(), error);
    if (error) return failure(error);
    const std::string lock_file = folder.string() + ".lock";
    const os::OwnedDescriptor lock(open(lock_file.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0666));
    if (lock.get() < 0 || flock(lock.get(), LOCK_EX) != 0) {
        return failure({errno, std::generic_category()});
    }
    if (std::filesystem::exists(folder, error)) return {};

    const std::filesystem::path part = folder.string() + ".part";
    // Remove anything that a killed process has left behind.
    std::filesystem::remove_all(part, error);
    std::filesystem::create_directory(part, error);
    if (error) return failure(error);
    if (auto filled = fill(part); !filled) {
        std::filesystem::remove_all(part, error);
        return filled;
    }
    std::filesystem::rename(part, folder, error);
    if (error) return failure(error);
    return {};
}

std::string sha256_in_hex(std::string_view bytes) {
    std::array<unsigned char, SHA256_DIGEST_LENGTH> sum{};
    SHA256(reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(), sum.data());
    return fmt::format("{:02x}", fmt::join(sum, ""));
}

std::string stamp_of(const NamedFiles& files) {
    sim::RunningHash hash;
    for (const auto& [name, file] : files) {
        const struct stat status = status_of_file(file);
        hash.add(fmt::format("{} {} {} {} {}.{}", name, file.string(), status.st_ino,
                             status.st_size, status.st_ctim.tv_sec, status.st_ctim.tv_nsec));
    }
    return fmt::format("{:016x}", hash.value());
}

std::string sum_of(const NamedFiles& files) {
    const std::filesystem::path note = cache_folder() / "sums" / stamp_of(files);
    const std::string known = os::read_whole_file(note).value_or("");
    if (known.size() == 2 * SHA256_DIGEST_LENGTH) return known;
    const bool may_keep = os::write_whole_file(note, "") && has_settled(files, note);
    std::string lines;
    for (const auto& [name, file] : files) {
        std::ostringstream bytes;
        bytes << std::ifstream(file, std::ios::binary).rdbuf();
        lines += fmt::format("{}  {}\n", sha256_in_hex(bytes.view()), name);
    }
    const std::string sum = sha256_in_hex(lines);
    if (may_keep) std::ignore = os::write_whole_file(note, sum);
    return sum;
}

sim::Result<void, std::string> copy_without_dates(const NamedFiles& files,
                                                  const std::filesystem::path& folder) {
    constexpr std::array<timespec, 2> kDates{{{1'000'000'000, 0}, {1'000'000'000, 0}}};
    for (const auto& [name, file] : files) {
        const std::filesystem::path copy = folder / name;
        std::error_code error;
        std::filesystem::create_directories(copy.parent_path(), error);
        if (!error) std::filesystem::copy_file(file, copy, error);
        if (error) {
            return sim::Failure(fmt::format("cannot copy {} to {}: {}", file.string(),
                                            copy.string(), error.message()));
        }
        utimensat(AT_FDCWD, copy.c_str(), kDates.data(), 0);
    }
    return {};
}

}  // namespace assize::scenarios::real
