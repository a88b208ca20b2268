#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/events/log.h"
#include "model/types.h"
#include "model/wire/record.h"
#include "model/wire/record_batch_view.h"
#include "sim/native/os/scratch_file.h"

namespace assize::scenarios::serve {

/// The parts of a record that are used to recognize it.
struct Fingerprint {
    std::uint64_t content = 0;  // A hash of the key, the value and the headers.
    std::int64_t timestamp_ms = 0;
    auto operator<=>(const Fingerprint&) const = default;
};

Fingerprint fingerprint_of(const model::wire::Record& record);

/// The information that the recorder needs about the records of one batch.
struct SentRecords {
    static constexpr std::int32_t kNullValue = -1;

    std::vector<Fingerprint> fingerprints;
    std::vector<std::int32_t> value_bytes;
    /// The keys in the form in which events show them. Empty if no record has a key.
    std::vector<std::optional<std::string>> keys;
};
/// Returns std::nullopt if the batch is empty or contains an invalid record.
std::optional<SentRecords> sent_records_of(const model::wire::RecordBatchView& batch);

/// The fingerprints of all records that real producers have sent, in the order of sending. They are
/// stored on disk and never removed, because a stale replica or a late response can return a record
/// long after the record was deleted.
class Fingerprints {
public:
    /// Appends the fingerprints, and returns the index of the first one.
    std::uint64_t add(std::span<const Fingerprint> records);
    Fingerprint operator[](std::uint64_t index) const;

private:
    os::ScratchFile file_;
};

/// The send numbers of the records of a batch, as runs of consecutive numbers.
class SendRuns {
public:
    struct Run {
        std::size_t index;  // The position of this range's first record within the batch.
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
    std::string producer;  // The name of the producer's process.
    model::TopicPartition partition;
    std::uint64_t first_record = 0;  // The index of the first record in Fingerprints.
    SendRuns sends = {};
    /// The producer epoch, or std::nullopt if the batch has no sequence number.
    std::optional<model::ProducerEpoch> epoch = std::nullopt;
    std::uint64_t number = 0;  // The position of this batch among the batches of its producer.
    std::uint32_t attempts = 0;
    std::int32_t copy = 0;  // The copy of the application that has first sent the batch.
};

/// Maps each record in a log to the send that wrote it. Different real records can have equal
/// content, so the content alone does not identify the send. Instead, we look up the batch that a
/// leader wrote at the record's offset, and then verify the content.
///
/// Memory use grows by one entry for each batch, and by another entry each time a leader writes the
/// batch.
class RecordNames {
public:
    Fingerprints& fingerprints() { return fingerprints_; }
    /// Returns the latest batch with the checksum `crc`, or null if there is no such batch.
    ObservedBatch* find(const std::string& partition, std::uint32_t crc);
    /// Stores a batch. The returned reference stays valid when more batches are added.
    ObservedBatch& add(ObservedBatch batch, std::uint32_t crc);
    void on_appended(const std::string& partition, const model::BatchAppended& event);
    /// Real nodes do not report their appends. After this call, a batch is located by its
    /// acknowledgement, or else by the first read of one of its records.
    void infer_appends() { infers_appends_ = true; }
    void on_attempt(const ObservedBatch& batch);
    void on_acknowledged(const ObservedBatch& batch, std::int64_t base);

    /// Returns the record with its value replaced by the name of its send, such as "rdkafka/41".
    /// The value is "unknown" if no leader wrote this content at this offset.
    model::wire::Record labelled(const model::TopicPartition& partition,
                                 const model::wire::Record& record) const;
    /// Makes labelled() return a record unchanged if no real producer sent it. This is needed for
    /// the records of simulated producers, whose values already contain the names of their sends.
    void keep_other_records() { keeps_other_records_ = true; }

private:
    /// One append of a batch to a leader's log. The same batch can be appended several times.
    struct Copy {
        const ObservedBatch* batch;
        std::int64_t base;
        std::int32_t leader_epoch;
        /// The generation of the topic. It is higher if the topic was deleted and created again.
        std::size_t topic;
        std::size_t number;  // An append that happened later has a higher number.

        std::int64_t end() const { return base + static_cast<std::int64_t>(batch->sends.size()); }
    };
    struct Partition {
        std::map<std::uint32_t, ObservedBatch*> by_crc;
        /// All appends to this partition, divided into lists. Each list is sorted by offset, and
        /// has no overlaps. A new list starts if an append fits at the end of no existing list, for
        /// example after a log truncation.
        std::vector<std::vector<Copy>> copies;
        /// The attempts to write a batch whose offset is unknown, from the oldest to the newest.
        std::deque<const ObservedBatch*> unlocated;

        const Copy& add(const Copy& copy);
    };
    const Copy* locate(Partition& partition, const Fingerprint& read, std::int64_t offset) const;
    const Copy* copy_of(const std::string& partition, const model::wire::Record& record) const;

    Fingerprints fingerprints_;
    std::size_t copies_ = 0;
    bool infers_appends_ = false;
    bool keeps_other_records_ = false;
    std::deque<ObservedBatch> batches_;
    mutable std::map<std::string, Partition> partitions_;  // A read can locate a batch.
    /// Maps each topic id to a number. Topics are numbered in the order of their first append.
    std::map<std::string, std::size_t> topics_;
};

}  // namespace assize::scenarios::serve
