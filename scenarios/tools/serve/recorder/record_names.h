#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/facts/log.h"
#include "model/types.h"
#include "model/wire/record.h"
#include "model/wire/record_batch_view.h"
#include "scenarios/os/scratch_file.h"

namespace assize::scenarios::serve {

/// The parts of a record by which it is recognised.
struct Fingerprint {
    std::uint64_t content = 0;  // Hash of key, value and headers.
    std::int64_t timestamp_ms = 0;
    auto operator<=>(const Fingerprint&) const = default;
};

Fingerprint fingerprint_of(const model::wire::Record& record);

/// The parts of the records of a batch that the recorder needs.
struct SentRecords {
    static constexpr std::int32_t kNullValue = -1;

    std::vector<Fingerprint> fingerprints;
    std::vector<std::int32_t> value_bytes;
    std::vector<std::optional<std::string>> keys;  // As in events. Empty if none has a key.
};
/// Returns none if the batch has no records, or an invalid one.
std::optional<SentRecords> sent_records_of(const model::wire::RecordBatchView& batch);

/// The fingerprints of all records that real producers have sent, in that order. They are on disk,
/// and never dropped: a stale replica or a late response can show a record long after its deletion.
class Fingerprints {
public:
    /// Returns the index of the first.
    std::uint64_t add(std::span<const Fingerprint> records);
    Fingerprint operator[](std::uint64_t index) const;

private:
    ScratchFile file_;
};

/// The send numbers of the records of a batch, as runs of consecutive numbers.
class SendRuns {
public:
    struct Run {
        std::size_t index;  // Of its first record in the batch.
        std::int64_t begin;
        std::int64_t end;
        bool operator==(const Run&) const = default;
    };
    void push_back(std::int64_t number);
    std::int64_t operator[](std::size_t index) const;
    std::size_t size() const { return size_; }
    const std::vector<Run>& runs() const { return runs_; }
    bool operator==(const SendRuns&) const = default;

private:
    std::vector<Run> runs_;
    std::size_t size_ = 0;
};

/// A batch that a real producer sent.
struct ObservedBatch {
    std::string producer;  // Name of its process.
    model::TopicPartition partition;
    std::uint64_t first_record = 0;  // Index in Fingerprints.
    SendRuns sends = {};
    std::optional<model::ProducerEpoch> epoch = std::nullopt;  // None: it has no sequence.
    std::uint64_t number = 0;                                  // Among the batches of its producer.
    std::uint32_t attempts = 0;
};

/// The sends to which the records in logs belong. Real records can be equal, so a record is
/// identified by the batch that a leader wrote at its offset, and verified by its content.
/// Memory: one entry for each batch, and one for each time that a leader wrote it.
class RecordNames {
public:
    Fingerprints& fingerprints() { return fingerprints_; }
    /// Returns the last batch with that checksum, or null.
    ObservedBatch* find(const std::string& partition, std::uint32_t crc);
    /// Returns the stored batch, which stays valid.
    ObservedBatch& add(ObservedBatch batch, std::uint32_t crc);
    void on_appended(const std::string& partition, const model::BatchAppended& fact);

    /// Returns the record with the name of its send as value, such as "rdkafka/41". The value is
    /// "unknown" if no leader wrote this content at this offset.
    model::wire::Record labelled(const model::TopicPartition& partition,
                                 const model::wire::Record& record) const;
    /// Makes labelled() return such a record unchanged: those of simulated producers name their
    /// send.
    void keep_other_records() { keeps_other_records_ = true; }

private:
    /// A batch in the log of a leader.
    struct Copy {
        const ObservedBatch* batch;
        std::int64_t base;
        std::int32_t leader_epoch;
        std::size_t topic;   // Higher if the topic was deleted and created again.
        std::size_t number;  // Higher if it was written later.

        std::int64_t end() const { return base + static_cast<std::int64_t>(batch->sends.size()); }
    };
    struct Partition {
        std::map<std::uint32_t, ObservedBatch*> by_crc;
        /// Each list is in order of offsets, without overlaps. A truncation may begin another.
        std::vector<std::vector<Copy>> copies;
    };
    const Copy* copy_of(const std::string& partition, const model::wire::Record& record) const;

    Fingerprints fingerprints_;
    std::size_t copies_ = 0;
    bool keeps_other_records_ = false;
    std::deque<ObservedBatch> batches_;
    std::map<std::string, Partition> partitions_;
    std::map<std::string, std::size_t> topics_;  // By id: the order of their first appends.
};

/// The names of all topics that ever existed. Newer requests identify topics by id.
class TopicNames {
public:
    void add(const std::string& id, const std::string& name) { names_[id] = name; }

    /// Returns the topic that a message identifies by name or by id. Empty if the id is unknown.
    std::string of(const std::string& name, const model::Uuid& id) const {
        if (id.is_zero()) return name;
        const auto found = names_.find(to_string(id));
        return found == names_.end() ? std::string() : found->second;
    }

private:
    std::map<std::string, std::string> names_;
};

}  // namespace assize::scenarios::serve
