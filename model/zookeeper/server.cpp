#include "model/zookeeper/server.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "model/zookeeper/client_connection.h"
#include "model/zookeeper/proposer.h"
#include "model/zookeeper/zab/state_machine.h"
#include "sim/network/network.h"
#include "sim/scope_exit.h"

namespace assize::model::zookeeper {

namespace {

/// Time for a new connection to send its connect request, and for a closed one to send the rest.
constexpr sim::Duration kSessionlessTimeout = sim::Duration::seconds(10);
constexpr std::int64_t kSessionTicksMin = 2;
constexpr std::int64_t kSessionTicksMax = 20;

Reply reply_to(const TreeTransaction& transaction, std::vector<Reply> results, std::int64_t zxid) {
    Reply reply{.error = transaction.error};
    if (transaction.op == OpCode::kMulti) {
        reply.results = std::move(results);
    } else if (transaction.op != OpCode::kCloseSession && !results.empty()) {
        reply = std::move(results.front());
    }
    reply.op = transaction.op;
    reply.zxid = zxid;
    return reply;
}

/// Joins the tree, the connections of clients and, on the leader, the proposer to ZAB.
class EnsembleServer final : public ServerView, zab::StateMachine {
public:
    EnsembleServer(sim::Fiber& fiber, const zab::PeerOptions& options, ServerView*& view)
        : peer_(fiber, options, *this),
          context_{options, fiber, tree_, peer_, EventEmitter(fiber)},
          view_(view) {
        view_ = this;
    }
    ~EnsembleServer() override {
        if (view_ == this) view_ = nullptr;
    }

    void run(sim::Fiber& fiber);

    bool is_serving() const override { return is_serving_ && context_.fiber.incarnation().alive(); }
    bool is_leader() const override { return is_serving() && proposer_; }
    std::int64_t zxid() const override { return tree_.zxid(); }
    Reply read(const Request& request) const override { return tree_.read(request); }
    std::vector<std::int64_t> sessions() const override;
    bool expire_session(std::int64_t session) override {
        return is_leader() && proposer_->expire(session);
    }

private:
    void accept_clients(sim::Fiber& fiber);
    void serve(sim::Fiber& fiber, ClientConnection& client);
    void on_connect_request(ClientConnection& client, const wire::Bytes& frame);
    void on_bad_size(ClientConnection& client) const;
    void touch(std::int64_t session);
    void close_connections(std::int64_t session, const ClientConnection* except);
    ClientConnection* open_connection(std::optional<zab::RequestId> id) const;
    void report(const TreeTransaction& transaction, const std::vector<Reply>& results);

    void apply(const zab::Transaction& committed, std::optional<zab::RequestId> request) override;
    wire::Bytes snapshot() const override { return tree_.snapshot(); }
    bool restore(Zxid zxid, const wire::Bytes& snapshot) override;
    void on_serving(zab::PeerRole role) override;
    void on_stopped_serving() override;
    void on_request(zab::Origin origin, const wire::Bytes& request) override {
        proposer_->on_submission(origin, deserialize<Submission>(request).value());
    }
    wire::Bytes on_question(ServerId from, const wire::Bytes& question) override {
        return serialize(proposer_->resume(deserialize<std::int64_t>(question).value(), from));
    }
    void on_response(zab::RequestId request, const wire::Bytes& response) override;
    void on_synced(zab::RequestId request) override {
        if (ClientConnection* client = open_connection(request)) client->on_synced();
    }
    wire::Bytes ping_reply() override;
    void on_ping_reply(ServerId from, const wire::Bytes& reply) override;

    DataTree tree_;
    zab::Peer peer_;
    const ServerContext context_;
    ServerView*& view_;
    bool is_serving_ = false;
    std::optional<Proposer> proposer_;  // Only on a serving leader.
    std::set<std::int64_t> touched_;    // Sessions heard from since the leader's last ping.
    std::int64_t next_session_ = 0;
    std::map<zab::RequestId, ClientConnection*> connections_;  // Each is owned by its fiber.
};

void EnsembleServer::run(sim::Fiber& fiber) {
    sim::TaskGroup tasks(fiber);
    tasks.spawn([this](sim::Fiber& task) { accept_clients(task); });
    tasks.spawn([this](sim::Fiber& task) {
        for (;;) {
            task.sleep_until(next_tick(task.now(), context_.options.tick_time));
            if (proposer_) proposer_->expire_silent_sessions();
        }
    });
    peer_.run(fiber);
}

std::vector<std::int64_t> EnsembleServer::sessions() const {
    return sim::keys_of(tree_.sessions());
}

// --- Connections.

void EnsembleServer::accept_clients(sim::Fiber& fiber) {
    auto listener = fiber.process().simulation().network().listen(fiber, kClientPort);
    if (!listener) return;
    sim::TaskGroup tasks(fiber);
    for (std::int64_t number = 1;; ++number) {
        auto accepted = listener->accept(fiber);
        if (!accepted) return;
        const auto connection = std::make_shared<sim::Connection>(std::move(*accepted));
        tasks.spawn([this, connection, id = zab::RequestId(number)](sim::Fiber& task) {
            ClientConnection client(task, std::move(*connection), context_, id);
            connections_.emplace(id, &client);
            const sim::ScopeExit removal([&] { connections_.erase(id); });
            serve(task, client);
            client.close();
            client.channel().flush_and_close(task, task.after(kSessionlessTimeout));
        });
    }
}

void EnsembleServer::serve(sim::Fiber& fiber, ClientConnection& client) {
    Channel& channel = client.channel();
    auto frame = channel.receive(fiber, fiber.after(kSessionlessTimeout));
    if (frame && !channel.is_closed()) {
        on_connect_request(client, *frame);
        client.wait_for_session(fiber);
    }
    while (frame && !channel.is_closed()) {
        frame = channel.receive(fiber, sim::Deadline::never());
        if (!frame || channel.is_closed()) break;
        touch(client.session());
        client.on_frame(*frame);
    }
    if (!frame && frame.error() == rpc::FrameError::kBadSize) on_bad_size(client);
}

void EnsembleServer::on_connect_request(ClientConnection& client, const wire::Bytes& frame) {
    const auto request = decode_connect_request(frame);
    if (!request) return client.reject("bad_frame");
    if (!is_serving_) return client.reject("no_quorum");
    if (request->last_zxid > tree_.zxid()) return client.reject("client_ahead");
    if (request->session != 0) {
        client.resume_session(request->session, request->password);
        if (client.session() != 0) close_connections(client.session(), &client);
        return;
    }
    const std::int64_t tick_ms = context_.options.tick_time / sim::Duration::milliseconds(1);
    const std::int64_t timeout_ms = std::clamp<std::int64_t>(
        request->timeout_ms, kSessionTicksMin * tick_ms, kSessionTicksMax * tick_ms);
    client.open_session(next_session_++, static_cast<std::int32_t>(timeout_ms));
}

// A four-letter word takes the place of the first size.
void EnsembleServer::on_bad_size(ClientConnection& client) const {
    const auto is_word = [&](std::string_view word) {
        return client.session() == 0 &&
               client.channel().first_bytes().starts_with(wire::to_hex(as_bytes(std::span(word))));
    };
    std::string response;
    if (is_word("ruok")) {
        response = "imok";
    } else if (!is_word("srvr")) {
        return client.reject("bad_frame");
    } else if (!is_serving_) {
        response = "This ZooKeeper instance is not currently serving requests\n";
    } else {
        response = fmt::format(
            "Zookeeper version: 3.8.4-assize\nConnections: {}\nZxid: {:#x}\nMode: {}\n"
            "Node count: {}\n",
            connections_.size(), tree_.zxid(), is_leader() ? "leader" : "follower", tree_.size());
    }
    const auto bytes = as_bytes(std::span(response));
    client.channel().send(Frame(bytes.begin(), bytes.end()));
}

void EnsembleServer::close_connections(std::int64_t session, const ClientConnection* except) {
    for (const auto& [id, client] : connections_) {
        if (client->session() == session && client != except) client->close();
    }
}

ClientConnection* EnsembleServer::open_connection(std::optional<zab::RequestId> id) const {
    const auto found = id ? connections_.find(*id) : connections_.end();
    if (found == connections_.end() || found->second->channel().is_closed()) return nullptr;
    return found->second;
}

// --- Sessions.

void EnsembleServer::touch(std::int64_t session) {
    if (proposer_) return proposer_->touch(session);
    touched_.insert(session);
}

wire::Bytes EnsembleServer::ping_reply() {
    if (touched_.empty()) return {};
    const std::vector<std::int64_t> heard(touched_.begin(), touched_.end());
    touched_.clear();
    return serialize(heard);
}

void EnsembleServer::on_ping_reply(ServerId, const wire::Bytes& reply) {
    const auto heard = deserialize<std::vector<std::int64_t>>(reply).value();
    for (const std::int64_t session : heard) proposer_->touch(session);
}

void EnsembleServer::on_response(zab::RequestId request, const wire::Bytes& response) {
    if (ClientConnection* client = open_connection(request)) {
        client->on_session(deserialize<std::int32_t>(response).value());
    }
}

// --- The replicated state.

void EnsembleServer::on_serving(zab::PeerRole role) {
    is_serving_ = true;
    if (role == zab::PeerRole::kLeader) proposer_.emplace(context_);
    // The id of the server, 40 bits of the time, and a counter.
    const std::int64_t time = context_.wall_time_ms() & ((std::int64_t{1} << 40) - 1);
    next_session_ = std::int64_t{context_.id()} << 56 | time << 16;
}

void EnsembleServer::on_stopped_serving() {
    is_serving_ = false;
    proposer_.reset();
    touched_.clear();
    for (const auto& [id, client] : connections_) client->close();
}

bool EnsembleServer::restore(Zxid zxid, const wire::Bytes& snapshot) {
    auto restored = DataTree::restore(zxid.value(), snapshot);
    if (restored) tree_ = std::move(*restored);
    return restored.has_value();
}

void EnsembleServer::apply(const zab::Transaction& committed,
                           std::optional<zab::RequestId> request) {
    const auto transaction = deserialize<TreeTransaction>(committed.bytes).value();
    const OpCode op = transaction.op;
    if (ClientConnection* client = open_connection(request)) client->before_write();
    std::vector<Reply> results = tree_.apply(committed.zxid.value(), transaction);
    if (proposer_) proposer_->on_applied();
    report(transaction, results);

    // Events precede the reply to the write, and all later reads.
    for (std::size_t i = 0; i < results.size(); ++i) {
        if (!changes_znode(results[i].op)) continue;
        for (const auto& [id, client] : connections_) {
            client->on_change(results[i].op, transaction.changes[i].path);
        }
    }
    if (ClientConnection* client = open_connection(request)) {
        if (op != OpCode::kCreateSession) {
            client->on_written(reply_to(transaction, std::move(results), tree_.zxid()));
        } else {
            client->on_session(transaction.error == Error::kOk ? transaction.timeout_ms : 0);
        }
    }
    if (op == OpCode::kCloseSession) close_connections(transaction.session, nullptr);
}

void EnsembleServer::report(const TreeTransaction& transaction, const std::vector<Reply>& results) {
    const EventEmitter& events = context_.events;
    const std::int32_t id = context_.id();
    const std::int64_t session = transaction.session;
    for (std::size_t i = 0; i < results.size(); ++i) {
        const Reply& result = results[i];
        if (!changes_znode(result.op)) continue;
        events.emit(ZnodeChanged{
            .server = id,
            .zxid = zxid(),
            .session = session,
            .op = to_string(result.op == OpCode::kCreate2 ? OpCode::kCreate : result.op),
            .path = transaction.changes[i].path,
            .data = transaction.changes[i].data,
            .version = result.stat.version,
            .owner = result.stat.ephemeral_owner});
    }
    if (transaction.error == Error::kOk && transaction.op == OpCode::kCreateSession) {
        const auto timeout = sim::Duration::milliseconds(transaction.timeout_ms);
        events.emit(ZkSessionOpened{id, zxid(), session, timeout});
    }
    if (transaction.error == Error::kOk && transaction.op == OpCode::kCloseSession) {
        events.emit(ZkSessionClosed{id, zxid(), session, transaction.expired});
    }
    events.emit(ZkTransactionApplied{id, zxid(), session, transaction.xid,
                                     to_string(transaction.op), to_string(transaction.error),
                                     tree_.digest()});
}

}  // namespace

void run_server(sim::Fiber& fiber, const zab::PeerOptions& options, ServerView*& view) {
    EnsembleServer server(fiber, options, view);
    server.run(fiber);
}

}  // namespace assize::model::zookeeper
