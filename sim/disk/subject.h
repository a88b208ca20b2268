#pragma once

#include <cstdint>
#include <string_view>

#include "sim/disk/cached_file.h"
#include "sim/host.h"
#include "sim/trace.h"

namespace assize::sim {

/// Returns the name of a path in facts: "host:path".
NameId name_of_path(Host& host, std::string_view path);

/// Returns a path as subject of an event, with the maximum range of bytes.
Subject whole_file(Host& host, std::string_view path);

/// A range of bytes of a file, as subject of an event.
struct ByteRange {
    std::int64_t begin;
    std::int64_t end;
};
Subject bytes_of_file(Host& host, CachedFile& file, ByteRange range);

}  // namespace assize::sim
