#include "model/zookeeper/client.h"

#include <algorithm>
#include <deque>
#include <optional>
#include <span>
#include <utility>

#include "model/zookeeper/channel.h"
#include "model/zookeeper/event_emitter.h"
#include "sim/network/network.h"
#include "sim/scope_exit.h"

namespace assize::model::zookeeper {
namespace {

/// Emits ZnodeWriteSent for each operation of a write; nothing for other requests.
void emit_request(const EventEmitter& events, std::int64_t session, std::int32_t xid,
                  const Request& request) {
    if (!is_write(request.op)) return;
    const auto operations =
        request.op == OpCode::kMulti ? std::span(request.operations) : std::span(&request, 1);
    std::int32_t index = 0;
    for (const Request& operation : operations) {
        events.emit(ZnodeWriteSent{.session = session,
                                   .xid = xid,
                                   .index = index++,
                                   .count = static_cast<std::int32_t>(operations.size()),
                                   .op = to_string(operation.op),
                                   .path = operation.path,
                                   .data = operation.data,
                                   .version = operation.version,
                                   .ephemeral = is_ephemeral(operation.mode),
                                   .sequential = is_sequential(operation.mode)});
    }
}

/// Emits ZnodeWriteEnded for a write, and ZnodeRead for a read that a server has answered.
void emit_reply(const EventEmitter& events, std::int64_t session, std::int32_t xid,
                const Request& request, const Reply& reply) {
    if (is_write(request.op)) {
        ZnodeWriteEnded responded{session, xid, reply.zxid, to_string(reply.error), {}, {}};
        const auto results =
            request.op == OpCode::kMulti ? std::span(reply.results) : std::span(&reply, 1);
        for (const Reply& result : results) {
            if (!reply.ok()) break;
            if (result.op == OpCode::kSetData) responded.versions.push_back(result.stat.version);
            if (!result.path.empty()) responded.created = result.path;
        }
        return events.emit(responded);
    }
    const bool reads_znode = request.op != OpCode::kSync && request.op != OpCode::kSetWatches &&
                             request.op != OpCode::kPing;
    if (!reads_znode || (!reply.ok() && reply.error != Error::kNoNode)) return;
    events.emit(ZnodeRead{.session = session,
                          .xid = xid,
                          .zxid = reply.zxid,
                          .op = to_string(request.op),
                          .path = request.path,
                          .found = reply.ok(),
                          .data = reply.data,
                          .children = reply.stat.num_children,
                          .version = reply.stat.version,
                          .mzxid = reply.stat.mzxid,
                          .pzxid = reply.stat.pzxid,
                          .watch = sets_watch(request, reply)},
                sim::Changed::kNo);
}

/// The longest random wait before an attempt to connect, and the wait after all servers failed.
constexpr sim::Duration kReconnectDelay = sim::Duration::seconds(1);
constexpr sim::Duration kPingIntervalMax = sim::Duration::seconds(10);

}  // namespace

/// The watches of a session that have not fired, as its client knows them.
/// Source: ZooKeeper 3.8, ZKWatchManager.
class ClientWatches {
public:
    /// Adds the watch that a request has set, if any.
    void on_reply(const Request& request, const Reply& reply);
    /// Removes the watches that an event fires. Returns false if there are none.
    bool take(const WatchEvent& event);
    /// Returns the setWatches requests for a new connection, each with about 128 KiB at most.
    std::vector<Request> requests_to_restore(std::int64_t last_zxid) const;

private:
    PathSet data_;
    PathSet exist_;  // On missing znodes.
    PathSet children_;
};

void ClientWatches::on_reply(const Request& request, const Reply& reply) {
    if (!sets_watch(request, reply)) return;
    (lists_children(request.op) ? children_ : reply.ok() ? data_ : exist_).insert(request.path);
}

bool ClientWatches::take(const WatchEvent& event) {
    if (event.type == EventType::kNodeChildrenChanged) return take_path(children_, event.path);
    const bool on_data = take_path(data_, event.path);
    const bool on_existence = take_path(exist_, event.path);
    const bool on_children =
        event.type == EventType::kNodeDeleted && take_path(children_, event.path);
    return on_data || on_existence || on_children;
}

std::vector<Request> ClientWatches::requests_to_restore(std::int64_t last_zxid) const {
    constexpr std::size_t kBytesMax = 128 * 1024;
    std::vector<Request> requests;
    std::size_t bytes = kBytesMax;
    const auto add = [&](const PathSet& paths, std::vector<std::string> WatchedPaths::* list) {
        for (const std::string& path : paths) {
            if (bytes >= kBytesMax) {
                requests.push_back({.op = OpCode::kSetWatches, .watched = {last_zxid}});
                bytes = 0;
            }
            (requests.back().watched.*list).push_back(path);
            bytes += path.size();
        }
    };
    add(data_, &WatchedPaths::data);
    add(exist_, &WatchedPaths::exist);
    add(children_, &WatchedPaths::children);
    return requests;
}

class ZooKeeperClient::Impl {
public:
    Impl(sim::Fiber& owner, ClientConfig config, Watcher watcher);
    ~Impl() { owner_.kill_and_join(connector_); }

private:
    friend class ZooKeeperClient;

    /// The replies of one call. Shared, since the calling fiber may be killed.
    struct Batch {
        std::size_t size = 0;
        std::vector<Reply> replies;
        sim::Condition complete;
    };
    struct Pending {
        Request request;
        std::shared_ptr<Batch> batch;  // Null for setWatches.
        std::int32_t xid = 0;          // 0 until it is sent.
    };
    struct Session {
        ConnectResponse granted = {};
        std::int64_t last_zxid = 0;
        ClientWatches watches = {};
        bool has_tried = false;  // The first attempt does not wait.
    };

    void run(sim::Fiber& fiber);
    sim::Address next_server(sim::Fiber& fiber);
    bool use_server(sim::Fiber& fiber, sim::Address server);
    void exchange(sim::Fiber& fiber, Channel& channel);
    bool on_frame(const wire::Bytes& frame);
    void send(Pending& pending);
    void complete_first(Reply reply);
    void fail_all(Error error);
    void set_state(SessionState state);
    sim::Duration timeout() const;

    sim::Fiber& owner_;
    ClientConfig config_;
    const Watcher watcher_;
    const EventEmitter events_;
    sim::Random random_;
    std::size_t next_server_ = 0;
    std::size_t failed_in_row_ = 0;

    SessionState state_ = SessionState::kConnecting;
    sim::Condition state_changed_;
    Session session_;
    bool is_closing_ = false;
    Channel* channel_ = nullptr;  // Set while connected.
    sim::MonotonicInstant last_sent_ = sim::MonotonicInstant::origin();
    std::int32_t next_xid_ = 1;
    std::deque<Pending> pending_;  // All are sent while connected, and none otherwise.
    const sim::FiberHandle connector_;
};

ZooKeeperClient::Impl::Impl(sim::Fiber& owner, ClientConfig config, Watcher watcher)
    : owner_(owner),
      config_(std::move(config)),
      watcher_(std::move(watcher)),
      events_(owner),
      random_(owner.process()
                  .simulation()
                  .random("zookeeper.client")
                  .split(owner.process().name(), owner.incarnation().id().value())),
      connector_(owner.spawn([this](sim::Fiber& fiber) { run(fiber); })) {
    std::vector<sim::Address>& servers = config_.servers;
    INVARIANT(!servers.empty(), "a client needs a server");
    for (std::size_t i = servers.size(); i > 1; --i) {
        std::swap(servers[i - 1], servers[random_.below(i)]);
    }
}

// --- The fiber that connects and receives.

void ZooKeeperClient::Impl::run(sim::Fiber& fiber) {
    while (!is_closing_) {
        state_changed_.wait_until(fiber, sim::Deadline::never(),
                                  [&] { return state_ == SessionState::kConnecting; });
        const bool has_expired = !use_server(fiber, next_server(fiber));
        fail_all(has_expired ? Error::kSessionExpired : Error::kConnectionLoss);
        if (is_closing_) return;
        set_state(has_expired ? SessionState::kExpired : SessionState::kConnecting);
    }
}

sim::Address ZooKeeperClient::Impl::next_server(sim::Fiber& fiber) {
    const std::size_t servers = config_.servers.size();
    if (std::exchange(session_.has_tried, true)) {
        fiber.sleep(random_.between(sim::Duration::zero(), kReconnectDelay));
        if (++failed_in_row_ % servers == 0) fiber.sleep(kReconnectDelay);
    }
    return config_.servers[next_server_++ % servers];
}

// Connects, and returns when the connection has ended: false if the session has expired.
bool ZooKeeperClient::Impl::use_server(sim::Fiber& fiber, sim::Address server) {
    const auto deadline = fiber.after(timeout() / std::ssize(config_.servers));
    auto connection = fiber.process().simulation().network().connect(fiber, server, deadline);
    if (!connection) return true;
    Channel channel(fiber, std::move(*connection));
    const auto asked_ms = config_.session_timeout / sim::Duration::milliseconds(1);
    channel.send(encode(ConnectRequest{.last_zxid = session_.last_zxid,
                                       .timeout_ms = static_cast<std::int32_t>(asked_ms),
                                       .session = session_.granted.session,
                                       .password = session_.granted.password}));
    const auto frame = channel.receive(fiber, deadline);
    if (!frame && frame.error() != rpc::FrameError::kBadSize) return true;
    const auto response = frame ? decode_connect_response(*frame) : std::nullopt;
    if (!response) {
        events_.emit(ZkConnectionRefused{server.host, session_.granted.session, "bad_frame"});
        return true;
    }
    if (response->timeout_ms <= 0) return false;

    session_.granted = *response;
    failed_in_row_ = 0;
    channel_ = &channel;
    const sim::ScopeExit disconnection([&] { channel_ = nullptr; });
    for (Request& request : session_.watches.requests_to_restore(session_.last_zxid)) {
        pending_.push_front({std::move(request), nullptr});
    }
    last_sent_ = fiber.now();
    for (Pending& pending : pending_) send(pending);
    set_state(SessionState::kConnected);
    exchange(fiber, channel);
    return true;
}

// Receives frames and sends pings until the connection fails.
void ZooKeeperClient::Impl::exchange(sim::Fiber& fiber, Channel& channel) {
    const sim::Duration read_timeout = timeout() * 2 / 3;
    const sim::Duration ping_interval = std::min(read_timeout / 2, kPingIntervalMax);
    for (sim::MonotonicInstant last_heard = fiber.now(); fiber.now() < last_heard + read_timeout;) {
        if (fiber.now() >= last_sent_ + ping_interval) {
            channel.send(encode(kPingXid, Request{.op = OpCode::kPing}));
            last_sent_ = fiber.now();
        }
        const auto wake = std::min(last_heard + read_timeout, last_sent_ + ping_interval);
        const auto frame = channel.receive(fiber, sim::Deadline::at(wake));
        if (!frame && frame.error() == rpc::FrameError::kTimedOut) continue;
        if (!frame && frame.error() == rpc::FrameError::kEnded) return;
        if (!frame || !on_frame(*frame)) {
            return events_.emit(
                ZkConnectionRefused{channel.peer(), session_.granted.session, "bad_frame"});
        }
        last_heard = fiber.now();
    }
}

// Returns false if the frame is damaged or out of order.
bool ZooKeeperClient::Impl::on_frame(const wire::Bytes& frame) {
    const auto xid = decode_xid(frame);
    if (xid == kPingXid) return decode_reply(OpCode::kPing, frame).has_value();
    if (xid == kEventXid) {
        const auto event = decode_event(frame);
        if (event && session_.watches.take(*event)) {
            events_.emit(
                WatchNotified{session_.granted.session, to_string(event->type), event->path});
            if (watcher_.on_event) watcher_.on_event(*event);
        }
        return event.has_value();
    }
    if (pending_.empty() || xid != pending_.front().xid) return false;
    const Request& request = pending_.front().request;
    auto reply = decode_reply(request.op, frame);
    if (!reply) return false;
    const bool is_evaluated = reply->ok() || !reply->results.empty();
    if (is_evaluated && reply->results.size() != request.operations.size()) return false;
    if (reply->zxid > 0) session_.last_zxid = reply->zxid;
    session_.watches.on_reply(request, *reply);
    complete_first(std::move(*reply));
    return true;
}

// --- Requests.

void ZooKeeperClient::Impl::send(Pending& pending) {
    pending.xid = next_xid_++;
    emit_request(events_, session_.granted.session, pending.xid, pending.request);
    channel_->send(encode(pending.xid, pending.request));
    last_sent_ = owner_.now();
}

void ZooKeeperClient::Impl::complete_first(Reply reply) {
    const Pending first = std::move(pending_.front());
    pending_.pop_front();
    if (first.xid != 0)
        emit_reply(events_, session_.granted.session, first.xid, first.request, reply);
    if (!first.batch) return;
    first.batch->replies.push_back(std::move(reply));
    if (first.batch->replies.size() == first.batch->size) first.batch->complete.notify_all();
}

void ZooKeeperClient::Impl::fail_all(Error error) {
    while (!pending_.empty()) complete_first({.op = pending_.front().request.op, .error = error});
}

void ZooKeeperClient::Impl::set_state(SessionState state) {
    if (state == state_) return;
    events_.emit(
        ZkClientStateChanged{.session = session_.granted.session,
                             .state = to_string(state),
                             .peer = channel_ ? std::optional(channel_->peer()) : std::nullopt});
    state_ = state;
    state_changed_.notify_all();
    if (watcher_.on_state) watcher_.on_state(state);
}

sim::Duration ZooKeeperClient::Impl::timeout() const {
    const std::int32_t granted_ms = session_.granted.timeout_ms;
    return granted_ms > 0 ? sim::Duration::milliseconds(granted_ms) : config_.session_timeout;
}

// --- The public interface.

ZooKeeperClient::ZooKeeperClient(sim::Fiber& owner, ClientConfig config, Watcher watcher)
    : impl_(std::make_unique<Impl>(owner, std::move(config), std::move(watcher))) {}

ZooKeeperClient::~ZooKeeperClient() = default;

SessionState ZooKeeperClient::state() const {
    return impl_->state_;
}

std::int64_t ZooKeeperClient::session_id() const {
    return impl_->session_.granted.session;
}

bool ZooKeeperClient::wait_until_connected(sim::Fiber& fiber, sim::Deadline deadline) {
    impl_->state_changed_.wait_until(fiber, deadline,
                                     [&] { return state() != SessionState::kConnecting; });
    return state() == SessionState::kConnected;
}

std::vector<Reply> ZooKeeperClient::call(sim::Fiber& fiber, std::vector<Request> requests) {
    const auto batch = std::make_shared<Impl::Batch>();
    batch->size = requests.size();
    batch->replies.reserve(requests.size());
    for (Request& request : requests) {
        impl_->pending_.push_back({std::move(request), batch});
        if (impl_->channel_) impl_->send(impl_->pending_.back());
    }
    if (state() == SessionState::kExpired || state() == SessionState::kClosed) {
        impl_->fail_all(Error::kSessionExpired);
    }
    const bool is_complete = batch->complete.wait_until(
        fiber, sim::Deadline::never(), [&] { return batch->replies.size() == batch->size; });
    // Only a fiber that is being killed does not wait.
    if (!is_complete) return std::vector(batch->size, Reply{.error = Error::kConnectionLoss});
    return std::move(batch->replies);
}

Reply ZooKeeperClient::call(sim::Fiber& fiber, Request request) {
    std::vector<Request> requests;
    requests.push_back(std::move(request));
    return std::move(call(fiber, std::move(requests)).front());
}

void ZooKeeperClient::renew_session() {
    INVARIANT(state() == SessionState::kExpired, "only an expired session is replaced");
    impl_->session_ = {};
    impl_->set_state(SessionState::kConnecting);
}

void ZooKeeperClient::close(sim::Fiber& fiber) {
    if (std::exchange(impl_->is_closing_, true)) return;
    if (session_id() != 0) call(fiber, Request{.op = OpCode::kCloseSession});
    fiber.kill_and_join(impl_->connector_);
    impl_->fail_all(Error::kSessionExpired);
    impl_->set_state(SessionState::kClosed);
}

}  // namespace assize::model::zookeeper
