#include "scenarios/kafka/proxy/real_socket.h"

#include <sys/socket.h>

#include <cerrno>

#include "model/wire/big_endian.h"
#include "sim/native/os/listening_port.h"

namespace assize::scenarios::real {

namespace {

constexpr std::size_t kBytesPerReceive = 64 * 1024;
/// This limit is above all size limits of Kafka and ZooKeeper. If a peer sends plain text, its
/// first four characters are read as a size. Any such size is above this limit.
constexpr std::uint32_t kFrameSizeLimit = 256 * 1024 * 1024;

}  // namespace

RealSocket::RealSocket(supervisor::EventLoop& loop, os::OwnedDescriptor socket)
    : socket_(std::move(socket)),
      watch_(loop, socket_.get()),
      buffer_(std::make_unique_for_overwrite<std::byte[]>(kBytesPerReceive)) {}

RealSocket::RealSocket(supervisor::EventLoop& loop, const RealAddress& to)
    : RealSocket(loop, os::begin_connecting(to.ip, to.port)) {}

sim::Result<void, sim::NetworkError> RealSocket::send(sim::Fiber& fiber,
                                                      std::span<const std::byte> bytes,
                                                      sim::Deadline deadline) {
    while (!bytes.empty()) {
        const ssize_t count = ::send(socket_.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
        if (count >= 0) {
            bytes = bytes.subspan(static_cast<std::size_t>(count));
        } else if (errno != EAGAIN) {
            return sim::Failure(sim::NetworkError::kReset);
        } else if (watch_.changed.wait(fiber, deadline) != sim::Wake::kSignalled) {
            return sim::Failure(sim::NetworkError::kTimedOut);
        }
    }
    return {};
}

sim::Result<RealSocket::Bytes, sim::NetworkError> RealSocket::receive(sim::Fiber& fiber,
                                                                      sim::Deadline deadline) {
    if (received_.empty()) {
        TRY(receive_more(fiber, deadline));
    }
    return std::exchange(received_, {});
}

sim::Result<RealSocket::Bytes, sim::NetworkError> RealSocket::receive_frame(
    sim::Fiber& fiber, sim::Deadline deadline) {
    while (has_frames_ && !end_) {
        if (received_.size() >= model::wire::kFramePrefixSize) {
            const auto size = model::wire::load_big_endian<std::uint32_t>(received_.data());
            has_frames_ = size < kFrameSizeLimit;
            const std::size_t whole = model::wire::kFramePrefixSize + size;
            if (!has_frames_ || received_.size() == whole) break;
            if (received_.size() > whole) {
                const auto end = received_.begin() + static_cast<std::ptrdiff_t>(whole);
                Bytes frame(received_.begin(), end);
                received_.erase(received_.begin(), end);
                return frame;
            }
        }
        const auto more = receive_more(fiber, deadline);
        if (!more && !end_) return sim::Failure(more.error());
    }
    return receive(fiber, deadline);
}

sim::Result<void, sim::NetworkError> RealSocket::receive_more(sim::Fiber& fiber,
                                                              sim::Deadline deadline) {
    const auto is_ready = [this] { return watch_.is_readable || watch_.has_ended; };
    while (!end_) {
        if (!watch_.changed.wait_until(fiber, deadline, is_ready)) {
            return sim::Failure(sim::NetworkError::kTimedOut);
        }
        const ssize_t count = recv(socket_.get(), buffer_.get(), kBytesPerReceive, 0);
        watch_.is_readable = count == kBytesPerReceive;
        if (count > 0) {
            received_.insert(received_.end(), buffer_.get(), buffer_.get() + count);
            return {};
        }
        if (count == 0) {
            end_ = sim::NetworkError::kEnd;
        } else if (errno != EAGAIN || watch_.has_ended) {
            end_ = sim::NetworkError::kReset;
        }
    }
    return sim::Failure(*end_);
}

void RealSocket::shutdown_send() {
    shutdown(socket_.get(), SHUT_WR);
}

void RealSocket::reset_on_close() {
    os::reset_on_close(socket_);
}

}  // namespace assize::scenarios::real
