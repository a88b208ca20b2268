#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace assize::reports {

class Describer;

/// Expands an EventWords template, replacing its placeholders with the event's fields.
std::string fill(std::string_view words, const Describer& describer, std::size_t index);

}  // namespace assize::reports
