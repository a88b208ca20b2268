#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/effects.h"
#include "checkers/run/run_state.h"

namespace assize::checkers {

/// Fills in Verdict::advice and Verdict::probes. The changes concern what took
/// part in the effects of the run. Only an experiment can show whether one of them matters.
/// Requires: The rest of the verdict is complete.
void add_candidates(Verdict& verdict, const RunState& run);

/// The effects of a run, and the changes that have been found for them so far.
class Candidates {
public:
    /// Requires: The arguments outlive this object.
    Candidates(Verdict& found_in, Effect effect, const RunState& state);

    /// `kinds` has the bits of prevents::bit_of().
    bool has(unsigned kinds) const { return (kinds_ & kinds) != 0; }
    /// Returns true if the period overlaps one of `waits`, or if the main effect is no wait.
    bool takes_part(TimeSpan period) const;
    /// Returns the topics with harmed records, or else the topics with waits, or else all topics.
    std::vector<const TopicSetup*> topics() const;
    /// Returns the simulated consumers. The consumers of the final read are left out.
    std::vector<const ConsumerSetup*> consumers() const;

    /// Ignores a change that has no effect, or whose direction is among the changes already.
    void advise(Advice change);
    void advise(std::string where, std::string_view key, std::int64_t present,
                std::int64_t proposed);
    /// Adds a change that only serves to measure.
    void probe(std::string where, std::string_view key, std::int64_t present,
               std::int64_t proposed);

    const Verdict& verdict;
    const RunState& run;
    const RunConfig& setup;
    const Effect main;
    /// The long waits that are the main effect, or that may have led to it.
    std::vector<const ClientOutage*> waits;

private:
    Verdict& found_in_;
    unsigned kinds_ = 0;
};

/// Adds the settings that choose a behaviour, such as acks, and the choices of the applications.
void add_choices(Candidates& candidates);
/// Adds the number and the place of replicas, voters and members.
void add_redundancy(Candidates& candidates);
/// Adds the timers that expired and the limits that rejected a request (see model::LimitReached).
void add_limits(Candidates& candidates);

}  // namespace assize::checkers
