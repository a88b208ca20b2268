#include "scenarios/tools/serve/http/connection.h"

#include <poll.h>
#include <strings.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>

#include "scenarios/tools/serve/http/message.h"

namespace assize::scenarios::http {

namespace {

constexpr sim::Duration kIdleTimeMax = sim::Duration::seconds(60);
constexpr sim::Duration kTransferTimeMax = sim::Duration::seconds(10);  // A request, or a reply.
constexpr sim::Duration kLingerTime = sim::Duration::seconds(1);

/// Renames the headers that make the library do work without a bound: a recursive regular
/// expression, many copies of a reply, compression, decompression and the parsing of forms.
void hide_costly_headers(std::string& text, std::size_t head_size) {
    for (std::size_t end = text.find('\n'); end < head_size; end = text.find('\n', end + 1)) {
        for (const std::string_view name :
             {"range:", "accept-encoding:", "content-encoding:", "content-type:"}) {
            if (strncasecmp(&text[end + 1], name.data(), name.size()) == 0) text[end + 1] = 'x';
        }
    }
}

}  // namespace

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
    // Closing a socket with unread bytes resets it, and the reset can overtake the reply.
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

}  // namespace assize::scenarios::http
