#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/cached_map.h"
#include "sim/disk/cached_file.h"
#include "sim/id.h"

namespace assize::sim {

/// Id of a directory. Renaming does not change it.
using DirectoryId = Id<struct DirectoryIdTag, std::uint64_t>;

/// Directory or file that a path refers to.
using TreeEntry = std::variant<DirectoryId, std::shared_ptr<CachedFile>>;

inline const DirectoryId* directory_in(const TreeEntry* entry) {
    return entry ? std::get_if<DirectoryId>(entry) : nullptr;
}
inline std::shared_ptr<CachedFile> file_in(const TreeEntry* entry) {
    const auto* file = entry ? std::get_if<std::shared_ptr<CachedFile>>(entry) : nullptr;
    return file ? *file : nullptr;
}

/// Directories and files by path.
/// Invariant: "/" exists, and the parent directory of each entry exists.
class Tree {
public:
    using Entries = CachedMap<std::string, TreeEntry>;

    explicit Tree(DirectoryId root) { entries_.emplace("/", root); }

    const Entries& entries() const { return entries_; }
    const TreeEntry* find(std::string_view path) const;
    /// Returns the paths of all entries below a directory, at any depth. A directory comes before
    /// its entries.
    std::vector<std::string> paths_below(std::string_view directory) const;

    // Requires: the invariant holds afterwards.

    void add(std::string path, TreeEntry entry);
    void remove(std::string_view path);
    /// Moves an entry with everything below it; replaces the entry at `to`.
    void move(std::string_view from, std::string_view to);

private:
    Entries entries_;
};

}  // namespace assize::sim
