#include "scenarios/console/print_document.h"

#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <string_view>
#include <utility>

#include "reports/json/json_text.h"
#include "scenarios/console/print_error.h"
#include "scenarios/plan/hidden_text.h"
#include "scenarios/run/output.h"

namespace assize::scenarios {
namespace {

bool is_set(const char* variable) {
    const char* value = std::getenv(variable);
    return value && *value != '\0';
}

bool is_dumb_terminal() {
    const char* term = std::getenv("TERM");
    return term && std::string_view(term) == "dumb";
}

/// A document hides all arguments of the user's command. The terminal is for the user, who must be
/// able to paste the command, so it gets back those that do not look like secrets.
std::string with_ordinary_arguments(std::string text, const std::vector<std::string>& command) {
    if (command.empty()) return text;
    const std::string hidden = " -- " + command_without_secrets(command, TextKind::kShell);
    const std::string shown = " -- " + command_without_secrets(command, TextKind::kMessage);
    for (std::size_t at = 0; (at = text.find(hidden, at)) != text.npos; at += shown.size())
        text.replace(at, hidden.size(), shown);
    return text;
}

bool summary_failed = false;
std::size_t bytes_printed_ahead = 0;

}  // namespace

reports::Color color_for(const CommonOptions& common) {
    const bool of_itself = isatty(STDOUT_FILENO) == 1 && !is_set("NO_COLOR") && !is_dumb_terminal();
    const bool wanted = common.color == "always" || (common.color == "auto" && of_itself);
    return wanted ? reports::Color::kYes : reports::Color::kNo;
}

void print_document(const reports::Document& document, const CommonOptions& common) {
    using Level = reports::Document::Level;
    const reports::TextStyle style{.color = color_for(common),
                                   .level = common.verbose ? Level::kDetail : Level::kMain};
    if (!common.json && !common.quiet) {
        const std::string text =
            to_text(document, style).substr(std::exchange(bytes_printed_ahead, 0));
        fmt::print("{}", with_ordinary_arguments(text, common.client_command));
    }
    if (common.summary.empty()) return;
    if (const auto checked = check_output(common.summary, OutputKind::kSummary); !checked) {
        summary_failed = true;
        print_error(ExitCode::kCannotWrite, checked.error());
        return;
    }
    // Append to the file, because earlier commands of a CI step may have written to it.
    std::ofstream file(common.summary, std::ios::app);
    if (file << to_markdown(document) << "\n" << kEndOfSummary << std::endl) return;
    summary_failed = true;
    print_error(ExitCode::kCannotWrite,
                fmt::format("cannot write {}: {}", common.summary, std::strerror(errno)));
}

void print_first_line(const reports::Document& document, const CommonOptions& common) {
    if (common.json || common.quiet) return;
    const std::string text = to_text(document, {.color = color_for(common)});
    bytes_printed_ahead = text.find('\n') + 1;
    fmt::print("{}", text.substr(0, bytes_printed_ahead));
    std::fflush(stdout);
}

bool has_summary_failed() {
    return summary_failed;
}

void print_json(const nlohmann::ordered_json& json) {
    fmt::print("{}", reports::json_text(json, reports::JsonLayout::kDocument));
}

}  // namespace assize::scenarios
