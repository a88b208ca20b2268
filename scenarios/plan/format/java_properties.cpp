#include "scenarios/plan/format/java_properties.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>

#include "model/config/key_definitions.h"
#include "model/config/unsupported.h"
#include "sim/native/os/input_file.h"
#include "sim/numbers.h"
#include "sim/unicode.h"

namespace assize::scenarios {

namespace {

/// The time to read properties is quadratic in their number.
constexpr int kMaxProperties = 10'000;
constexpr int kMaxLines = 100'000;
constexpr std::string_view kBlanks = " \t\f";

/// A line together with its continuation lines. Leading whitespace is removed from each line.
struct LogicalLine {
    std::string text;
    int number;  // The number of the first line.
};

bool ends_with_open_backslash(std::string_view line) {
    const auto last = line.find_last_not_of('\\');
    const std::size_t backslashes = line.size() - (last == std::string_view::npos ? 0 : last + 1);
    return backslashes % 2 == 1;
}

/// Splits a text into logical lines.
class Lines {
public:
    explicit Lines(std::string_view text) : left_(text) {}

    /// Returns the next line that is not a comment, or std::nullopt at the end of the text.
    std::optional<LogicalLine> next() {
        while (!left_.empty()) {
            std::string_view line = next_natural();
            if (line.empty() || line[0] == '#' || line[0] == '!') continue;
            LogicalLine logical{.text = {}, .number = number_};
            while (ends_with_open_backslash(line)) {
                logical.text += line.substr(0, line.size() - 1);
                line = left_.empty() ? std::string_view() : next_natural();
            }
            logical.text += line;
            return logical;
        }
        return std::nullopt;
    }

private:
    std::string_view next_natural() {
        ++number_;
        const std::size_t end = std::min(left_.find_first_of("\r\n"), left_.size());
        std::string_view line = left_.substr(0, end);
        left_.remove_prefix(end);
        if (left_.starts_with("\r\n")) left_.remove_prefix(1);
        if (!left_.empty()) left_.remove_prefix(1);
        return line.substr(std::min(line.find_first_not_of(kBlanks), line.size()));
    }

    std::string_view left_;
    int number_ = 0;
};

/// Reads the four hexadecimal digits of \uXXXX. Returns std::nullopt if they are missing.
std::optional<std::uint32_t> read_unit(std::string_view text) {
    if (text.size() < 4) return std::nullopt;
    return sim::parse_number<std::uint32_t>(text.substr(0, 4), 16);
}

/// Consumes the digits of a \uXXXX escape from `text`, and returns the code point. If the escape
/// starts a surrogate pair, the second escape is consumed as well.
std::optional<std::uint32_t> take_code(std::string_view& text) {
    const auto first = read_unit(text);
    if (!first) return std::nullopt;
    text.remove_prefix(4);
    if (*first < 0xD800 || *first > 0xDBFF || !text.starts_with("\\u")) return first;
    const auto second = read_unit(text.substr(2));
    if (!second || *second < 0xDC00 || *second > 0xDFFF) return first;
    text.remove_prefix(6);
    return 0x10000 + ((*first - 0xD800) << 10) + (*second - 0xDC00);
}

/// Decodes the escape sequences in a key or a value. Returns std::nullopt if \u is not followed by
/// four hexadecimal digits.
std::optional<std::string> unescaped(std::string_view text) {
    std::string plain;
    while (!text.empty()) {
        const char c = text.front();
        text.remove_prefix(1);
        if (c != '\\') {
            sim::append_utf8(plain, static_cast<unsigned char>(c));
            continue;
        }
        if (text.empty()) break;
        const char escaped = text.front();
        text.remove_prefix(1);
        if (escaped == 'u') {
            const auto code = take_code(text);
            if (!code) return std::nullopt;
            sim::append_utf8(plain, *code);
            continue;
        }
        constexpr std::string_view kLetters = "tnrf";
        constexpr std::string_view kMeanings = "\t\n\r\f";
        const auto letter = kLetters.find(escaped);
        const char meant = letter == std::string_view::npos ? escaped : kMeanings[letter];
        sim::append_utf8(plain, static_cast<unsigned char>(meant));
    }
    return plain;
}

/// Splits "key = value" into the key and the value, without decoding escape sequences.
std::pair<std::string_view, std::string_view> split(std::string_view line) {
    std::size_t end = 0;
    while (end < line.size() && line[end] != '=' && line[end] != ':' &&
           kBlanks.find(line[end]) == std::string_view::npos) {
        end += line[end] == '\\' ? 2U : 1U;
    }
    end = std::min(end, line.size());
    const std::string_view key = line.substr(0, end);
    std::string_view value = line.substr(end);
    const auto skip_blanks = [&] {
        value.remove_prefix(std::min(value.find_first_not_of(kBlanks), value.size()));
    };
    skip_blanks();
    if (value.starts_with('=') || value.starts_with(':')) value.remove_prefix(1);
    skip_blanks();
    return {key, value};
}

std::string escaped_for_properties(std::string_view text, std::u16string_view special) {
    std::string escaped;
    for (const char16_t unit : sim::to_utf16(text)) {
        if (unit == '\\' || special.find(unit) != special.npos) escaped += '\\';
        escaped += unit < ' ' || unit > '~' ? fmt::format("\\u{:04x}", int{unit})
                                            : std::string(1, static_cast<char>(unit));
    }
    return escaped;
}

}  // namespace

sim::Result<BrokerFile, FileError> read_properties(std::string_view text, std::string_view path) {
    if (std::ranges::count(text, '\n') > kMaxLines)
        return sim::Failure(
            FileError{std::string(path), 0, 0, "the file has more than 100,000 lines"});
    BrokerFile file{.path = std::string(path)};
    Lines lines(text);
    for (int count = 1; const auto line = lines.next(); ++count) {
        const auto fail = [&](std::string message) {
            return sim::Failure(FileError{.path = fmt::format("{}:{}", path, line->number),
                                          .message = std::move(message)});
        };
        if (count > kMaxProperties) return fail("the file has more than 10,000 properties");
        const auto [raw_key, raw_value] = split(line->text);
        if (raw_key.empty()) return fail("expected key=value, found no key");
        auto key = unescaped(raw_key);
        auto value = unescaped(raw_value);
        if (!key || !value) return fail("\\u is not followed by four hexadecimal digits");
        // If a PEM value has no end marker, the following lines may contain a private key. Stop
        // reading, because error messages about those lines could reveal the key.
        if (value->starts_with("-----BEGIN") && value->find("-----END") == value->npos) {
            return fail("the PEM text has no end; expected a backslash after each of its lines");
        }
        std::erase_if(file.properties, [&](const auto& each) { return each.key == *key; });
        file.properties.push_back(
            {.key = std::move(*key), .value = std::move(*value), .line = line->number});
    }
    return file;
}

sim::Result<BrokerFile, FileError> read_properties_file(const std::string& path) {
    const auto text = os::read_text_file(path);
    if (!text) return sim::Failure(FileError{.message = text.error()});
    auto file = TRY(read_properties(*text, path));
    const auto line = line_of_other_format(*text);
    if (!line) return file;
    return sim::Failure(
        likely_cause(*text, path, *line).value_or(FileError{path, *line, 1, "expected key=value"}));
}

std::string properties_text(const model::config::Settings& settings) {
    std::string text;
    for (const auto& [key, value] : settings) {
        text += escaped_for_properties(key, u" =:#!") + (value.starts_with(' ') ? "=\\" : "=") +
                escaped_for_properties(value, u"") + "\n";
    }
    return text;
}

std::optional<int> line_of_other_format(std::string_view text) {
    using model::config::Scope;
    Lines lines(text);
    while (const auto line = lines.next()) {
        const auto [key, value] = split(line->text);
        const std::string name = unescaped(key).value_or("");
        if (find_key(Scope::kBroker, name) || find_key(Scope::kProducer, name) ||
            find_key(Scope::kConsumer, name) || name.starts_with("spring.")) {
            continue;
        }
        const std::size_t after_key = line->text.find_first_not_of(kBlanks, key.size());
        const char separator = after_key == std::string::npos ? '\0' : line->text[after_key];
        const bool is_phrase = !value.empty() && separator != '=' && separator != ':';
        const bool opens_block = value.empty() ? separator == ':'
                                               : value.starts_with("<<") || value.ends_with('{') ||
                                                     value.ends_with('[') || value.ends_with('(');
        const bool is_prompt = key.find('@') != key.npos && separator == ':';
        if (is_phrase || is_prompt || key.find_first_of("-{}[]<>()$`\"'") == 0 ||
            (opens_block && key.find('.') == key.npos)) {
            return line->number;
        }
    }
    return std::nullopt;
}

std::vector<int> overridden_lines(std::string_view text) {
    std::map<std::string, int> latest;  // The last line on which each key appeared.
    std::vector<int> overridden;
    Lines lines(text);
    while (const auto line = lines.next()) {
        int& number = latest[unescaped(split(line->text).first).value_or("")];
        if (number > 0) overridden.push_back(number);
        number = line->number;
    }
    return overridden;
}

bool may_be_secret(std::string_view key, std::string_view value) {
    const bool has_shape_of_key =
        key.size() <= 100 && (key.find('.') != key.npos || key == "port") &&
        key.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789._-") == key.npos;
    return value.empty() || !has_shape_of_key;
}

sim::Result<BrokerFile, FileError> read_server_properties(std::string_view text,
                                                          std::string_view path) {
    using model::config::Scope;
    const auto reject = [&](int line, std::string_view found) {
        return sim::Failure(FileError{
            .path = fmt::format("{}:{}", path, line),
            .message = fmt::format("expected the key=value lines of a server.properties, found {}; "
                                   "`assize audit FILE` also reads Docker Compose, Strimzi, Helm "
                                   "values and the settings of clients",
                                   found)});
    };
    auto file = read_properties(text, path);
    if (!file || file->properties.empty()) return file;
    if (const auto line = line_of_other_format(text)) {
        const FileError error = reject(*line, "another format").value();
        return sim::Failure(likely_cause(text, path, *line).value_or(error));
    }
    int of_brokers = 0;
    int of_clients = 0;
    for (const auto& [key, value, line] : file->properties) {
        if (find_key(Scope::kBroker, key) || model::config::find_listener_key(key) ||
            model::config::reason_retired(key)) {
            of_brokers += 1;
        } else if (find_key(Scope::kProducer, key) || find_key(Scope::kConsumer, key)) {
            of_clients += 1;
        }
    }
    if (of_brokers > 0 && of_brokers >= of_clients) return file;
    return reject(file->properties.front().line,
                  of_clients > 0 ? "the keys of a client" : "no key of a broker");
}

}  // namespace assize::scenarios
