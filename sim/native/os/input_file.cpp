#include "sim/native/os/input_file.h"

#include <fmt/format.h>

#include <cerrno>
#include <cstring>
#include <iterator>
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

sim::Result<std::string, std::string> read_whole_file(const std::string& path) {
    auto file = TRY(open_input(path));
    std::string text{std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
    if (auto all = check_all_read(file, path); !all) return sim::Failure(std::move(all.error()));
    return text;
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
