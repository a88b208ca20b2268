#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace assize::scenarios {

/// Parses a decimal or, after 0x, hexadecimal seed. Returns nothing if it is not a 64-bit number.
std::optional<std::uint64_t> parse_seed(std::string_view text);

/// Returns "42" for a small seed, and a text such as "0x5eed41" for a large one.
std::string seed_text(std::uint64_t seed);

}  // namespace assize::scenarios
