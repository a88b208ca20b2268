#include "scenarios/audit/read/places.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>
#include <utility>

#include "model/config/words.h"

namespace assize::scenarios::audit {

namespace {

std::string_view line_at(const InputFile& file, int line) {
    if (line < 1 || line > std::ssize(file.lines)) return {};
    return file.lines[static_cast<std::size_t>(line - 1)];
}

std::size_t skip_blanks(std::string_view line, std::size_t from = 0) {
    return std::min(line.find_first_not_of(" \t", from), line.size());
}

/// Returns the column of the node's key. For a list item, returns the column of its dash.
std::size_t indentation_of(const InputFile& file, const Yaml& node) {
    return node.key.empty() ? skip_blanks(line_at(file, node.line))
                            : static_cast<std::size_t>(node.column);
}

int last_line_of(const InputFile& file, const Yaml& node) {
    const std::size_t own = indentation_of(file, node);
    int last = node.line;
    for (int next = last + 1; next <= std::ssize(file.lines); ++next) {
        const std::size_t column = skip_blanks(line_at(file, next));
        const std::string_view rest = line_at(file, next).substr(column);
        if (rest.empty() || rest[0] == '#') continue;
        const bool is_item = !node.key.empty() && (rest == "-" || rest.starts_with("- "));
        if (column < own || (column == own && !is_item && rest[0] != ']' && rest[0] != '}')) break;
        last = next;
    }
    return last;
}

/// Returns the text with all lines but the first indented.
std::string hanging(std::string_view text, std::size_t blanks) {
    std::string result;
    for (const char c : text)
        result += c == '\n' ? "\n" + std::string(blanks, ' ') : std::string{c};
    return result;
}

/// Returns the YAML text to write after the colon of an existing key. The text nests `value` under
/// `keys`. For example, the keys {"a", "b"} give a line "a:", followed by an indented line "b:
/// value".
std::string nested(std::span<const std::string> keys, const std::string& value) {
    if (keys.empty()) return value.starts_with('\n') ? hanging(value, 2) : " " + value;
    if (keys[0] == "|") return " |\n  " + value;
    if (keys[0] == "-") return "\n  - " + hanging(value, 4);
    return hanging("\n" + keys[0] + ":" + nested(keys.subspan(1), value), 2);
}

Place place_over(const InputFile& file, int line, int lines, std::string text) {
    std::string present;
    for (int each = line; each < line + lines; ++each) present += line_at(file, each);
    return {.edit = {Edit::Kind::kReplace, std::move(text), file.path, line, lines},
            .replaced = fingerprint_of(std::move(present))};
}

Place replacing(const InputFile& file, const Yaml& node, const std::string& text) {
    const std::string_view line = line_at(file, node.line);
    std::size_t kept = std::min(static_cast<std::size_t>(node.column), line.size());
    if (!node.key.empty()) {
        kept = std::min(line.find(':', kept + node.key.size()), line.size() - 1) + 1;
        const std::size_t anchor = skip_blanks(line, kept);
        if (line.substr(anchor).starts_with('&')) kept = line.find(' ', anchor);
    }
    const std::string rest = hanging(text, indentation_of(file, node));
    return place_over(
        file, node.line, last_line_of(file, node) - node.line + 1,
        std::string(line.substr(0, kept)) + (node.key.empty() ? rest.substr(1) : rest));
}

}  // namespace

Place place_of(const InputFile& file, const BrokerFile::Property& property) {
    const std::string_view line = line_at(file, property.line);
    std::size_t kept = skip_blanks(line, line.find_first_of("=: \t", skip_blanks(line)));
    if (kept < line.size() && (line[kept] == '=' || line[kept] == ':')) {
        kept = skip_blanks(line, kept + 1);
    }
    int lines = 1;
    for (int last = property.line; last < std::ssize(file.lines); ++last, ++lines) {
        const std::string_view text = line_at(file, last);
        const std::size_t backslashes = text.size() - (text.find_last_not_of('\\') + 1);
        if (backslashes % 2 == 0) break;
    }
    return place_over(file, property.line, lines, std::string(line.substr(0, kept)) + "{value}");
}

std::size_t fingerprint_of(std::string text) {
    std::erase_if(text,
                  [](char c) { return std::string_view(" \t\n\"'").find(c) != std::string::npos; });
    return std::hash<std::string>()(text);
}

Place place_at_end(const InputFile& file, std::string text) {
    return {{Edit::Kind::kInsert, std::move(text), file.path, static_cast<int>(file.lines.size())}};
}

Place manual_place(std::string text, const std::string& path, int line) {
    return {{Edit::Kind::kManual, std::move(text), path, line}};
}

bool is_block_of_text(const InputFile& file, const Yaml& node) {
    const std::string_view line = line_at(file, node.line);
    const std::size_t mark = line.find(node.key.empty() ? '-' : ':');
    return !node.is_in_flow && line.substr(skip_blanks(line, mark + 1)).starts_with('|');
}

Place place_in(const InputFile& file, const Yaml& from, const std::vector<std::string>& keys,
               const std::string& value) {
    const Yaml* node = &from;
    std::span<const std::string> left = keys;
    for (; !left.empty() && (*node)[left[0]].line != 0; left = left.subspan(1)) {
        node = &(*node)[left[0]];
    }
    if (!node->is_in_flow && (left.empty() || node->is_empty())) {
        return replacing(file, *node, nested(left, value));
    }
    const std::string entry = nested(left, value);
    if (!left.empty() && left[0] == "|" && is_block_of_text(file, *node)) {
        const int last = last_line_of(file, *node);
        const std::string blanks(skip_blanks(line_at(file, last)), ' ');
        return {{Edit::Kind::kInsert, blanks + value, file.path, last}};
    }
    // Insert after the last child that is written in this map, and not inherited through a YAML
    // merge key (<<). If all children are inherited, insert into the map that they come from.
    const auto own = std::ranges::find_if(node->children, &Yaml::is_merged);
    const Yaml* sibling = node->children.empty()          ? nullptr
                          : own == node->children.begin() ? &node->children.back()
                                                          : &*std::prev(own);
    if (left.empty() || !sibling || sibling->is_in_flow ||
        (left[0] == "-") != (node->kind == Yaml::Kind::kList) || left[0] == "|") {
        std::string flat = node->key + (node->key.empty() ? "" : ":");
        for (const std::string& line : parts_of(entry, '\n')) flat += " " + line;
        return manual_place(fmt::format("In line {} of {}, set {}", node->line, file.path,
                                        flat.substr(skip_blanks(flat))),
                            file.path, node->line);
    }
    std::vector<std::string> lines;
    for (const std::string_view line :
         model::config::Words(std::string_view(entry).substr(1), '\n')) {
        lines.push_back(std::string(indentation_of(file, *sibling), ' ').append(line.substr(2)));
    }
    return {{Edit::Kind::kInsert, fmt::format("{}", fmt::join(lines, "\n")), file.path,
             last_line_of(file, *sibling)}};
}

}  // namespace assize::scenarios::audit
