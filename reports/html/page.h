#pragma once

#include <span>
#include <string_view>

namespace assize::reports {

// The fixed parts of report.html, in pieces. Made by assemble.py.

/// Returns the part before the data of the run.
std::span<const std::string_view> page_before_data();
/// Returns the part after it.
std::span<const std::string_view> page_after_data();

// The frame of a Document (document_html.h), whose data are the elements of its body.
std::span<const std::string_view> document_before_data();
std::span<const std::string_view> document_after_data();

// The same of the live page, which has no data between the two.
std::span<const std::string_view> live_before_data();
std::span<const std::string_view> live_after_data();

}  // namespace assize::reports
