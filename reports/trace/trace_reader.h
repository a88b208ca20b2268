#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <tl/expected.hpp>

#include "reports/trace/event_log.h"

namespace assize::reports {

/// The error of a trace that cannot be read.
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

}  // namespace assize::reports
