#include "checkers/core/offsets_topic.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "sim/unicode.h"

namespace assize::checkers {

std::int32_t hash_of_text(std::string_view text) {
    std::uint32_t hash = 0;
    for (const char16_t unit : sim::to_utf16(text)) hash = hash * 31 + unit;
    return static_cast<std::int32_t>(hash);
}

void OffsetsTopic::on_event(const Events& event) {
    const auto* changed = event.as<model::PartitionChanged>();
    if (!changed || changed->topic != name_) return;
    partitions_ = std::max(partitions_, changed->partition + 1);
}

std::string OffsetsTopic::partition_of(std::string_view group) const {
    if (partitions_ == 0) return "";
    const std::int64_t hash = hash_of_text(group);
    // Match Kafka's Utils.abs(), which returns 0 for INT32_MIN.
    const std::int64_t distance = hash == INT32_MIN ? 0 : std::abs(hash);
    return fmt::format("{}-{}", name_, distance % partitions_);
}

}  // namespace assize::checkers
