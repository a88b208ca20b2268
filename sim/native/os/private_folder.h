#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include "sim/result.h"

namespace assize::os {

/// A temporary folder that only the current user can open. The folder is removed when the last copy
/// of the pointer is destroyed.
using PrivateFolder = std::shared_ptr<const std::filesystem::path>;

/// Creates a private folder in $TMPDIR, or in /tmp if that variable is not set.
/// Fails: The folder cannot be created. The message has the path and the operating system's error.
sim::Result<PrivateFolder, std::string> make_private_folder();

}  // namespace assize::os
