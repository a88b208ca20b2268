#include "model/zookeeper/client_connection.h"

#include <utility>

#include "sim/random.h"

namespace assize::model::zookeeper {

namespace {

// ZooKeeper derives the password from the id, so that each server can check it.
std::string password_of(std::int64_t session) {
    sim::Random random(static_cast<std::uint64_t>(session));
    std::string password;
    while (password.size() < kPasswordBytes) password += static_cast<char>(random.next());
    return password;
}

bool needs_leader(OpCode op) {
    return is_write(op) || op == OpCode::kSync;
}

}  // namespace

ClientConnection::ClientConnection(sim::Fiber& owner, sim::Connection connection,
                                   const ServerContext& server, zab::RequestId id)
    : server_(server), id_(id), channel_(owner, std::move(connection)) {}

// --- The session.

void ClientConnection::open_session(std::int64_t session, std::int32_t timeout_ms) {
    session_ = session;
    server_.peer.submit(id_, serialize(Submission{.session = session, .timeout_ms = timeout_ms}));
}

void ClientConnection::resume_session(std::int64_t session, std::string_view password) {
    if (password != password_of(session)) return on_session(0);
    session_ = session;
    is_resumed_ = true;
    server_.peer.ask(id_, serialize(session));
}

void ClientConnection::on_session(std::int32_t timeout_ms) {
    if (timeout_ms == 0) {
        channel_.send(encode(ConnectResponse{}));
        return reject("session_expired");
    }
    server_.events.emit(ZkSessionAttached{server_.id(), session_, channel_.peer(), is_resumed_});
    channel_.send(encode(ConnectResponse{timeout_ms, session_, password_of(session_)}));
    is_attached_ = true;
    attached_.notify_all();
}

void ClientConnection::wait_for_session(sim::Fiber& fiber) {
    attached_.wait_until(fiber, sim::Deadline::never(),
                         [&] { return is_attached_ || channel_.is_closed(); });
}

void ClientConnection::close() {
    channel_.close();
    waiting_.clear();
    data_watches_.clear();
    child_watches_.clear();
    attached_.notify_all();
}

void ClientConnection::reject(std::string_view reason) {
    if (!channel_.is_closed()) {
        server_.events.emit(ZkConnectionRefused{channel_.peer(), session_, reason});
    }
    close();
}

// --- Requests.

void ClientConnection::on_frame(const wire::Bytes& frame) {
    auto numbered = decode_request(frame);
    if (!numbered) return reject("bad_frame");
    const OpCode op = numbered->request.op;
    waiting_.push_back(std::move(*numbered));
    if (is_write(op)) {
        server_.peer.submit(id_, serialize(Submission{session_, std::string(frame.text())}));
    } else if (op == OpCode::kSync) {
        server_.peer.sync(id_);
    } else {
        respond_to_reads();
    }
}

void ClientConnection::on_written(const Reply& reply) {
    INVARIANT(!waiting_.empty() && waiting_.front().request.op == reply.op,
              "the leader keeps the order of the requests of a server");
    if (reply.error == Error::kSessionMoved) return reject("session_moved");
    respond_to_first(reply);
    if (reply.op == OpCode::kCloseSession) return close();
    respond_to_reads();
}

void ClientConnection::on_synced() {
    if (syncs_completed_early_ == 0) return respond_to_sync();
    syncs_completed_early_ -= 1;
}

void ClientConnection::before_write() {
    while (!waiting_.empty() && waiting_.front().request.op == OpCode::kSync) {
        syncs_completed_early_ += 1;
        respond_to_sync();
    }
}

void ClientConnection::respond_to_sync() {
    INVARIANT(!waiting_.empty() && waiting_.front().request.op == OpCode::kSync,
              "the leader keeps the order of the requests of a server");
    respond_to_first(
        {.op = OpCode::kSync, .zxid = server_.tree.zxid(), .path = waiting_.front().request.path});
    respond_to_reads();
}

void ClientConnection::respond_to_reads() {
    while (!waiting_.empty() && !needs_leader(waiting_.front().request.op)) {
        const Reply reply = read(waiting_.front().request);
        respond_to_first(reply);
        if (reply.error == Error::kUnimplemented) reject("unknown_op");
    }
}

Reply ClientConnection::read(const Request& request) {
    const OpCode op = request.op;
    if (!is_implemented(op)) return {.op = op, .error = Error::kUnimplemented};
    if (op == OpCode::kSetWatches) set_watches(request.watched);
    if (op == OpCode::kSetWatches || op == OpCode::kPing) {
        return {.op = op, .zxid = server_.tree.zxid()};
    }
    Reply reply = server_.tree.read(request);
    if (sets_watch(request, reply)) {
        (lists_children(op) ? child_watches_ : data_watches_).insert(request.path);
    }
    return reply;
}

void ClientConnection::respond_to_first(const Reply& reply) {
    channel_.send(encode(waiting_.front().xid, reply));
    waiting_.pop_front();
}

// --- Watches.

void ClientConnection::set_watches(const WatchedPaths& watched) {
    const auto restore = [&](const std::string& path, std::int64_t Stat::* changed_at,
                             EventType type, PathSet& watches) {
        const Znode* znode = server_.tree.find(path);
        if (!znode) return fire(EventType::kNodeDeleted, path);
        if (znode->stat.*changed_at > watched.last_zxid) return fire(type, path);
        watches.insert(path);
    };
    for (const std::string& path : watched.data) {
        restore(path, &Stat::mzxid, EventType::kNodeDataChanged, data_watches_);
    }
    for (const std::string& path : watched.exist) {
        if (server_.tree.find(path)) {
            fire(EventType::kNodeCreated, path);
        } else {
            data_watches_.insert(path);
        }
    }
    for (const std::string& path : watched.children) {
        restore(path, &Stat::pzxid, EventType::kNodeChildrenChanged, child_watches_);
    }
}

void ClientConnection::on_change(OpCode op, std::string_view path) {
    const bool on_data = take_path(data_watches_, path);
    if (op == OpCode::kSetData) {
        if (on_data) fire(EventType::kNodeDataChanged, path);
        return;
    }
    const bool is_deleted = op == OpCode::kDelete;
    const bool on_children = is_deleted && take_path(child_watches_, path);
    if (on_data || on_children) {
        fire(is_deleted ? EventType::kNodeDeleted : EventType::kNodeCreated, path);
    }
    if (take_path(child_watches_, parent_of(path))) {
        fire(EventType::kNodeChildrenChanged, parent_of(path));
    }
}

void ClientConnection::fire(EventType type, std::string_view path) {
    const WatchEvent event{type, std::string(path)};
    server_.events.emit(
        WatchFired{server_.id(), session_, server_.tree.zxid(), to_string(type), event.path});
    channel_.send(encode(event));
}

}  // namespace assize::model::zookeeper
