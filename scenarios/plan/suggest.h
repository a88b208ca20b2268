#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace assize::scenarios {

/// Returns " (did you mean X?)", where X is the most similar word in `known`. Returns an empty
/// string if no word is similar. Two words are similar if they differ in one letter, or in at most
/// a third of their letters.
std::string did_you_mean(std::string_view word, const std::vector<std::string>& known);

/// Returns the error message for an unknown word, such as "unknown benchmark 'krenel' (did you mean
/// kernel?); the benchmarks are ...". `kind` must be a noun whose plural is formed by adding "s".
std::string unknown_word(std::string_view kind, std::string_view word,
                         const std::vector<std::string>& known);

}  // namespace assize::scenarios
