#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <istream>
#include <string>
#include <string_view>

#include "sim/unicode.h"

namespace assize::checkers {

/// A position in a file. Lines and columns start at 1. Columns count characters, not bytes.
struct SourcePosition {
    std::uint32_t line = 1;
    std::uint32_t column = 1;
    bool operator==(const SourcePosition&) const = default;
};

/// The reason why a file cannot be read, and the position of the problem.
struct ReadError {
    SourcePosition place;
    std::string what;
};

/// Reads a file character by character or line by line, and tracks the position of the next
/// character. Only one block of the file is in memory at a time.
class Source {
public:
    static constexpr int kEnd = -1;

    explicit Source(std::istream& stream) : stream_(stream) {}

    /// Returns the next byte without consuming it, or kEnd at the end of the file.
    int peek() {
        if (at_ == size_ && !fill()) return kEnd;
        return static_cast<unsigned char>(block_[at_]);
    }
    int next() {
        const int character = peek();
        if (character == kEnd) return kEnd;
        ++at_;
        if (character == '\n') {
            place_ = {.line = place_.line + 1, .column = 1};
        } else if (sim::begins_character(static_cast<char>(character))) {
            ++place_.column;
        }
        return character;
    }
    SourcePosition place() const { return place_; }

    /// Returns the rest of the current block without consuming it.
    std::string_view ahead();

    /// Reads the rest of the line into `line`. The newline is consumed but not stored. Returns
    /// false at the end of the file. Stops early if the line is longer than `max_size`.
    bool next_line(std::string& line, std::size_t max_size);

private:
    bool fill();

    std::istream& stream_;
    std::array<char, 1 << 16> block_{};
    std::size_t at_ = 0;
    std::size_t size_ = 0;
    SourcePosition place_;
};

}  // namespace assize::checkers
