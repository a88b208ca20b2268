#pragma once

#include <array>

namespace assize::scenarios::format {

/// A consumer setting whose default in Assize's files differs from Kafka's default. In a Plan
/// object, a missing key means Kafka's default, so a plan file always lists the key explicitly.
struct ConsumerDefault {
    const char* key;
    const char* in_file;
    const char* in_kafka;
};

/// With Kafka's default, a consumer would skip the records that were written before it started.
inline constexpr ConsumerDefault kFromEarliest{"auto.offset.reset", "earliest", "latest"};
/// With Kafka's default, a pipeline would process the records of aborted transactions.
inline constexpr ConsumerDefault kOnlyCommitted{"isolation.level", "read_committed",
                                                "read_uncommitted"};

inline constexpr std::array kDefaultsOfConsumers{kFromEarliest};
inline constexpr std::array kDefaultsOfPipelines{kFromEarliest, kOnlyCommitted};

}  // namespace assize::scenarios::format
