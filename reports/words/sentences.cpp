#include "reports/words/sentences.h"

#include <fmt/format.h>

#include <cctype>

#include "reports/trace/timeline.h"

namespace assize::reports {

std::string as_sentence(std::string_view clause) {
    std::string sentence(clause);
    if (sentence.empty()) return sentence;
    const std::string_view first = clause.substr(0, clause.find(' '));
    if (first.find_first_of("-._=/0123456789") == first.npos)
        sentence[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(sentence[0])));
    return sentence.ends_with('.') ? sentence : sentence + ".";
}

bool is_said_in(std::string_view text, std::string_view clause) {
    const std::string capitalised = as_sentence(clause).substr(0, clause.size());
    return text.find(clause) != text.npos || text.find(capitalised) != text.npos;
}

std::string listed(const std::vector<std::string>& names) {
    std::string text;
    for (std::size_t i = 0; i < names.size(); ++i)
        text += (i == 0 ? "" : i + 1 == names.size() ? " and " : ", ") + names[i];
    return text;
}

std::string count_of(std::int64_t number, std::string_view thing) {
    return fmt::format("{} {}{}", grouped(number), thing, number == 1 ? "" : "s");
}

std::string offsets_in_words(std::int64_t begin, std::int64_t end) {
    return end - begin <= 1 ? fmt::format("offset {}", begin)
                            : fmt::format("offsets {} to {}", begin, end - 1);
}

std::optional<std::vector<std::string>> match_pattern(std::string_view pattern,
                                                      std::string_view text) {
    const std::size_t star = pattern.find('*');
    if (star == pattern.npos)
        return pattern == text ? std::optional(std::vector<std::string>()) : std::nullopt;
    if (!text.starts_with(pattern.substr(0, star))) return std::nullopt;
    for (std::size_t end = star; end <= text.size(); ++end) {
        auto rest = match_pattern(pattern.substr(star + 1), text.substr(end));
        if (!rest) continue;
        rest->emplace(rest->begin(), text.substr(star, end - star));
        return rest;
    }
    return std::nullopt;
}

std::string with_matches(std::string_view words, const std::vector<std::string>& matches) {
    std::string text;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const auto which = static_cast<std::size_t>(i + 1 < words.size() ? words[i + 1] - '1' : -1);
        if (words[i] == '$' && which < matches.size()) {
            text += matches[which];
            ++i;
        } else {
            text += words[i];
        }
    }
    return text;
}

}  // namespace assize::reports
