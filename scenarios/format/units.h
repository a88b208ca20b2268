#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/random.h"
#include "sim/time.h"

namespace assize::scenarios::format {

// Quantities as text: a number, optionally with a decimal point, and a unit. Uses only integers.

/// Parses "250ms", "1.5s", "-5s"; units ns, us, ms, s, m, h, d. Returns none if the text is
/// invalid, is not a whole number of nanoseconds, or exceeds the range of Duration.
std::optional<sim::Duration> read_duration(std::string_view text);
/// Uses the largest of d, s, ms, us and ns that gives a whole number.
std::string to_text(sim::Duration duration);

/// Parses "256KiB", "1.5MB", "100"; units B, KB, MB, GB, TB and KiB, MiB, GiB, TiB. Not negative.
std::optional<std::int64_t> read_bytes(std::string_view text);
/// Uses the largest of B, KiB, MiB and GiB that gives a whole number.
std::string bytes_to_text(std::int64_t bytes);
/// Uses KB, MB and GB, which are usual for networks and disks.
std::string decimal_bytes_to_text(std::int64_t bytes);

/// Parses "5%", "0.25%": at most 100%, and a whole number of parts per million.
std::optional<sim::Chance> read_percent(std::string_view text);
std::string to_text(sim::Chance chance);

}  // namespace assize::scenarios::format
