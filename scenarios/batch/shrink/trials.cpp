#include "scenarios/batch/shrink/trials.h"

#include <algorithm>
#include <set>
#include <utility>

#include "scenarios/batch/workers/run_plans.h"
#include "scenarios/format/plan_file.h"
#include "sim/running_hash.h"

namespace assize::scenarios {

namespace {

constexpr std::int64_t kNanosecondsPerPercent = 10'000'000;  // Of a second.
/// Plans whose texts are made at once. Texts of later ones are often not needed.
constexpr std::size_t kPlansPerWorker = 4;

std::optional<Trials::Hit> find_failure(const Outcome& outcome, const std::string& kind,
                                        const ShrinkOptions& options) {
    if (options.keeps) {
        if (!options.keeps(outcome)) return std::nullopt;
        return Trials::Hit{0, {}, outcome.stats.events, outcome.idle_faults};
    }
    const auto found = std::ranges::find_if(outcome.failures, [&](const Failure& failure) {
        return failure.signature == kind || failure.property == kind;
    });
    if (found == outcome.failures.end()) return std::nullopt;
    return Trials::Hit{0, *found, outcome.stats.events, outcome.idle_faults};
}

/// Returns none if a plan file could not contain the plan.
std::optional<std::uint64_t> hash_of(const Plan& plan) {
    const std::string text = to_toml(plan);
    if (!read_plan(text, "")) return std::nullopt;
    sim::RunningHash hash;
    hash.add(std::string_view(text));
    return hash.value();
}

}  // namespace

Trials::Trials(std::string kind, const ShrinkOptions& options)
    : kind_(std::move(kind)), limits_(options.limits), options_(options) {
    limits_.judged = options.judged;
}

void Trials::expect_events(std::uint64_t events) {
    limits_.max_events = std::min(limits_.max_events, 3 * events + 100'000);
}

std::size_t Trials::batch_size() const {
    return kPlansPerWorker * static_cast<std::size_t>(options_.workers);
}

bool Trials::is_over() const {
    if (count_ >= options_.max_tries) return true;
    if (options_.interrupted && options_.interrupted()) return true;
    return stopwatch_.elapsed_ns() >
           options_.wall_seconds * percent_of_time_ * kNanosecondsPerPercent;
}

/// Runs the plans whose results are unknown. Returns the keys of the results.
std::vector<std::optional<Trials::Key>> Trials::run(std::span<const Plan> plans, Until until) {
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

/// Returns null if the plan does not fail in this way. Counts it.
const Trials::Hit* Trials::hit_of(const std::optional<Key>& key) {
    const auto found = key ? results_.find(*key) : results_.end();
    if (found == results_.end()) return nullptr;
    if (!std::exchange(found->second.is_counted, true)) ++count_;
    return found->second.hit ? &*found->second.hit : nullptr;
}

std::optional<Trials::Hit> Trials::first_failing(std::span<const Plan> plans) {
    const std::size_t at_once = batch_size();
    for (std::size_t begin = 0; begin < plans.size() && !is_over(); begin += at_once) {
        const auto some = plans.subspan(begin, std::min(at_once, plans.size() - begin));
        const std::vector<std::optional<Key>> keys = run(some, Until::kFirstFailure);
        for (std::size_t i = 0; i < keys.size() && count_ < options_.max_tries; ++i) {
            const Hit* hit = hit_of(keys[i]);
            if (hit) return Hit{begin + i, hit->failure, hit->events, hit->idle_faults};
        }
    }
    return std::nullopt;
}

std::vector<bool> Trials::which_fail(std::span<const Plan> plans) {
    std::vector<bool> fail;
    for (const std::optional<Key>& key : run(plans, Until::kEnd)) {
        fail.push_back(hit_of(key) != nullptr);
    }
    return fail;
}

}  // namespace assize::scenarios
