#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "sim/result.h"

// UTF-8 for all libraries. Only unicode.cpp includes utfcpp, and no function throws on bad input.

namespace assize::sim {

/// A character of UTF-8 text. An invalid byte is a character of its own, with its value as code.
struct Utf8Character {
    char32_t code;
    std::size_t bytes;
    bool is_valid;
};

/// Requires: `text` is not empty.
Utf8Character first_character(std::string_view text);

/// Returns true if the bytes are UTF-8, without surrogates and overlong forms.
bool is_utf8(std::string_view bytes);

/// Returns the text of a file without its byte order mark, and with "\n" at the end of each line.
/// Other bytes stay as they are, because each format has its own rule for invalid UTF-8.
/// Fails: The bytes are not text. The message names the cause.
Result<std::string, std::string> text_of_file(std::string_view bytes);

/// Returns false for the second and later bytes of a character.
constexpr bool begins_character(char byte) {
    return (static_cast<unsigned char>(byte) & 0xC0) != 0x80;
}

/// Returns the text with `replacement` in place of each invalid sequence.
std::string replace_invalid_utf8(std::string_view text, char32_t replacement);

/// Half of a surrogate pair becomes three bytes that are not UTF-8.
void append_utf8(std::string& text, char32_t code);

/// Returns the UTF-16 units of the text. Each invalid byte is one unit.
std::u16string to_utf16(std::string_view text);

}  // namespace assize::sim
