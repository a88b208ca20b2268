#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/replication/fetch_types.h"
#include "model/replication/partition.h"
#include "model/replication/partition_watch.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/time.h"

namespace assize::model::replication {

/// The partitions of a fetch, or of a fetch session, in the order in which they are read.
///
/// A partition of a session is idle while Partition::is_idle() holds for it. A fetch skips it, and
/// the partition makes it active again when it changes, also in the middle of a fetch. The results,
/// and the state of the follower, are the same as if each fetch had read it.
/// Requires: one fetch at a time uses the set.
class FetchSet {
public:
    struct Key {
        std::int32_t partition = 0;
        Uuid topic_id = {};      // Zero if the fetch has only the name.
        std::string topic = {};  // Empty if it has only the id.

        auto operator<=>(const Key&) const = default;
    };
    /// The part of an entry that a session keeps from one fetch to the next.
    struct Kept {
        Key key;
        std::size_t rank;  // Partitions are read in this order.
        PartitionFetch fetch = {};
        std::string name = {};  // Of the topic. Empty if this broker does not know its id.
        std::optional<Offset> high_watermark = std::nullopt;  // Of the last response.
        std::optional<Offset> log_start = std::nullopt;       // Of the last response.
    };
    struct Entry final : Kept, IdleWatch {
        Entry(FetchSet& owner, Kept kept) : Kept(std::move(kept)), set(owner) {}
        void on_change() override { set.activate(*this); }

        FetchSet& set;
        /// An error with which this fetch answers the partition without a read.
        wire::ErrorCode rejection = wire::ErrorCode::kNone;
        FetchedPartition found = {.error = wire::ErrorCode::kNone};  // By the last read.
        bool goes_last = false;                                      // See remember().
        std::weak_ptr<Partition> read_from;                          // In the last fetch.
        std::shared_ptr<Partition> replica;                          // The same, during a fetch.
        std::optional<PartitionWatch> watch;                         // While the fetch waits.
    };

    FetchSet() = default;
    /// Copies the kept parts. All entries of the copy are active.
    FetchSet(const FetchSet& other);
    FetchSet& operator=(const FetchSet&) = delete;
    ~FetchSet() { update_followers(); }

    /// Returns the entry of a partition, and makes it active. A new one is read last.
    Entry& put(const Key& key);
    void forget(const Key& key);
    bool empty() const { return entries_.empty(); }
    bool has_idle() const { return active_.size() < entries_.size(); }
    /// Returns the entries that are not idle, by rank. More may be added whenever a fiber waits.
    const std::map<std::size_t, Entry*>& active() const { return active_; }
    void activate_all();

    /// Called when the results were sent: stores them as the last response, and lets entries become
    /// idle. Those with `goes_last` move to the end, so that the others are read first next time.
    void remember();

    // The steps of a fetch, for ReplicaManager.

    void begin_fetch(const FetchParams& params);
    /// Notes that the fetch has passed all idle entries up to that rank.
    void pass(std::size_t rank, sim::WallInstant now);
    /// Makes entries that become active from now on wake `waiting`, as if they had been watched
    /// since `turn`: see Partition::add_watch().
    void begin_wait(WaitingFiber& waiting, std::uint64_t turn);
    /// Makes an entry wake the fiber when it has more than was found. Requires: begin_wait().
    void watch(Entry& entry, std::optional<std::uint64_t> turn = std::nullopt);
    void end_fetch();

private:
    /// The times at which a fetch passed the entries, each up to a rank. They differ if it waited
    /// for the disk.
    using Passes = std::vector<std::pair<std::size_t, sim::WallInstant>>;

    void activate(Entry& entry);
    /// Tells the leader's state of the follower when an idle entry was last fetched.
    void update_follower(const Entry& entry) const;
    void update_followers() const;

    std::map<Key, Entry> entries_;
    std::map<std::size_t, Entry*> active_;
    std::size_t next_rank_ = 0;
    FetchParams params_;  // Of the last fetch, and so of all idle entries.
    Passes passes_;       // Of the last fetch.
    Passes passes_before_;
    bool is_fetching_ = false;
    WaitingFiber* waiting_ = nullptr;
    std::uint64_t waits_since_ = 0;
};

}  // namespace assize::model::replication
