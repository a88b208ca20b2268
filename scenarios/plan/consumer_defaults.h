#pragma once

#include <array>

namespace assize::scenarios::format {

/// A key of a consumer for which a file has another default than Kafka. A Plan without the key
/// means Kafka's default, so a plan file always has it.
struct ConsumerDefault {
    const char* key;
    const char* in_file;
    const char* in_kafka;
};

/// Kafka's default would skip the records that are written before the consumer starts.
inline constexpr ConsumerDefault kFromEarliest{"auto.offset.reset", "earliest", "latest"};
/// Kafka's default would process the records of aborted transactions.
inline constexpr ConsumerDefault kOnlyCommitted{"isolation.level", "read_committed",
                                                "read_uncommitted"};

inline constexpr std::array kDefaultsOfConsumers{kFromEarliest};
inline constexpr std::array kDefaultsOfPipelines{kFromEarliest, kOnlyCommitted};

}  // namespace assize::scenarios::format
