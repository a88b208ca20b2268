#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/checker_assert.h"
#include "sim/cached_map.h"
#include "sim/containers.h"

namespace assize::checkers::state {

/// The number that stands for a missing string, send or batch.
inline constexpr std::uint32_t kNoNumber = 0xffffffff;

/// A table that gives each distinct string a number, starting at 0, in order of first use.
class Names {
public:
    std::uint32_t of(std::string_view text) {
        if (const auto* found = sim::lookup(numbers_, text)) return *found;
        const auto number = static_cast<std::uint32_t>(texts_.size());
        texts_.emplace_back(text);
        first_.push_back(number);
        numbers_.emplace(text, number);
        return number;
    }
    /// Gives a known string a new number, which stands for a new object with the same name. From
    /// now on, of() and find() return the new number.
    std::uint32_t renew(std::uint32_t known) {
        const auto number = static_cast<std::uint32_t>(texts_.size());
        std::string text = texts_[known];
        numbers_.insert_or_assign(text, number);
        texts_.push_back(std::move(text));
        first_.push_back(first_[known]);
        has_renewed_ = true;
        return number;
    }
    /// Returns the number that a string had before any call of renew().
    std::uint32_t first_of(std::uint32_t number) const {
        CHECKER_ASSERT(number < first_.size(), "a number has a text");
        return first_[number];
    }
    bool has_renewed() const { return has_renewed_; }
    /// Returns kNoNumber if the text has no number.
    std::uint32_t find(std::string_view text) const {
        return sim::value_or(numbers_, text, kNoNumber);
    }
    const std::string& operator[](std::uint32_t number) const {
        CHECKER_ASSERT(number < texts_.size(), "a number has a text");
        return texts_[number];
    }
    std::uint32_t size() const { return static_cast<std::uint32_t>(texts_.size()); }

private:
    std::vector<std::string> texts_;
    std::vector<std::uint32_t> first_;  // The result of first_of() for each number.
    bool has_renewed_ = false;
    sim::CachedMap<std::string, std::uint32_t> numbers_;
};

}  // namespace assize::checkers::state
