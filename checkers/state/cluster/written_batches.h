#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "checkers/state/clients/entries.h"
#include "checkers/state/clients/names.h"
#include "checkers/state/clients/sends.h"
#include "checkers/state/cluster/cluster_history.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers::state {

/// The batches that leaders wrote, and the replicas that still have them. Internal topics, whose
/// names begin with "__", are left out. If a topic is deleted and created again, its partitions get
/// new numbers.
class Logs {
public:
    /// The limit or request for which records are deleted.
    enum class DeletedBy : std::uint8_t {
        kRetentionMs,
        kRetentionBytes,
        kDeleteRecords,
        kTopicDeletion,
    };
    /// A deletion of records: a log start that increased, or the deletion of the topic.
    struct Deletion {
        std::int64_t below;
        sim::EventId event;
        DeletedBy by;

        bool is_by_retention() const {
            return by == DeletedBy::kRetentionMs || by == DeletedBy::kRetentionBytes;
        }
    };
    /// A replica forgot a producer that had been idle for producer.id.expiration.ms.
    struct Expiry {
        std::int64_t producer_id;
        sim::EventId event;
    };
    /// A broker loaded the log of a replica when it started.
    struct Load {
        std::int32_t broker;
        sim::EventId event;
    };
    /// A follower copied the offsets [begin, end) after some replica had compacted them.
    struct LateCopy {
        std::int32_t broker;
        std::int64_t begin;
        std::int64_t end;
        sim::EventId event;
        sim::Instant at;
    };
    /// The log of one replica.
    struct Replica {
        std::vector<std::uint32_t> held = {};  // Of written(): by offset.
        std::vector<std::uint32_t> cut = {};   // What a truncation dropped, from the end on.
        std::size_t committed = 0;             // How many of `held` are known to be committed.
        std::int64_t log_start = 0;
        sim::EventId created = kNoEvent;                // Or begun anew.
        DeletedBy retention = DeletedBy::kRetentionMs;  // That deleted its last segment.
        bool has_led = false;  // True if it became the leader since its log was loaded or created.
    };
    /// A transaction in one partition.
    struct OpenedTransaction {
        std::int64_t first;                // Its first offset there.
        std::uint32_t opened_by;           // Its first batch, in written().
        std::uint32_t marker = kNoNumber;  // The same; none: it is open.
    };
    struct Partition {
        std::map<std::int32_t, Replica> replicas = {};
        std::map<std::int32_t, std::vector<std::uint32_t>> by_epoch = {};  // By offset.
        std::vector<Deletion> deletions = {};      // Each below more than the one before.
        const PartitionShadow* history = nullptr;  // Null until a log has an event.
        std::uint32_t before = kNoNumber;  // The same partition of the topic deleted before.
        std::vector<Expiry> expired = {};
        std::vector<Load> loads = {};  // Restarts and truncations: both rebuild producer states.
        std::uint64_t truncations = 0;
        std::int64_t cleaned_end = 0;  // Below, a replica has compacted its log.
        /// Each value that `cleaned_end` had, and the event that set it.
        std::map<std::int64_t, sim::EventId> cleanings = {};
        std::vector<LateCopy> late_copies = {};
        /// In the log of the last leader, by their first offsets.
        std::vector<OpenedTransaction> transactions = {};
        /// The first offset of those that are open at the end, or the largest number.
        std::int64_t stable_end = std::numeric_limits<std::int64_t>::max();

        std::span<const Leadership> leaderships() const {
            return history ? history->leaderships : std::span<const Leadership>();
        }
        /// Returns the leader of the highest known epoch, if any.
        std::optional<std::int32_t> leader() const;
        /// Returns the log of that leader, or null.
        const Replica* log_of_leader() const;
        /// The first leader after that epoch whose log ended at or before the offset. Null: none.
        const Leadership* election_without(std::int64_t offset, std::int32_t epoch) const;
        /// Returns true if a replica forgot the producer between two events.
        bool has_expired(std::int64_t producer_id, sim::EventId from, sim::EventId to) const;
        /// Returns the deletion of an offset, null if it is not known to be deleted.
        const Deletion* deletion_of(std::int64_t offset) const;
        /// Returns the deletion of its topic, or null.
        const Deletion* topic_deletion() const {
            return deletion_of(std::numeric_limits<std::int64_t>::max() - 1);
        }
        std::int64_t deleted_below() const {
            return deletions.empty() ? 0 : deletions.back().below;
        }
    };

    /// Requires: all outlive this.
    Logs(ClusterHistory& history, Names& partitions, Sends& sends)
        : history_(history), partitions_(partitions), sends_(sends) {}

    /// Handles a fact about a log, unless its topic is internal.
    template <class Fact>
    void on(const Fact& fact, const sim::Event& event) {
        if (Partition* found = partition_of(event, fact.topic_id)) on(fact, *found, event);
    }
    void on(const model::SegmentDeleted& fact, const sim::Event& event);
    void on(const model::HighWatermarkMoved& fact, const sim::Event& event);
    void on(const model::TopicDeleted& fact, const sim::Event& event);
    /// Empties the logs on a disk that is wiped. Its broker may never start again to report that.
    void on(const sim::HostWiped& fact, const sim::Event& event);

    /// After the last event: marks what is in the log of each partition's last leader, and which
    /// marker ends the transaction of each batch.
    void close();
    /// Undoes close(), so that more events can come.
    void reopen();
    /// Stands in for the facts of a partition that no broker gave: all deletions were due and came
    /// before any read, and so did compaction.
    void assume(std::uint32_t number, std::int64_t log_start, std::int64_t stable_end);
    /// The same for the deletion of its topic. It also covers a later topic of that name.
    void assume_deleted(std::uint32_t number, sim::EventId event);

    const std::vector<WrittenBatch>& written() const { return written_; }
    /// Returns true if the leader that wrote `batch` lacked an older one when it was elected.
    bool was_elected_without(const WrittenBatch& batch, const WrittenBatch& older) const;
    /// Requires: close() was called.
    TransactionFate fate_of(const WrittenBatch& batch) const;
    /// By the numbers of the partitions' names; there may be fewer than names.
    const std::vector<Partition>& partitions() const { return all_; }
    /// Returns an empty partition for kNoNumber, and for one whose logs have had no event.
    const Partition& at(std::uint32_t number) const;

    /// Returns true if a replica had compacted its log beyond an offset before an event.
    bool was_cleaned(std::uint32_t partition, std::int64_t offset, sim::EventId before) const;

private:
    void on(const model::LogCreated& fact, Partition& partition, const sim::Event& event);
    void on(const model::LogLoaded& fact, Partition& partition, const sim::Event& event);
    void on(const model::BatchAppended& fact, Partition& partition, const sim::Event& event);
    void on(const model::TxnMarkerAppended& fact, Partition& partition, const sim::Event& event);
    void on(const model::ProducersExpired& fact, Partition& partition, const sim::Event& event);
    void on(const model::LogTruncated& fact, Partition& partition, const sim::Event& event);
    void on(const model::LogTruncationFlushed& fact, Partition& partition, const sim::Event& event);
    void on(const model::LogRestarted& fact, Partition& partition, const sim::Event& event);
    void on(const model::LogStartMoved& fact, Partition& partition, const sim::Event& event);
    void on(const model::LogCleaned& fact, Partition& partition, const sim::Event& event);
    void on(const model::BecameLeader& fact, Partition& partition, const sim::Event& event);
    Partition* partition_of(const sim::Event& event, std::string_view topic_id);
    Partition& partition(std::uint32_t number);
    /// Returns the number for the logs of a partition that has had no event yet.
    std::uint32_t add(const PartitionShadow& added);
    std::uint32_t number_of(const Partition& partition) const {
        return static_cast<std::uint32_t>(&partition - all_.data());
    }
    std::uint32_t write(Partition& partition, const model::BatchAppended& fact,
                        const sim::Event& event);
    std::uint32_t original_of(const Partition& partition, const model::BatchAppended& fact) const;
    void replace_deleted(const Partition& partition, Replica& replica) const;
    void inherit_removed(const Partition& partition, Replica& replica, std::int64_t below) const;
    void cut(Replica& replica, std::int64_t to, sim::EventId event);
    std::optional<std::int32_t> final_replica(const Partition& partition) const;
    void close_transactions(Partition& partition, const Replica& replica);

    ClusterHistory& history_;
    Names& partitions_;
    Sends& sends_;
    static constexpr std::uint32_t kInternal = kNoNumber - 1;

    std::vector<std::uint32_t>
        numbers_;  // By PartitionShadow::number: a partition, kInternal, or kNoNumber.
    std::vector<Partition> all_;
    std::vector<WrittenBatch> written_;
};

}  // namespace assize::checkers::state
