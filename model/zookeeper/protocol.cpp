#include "model/zookeeper/protocol.h"

#include <algorithm>
#include <utility>

#include "sim/containers.h"

namespace assize::model::zookeeper {

std::string_view to_string(OpCode op) {
    switch (op) {
        case OpCode::kCreateSession: return "createSession";
        case OpCode::kCloseSession: return "closeSession";
        case OpCode::kError: return "error";
        case OpCode::kCreate: return "create";
        case OpCode::kDelete: return "delete";
        case OpCode::kExists: return "exists";
        case OpCode::kGetData: return "getData";
        case OpCode::kSetData: return "setData";
        case OpCode::kGetAcl: return "getACL";
        case OpCode::kGetChildren: return "getChildren";
        case OpCode::kSync: return "sync";
        case OpCode::kPing: return "ping";
        case OpCode::kGetChildren2: return "getChildren2";
        case OpCode::kCheck: return "check";
        case OpCode::kMulti: return "multi";
        case OpCode::kCreate2: return "create2";
        case OpCode::kSetWatches: return "setWatches";
    }
    return "unknown";
}

bool is_write(OpCode op) {
    return changes_znode(op) || op == OpCode::kCheck || op == OpCode::kMulti ||
           op == OpCode::kCloseSession;
}

bool changes_znode(OpCode op) {
    return op == OpCode::kCreate || op == OpCode::kCreate2 || op == OpCode::kDelete ||
           op == OpCode::kSetData;
}

bool lists_children(OpCode op) {
    return op == OpCode::kGetChildren || op == OpCode::kGetChildren2;
}

bool sets_watch(const Request& request, const Reply& reply) {
    const bool awaits_creation = request.op == OpCode::kExists && reply.error == Error::kNoNode;
    return request.watch == Watch::kYes && (reply.ok() || awaits_creation);
}

std::string_view to_string(Error error) {
    switch (error) {
        case Error::kOk: return "OK";
        case Error::kRuntimeInconsistency: return "RUNTIMEINCONSISTENCY";
        case Error::kConnectionLoss: return "CONNECTIONLOSS";
        case Error::kUnimplemented: return "UNIMPLEMENTED";
        case Error::kBadArguments: return "BADARGUMENTS";
        case Error::kNoNode: return "NONODE";
        case Error::kBadVersion: return "BADVERSION";
        case Error::kNoChildrenForEphemerals: return "NOCHILDRENFOREPHEMERALS";
        case Error::kNodeExists: return "NODEEXISTS";
        case Error::kNotEmpty: return "NOTEMPTY";
        case Error::kSessionExpired: return "SESSIONEXPIRED";
        case Error::kInvalidAcl: return "INVALIDACL";
        case Error::kSessionMoved: return "SESSIONMOVED";
    }
    return "UNKNOWN";
}

bool is_ephemeral(CreateMode mode) {
    return mode == CreateMode::kEphemeral || mode == CreateMode::kEphemeralSequential;
}

bool is_sequential(CreateMode mode) {
    return mode == CreateMode::kPersistentSequential || mode == CreateMode::kEphemeralSequential;
}

std::string_view to_string(EventType type) {
    switch (type) {
        case EventType::kNodeCreated: return "NodeCreated";
        case EventType::kNodeDeleted: return "NodeDeleted";
        case EventType::kNodeDataChanged: return "NodeDataChanged";
        case EventType::kNodeChildrenChanged: return "NodeChildrenChanged";
    }
    return "unknown";
}

Request Request::create(std::string path, Data data, CreateMode mode) {
    return {.op = OpCode::kCreate,
            .path = std::move(path),
            .data = std::move(data),
            .mode = mode,
            .acl = {Acl{}}};
}

Request Request::remove(std::string path, std::int32_t version) {
    return {.op = OpCode::kDelete, .path = std::move(path), .version = version};
}

Request Request::set_data(std::string path, Data data, std::int32_t version) {
    return {.op = OpCode::kSetData,
            .path = std::move(path),
            .data = std::move(data),
            .version = version};
}

Request Request::check(std::string path, std::int32_t version) {
    return {.op = OpCode::kCheck, .path = std::move(path), .version = version};
}

Request Request::multi(std::vector<Request> operations) {
    return {.op = OpCode::kMulti, .operations = std::move(operations)};
}

Request Request::exists(std::string path, Watch watch) {
    return {.op = OpCode::kExists, .path = std::move(path), .watch = watch};
}

Request Request::get_data(std::string path, Watch watch) {
    return {.op = OpCode::kGetData, .path = std::move(path), .watch = watch};
}

Request Request::get_children(std::string path, Watch watch) {
    return {.op = OpCode::kGetChildren2, .path = std::move(path), .watch = watch};
}

Request Request::sync(std::string path) {
    return {.op = OpCode::kSync, .path = std::move(path)};
}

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
    return sim::contains(kReservedPaths, path);
}

}  // namespace assize::model::zookeeper
