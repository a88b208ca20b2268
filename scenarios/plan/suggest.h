#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace assize::scenarios {

/// Returns " (did you mean X?)" with the most similar of `known`, or an empty text if none is
/// similar: at most a third of the letters may differ, but always one.
std::string did_you_mean(std::string_view word, const std::vector<std::string>& known);

/// Returns the message for an unknown word: "unknown benchmark 'krenel' (did you mean kernel?); the
/// benchmarks are ...". `kind` is a noun whose plural ends in s.
std::string unknown_word(std::string_view kind, std::string_view word,
                         const std::vector<std::string>& known);

}  // namespace assize::scenarios
