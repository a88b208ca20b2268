#include "scenarios/search/hunt/findings.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string_view>

#include "reports/words/quoting.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/run/output.h"
#include "scenarios/search/batch/differences.h"
#include "scenarios/search/batch/results/plan_comment.h"
#include "scenarios/search/batch/saved_plan.h"
#include "sim/native/os/subprocess.h"
#include "sim/running_hash.h"

namespace assize::scenarios {

namespace {

void add_seed(FailureKind& kind, std::uint64_t seed) {
    ++kind.runs;
    const auto at = std::ranges::lower_bound(kind.seeds, seed);
    if (at != kind.seeds.end() && *at == seed) return;
    kind.seeds.insert(at, seed);
    if (kind.seeds.size() > kSeedsOfKind) kind.seeds.pop_back();
}

/// Returns the hash of one run. The caller combines these hashes with XOR, so that the order in
/// which the runs end does not matter.
std::uint64_t hash_of_run(std::uint64_t seed, std::uint64_t trace_hash) {
    sim::RunningHash hash;
    hash.add(seed);
    hash.add(trace_hash);
    return hash.value();
}

void add_violations(HuntResult& result, const Outcome& outcome) {
    for (const std::string& each : outcome.held) result.violations.try_emplace(each, 0);
    for (const std::string& each : outcome.violated) ++result.violations[each];
}

/// Counts the unsafe effects of a run other than a loss, and returns their names.
std::set<std::string> add_effects(HuntResult& result, const Outcome& outcome) {
    std::set<std::string> effects;
    std::int64_t skipped = 0;
    for (const checkers::ImpactTotal& each : outcome.run_impact.impacts) {
        const std::string_view effect = checkers::effect_of(each);
        if (effect == checkers::effect::kSkipped) skipped = std::max(skipped, each.records);
        if (effect != checkers::effect::kLost && sim::contains(checkers::kUnsafeEffects, effect))
            effects.emplace(effect);
    }
    for (const std::string& each : effects) ++result.effects[each];
    result.skipped_records += skipped;
    return effects;
}

Failure difference(const Outcome& first, const Outcome& second) {
    return {
        .property = kDeterminismProperty,
        .signature = kDeterminismProperty,
        .summary = "two runs of the same plan differ",
        .expected = fmt::format("trace {:016x}, {}", first.trace_hash, to_string(first.ending)),
        .observed = fmt::format("trace {:016x}, {}", second.trace_hash, to_string(second.ending))};
}

}  // namespace

Findings::Findings(const HuntOptions& options) : options_(options) {
    result_.seed = options.seed;
    result_.parts = {{.command = with_hunt_options(options.command, options.corpus_option),
                      .shard = options.shard}};
    if (options.systematic) result_.systematic = options.systematic->cases;
    for (const std::string& each : options.scenarios) result_.fired_in_scenarios[each] = 0;
}

void Findings::add_fresh(std::uint64_t seed, const Outcome& outcome) {
    result_.parts.front().runs = ++result_.runs;
    ++result_.endings[std::string(to_string(outcome.ending))];
    add_violations(result_, outcome);
    result_.trace_hash ^= hash_of_run(seed, outcome.trace_hash);
    result_.events += static_cast<std::int64_t>(outcome.stats.events);
    result_.virtual_time += outcome.stats.virtual_time;
    for (const std::string& kind : outcome.fired) ++result_.fired[kind];
    result_.has_random_faults |= outcome.has_random_faults;
    if (result_.systematic) result_.systematic->add(seed - options_.seed, outcome);
    for (const std::string& probe : outcome.probes) {
        if (++result_.probes[probe] == 1) result_.last_new_run = result_.runs;
    }
    result_.coverage.resize(std::max(result_.coverage.size(), outcome.coverage.size()), '0');
    for (std::size_t i = 0; i < outcome.coverage.size(); ++i) {
        if (outcome.coverage[i] == '1') result_.coverage[i] = '1';
    }
    for (const std::string& id : outcome.caveats) {
        add_caveat_runs(result_, id, 1, seed);
        add_example(kCaveatExample + id, seed);
    }
    if (outcome.has_unscoped_caveat) ++result_.runs_with_unscoped_caveat;
    if (outcome.run_impact.lost > 0) {
        add_loss_runs(result_, 1, {seed});
        add_example(kLossExample, seed);
    }
    for (const std::string& effect : add_effects(result_, outcome))
        add_example(kEffectExample + effect, seed);
    for (const std::string& error : outcome.unusual_errors) {
        ++result_.unusual_errors[error];
        add_example(kErrorExample + error, seed);
    }
    const std::string file = options_.source.file(seed);
    if (result_.fired_in_scenarios.contains(file))
        result_.fired_in_scenarios[file] += std::ssize(outcome.fired);
    add_exit_code(result_, file, static_cast<int>(exit_code_of(outcome.ending)));
    if (outcome.failures.empty()) {
        if (outcome.ending != Outcome::Ending::kHeld) add_open(seed, outcome);
        return;
    }
    // The violations of one run usually have the same cause, but its differences need not.
    for (const Failure& each : outcome.failures) {
        if (&each == &outcome.failures.front() || each.property == kDifferenceProperty)
            add_failure(seed, each, outcome);
    }
}

void Findings::add_failure(std::uint64_t seed, const Failure& failure, const Outcome& outcome) {
    FailureKind* kind = find_kind(result_.kinds, failure);
    // Only the first shard runs the plans of the corpus. To recognize a known failure, every other
    // shard looks up the failure's signature in the corpus.
    if (!kind && options_.shard.index > 0) {
        const CorpusEntry* corpus_entry = find_open(options_.corpus, failure);
        if (corpus_entry) kind = &add_known(*corpus_entry, failure, outcome);
    }
    if (!kind)
        kind = &add_kind(failure, options_.source.plan(seed), options_.source.reproduce(seed),
                         outcome);
    const auto shortest = shortest_.find(failure.signature);
    if (shortest != shortest_.end() && outcome.stats.events < shortest->second.events) {
        shortest->second = {plan_to_save(options_.source.plan(seed), options_.of_run, outcome),
                            outcome.stats.events};
    }
    if (kind->scenario.empty()) kind->scenario = options_.source.file(seed);
    add_seed(*kind, seed);
    if (kind->runs == 1) report();
}

void Findings::add_example(const std::string& key, std::uint64_t seed) {
    const auto [example, is_new] = result_.examples.try_emplace(key);
    if (is_new || seed < example->second.seed)
        example->second = {seed, options_.source.reproduce(seed)};
}

void Findings::add_open(std::uint64_t seed, const Outcome& outcome) {
    const std::string key =
        fmt::format("{}: {}", to_string(outcome.ending),
                    outcome.undecided.empty() ? outcome.why : outcome.undecided);
    add_example(key, seed);
    OpenRuns& open = result_.open[key];
    if (++open.runs == 1) {
        open.seed = seed;
        open.why = outcome.why;
    }
}

void Findings::add_replayed(const CorpusEntry& corpus_entry, const Outcome& outcome) {
    ++result_.replayed;
    add_violations(result_, outcome);
    const std::string status(to_string(corpus_status_of(corpus_entry, outcome)));
    ++result_.corpus[status];
    // Runs end in any order, so take the smallest path.
    std::string& example = result_.corpus_examples[status];
    if (example.empty() || corpus_entry.path < example) example = corpus_entry.path;
    if (outcome.failures.empty()) return;
    const auto recorded =
        std::ranges::find(outcome.failures, corpus_entry.failure.signature, &Failure::signature);
    const bool is_recorded = recorded != outcome.failures.end();
    const Failure& failure = is_recorded ? *recorded : outcome.failures.front();
    if (find_kind(result_.kinds, failure)) return;
    if (is_recorded) {
        add_known(corpus_entry, failure, outcome);
        return;
    }
    add_kind(failure, corpus_entry.plan, replay_command(corpus_entry), outcome);
    report();
}

FailureKind& Findings::add_known(const CorpusEntry& corpus_entry, const Failure& failure,
                                 const Outcome& outcome) {
    return result_.kinds.emplace_back(
        FailureKind{.failure = failure,
                    .trace_hash = outcome.trace_hash,
                    .reproduce = replay_command(corpus_entry),
                    .plan_file = corpus_entry.path,
                    .was_known = true,
                    .faults = corpus_entry.plan.faults.size(),
                    .faults_found = corpus_entry.plan.faults.size(),
                    .open_plan = open_plan_of(failure),
                    .first_run = result_.runs,
                    .fault_lines = fault_lines_of(corpus_entry.plan)});
}

void Findings::add_difference(const HuntJobs& jobs, std::uint64_t job, const Outcome& first,
                              const Outcome& second) {
    const Failure failure = difference(first, second);
    FailureKind* kind = find_kind(result_.kinds, failure);
    const std::string command = jobs.is_replay(job) ? replay_command(jobs.corpus_entry(job))
                                                    : options_.source.reproduce(jobs.seed(job));
    if (!kind) kind = &add_kind(failure, jobs.plan(job), command, first);
    if (jobs.is_replay(job)) {
        ++kind->runs;
    } else {
        add_seed(*kind, jobs.seed(job));
    }
    if (kind->runs == 1) report();
}

void Findings::report() const {
    if (options_.on_new_kind) options_.on_new_kind(result_);
}

/// Adds a new kind of failure. Saves its plan in the corpus immediately, because the hunt can end
/// at any time.
FailureKind& Findings::add_kind(const Failure& failure, const Plan& plan,
                                const std::string& command, const Outcome& outcome) {
    FailureKind& kind = result_.kinds.emplace_back(FailureKind{.failure = failure,
                                                               .trace_hash = outcome.trace_hash,
                                                               .reproduce = command,
                                                               .faults = plan.faults.size(),
                                                               .faults_found = plan.faults.size(),
                                                               .open_plan = open_plan_of(failure),
                                                               .first_run = result_.runs});
    for (const Failure& other : outcome.failures) {
        if (other.property != failure.property && other.property != kDifferenceProperty)
            kind.also.push_back(other.property);
    }
    result_.last_new_run = result_.runs;
    const Plan saved = plan_to_save(plan, options_.of_run, outcome);
    shortest_.emplace(failure.signature, FailedRun{saved, outcome.stats.events});
    keep_plan(kind, saved, origin_of(kind));
    return kind;
}

std::string Findings::open_plan_of(const Failure& failure) const {
    return sim::value_or(options_.open_plans, failure.signature, "");
}

std::string Findings::replay_command(const CorpusEntry& corpus_entry) const {
    return "assize replay " + reports::for_shell(corpus_entry.path) +
           policy_options(options_.of_run.caveats, options_.of_run.strict) + permission_options();
}

std::string Findings::origin_of(const FailureKind& kind) const {
    return fmt::format("found by assize {} with: {}", options_.git, kind.reproduce);
}

/// Saves the plan in the corpus. If the file cannot be written, the user can still reproduce the
/// failure from the seed in the hunt's result.
void Findings::keep_plan(FailureKind& kind, const Plan& plan, const std::string& note) {
    // Save no plan if the failure is an unmet expectation of the scenario, because the scenario
    // itself reproduces such a failure.
    if (kind.failure.signature.ends_with(kNotAsExpected)) return;
    if (options_.hint) kind.hint = options_.hint(plan, kind.failure);
    if (kind.plan_file.empty())
        kind.replaces_plan = has_saved_failure(options_.keep_in, kind.failure);
    const auto corpus_entry = keep(options_.keep_in, plan, kind.failure,
                                   kind.hint.empty() ? note : kind.hint + "\n" + note);
    if (corpus_entry) {
        kind.plan_file = *corpus_entry;
    } else {
        result_.errors.push_back(corpus_entry.error());
    }
}

void Findings::keep_cold_plan(FailureKind& kind, const Plan& plan) {
    if (kind.plan_file.empty()) return;
    const auto written = save_plan(kind.plan_file + ".cold", to_toml(plan, Defaults::kOmitted));
    if (written) kind.cold_plan_file = *written;
    if (!written) result_.errors.push_back(written.error());
}

void Findings::add_shrunk(std::size_t index, Shrunk shrunk) {
    FailureKind& kind = result_.kinds.at(index);
    const Plan& original = plan_of(kind);
    // The shrinker of real plans may not have run the original plan.
    shrunk.events_at_first = shortest_.at(kind.failure.signature).events;
    kind.faults_found = original.faults.size();
    kind.failure = shrunk.failure;
    kind.faults = shrunk.plan.faults.size();
    kind.fault_lines = fault_lines_of(shrunk.plan);
    kind.shrink_runs = shrunk.tries;
    keep_plan(kind, shrunk.plan, origin_of(kind) + "\n" + note_of(shrunk, original));
    report();
}

std::int64_t Findings::new_kinds() const {
    return std::ranges::count(result_.kinds, false, &FailureKind::was_known);
}

}  // namespace assize::scenarios
