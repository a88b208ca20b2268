#pragma once

#include <set>
#include <string>
#include <string_view>

namespace assize::checkers {

/// Splits an event field that contains names separated by spaces, such as "orders-0 orders-1".
std::set<std::string, std::less<>> names_in(std::string_view text);

}  // namespace assize::checkers
