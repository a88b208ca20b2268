#pragma once

#include <set>
#include <string>
#include <string_view>

namespace assize::checkers {

/// Returns the words of a field that lists names: "orders-0 orders-1".
std::set<std::string, std::less<>> names_in(std::string_view text);

}  // namespace assize::checkers
