#include "scenarios/cli/command_line.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <exception>
#include <sstream>
#include <string>
#include <vector>

#include "scenarios/cli/build_info.h"
#include "scenarios/cli/command.h"
#include "scenarios/cli/output/color.h"
#include "scenarios/cli/output/print_error.h"
#include "scenarios/cli/output/progress.h"
#include "scenarios/cli/output/safe_streams.h"
#include "scenarios/plan/suggest.h"
#include "scenarios/cli/output/print_document.h"

namespace assize::scenarios {

namespace {

bool is_option(const std::string& argument) {
    return argument.starts_with('-');
}

std::vector<std::string> option_names(const CLI::App& parser) {
    std::vector<std::string> names;
    for (const CLI::Option* option : parser.get_options()) {
        for (const std::string& name : option->get_lnames()) names.push_back("--" + name);
    }
    return names;
}

std::vector<std::string> command_names(const CLI::App& line) {
    std::vector<std::string> names;
    for (const CLI::App* command : line.get_subcommands({})) names.push_back(command->get_name());
    return names;
}

std::string unknown_option(const CLI::App& line, const std::string& argument) {
    const std::string name = argument.substr(0, argument.find('='));
    std::vector<std::string> known = option_names(line);
    std::string of_what;
    for (const CLI::App* command : line.get_subcommands()) {
        std::ranges::copy(option_names(*command), std::back_inserter(known));
        of_what = " of " + command->get_name();
    }
    return fmt::format("unknown option '{}'{}{}", name, of_what, did_you_mean(name, known));
}

std::string unknown_argument(const CLI::App& line, const std::string& argument) {
    if (is_option(argument)) return unknown_option(line, argument);
    if (const auto chosen = line.get_subcommands(); !chosen.empty()) {
        return fmt::format("{} takes no argument '{}'", chosen.front()->get_name(), argument);
    }
    if (argument == "test") return "the tests are run by the wrapper: ./assize test";
    if (argument == "package") return "the packages are built by the wrapper: ./assize package";
    return unknown_word("command", argument, command_names(line));
}

ExitCode refuse(const CLI::App& line, const CLI::ParseError& error) {
    const std::vector<std::string> unknown = line.remaining(true);
    if (!unknown.empty())
        return print_error(ExitCode::kUsage, unknown_argument(line, unknown.front()));
    return print_error(ExitCode::kUsage, error.what());
}

ExitCode parse_and_run(int argc, const char* const* argv, const std::vector<AddCommand*>& table) {
    CLI::App line("Assize puts a Kafka on trial, in a deterministic simulation.", "assize");
    CommonOptions common;
    line.add_flag("--json", common.json, "Print only JSON to standard output");
    line.add_option("--color", common.color, "Colours: auto, always, never")->type_name("WHEN");
    line.add_flag("-q,--quiet", common.quiet, "Print only errors");
    line.add_flag("-v,--verbose", common.verbose, "Also print details and timings");
    line.add_option("--summary", common.summary, "Append the result to this file as Markdown")
        ->type_name("FILE");
    line.add_option("--progress", common.progress, "Progress: auto, bar, plain, none")
        ->type_name("HOW");
    line.set_version_flag("--version", version_line());
    line.fallthrough();  // Allows the common options after the command.
    line.require_subcommand(0, 1);

    // The words after "serve ... --" or "hunt ... --" belong to another program.
    const char* const* const end = argv + argc;
    const auto takes_command = [](std::string_view word) {
        return word == "serve" || word == "hunt";
    };
    const auto own_end =
        std::find(std::find_if(argv, end, takes_command), end, std::string_view("--"));
    common.client_command.assign(std::min(own_end + 1, end), end);
    std::vector<Command> commands;
    for (AddCommand* add : table) commands.push_back(add(line, common));

    // "help run" means "run --help". Without the option, an unknown command is reported as such.
    std::vector<const char*> words(argv, own_end);
    if (words.size() > 1 && words[1] == std::string_view("help")) {
        words.erase(words.begin() + 1);
        if (words.size() == 1 || std::ranges::count(command_names(line), words[1]) > 0)
            words.push_back("--help");
    }
    try {
        line.parse(static_cast<int>(words.size()), words.data());
    } catch (const CLI::Success& asked_for_text) {  // --help, --version
        std::ostringstream text;
        line.exit(asked_for_text, text);
        fmt::print("{}", text.str());
        return ExitCode::kHeld;
    } catch (const CLI::ParseError& error) {
        return refuse(line, error);
    }

    const auto chosen =
        std::ranges::find_if(commands, [](const Command& each) { return each.parser->parsed(); });
    if (chosen == commands.end()) {
        return print_error(ExitCode::kUsage, fmt::format("which command? {} (see assize --help)",
                                                         fmt::join(command_names(line), ", ")));
    }
    if (const auto wrong = check_color(common)) return print_error(ExitCode::kUsage, *wrong);
    if (const auto wrong = check_progress(common)) return print_error(ExitCode::kUsage, *wrong);
    set_color_of_stdout(color_for(common));
    return chosen->run();
}

}  // namespace

int run_command_line(int argc, const char* const* argv, const std::vector<AddCommand*>& table) {
    install_safe_streams();
    ExitCode code = ExitCode::kInternal;
    try {
        code = parse_and_run(argc, argv, table);
    } catch (const std::exception& error) {
        code = print_error(ExitCode::kInternal, error.what());
    }
    if (has_summary_failed()) code = ExitCode::kCannotWrite;
    if (has_stdout_failed()) {
        code = print_error(ExitCode::kCannotWrite, "standard output could not be written");
    }
    return static_cast<int>(code);
}

}  // namespace assize::scenarios
