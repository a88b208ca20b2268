#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "scenarios/batch/attempt.h"
#include "scenarios/batch/outcome.h"
#include "scenarios/batch/shrink/shrink.h"
#include "scenarios/os/stopwatch.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Runs variations of a plan, and reports which of them still fail in the same way.
///
/// Results depend only on the plans, not on the number of workers. Outcomes are cached, so equal
/// plans run once. Plans that a plan file could not contain are not run: they do not fail.
class Trials {
public:
    /// `kind`: the signature of the failure, or a property: then it may break in any way.
    /// Requires: `options` outlive this.
    Trials(std::string kind, const ShrinkOptions& options);

    /// A run that failed in the same way.
    struct Hit {
        std::size_t index;
        Failure failure;
        std::uint64_t events;
        std::vector<std::int64_t> idle_faults;  // As in Outcome.
    };
    /// Stops later runs that take far more events than that.
    void expect_events(std::uint64_t events);
    /// Sets the share of the wall time that may be used from now on, counted from the beginning.
    void allow_percent_of_time(int percent) { percent_of_time_ = percent; }

    /// Returns the first plan that fails in the same way, or none. Plans after it may not be run.
    std::optional<Hit> first_failing(std::span<const Plan> plans);
    /// Returns for each plan whether it fails in the same way.
    std::vector<bool> which_fail(std::span<const Plan> plans);

    /// Returns true if the time is used up or the user has interrupted. Then no plan is run, and
    /// unknown ones do not fail.
    bool is_over() const;
    /// Returns the number of plans that first_failing() runs at once.
    std::size_t batch_size() const;
    /// Returns the number of different plans that were needed so far.
    std::int64_t count() const { return count_; }

private:
    enum class Until : std::uint8_t { kFirstFailure, kEnd };
    struct Result {
        std::optional<Hit> hit = std::nullopt;  // None: it does not fail in this way.
        bool is_counted = false;
    };
    using Key = std::uint64_t;  // A hash of the text of the plan.

    std::vector<std::optional<Key>> run(std::span<const Plan> plans, Until until);
    const Hit* hit_of(const std::optional<Key>& key);

    const std::string kind_;
    AttemptLimits limits_;
    const ShrinkOptions& options_;
    const Stopwatch stopwatch_;
    int percent_of_time_ = 100;
    std::map<Key, Result> results_;
    std::int64_t count_ = 0;
};

}  // namespace assize::scenarios
