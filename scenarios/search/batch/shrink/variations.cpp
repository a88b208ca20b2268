#include "scenarios/search/batch/shrink/variations.h"

#include <algorithm>
#include <utility>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/search/batch/workers/run_plans.h"
#include "sim/running_hash.h"

namespace assize::scenarios {
namespace {

std::optional<std::uint64_t> hash_if_valid(const Plan& plan) {
    const std::string text = to_toml(plan);
    if (!read_plan(text, "")) return std::nullopt;
    sim::RunningHash hash;
    hash.add(std::string_view(text));
    return hash.value();
}

}  // namespace

void Variations::expect_events(std::uint64_t events) {
    limits_.max_events = std::min(limits_.max_events, 3 * events + 100'000);
}

std::size_t Variations::batch_size() const {
    // The number is small, because the later plans are often not needed.
    constexpr std::size_t kPlansPerWorker = 4;
    return kPlansPerWorker * static_cast<std::size_t>(options_.workers);
}

bool Variations::is_over() const {
    constexpr std::int64_t kNsPerPercentOfSecond = 10'000'000;
    if (count_ >= options_.max_tries) return true;
    if (options_.interrupted && options_.interrupted()) return true;
    return stopwatch_.elapsed_ns() >
           kNsPerPercentOfSecond * options_.wall_seconds * percent_of_time_;
}

std::vector<VariationRuns> Variations::run(std::span<const Plan> plans, Until until, int tries) {
    if (options_.sessions && options_.sessions->tries > 1) forget_results();
    const bool ends_early = until == Until::kFirstFailure;
    const std::size_t at_once = ends_early ? batch_size() : plans.size();
    std::vector<VariationRuns> trials;
    while (trials.size() < plans.size() && !is_over()) {
        const auto rest = plans.subspan(trials.size());
        for (const Key& key :
             run_unknown(rest.first(std::min(at_once, rest.size())), until, tries)) {
            if (ends_early && count_ >= options_.max_tries) return trials;
            Known& known = known_[key];
            if (known.trial.runs > 0 && !std::exchange(known.is_counted, true))
                count_ += known.trial.runs;
            trials.push_back(key ? known.trial : VariationRuns{.runs = tries});
            if (ends_early && known.trial.failed == tries) return trials;
        }
    }
    return trials;
}

std::vector<Variations::Key> Variations::run_unknown(std::span<const Plan> plans, Until until,
                                                     int tries) {
    std::vector<Key> keys;
    std::vector<const Plan*> jobs;
    std::vector<VariationRuns*> trials_of_jobs;
    for (const Plan& plan : plans) {
        const Key key = keys.emplace_back(hash_if_valid(plan));
        // NOLINTNEXTLINE(misc-const-correctness): `trials_of_jobs` changes it.
        VariationRuns& trial = known_[key].trial;
        if (trial.failed == tries && until == Until::kFirstFailure) break;
        if (!key || trial.runs > 0 || sim::contains(trials_of_jobs, &trial)) continue;
        jobs.resize(jobs.size() + static_cast<std::size_t>(tries), &plan);
        trials_of_jobs.resize(jobs.size(), &trial);
    }
    const auto keep = [&](std::size_t job, const Outcome& outcome) {
        add(outcome, *trials_of_jobs[job]);
        const bool is_answer =
            until == Until::kFirstFailure && trials_of_jobs[job]->failed == tries;
        return is_answer ? job : jobs.size();
    };
    run_plans(jobs,
              {.workers = options_.workers,
               .limits = limits_,
               .interrupted = [this] { return is_over(); },
               .runner = options_.sessions ? options_.sessions->runner : MakeRunner()},
              keep);
    return keys;
}

void Variations::add(const Outcome& outcome, VariationRuns& trial) const {
    ++trial.runs;
    const Failure* failure = sim::find_by(outcome.failures, signature_, &Failure::signature);
    if (options_.keeps ? !options_.keeps(outcome) : failure == nullptr) return;
    ++trial.failed;
    trial.outcome = outcome;
    if (!options_.keeps) trial.failure = *failure;
}

}  // namespace assize::scenarios
