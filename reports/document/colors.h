#pragma once

#include <string_view>

#include "reports/document/document.h"

namespace assize::reports {

// ANSI escape sequences for colours. kPlain resets the colour.
inline constexpr std::string_view kRed = "\x1b[1;31m";
inline constexpr std::string_view kGreenCode = "\x1b[1;32m";
inline constexpr std::string_view kYellow = "\x1b[1;33m";
inline constexpr std::string_view kBoldCode = "\x1b[1m";
inline constexpr std::string_view kPlain = "\x1b[0m";
inline constexpr std::string_view kColorCodes[] = {kRed, kGreenCode, kYellow, kBoldCode, kPlain};

constexpr std::string_view color_of(Tone tone) {
    switch (tone) {
        case Tone::kGood: return kGreenCode;
        case Tone::kBad: return kRed;
        case Tone::kUnsure: return kYellow;
    }
    return kPlain;
}

}  // namespace assize::reports
