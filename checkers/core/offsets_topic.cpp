#include "checkers/core/offsets_topic.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdlib>

#include "model/facts.h"

namespace assize::checkers {

namespace {

struct CodePoint {
    std::uint32_t value;
    std::size_t bytes;
};

CodePoint code_point_at(std::string_view text, std::size_t at) {
    const auto lead = static_cast<unsigned char>(text[at]);
    const std::size_t bytes = lead < 0x80 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
    std::uint32_t value = bytes == 1 ? lead : lead & (0x7fu >> bytes);
    for (std::size_t i = 1; i < bytes && at + i < text.size(); ++i) {
        value = (value << 6) | (static_cast<unsigned char>(text[at + i]) & 0x3fu);
    }
    return {value, bytes};
}

}  // namespace

std::int32_t hash_of_text(std::string_view text) {
    std::uint32_t hash = 0;
    const auto add = [&hash](std::uint32_t unit) { hash = hash * 31 + unit; };
    for (std::size_t at = 0; at < text.size();) {
        const CodePoint point = code_point_at(text, at);
        at += point.bytes;
        if (point.value < 0x10000) {
            add(point.value);
        } else {
            add(0xd800 + ((point.value - 0x10000) >> 10));
            add(0xdc00 + ((point.value - 0x10000) & 0x3ff));
        }
    }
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
    const std::int64_t distance = hash == INT32_MIN ? 0 : std::abs(hash);  // As Kafka's Utils.abs.
    return fmt::format("{}-{}", name_, distance % partitions_);
}

}  // namespace assize::checkers
