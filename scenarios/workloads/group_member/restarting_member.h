#pragma once

#include <cstdint>
#include <map>

#include "model/types.h"
#include "scenarios/target/workload.h"
#include "sim/fiber.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Requests to the application of a group member, and its progress.
struct MemberState {
    bool stops = false;  // Requests it to close its clients and to end.
    sim::Duration slowed_by = sim::Duration::zero();
    std::int64_t delivered = 0;
    /// The positions of its partitions, if all records before them were processed.
    std::map<model::TopicPartition, model::Offset> reached = {};
};

/// The application of a group member, through all incarnations of its process. After an error of
/// its clients it creates new ones.
class RestartingMember : public Workload {
public:
    void run(sim::Fiber& fiber) final;
    bool shut_down() final;
    bool slow_down(sim::Duration by) final;
    /// Requests it to close its clients. Later incarnations of the process end at once.
    void leave();

    bool has_left() const { return has_left_; }
    /// Returns true if it owns the partition, and has processed all its records before `end`.
    bool has_reached(const model::TopicPartition& partition, model::Offset end) const;
    std::int64_t delivered() const { return state_.delivered; }

protected:
    /// Creates clients and uses them until they fail or `state_.stops`, then closes them.
    virtual void use_clients(sim::Fiber& fiber) = 0;

    MemberState state_;

private:
    bool has_left_ = false;
};

}  // namespace assize::scenarios
