#pragma once

#include <string>
#include <string_view>

namespace assize {

/// Returns the absolute path of a file or folder of the repository, such as "docs/findings/museum".
/// No other test code contains the folder of the clone, so that clones can share its objects.
std::string source_path(std::string_view relative);

}  // namespace assize
