#pragma once

#include <boost/intrusive/list.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "model/types.h"
#include "sim/fiber.h"
#include "sim/non_copyable.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

namespace assize::model::replication {

class WaitingFiber;

/// Registers a waiting fiber with one partition. It is in a list of the partition until either of
/// them is destroyed.
class PartitionWatch : public boost::intrusive::list_base_hook<
                           boost::intrusive::link_mode<boost::intrusive::auto_unlink>> {
public:
    PartitionWatch(WaitingFiber& owner, std::size_t index) : owner_(&owner), index_(index) {}

    /// The fiber waits for records beyond this offset.
    Offset beyond() const { return beyond_; }
    /// The watches of a partition are woken in this order.
    std::uint64_t turn() const { return turn_; }
    void set(Offset beyond, std::uint64_t turn) {
        beyond_ = beyond;
        turn_ = turn;
    }
    /// Leaves the list and wakes the fiber, which gets the index of this watch.
    void wake();

private:
    WaitingFiber* owner_;
    std::size_t index_;
    Offset beyond_ = Offset(0);
    std::uint64_t turn_ = 0;
};

using PartitionWatchList =
    boost::intrusive::list<PartitionWatch, boost::intrusive::constant_time_size<false>>;

/// Registers a fetch session with a partition that it skips. It is in a list of the partition until
/// that changes, or either of them is destroyed.
class IdleWatch : public boost::intrusive::list_base_hook<
                      boost::intrusive::link_mode<boost::intrusive::auto_unlink>> {
public:
    virtual ~IdleWatch() = default;
    /// Called once, after the watch has left the list. Must not wait.
    virtual void on_change() = 0;

private:
    friend class Partition;
    std::optional<BrokerId> follower_;  // Set if a leader skips the fetches of this follower.
};

using IdleWatchList =
    boost::intrusive::list<IdleWatch, boost::intrusive::constant_time_size<false>>;

/// A fiber that waits for progress in any of several partitions. Only progress wakes it, and the
/// result of wait() tells which partitions to read. Allocated on the stack of the fiber.
class WaitingFiber : sim::NonCopyable {
public:
    /// Creates a watch for each of `count` partitions, not yet in any list. Requires: called once.
    void make_watches(std::size_t count);
    PartitionWatch& watch(std::size_t index) { return watches_[index]; }
    bool empty() const { return watches_.empty(); }

    /// Waits until a watch is woken or the deadline has passed. Returns the indexes of the watches
    /// that were woken since the last call, in that order; empty after the deadline.
    std::vector<std::size_t> wait(sim::Fiber& fiber, sim::Deadline deadline);

private:
    friend class PartitionWatch;
    sim::Condition condition_;
    std::vector<PartitionWatch> watches_;
    std::vector<std::size_t> woken_;
};

}  // namespace assize::model::replication
