#include "sim/native/supervisor/calls/mirrored_file.h"

#include <array>
#include <cerrno>

#include "sim/native/supervisor/clock_page.h"

namespace assize::supervisor {

std::int64_t failure_of(sim::DiskError error) {
    // In the order of sim::DiskError.
    constexpr std::array kErrors{ENOENT, EEXIST, ENOTDIR, EISDIR, ENOTEMPTY, ENOSPC,
                                 EFBIG,  EIO,    EINVAL,  EINVAL, EBADF,     EBADF};
    static_assert(kErrors.size() == static_cast<std::size_t>(sim::DiskError::kDead) + 1);
    return -kErrors[static_cast<std::size_t>(error)];
}

OpenFile::OpenFile(const Call& call, std::int64_t descriptor) : copy(call.duplicate(descriptor)) {
    fstat(copy.get(), &status);
    const auto found = call.guest.files.find({status.st_dev, status.st_ino});
    if (found != call.guest.files.end()) simulated = found->second;
}

void OpenFile::touch(const Call& call) const {
    const timespec now = to_timespec(call.clock(CLOCK_REALTIME));
    futimens(copy.get(), std::array{now, now}.data());
}

}  // namespace assize::supervisor
