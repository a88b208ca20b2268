#pragma once

#include <array>
#include <functional>
#include <set>
#include <string>
#include <string_view>

namespace assize::model::zookeeper {

using PathSet = std::set<std::string, std::less<>>;

/// The znodes of a new tree, each parent first. They cannot be deleted.
inline constexpr std::array<std::string_view, 4> kReservedPaths{
    "/", "/zookeeper", "/zookeeper/config", "/zookeeper/quota"};

/// Removes a path from a set. Returns false if the set lacks it.
bool take_path(PathSet& paths, std::string_view path);
/// Returns the path of the parent: "/" for "/a" and for "/". Requires: `path` has a slash.
std::string_view parent_of(std::string_view path);
/// Returns true for an absolute path without empty or relative parts and control characters.
/// Source: PathUtils.validatePath. Departs: characters beyond ASCII are not examined.
bool is_valid_path(std::string_view path);
bool is_reserved_path(std::string_view path);

}  // namespace assize::model::zookeeper
