#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "scenarios/batch/outcome.h"
#include "scenarios/batch/results/hunt_result.h"
#include "scenarios/tools/hunt/hunt.h"

namespace assize::scenarios {

/// Collects the outcomes of a hunt, and keeps the plan of each new kind of failure.
class Findings {
public:
    /// Requires: `options` outlives this.
    explicit Findings(const HuntOptions& options);

    void add_fresh(std::uint64_t seed, const Outcome& outcome);
    void add_replayed(const CorpusEntry& corpus_entry, const Outcome& outcome);
    /// Adds a run whose trace was another one when it was run again.
    /// `replayed` is the source of the plan; null for a fresh seed.
    void add_difference(const Plan& plan, const CorpusEntry* replayed, const Outcome& first,
                        const Outcome& second);
    /// Replaces the plan of a kind by a smaller one.
    void add_shrunk(std::size_t kind, const Shrunk& shrunk);

    HuntResult& result() { return result_; }
    const HuntResult& result() const { return result_; }
    /// Returns the plan of the shortest run of a kind, which is the quickest to shrink.
    /// Requires: the corpus did not have the kind.
    const Plan& plan_of(const FailureKind& kind) const {
        return shortest_.at(kind.failure.signature).plan;
    }
    /// Returns the number of kinds that the corpus did not have.
    std::int64_t new_kinds() const;

private:
    struct FailedRun {
        Plan plan;
        std::uint64_t events;
    };

    FailureKind& add_kind(const Failure& failure, const Plan& plan, const CorpusEntry* replayed,
                          const Outcome& outcome);
    FailureKind& add_known(const CorpusEntry& corpus_entry, const Failure& failure,
                           const Outcome& outcome);
    std::string open_plan_of(const Failure& failure) const;
    std::string replay_command(const CorpusEntry& corpus_entry) const;
    std::string origin_of(const FailureKind& kind) const;
    void keep_plan(FailureKind& kind, const Plan& plan, const std::string& note);
    void report() const;
    void add_example(const std::string& key, std::uint64_t seed);
    void add_open(std::uint64_t seed, const Outcome& outcome);

    const HuntOptions& options_;
    HuntResult result_;
    std::map<std::string, FailedRun> shortest_;  // Of new kinds, by signature.
};

}  // namespace assize::scenarios
