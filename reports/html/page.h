#pragma once

#include <span>
#include <string_view>

namespace assize::reports {

// The fixed text of the HTML pages, which assemble.py generates. Each text is split into pieces,
// because compilers limit the length of a string literal.

/// Returns the part of report.html that comes before the run's data.
std::span<const std::string_view> page_before_data();
/// Returns the part of report.html that comes after the run's data.
std::span<const std::string_view> page_after_data();

// These functions return the parts that surround the body of a Document (document_html.h).
std::span<const std::string_view> document_before_data();
std::span<const std::string_view> document_after_data();

// These functions return the two parts of the live page. No data is inserted between them.
std::span<const std::string_view> live_before_data();
std::span<const std::string_view> live_after_data();

}  // namespace assize::reports
