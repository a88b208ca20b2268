#include "model/coordinator/java_text.h"

#include <cstdlib>
#include <limits>

#include "sim/unicode.h"

namespace assize::model::coordinator {

std::int32_t java_length(std::string_view text) {
    return static_cast<std::int32_t>(sim::to_utf16(text).size());
}

std::int32_t java_hash(std::string_view text) {
    std::uint32_t hash = 0;
    for (const char16_t unit : sim::to_utf16(text)) hash = 31 * hash + unit;
    return static_cast<std::int32_t>(hash);
}

std::int32_t partition_for(std::string_view key, std::int32_t partitions) {
    const std::int32_t hash = java_hash(key);
    return hash == std::numeric_limits<std::int32_t>::min() ? 0 : std::abs(hash) % partitions;
}

}  // namespace assize::model::coordinator
