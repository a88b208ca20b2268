#include "model/zookeeper/path.h"

#include <algorithm>

namespace assize::model::zookeeper {

bool take_path(PathSet& paths, std::string_view path) {
    const auto found = paths.find(path);
    if (found == paths.end()) return false;
    paths.erase(found);
    return true;
}

std::string_view parent_of(std::string_view path) {
    return path.substr(0, std::max<std::size_t>(path.rfind('/'), 1));
}

bool is_valid_path(std::string_view path) {
    if (path == "/") return true;
    const auto is_control = [](unsigned char c) { return c < 0x20 || c == 0x7f; };
    if (!path.starts_with('/') || std::ranges::any_of(path, is_control)) return false;
    while (!path.empty()) {
        const std::string_view part = path.substr(0, path.find('/', 1));
        if (part == "/" || part == "/." || part == "/..") return false;
        path.remove_prefix(part.size());
    }
    return true;
}

bool is_reserved_path(std::string_view path) {
    return std::ranges::find(kReservedPaths, path) != kReservedPaths.end();
}

}  // namespace assize::model::zookeeper
