#pragma once

#include <string>

#include "sim/native/os/private_folder.h"

namespace assize::os {

/// Opens `address` with the program in $BROWSER, or with xdg-open, and does not wait for the
/// program. The address is not put on the command line, where other users could read it. Instead,
/// the program gets a private file that redirects to the address. Returns the folder that contains
/// this file.
/// Fails: The browser cannot be started. The error describes the problem.
sim::Result<PrivateFolder, std::string> open_in_browser(const std::string& address);

}  // namespace assize::os
