#pragma once

#include <array>
#include <cstddef>
#include <string_view>
#include <utility>

namespace assize::sim::enum_detail {

/// Returns the identifier of an enumerator without its leading "k", or an empty string if no
/// enumerator has this value. Both g++ and clang end the signature with "Enum::kName]".
template <auto kValue>
constexpr auto identifier() {
    const std::string_view signature = __PRETTY_FUNCTION__;
    const std::string_view last = signature.substr(signature.find_last_of(":)") + 1);
    return last.starts_with('k') ? last.substr(1, last.size() - 2) : std::string_view();
}

struct SnakeCase {
    explicit constexpr SnakeCase(std::string_view pascal_case) {
        for (const char letter : pascal_case) {
            const bool is_upper = letter >= 'A' && letter <= 'Z';
            if (is_upper && size > 0) text[size++] = '_';
            text[size++] = is_upper ? static_cast<char>(letter - 'A' + 'a') : letter;
        }
    }
    char text[48] = {};
    std::size_t size = 0;
};

template <class Enum, std::size_t... kValues>
constexpr auto names() {
    if constexpr (identifier<static_cast<Enum>(sizeof...(kValues))>().empty()) {
        return std::array{SnakeCase(identifier<static_cast<Enum>(kValues)>())...};
    } else {
        return names<Enum, kValues..., sizeof...(kValues)>();
    }
}

template <class Enum>
inline constexpr auto kNames = names<Enum>();

template <class Enum>
constexpr std::string_view name_of(Enum value) {
    const auto index = static_cast<std::size_t>(value);
    if (index >= kNames<Enum>.size()) return "?";
    return {kNames<Enum>[index].text, kNames<Enum>[index].size};
}

}  // namespace assize::sim::enum_detail

/// Defines `to_string` for a scoped enum. The name of `kCaughtUp` is "caught_up". These names
/// appear in traces and in JSON files, so renaming an enumerator changes a file format.
/// Requires: the enumerators have the values 0, 1, 2 and so on.
#define ENUM_NAMES(Enum)                                   \
    constexpr std::string_view to_string(Enum value) {     \
        return ::assize::sim::enum_detail::name_of(value); \
    }                                                      \
    static_assert(true)
