#pragma once

#include <array>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace assize::scenarios {

/// A record that is sent byte for byte. Its strings hold the bytes, not base64.
struct BinaryRecord {
    std::optional<std::string> key = std::nullopt;
    std::optional<std::string> value = std::nullopt;  // If unset, the record is a tombstone.
    std::map<std::string, std::string> headers = {};
    bool operator==(const BinaryRecord&) const = default;
};

/// Defines the content of a producer's records. The key, the value and the header values are
/// templates, which are strings with placeholders. A placeholder consists only of letters and
/// underscores in braces, so the braces of JSON need no escaping.
/// Invariant: Every placeholder is in kPlaceholders, and {line} is used only if `lines` is not
/// empty. If there are `binary_records`, all other members are empty.
struct RecordTemplate {
    /// If this is empty, the key from the SendPlan is used.
    std::optional<std::string> key = std::nullopt;
    /// If this is empty, the value is generated as for a producer without a template.
    std::optional<std::string> value = std::nullopt;
    std::map<std::string, std::string> headers = {};
    /// The values for {line}, used in rotation. Placeholders in these lines are not expanded.
    std::vector<std::string> lines = {};
    /// Complete records, used in rotation.
    std::vector<BinaryRecord> binary_records = {};
    bool operator==(const RecordTemplate&) const = default;
};

/// The valid placeholders. {n} is the index of the record within its producer, {producer} is the
/// producer's name, and {line} is an entry of RecordTemplate::lines.
inline constexpr std::array<std::string_view, 3> kPlaceholders{"{n}", "{producer}", "{line}"};

/// The name of a header that Assize adds to each record made from a template. Such records could
/// otherwise be identical. The header always comes last, and its value is the name of the send,
/// such as "producer-1/41".
inline constexpr std::string_view kSendHeader = "assize-send";

/// Returns the placeholders in `text`, including their braces. The results point into `text`.
std::vector<std::string_view> placeholders_in(std::string_view text);

/// One record of a producer that uses a template.
struct TemplatedRecord {
    const RecordTemplate& content;
    std::string_view producer;
    std::size_t index;

    /// Replaces the placeholders in `text`, which is a template from `content`, by this record's
    /// values.
    std::string expand(std::string_view text) const;
    /// Returns this record's entry of `content.binary_records`, or null if there are none.
    const BinaryRecord* binary() const;
};

/// Returns the approximate size of the largest value that the template can produce.
/// Requires: `content` has a `value` or `binary_records`.
std::size_t largest_value_of(const RecordTemplate& content);

}  // namespace assize::scenarios
