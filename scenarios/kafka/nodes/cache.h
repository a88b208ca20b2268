#pragma once

// The cache of downloaded and generated files. The name of a generated folder follows from the
// content of its inputs, so a folder is never out of date, and can be deleted between runs.

#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "sim/result.h"

namespace assize::scenarios::real {

/// Returns $XDG_CACHE_HOME/assize, or ~/.cache/assize. It may not exist yet.
std::filesystem::path cache_folder();

/// A function that fills an empty folder, or returns an error message for the user.
using FolderContent = std::function<sim::Result<void, std::string>(const std::filesystem::path&)>;

/// Creates and fills a folder, unless it already exists. The folder appears only when it is
/// complete. Other processes that need the folder wait for the lock on FOLDER.lock.
/// Fails: `fill` fails, or the folder cannot be written.
sim::Result<void, std::string> make_once(const std::filesystem::path& folder,
                                         const FolderContent& fill);

/// Real files, by their relative paths in a copy.
using NamedFiles = std::map<std::string, std::filesystem::path>;

std::string sha256_in_hex(std::string_view bytes);
/// Returns a hash of the paths, sizes and dates of the files, which changes when one is written.
std::string stamp_of(const NamedFiles& files);
/// Returns the sum that `sha256sum NAME... | sha256sum` prints. The cache remembers it for the
/// stamp of the files, because a JDK takes a second to read.
std::string sum_of(const NamedFiles& files);

/// Copies the files to a folder, and gives them a fixed date. Follows symbolic links.
/// Fails: A file cannot be read or written.
sim::Result<void, std::string> copy_without_dates(const NamedFiles& files,
                                                  const std::filesystem::path& folder);

}  // namespace assize::scenarios::real
