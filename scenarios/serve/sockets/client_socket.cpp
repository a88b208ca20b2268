#include "scenarios/serve/sockets/client_socket.h"

#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <cstdint>
#include <span>

#include "model/wire/big_endian.h"
#include "model/wire/frame.h"
#include "sim/native/os/listening_port.h"

namespace assize::scenarios::serve {

namespace {

constexpr std::size_t kBytesPerRead = 64 * 1024;

}  // namespace

pollfd ClientSocket::interest() const {
    const bool reads = !has_frame() || unread() < kBytesPerRead;
    const int events = (reads ? POLLIN : 0) | (has_unsent() ? POLLOUT : 0);
    return {.fd = socket_.get(), .events = static_cast<short>(events), .revents = 0};
}

void ClientSocket::on_ready(short events) {
    if ((events & POLLOUT) != 0) flush();
    if ((events & (POLLIN | POLLHUP | POLLERR)) != 0) receive();
}

void ClientSocket::receive() {
    std::array<std::byte, kBytesPerRead> bytes;
    const ssize_t count = recv(socket_.get(), bytes.data(), bytes.size(), 0);
    if (count <= 0) {
        if (count == 0 || (errno != EAGAIN && errno != EINTR)) has_ended_ = true;
        return;
    }
    has_received_bytes_ = true;
    const auto received = std::span(bytes).first(static_cast<std::size_t>(count));
    if (!tls_) return void(in_.insert(in_.end(), received.begin(), received.end()));
    tls_->decrypt(received, in_);
    if (tls_->has_ended()) has_ended_ = true;
    send({});
}

std::size_t ClientSocket::next_size() const {
    if (unread() < model::wire::kFramePrefixSize) return 0;
    const bool is_word = words_ == Words::kAccepted && !has_received_frame_ &&
                         in_.front() >= std::byte{'a'} && in_.front() <= std::byte{'z'};
    if (is_word) return unread() - model::wire::kFramePrefixSize;
    return model::wire::load_big_endian<std::uint32_t>(in_.data() + taken_);
}

bool ClientSocket::has_frame() const {
    return !has_bad_size() && unread() >= model::wire::kFramePrefixSize + next_size();
}

model::wire::Bytes ClientSocket::take_frame() {
    const std::size_t size = model::wire::kFramePrefixSize + next_size();
    auto frame = model::wire::Bytes::copy_of(std::span(in_).subspan(taken_, size));
    taken_ += size;
    if (taken_ >= unread()) {
        const auto rest = std::span(in_).subspan(std::exchange(taken_, 0));
        in_ = std::vector(rest.begin(), rest.end());
    }
    has_received_frame_ = true;
    return frame;
}

void ClientSocket::send(model::wire::Bytes bytes) {
    if (tls_) bytes = model::wire::Bytes(tls_->encrypt(bytes.span()));
    if (!bytes.empty()) out_.push_back(std::move(bytes));
    flush();
}

void ClientSocket::flush() {
    while (has_unsent()) {
        model::wire::Bytes& next = out_.front();
        const ssize_t count = ::send(socket_.get(), next.data(), next.size(), MSG_NOSIGNAL);
        if (count < 0) {
            // After an error, drop the output. receive() will detect that the connection has ended.
            if (errno != EAGAIN && errno != EINTR) out_.clear();
            return;
        }
        next = next.slice(static_cast<std::size_t>(count));
        if (next.empty()) out_.pop_front();
    }
}

void ClientSocket::reset_on_close() {
    os::reset_on_close(socket_);
}

std::size_t ClientSocket::buffered() const {
    std::size_t bytes = in_.size();
    for (const model::wire::Bytes& each : out_) bytes += each.size();
    return bytes;
}

}  // namespace assize::scenarios::serve
