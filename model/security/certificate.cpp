#include "model/security/certificate.h"

#include <re2/re2.h>

#include <algorithm>
#include <cctype>

namespace assize::model::security {

namespace {

struct MappingRule {
    std::string pattern;
    std::string replacement;
    std::string letter_case;  // "L", "U" or empty.
};

std::optional<std::vector<MappingRule>> mapping_rules_of(std::string_view text) {
    static const RE2 kRule(
        R"(\s*(?:(DEFAULT)|RULE:((?:\\.|[^\\/])*)/((?:\\.|[^\\/])*)/([LU]?))\s*(?:,\s*|$))");
    std::vector<MappingRule> rules;
    for (re2::StringPiece left(text.data(), text.size()); !left.empty();) {
        MappingRule rule;
        std::string is_default;
        if (!RE2::Consume(&left, kRule, &is_default, &rule.pattern, &rule.replacement,
                          &rule.letter_case)) {
            return std::nullopt;
        }
        if (!is_default.empty()) rule = {"(.*)", "$1", ""};
        if (!RE2(rule.pattern, RE2::Quiet).ok()) return std::nullopt;
        rules.push_back(std::move(rule));
    }
    return rules;
}

// Returns the replacement with its groups, in Java's syntax: `$1` is a group, `\` quotes.
std::string expanded(std::string_view replacement, const std::vector<re2::StringPiece>& groups) {
    std::string name;
    for (std::size_t i = 0; i < replacement.size(); ++i) {
        const char next = i + 1 < replacement.size() ? replacement[i + 1] : '\0';
        const auto group = static_cast<std::size_t>(next - '0');
        if (replacement[i] == '$' && group < std::min<std::size_t>(groups.size(), 10)) {
            name += std::string(groups[group]);
            i += 1;
        } else {
            if (replacement[i] == '\\' && next != '\0') i += 1;
            name += replacement[i];
        }
    }
    return name;
}

}  // namespace

bool are_mapping_rules(std::string_view rules) {
    return mapping_rules_of(rules).has_value();
}

std::optional<Principal> principal_of(const std::string& subject, std::string_view rules) {
    if (rules == "DEFAULT") return Principal{subject};
    for (const MappingRule& rule : mapping_rules_of(rules).value_or(std::vector<MappingRule>())) {
        const RE2 pattern(rule.pattern, RE2::Quiet);
        const int count = pattern.NumberOfCapturingGroups() + 1;
        std::vector<re2::StringPiece> groups(static_cast<std::size_t>(count));
        if (!pattern.Match(subject, 0, subject.size(), RE2::ANCHOR_BOTH, groups.data(), count)) {
            continue;
        }
        std::string name = expanded(rule.replacement, groups);
        for (char& letter : name) {
            const auto code = static_cast<unsigned char>(letter);
            if (rule.letter_case == "L") letter = static_cast<char>(std::tolower(code));
            if (rule.letter_case == "U") letter = static_cast<char>(std::toupper(code));
        }
        return Principal{std::move(name)};
    }
    return std::nullopt;
}

}  // namespace assize::model::security
