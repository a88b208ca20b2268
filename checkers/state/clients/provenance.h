#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace assize::checkers::state {

/// Describes the inputs from which a pipeline computed an output record. The pipeline writes this
/// into the record as "<partition>@<offset>/<count>/<fold>". The fold is a hash of all inputs with
/// the same key so far, and it also depends on their order.
struct Provenance {
    std::string_view partition;  // The partition of the input record.
    std::int64_t offset;
    std::uint32_t count;  // The number of inputs in the fold, including the current input.
    std::uint64_t fold;

    /// Returns std::nullopt if the text is not a valid origin.
    static std::optional<Provenance> parse(std::string_view text);
};

/// A running hash of the input records that have the same key.
class Fold {
public:
    /// Adds an input. The new hash is the FNV-1a hash of the previous hash, written as 16
    /// hexadecimal digits, followed by `value`. For the first input, only `value` is hashed.
    void add(std::string_view value);
    std::uint32_t count() const { return count_; }
    std::uint64_t value() const { return value_; }

private:
    std::uint32_t count_ = 0;
    std::uint64_t value_ = 0;
};

/// Formats a count and a fold, for example as "3/00c0ffee00c0ffee".
std::string in_digits(std::uint32_t count, std::uint64_t fold);

}  // namespace assize::checkers::state
