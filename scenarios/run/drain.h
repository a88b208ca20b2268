#pragma once

#include <map>
#include <optional>

#include "model/client/admin/admin.h"
#include "model/types.h"
#include "scenarios/target/operator.h"
#include "scenarios/target/world.h"
#include "scenarios/workloads/workloads.h"
#include "sim/fiber.h"

namespace assize::scenarios {

/// Checks repeatedly after healing whether the pipelines of a run have transformed all their
/// inputs. The outputs of one pipeline may be the inputs of another, so two checks in a row must
/// find the same log end offsets.
class Drain {
public:
    /// Requires: the arguments outlive this object, which outlives the last run of the simulation.
    Drain(World& world, Operator& by, const Workloads& workload);

    bool is_done() const { return done_; }
    /// Stops checking.
    void stop() { stopped_ = true; }

private:
    std::optional<Workloads::Ends> ask_for_ends(sim::Fiber& fiber, model::client::Admin& admin);

    World& world_;
    const Workloads& workload_;
    bool done_ = false;
    bool stopped_ = false;
};

}  // namespace assize::scenarios
