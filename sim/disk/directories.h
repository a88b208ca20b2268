#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/disk/error.h"
#include "sim/disk/tree.h"
#include "sim/enum_names.h"
#include "sim/result.h"

namespace assize::sim {

/// One change to the directories of a disk.
struct DirectoryChange {
    enum class Kind : std::uint8_t { kCreateDirectory, kCreateFile, kRename, kUnlink };

    Kind kind;
    std::string path;
    std::string to = {};                            // For a rename.
    std::optional<TreeEntry> entry = std::nullopt;  // The created entry.
};
ENUM_NAMES(DirectoryChange::Kind);

/// The directories of a disk: the current tree, which processes see, the durable tree, and the
/// journal of changes between them.
///
/// Changes become durable in order, each completely or not at all: so a rename is atomic, and a
/// sync of one directory also commits older changes of others.
/// Source: ext4's journal. Departs: changes are committed only by a sync, or when there are
/// kPendingMax of them: then the older half is committed.
class Directories {
public:
    static constexpr std::size_t kPendingMax = 4096;

    Directories();

    /// Returns the tree that processes see.
    const Tree& tree() const { return tree_; }
    /// Returns the directory that contains `path`. Requires: a normal path.
    /// Fails: kNotFound, kNotADirectory.
    Result<DirectoryId, DiskError> parent_of(std::string_view path) const;

    // Changes. Requires: the parents are directories, and the tree stays valid.

    void create_directory(std::string_view path);
    void create_file(std::string_view path, std::shared_ptr<CachedFile> file);
    void rename(std::string_view from, std::string_view to);
    void unlink(std::string_view path);

    /// Number of a change, counted from 0 since the disk was last wiped.
    using ChangeNumber = std::uint64_t;
    /// Returns the last change in a directory that is not durable.
    std::optional<ChangeNumber> last_pending_in(DirectoryId directory) const;
    /// Returns the number of changes up to `last` that are not durable.
    std::size_t pending_through(ChangeNumber last) const;
    void commit_through(ChangeNumber last) { commit_first(pending_through(last)); }
    std::size_t pending() const { return journal_.size(); }

    /// Keeps the first `surviving` pending changes. Returns the others, in order.
    /// Requires: `surviving` is at most pending().
    std::vector<DirectoryChange> lose_power(std::size_t surviving);

private:
    struct JournalEntry {
        DirectoryChange change;
        DirectoryId in;       // Directory that it changes.
        DirectoryId also_in;  // Second directory if an entry moves between two, else the same one.
    };

    DirectoryId directory_of(std::string_view path) const;
    void change(DirectoryChange change);
    void commit_first(std::size_t changes);
    static void apply(Tree& tree, const DirectoryChange& change);

    Tree tree_;
    Tree durable_;
    std::deque<JournalEntry> journal_;
    ChangeNumber committed_ = 0;  // Number of the first entry in the journal.
    std::uint64_t next_directory_;
};

}  // namespace assize::sim
