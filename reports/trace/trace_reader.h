#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::reports {

/// Describes why a trace cannot be read. Line numbers count events, not lines of the file. The two
/// can differ, because a sim::EventRun stores several events in one line.
struct TraceReadError {
    enum class Cause : std::uint8_t {
        kCannotOpen,  // The file is missing or not readable.
        kDamaged,     // The file is truncated or corrupted.
        kVersion,     // The file was written by a version of Assize that has different events.
    };
    Cause cause;
    /// The number of the first invalid line, starting at 1. It is 0 if no specific line is invalid.
    std::int64_t line;
    std::string what;  // A message without the file name, such as "line 812: the file is cut off".
};

/// Reads a file that sim::TraceFile wrote (trace.jsonl.zst). The result equals the log that an
/// EventRecorder would have recorded for the run. Reading 100,000 events takes about 0.1 s.
/// Fails: any part of the file is damaged.
tl::expected<EventLog, TraceReadError> read_trace(const std::filesystem::path& path);

/// A trace file as a list of frames (sim/trace_file.h), each of which can be read alone.
class TraceFrames {
public:
    struct Frame {
        std::uint64_t first_id;
        sim::Instant from;       // The time of the frame's first event.
        std::uint64_t position;  // The byte offset in the file.
        std::uint64_t size;
    };

    /// Opens a trace file, and reads only the frame headers.
    /// Fails: the file is truncated, or has no frame headers.
    static tl::expected<TraceFrames, TraceReadError> open(const std::filesystem::path& path);

    const std::vector<Frame>& frames() const { return frames_; }
    /// Returns the compressed bytes of one frame of the trace file. If two frames have the same
    /// bytes, they contain the same events.
    std::string bytes_of(std::size_t frame);
    /// Parses one frame, and returns the events for whose ids `wanted` returns true. The first
    /// event of each sim::EventRun is always included. If `wanted` is empty, all events are
    /// returned.
    /// Fails: the frame is damaged.
    tl::expected<EventLog, TraceReadError> read(std::size_t frame,
                                                const std::function<bool(std::uint64_t)>& wanted);

private:
    std::ifstream file_;
    std::vector<Frame> frames_;
};

}  // namespace assize::reports
