#pragma once

#include <string>

#include "scenarios/os/private_folder.h"

namespace assize::scenarios {

/// Starts the program in BROWSER, or else xdg-open, and does not wait for it. It gets a file that
/// redirects to `address`, since other users can read a command line. Returns the file's folder.
/// Fails: with a description.
sim::Result<PrivateFolder, std::string> open_in_browser(const std::string& address);

}  // namespace assize::scenarios
