#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/trace.h"

namespace assize::checkers {

/// The parts of "producer-1/41", the value that facts have for the record of a send.
struct SendValue {
    std::string_view producer;
    std::uint32_t number;  // Below UINT32_MAX.
};

/// Returns none unless the text ends in a slash and such a number, without sign or leading zeros.
/// So different texts are never the same send.
std::optional<SendValue> parse_send_value(std::string_view text);

/// Returns true for a run of send_invoked or send_ended in which all values can be parsed. They
/// have one producer and consecutive numbers.
bool is_run_of_sends(const sim::Event& run);

}  // namespace assize::checkers
