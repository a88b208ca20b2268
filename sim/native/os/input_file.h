#pragma once

#include <cstdint>
#include <fstream>
#include <string>

#include "sim/result.h"

namespace assize::os {

// These functions read the user's input files. Error messages contain the file name and the
// operating system's error.

/// Opens a file for reading.
/// Fails: The file does not exist, is not readable, or is a directory.
sim::Result<std::ifstream, std::string> open_input(const std::string& path);

/// Checks for a read error. Call this after reading the file.
/// Fails: The file could not be read to its end.
sim::Result<void, std::string> check_all_read(const std::ifstream& file, const std::string& path);

/// Returns the content of a file. Fails: It has more than `max_bytes`, which are whole MiB.
sim::Result<std::string, std::string> read_whole_file(const std::string& path,
                                                      std::size_t max_bytes = SIZE_MAX);

inline constexpr std::size_t kMaxTextBytes = 64U << 20U;

/// Returns the text of a file that a person may have saved (see sim::text_of_file()).
sim::Result<std::string, std::string> read_text_file(const std::string& path,
                                                     std::size_t max_bytes = kMaxTextBytes);

/// Returns the last whole lines of a log, about 1,500 bytes. Returns an empty string if the file
/// cannot be read.
std::string end_of_file(const std::string& path);

}  // namespace assize::os
