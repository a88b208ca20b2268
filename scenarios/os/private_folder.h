#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include "sim/result.h"

namespace assize::scenarios {

/// A temporary folder that only its owner can open. It is removed with the last copy.
using PrivateFolder = std::shared_ptr<const std::filesystem::path>;

/// Creates one in TMPDIR, or else in /tmp. Fails: with the path and the error of the system.
sim::Result<PrivateFolder, std::string> make_private_folder();

}  // namespace assize::scenarios
