#include "scenarios/plan/format/toml_text.h"

#include <fmt/format.h>
#include <toml++/toml.h>

#include <algorithm>

#include "sim/stable_sort.h"

namespace assize::scenarios::format {

namespace {

SourceLocation location_of(const toml::source_region& source) {
    return {.line = static_cast<int>(source.begin.line),
            .column = static_cast<int>(source.begin.column)};
}

Value value_of(const toml::node& node);

Table table_of(const toml::table& from) {
    Table table;
    for (const auto& [key, node] : from) {
        table.entries.push_back(Entry{.key = std::string(key.str()),
                                      .location = location_of(key.source()),
                                      .value = value_of(node)});
    }
    // Restore the file order, because toml++ sorts the entries by name.
    sim::stable_sort(table.entries, {}, &Entry::location);
    return table;
}

Array array_of(const toml::array& from) {
    Array array;
    array.reserve(from.size());
    for (const toml::node& node : from) array.push_back(value_of(node));
    return array;
}

Value value_of(const toml::node& node) {
    Value value{.is = false, .location = location_of(node.source())};
    if (const auto* table = node.as_table()) {
        value.is = table_of(*table);
    } else if (const auto* array = node.as_array()) {
        value.is = array_of(*array);
    } else if (const auto* text = node.as_string()) {
        value.is = text->get();
    } else if (const auto* number = node.as_integer()) {
        value.is = number->get();
    } else if (const auto* fraction = node.as_floating_point()) {
        value.is = Fraction{fmt::format("{}", fraction->get())};
    } else if (const auto* flag = node.as_boolean()) {
        value.is = flag->get();
    } else {
        value.is = Moment{};
    }
    return value;
}

std::string toml_quoted(std::string_view text) {
    std::string quoted = "\"";
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        if (c == '"' || c == '\\') {
            quoted += '\\';
            quoted += c;
        } else if (c == '\n') {
            quoted += "\\n";
        } else if (byte < 0x20 || byte == 0x7F) {
            quoted += fmt::format("\\u{:04X}", byte);
        } else {
            quoted += c;
        }
    }
    return quoted + "\"";
}

std::string key_text(std::string_view key) {
    return is_bare_key(key) ? std::string(key) : toml_quoted(key);
}

std::string inline_text(const Value& value);

struct InlineText {
    std::string operator()(bool flag) const { return flag ? "true" : "false"; }
    std::string operator()(std::int64_t number) const { return std::to_string(number); }
    std::string operator()(const Fraction& fraction) const { return fraction.text; }
    std::string operator()(const std::string& text) const { return toml_quoted(text); }
    std::string operator()(const Moment&) const { return "\"\""; }
    std::string operator()(const Array& array) const {
        // Arrays of arrays are written with one line for each element.
        const bool by_lines = !array.empty() && array.front().array();
        std::string text = "[";
        for (std::size_t i = 0; i < array.size(); ++i) {
            if (by_lines) {
                text += "\n    ";
            } else if (i > 0) {
                text += " ";
            }
            text += inline_text(array[i]);
            if (by_lines || i + 1 < array.size()) text += ",";
        }
        return text + (by_lines ? "\n]" : "]");
    }
    std::string operator()(const Table& table) const {
        std::string text = "{";
        for (const Entry& each : table.entries) {
            text += fmt::format("{} {} = {}", text.size() > 1 ? "," : "", key_text(each.key),
                                inline_text(each.value));
        }
        return text + (table.entries.empty() ? "}" : " }");
    }
};

std::string inline_text(const Value& value) {
    return std::visit(InlineText{}, value.is);
}

bool is_array_of_tables(const Value& value) {
    const Array* array = value.array();
    return array && !array->empty() &&
           std::ranges::all_of(*array, [](const Value& each) { return each.table() != nullptr; });
}

bool holds_only_tables(const Table& table) {
    return std::ranges::all_of(table.entries,
                               [](const Entry& each) { return each.value.table() != nullptr; });
}

std::string lines_of(const Table& table) {
    std::string text;
    for (const Entry& each : table.entries) text += write_line(each) + "\n";
    return text;
}

// The maximum depth of [a.b.c] headers. Deeper tables are written inline.
constexpr int kMaxHeaderDepth = 2;

std::string section(const std::string& name, const Table& table, int depth) {
    std::string lines;
    std::string sections;
    for (const Entry& each : table.entries) {
        const Table* below = each.value.table();
        if (below && depth < kMaxHeaderDepth) {
            sections += section(name + "." + key_text(each.key), *below, depth + 1);
        } else if (below && holds_only_tables(table)) {
            sections += fmt::format("\n[{}.{}]\n{}", name, key_text(each.key), lines_of(*below));
        } else {
            lines += write_line(each) + "\n";
        }
    }
    if (lines.empty() && !sections.empty()) return sections;
    return fmt::format("\n[{}]\n{}{}", name, lines, sections);
}

/// Returns an error if the text is beyond a limit. toml++ limits only brackets. It overflows its
/// stack on a key with thousands of dots, and needs gigabytes for millions of values.
std::optional<FileError> exceeded_limit(std::string_view text, std::string_view path) {
    constexpr int kMaxDepth = 100;
    constexpr int kMaxValues = 2'000'000;
    constexpr std::size_t kMaxQuotedBytes = 1 << 20;  // ParseContext has the exact limit.
    int values = 0;
    std::vector<int> outer{0};  // The depth inside each open bracket.
    int depth = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const char c = text[at];
        const std::size_t start = at;
        if (c == '#') at = std::min(text.find('\n', at), text.size()) - 1;
        if (c == '"' || c == '\'') {
            const std::string quotes(text.substr(at, 3) == std::string(3, c) ? 3 : 1, c);
            at += quotes.size();
            while (at < text.size() && at - start <= kMaxQuotedBytes &&
                   !text.substr(at).starts_with(quotes))
                at += c == '"' && text[at] == '\\' ? 2U : 1U;
            while (quotes.size() > 1 && at + 1 < text.size() && text[at + 1] == c) ++at;
        }
        if (c == '.') ++depth;
        if (c == '[' || c == '{') outer.push_back(++depth);
        if ((c == ']' || c == '}') && outer.size() > 1) outer.pop_back();
        if (c == ',' || c == '\n') {
            depth = outer.back();
            ++values;
        }
        const char* limit = depth > kMaxDepth     ? "100 levels of tables and arrays"
                            : values > kMaxValues ? "2,000,000 lines and values"
                            : c != '#' && at - start > kMaxQuotedBytes ? "16 KiB in a string"
                                                                       : nullptr;
        if (!limit) continue;
        const int line = static_cast<int>(std::ranges::count(text.substr(0, start), '\n')) + 1;
        return FileError{std::string(path), line, 1, fmt::format("expected at most {}", limit)};
    }
    return std::nullopt;
}

}  // namespace

sim::Result<Table, FileError> read_toml(std::string_view text, std::string_view path) {
    if (const auto error = exceeded_limit(text, path)) return sim::Failure(*error);
    // The packaged build of toml++ reports errors only by throwing exceptions.
    try {
        return table_of(toml::parse(text, path));
    } catch (const toml::parse_error& error) {
        const SourceLocation location = location_of(error.source());
        if (const auto cause = likely_cause(text, path, location.line)) return sim::Failure(*cause);
        return sim::Failure(FileError{.path = std::string(path),
                                      .line = location.line,
                                      .column = location.column,
                                      .message = std::string(error.description())});
    }
}

bool is_bare_key(std::string_view key) {
    return !key.empty() && std::ranges::all_of(key, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               c == '_' || c == '-';
    });
}

std::string write_line(const Entry& entry) {
    return fmt::format("{} = {}", key_text(entry.key), inline_text(entry.value));
}

std::string write_toml(const Table& table) {
    std::string text;
    std::string sections;
    for (const Entry& each : table.entries) {
        if (const Table* below = each.value.table()) {
            sections += section(key_text(each.key), *below, 1);
        } else if (is_array_of_tables(each.value)) {
            for (const Value& element : *each.value.array()) {
                sections +=
                    fmt::format("\n[[{}]]\n{}", key_text(each.key), lines_of(*element.table()));
            }
        } else {
            text += write_line(each) + "\n";
        }
    }
    return text + sections;
}

}  // namespace assize::scenarios::format
