#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "sim/trace.h"

namespace assize::checkers {

// Fields of the facts of the world (processes, hosts, disks), whose types the checkers do not know:
// read by their names, which are a contract.

/// None when the fact has no such number.
std::optional<std::int64_t> number_in(const sim::Event& event, std::string_view field);
/// None when the fact has no such text.
std::optional<std::string> text_in(const sim::Event& event, std::string_view field);

/// Returns the words of a field that lists names: "orders-0 orders-1".
std::set<std::string, std::less<>> names_in(std::string_view text);

}  // namespace assize::checkers
