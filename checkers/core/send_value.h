#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/trace.h"

namespace assize::checkers {

/// The parts of a value such as "producer-1/41". Events use such a value to identify the record of
/// a send.
struct SendValue {
    std::string_view producer;
    std::uint32_t number;  // Always less than UINT32_MAX.
};

/// Parses a value such as "producer-1/41". Returns std::nullopt unless the text ends in a slash and
/// a number below UINT32_MAX. The number must have no sign and no leading zeros, so that two
/// different texts never identify the same send.
std::optional<SendValue> parse_send_value(std::string_view text);

/// Returns true if the event `run` stands for a series of send_invoked or send_ended events, and
/// parse_send_value() accepts all their values. The values in such a series have the same producer
/// and consecutive numbers.
bool is_run_of_sends(const sim::Event& run);

}  // namespace assize::checkers
