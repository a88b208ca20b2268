#include "sim/native/os/private_folder.h"

#include <fcntl.h>
#include <fmt/format.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "sim/native/os/owned_descriptor.h"

namespace assize::os {

sim::Result<PrivateFolder, std::string> make_private_folder(const char* parent) {
    if (!parent) parent = std::getenv("TMPDIR");
    std::string path = fmt::format("{}/assize-XXXXXX", parent && *parent == '/' ? parent : "/tmp");
    if (!mkdtemp(path.data())) {
        return sim::Failure(fmt::format("cannot create {}: {}", path, std::strerror(errno)));
    }
    return PrivateFolder(new std::filesystem::path(path), [](const std::filesystem::path* folder) {
        std::error_code ignored;
        std::filesystem::remove_all(*folder, ignored);
        delete folder;
    });
}

PrivateFolder with_short_path(const PrivateFolder& folder) {
    const auto opened =
        std::make_shared<OwnedDescriptor>(open(folder->c_str(), O_PATH | O_CLOEXEC));
    return {new std::filesystem::path("/proc/self/fd/" + std::to_string(opened->get())),
            [folder, opened](const std::filesystem::path* name) { delete name; }};
}

}  // namespace assize::os
