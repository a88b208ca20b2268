#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/facts.h"

namespace assize::checkers {

/// A change of one znode by a transaction.
struct ZnodeChange {
    enum class Kind : std::uint8_t { kCreate, kSetData, kDelete };
    Kind kind;
    std::string path;
    std::optional<std::string> data = std::nullopt;
    std::int32_t version = 0;  // The new one; the last one of a deleted znode.
    std::int64_t owner = 0;    // The session of an ephemeral znode.

    bool operator==(const ZnodeChange&) const = default;
};

/// Returns "setData /a v3".
std::string to_string(const ZnodeChange& change);

/// ZooKeeper's tree as a sequential specification, with all earlier states for stale reads.
/// Source: ZooKeeper Programmer's Guide, "The ZooKeeper Data Model". Departs: no ACLs.
class ZnodeTree {
public:
    /// The state of a znode from a transaction on.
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
    /// The result of a request. One that fails has no changes.
    struct Outcome {
        std::string error = "OK";
        std::vector<ZnodeChange> changes = {};
    };

    /// Has the znodes of a new ensemble.
    ZnodeTree();

    /// Returns what the operations of one request do to the latest state, which stays as it is.
    Outcome try_out(std::span<const model::ZnodeWriteSent> operations);
    /// Returns the deletions that end a session, by path.
    std::vector<ZnodeChange> deletions_for(std::int64_t session) const;
    /// Requires: `zxid` is not below that of any earlier change.
    void apply(const ZnodeChange& change, std::int64_t zxid);

    /// Returns the state of a znode after a transaction.
    const State& at(std::string_view path, std::int64_t zxid) const;
    const State& latest(std::string_view path) const { return at(path, INT64_MAX); }
    /// Returns the states of a znode after `zxid`.
    std::span<const State> after(std::string_view path, std::int64_t zxid) const;

private:
    std::string_view error_of(const model::ZnodeWriteSent& operation, std::string_view path) const;
    State& add_state(std::string_view path, std::int64_t zxid);

    std::map<std::string, std::vector<State>, std::less<>> znodes_;  // By path; in order of time.
};

/// Returns "/a" for "/a/b", and "/" for "/a".
std::string_view parent_of_znode(std::string_view path);

}  // namespace assize::checkers
