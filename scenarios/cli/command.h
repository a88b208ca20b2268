#pragma once

#include <CLI/CLI.hpp>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <type_traits>

#include "scenarios/cli/command_line.h"
#include "scenarios/console/common_options.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/run/output.h"

namespace assize::scenarios {

/// The group of the options that only our own tests need. The help does not show this group.
inline constexpr const char* kHiddenOptions = "";

/// One command of the program, such as `run`. Each file in commands/ defines one command.
struct Command {
    CLI::App& line;              // The parser of the whole command line.
    CLI::App* parser = nullptr;  // The parser of this command, which `line` owns.
    std::function<ExitCode(const CommonOptions&)> run = {};  // Called at most once, after parsing.

    /// The options that name a file to write. Any other argument that names a file is an input.
    std::map<std::string, OutputKind> outputs = {{"--summary", OutputKind::kSummary}};

    /// Sets the name of the command and the function that runs it. Returns the options object that
    /// will be passed to `function`. The object lives as long as the command.
    /// Requires: define() is called before any other method.
    template <class Options>
    auto& define(const char* name, ExitCode (*function)(Options, const CommonOptions&),
                 const char* description) {
        parser = line.add_subcommand(name, description);
        const auto options = std::make_shared<std::remove_cvref_t<Options>>();
        run = [=](const CommonOptions& common) { return function(*options, common); };
        return *options;
    }

    /// Adds an option, or a positional argument if `names` has no dash. The help shows `type`.
    template <class Value>
    CLI::Option* option(const char* names, const char* type, Value& value,
                        const std::string& meaning) {
        return parser->add_option(names, value, meaning)->type_name(type);
    }

    /// Adds a positional argument that must be given.
    template <class Value>
    CLI::Option* required(const char* name, const char* type, Value& value, const char* meaning) {
        return option(name, type, value, meaning)->required();
    }

    /// Adds an option that can be repeated. Each use of the option takes one value.
    CLI::Option* repeatable(const char* names, const char* type, std::vector<std::string>& values,
                            const std::string& meaning) {
        return option(names, type, values, meaning)->allow_extra_args(false);
    }

    CLI::Option* flag(const char* names, bool& value, const char* meaning) {
        return parser->add_flag(names, value, meaning);
    }

    /// Makes `option` exclude all options that were added so far, except those in `allowed`.
    void exclude_others(CLI::Option* option, const std::set<std::string>& allowed) {
        for (CLI::Option* other : parser->get_options()) {
            if (other != option && !other->get_positional() && other != parser->get_help_ptr() &&
                !allowed.contains(other->get_name()))
                option->excludes(other);
        }
    }

    /// Sets the text at the end of the help.
    void footer(const char* text) { parser->footer(std::string(text)); }
};

}  // namespace assize::scenarios
