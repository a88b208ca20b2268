#pragma once

#include <span>
#include <string_view>

namespace assize::reports {

/// A guarantee: its name and its meaning.
struct PropertyWords {
    std::string_view name;
    std::string_view meaning;
};

/// Returns all guarantees, by name.
std::span<const PropertyWords> all_properties();

/// Returns the meaning of a guarantee; empty if there is none of that name.
std::string_view meaning_of(std::string_view property);

}  // namespace assize::reports
