#include "scenarios/real/nodes/cache.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>

#include <cerrno>
#include <cstdlib>
#include <system_error>

#include "scenarios/os/owned_descriptor.h"

namespace assize::scenarios::real {

std::filesystem::path cache_folder() {
    const char* cache = std::getenv("XDG_CACHE_HOME");
    if (cache && *cache) return std::filesystem::absolute(cache) / "assize";
    const char* home = std::getenv("HOME");
    return std::filesystem::absolute(home && *home ? home : ".") / ".cache/assize";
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
    const OwnedDescriptor lock(open(lock_file.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0666));
    if (lock.get() < 0 || flock(lock.get(), LOCK_EX) != 0) {
        return failure({errno, std::generic_category()});
    }
    if (std::filesystem::exists(folder, error)) return {};

    const std::filesystem::path part = folder.string() + ".part";
    std::filesystem::remove_all(part, error);  // A process was killed while it made the folder.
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

}  // namespace assize::scenarios::real
