#include "model/security/jaas.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "model/config/key_text.h"
#include "sim/containers.h"

namespace assize::model::security {

namespace {

/// Splits a JAAS entry into words, quoted texts and signs, like Java's StreamTokenizer.
class JaasTokens {
public:
    explicit JaasTokens(std::string_view text) : text_(text) {}

    bool take(char sign) {
        if (at_end() || text_[at_] != sign) return false;
        ++at_;
        return true;
    }
    /// Returns none at a sign, at the end, and for a text without its closing quote.
    std::optional<std::string> word() {
        for (const char quote : {'"', '\''}) {
            if (take(quote)) return until(quote);
        }
        const std::size_t begin = at_;
        at_ = std::min(text_.find_first_of(" \t\r\n=;\"'", at_), text_.size());
        if (at_ == begin) return std::nullopt;
        return std::string(text_.substr(begin, at_ - begin));
    }
    /// Skips blanks and comments.
    bool at_end() {
        for (;;) {
            at_ = std::min(text_.find_first_not_of(" \t\r\n", at_), text_.size());
            const std::string_view next = text_.substr(at_, 2);
            if (next != "//" && next != "/*") return at_ == text_.size();
            const std::string_view end = next == "//" ? "\n" : "*/";
            at_ = std::min(text_.find(end, at_ + 2), text_.size()) + end.size();
        }
    }
    auto expected(std::string_view what) const {
        return sim::Failure(fmt::format("expected {} at character {}", what, at_ + 1));
    }

private:
    std::optional<std::string> until(char quote) {
        std::string text;
        while (at_ < text_.size()) {
            const char c = text_[at_++];
            if (c == quote) return text;
            text += c == '\\' && at_ < text_.size() ? text_[at_++] : c;
        }
        return std::nullopt;
    }

    std::string_view text_;
    std::size_t at_ = 0;
};

std::string jaas_quoted(std::string_view text) {
    std::string quoted = "\"";
    for (const char c : text) {
        if (c == '"' || c == '\\') quoted += '\\';
        quoted += c;
    }
    return quoted + '"';
}

std::string jaas_word(std::string_view text) {
    const bool is_word = !text.empty() && text.find_first_of(" \t\r\n=;\"'/") == text.npos;
    return is_word ? std::string(text) : jaas_quoted(text);
}

}  // namespace

sim::Result<Jaas, std::string> Jaas::parse(std::string_view text) {
    JaasTokens tokens(text);
    const auto module = tokens.word();
    if (!module) return tokens.expected("the class of a login module");
    Jaas jaas{.module = *module, .flag = config::lowered(tokens.word().value_or(""))};
    const std::string_view flags[] = {"required", "requisite", "sufficient", "optional"};
    if (!sim::contains(flags, jaas.flag)) return tokens.expected("`required`");
    while (!tokens.take(';')) {
        if (tokens.at_end()) return tokens.expected("the final `;`, or a continued line,");
        const auto name = tokens.word();
        if (!name) return tokens.expected("an option or `;`");
        if (!tokens.take('=')) return tokens.expected("`=`");
        auto value = tokens.word();
        if (!value) return tokens.expected("a value in quotes");
        jaas.options[*name] = std::move(*value);
    }
    if (!tokens.at_end()) return tokens.expected("the end after one login module");
    return jaas;
}

std::string Jaas::text() const {
    std::string all = fmt::format("{} {}", jaas_word(module), flag);
    for (const auto& [name, value] : options) {
        all += fmt::format(" {}={}", jaas_word(name), jaas_quoted(value));
    }
    return all + ';';
}

}  // namespace assize::model::security
