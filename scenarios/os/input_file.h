#pragma once

#include <fstream>
#include <string>

#include "sim/result.h"

namespace assize::scenarios {

// Input files of the user. Errors contain the file name and the error of the system.

/// Fails: if the file does not exist, is not readable, or is a directory.
sim::Result<std::ifstream, std::string> open_input(const std::string& path);

/// Called after reading. Fails: if the file could not be read to its end.
sim::Result<void, std::string> check_all_read(const std::ifstream& file, const std::string& path);

/// Returns the content of a file.
sim::Result<std::string, std::string> read_whole_file(const std::string& path);

}  // namespace assize::scenarios
