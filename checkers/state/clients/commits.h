#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/offsets_topic.h"
#include "checkers/state/clients/entries.h"
#include "checkers/state/clients/names.h"
#include "checkers/state/clients/transactions.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers::state {

/// The offsets that consumer groups committed. The class stores the consumers' requests and
/// responses, and the records that coordinators wrote. An offset in a transaction counts as written
/// when the transaction commits.
class Commits {
public:
    /// The commits of one group for one partition. If a topic is deleted and created again, the old
    /// and the new partition share this object.
    struct OfPartition {
        std::vector<CommitRequest> requests = {};   // In the order in which they began.
        std::vector<CommittedOffset> written = {};  // In the order in which they were written.

        /// Returns the last offset that was written before `event`, or null. Skips an offset if it
        /// was never acknowledged and log truncation removed its record before `event`.
        const CommittedOffset* in_force_at(sim::EventId event) const;
        /// Returns the request that an offset was written for, or null if it is unknown.
        const CommitRequest* request_of(const CommittedOffset& offset) const;
        /// Returns true if the consumer that sent the request to commit `offset` then sent the
        /// request `other`, and did so before the coordinator wrote `offset`.
        bool is_overtaken(const CommittedOffset& offset, const CommitRequest* other) const;
    };

    /// Requires: The arguments must outlive this object.
    Commits(const sim::Trace& trace, Names& partitions, Names& words, Names& groups, Names& readers,
            const Transactions& transactions)
        : trace_(trace),
          partitions_(partitions),
          words_(words),
          groups_(groups),
          readers_(readers),
          transactions_(transactions) {}

    /// A function that returns the epoch of the record at `offset` in a partition such as
    /// "__consumer_offsets-12". It reads the log of the broker that led in `leader_epoch`. It
    /// returns std::nullopt if the epoch is unknown.
    using EpochLookup = std::function<std::optional<std::int32_t>(
        std::string_view partition, std::int32_t leader_epoch, std::int64_t offset)>;
    /// Sets the function that finds the epoch of a record. Without this function, truncated records
    /// are detected only from the log end offsets that coordinators loaded.
    void set_epoch_lookup(EpochLookup lookup) { epoch_in_log_ = std::move(lookup); }

    void on(const model::OffsetCommitBegan& payload, const sim::Event& event);
    void on(const model::OffsetCommitEnded& payload, const sim::Event& event);
    void on(const model::OffsetCommitted& payload, const sim::Event& event);
    void on(const model::CommittedOffsetRemoved& payload, const sim::Event& event);
    void on(const model::TransactionOffsetSent& payload, const sim::Event& event);
    void on(const model::TransactionEnded& payload, const sim::Event& event);
    void on(const model::OffsetPending& payload, const sim::Event& event);
    void on(const model::PendingOffsetsDecided& payload, const sim::Event& event);
    void on(const model::CoordinatorLoaded& payload, const sim::Event& event);
    void on(const model::PartitionChanged& payload, const sim::Event& event);

    /// Returns the commits of a group for a partition, or an empty entry if there are no commits.
    /// Partitions with the same name share one entry.
    const OfPartition& find(std::uint32_t group, std::uint32_t partition) const;
    /// Returns true if a coordinator loaded `log`, such as "__consumer_offsets-12", between the two
    /// events.
    bool has_loaded(const std::string& log, sim::EventId after, sim::EventId before) const;
    /// Calls visit(group, partition, commits) for each entry, ordered by group and partition
    /// number.
    template <class Visit>
    void for_each(Visit visit) const {
        for (const auto& [key, commits] : all_) visit(key.first, key.second, commits);
    }

private:
    /// A request in `all_`.
    struct RequestRef {
        OfPartition* commits;
        std::size_t index;

        CommitRequest& get() const { return commits->requests[index]; }
    };
    /// An offset that waits for the end of its transaction.
    struct Pending {
        OfPartition* commits;
        std::optional<RequestRef> request;
        CommittedOffset offset;
    };
    struct Load {
        std::int32_t coordinator_epoch;
        std::int64_t end;
        sim::EventId event;
    };

    /// Returns true if a coordinator with an epoch above `coordinator_epoch` loaded a log that is
    /// missing the group's record at the log offset `written_at`.
    bool is_truncated(std::string_view group, std::int32_t coordinator_epoch,
                      std::int64_t written_at) const;
    /// Returns true if the record that stores `offset` is missing from the log that contains
    /// `marker`. We conclude this if the log has a record from an earlier epoch at the same
    /// position.
    bool is_displaced(const CommittedOffset& offset,
                      const model::PendingOffsetsDecided& marker) const;
    OfPartition& of(std::string_view group, std::string_view partition);
    std::optional<RequestRef> request_of(OfPartition& commits,
                                         const model::OffsetPending& event) const;

    const sim::Trace& trace_;
    Names& partitions_;
    Names& words_;
    Names& groups_;
    Names& readers_;
    const Transactions& transactions_;
    OffsetsTopic topic_;
    EpochLookup epoch_in_log_;
    std::map<std::string, std::vector<Load>> loads_;  // By partition of __consumer_offsets.
    std::map<std::pair<std::uint32_t, std::uint32_t>, OfPartition> all_;  // By group and partition.
    /// The requests of each transaction whose outcome is not known yet.
    std::map<std::uint32_t, std::vector<RequestRef>> in_transaction_;
    std::map<std::pair<std::uint32_t, std::int64_t>, std::vector<Pending>>
        pending_;  // By group and producer id.
};

}  // namespace assize::checkers::state
