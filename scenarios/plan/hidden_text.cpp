#include "scenarios/plan/hidden_text.h"

#include <re2/re2.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <filesystem>
#include <utility>

#include "model/config/key_text.h"
#include "sim/containers.h"
#include "sim/quoting.h"

namespace assize::scenarios {

namespace {

constexpr std::string_view kHidden = "***";
constexpr std::string_view kDigits = "0123456789";
constexpr std::string_view kLowerCase = "abcdefghijklmnopqrstuvwxyz";
constexpr std::string_view kNameCharacters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-";
/// The characters that end a word of a shell.
constexpr std::string_view kEndsOfWord = " \t\n;&|<>()`";

bool consists_of(std::string_view text, std::string_view characters) {
    return !text.empty() && text.find_first_not_of(characters) == text.npos;
}

std::size_t end_of(std::string_view text, std::size_t found) {
    return std::min(found, text.size());
}

/// Returns the position after the quote that closes the quote at `start`.
std::size_t end_of_quote(std::string_view text, std::size_t start, bool has_escapes) {
    std::size_t at = start + 1;
    while (at < text.size() && text[at] != text[start])
        at += has_escapes && text[at] == '\\' ? 2U : 1U;
    return end_of(text, at + 1);
}

bool is_secret_name(std::string_view name) {
    const std::string lower = model::config::lowered(name);
    const auto has = [&](const char* part) { return lower.contains(part); };
    return (lower.ends_with("key") && lower != "key") || lower.ends_with("pass") ||
           lower.ends_with("auth") || lower.ends_with("pw") || lower.ends_with("pwd") ||
           lower.ends_with("-pin") ||
           std::ranges::any_of(std::array{"passw", "passphrase", "secret", "token", "credential",
                                          "authorization", "bearer", "cookie"},
                               has);
}

/// Keeps the parts of a URL's path that are words, versions or short numbers. The path of a webhook
/// has its token, so all parts after a word such as "hooks" are hidden too.
std::string path_without_secrets(std::string_view path) {
    static const RE2 kPlainPart(R"((v?\d{1,6}|[a-z_.-]{0,20})[.,;:)]*)");
    std::string shown;
    for (bool is_secret = false; !path.empty();) {
        const std::string part(path.substr(1, path.find('/', 1) - 1));
        path.remove_prefix(1 + part.size());
        shown += "/" + (!is_secret && RE2::FullMatch(part, kPlainPart) ? part : "***");
        is_secret |= is_secret_name(part) || part.ends_with("hook") || part.ends_with("hooks");
    }
    return shown;
}

std::string without_url_secrets(std::string text) {
    for (std::size_t at = text.find("://"); at != text.npos; at = text.find("://", at)) {
        at += 3;
        std::string url = text.substr(at, text.find_first_of(" \t\n", at) - at);
        // A list, such as that of a broker's listeners, separates its URLs only by commas.
        static const RE2 kFirstOfList(
            R"(^((?:[^@]*@)??(?:[^:/,@]*|\[[^]]*\])(?::\d+)?(?:/[^,]*)?),[a-zA-Z][\w+.-]*://)");
        if (std::string first; RE2::PartialMatch(url, kFirstOfList, &first)) url = first;
        // A password may contain any character, so all before the last "@" counts as the user,
        // unless a host and a path come before the query that has this "@".
        const std::string host = url.substr(0, url.find('/'));
        const std::size_t port = host.find(':');
        const bool has_host = port == host.npos || consists_of(host.substr(port + 1), kDigits);
        const std::size_t user = url.rfind('@', has_host ? url.find('?') : url.npos);
        url.resize(end_of(url, url.find_first_of("\"'`", user == url.npos ? 0 : user)));
        const std::size_t end = at + url.size();
        if (user != url.npos) url.replace(0, user, kHidden);
        const std::size_t query = end_of(url, url.find_first_of("?#"));
        if (query < url.size()) url.replace(query + 1, url.npos, kHidden);
        // A URL without a host, such as file:///a, names a local file.
        if (const std::size_t path = url.find('/'); path > 0 && path < query)
            url.replace(path, query - path, path_without_secrets(url.substr(path, query - path)));
        text.replace(at, end - at, url);
        at += url.size();
    }
    return text;
}

/// Hides the value in `token=x`, `--password x`, `"secret": "x"`, `PASSWORD 'x'` and `Bearer x`.
std::string without_named_secrets(std::string text) {
    for (std::size_t at = 0; (at = text.find_first_of(kNameCharacters, at)) != text.npos;) {
        const std::size_t end = end_of(text, text.find_first_not_of(kNameCharacters, at));
        const std::string name = text.substr(at, end - at);
        at = end;
        if (!is_secret_name(name) && name != "Basic") continue;
        const std::size_t value = end_of(text, text.find_first_not_of(" =:\"'\\", end));
        const std::string gap = text.substr(end, value - end);
        const bool is_quoted = gap.size() > 1 && (gap.ends_with('\'') || gap.ends_with('"'));
        const bool is_scheme = name == "Bearer" || name == "Basic";
        if (gap.find_first_of("=:") == gap.npos && !is_quoted && !is_scheme && name[0] != '-')
            continue;
        // A variable is no secret, and a command must not be able to hide as a value.
        const std::string ends =
            is_quoted ? std::string("$`\n") + gap.back() : "\"'$" + std::string(kEndsOfWord);
        const std::size_t size = end_of(text, text.find_first_of(ends, value)) - value;
        const std::string found = text.substr(value, size);
        if (gap.empty() || found.empty() || found == "Bearer" || found == "Basic") continue;
        text.replace(value, size, kHidden);
        at = value;
    }
    return text;
}

std::string without_secret_variables(std::string text) {
    constexpr std::size_t kShortestSecret = 8;
    for (const char* const* each = environ; *each; ++each) {
        const std::string_view variable = *each;
        const std::string_view name = variable.substr(0, variable.find('='));
        const std::string_view value = variable.substr(end_of(variable, name.size() + 1));
        if (value.size() < kShortestSecret || value.starts_with('/') || !is_secret_name(name))
            continue;
        for (std::size_t at = 0; (at = text.find(value, at)) != text.npos; at += kHidden.size())
            text.replace(at, value.size(), kHidden);
    }
    return text;
}

/// Returns the end of the literal or the comment that starts at `at`, or `at` if none starts there.
std::size_t end_of_sql_literal(std::string_view sql, std::size_t at) {
    const std::string_view rest = sql.substr(at);
    const char before = at == 0 ? ' ' : sql[at - 1];
    const auto until = [&](std::string_view close) {
        return end_of(sql, end_of(sql, sql.find(close, at + 2)) + close.size());
    };
    if (rest.starts_with('\'')) {
        std::size_t end = at;
        while (end < sql.size() && sql[end] == '\'')
            end = end_of_quote(sql, end, before == 'E' || before == 'e');
        return end;
    }
    if (rest.starts_with("--")) return until("\n");
    if (rest.starts_with("/*")) return until("*/");
    if (before == '$' || before == '_' || std::isalnum(static_cast<unsigned char>(before)))
        return at;
    if (sim::contains(kDigits, rest[0]))
        return end_of(sql, sql.find_first_not_of(kNameCharacters, at));
    const std::size_t tag = rest.find_first_not_of(kNameCharacters, 1);
    const bool has_tag = rest[0] == '$' && tag != rest.npos && rest[tag] == '$';
    return has_tag && !sim::contains(kDigits, rest[1]) ? until(rest.substr(0, tag + 1)) : at;
}

std::string without_sql_literals(std::string_view sql) {
    std::string text;
    for (std::size_t at = 0; at < sql.size();) {
        const std::size_t end = end_of_sql_literal(sql, at);
        text += end == at ? sql.substr(at, 1) : kHidden;
        at = std::max(end, at + 1);
    }
    return text;
}

bool is_sql(std::string_view text) {
    const std::string lower = model::config::lowered(text.substr(0, 10));
    return std::ranges::any_of(std::array{"select ", "insert ", "update ", "delete ", "create ",
                                          "alter ", "drop ", "with ", "truncate "},
                               [&](const char* each) { return lower.starts_with(each); });
}

/// Returns true for a long mixture of letters and digits, which is probably a generated key.
bool looks_generated(std::string_view value) {
    constexpr std::size_t kShortestKey = 20;
    return value.size() >= kShortestKey && consists_of(value, kNameCharacters) &&
           value.find_first_of(kDigits) != value.npos && !value.contains('.');
}

/// `name` is the option or the variable that has this value, or the preceding word.
std::string value_without_secrets(std::string_view name, std::string_view value, TextKind kind) {
    constexpr std::size_t kLongestNumber = 6;
    std::error_code ignored;
    const std::size_t last = value.find('/');
    const bool is_variable =
        value.starts_with('$') &&
        consists_of(value.substr(1, last - 1), "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_{}");
    const bool is_operator =
        value.size() <= 2 && value.find_first_of(kNameCharacters) == value.npos;
    if (is_operator || is_variable || std::filesystem::exists(value, ignored))
        return std::string(value);
    const bool is_login = (name == "-u" || name == "--user") && value.contains(':');
    if (is_secret_name(name) || is_login || looks_generated(value)) return std::string(kHidden);
    const bool is_number = value.size() <= kLongestNumber && consists_of(value, "0123456789.ms") &&
                           sim::contains(kDigits, value[0]);
    if (is_number) return std::string(value);
    if (is_sql(value)) return without_sql_literals(value);
    const bool is_url = value.contains("://") && value.find_first_of(" \n") == value.npos;
    if (name == "-p" || (kind == TextKind::kShell && !is_url)) return std::string(kHidden);
    return without_secrets(value, TextKind::kMessage);
}

/// Each word of `list` has a space before and after it.
bool is_in(std::string_view list, std::string_view word) {
    return !word.empty() && list.contains(" " + std::string(word) + " ");
}

/// Hides the secrets in the words of one command.
class CommandWords {
public:
    explicit CommandWords(TextKind kind) : kind_(kind) {}

    std::string next(std::string_view word) {
        const std::string before = std::exchange(option_, "");
        const std::string_view name = word.substr(0, word.find('='));
        const bool is_option = word.starts_with('-') && !is_secret_name(before);
        if (name != word && !word.ends_with('=') && consists_of(name, kNameCharacters) &&
            (is_option || !is_secret_name(before)))
            return std::string(name) + "=" +
                   value_without_secrets(name, word.substr(name.size() + 1), kind_);
        std::error_code ignored;
        const std::string program = std::exchange(program_, "");
        // A whole command may have been quoted by mistake.
        if (is_first_ && word.contains(' ') && !std::filesystem::exists(word, ignored)) {
            is_first_ = false;
            return std::string(word.substr(0, word.find(' ') + 1)) + std::string(kHidden);
        }
        if (is_first_) {
            // After a word such as "exec", the next word is the program.
            is_first_ =
                is_in(" do elif else env exec if nohup sudo then time until while ! ", word);
            program_ = word.substr(word.rfind('/') + 1);
            return without_secrets(word, TextKind::kMessage);
        }
        if (word == "-m" && program.starts_with("python")) program_ = word;
        const bool has_subcommands =
            is_in(" bundle cargo docker dotnet go gradle gradlew make mvn mvnw npm poetry uv yarn ",
                  program);
        if (program == "-m" || (has_subcommands && consists_of(word, kLowerCase)))
            return std::string(word);
        if (!is_option) return value_without_secrets(before, word, kind_);
        // A short option can be followed by its value without a space, as in -pSECRET.
        const bool is_name = word.starts_with("--") ? consists_of(word, kNameCharacters)
                                                    : word.size() <= kLongestShortOptions;
        if (is_name || is_secret_name(word)) option_ = word;
        if (is_name || (kind_ == TextKind::kMessage && word[1] != 'p'))
            return without_secrets(word, TextKind::kMessage);
        return std::string(word.substr(0, 2)) + std::string(kHidden);
    }

private:
    static constexpr std::size_t kLongestShortOptions = 4;

    TextKind kind_;
    bool is_first_ = true;  // True until the program has been named.
    std::string program_;   // The preceding word, if it is the program.
    std::string option_;    // The preceding word, if it is an option.
};

/// Keeps the text of each word in which nothing is hidden.
std::string script_without_secrets(std::string_view script) {
    std::string text;
    CommandWords command(TextKind::kShell);
    for (std::size_t at = 0; at < script.size();) {
        if (script.substr(at).starts_with("<<")) return text + "<<" + std::string(kHidden);
        if (sim::contains(kEndsOfWord, script[at])) {
            if (sim::contains(std::string_view("\n;&|(`"), script[at]))
                command = CommandWords(TextKind::kShell);
            text += script[at++];
            continue;
        }
        const std::size_t start = at;
        std::string word;
        while (at < script.size() && !sim::contains(kEndsOfWord, script[at])) {
            const bool is_quote = script[at] == '\'' || script[at] == '"';
            const std::size_t end = is_quote ? end_of_quote(script, at, script[at] == '"')
                                             : end_of(script, at + (script[at] == '\\' ? 2 : 1));
            word += is_quote ? script.substr(at + 1, std::max<std::size_t>(end - at, 2) - 2)
                             : script.substr(end - 1, 1);
            at = end;
        }
        const std::string shown = command.next(word);
        const bool needs_quotes = shown.find_first_of(kEndsOfWord) != shown.npos;
        text += shown == word  ? std::string(script.substr(start, at - start))
                : needs_quotes ? sim::for_shell(shown)
                               : shown;
    }
    return text;
}

}  // namespace

std::string without_secrets(std::string_view text, TextKind kind) {
    if (kind == TextKind::kSql) return without_sql_literals(text);
    if (kind == TextKind::kShell) return script_without_secrets(text);
    std::string shown = without_url_secrets(std::string(text));
    if (kind == TextKind::kSetting) return shown;
    return without_secret_variables(without_named_secrets(std::move(shown)));
}

std::string program_of(std::span<const std::string> words) {
    return CommandWords(TextKind::kShell).next(words.front());
}

std::string command_without_secrets(std::span<const std::string> words, TextKind kind) {
    std::string text;
    CommandWords command(kind);
    for (const std::string& each : words)
        text += (text.empty() ? "" : " ") + sim::for_shell(command.next(each));
    return text;
}

}  // namespace assize::scenarios
