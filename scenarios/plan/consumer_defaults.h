#pragma once

#include <array>

namespace assize::scenarios::format {

/// A consumer setting whose default in Assize's files differs from its default in Kafka. If a
/// scenario file or a plan file omits the key, the value is `in_file`. If a Plan object omits the
/// key, the value is `in_kafka`. So Assize always writes the key when it saves a Plan to a file.
struct ConsumerDefault {
    const char* key;
    const char* in_file;
    const char* in_kafka;
};

/// With Kafka's default, a consumer would skip the records that were written before it started.
inline constexpr ConsumerDefault kFromEarliest{"auto.offset.reset", "earliest", "latest"};
/// Pipelines use read_committed by default. If they used Kafka's default, they would process the
/// records of aborted transactions.
inline constexpr ConsumerDefault kOnlyCommitted{"isolation.level", "read_committed",
                                                "read_uncommitted"};

inline constexpr std::array kDefaultsOfConsumers{kFromEarliest};
inline constexpr std::array kDefaultsOfPipelines{kFromEarliest, kOnlyCommitted};

}  // namespace assize::scenarios::format
