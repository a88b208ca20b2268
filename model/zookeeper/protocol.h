#pragma once

// Requests, replies and events of ZooKeeper's client protocol. Numbers are those on the wire.
// Source: ZooKeeper 3.8, zookeeper.jute, ZooDefs and KeeperException.

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/network/address.h"

namespace assize::model::zookeeper {

inline constexpr sim::Port kClientPort{2181};

/// Expected version that matches every version of a znode.
inline constexpr std::int32_t kAnyVersion = -1;

/// Content of a znode. Null differs from empty.
using Data = std::optional<std::string>;

enum class OpCode : std::int32_t {
    kCreateSession = -10,  // Only in transactions.
    kCloseSession = -11,
    kError = -1,  // Only as a result of a failed multi.
    kCreate = 1,
    kDelete = 2,
    kExists = 3,
    kGetData = 4,
    kSetData = 5,
    kGetAcl = 6,
    kGetChildren = 8,
    kSync = 9,
    kPing = 11,
    kGetChildren2 = 12,
    kCheck = 13,
    kMulti = 14,
    kCreate2 = 15,
    kSetWatches = 101,
};
/// Returns ZooKeeper's name, such as "setData"; "unknown" for other numbers.
std::string_view to_string(OpCode op);
/// Returns true if the leader makes a transaction of a request with this code.
bool is_write(OpCode op);
/// Returns true for create, create2, setData and delete.
bool changes_znode(OpCode op);
bool lists_children(OpCode op);

enum class Error : std::int32_t {
    kOk = 0,
    kRuntimeInconsistency = -2,  // An operation of a multi after the one that failed.
    kConnectionLoss = -4,        // From the client: a write may or may not take effect.
    kUnimplemented = -6,
    kBadArguments = -8,
    kNoNode = -101,
    kBadVersion = -103,
    kNoChildrenForEphemerals = -108,
    kNodeExists = -110,
    kNotEmpty = -111,
    kSessionExpired = -112,  // Like kConnectionLoss, it leaves the outcome of a write open.
    kInvalidAcl = -114,
    kSessionMoved = -118,
};
/// Returns ZooKeeper's name, such as "BADVERSION"; "UNKNOWN" for other numbers.
std::string_view to_string(Error error);

enum class CreateMode : std::int32_t {
    kPersistent = 0,
    kEphemeral = 1,
    kPersistentSequential = 2,
    kEphemeralSequential = 3,
};
bool is_ephemeral(CreateMode mode);
bool is_sequential(CreateMode mode);

/// Metadata of a znode. Units: times are milliseconds on the leader's wall clock.
struct Stat {
    std::int64_t czxid = 0;  // Transaction that created it.
    std::int64_t mzxid = 0;  // Transaction that last set its data.
    std::int64_t ctime = 0;
    std::int64_t mtime = 0;
    std::int32_t version = 0;   // Number of changes of its data.
    std::int32_t cversion = 0;  // Number of children created and deleted.
    std::int32_t aversion = 0;
    std::int64_t ephemeral_owner = 0;  // A session id, or 0.
    std::int32_t data_length = 0;
    std::int32_t num_children = 0;
    std::int64_t pzxid = 0;  // Transaction that last created or deleted a child.

    bool operator==(const Stat&) const = default;
};

/// An entry of an access control list. The default allows everything to everyone.
/// Departs: lists are stored and returned, but not enforced.
struct Acl {
    std::int32_t permissions = 31;
    std::string scheme = "world";
    std::string id = "anyone";

    bool operator==(const Acl&) const = default;
};

/// Watches that a client sets again on a new connection.
struct WatchedPaths {
    std::int64_t last_zxid = 0;  // Later changes fire the watch at once.
    std::vector<std::string> data = {};
    std::vector<std::string> exist = {};
    std::vector<std::string> children = {};

    bool operator==(const WatchedPaths&) const = default;
};

enum class Watch : bool { kNo, kYes };

/// A request. Members that its operation does not use keep their defaults.
struct Request {
    OpCode op = OpCode::kPing;
    std::string path = {};
    Data data = {};
    std::int32_t version = kAnyVersion;
    CreateMode mode = CreateMode::kPersistent;
    Watch watch = Watch::kNo;
    std::vector<Acl> acl = {};
    std::vector<Request> operations = {};  // Only in a multi.
    WatchedPaths watched = {};

    /// Reply: `path`, with the suffix of a sequential znode.
    /// Fails: kNodeExists, kNoNode without the parent, kNoChildrenForEphemerals.
    static Request create(std::string path, Data data, CreateMode mode = CreateMode::kPersistent);
    /// Fails: kNoNode, kBadVersion, kNotEmpty.
    static Request remove(std::string path, std::int32_t version = kAnyVersion);
    /// Reply: `stat`. Fails: kNoNode, kBadVersion.
    static Request set_data(std::string path, Data data, std::int32_t version = kAnyVersion);
    /// An operation of a multi. Fails: kNoNode, kBadVersion.
    static Request check(std::string path, std::int32_t version);
    /// Applies all operations in one transaction, or none. Reply: `results`.
    /// Requires: each is a create, remove, set_data or check.
    static Request multi(std::vector<Request> operations);
    /// Reply: `stat`. Fails: kNoNode, which sets the watch too.
    static Request exists(std::string path, Watch watch = Watch::kNo);
    /// Reply: `data`, `stat`. Fails: kNoNode, which sets no watch.
    static Request get_data(std::string path, Watch watch = Watch::kNo);
    /// Reply: `children`, `stat`. Fails: kNoNode, which sets no watch.
    /// Departs: the names are sorted; ZooKeeper returns them in the order of a hash table.
    static Request get_children(std::string path, Watch watch = Watch::kNo);
    /// Answered once the server has applied all that the leader had proposed on its arrival.
    static Request sync(std::string path);

    bool operator==(const Request&) const = default;
};

/// A reply, or the result of one operation of a multi.
struct Reply {
    OpCode op = OpCode::kPing;
    /// The client sets this to the error of the failed operation of a multi. `results` then has
    /// kOk before that operation and kRuntimeInconsistency after it.
    Error error = Error::kOk;
    /// The last transaction that the server had applied: for a write, its own. 0 without an answer.
    std::int64_t zxid = 0;
    std::string path = {};
    Data data = {};
    Stat stat = {};
    std::vector<std::string> children = {};
    std::vector<Acl> acl = {};
    std::vector<Reply> results = {};  // Only in a multi; empty if it was not evaluated.

    bool ok() const { return error == Error::kOk; }
    bool operator==(const Reply&) const = default;
};

/// Returns true if a read with this reply has set a watch.
bool sets_watch(const Request& request, const Reply& reply);

enum class EventType : std::int32_t {
    kNodeCreated = 1,
    kNodeDeleted = 2,
    kNodeDataChanged = 3,
    kNodeChildrenChanged = 4,
};
std::string_view to_string(EventType type);

/// Notification of a watch. It removes the watch.
struct WatchEvent {
    EventType type;
    std::string path;

    bool operator==(const WatchEvent&) const = default;
};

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
