#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "sim/id.h"
#include "sim/time.h"

namespace assize::model {

// Facts of ZooKeeper's clients. Operations and errors have ZooKeeper's names: "setData", "OK",
// "BADVERSION". Session and xid identify a request.
// Subjects: "znode" with the path as its name, and "session" of "zookeeper" at the id.

struct ZkClientStateChanged {
    static constexpr std::string_view kName = "zk_client_state_changed";
    static constexpr std::string_view kMeaning =
        "the session of a ZooKeeper client changed its state";
    std::int64_t session;
    std::string_view state;
    std::optional<sim::HostId> peer;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("session", &ZkClientStateChanged::session, "session id; 0 before it is opened");
        field("state", &ZkClientStateChanged::state, "connecting, connected, expired or closed");
        field("peer", &ZkClientStateChanged::peer, "host of the server, if connected");
    }
};

/// Emitted for each operation of a multi.
struct ZnodeWriteSent {
    static constexpr std::string_view kName = "znode_write_sent";
    static constexpr std::string_view kMeaning = "a ZooKeeper client sent a write";
    std::int64_t session;
    std::int32_t xid;
    std::int32_t index;
    std::int32_t count;
    std::string_view op;
    std::string path;
    std::optional<std::string> data;
    std::int32_t version;
    bool ephemeral;
    bool sequential;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("session", &ZnodeWriteSent::session, "session id");
        field("xid", &ZnodeWriteSent::xid, "number of the request in its session");
        field("index", &ZnodeWriteSent::index, "position of the operation in its multi, from 0");
        field("count", &ZnodeWriteSent::count, "number of operations in the request");
        field("op", &ZnodeWriteSent::op, "create, create2, delete, setData, check or closeSession");
        field("path", &ZnodeWriteSent::path, "the znode; the prefix of a sequential one");
        field("data", &ZnodeWriteSent::data, "the new data");
        field("version", &ZnodeWriteSent::version, "expected version; -1 for any");
        field("ephemeral", &ZnodeWriteSent::ephemeral, "true if it creates an ephemeral znode");
        field("sequential", &ZnodeWriteSent::sequential, "true if it creates a sequential znode");
    }
};

/// With CONNECTIONLOSS or SESSIONEXPIRED and zxid 0, the write may still take effect.
struct ZnodeWriteAnswered {
    static constexpr std::string_view kName = "znode_write_answered";
    static constexpr std::string_view kMeaning = "a write of a ZooKeeper client ended";
    std::int64_t session;
    std::int32_t xid;
    std::int64_t zxid;
    std::string_view error;
    std::vector<std::int32_t> versions;
    std::string created;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("session", &ZnodeWriteAnswered::session, "session id");
        field("xid", &ZnodeWriteAnswered::xid, "number of the request in its session");
        field("zxid", &ZnodeWriteAnswered::zxid,
              "transaction of the write, also of a failed one; 0 without an answer");
        field("error", &ZnodeWriteAnswered::error,
              "OK, or the error; in a multi, that of the failed operation");
        field("versions", &ZnodeWriteAnswered::versions,
              "new version after each setData, in order");
        field("created", &ZnodeWriteAnswered::created, "path that the last create returned");
    }
};

struct ZnodeRead {
    static constexpr std::string_view kName = "znode_read";
    static constexpr std::string_view kMeaning = "a ZooKeeper client got the answer to a read";
    std::int64_t session;
    std::int32_t xid;
    std::int64_t zxid;
    std::string_view op;
    std::string path;
    bool found;
    std::optional<std::string> data;
    std::int32_t children;
    std::int32_t version;
    std::int64_t mzxid;
    std::int64_t pzxid;
    bool watch;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("session", &ZnodeRead::session, "session id");
        field("xid", &ZnodeRead::xid, "number of the request in its session");
        field("zxid", &ZnodeRead::zxid, "last transaction that the server had applied");
        field("op", &ZnodeRead::op, "exists, getData, getChildren, getChildren2 or getACL");
        field("path", &ZnodeRead::path, "the znode");
        field("found", &ZnodeRead::found, "true if it exists");
        field("data", &ZnodeRead::data, "its data, after getData");
        field("children", &ZnodeRead::children, "number of its children");
        field("version", &ZnodeRead::version, "version of its data");
        field("mzxid", &ZnodeRead::mzxid, "transaction that last set its data");
        field("pzxid", &ZnodeRead::pzxid, "transaction that last changed its children");
        field("watch", &ZnodeRead::watch, "true if the read set a watch");
    }
};

struct WatchNotified {
    static constexpr std::string_view kName = "watch_notified";
    static constexpr std::string_view kMeaning = "a ZooKeeper client received the event of a watch";
    std::int64_t session;
    std::string_view type;
    std::string path;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("session", &WatchNotified::session, "session id");
        field("type", &WatchNotified::type,
              "NodeCreated, NodeDeleted, NodeDataChanged or NodeChildrenChanged");
        field("path", &WatchNotified::path, "the znode");
    }
};

// Facts of ZooKeeper's servers. Each server reports each committed transaction that it applies:
// first the changes, then ZkTransactionApplied. It may do so again after a restart, and it omits
// those that it receives in a snapshot.

struct ZnodeChanged {
    static constexpr std::string_view kName = "znode_changed";
    static constexpr std::string_view kMeaning =
        "a ZooKeeper server created, changed or deleted a znode";
    std::int32_t server;
    std::int64_t zxid;
    std::int64_t session;
    std::string_view op;
    std::string path;
    std::optional<std::string> data;
    std::int32_t version;
    std::int64_t owner;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZnodeChanged::server, "id of the server");
        field("zxid", &ZnodeChanged::zxid, "the transaction");
        field("session", &ZnodeChanged::session, "session that wrote, or that ended");
        field("op", &ZnodeChanged::op, "create, setData or delete");
        field("path", &ZnodeChanged::path, "the znode");
        field("data", &ZnodeChanged::data, "its new data");
        field("version", &ZnodeChanged::version, "its new version; the last one if it is deleted");
        field("owner", &ZnodeChanged::owner, "session that owns an ephemeral znode, or 0");
    }
};

struct ZkSessionOpened {
    static constexpr std::string_view kName = "zk_session_opened";
    static constexpr std::string_view kMeaning =
        "a ZooKeeper server applied the start of a session";
    std::int32_t server;
    std::int64_t zxid;
    std::int64_t session;
    sim::Duration timeout_ns;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZkSessionOpened::server, "id of the server");
        field("zxid", &ZkSessionOpened::zxid, "the transaction");
        field("session", &ZkSessionOpened::session, "session id");
        field("timeout_ns", &ZkSessionOpened::timeout_ns, "negotiated timeout");
    }
};

/// Follows the deletions of its ephemeral znodes.
struct ZkSessionClosed {
    static constexpr std::string_view kName = "zk_session_closed";
    static constexpr std::string_view kMeaning = "a ZooKeeper server applied the end of a session";
    std::int32_t server;
    std::int64_t zxid;
    std::int64_t session;
    bool expired;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZkSessionClosed::server, "id of the server");
        field("zxid", &ZkSessionClosed::zxid, "the transaction");
        field("session", &ZkSessionClosed::session, "session id");
        field("expired", &ZkSessionClosed::expired, "true if the leader ended it, not its client");
    }
};

struct ZkTransactionApplied {
    static constexpr std::string_view kName = "zk_transaction_applied";
    static constexpr std::string_view kMeaning =
        "a ZooKeeper server applied a transaction to its tree";
    std::int32_t server;
    std::int64_t zxid;
    std::int64_t session;
    std::int32_t xid;
    std::string_view op;
    std::string_view error;
    std::uint64_t digest;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZkTransactionApplied::server, "id of the server");
        field("zxid", &ZkTransactionApplied::zxid, "the transaction");
        field("session", &ZkTransactionApplied::session, "session id");
        field("xid", &ZkTransactionApplied::xid,
              "number of the request; 0 for the start or expiry of a session");
        field("op", &ZkTransactionApplied::op,
              "operation of the request, such as multi or createSession");
        field("error", &ZkTransactionApplied::error, "OK, or the reason why it changed nothing");
        field("digest", &ZkTransactionApplied::digest,
              "digest of all znodes and sessions afterwards");
    }
};

struct ZkSessionAttached {
    static constexpr std::string_view kName = "zk_session_attached";
    static constexpr std::string_view kMeaning =
        "a ZooKeeper server accepted a connection for a session";
    std::int32_t server;
    std::int64_t session;
    sim::HostId peer;
    bool resumed;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZkSessionAttached::server, "id of the server");
        field("session", &ZkSessionAttached::session, "session id");
        field("peer", &ZkSessionAttached::peer, "host of the client");
        field("resumed", &ZkSessionAttached::resumed,
              "true if the session had a connection before");
    }
};

/// Emitted when the deadline moves, and for each session when a leader starts.
struct ZkSessionTouched {
    static constexpr std::string_view kName = "zk_session_touched";
    static constexpr std::string_view kMeaning =
        "ZooKeeper's leader gave a session its full timeout again";
    std::int32_t server;
    std::int64_t session;
    sim::MonotonicInstant clock_ns;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZkSessionTouched::server, "id of the server");
        field("session", &ZkSessionTouched::session, "session id");
        field("clock_ns", &ZkSessionTouched::clock_ns, "reading of the leader's monotonic clock");
    }
};

/// The session ends only if the transaction is committed: see ZkSessionClosed.
struct ZkSessionExpired {
    static constexpr std::string_view kName = "zk_session_expired";
    static constexpr std::string_view kMeaning =
        "ZooKeeper's leader proposed to end a silent session";
    std::int32_t server;
    std::int64_t session;
    sim::MonotonicInstant clock_ns;
    bool forced;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &ZkSessionExpired::server, "id of the server");
        field("session", &ZkSessionExpired::session, "session id");
        field("clock_ns", &ZkSessionExpired::clock_ns, "reading of the leader's monotonic clock");
        field("forced", &ZkSessionExpired::forced, "true if a fault ended it before its timeout");
    }
};

struct WatchFired {
    static constexpr std::string_view kName = "watch_fired";
    static constexpr std::string_view kMeaning = "a ZooKeeper server sent the event of a watch";
    std::int32_t server;
    std::int64_t session;
    std::int64_t zxid;
    std::string_view type;
    std::string path;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("server", &WatchFired::server, "id of the server");
        field("session", &WatchFired::session, "session id");
        field("zxid", &WatchFired::zxid, "the transaction; the last applied one after setWatches");
        field("type", &WatchFired::type,
              "NodeCreated, NodeDeleted, NodeDataChanged or NodeChildrenChanged");
        field("path", &WatchFired::path, "the znode");
    }
};

struct ZkConnectionRefused {
    static constexpr std::string_view kName = "zk_connection_refused";
    static constexpr std::string_view kMeaning =
        "a ZooKeeper server or client closed a connection on purpose";
    sim::HostId peer;
    std::int64_t session;
    std::string_view reason;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("peer", &ZkConnectionRefused::peer, "host at the other end");
        field("session", &ZkConnectionRefused::session, "session id, or 0");
        field("reason", &ZkConnectionRefused::reason,
              "bad_frame, unknown_op, no_quorum, client_ahead, session_expired or session_moved");
    }
};

using ZooKeeperFacts =
    std::tuple<ZkClientStateChanged, ZnodeWriteSent, ZnodeWriteAnswered, ZnodeRead, WatchNotified,
               ZnodeChanged, ZkSessionOpened, ZkSessionClosed, ZkTransactionApplied,
               ZkSessionAttached, ZkSessionTouched, ZkSessionExpired, WatchFired,
               ZkConnectionRefused>;

}  // namespace assize::model
