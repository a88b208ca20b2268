#include "scenarios/tools/serve/http/server.h"

#include <fmt/format.h>
#include <poll.h>
#include <sys/resource.h>
#include <sys/socket.h>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <list>
#include <system_error>
#include <thread>

#include "scenarios/tools/serve/http/connection.h"
#include "scenarios/tools/serve/http/dispatch.h"
#include "scenarios/tools/serve/live/mailbox.h"

namespace assize::scenarios::http {

/// A connection and its thread.
struct Visitor {
    explicit Visitor(OwnedDescriptor socket) : connection(std::move(socket)) {}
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

/// The page is one file. It has no markup from the cluster, and this policy is the second defence.
constexpr const char* kContentPolicy =
    "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; "
    "connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; "
    "frame-ancestors 'none'";

/// The library passes nothing of ours to its handlers.
thread_local Visitor* current_visitor = nullptr;

Request request_of(const httplib::Request& from) {
    const auto header = [&](const char* name) {
        std::string values = from.get_header_value(name);
        for (std::size_t i = 1; i < from.get_header_value_count(name); ++i)
            values += "," + from.get_header_value(name, i);
        return values;
    };
    return {.method = from.method == "HEAD" ? "GET" : from.method,
            .path = from.path,
            .query = from.params,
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

/// Leaves most descriptors to the clients of the brokers.
std::size_t visitors_allowed() {
    rlimit files{};
    getrlimit(RLIMIT_NOFILE, &files);
    return std::clamp<rlim_t>(files.rlim_cur / 8, 8, 256);
}

}  // namespace

/// The parts of cpp-httplib that read a request and write a response.
class HttpProtocol final : private httplib::Server {
public:
    HttpProtocol(const Access& access, const Api& api) : access_(access), api_(api) {
        svr_sock_ = 0;  // Without a socket of its own the library sends no streams.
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
            fill_response(out, answer(request_of(in), api_));
        });
        set_error_handler(Handler([](const httplib::Request&, httplib::Response& out) {
            if (!out.body.empty()) return;
            const char* why =
                out.status == 500 ? "internal error" : "expected a request of HTTP/1.1";
            fill_response(out, current_visitor->connection.is_too_large()
                                   ? too_large_reply()
                                   : error_reply(out.status, why));
        }));
        set_post_routing_handler([](const httplib::Request&, httplib::Response& out) {
            if (!current_visitor->is_at_end_of_request && out.headers.erase("Keep-Alive") > 0)
                out.set_header("Connection", "close");
        });
    }

    /// Answers one request. Returns true if another may follow.
    bool exchange(Visitor& visitor) {
        current_visitor = &visitor;
        visitor.is_at_end_of_request = false;
        bool closes = false;
        // Without a length the library would read a body until the connection ends.
        const auto add_length = [](httplib::Request& in) {
            if (!in.has_header("Content-Length")) in.set_header("Content-Length", "0");
        };
        return process_request(visitor.connection, false, closes, add_length) && !closes &&
               visitor.is_at_end_of_request;
    }

private:
    /// Answers all requests but an admitted POST, whose body the library has yet to read.
    HandlerResponse on_head(const httplib::Request& in, httplib::Response& out) const {
        const Request request = request_of(in);
        const auto length =
            std::strtoull(in.get_header_value("Content-Length").c_str(), nullptr, 10);
        std::optional<Reply> refusal = refusal_of(request, access_);
        if (!refusal && length > kBodyBytesMax) refusal = too_large_reply();
        if (access_.has_token(request)) current_visitor->has_shown_token = true;
        if (!refusal && request.method == "POST") return HandlerResponse::Unhandled;
        current_visitor->is_at_end_of_request = length == 0 && !in.has_header("Transfer-Encoding");
        fill_response(out, refusal ? std::move(*refusal) : answer(request, api_));
        return HandlerResponse::Handled;
    }

    const Access& access_;
    const Api& api_;
};

class Server::Threads {
public:
    Threads(serve::ListeningPort port, Access access, Api api)
        : port_(std::move(port)), access_(std::move(access)), api_(std::move(api)) {
        // A thread inherits the mask of the one that starts it.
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
                poll(nullptr, 0, kCleanUpMs);  // The process has no descriptor left.
            }
        }
        visitors_.clear();
    }

    void admit(OwnedDescriptor socket) {
        if (visitors_.size() >= visitors_max_) {
            visitors_.erase(std::ranges::min_element(visitors_, {}, [](const Visitor& each) {
                return std::pair(each.has_shown_token.load(), each.active_at_ns.load());
            }));
        }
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

    serve::ListeningPort port_;
    const Access access_;
    const Api api_;
    HttpProtocol protocol_{access_, api_};
    const Stopwatch clock_;
    const std::size_t visitors_max_ = visitors_allowed();
    std::list<Visitor> visitors_;  // Used only by acceptor_.
    std::atomic<bool> is_ending_ = false;
    std::thread acceptor_;
};

Server::Server(serve::ListeningPort port, Access access, Api api) {
    // The library ignores SIGPIPE for the whole process, and COMMAND would inherit that.
    struct sigaction before = {};
    sigaction(SIGPIPE, nullptr, &before);
    threads_ = std::make_unique<Threads>(std::move(port), std::move(access), std::move(api));
    sigaction(SIGPIPE, &before, nullptr);
}

Server::~Server() = default;

}  // namespace assize::scenarios::http
