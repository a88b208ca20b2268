#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <span>
#include <string>
#include <string_view>

#include "reports/json/json_text.h"

namespace assize::reports {

/// Returns the text as a JSON string. Most text needs no escaping, and bypasses the JSON library.
inline std::string json_string(std::string_view text) {
    const bool plain = std::ranges::all_of(
        text, [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\' && c != '<'; });
    return plain ? fmt::format("\"{}\"", text) : json_text(text);
}

/// A JSON array that is built one value at a time.
class Column {
public:
    void number(std::int64_t value) {
        const fmt::format_int digits(value);
        separate();
        out_.append(digits.data(), digits.data() + digits.size());
    }
    /// Appends the difference between `value` and the previous value. A huge value, such as a
    /// digest, is appended as a string instead, because JavaScript could not add it up exactly.
    void difference(std::int64_t value) {
        constexpr std::int64_t kHuge = std::int64_t{1} << 52;
        if (value >= kHuge || value <= -kHuge) {
            raw(fmt::format("\"{}\"", value));
            return;
        }
        number(value - last_);
        last_ = value;
    }
    void raw(std::string_view json) {
        separate();
        out_.append(json);
    }
    std::string_view json() {
        if (out_.size() == 0) out_.push_back('[');
        out_.push_back(']');
        return {out_.data(), out_.size()};
    }

private:
    void separate() { out_.push_back(out_.size() == 0 ? '[' : ','); }

    fmt::memory_buffer out_;
    std::int64_t last_ = 0;
};

inline std::string array_of(std::span<Column> columns) {
    Column all;
    for (Column& column : columns) all.raw(column.json());
    return std::string(all.json());
}

}  // namespace assize::reports
