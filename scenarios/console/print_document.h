#pragma once

#include <nlohmann/json_fwd.hpp>

#include "reports/document/document.h"
#include "scenarios/console/common_options.h"

namespace assize::scenarios {

/// Returns whether standard output should be coloured, according to `--color`. By default, a
/// terminal gets colour unless NO_COLOR is set or TERM is "dumb".
reports::Color color_for(const CommonOptions& common);

/// Prints the result of a command as text, unless --json or --quiet is given. With --summary, also
/// appends the result to the summary file as Markdown. A command must therefore call this function
/// even with --json or --quiet.
void print_document(const reports::Document& document, const CommonOptions& common);

/// Prints the first line of a result ahead of slow work. The next print_document() omits that line.
void print_first_line(const reports::Document& document, const CommonOptions& common);

/// Returns true if writing the --summary file failed. The error has already been printed.
bool has_summary_failed();

/// Prints a JSON document to standard output.
void print_json(const nlohmann::ordered_json& json);

}  // namespace assize::scenarios
