#include "sim/spelling.h"

#include <algorithm>
#include <array>

namespace assize::sim {

namespace {

constexpr std::size_t kMaxWordBytes = 200;

// Returns the distance, or any number above `limit` if it is above. Allocates nothing: readers of
// histories call it for each unknown name.
std::size_t edit_distance(std::string_view known, std::string_view word, std::size_t limit) {
    const auto gap = std::max(known.size(), word.size()) - std::min(known.size(), word.size());
    if (gap > limit) return gap;
    std::array<std::array<std::size_t, kMaxWordBytes + 1>, 3> rows;
    for (std::size_t j = 0; j <= word.size(); ++j) rows[0][j] = j;
    for (std::size_t i = 1; i <= known.size(); ++i) {
        auto& row = rows[i % 3];
        const auto& above = rows[(i - 1) % 3];
        std::size_t least = row[0] = i;
        for (std::size_t j = 1; j <= word.size(); ++j) {
            const std::size_t replaced = above[j - 1] + (known[i - 1] == word[j - 1] ? 0 : 1);
            row[j] = std::min({replaced, above[j] + 1, row[j - 1] + 1});
            if (i > 1 && j > 1 && known[i - 1] == word[j - 2] && known[i - 2] == word[j - 1]) {
                row[j] = std::min(row[j], rows[(i - 2) % 3][j - 2] + 1);
            }
            least = std::min(least, row[j]);
        }
        if (least > limit) return least;
    }
    return rows[known.size() % 3][word.size()];
}

}  // namespace

std::optional<SimilarWord> most_similar(std::string_view word,
                                        std::span<const std::string_view> known,
                                        std::size_t max_edits) {
    if (word.size() > kMaxWordBytes) return std::nullopt;
    std::optional<SimilarWord> best;
    for (const std::string_view each : known) {
        const std::size_t edits = edit_distance(each, word, max_edits);
        if (edits > max_edits || (best && edits >= best->edits)) continue;
        best = SimilarWord{.word = each, .edits = edits};
    }
    return best;
}

std::optional<std::string_view> one_edit_from(std::string_view word,
                                              std::span<const std::string_view> known) {
    const auto found = most_similar(word, known, 1);
    if (!found || found->edits == 0 || found->word.size() <= 3) return std::nullopt;
    return found->word;
}

}  // namespace assize::sim
