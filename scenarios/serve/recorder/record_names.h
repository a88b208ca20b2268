#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/facts/log.h"
#include "model/types.h"
#include "model/wire/record.h"

namespace assize::scenarios::serve {

/// The parts of a record by which it is recognised.
struct Fingerprint {
    std::uint64_t content = 0;  // Hash of key, value and headers.
    std::int64_t timestamp_ms = 0;
    auto operator<=>(const Fingerprint&) const = default;
};
Fingerprint fingerprint_of(const model::wire::Record& record);

/// Returns the key of a record for facts: itself if it is short and printable, otherwise a hash.
std::optional<std::string> printable_key(const model::wire::Record& record);

/// A batch that a real producer sent.
struct ObservedBatch {
    std::string producer;  // Name of its process.
    model::TopicPartition partition;
    std::vector<std::int64_t> sends = {};  // The number of each record's send.
    std::vector<Fingerprint> records = {};
    std::optional<model::ProducerEpoch> epoch = std::nullopt;  // None: it has no sequence.
    std::uint64_t number = 0;                                  // Among the batches of its producer.
    std::uint32_t attempts = 0;
};

/// The sends to which the records in logs belong. Real records can be equal, so a record is
/// identified by the batch that a leader wrote at its offset, and verified by its content.
class RecordNames {
public:
    /// Returns the last batch with that checksum, or null.
    ObservedBatch* find(const std::string& partition, std::uint32_t crc);
    /// Returns the stored batch, which stays valid.
    ObservedBatch& add(ObservedBatch batch, std::uint32_t crc);
    void on_appended(const std::string& partition, const model::BatchAppended& fact);

    /// Returns the record with the name of its send as value, such as "rdkafka/41". The value is
    /// "unknown" if no leader wrote this content at this offset.
    model::wire::Record labelled(const model::TopicPartition& partition,
                                 const model::wire::Record& record) const;

private:
    struct Copy {
        const ObservedBatch* batch;
        std::uint32_t index;
        std::int32_t leader_epoch;
        std::size_t topic;  // Higher if the topic was deleted and created again.
    };
    struct Partition {
        std::map<std::uint32_t, ObservedBatch*> by_crc;
        std::multimap<std::int64_t, Copy> by_offset;
    };
    const Copy* copy_of(const std::string& partition, const model::wire::Record& record) const;

    std::deque<ObservedBatch> batches_;
    std::map<std::string, Partition> partitions_;
    std::map<std::string, std::size_t> topics_;  // By id: the order of their first appends.
};

}  // namespace assize::scenarios::serve
