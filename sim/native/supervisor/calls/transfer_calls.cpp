// The system calls that read from or write to a descriptor.

#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/sysmacros.h>
#include <sys/uio.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>

#include "sim/native/supervisor/calls/mirrored_file.h"
#include "sim/native/supervisor/calls/timers.h"

namespace assize::supervisor {

namespace {

/// An iovec in the thread's memory.
struct Buffer {
    std::int64_t address;
    std::int64_t size;
};

/// A thread wakes another one with a byte in a pipe, or with the eight bytes of an eventfd.
constexpr int kBytesOfWakeUp = 8;

struct Transfer {
    std::vector<Buffer> buffers;
    std::int64_t offset = -1;      // -1 means the descriptor's own position.
    std::int64_t flags = 0;        // Such as MSG_DONTWAIT.
    std::int64_t destination = 0;  // The pointer to the address of a datagram.
    int modes = 0;                 // O_APPEND and O_DSYNC, if they apply to this call only.
};

std::vector<Buffer> one_buffer(const Call& call) {
    return {{call[1], std::clamp<std::int64_t>(call[2], 0, INT_MAX)}};
}

std::vector<Buffer> buffers_at(const Call& call, std::int64_t address, std::int64_t count) {
    std::vector<Buffer> buffers;
    for (std::int64_t i = 0; i < std::min<std::int64_t>(count, IOV_MAX); ++i) {
        Buffer& added = buffers.emplace_back(call.memory.read<Buffer>(address + 16 * i));
        added.size = std::clamp<std::int64_t>(added.size, 0, INT_MAX);
    }
    return buffers;
}

std::vector<Buffer> buffers_of_message(const Call& call) {
    const auto list = call.memory.read<Buffer>(call[1] + std::int64_t{offsetof(msghdr, msg_iov)});
    return buffers_at(call, list.address, list.size);
}

bool can_block(const OpenFile& file, const Transfer& transfer) {
    // An eventfd has no file type.
    const mode_t type = file.status.st_mode & S_IFMT;
    return (type == S_IFSOCK || type == S_IFIFO || type == 0) &&
           (transfer.flags & MSG_DONTWAIT) == 0;
}

/// Waits in the middle of a transfer. Returns false after a signal, a timeout or an error.
bool can_go_on(Call& call, const OpenFile& file, short events) {
    pollfd state{file.copy.get(), events, 0};
    const int failures = events == POLLOUT ? POLLERR | POLLHUP : POLLERR;
    return call.await_descriptor(file.copy, events) && call.memory.id() != 0 &&
           poll(&state, 1, 0) > 0 && (state.revents & failures) == 0;
}

std::int64_t position_of(const OpenFile& file, std::int64_t offset) {
    return offset >= 0 ? offset : lseek(file.copy.get(), 0, SEEK_CUR);
}

/// Lets the simulated disk delay or reject a read. The bytes come from the real file.
CallResult rehearse_read(Call& call, const OpenFile& file, std::int64_t offset, std::int64_t size) {
    if (!file.simulated) return kExecute;
    std::vector<std::byte> ignored(
        static_cast<std::size_t>(std::clamp(size, 0L, file.status.st_size)));
    const auto read = file.simulated->pread(call.fiber, position_of(file, offset), ignored);
    return read ? kExecute : failure_of(read.error());
}

CallResult read_from(Call& call, const Transfer& transfer) {
    const OpenFile file(call, call[0]);
    const dev_t device = S_ISCHR(file.status.st_mode) ? file.status.st_rdev : 0;
    const bool is_random = device == makedev(1, 8) || device == makedev(1, 9);
    if (is_random && !transfer.buffers.empty())
        return give_random_bytes(call, transfer.buffers[0].address, transfer.buffers[0].size);
    if (const auto mask = signal_mask_of(call, file.copy); mask && !transfer.buffers.empty())
        return read_signal(call, *mask, transfer.buffers[0].address, transfer.buffers[0].size);
    if (int available = 0; call.thread.spins > 0 &&
                           ioctl(file.copy.get(), FIONREAD, &available) == 0 &&
                           available > kBytesOfWakeUp)
        call.thread.spins = 0;
    if (can_block(file, transfer))
        return call.await_descriptor(file.copy, POLLIN) ? kExecute : -EAGAIN;
    std::int64_t size = 0;
    for (const Buffer& each : transfer.buffers) size += each.size;
    return rehearse_read(call, file, transfer.offset, size);
}

/// Waits until a TCP socket has enough bytes to fill the buffers, or will get no more. The socket
/// stays readable meanwhile, so the thread looks again after each millisecond.
void await_bytes(Call& call, const OpenFile& file, const std::vector<Buffer>& buffers) {
    std::int64_t wanted = 0;
    for (const Buffer& each : buffers) wanted += each.size;
    const sim::Deadline end = call.deadline_of(file.copy, POLLIN);
    int available = 0;
    while (ioctl(file.copy.get(), FIONREAD, &available) == 0 && available < wanted &&
           call.fiber.now() < end.instant() &&
           call.wait(call.fiber.after(sim::Duration::milliseconds(1)),
                     {{call.as_int(0), POLLRDHUP, 0}}) == Waited::kTimedOut) {
    }
}

/// Handles recvfrom() and recvmsg(), whose flags are in the argument `index`. With MSG_WAITALL, the
/// kernel reads what has arrived, and the supervisor fills the rest of the buffers.
CallResult receive(Call& call, std::size_t index, std::vector<Buffer> (*buffers_of)(const Call&)) {
    const std::int64_t flags = call[index];
    const CallResult waited = read_from(call, {{}, -1, flags});
    if (waited || (flags & (MSG_WAITALL | MSG_DONTWAIT)) != MSG_WAITALL) return waited;
    const OpenFile file(call, call[0]);
    int type = 0;
    socklen_t size = sizeof type;
    getsockopt(file.copy.get(), SOL_SOCKET, SO_TYPE, &type, &size);
    if (type != SOCK_STREAM || !is_blocking(file.copy)) return kExecute;
    const bool peeks = (flags & MSG_PEEK) != 0;
    if (peeks && is_tcp(call, file.copy)) await_bytes(call, file, buffers_of(call));
    std::int64_t done = call.execute({{index, flags & ~MSG_WAITALL}}), end = 0;
    if (done <= 0 || peeks) return done;
    std::array<char, 16 * 1024> bytes{};
    for (const Buffer& each : buffers_of(call)) {
        for (end += each.size; done < end;) {
            if (!can_go_on(call, file, POLLIN)) return done;
            const auto most = static_cast<std::size_t>(std::min(end - done, std::ssize(bytes)));
            const std::int64_t more = recv(file.copy.get(), bytes.data(), most, MSG_DONTWAIT);
            if (more <= 0) return done;
            call.memory.write_bytes(each.address + each.size - (end - done),
                                    {bytes.data(), static_cast<std::size_t>(more)});
            done += more;
        }
    }
    return done;
}

/// Describes a call of preadv2() or pwritev2().
Transfer transfer_with_flags(const Call& call) {
    const auto as = [&](int flags, int other) { return (call[5] & flags) != 0 ? other : 0; };
    return {.buffers = buffers_at(call, call[1], call[2]),
            .offset = call[3],
            .flags = as(RWF_NOWAIT, MSG_DONTWAIT),
            .modes = as(RWF_APPEND, O_APPEND) | as(RWF_DSYNC | RWF_SYNC, O_DSYNC)};
}

/// Linux ends a blocking write only when all `size` bytes are written, so the supervisor adds the
/// rest. `write_rest` gets the number of the bytes that have been written.
CallResult write_to_stream(Call& call, const OpenFile& file, std::int64_t size,
                           const std::function<std::int64_t(std::int64_t)>& write_rest) {
    if (!is_blocking(file.copy)) return kExecute;
    if (!call.await_descriptor(file.copy, POLLOUT)) return -EAGAIN;
    std::int64_t done = without_blocking(file.copy, [&] { return call.execute(); });
    if (done == -EAGAIN) return call.repeat();
    while (done > 0 && done < size && can_go_on(call, file, POLLOUT)) {
        const std::int64_t more = without_blocking(file.copy, [&] { return write_rest(done); });
        if (more <= 0) break;
        done += more;
    }
    return done;
}

CallResult write_bytes_to_stream(Call& call, const OpenFile& file) {
    return write_to_stream(call, file, std::ssize(call.written), [&](std::int64_t done) {
        const auto rest = std::string_view(call.written).substr(static_cast<std::size_t>(done));
        return S_ISSOCK(file.status.st_mode)
                   ? send(file.copy.get(), rest.data(), rest.size(), MSG_NOSIGNAL)
                   : write(file.copy.get(), rest.data(), rest.size());
    });
}

CallResult write_to(Call& call, const Transfer& transfer) {
    for (const Buffer& each : transfer.buffers)
        call.written += call.memory.read_bytes(each.address, static_cast<std::size_t>(each.size));
    const OpenFile file(call, call[0]);
    if (std::ssize(call.written) > kBytesOfWakeUp) call.thread.spins = 0;
    if (S_ISSOCK(file.status.st_mode) && note_datagram(call, file.copy, transfer.destination))
        return -ECONNREFUSED;
    if (can_block(file, transfer)) return write_bytes_to_stream(call, file);
    if (!file.simulated) return kExecute;
    const int flags = fcntl(file.copy.get(), F_GETFL) | transfer.modes;
    if ((flags & O_ACCMODE) == O_RDONLY) return kExecute;
    const auto bytes = std::as_bytes(std::span(call.written));
    auto done = (flags & O_APPEND) != 0
                    ? file.simulated->append(call.fiber, bytes)
                    : file.simulated->pwrite(call.fiber, position_of(file, transfer.offset), bytes);
    if (!done) return failure_of(done.error());
    const std::int64_t result = call.execute();
    file.touch(call);
    if ((flags & O_DSYNC) != 0) done = file.simulated->sync(call.fiber);
    return done ? result : failure_of(done.error());
}

CallResult send_message(Call& call) {
    static_assert(offsetof(msghdr, msg_name) == 0);
    return write_to(
        call, {buffers_of_message(call), -1, call[2], call.memory.read<std::int64_t>(call[1])});
}

CallResult send_file(Call& call) {
    const OpenFile to(call, call[0]);
    if (to.simulated) return -EINVAL;  // Programs then copy the bytes themselves.
    const OpenFile from(call, call[1]);
    const std::int64_t offset = call[2] != 0 ? call.memory.read<std::int64_t>(call[2]) : -1;
    if (const CallResult failed = rehearse_read(call, from, offset, call[3])) return failed;
    if (!can_block(to, {})) return kExecute;
    // Linux returns as soon as a pipe is full, but waits for a socket.
    const std::int64_t left = from.status.st_size - position_of(from, offset);
    const std::int64_t size = S_ISSOCK(to.status.st_mode) ? std::min(call[3], left) : 0;
    return write_to_stream(call, to, size, [&](std::int64_t done) {
        off_t next = offset + done;
        const std::int64_t more =
            sendfile(to.copy.get(), from.copy.get(), offset >= 0 ? &next : nullptr,
                     static_cast<std::size_t>(size - done));
        call.memory.write(call[2], next);
        return more;
    });
}

}  // namespace

std::vector<CallRow> transfer_calls() {
    using C = Call&;
    return {
        {0, "read", [](C c) { return read_from(c, {one_buffer(c)}); }},
        {17, "pread64", [](C c) { return read_from(c, {one_buffer(c), c[3]}); }},
        {19, "readv", [](C c) { return read_from(c, {buffers_at(c, c[1], c[2])}); }},
        {295, "preadv", [](C c) { return read_from(c, {buffers_at(c, c[1], c[2]), c[3]}); }},
        {327, "preadv2", [](C c) { return read_from(c, transfer_with_flags(c)); }},
        {45, "recvfrom", [](C c) { return receive(c, 3, one_buffer); }},
        {47, "recvmsg", [](C c) { return receive(c, 2, buffers_of_message); }},
        {1, "write", [](C c) { return write_to(c, {one_buffer(c)}); }},
        {18, "pwrite64", [](C c) { return write_to(c, {one_buffer(c), c[3]}); }},
        {20, "writev", [](C c) { return write_to(c, {buffers_at(c, c[1], c[2])}); }},
        {296, "pwritev", [](C c) { return write_to(c, {buffers_at(c, c[1], c[2]), c[3]}); }},
        {328, "pwritev2", [](C c) { return write_to(c, transfer_with_flags(c)); }},
        {44, "sendto", [](C c) { return write_to(c, {one_buffer(c), -1, c[3], c[4]}); }},
        {46, "sendmsg", send_message},
        {40, "sendfile", send_file},
        {275, "splice", [](C) { return CallResult(-EINVAL); }},  // Programs then copy the bytes.
    };
}

}  // namespace assize::supervisor
