#include "scenarios/search/batch/shrink/shrink.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <variant>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/records/send_stream.h"
#include "scenarios/run/experiments/minimise.h"
#include "scenarios/search/batch/results/hunt_result.h"
#include "scenarios/search/batch/saved_plan.h"
#include "scenarios/search/batch/shrink/removal.h"
#include "scenarios/search/batch/workers/run_plans.h"
#include "sim/native/os/stopwatch.h"
#include "sim/running_hash.h"

namespace assize::scenarios {
namespace {

/// Runs variations of a plan, and reports which of them still fail in the same way.
///
/// The results depend only on the plans, not on the number of workers. Outcomes are cached, so
/// equal plans run only once. A plan that would be invalid in a plan file is not run, and counts as
/// not failing.
class VariationRunner {
public:
    /// `kind` is the signature of the failure.
    /// Requires: `options` must outlive this object.
    VariationRunner(std::string kind, const ShrinkOptions& options);

    /// A run that reproduced the original failure.
    struct Hit {
        std::size_t index;
        Failure failure;
        Outcome outcome;
    };
    /// Sets the expected number of events. Later runs are stopped if they take far more events.
    void expect_events(std::uint64_t events);
    /// Lets the runner continue until `percent` percent of the real time limit has been used. The
    /// time that was already used counts too.
    void allow_percent_of_time(int percent) { percent_of_time_ = percent; }

    /// Returns the first plan that reproduces the original failure, or std::nullopt if no plan
    /// does. The plans after the returned plan might not be run.
    std::optional<Hit> first_failing(std::span<const Plan> plans);
    /// Returns for each plan whether it reproduces the original failure.
    std::vector<bool> which_fail(std::span<const Plan> plans);

    /// Returns true if the time is used up or the user has interrupted. After that, no more plans
    /// are run, and a plan without a cached result counts as not failing.
    bool is_over() const;
    /// Returns the number of plans that first_failing() runs at once.
    std::size_t batch_size() const;
    /// Returns the number of different plans whose results have been used so far.
    std::int64_t count() const { return count_; }

private:
    enum class Until : std::uint8_t { kFirstFailure, kEnd };
    struct Result {
        // Set only if the plan reproduces the original failure.
        std::optional<Hit> hit = std::nullopt;
        bool is_counted = false;
    };
    using Key = std::uint64_t;  // A hash of the text of the plan.

    std::vector<std::optional<Key>> run(std::span<const Plan> plans, Until until);
    const Hit* hit_of(const std::optional<Key>& key);

    const std::string kind_;
    AttemptLimits limits_;
    const ShrinkOptions& options_;
    const os::Stopwatch stopwatch_;
    int percent_of_time_ = 100;
    std::map<Key, Result> results_;
    std::int64_t count_ = 0;
};

constexpr std::int64_t kNanosecondsPerPercent = 10'000'000;  // One percent of a second.
/// Plans are converted to text in batches. A batch has this many plans for each worker. The number
/// is small, because the later plans are often not needed.
constexpr std::size_t kPlansPerWorker = 4;

std::optional<VariationRunner::Hit> find_failure(const Outcome& outcome, const std::string& kind,
                                                 const ShrinkOptions& options) {
    if (options.keeps) {
        if (!options.keeps(outcome)) return std::nullopt;
        return VariationRunner::Hit{0, {}, outcome};
    }
    const auto found = std::ranges::find_if(
        outcome.failures, [&](const Failure& failure) { return failure.signature == kind; });
    if (found == outcome.failures.end()) return std::nullopt;
    return VariationRunner::Hit{0, *found, outcome};
}

/// Returns a hash of the plan's TOML text, or std::nullopt if that text is not a valid plan file.
std::optional<std::uint64_t> hash_of(const Plan& plan) {
    const std::string text = to_toml(plan);
    if (!read_plan(text, "")) return std::nullopt;
    sim::RunningHash hash;
    hash.add(std::string_view(text));
    return hash.value();
}

VariationRunner::VariationRunner(std::string kind, const ShrinkOptions& options)
    : kind_(std::move(kind)), limits_(options.limits), options_(options) {}

void VariationRunner::expect_events(std::uint64_t events) {
    limits_.max_events = std::min(limits_.max_events, 3 * events + 100'000);
}

std::size_t VariationRunner::batch_size() const {
    return kPlansPerWorker * static_cast<std::size_t>(options_.workers);
}

bool VariationRunner::is_over() const {
    if (count_ >= options_.max_tries) return true;
    if (options_.interrupted && options_.interrupted()) return true;
    return stopwatch_.elapsed_ns() >
           options_.wall_seconds * percent_of_time_ * kNanosecondsPerPercent;
}

/// Runs the plans whose results are unknown. Returns the keys of the results.
std::vector<std::optional<VariationRunner::Key>> VariationRunner::run(std::span<const Plan> plans,
                                                                      Until until) {
    std::vector<std::optional<Key>> keys;
    std::vector<const Plan*> unknown;
    std::vector<Key> keys_of_unknown;
    std::set<Key> seen;
    for (const Plan& plan : plans) {
        const std::optional<Key> key = hash_of(plan);
        keys.push_back(key);
        if (!key || !seen.insert(*key).second) continue;
        if (const auto known = results_.find(*key); known == results_.end()) {
            unknown.push_back(&plan);
            keys_of_unknown.push_back(*key);
        } else if (known->second.hit && until == Until::kFirstFailure) {
            break;
        }
    }
    const auto keep = [&](std::size_t index, const Outcome& outcome) {
        const std::optional<Hit> hit = find_failure(outcome, kind_, options_);
        results_[keys_of_unknown[index]].hit = hit;
        return hit && until == Until::kFirstFailure ? index : unknown.size();
    };
    run_plans(unknown,
              {.workers = options_.workers,
               .limits = limits_,
               .interrupted = [this] { return is_over(); }},
              keep);
    return keys;
}

/// Returns the cached failure of the plan with this key, or null if the plan did not reproduce the
/// original failure. The first lookup of a cached result increments count().
const VariationRunner::Hit* VariationRunner::hit_of(const std::optional<Key>& key) {
    const auto found = key ? results_.find(*key) : results_.end();
    if (found == results_.end()) return nullptr;
    if (!std::exchange(found->second.is_counted, true)) ++count_;
    return found->second.hit ? &*found->second.hit : nullptr;
}

std::optional<VariationRunner::Hit> VariationRunner::first_failing(std::span<const Plan> plans) {
    const std::size_t at_once = batch_size();
    for (std::size_t begin = 0; begin < plans.size() && !is_over(); begin += at_once) {
        const auto some = plans.subspan(begin, std::min(at_once, plans.size() - begin));
        const std::vector<std::optional<Key>> keys = run(some, Until::kFirstFailure);
        for (std::size_t i = 0; i < keys.size() && count_ < options_.max_tries; ++i) {
            const Hit* hit = hit_of(keys[i]);
            if (hit) return Hit{begin + i, hit->failure, hit->outcome};
        }
    }
    return std::nullopt;
}

std::vector<bool> VariationRunner::which_fail(std::span<const Plan> plans) {
    std::vector<bool> fail;
    for (const std::optional<Key>& key : run(plans, Until::kEnd)) {
        fail.push_back(hit_of(key) != nullptr);
    }
    return fail;
}

using sim::Duration;
using namespace sim::literals;

constexpr int kBisections = 5;

/// The state of a search for one bound of a fault's start time. The bound is the earliest or the
/// latest start time with which the plan still fails.
struct BoundSearch {
    std::size_t fault;
    Duration fails;      // A start time with which the failure occurs.
    Duration candidate;  // The next time to test.
    /// A start time with which the failure does not occur, or the end of the possible range.
    Duration holds;
    bool is_done = false;
};

Plan with_start(const Plan& plan, std::size_t fault, Duration at) {
    Plan moved = plan;
    moved.faults[fault].begins = AtTime{at};
    return moved;
}

/// Returns the midpoint of two times, rounded down to whole milliseconds for readability.
Duration middle(Duration a, Duration b) {
    return (a + b) / 2 / 1_ms * 1_ms;
}

void go_on(BoundSearch& search, bool has_failed) {
    if (search.is_done) return;
    if (has_failed) {
        // If the plan fails even at the end of the range, there is nothing left to search.
        search.is_done = search.candidate == search.holds;
        search.fails = search.candidate;
    } else {
        search.holds = search.candidate;
    }
    search.candidate = middle(search.fails, search.holds);
    if (search.candidate == search.fails || search.candidate == search.holds) search.is_done = true;
}

/// Runs all searches together, so that the workers can run their plans in parallel.
void bisect(const Plan& plan, std::vector<BoundSearch>& searches, VariationRunner& runner) {
    for (int i = 0; i <= kBisections && !runner.is_over(); ++i) {
        std::vector<Plan> plans;
        for (const BoundSearch& each : searches) {
            plans.push_back(
                with_start(plan, each.fault, each.is_done ? each.fails : each.candidate));
        }
        const std::vector<bool> fail = runner.which_fail(plans);
        for (std::size_t k = 0; k < searches.size(); ++k) go_on(searches[k], fail[k]);
    }
}

/// Finds the range of start times of each fault by bisection.
/// Requires: The plan fails, and needs all its faults for that.
std::vector<NeededFault> start_times(const Plan& plan, VariationRunner& runner) {
    std::vector<NeededFault> needed;
    std::vector<BoundSearch> searches;
    for (std::size_t i = 0; i < plan.faults.size(); ++i) {
        const auto* begins = std::get_if<AtTime>(&plan.faults[i].begins);
        const Duration at = begins ? begins->at : Duration::zero();
        needed.push_back({.fault = i, .earliest = at, .latest = at});
        if (!begins) continue;
        for (const Duration end : {Duration::zero(), plan.phases.faults - 1_ms}) {
            searches.push_back({.fault = i, .fails = at, .candidate = end, .holds = end});
        }
    }
    bisect(plan, searches, runner);
    for (const BoundSearch& search : searches) {
        for (NeededFault& each : needed) {
            if (each.fault != search.fault) continue;
            each.earliest = std::min(each.earliest, search.fails);
            each.latest = std::max(each.latest, search.fails);
        }
    }
    return needed;
}

/// The percentage of the real time limit that is used to make the plan smaller. The rest is used to
/// find out how early and how late each fault can start.
constexpr int kPercentForShrinking = 85;

class Shrinker {
public:
    Shrinker(const Plan& plan, const Failure& failure, const ShrinkOptions& options)
        : options_(options),
          runner_(failure.signature, options),
          shrunk_{.plan = plan, .failure = failure} {}

    Shrunk go();

private:
    bool fails_at_all();
    void try_all_candidates();
    /// Returns false if the time ended before each remaining fault was shown to be needed.
    bool remove_unneeded_faults();
    void take(const VariationRunner::Hit& hit);

    const ShrinkOptions& options_;
    VariationRunner runner_;
    Shrunk shrunk_;
};

Shrunk Shrinker::go() {
    if (!fails_at_all()) return std::move(shrunk_);
    runner_.allow_percent_of_time(kPercentForShrinking);
    Plan before = shrunk_.plan;
    do {
        before = shrunk_.plan;
        try_all_candidates();
    } while (shrunk_.plan != before && !runner_.is_over());
    runner_.allow_percent_of_time(100);
    if (remove_unneeded_faults()) shrunk_.needed = start_times(shrunk_.plan, runner_);
    shrunk_.tries = runner_.count();
    return std::move(shrunk_);
}

bool Shrinker::fails_at_all() {
    const auto hit = runner_.first_failing(std::span(&shrunk_.plan, 1));
    if (!hit) return false;
    runner_.expect_events(hit->outcome.stats.events);
    take(*hit);
    shrunk_.events_at_first = shrunk_.events;
    return true;
}

/// Records the run of the smallest plan so far. A fault without a direct effect may still be
/// needed, because it changes the order of events.
void Shrinker::take(const VariationRunner::Hit& hit) {
    shrunk_.failure = hit.failure;
    shrunk_.events = hit.outcome.stats.events;
    mark_saved_faults(shrunk_.plan, hit.outcome);
    // If the failure needs no record, its fix must pass without one.
    if (expected_sends(shrunk_.plan.producers) == 0)
        shrunk_.plan.policy.allowed.emplace(checkers::kNothingToCheck);
}

bool Shrinker::remove_unneeded_faults() {
    const Plan whole = shrunk_.plan;
    const auto plan_with = [&](const FaultSet& faults) {
        Plan plan = whole;
        for (std::size_t i = whole.faults.size(); i-- > 0;) {
            if (!sim::contains(faults, i)) all_parts().front().remove(plan, i, i + 1);
        }
        drop_dangling(plan);
        return plan;
    };
    const auto try_faults = [&](const std::vector<FaultSet>& sets) {
        std::vector<Plan> plans = sim::collect<Plan>(sets, plan_with);
        const auto hit = runner_.first_failing(plans);
        if (!hit) return std::vector(runner_.is_over() ? 0 : sets.size(), Shows::kNo);
        shrunk_.plan = std::move(plans[hit->index]);
        take(*hit);
        std::vector results(hit->index, Shows::kNo);
        results.push_back(Shows::kYes);
        return results;
    };
    return minimise_faults(faults_by_time(whole), try_faults).is_minimal;
}

void Shrinker::try_all_candidates() {
    // Do not run a crashing plan in this process, because the crash would end the process.
    const bool may_run_plan = !ends_process(shrunk_.failure);
    // If the failure is an exceeded limit, such as limit.write_outage, do not change the cluster or
    // the clients. The user set the limit for this setup, and a different setup could exceed the
    // limit for a different reason.
    const bool concerns_limit = shrunk_.failure.property.starts_with(kLimitPrefix);
    Candidates candidates(shrunk_.plan,
                          {.fixed = concerns_limit ? Fixed::kClusterAndClients : options_.fixed,
                           .may_run_plan = may_run_plan});
    while (!runner_.is_over()) {
        std::vector<Plan> plans = candidates.next(runner_.batch_size());
        if (plans.empty()) return;
        const auto hit = runner_.first_failing(plans);
        if (!hit) continue;
        shrunk_.plan = std::move(plans[hit->index]);
        take(*hit);
        shrunk_.tries = runner_.count();
        if (options_.on_progress) options_.on_progress(shrunk_);
        candidates.accept(shrunk_.plan, hit->index);
    }
}

}  // namespace

Shrunk shrink(const Plan& plan, const Failure& failure, const ShrinkOptions& options) {
    return Shrinker(plan, failure, options).go();
}

}  // namespace assize::scenarios
