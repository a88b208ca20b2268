#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "sim/result.h"
#include "sim/trace.h"

struct ZSTD_CCtx_s;

namespace assize::sim {

/// Error of a file operation on the real machine: the file name and the system's message.
struct FileError {
    std::string what;
};

/// Writes each event or run as a line of JSON (trace_line.h) into a zstd-compressed file.
///
/// The file is a sequence of independent frames. Each ends with the first line that reaches 1 MiB
/// of text or 16 384 events. Before each is a skippable frame of 32 bytes, by which a reader finds
/// an event without decompressing the others. Little-endian: u32 0x184D2A50, u32 24, u64 id of the
/// first event, i64 its time in nanoseconds, u64 bytes of the frame that follows.
///
/// While it is written, the file is called `<name>.part`; finish() renames it. The destructor
/// removes an unfinished file.
class TraceFile final : public TraceSubscriber, NonCopyable {
public:
    /// Subscribes to the trace. Requires: the trace outlives the file.
    /// Fails: the file cannot be created.
    static Result<std::unique_ptr<TraceFile>, FileError> create(const std::filesystem::path& path,
                                                                Trace& trace);
    ~TraceFile() override;

    void on_event(const Event& event) override;
    bool takes_run(const Event&) override { return true; }

    /// Calls read(path) while the unfinished file has all events so far. The finished file is the
    /// same as without this call. Requires: finish() was not called.
    void lend(const std::function<void(const std::filesystem::path&)>& read);

    /// Writes the remaining data and renames the file. Later events are not recorded.
    /// Fails: the disk is full, or any earlier write failed.
    Result<void, FileError> finish();

private:
    struct CloseFile {
        void operator()(std::FILE* file) const { std::fclose(file); }
    };
    struct FreeCompressor {
        void operator()(ZSTD_CCtx_s* compressor) const;
    };
    struct FrameIndex {
        std::uint32_t magic = 0x184D2A50;
        std::uint32_t bytes_after = 24;
        std::uint64_t first_id = 1;
        std::int64_t first_ns = 0;
        std::uint64_t frame_bytes = 0;
    };

    TraceFile(std::filesystem::path path, std::filesystem::path part, std::FILE* file,
              Trace& trace);
    /// Writes `lines_` as a frame, and keeps them.
    void write_frame();
    void write(const void* bytes, std::size_t count);
    void stop_listening();

    const std::filesystem::path path_;
    const std::filesystem::path part_;
    std::unique_ptr<std::FILE, CloseFile> file_;
    std::unique_ptr<ZSTD_CCtx_s, FreeCompressor> compressor_;
    Trace* trace_;  // Null when unsubscribed.
    fmt::memory_buffer lines_;
    FrameIndex index_;  // Of lines_. Its frame_bytes is 0 until a frame has been written.
    std::string compressed_;
    std::optional<FileError> error_;  // The first error: nothing is written after it.
};

}  // namespace assize::sim
