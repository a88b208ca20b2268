#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace assize::checkers::state {

/// The origin of a result of a pipeline, as the result states it: "orders-0@5/3/<fold>". The fold
/// depends on all inputs of the key up to this one, and on their order.
struct Provenance {
    std::string_view partition;  // Of the input.
    std::int64_t offset;
    std::uint32_t count;  // Of the inputs that were folded, this one included.
    std::uint64_t fold;

    /// Returns none if the text states no origin.
    static std::optional<Provenance> parse(std::string_view text);
};

/// The fold of the inputs of one key.
class Fold {
public:
    /// Takes one more input: FNV-1a over the last fold in 16 hexadecimal digits, if there was an
    /// input before, and the value of this one.
    void add(std::string_view value);
    std::uint32_t count() const { return count_; }
    std::uint64_t value() const { return value_; }

private:
    std::uint32_t count_ = 0;
    std::uint64_t value_ = 0;
};

/// "3/00c0ffee00c0ffee": a count and a fold.
std::string in_digits(std::uint32_t count, std::uint64_t fold);

}  // namespace assize::checkers::state
