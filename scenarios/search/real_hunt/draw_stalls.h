#pragma once

#include <vector>

#include "scenarios/kafka/hooks/code_places.h"
#include "scenarios/kafka/warm/warm_jvm.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// The places at which a hunt stalls threads, grouped by how often the warm-up has visited them.
class StallPlaces {
public:
    /// Adds the places of a release that belong to the nodes, or those that belong to the clients.
    /// `visits` is empty if the JVMs are cold. All places are then equally likely.
    void add(const std::vector<real::CodePlace>& places, const real::PeriodsWithVisits& visits,
             bool of_clients);

    /// Appends up to `most` stalls, which follow from the plan's seed. Each waits from the start of
    /// another fault, because that is when leaders, coordinators and members change. Half of them
    /// are at places that run only during such changes.
    void add_stalls(Plan& plan, int most) const;

private:
    std::vector<fault::StallThread> of_changes_;
    std::vector<fault::StallThread> of_traffic_;
    std::vector<fault::StallThread> unvisited_;
};

}  // namespace assize::scenarios
