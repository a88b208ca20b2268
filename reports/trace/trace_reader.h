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

/// The error of a trace that cannot be read. A run counts as one line for each of its events.
struct TraceReadError {
    enum class Cause : std::uint8_t {
        kCannotOpen,  // Missing, or not readable.
        kDamaged,     // Cut off or altered.
        kVersion,     // Written by a version of Assize with other facts.
    };
    Cause cause;
    std::int64_t line;  // The first invalid line, from 1; 0 if no line is to blame.
    std::string what;   // "line 812: the file is cut off": without the file's name.
};

/// Reads a file of sim::TraceFile (trace.jsonl.zst). The log equals the one that an EventRecorder
/// made of that run. Takes about 0.1 s for 100 000 facts. Fails: if any part of the file is
/// damaged.
tl::expected<EventLog, TraceReadError> read_trace(const std::filesystem::path& path);

/// A trace file as a list of frames (sim/trace_file.h), each of which can be read alone.
class TraceFrames {
public:
    struct Frame {
        std::uint64_t first_id;
        sim::Instant from;       // The time of its first event.
        std::uint64_t position;  // In the file, in bytes.
        std::uint64_t size;
    };

    /// Reads only the heads of the frames. Fails: the file is cut off, or has no such heads.
    static tl::expected<TraceFrames, TraceReadError> open(const std::filesystem::path& path);

    const std::vector<Frame>& frames() const { return frames_; }
    /// Returns the compressed bytes of a frame. Frames with equal bytes have equal events.
    std::string bytes_of(std::size_t frame);
    /// Parses the events of a frame whose ids are wanted, and the first of each run; all if
    /// `wanted` is empty.
    /// Fails: the frame is damaged.
    tl::expected<EventLog, TraceReadError> read(std::size_t frame,
                                                const std::function<bool(std::uint64_t)>& wanted);

private:
    std::ifstream file_;
    std::vector<Frame> frames_;
};

}  // namespace assize::reports
