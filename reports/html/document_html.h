#pragma once

#include <string>
#include <string_view>

#include "reports/document/document.h"

namespace assize::reports {

/// Returns the document as a self-contained HTML page. The top bar of the page shows `command`,
/// such as "assize hunt".
std::string to_html(const Document& document, std::string_view command);

/// Returns the HTML of a document's result line and sections, for use inside another page.
std::string to_html_sections(const Document& document);

}  // namespace assize::reports
