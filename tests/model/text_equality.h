#pragma once

#include <concepts>
#include <cstddef>
#include <ostream>
#include <string_view>

#include "model/events/names.h"
#include "sim/sentence.h"

// Tests compare sentences and names with the texts that they expect. The program cannot do that.

namespace assize::sim {

template <std::same_as<Sentence> Self, class Text>
    requires std::convertible_to<const Text&, std::string_view>
bool operator==(const Self& sentence, const Text& expected) {
    return repeats(sentence, expected);
}

inline void PrintTo(const Sentence& sentence, std::ostream* out) {
    *out << '"' << sentence << '"';
}

}  // namespace assize::sim

namespace assize::model {

template <const auto& kNames, std::size_t kSize>
bool operator==(const ListedName<kNames>& name, const char (&expected)[kSize]) {
    return std::string_view(name) == expected;
}

}  // namespace assize::model
