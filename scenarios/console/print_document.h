#pragma once

#include <nlohmann/json_fwd.hpp>

#include "reports/document/document.h"
#include "scenarios/console/common_options.h"

namespace assize::scenarios {

/// Returns whether to colour standard output, according to `--color`. The default is colour on
/// terminals, unless NO_COLOR is set or TERM is dumb.
reports::Color color_for(const CommonOptions& common);

/// Prints the result of a command as text, unless --json or --quiet is given. With --summary, it
/// also appends the result to that file as Markdown. A command therefore calls it in every case.
void print_document(const reports::Document& document, const CommonOptions& common);

/// Returns true if the file of --summary could not be written. The error has been printed.
bool has_summary_failed();

/// Prints a JSON document to standard output.
void print_json(const nlohmann::ordered_json& json);

}  // namespace assize::scenarios
