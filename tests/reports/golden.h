#pragma once

#include <string_view>

namespace assize::reports {

/// Expects that the file `name`, relative to tests/reports, contains `text`. With ASSIZE_REWRITE=1,
/// the file is written instead. Look at the new file before you commit it.
void expect_golden(std::string_view name, std::string_view text);

}  // namespace assize::reports
