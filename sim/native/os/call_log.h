#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "sim/running_hash.h"
#include "sim/time.h"

struct gzFile_s;

namespace assize::os {

/// The system calls that the supervisor of real programs has seen. Two runs were the same if their
/// logs are equal.
///
/// The file is compressed with gzip. Each line has the virtual time in nanoseconds, the thread, the
/// name of the call, its first argument, and a hash of the bytes that it wrote or of the path that
/// it opened:
///
///     5012087344 broker-1/37(kafka-1-raft-io) write 0x5c 9f31c2d07a5be410
class CallLog {
public:
    /// If `file` is empty, only the hash is kept.
    explicit CallLog(const std::filesystem::path& file);

    void add(sim::Instant time, std::string_view thread, std::string_view call,
             std::int64_t argument, std::string_view written);
    /// Completes the file. Returns false if it could not be written.
    bool close();

    std::uint64_t hash() const { return hash_.value(); }
    std::int64_t size() const { return size_; }

private:
    std::unique_ptr<gzFile_s, int (*)(gzFile_s*)> file_;
    bool has_failed_;
    sim::RunningHash hash_;
    std::int64_t size_ = 0;
};

/// Compares two files of CallLog. Returns a sentence that quotes the first call that differs, or
/// that names a file that cannot be read. Returns std::nullopt if the files are equal.
std::optional<std::string> first_different_call(const std::filesystem::path& first,
                                                const std::filesystem::path& second);

}  // namespace assize::os
