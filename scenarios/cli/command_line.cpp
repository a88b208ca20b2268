#include "scenarios/cli/command_line.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <memory>
#include <new>
#include <sstream>
#include <string>

#include "reports/document/text_wrapper.h"
#include "scenarios/cli/command.h"
#include "scenarios/console/build_info.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/safe_streams.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/plan/suggest.h"
#include "scenarios/run/run_folder.h"
#include "sim/containers.h"

namespace assize::scenarios {

namespace {

constexpr const char* kHowToStart = R"(Examples to start with:
  assize run leader_crash           Run a scenario of the library
  assize list scenarios             See the other scenarios
  assize init                       Write your own scenario
  assize audit server.properties    Find out which faults lose data with your settings

Each command has its own options: assize COMMAND --help)";

constexpr std::pair<const char*, const char*> kAbsentCommands[] = {
    {"test", "the tests are run by the wrapper: ./assize test"},
    {"package", "the packages are built by the wrapper: ./assize package"},
    {"docs", "the manual is built by the wrapper: ./assize docs"},
    {"bench", "the benchmarks are run by the wrapper: ./assize bench"},
};

/// Keeps the help within 100 columns, and lists the commands before the options.
class HelpFormatter final : public CLI::Formatter {
public:
    std::string make_help(const CLI::App* app, std::string name,
                          CLI::AppFormatMode mode) const override {
        std::string text = make_description(app) + make_usage(app, name) + make_positionals(app) +
                           make_subcommands(app, mode) + make_groups(app, mode);
        if (!app->get_footer().empty()) text += "\n" + app->get_footer();
        return text.erase(text.find_last_not_of('\n') + 1) + "\n";
    }
    /// Leaves out the list of the options that this one excludes.
    std::string make_option_opts(const CLI::Option* option) const override {
        const std::string text = Formatter::make_option_opts(option);
        return text.substr(0, text.find(" " + get_label("Excludes")));
    }

    std::string make_option_desc(const CLI::Option* option) const override {
        return wrapped(option->get_description(), "\n");
    }
    std::string make_subcommand(const CLI::App* command) const override {
        const std::string line_break = "\n" + std::string(get_column_width(), ' ');
        return fmt::format("  {:<{}} {}\n", command->get_name(), get_column_width() - 3,
                           wrapped(command->get_description(), line_break));
    }

private:
    std::string wrapped(const std::string& description, const std::string& line_break) const {
        const auto lines = reports::wrapped_lines(description, 100 - get_column_width());
        return fmt::format("{}", fmt::join(lines, line_break));
    }
};

void add_common_options(CLI::App& line, CommonOptions& common) {
    line.add_flag("-v,--verbose", common.verbose, "Also print details and timings");
    line.add_flag("-q,--quiet", common.quiet, "Print only errors");
    line.add_flag("--json", common.json, "Print the result as JSON, for scripts");
    line.add_option("--summary", common.summary,
                    "Also append the result to this file as Markdown, such as $GITHUB_STEP_SUMMARY")
        ->type_name("FILE");
    line.add_option("--color", common.color, "Use colours: auto (default), always or never")
        ->type_name("WHEN");
    line.add_option("--progress", common.progress,
                    "Show progress: auto (default), bar, plain or none")
        ->type_name("HOW");
    line.add_option("--allow-files", permissions().files,
                    "Let input files refer to this file or folder, outside their own folder")
        ->type_name("PATH")
        ->allow_extra_args(false);
    line.add_option("--allow-jars", permissions().jars,
                    "Let scenarios and plans execute the Kafka or the plugins in this folder")
        ->type_name("FOLDER")
        ->allow_extra_args(false);
    line.add_option("--allow-setting", permissions().settings,
                    "Pass this setting to Kafka, although it is unknown or names a class or a file")
        ->type_name("KEY")
        ->allow_extra_args(false);
    line.set_version_flag("--version", version_line(), "Print the version and exit");
    line.fallthrough();  // Allows the common options after the command.
}

void permit_targets_of(const CLI::App& command) {
    for (const std::string key : {"on", "clients"}) {
        const CLI::Option* option = command.get_option_no_throw("--" + key);
        if (option && option->count() > 0) permissions().targets[key] = option->results().back();
    }
}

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
    return sim::collect<std::string>(line.get_subcommands({}), &CLI::App::get_name);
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
        const std::string& name = chosen.front()->get_name();
        return fmt::format("{} takes no argument '{}'{}", name, argument,
                           name == "serve" ? "; write -- before your command" : "");
    }
    for (const auto& [name, message] : kAbsentCommands) {
        if (argument == name) return message;
    }
    return unknown_word("command", argument, command_names(line));
}

ExitCode reject(const CLI::App& line, const CLI::ParseError& error) {
    const std::vector<std::string> unknown = line.remaining(true);
    if (!unknown.empty())
        return print_error(ExitCode::kUsage, unknown_argument(line, unknown.front()));
    return print_error(ExitCode::kUsage, error.what());
}

/// Protects the inputs of a command, and checks its outputs before it starts to work.
std::optional<ExitCode> check_files(const Command& command, const CommonOptions& common) {
    namespace fs = std::filesystem;
    std::vector<std::pair<fs::path, OutputKind>> outputs;
    for (const CLI::App* parser : {&command.line, command.parser}) {
        for (const CLI::Option* option : parser->get_options()) {
            const OutputKind* kind = sim::lookup(command.outputs, option->get_name());
            for (const fs::path path : option->results()) {
                if (kind && !path.empty()) outputs.emplace_back(path, *kind);
                if (kind || !(option->get_positional() || option->get_type_name() == "FILE"))
                    continue;
                for (const fs::path& each : {path, path / kPlanFile, path / "hunt.json"})
                    protect_input(each);
            }
        }
    }
    for (const std::string& each : common.client_command) protect_input(each);
    std::set<fs::path> seen;
    for (const auto& [path, kind] : outputs) {
        if (const auto checked = check_output(path, kind); !checked)
            return print_error(is_input(path) ? ExitCode::kUsage : ExitCode::kCannotWrite,
                               checked.error());
        std::error_code ignored;
        const bool is_stream = fs::is_other(path, ignored);
        if (!seen.insert(fs::weakly_canonical(fs::absolute(path), ignored)).second && !is_stream)
            return print_error(ExitCode::kUsage,
                               path.string() + " is named for two outputs; name another file");
    }
    return std::nullopt;
}

ExitCode parse_and_run(int argc, const char* const* argv, const std::vector<CommandGroup>& table) {
    CLI::App line(
        "Assize simulates a Kafka cluster with faults, and shows what happens to your data.",
        "assize");
    line.formatter(std::make_shared<HelpFormatter>());
    line.get_formatter()->label("SUBCOMMAND", "COMMAND");
    CommonOptions common;
    add_common_options(line, common);
    line.require_subcommand(0, 1);

    // The arguments after "serve ... --" or "hunt ... --" are the command line of another program.
    const char* const* const end = argv + argc;
    const auto takes_command = [](std::string_view word) {
        return word == "serve" || word == "hunt";
    };
    const auto own_end =
        std::find(std::find_if(argv, end, takes_command), end, std::string_view("--"));
    common.client_command.assign(std::min(own_end + 1, end), end);
    std::vector<Command> commands;
    for (const CommandGroup& group : table) {
        for (AddCommand* add : group.commands) {
            commands.push_back({line});
            add(commands.back());
            commands.back().parser->group(group.heading);
        }
    }
    // Set the footer only after all commands have been added. Otherwise the commands would inherit
    // it.
    line.footer(kHowToStart);

    // Treat "help run" as "run --help". If the command is unknown, do not add --help, so that the
    // parser reports the unknown command.
    std::vector<const char*> words(argv, own_end);
    if (words.size() > 1 && words[1] == std::string_view("help")) {
        words.erase(words.begin() + 1);
        if (words.size() == 1 || sim::contains(command_names(line), words[1]))
            words.push_back("--help");
    }
    try {
        line.parse(static_cast<int>(words.size()), words.data());
    } catch (const CLI::Success& asked_for_text) {  // Thrown for --help and --version.
        std::ostringstream text;
        line.exit(asked_for_text, text);
        fmt::print("{}", text.str());
        return ExitCode::kHeld;
    } catch (const CLI::ParseError& error) {
        return reject(line, error);
    }

    const auto chosen =
        std::ranges::find_if(commands, [](const Command& each) { return each.parser->parsed(); });
    if (chosen == commands.end()) {
        return print_error(
            ExitCode::kUsage,
            "a command is missing; try `assize run leader_crash`, or see `assize --help`");
    }
    auto wrong = check_choice("--color", common.color, {"auto", "always", "never"});
    if (!wrong)
        wrong = check_choice("--progress", common.progress, {"auto", "bar", "plain", "none"});
    if (wrong) return print_error(ExitCode::kUsage, *wrong);
    set_color_of_stdout(color_for(common));
    permit_targets_of(*chosen->parser);
    if (const auto rejected = check_files(*chosen, common)) return *rejected;
    return chosen->run(common);
}

}  // namespace

int run_command_line(int argc, const char* const* argv, const std::vector<CommandGroup>& table) {
    install_safe_streams();
    std::set_new_handler([] {
        constexpr std::string_view kMessage = "assize: out of memory\n";
        [[maybe_unused]] const auto written =
            write(STDERR_FILENO, kMessage.data(), kMessage.size());
        std::quick_exit(static_cast<int>(ExitCode::kUnavailable));
    });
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
