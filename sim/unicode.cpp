#include "sim/unicode.h"

#include <utf8cpp/utf8.h>

#include <cstdint>
#include <iterator>

namespace assize::sim {

Utf8Character first_character(std::string_view text) {
    const auto lead = static_cast<unsigned char>(text.front());
    if (lead < 0x80) return {.code = lead, .bytes = 1, .is_valid = true};
    constexpr std::size_t kMaxBytes = 4;
    if (utf8::find_invalid(text.substr(0, kMaxBytes)) == 0) {
        return {.code = lead, .bytes = 1, .is_valid = false};
    }
    const char* end = text.data();
    const char32_t code = utf8::unchecked::next(end);
    return {.code = code, .bytes = static_cast<std::size_t>(end - text.data()), .is_valid = true};
}

bool is_utf8(std::string_view bytes) {
    return utf8::is_valid(bytes);
}

Result<std::string, std::string> text_of_file(std::string_view bytes) {
    if (bytes.find('\0') != bytes.npos)
        return Failure(std::string("it is UTF-16 or binary; save it as UTF-8"));
    while (utf8::starts_with_bom(bytes)) bytes.remove_prefix(sizeof utf8::bom);
    std::string text;
    for (std::size_t end = 0; (end = bytes.find('\r')) != bytes.npos;
         bytes.remove_prefix(end + 1)) {
        text += bytes.substr(0, end);
        if (!bytes.substr(end).starts_with("\r\n")) text += '\n';
    }
    return std::move(text) += bytes;
}

std::string replace_invalid_utf8(std::string_view text, char32_t replacement) {
    return utf8::replace_invalid(text, replacement);
}

void append_utf8(std::string& text, char32_t code) {
    utf8::unchecked::append(static_cast<std::uint32_t>(code), std::back_inserter(text));
}

std::u16string to_utf16(std::string_view text) {
    std::u16string units;
    while (!text.empty()) {
        const Utf8Character next = first_character(text);
        if (next.bytes == 1) {
            units += static_cast<char16_t>(next.code);
        } else {
            units += utf8::utf8to16(text.substr(0, next.bytes));
        }
        text.remove_prefix(next.bytes);
    }
    return units;
}

}  // namespace assize::sim
