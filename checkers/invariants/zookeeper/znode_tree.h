#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/events.h"

namespace assize::checkers {

/// A change of one znode by a transaction.
struct ZnodeChange {
    enum class Kind : std::uint8_t { kCreate, kSetData, kDelete };
    Kind kind;
    std::string path;
    std::optional<std::string> data = std::nullopt;
    std::int32_t version = 0;  // The new version, or the last version if the znode was deleted.
    std::int64_t owner = 0;    // The session that owns the znode, if it is ephemeral.

    bool operator==(const ZnodeChange&) const = default;
};

/// Formats a change, such as "setData /a v3".
std::string to_string(const ZnodeChange& change);

/// A sequential model of ZooKeeper's tree, which defines the correct result of each request. The
/// model keeps all earlier states, so that stale reads can be checked.
/// Source: ZooKeeper Programmer's Guide, "The ZooKeeper Data Model".
/// Departs: The model has no ACLs.
class ZnodeTree {
public:
    /// The state of a znode after the transaction `zxid`.
    struct State {
        std::int64_t zxid = 0;
        bool exists = false;
        std::optional<std::string> data = std::nullopt;
        std::int32_t version = 0;
        std::int64_t owner = 0;
        std::int64_t mzxid = 0;
        std::int64_t pzxid = 0;
        std::int32_t children = 0;
        std::int32_t children_ever = 0;
    };
    /// The result of a request. A failed request has no changes.
    struct Outcome {
        std::string error = "OK";
        std::vector<ZnodeChange> changes = {};
    };

    /// Creates a tree with the znodes that a new ZooKeeper ensemble has.
    ZnodeTree();

    /// Returns the result that the operations of one request would have on the latest state. The
    /// tree is left unchanged.
    Outcome try_out(std::span<const model::ZnodeWriteSent> operations);
    /// Returns the deletions that the end of a session causes, sorted by path.
    std::vector<ZnodeChange> deletions_for(std::int64_t session) const;
    /// Requires: `zxid` is at least the zxid of every earlier change.
    void apply(const ZnodeChange& change, std::int64_t zxid);

    /// Returns the state that a znode had just after the transaction `zxid`.
    const State& at(std::string_view path, std::int64_t zxid) const;
    const State& latest(std::string_view path) const { return at(path, INT64_MAX); }
    /// Returns all states of a znode that are newer than `zxid`.
    std::span<const State> after(std::string_view path, std::int64_t zxid) const;

private:
    std::string_view error_of(const model::ZnodeWriteSent& operation, std::string_view path) const;
    State& add_state(std::string_view path, std::int64_t zxid);

    /// The states of each znode, oldest first, by path.
    std::map<std::string, std::vector<State>, std::less<>> znodes_;
};

/// Returns "/a" for "/a/b", and "/" for "/a".
std::string_view parent_of_znode(std::string_view path);

}  // namespace assize::checkers
