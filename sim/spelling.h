#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string_view>

namespace assize::sim {

/// A known word, and the number of letters to insert, delete, replace or swap in order to reach it
/// (optimal string alignment distance).
struct SimilarWord {
    std::string_view word;
    std::size_t edits;
};

/// Returns the first of the known words with the fewest edits from `word`. None if all need more
/// than `max_edits`, or if `word` has more than 200 bytes.
std::optional<SimilarWord> most_similar(std::string_view word,
                                        std::span<const std::string_view> known,
                                        std::size_t max_edits);

/// Returns a known word that is one edit away, and long enough for that to be no accident. For
/// formats that allow unknown words.
std::optional<std::string_view> one_edit_from(std::string_view word,
                                              std::span<const std::string_view> known);

}  // namespace assize::sim
