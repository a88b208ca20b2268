#include "scenarios/plan/format/file_error.h"

#include <fmt/format.h>

#include <algorithm>

namespace assize::scenarios {

namespace {

/// Returns true for "$ cat x", "me@host:~$ cat x", "[me@host ~]# cat x" and "PS C:\> cat x".
bool is_prompt(std::string_view line) {
    const std::size_t end = std::min(
        {line.find("$ "), line.find("% "), line.find("> "), line.find("# "), line.find("\u276f ")});
    const std::string_view before = line.substr(0, end);
    return end != line.npos && before.find_first_of("=\"'") == line.npos &&
           (before.empty() || before.find('@') != line.npos || before.starts_with("PS ") ||
            before.starts_with("bash-"));
}

}  // namespace

std::optional<FileError> likely_cause(std::string_view text, std::string_view path, int line) {
    bool is_first = true;
    for (int number = 1; !text.empty() && (is_first || number <= line); ++number) {
        const std::string_view each = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(each.size() + 1, text.size()));
        if (each.find_first_not_of(" \t-") == each.npos || each.starts_with('#')) continue;
        if (number <= line && each.find("\u00a0") < each.find_first_of("\"'#"))
            return FileError{std::string(path), number, 1,
                             "this line has a non-breaking space; use an ordinary one"};
        const bool is_title = is_first && number <= line && each.find(' ') != each.npos &&
                              each.find_first_of("=:[{\"") == each.npos && each.front() > '-';
        const char* what = each.starts_with("```")                           ? "a fence of Markdown"
                           : (is_first || number == line) && is_prompt(each) ? "a shell prompt"
                           : is_title                                        ? "a title"
                                                                             : nullptr;
        if (what) {
            return FileError{std::string(path), number, 1,
                             fmt::format("this line looks like {}; remove it", what)};
        }
        is_first = false;
    }
    return std::nullopt;
}

std::string to_string(const FileError& error) {
    if (error.path.empty()) return error.message;
    if (error.line == 0) return fmt::format("{}: {}", error.path, error.message);
    return fmt::format("{}:{}:{}: {}", error.path, error.line, error.column, error.message);
}

std::string to_string(const std::vector<FileError>& errors) {
    std::string text;
    for (const FileError& error : errors) text += to_string(error) + "\n";
    return text;
}

}  // namespace assize::scenarios
