#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/random.h"
#include "sim/time.h"

namespace assize::scenarios::format {

// These functions parse and format quantities. A quantity is a number, optionally with a decimal
// point, followed by a unit. The functions use only integer arithmetic.

/// Parses a duration such as "250ms", "1.5s" or "-5s". The units are ns, us, ms, s, m, h and d.
/// Returns std::nullopt if the text is invalid, is not a whole number of nanoseconds, or exceeds
/// the range of Duration.
std::optional<sim::Duration> read_duration(std::string_view text);
/// Formats a duration in the largest unit (d, s, ms, us or ns) that gives a whole number.
std::string to_text(sim::Duration duration);

/// Parses a non-negative size such as "256KiB", "1.5MB" or "100". The units are B, KB, MB, GB, TB,
/// KiB, MiB, GiB and TiB.
std::optional<std::int64_t> read_bytes(std::string_view text);
/// Formats a size in the largest unit (B, KiB, MiB or GiB) that gives a whole number.
std::string bytes_to_text(std::int64_t bytes);
/// Formats a size in the decimal units KB, MB and GB, which are usual for networks and disks.
std::string decimal_bytes_to_text(std::int64_t bytes);

/// Parses a percentage such as "5%" or "0.25%". The value must be at most 100%, and must be a whole
/// number of parts per million.
std::optional<sim::Chance> read_percent(std::string_view text);
std::string to_text(sim::Chance chance);

}  // namespace assize::scenarios::format
