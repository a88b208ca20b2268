#pragma once

#include <span>
#include <string_view>

namespace assize::reports {

// The fixed parts of report.html, in pieces. Made by assemble.py.

/// Returns the part before the data of the run.
std::span<const std::string_view> page_before_data();
/// Returns the part after it.
std::span<const std::string_view> page_after_data();

// The same of audit.html, whose data are the elements of its body.
std::span<const std::string_view> audit_before_data();
std::span<const std::string_view> audit_after_data();

// The same of hunt.html, whose data are the elements of its body, too.
std::span<const std::string_view> hunt_before_data();
std::span<const std::string_view> hunt_after_data();

// The same of confirm.html, whose data are the elements of its body, too.
std::span<const std::string_view> confirm_before_data();
std::span<const std::string_view> confirm_after_data();

// The same of sweep.html, whose data are sweep.json.
std::span<const std::string_view> sweep_before_data();
std::span<const std::string_view> sweep_after_data();

// The same of the live page, which has no data between the two.
std::span<const std::string_view> live_before_data();
std::span<const std::string_view> live_after_data();

}  // namespace assize::reports
