#include "scenarios/search/batch/results/hunt_result.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <utility>

namespace assize::scenarios {
namespace {

std::string as_option(const Shard& shard) {
    return fmt::format("{}/{}", shard.number(), shard.count);
}

/// Returns the value of --runs that repeats all runs of this part. The option counts the runs of
/// all shards together.
std::uint64_t runs_of_whole_hunt(const HuntPart& part) {
    if (part.runs == 0) return 0;
    return static_cast<std::uint64_t>(part.runs - 1) * part.shard.count + part.shard.index + 1;
}

void add_counts(std::map<std::string, std::int64_t>& into,
                const std::map<std::string, std::int64_t>& more) {
    for (const auto& [name, count] : more) into[name] += count;
}

void merge_kind(FailureKind& into, const FailureKind& other) {
    FailureKind merged = other.faults < into.faults ? other : into;
    merged.runs = into.runs + other.runs;
    merged.was_known = into.was_known || other.was_known;
    const auto rank = [](const FailureKind* each) {
        const ColdRuns runs = each->cold_runs.value_or(ColdRuns{.ended = -1});
        return std::pair(runs.seed.has_value(), runs.ended);
    };
    const FailureKind* best_on_cold = rank(&other) > rank(&into) ? &other : &into;
    merged.cold_runs = best_on_cold->cold_runs;
    merged.cold_plan_file = best_on_cold->cold_plan_file;
    merged.seeds.clear();
    std::ranges::set_union(into.seeds, other.seeds, std::back_inserter(merged.seeds));
    if (merged.seeds.size() > kSeedsOfKind) merged.seeds.resize(kSeedsOfKind);
    into = std::move(merged);
}

}  // namespace

std::string gaps_in(const std::vector<HuntPart>& parts) {
    std::vector<std::string> gaps;
    // Identifies the hunt to which a shard belongs, by the hunt's command and number of shards.
    using Whole = std::pair<std::string, std::uint64_t>;
    std::map<Whole, std::set<std::uint64_t>> indexes;
    for (const HuntPart& part : parts) {
        indexes[{part.command, part.shard.count}].insert(part.shard.index);
        if (part.has_ended) continue;
        gaps.push_back(part.shard.count == 1
                           ? std::string("the hunt has not ended")
                           : fmt::format("shard {} has not ended", as_option(part.shard)));
    }
    for (const auto& [whole, present] : indexes) {
        const auto& [command, count] = whole;
        if (count == kUnknownShardCount || present.size() == count) continue;
        gaps.push_back(
            fmt::format("only {} of {} shards of '{}' were given", present.size(), count, command));
    }
    return fmt::format("{}", fmt::join(gaps, "; "));
}

std::string with_hunt_options(std::string command, const std::string& options) {
    return command.insert(std::min(command.find(" -- "), command.size()), options);
}

std::vector<std::string> commands_of(const std::vector<HuntPart>& parts) {
    std::map<std::string, std::uint64_t> runs;  // By command.
    for (const HuntPart& part : parts) {
        runs[part.command] = std::max(runs[part.command], runs_of_whole_hunt(part));
    }
    std::vector<std::string> commands;
    for (const auto& [command, most] : runs) {
        std::string limits = fmt::format(" --runs {}", most);
        const Shard& shard = std::ranges::find(parts, command, &HuntPart::command)->shard;
        const bool is_alone = std::ranges::count(parts, command, &HuntPart::command) == 1;
        if (is_alone && shard.count > 1) limits += " --shard " + as_option(shard);
        commands.push_back(with_hunt_options(command, limits));
    }
    return commands;
}

std::int64_t undecided_runs(const HuntResult& result) {
    std::int64_t count = 0;
    for (const auto& [reason, open] : result.open) count += open.runs;
    return count;
}

std::string why_untested(const HuntResult& result, bool is_merged) {
    constexpr std::int64_t kMostUndecidedPercent = 5;
    if (result.sessions && !result.sessions->gap.empty()) return result.sessions->gap;
    if (const auto open = undecided_runs(result); open * 100 > result.runs * kMostUndecidedPercent)
        return fmt::format("{} of {} runs are undecided, which is more than {} %", open,
                           result.runs, kMostUndecidedPercent);
    if (result.runs > 0 && result.fired.empty()) return "the hunt injected no fault";
    for (const auto& [scenario, fired] : result.fired_in_scenarios) {
        if (result.best_exit_codes.contains(scenario)) {
            if (fired == 0) return "the hunt injected no fault into " + scenario;
        } else if (is_merged || result.parts.front().shard.count == 1) {
            return "the hunt made no run of " + scenario;
        }
    }
    return "";
}

FailureKind* find_kind(std::vector<FailureKind>& kinds, const Failure& failure) {
    return sim::find_where(kinds, [&](const FailureKind& each) {
        return each.failure.signature == failure.signature;
    });
}

void add_exit_code(HuntResult& into, const std::string& scenario, std::int64_t code) {
    std::int64_t& best = into.best_exit_codes.try_emplace(scenario, code).first->second;
    best = std::min(best, code);
}

void add_caveat_runs(HuntResult& into, const std::string& id, std::int64_t runs,
                     std::uint64_t seed) {
    into.caveats[id] += runs;
    std::uint64_t& lowest = into.caveat_seeds.try_emplace(id, seed).first->second;
    lowest = std::min(lowest, seed);
}

void SingleFault::add(const SingleFault& more) {
    runs += more.runs;
    runs_with_loss += more.runs_with_loss;
    add_counts(advice, more.advice);
}

void add_loss_runs(HuntResult& into, std::int64_t runs, const std::vector<std::uint64_t>& seeds) {
    into.runs_with_loss += runs;
    into.loss_seeds.insert(into.loss_seeds.end(), seeds.begin(), seeds.end());
    std::ranges::sort(into.loss_seeds);
    if (into.loss_seeds.size() > kLossSeeds) into.loss_seeds.resize(kLossSeeds);
}

void merge(HuntResult& into, const HuntResult& part) {
    into.runs += part.runs;
    into.replayed += part.replayed;
    into.repeated += part.repeated;
    add_counts(into.endings, part.endings);
    for (const auto& [scenario, code] : part.best_exit_codes) add_exit_code(into, scenario, code);
    add_counts(into.corpus, part.corpus);
    into.corpus_examples.insert(part.corpus_examples.begin(), part.corpus_examples.end());
    add_counts(into.violations, part.violations);
    add_counts(into.probes, part.probes);
    for (const auto& [id, seed] : part.caveat_seeds) {
        if (const auto* runs = sim::lookup(part.caveats, id))
            add_caveat_runs(into, id, *runs, seed);
    }
    into.runs_with_unscoped_caveat += part.runs_with_unscoped_caveat;
    add_loss_runs(into, part.runs_with_loss, part.loss_seeds);
    for (const auto& [kind, runs] : part.single_faults) into.single_faults[kind].add(runs);
    for (const auto& [reason, open] : part.open) {
        OpenRuns& known = into.open[reason];
        if (known.runs == 0) known = {.seed = open.seed, .why = open.why};
        known.runs += open.runs;
    }
    for (const auto& [key, example] : part.examples) {
        ExampleRun& known = into.examples.try_emplace(key, example).first->second;
        if (example.seed < known.seed) known = example;
    }
    for (const FailureKind& kind : part.kinds) {
        if (FailureKind* known = find_kind(into.kinds, kind.failure)) {
            merge_kind(*known, kind);
        } else {
            into.kinds.push_back(kind);
        }
    }
    if (part.sessions) {
        SessionCounts& sessions = into.sessions ? *into.sessions : into.sessions.emplace();
        sessions.is_app_unchecked |= part.sessions->is_app_unchecked;
        if (sessions.gap.empty()) sessions.gap = part.sessions->gap;
        sessions.unchecked.insert(part.sessions->unchecked.begin(), part.sessions->unchecked.end());
        sessions.notes.insert(part.sessions->notes.begin(), part.sessions->notes.end());
        add_counts(sessions.cpu_ns, part.sessions->cpu_ns);
    }
    if (part.systematic && into.systematic) into.systematic->merge(*part.systematic);
    if (!into.systematic) into.systematic = part.systematic;
    add_counts(into.fired, part.fired);
    add_counts(into.fired_in_scenarios, part.fired_in_scenarios);
    add_counts(into.effects, part.effects);
    add_counts(into.unusual_errors, part.unusual_errors);
    into.skipped_records += part.skipped_records;
    into.has_random_faults |= part.has_random_faults;
    into.trace_hash ^= part.trace_hash;
    into.events += part.events;
    into.virtual_time += part.virtual_time;
    into.wall_ns = std::max(into.wall_ns, part.wall_ns);
    std::ranges::copy(part.errors, std::back_inserter(into.errors));
    std::ranges::copy(part.parts, std::back_inserter(into.parts));
    into.interrupted = into.interrupted || part.interrupted;
}

}  // namespace assize::scenarios
