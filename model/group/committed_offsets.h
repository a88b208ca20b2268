#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>

#include "model/coordinator/versions.h"
#include "model/types.h"
#include "model/wire/messages/offset_commit_key.h"
#include "model/wire/messages/offset_commit_value.h"

namespace assize::model::group {

/// An offset that a group has committed, with the offset of its record in __consumer_offsets.
struct CommittedOffset : wire::OffsetCommitValue {
    Offset written_at;
};

/// The committed offsets by group and partition: the replayed records of one partition of
/// __consumer_offsets.
/// Source: Kafka, OffsetMetadataManager.
class CommittedOffsets {
public:
    using Offsets = std::map<TopicPartition, coordinator::Versions<CommittedOffset>>;

    /// Applies the record at `at`. `committed`: see Versions::set().
    void replay(const wire::OffsetCommitKey& key, std::optional<wire::OffsetCommitValue> value,
                Offset at, Offset committed);
    /// Applies an offset of a transaction that the marker at `at` commits. Has no effect if the
    /// current offset has a later record.
    void commit(const std::string& group, const TopicPartition& partition, CommittedOffset offset,
                Offset at, Offset committed);

    /// Returns all offsets of a group, including tombstones. Empty if there are none.
    const Offsets& of(const std::string& group) const;
    const std::map<std::string, Offsets>& by_group() const { return groups_; }
    /// Returns the number of offsets, without tombstones.
    std::size_t count() const;

private:
    std::map<std::string, Offsets> groups_;
};

/// The offsets of open transactions, by producer: the replayed records of one partition of
/// __consumer_offsets. A transaction has at most one offset for each partition.
/// Source: Kafka, OffsetMetadataManager.pendingTransactionalOffsets.
class PendingOffsets {
public:
    using Offsets = std::map<TopicPartition, CommittedOffset>;

    void add(ProducerId producer, const wire::OffsetCommitKey& key, CommittedOffset offset);
    /// Removes the pending offsets of all transactions for a deleted partition of the group.
    void remove(const wire::OffsetCommitKey& key);
    /// Removes and returns the pending offsets of a producer's transaction, by group.
    std::map<std::string, Offsets> take(ProducerId producer);

    bool has(const std::string& group, const TopicPartition& partition) const;
    /// Returns the pending offsets of a group; if several transactions have one, any of them.
    Offsets of(const std::string& group) const;
    /// Returns the groups with pending offsets.
    std::map<std::string, Offsets> by_group() const;

private:
    std::map<ProducerId, std::map<std::string, Offsets>> producers_;
};

}  // namespace assize::model::group
