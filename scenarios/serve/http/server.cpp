#include "scenarios/serve/http/server.h"

#include <fmt/format.h>
#include <httplib.h>
#include <poll.h>
#include <strings.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstddef>
#include <cstdlib>
#include <list>
#include <string>
#include <system_error>
#include <thread>

#include "scenarios/serve/http/message.h"
#include "scenarios/serve/sockets/mailbox.h"
#include "sim/native/os/owned_descriptor.h"
#include "sim/native/os/stopwatch.h"
#include "sim/time.h"

namespace assize::scenarios::http {
namespace {

constexpr sim::Duration kIdleTimeMax = sim::Duration::seconds(60);
/// The maximum time to transfer one request or one response.
constexpr sim::Duration kTransferTimeMax = sim::Duration::seconds(10);
/// A thread reserves 40 MB of addresses. The rest of this amount is left for the simulation.
constexpr std::size_t kBytesForVisitor = 160U << 20U;
constexpr sim::Duration kLingerTime = sim::Duration::seconds(1);

/// Renames some request headers, so that cpp-httplib ignores them. A client could otherwise use
/// them to make the library do an unbounded amount of work. These headers can cause a recursive
/// regular expression match, many copies of a response, compression, decompression or the parsing
/// of forms.
void hide_costly_headers(std::string& text, std::size_t head_size) {
    for (std::size_t end = text.find('\n'); end < head_size; end = text.find('\n', end + 1)) {
        for (const std::string_view name :
             {"range:", "accept-encoding:", "content-encoding:", "content-type:"}) {
            if (strncasecmp(&text[end + 1], name.data(), name.size()) == 0) text[end + 1] = 'x';
        }
    }
}

}  // namespace

/// A stream that is always ready, because read() and write() do the waiting. The functions are not
/// marked `override`, because each version of cpp-httplib declares only some of them.
class ReadyStream : public httplib::Stream {
public:
    virtual bool is_readable() const { return true; }
    virtual bool is_writable() const { return true; }
    virtual bool wait_readable() const { return true; }
    virtual bool wait_writable() const { return true; }
    virtual time_t duration() const { return 0; }
};

/// The socket of one client, wrapped as a stream for cpp-httplib. This class limits the size and
/// the total time of a request, because the library does not. Only interrupt() may be called from
/// another thread.
class Connection final : public ReadyStream {
public:
    /// Requires: the socket is non-blocking.
    explicit Connection(os::OwnedDescriptor socket) : socket_(std::move(socket)) {}

    /// Waits for the headers of the next request. Afterwards, read() may return these headers and a
    /// body of up to kBodyBytesMax bytes. Returns false if the connection has ended or was idle for
    /// too long.
    bool await_request();
    /// Returns true if the request was cut off because it was too large.
    bool is_too_large() const { return is_too_large_; }
    /// Returns true if the library has stopped reading inside a very long line. Newer versions of
    /// cpp-httplib reject such a line before the request reaches our own limit.
    bool is_in_long_line() const {
        return taken_ > kHeadBytesMax && received_.find('\n', taken_ - kHeadBytesMax) >= taken_;
    }
    /// Returns true if the client has closed its side of the connection, or if interrupt() was
    /// called.
    bool is_abandoned() const;
    /// Closes the connection gracefully, so that the client can still read the last response.
    void finish();
    /// Makes all current and future waits fail. A response is still sent if that needs no waiting.
    void interrupt();

    ssize_t read(char* bytes, std::size_t size) override;
    /// Writes all bytes, or fails.
    ssize_t write(const char* bytes, std::size_t size) override;
    void get_remote_ip_and_port(std::string&, int&) const override {}
    void get_local_ip_and_port(std::string&, int&) const override {}
    /// Returns a dummy value. The library only compares the socket with the descriptor limit of
    /// select(), and this class does not use select().
    socket_t socket() const override { return INVALID_SOCKET; }

private:
    void allow(sim::Duration time);
    /// Returns the poll() events that have occurred, or 0 if the deadline has passed.
    int await(short events) const;
    bool receive();

    os::OwnedDescriptor socket_;
    std::string received_;
    std::size_t taken_ = 0;  // The number of bytes in received_ that read() has returned.
    // The number of bytes that read() may still return for this request.
    std::size_t readable_ = 0;
    bool is_too_large_ = false;
    os::Stopwatch clock_;
    sim::Duration deadline_ = sim::Duration::zero();  // Measured on clock_.
    std::atomic<bool> is_interrupted_ = false;
};

bool Connection::await_request() {
    constexpr std::string_view kEmptyLine = "\n\r\n";
    received_.erase(0, std::exchange(taken_, 0));
    allow(kIdleTimeMax);
    if (received_.empty() && !receive()) return false;
    allow(kTransferTimeMax);
    while (received_.find(kEmptyLine) == received_.npos && received_.size() < kHeadBytesMax) {
        if (!receive()) return false;
    }
    const std::size_t head_size = std::min(received_.find(kEmptyLine), kHeadBytesMax);
    hide_costly_headers(received_, head_size);
    readable_ = head_size + (head_size < kHeadBytesMax ? kEmptyLine.size() + kBodyBytesMax : 0);
    return true;
}

ssize_t Connection::read(char* bytes, std::size_t size) {
    is_too_large_ = readable_ == 0;
    if (is_too_large_ || (taken_ == received_.size() && !receive())) return -1;
    const std::size_t count = received_.copy(bytes, std::min(size, readable_), taken_);
    taken_ += count;
    readable_ -= count;
    return static_cast<ssize_t>(count);
}

ssize_t Connection::write(const char* bytes, std::size_t size) {
    allow(kTransferTimeMax);
    for (std::size_t sent = 0; sent < size;) {
        const ssize_t count = send(socket_.get(), bytes + sent, size - sent, MSG_NOSIGNAL);
        if (count < 0 && (errno != EAGAIN || await(POLLOUT | POLLRDHUP) != POLLOUT)) return -1;
        if (count > 0) sent += static_cast<std::size_t>(count);
    }
    return static_cast<ssize_t>(size);
}

bool Connection::is_abandoned() const {
    pollfd polled{socket_.get(), POLLRDHUP, 0};
    return poll(&polled, 1, 0) != 0;
}

void Connection::finish() {
    // Read the remaining bytes first. Closing a socket with unread bytes resets the connection, and
    // the client could then lose the response.
    shutdown(socket_.get(), SHUT_WR);
    allow(kLingerTime);
    for (std::size_t rounds = 0; rounds < 1000 && receive(); ++rounds) received_.clear();
}

void Connection::interrupt() {
    is_interrupted_ = true;
    shutdown(socket_.get(), SHUT_RD);
}

void Connection::allow(sim::Duration time) {
    deadline_ = sim::Duration::nanoseconds(clock_.elapsed_ns()) + time;
}

int Connection::await(short events) const {
    const sim::Duration left = deadline_ - sim::Duration::nanoseconds(clock_.elapsed_ns());
    const auto ms = static_cast<int>(left / sim::Duration::milliseconds(1));
    pollfd polled{socket_.get(), events, 0};
    return ms > 0 && !is_interrupted_ && poll(&polled, 1, ms) > 0 ? polled.revents : 0;
}

bool Connection::receive() {
    std::array<char, 8 << 10> part;
    const ssize_t count = await(POLLIN) ? recv(socket_.get(), part.data(), part.size(), 0) : 0;
    if (count > 0) received_.append(part.data(), static_cast<std::size_t>(count));
    return count > 0;
}

/// A connection and its thread.
struct Visitor {
    explicit Visitor(os::OwnedDescriptor socket) : connection(std::move(socket)) {}
    ~Visitor() {
        connection.interrupt();
        if (thread.joinable()) thread.join();
    }

    Connection connection;
    std::thread thread;
    std::atomic<bool> has_shown_token = false;
    std::atomic<std::int64_t> active_at_ns = 0;
    std::atomic<bool> has_left = false;
    bool is_at_end_of_request = false;  // False if a body or invalid bytes remain unread.
};

namespace {

/// The content security policy of the live page, which is a single file. The page never inserts
/// markup from the cluster, so this policy is only a second line of defence.
constexpr const char* kContentPolicy =
    "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; "
    "connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; "
    "frame-ancestors 'none'";

/// The connection that this thread serves. It is a thread-local variable because the library cannot
/// pass our own data to handlers.
thread_local Visitor* current_visitor = nullptr;

Request request_of(const httplib::Request& from) {
    const auto header = [&](const char* name) {
        std::string values;
        const auto [first, last] = from.headers.equal_range(name);
        for (auto each = first; each != last; ++each)
            values += (each == first ? "" : ",") + each->second;
        return values;
    };
    return {.method = from.method == "HEAD" ? "GET" : from.method,
            .path = from.path,
            .query = {from.params.begin(), from.params.end()},
            .host = header("Host"),
            .origin = from.has_header("Origin") ? std::optional(header("Origin")) : std::nullopt,
            .authorization = header("Authorization"),
            .body = from.body,
            .is_abandoned = [] { return current_visitor->connection.is_abandoned(); }};
}

void fill_response(httplib::Response& response, Reply reply) {
    response.status = reply.status;
    if (reply.status == 401) response.set_header("WWW-Authenticate", "Bearer");
    if (!reply.next_part) return response.set_content(reply.body, reply.type);
    response.set_chunked_content_provider(
        reply.type, [next_part = reply.next_part](std::size_t, httplib::DataSink& sink) {
            const std::optional<std::string> part = next_part();
            if (part) return sink.write(part->data(), part->size());
            sink.done();
            return true;
        });
}

Reply too_large_reply() {
    return error_reply(413, fmt::format("expected at most {} bytes of headers and {} of body",
                                        kHeadBytesMax, kBodyBytesMax));
}

/// Returns the maximum number of HTTP connections. The limit leaves most file descriptors and most
/// memory for Kafka's clients.
std::size_t visitors_allowed() {
    rlimit files{};
    getrlimit(RLIMIT_NOFILE, &files);
    rlimit memory{};
    getrlimit(RLIMIT_AS, &memory);
    const rlim_t fitting = std::max<rlim_t>(memory.rlim_cur / kBytesForVisitor, 2);
    return std::min(std::clamp<rlim_t>(files.rlim_cur / 8, 8, 256), fitting);
}

/// Returns true if the process can still reserve the memory for another thread. A limit such as
/// `ulimit -v` can prevent that.
bool has_memory_for_thread() {
    void* const probe = mmap(nullptr, kBytesForVisitor, PROT_READ | PROT_WRITE,
                             MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    return probe != MAP_FAILED && munmap(probe, kBytesForVisitor) == 0;
}

}  // namespace

/// The parts of cpp-httplib that read a request and write a response.
class HttpProtocol final : private httplib::Server {
public:
    HttpProtocol(const Access& access, const ApiSession& api) : access_(access), api_(api) {
        // Set a dummy server socket, because cpp-httplib does not send streamed responses without
        // one.
        svr_sock_ = 0;
        set_keep_alive_max_count(1'000'000);
        set_default_headers({{"Content-Security-Policy", kContentPolicy},
                             {"X-Content-Type-Options", "nosniff"},
                             {"Cross-Origin-Resource-Policy", "same-origin"},
                             {"Referrer-Policy", "no-referrer"},
                             {"Cache-Control", "no-store"}});
        set_pre_routing_handler([this](const httplib::Request& in, httplib::Response& out) {
            return on_head(in, out);
        });
        Post(".*", [this](const httplib::Request& in, httplib::Response& out) {
            current_visitor->is_at_end_of_request = true;
            fill_response(out, respond(request_of(in), api_));
        });
        set_error_handler(Handler([](const httplib::Request&, httplib::Response& out) {
            if (!out.body.empty()) return;
            const char* why =
                out.status == 500 ? "internal error" : "expected a request of HTTP/1.1";
            const Connection& from = current_visitor->connection;
            const bool is_too_large =
                from.is_too_large() || (out.status == 400 && from.is_in_long_line());
            fill_response(out, is_too_large ? too_large_reply() : error_reply(out.status, why));
        }));
        set_post_routing_handler([](const httplib::Request&, httplib::Response& out) {
            if (!current_visitor->is_at_end_of_request && out.headers.erase("Keep-Alive") > 0)
                out.set_header("Connection", "close");
        });
    }

    /// Serves one request. Returns true if the connection can be used for another request.
    bool exchange(Visitor& visitor) {
        current_visitor = &visitor;
        visitor.is_at_end_of_request = false;
        return process(visitor.connection) && visitor.is_at_end_of_request;
    }

private:
    /// Lets the library serve one request. Returns false if the connection must be closed. This is
    /// a template because newer versions of cpp-httplib also take the addresses of both ends.
    bool process(auto& stream) {
        bool closes = false;
        // Add a missing Content-Length header. Without this header, cpp-httplib would read a body
        // until the connection ends.
        const auto add_length = [](httplib::Request& in) {
            if (!in.has_header("Content-Length")) in.set_header("Content-Length", "0");
        };
        if constexpr (requires { process_request(stream, false, closes, add_length); }) {
            return process_request(stream, false, closes, add_length) && !closes;
        } else {
            return process_request(stream, "", 0, "", 0, false, closes, add_length) && !closes;
        }
    }

    /// Called when the headers have been read. Responds immediately, unless the request is an
    /// allowed POST. Such a POST is handled later, after the library has read its body.
    HandlerResponse on_head(const httplib::Request& in, httplib::Response& out) const {
        const Request request = request_of(in);
        const auto length =
            std::strtoull(in.get_header_value("Content-Length").c_str(), nullptr, 10);
        std::optional<Reply> rejection = rejection_of(request, access_);
        if (!rejection && length > kBodyBytesMax) rejection = too_large_reply();
        if (access_.has_token(request)) current_visitor->has_shown_token = true;
        if (!rejection && request.method == "POST") return HandlerResponse::Unhandled;
        current_visitor->is_at_end_of_request = length == 0 && !in.has_header("Transfer-Encoding");
        fill_response(out, rejection ? std::move(*rejection) : respond(request, api_));
        return HandlerResponse::Handled;
    }

    const Access& access_;
    const ApiSession& api_;
};

class Server::Threads {
public:
    Threads(os::ListeningPort port, Access access, ApiSession api)
        : port_(std::move(port)), access_(std::move(access)), api_(std::move(api)) {
        // Block all signals while the thread starts, because a new thread inherits the signal mask.
        sigset_t all;
        sigset_t before;
        sigfillset(&all);
        pthread_sigmask(SIG_BLOCK, &all, &before);
        acceptor_ = std::thread([this] { accept_all(); });
        pthread_sigmask(SIG_SETMASK, &before, nullptr);
    }

    ~Threads() {
        api_.mailbox.close();
        is_ending_ = true;
        shutdown(port_.descriptor(), SHUT_RDWR);
        acceptor_.join();
    }

private:
    void accept_all() {
        constexpr int kCleanUpMs = 100;
        while (!is_ending_) {
            pollfd polled{port_.descriptor(), POLLIN, 0};
            const bool is_waiting = poll(&polled, 1, visitors_.empty() ? -1 : kCleanUpMs) > 0;
            visitors_.remove_if([](const Visitor& each) { return each.has_left.load(); });
            if (auto socket = port_.accept()) {
                admit(std::move(*socket));
            } else if (is_waiting && !is_ending_) {
                // accept() failed because the process has run out of file descriptors. Sleep before
                // trying again.
                poll(nullptr, 0, kCleanUpMs);
            }
        }
        visitors_.clear();
    }

    void admit(os::OwnedDescriptor socket) {
        if (visitors_.size() >= visitors_max_) {
            visitors_.erase(std::ranges::min_element(visitors_, {}, [](const Visitor& each) {
                return std::pair(each.has_shown_token.load(), each.active_at_ns.load());
            }));
        }
        if (!visitors_.empty() && !has_memory_for_thread()) return;
        Visitor& visitor = visitors_.emplace_back(std::move(socket));
        visitor.active_at_ns = clock_.elapsed_ns();
        try {
            visitor.thread = std::thread([this, &visitor] {
                while (visitor.connection.await_request() && protocol_.exchange(visitor))
                    visitor.active_at_ns = clock_.elapsed_ns();
                visitor.connection.finish();
                visitor.has_left = true;
            });
        } catch (const std::system_error&) {
            visitors_.pop_back();
        }
    }

    os::ListeningPort port_;
    const Access access_;
    const ApiSession api_;
    HttpProtocol protocol_{access_, api_};
    const os::Stopwatch clock_;
    const std::size_t visitors_max_ = visitors_allowed();
    std::list<Visitor> visitors_;  // Used only by acceptor_.
    std::atomic<bool> is_ending_ = false;
    std::thread acceptor_;
};

Server::Server(os::ListeningPort port, Access access, ApiSession api) {
    // Restore the SIGPIPE handler afterwards. The library disables SIGPIPE for the whole process,
    // and the user's command would inherit that setting.
    struct sigaction before = {};
    sigaction(SIGPIPE, nullptr, &before);
    threads_ = std::make_unique<Threads>(std::move(port), std::move(access), std::move(api));
    sigaction(SIGPIPE, &before, nullptr);
}

Server::~Server() = default;

}  // namespace assize::scenarios::http
