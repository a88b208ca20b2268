#pragma once

#include <filesystem>
#include <functional>
#include <string>

#include "sim/result.h"

namespace assize::scenarios::real {

/// Returns $XDG_CACHE_HOME/assize, or ~/.cache/assize. It may not exist yet.
std::filesystem::path cache_folder();

/// Fills an empty folder. Fails: with a message for the user.
using FolderContent = std::function<sim::Result<void, std::string>(const std::filesystem::path&)>;

/// Makes a folder unless it exists. It appears only when it is complete. Other processes that want
/// it wait for the lock on FOLDER.lock. Fails: like `fill`, or if the folder cannot be written.
sim::Result<void, std::string> make_once(const std::filesystem::path& folder,
                                         const FolderContent& fill);

}  // namespace assize::scenarios::real
