#pragma once

#include <cstdint>
#include <string>
#include <vector>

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

}  // namespace assize::model::zookeeper
