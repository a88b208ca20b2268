#include "sim/native/os/private_folder.h"

#include <fmt/format.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>

namespace assize::os {

sim::Result<PrivateFolder, std::string> make_private_folder() {
    const char* parent = std::getenv("TMPDIR");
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

}  // namespace assize::os
