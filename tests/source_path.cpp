#include "tests/source_path.h"

namespace assize {

std::string source_path(std::string_view relative) {
    return std::string(ASSIZE_SOURCE_FOLDER "/").append(relative);
}

}  // namespace assize
