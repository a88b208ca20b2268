#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include "sim/result.h"

namespace assize::os {

/// A temporary folder that only the current user can open. The folder is removed when the last copy
/// of the pointer is destroyed.
using PrivateFolder = std::shared_ptr<const std::filesystem::path>;

/// Creates a private folder in `parent`. The default is $TMPDIR, or /tmp if that is not set.
/// Fails: The folder cannot be created. The message has the path and the operating system's error.
sim::Result<PrivateFolder, std::string> make_private_folder(const char* parent = nullptr);

/// Returns the same folder under a short path that only this process can use. The path of a Unix
/// domain socket has at most 107 bytes.
PrivateFolder with_short_path(const PrivateFolder& folder);

}  // namespace assize::os
