#include "checkers/state/clients/provenance.h"

#include <fmt/format.h>

#include <charconv>
#include <system_error>

namespace assize::checkers::state {

namespace {

constexpr std::size_t kFoldDigits = 16;

template <class Number>
bool read_all(std::string_view text, Number& number, int base) {
    const char* const end = text.data() + text.size();
    const auto read = std::from_chars(text.data(), end, number, base);
    return read.ec == std::errc() && read.ptr == end;
}

}  // namespace

std::optional<Provenance> Provenance::parse(std::string_view text) {
    const std::size_t second = text.rfind('/');
    const std::size_t first = second == 0 ? second : text.rfind('/', second - 1);
    const std::size_t at = text.rfind('@', first);
    if (second == std::string_view::npos || first == std::string_view::npos ||
        at == std::string_view::npos) {
        return std::nullopt;
    }
    Provenance found{.partition = text.substr(0, at), .offset = 0, .count = 0, .fold = 0};
    const std::string_view fold = text.substr(second + 1);
    const bool is_whole = fold.size() == kFoldDigits &&
                          read_all(text.substr(at + 1, first - at - 1), found.offset, 10) &&
                          read_all(text.substr(first + 1, second - first - 1), found.count, 10) &&
                          read_all(fold, found.fold, 16);
    return is_whole ? std::optional(found) : std::nullopt;
}

void Fold::add(std::string_view value) {
    std::uint64_t hash = 0xcbf29ce484222325;
    const auto take = [&hash](char each) {
        hash = (hash ^ static_cast<unsigned char>(each)) * 0x100000001b3;
    };
    if (count_ > 0) {
        for (int shift = 60; shift >= 0; shift -= 4) {
            take("0123456789abcdef"[(value_ >> shift) & 15]);
        }
    }
    for (const char each : value) take(each);
    value_ = hash;
    count_ += 1;
}

std::string in_digits(std::uint32_t count, std::uint64_t fold) {
    return fmt::format("{}/{:016x}", count, fold);
}

}  // namespace assize::checkers::state
