#include "sim/native/os/output_file.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <system_error>
#include <utility>

namespace assize::os {

namespace fs = std::filesystem;

namespace {

std::string cannot_write(const fs::path& path) {
    return fmt::format("cannot write {}: {}", path.string(), std::strerror(errno));
}

}  // namespace

sim::Result<OutputFile, std::string> OutputFile::create(fs::path path, Readers readers) {
    const fs::file_status status = fs::status(path);
    fs::path written_to = path;
    int flags = O_WRONLY | O_CLOEXEC;
    if (!fs::exists(status) || fs::is_regular_file(status)) {
        written_to += fmt::format(".{}.part", getpid());
        // A folder from somebody else may have a link with this name, which must not be followed.
        unlink(written_to.c_str());
        flags |= O_CREAT | O_EXCL;
    }
    const int file = open(written_to.c_str(), flags, readers == Readers::kOwner ? 0600 : 0666);
    Stream stream(file < 0 ? nullptr : fdopen(file, "w"));
    if (!stream) return sim::Failure(cannot_write(path));
    return OutputFile(std::move(path), std::move(written_to), std::move(stream));
}

OutputFile::OutputFile(fs::path path, fs::path written_to, Stream stream)
    : path_(std::move(path)), written_to_(std::move(written_to)), stream_(std::move(stream)) {}

OutputFile::~OutputFile() {
    if (stream_ && written_to_ != path_) std::remove(written_to_.c_str());
}

void OutputFile::append(std::string_view part) {
    if (!part.empty()) std::fwrite(part.data(), 1, part.size(), stream_.get());
}

sim::Result<void, std::string> OutputFile::write(std::string_view content) {
    append(content);
    if (std::fflush(stream_.get()) != 0 || std::ferror(stream_.get()) != 0) {
        return sim::Failure(cannot_write(path_));
    }
    if (written_to_ != path_ && std::rename(written_to_.c_str(), path_.c_str()) != 0) {
        return sim::Failure(cannot_write(path_));
    }
    stream_.reset();
    return {};
}

sim::Result<void, std::string> write_whole_file(const fs::path& path, std::string_view content,
                                                Readers readers) {
    std::error_code error;
    if (path.has_parent_path()) fs::create_directories(path.parent_path(), error);
    if (error) {
        return sim::Failure(
            fmt::format("cannot make {}: {}", path.parent_path().string(), error.message()));
    }
    auto file = TRY(OutputFile::create(path, readers));
    return file.write(content);
}

bool is_out_of_space(std::string_view error) {
    const auto is_cause = [&](int number) { return error.ends_with(std::strerror(number)); };
    return is_cause(ENOSPC) || is_cause(EDQUOT) || is_cause(EFBIG);
}

}  // namespace assize::os
