#pragma once

#include <string>
#include <string_view>

#include "reports/document/document.h"

namespace assize::reports {

/// Returns a document as a complete HTML page, which needs no network. `command` is shown in its
/// top bar: "assize hunt".
std::string to_html(const Document& document, std::string_view command);

/// Returns the HTML of a document's result line and sections, for use inside another page.
std::string to_html_sections(const Document& document);

}  // namespace assize::reports
