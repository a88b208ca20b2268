#pragma once

#include <cstdint>

#include "sim/enum_names.h"

namespace assize::sim {

/// Error returned by a disk operation.
enum class DiskError : std::uint8_t {
    kNotFound,
    kExists,
    kNotADirectory,
    kIsADirectory,
    kNotEmpty,
    kNoSpace,
    kTooLarge,   // The file would exceed kFileBytesMax.
    kIo,         // The device failed.
    kBadPath,    // Not absolute, not normal, or not allowed for this operation.
    kBadOffset,  // Negative, or outside the file.
    kClosed,     // The handle was closed or moved from.
    kDead,       // The calling process, or the one that opened the file, has ended.
};
ENUM_NAMES(DiskError);

/// Operation that a fault applies to.
enum class DiskOperation : std::uint8_t {
    kOpen,  // Includes creating a file.
    kRead,
    kWrite,  // Append or pwrite.
    kTruncate,
    kSync,
    kList,
    kRename,
    kUnlink,  // For a file or an empty directory.
    kCreateDirectory,
    kSyncDirectory,
};
ENUM_NAMES(DiskOperation);

}  // namespace assize::sim
