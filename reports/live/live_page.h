#pragma once

#include <string>

namespace assize::reports {

/// Returns the live page of `assize serve` (docs/guides/applications.md#injecting-faults-by-hand):
/// one HTML document with its styles and scripts inline. It is the same for all sessions, and reads
/// all its data from `/api`.
std::string live_page();

}  // namespace assize::reports
