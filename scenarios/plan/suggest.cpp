#include "scenarios/plan/suggest.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>

#include "sim/spelling.h"

namespace assize::scenarios {

std::string did_you_mean(std::string_view word, const std::vector<std::string>& known) {
    const std::vector<std::string_view> words(known.begin(), known.end());
    const auto found = sim::most_similar(word, words, SIZE_MAX);
    if (!found || found->edits > std::max<std::size_t>(1, found->word.size() / 3)) return "";
    return fmt::format(" (did you mean {}?)", found->word);
}

std::string unknown_word(std::string_view kind, std::string_view word,
                         const std::vector<std::string>& known) {
    return fmt::format("unknown {} '{}'{}; the {}s are {}", kind, word, did_you_mean(word, known),
                       kind, fmt::join(known, ", "));
}

}  // namespace assize::scenarios
