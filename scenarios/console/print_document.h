#pragma once

#include "reports/document/document.h"
#include "scenarios/console/common_options.h"

namespace assize::scenarios {

/// Prints the result of a command as text, unless --json or --quiet is given. With --summary, it
/// also appends the result to that file as Markdown. A command therefore calls it in every case.
void print_document(const reports::Document& document, const CommonOptions& common);

/// Returns true if the file of --summary could not be written. The error has been printed.
bool has_summary_failed();

}  // namespace assize::scenarios
