#pragma once

#include <array>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace assize::scenarios {

/// The content of the records of a producer. Key, value and the values of headers are templates:
/// texts with placeholders. A placeholder is a word of letters and underscores in braces, so the
/// braces of JSON need no escape.
/// Invariant: all placeholders are in kPlaceholders, and {line} occurs only if there are lines.
struct RecordTemplate {
    std::optional<std::string> key = std::nullopt;    // None: that of the send.
    std::optional<std::string> value = std::nullopt;  // None: as without a template.
    std::map<std::string, std::string> headers = {};
    std::vector<std::string> lines = {};  // Used in turn. They are not templates.
    bool operator==(const RecordTemplate&) const = default;
};

/// The index of the record among those of its producer, the name of the producer, and the line.
inline constexpr std::array<std::string_view, 3> kPlaceholders{"{n}", "{producer}", "{line}"};

/// The last header of a record from a template. Such records can be equal, so it has the name of
/// the send.
inline constexpr std::string_view kSendHeader = "assize-send";

/// Returns the words in braces of a text, with their braces, as views into it.
std::vector<std::string_view> placeholders_in(std::string_view text);

/// A record of a producer with a template.
struct TemplatedRecord {
    const RecordTemplate& content;
    std::string_view producer;
    std::size_t index;

    /// Returns a template of `content` with the values of this record.
    std::string expand(std::string_view text) const;
};

/// Returns the approximate size of the largest value. Requires: there is a template for values.
std::size_t largest_value_of(const RecordTemplate& content);

}  // namespace assize::scenarios
