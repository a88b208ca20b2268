#include "sim/native/os/input_file.h"
#include "sim/unicode.h"

#include <fmt/format.h>

#include <cerrno>
#include <cstring>
#include <utility>

namespace assize::os {

sim::Result<std::ifstream, std::string> open_input(const std::string& path) {
    errno = 0;
    std::ifstream file(path, std::ios::binary);
    // Try to read one byte, to detect a directory. Opening a directory succeeds, but reading fails.
    if (file) file.peek();
    if (!file.is_open() || file.bad()) {
        return sim::Failure(fmt::format("cannot read {}: {}", path, std::strerror(errno)));
    }
    file.clear();
    return file;
}

sim::Result<void, std::string> check_all_read(const std::ifstream& file, const std::string& path) {
    if (file.bad()) return sim::Failure(fmt::format("cannot read all of {}", path));
    return {};
}

sim::Result<std::string, std::string> read_whole_file(const std::string& path,
                                                      std::size_t max_bytes) {
    auto file = TRY(open_input(path));
    std::string text;
    // A device or a pipe has no size, and may never end.
    for (std::string block(1U << 16U, ' ');
         file.read(block.data(), std::ssize(block)).gcount() > 0;) {
        const auto count = static_cast<std::size_t>(file.gcount());
        if (count > max_bytes - text.size())
            return sim::Failure(fmt::format("{}: it has more than {} MiB", path, max_bytes >> 20U));
        text.append(block, 0, count);
    }
    TRY(check_all_read(file, path));
    return text;
}

sim::Result<std::string, std::string> read_text_file(const std::string& path,
                                                     std::size_t max_bytes) {
    const auto bytes = TRY(read_whole_file(path, max_bytes));
    return sim::text_of_file(bytes).map_error(
        [&](const std::string& why) { return path + ": " + why; });
}

std::string end_of_file(const std::string& path) {
    constexpr std::streamoff kBytes = 1'500;
    std::ifstream file(path, std::ios::ate);
    const std::streamoff size = file.tellg();
    file.seekg(size > kBytes ? size - kBytes : 0);
    std::string text;
    if (size > kBytes) std::getline(file, text);  // Skip the first line, which may be incomplete.
    std::getline(file, text, '\0');
    return text;
}

}  // namespace assize::os
