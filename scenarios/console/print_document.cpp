#include "scenarios/console/print_document.h"

#include <fmt/format.h>

#include <cerrno>
#include <cstring>
#include <fstream>

#include "scenarios/console/color.h"
#include "scenarios/console/print_error.h"

namespace assize::scenarios {

namespace {

bool summary_failed = false;

}  // namespace

void print_document(const reports::Document& document, const CommonOptions& common) {
    using Level = reports::Document::Level;
    const reports::TextStyle style{.color = color_for(common),
                                   .level = common.verbose ? Level::kDetail : Level::kMain};
    if (!common.json && !common.quiet) fmt::print("{}", to_text(document, style));
    if (common.summary.empty()) return;
    // The file is appended to, because earlier commands of a CI step may have written to it.
    std::ofstream file(common.summary, std::ios::app);
    if (file << to_markdown(document) << std::endl) return;
    summary_failed = true;
    print_error(ExitCode::kCannotWrite,
                fmt::format("cannot write {}: {}", common.summary, std::strerror(errno)));
}

bool has_summary_failed() {
    return summary_failed;
}

}  // namespace assize::scenarios
