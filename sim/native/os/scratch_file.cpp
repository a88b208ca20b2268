#include "sim/native/os/scratch_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "sim/invariant.h"

namespace assize::os {

void ScratchFile::append(const void* bytes, std::size_t count) {
    constexpr std::size_t kTailBytesMax = 1024 * 1024;
    if (tail_.size() + count > kTailBytesMax && !has_failed_) write_tail();
    tail_.append(static_cast<const char*>(bytes), count);
}

void ScratchFile::write_tail() {
    if (file_.get() < 0) {
        std::error_code error;
        std::string path = std::filesystem::temp_directory_path(error) / "assize-XXXXXX";
        if (!error) file_ = OwnedDescriptor(mkostemp(path.data(), O_CLOEXEC));
        if (file_.get() >= 0) unlink(path.c_str());
    }
    has_failed_ = write(file_.get(), tail_.data(), tail_.size()) != std::ssize(tail_);
    if (has_failed_) return;
    in_file_ += tail_.size();
    tail_.clear();
}

std::string_view ScratchFile::read(std::uint64_t at, std::size_t count) const {
    constexpr std::size_t kBytesAtOnce = 16 * 1024;
    if (at >= in_file_) return std::string_view(tail_).substr(at - in_file_, count);
    if (at < cached_at_ || at + count > cached_at_ + cached_.size()) {
        cached_at_ = at;
        cached_.resize(std::min<std::uint64_t>(std::max(count, kBytesAtOnce), in_file_ - at));
        const auto got = pread(file_.get(), cached_.data(), cached_.size(), static_cast<off_t>(at));
        INVARIANT(got == std::ssize(cached_), "a temporary file can be read");
    }
    return std::string_view(cached_).substr(at - cached_at_, count);
}

}  // namespace assize::os
