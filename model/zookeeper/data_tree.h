#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/wire/bytes.h"
#include "model/zookeeper/archive.h"
#include "model/zookeeper/protocol.h"

namespace assize::model::zookeeper {

/// A validated operation on one znode. It has no conditions.
struct Change {
    OpCode op = OpCode::kCheck;  // kError for each operation of a failed request.
    std::string path = {};       // With the suffix of a sequential znode.
    Data data = {};
    std::vector<Acl> acl = {};
    std::int32_t version = 0;  // The new one.
    std::int64_t owner = 0;    // Only for a new ephemeral znode.
    Error error = Error::kOk;  // The result, if `op` is kError.
};

/// The outcome of a write, as the leader proposes it. A write that failed is a transaction too.
struct TreeTransaction {
    std::int64_t session = 0;
    std::int32_t xid = 0;
    OpCode op = OpCode::kError;
    std::int64_t time_ms = 0;
    Error error = Error::kOk;
    std::vector<Change> changes = {};  // kCloseSession deletes the ephemeral znodes.
    std::int32_t timeout_ms = 0;       // Only for kCreateSession.
    bool expired = false;              // Only for kCloseSession.
};

void transfer(auto& archive, MaybeConst<Change> auto& change) {
    archive(change.op, change.path, change.data, change.acl, change.version, change.owner,
            change.error);
}

void transfer(auto& archive, MaybeConst<TreeTransaction> auto& transaction) {
    archive(transaction.session, transaction.xid, transaction.op, transaction.time_ms,
            transaction.error, transaction.changes, transaction.timeout_ms, transaction.expired);
}

struct Znode {
    Data data = {};
    std::vector<Acl> acl = {};
    Stat stat = {};
    std::int32_t children_created = 0;  // The suffix of its next sequential child.
    PathSet children = {};              // Names.
};

/// The replicated state of a server: znodes and open sessions.
/// Invariant: the parent of each znode exists, and lists it.
/// Source: ZooKeeper 3.8, DataTree and ZKDatabase.
class DataTree {
public:
    DataTree();

    /// Returns the last applied transaction.
    std::int64_t zxid() const { return zxid_; }
    /// Returns a hash of all znodes and sessions, in constant time.
    std::uint64_t digest() const { return digest_; }
    /// Returns null if there is no such znode.
    const Znode* find(std::string_view path) const;
    std::size_t size() const { return znodes_.size(); }
    /// Returns the timeout in milliseconds of each open session.
    const std::map<std::int64_t, std::int32_t>& sessions() const { return sessions_; }
    PathSet ephemerals_of(std::int64_t session) const;

    /// Answers exists, getData, getChildren, getChildren2 or getACL.
    Reply read(const Request& request) const;

    /// Applies a transaction, and returns one result for each change. A change that does not fit
    /// the tree has no effect and an error; that happens only after histories have diverged.
    std::vector<Reply> apply(std::int64_t zxid, const TreeTransaction& transaction);

    wire::Bytes snapshot() const;
    /// Returns none unless the bytes are a snapshot.
    static std::optional<DataTree> restore(std::int64_t zxid, const wire::Bytes& snapshot);

private:
    using Znodes = std::map<std::string, Znode, std::less<>>;

    Reply create(const Change& change, std::int64_t time_ms);
    Reply set_data(const Change& change, std::int64_t time_ms);
    Reply remove(const Change& change);
    bool insert(const std::string& path, Znode znode);
    void count_child(std::string_view path, std::int32_t added);
    void set_session(std::int64_t session, std::optional<std::int32_t> timeout_ms);
    void toggle_in_digest(const Znodes::value_type& entry);

    Znodes znodes_;
    std::map<std::int64_t, std::int32_t> sessions_;
    std::map<std::int64_t, PathSet> ephemerals_;  // By owner; no set is empty.
    std::int64_t zxid_ = 0;
    std::uint64_t digest_ = 0;  // The exclusive or of the hashes of all znodes and sessions.
};

}  // namespace assize::model::zookeeper
