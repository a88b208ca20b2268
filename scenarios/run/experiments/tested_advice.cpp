#include "scenarios/run/experiments/tested_advice.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <numeric>

#include "checkers/effects.h"
#include "scenarios/run/experiments/smallest_fix.h"
#include "sim/stable_sort.h"

namespace assize::scenarios {

namespace {

using checkers::Advice;
using checkers::EffectSizes;
using checkers::Impact;

/// Returns the first of `problems` that a change has reduced without causing something worse.
std::optional<Impact> reduced_problem(const std::vector<Impact>& problems,
                                      const EffectSizes& before, const EffectSizes& after) {
    for (const Impact problem : problems) {
        // A reader that is stuck gains nothing if it receives the same records sooner.
        const bool concerns_reader = problem == Impact::kReadOutage || problem == Impact::kLag;
        if (concerns_reader && after[Impact::kStuck] > 0 && after[Impact::kLag] > 0) continue;
        const auto is_worse = [&](Impact kind) {
            // A reader that starts over is meant to read its records again.
            if (problem == Impact::kLostState && kind == Impact::kRepeated) return false;
            const bool matters = priority_of(kind) <= priority_of(problem) ||
                                 kind == Impact::kViolations ||
                                 (is_duration(kind) && is_duration(problem));
            return matters && is_problem(kind, after) &&
                   is_clearly_smaller(kind, before[kind], after[kind]);
        };
        const checkers::Effect effect{.kind = problem, .is_time = is_duration(problem)};
        if (effect.is_smaller(after[problem], before[problem]) &&
            std::ranges::none_of(checkers::kImpactsByPriority, is_worse))
            return problem;
    }
    return std::nullopt;
}

/// Returns the arguments of --set with which a scenario no longer expects the violations that a fix
/// has removed. Without them, the fix would fail the run.
SetArguments without_removed_violations(const std::vector<checkers::Expectation>& expectations,
                                        const Rerun& fixed) {
    SetArguments set;
    std::vector<std::string> caveats;
    bool has_removed_caveat = false;
    for (std::size_t i = 0; i < std::min(expectations.size(), fixed.statuses.size()); ++i) {
        const checkers::Expectation& each = expectations[i];
        const bool is_kept =
            each.expected == checkers::Status::kHeld || each.expected == fixed.statuses[i];
        if (each.caveat.empty() && !is_kept)
            set.push_back(
                fmt::format("expect.\"{}\"={}", each.property, to_string(fixed.statuses[i])));
        if (!each.caveat.empty() && is_kept) caveats.push_back('"' + each.caveat + '"');
        has_removed_caveat |= !each.caveat.empty() && !is_kept;
    }
    if (has_removed_caveat)
        set.push_back(fmt::format("expect.caveats=[{}]", fmt::join(caveats, ",")));
    return set;
}

class AdviceTester {
public:
    AdviceTester(std::vector<KeyChange> changes, const Plan& plan, const checkers::Verdict& verdict,
                 const ChangeablePlan& source, Reruns& reruns)
        : plan_(plan),
          source_(source),
          reruns_(reruns),
          expectations_(verdict.expectations),
          before_(checkers::measure_effects(verdict)),
          problems_(checkers::problems_of(verdict)),
          changes_(std::move(changes)) {}

    TestedAdvice test() {
        std::vector<Fix> singles;
        for (std::size_t i = 0; i < changes_.size(); ++i) singles.push_back(fix_with({i}));
        std::vector<Fix> fixes = best_among(singles);
        if (!problems_.empty() && (fixes.empty() || !is_enough(fixes.front()))) {
            add_next_changes(singles);
            fixes = best_among(singles);
            if (fixes.empty() || !is_enough(fixes.front())) add_combination(singles, fixes);
        }
        // A partial fix is advised only if no fix makes the run pass.
        const auto fails = [](const Fix& each) { return !each.run.passes; };
        if (!std::ranges::all_of(fixes, fails)) std::erase_if(fixes, fails);

        TestedAdvice result;
        std::vector<std::string> keys;
        const auto advise = [&](const Fix& fix) {
            const auto is_advised = [&](std::size_t i) {
                return sim::contains(keys, changes_[i][0].key);
            };
            if (keys.size() + fix.changes.size() > kMaxChanges ||
                std::ranges::any_of(fix.changes, is_advised))
                return;
            for (const std::size_t i : fix.changes) keys.push_back(changes_[i][0].key);
            append(fix, result.advice);
        };
        for (const Fix& each : fixes) advise(each);
        for (const Fix& each : singles) {
            if (fixes.empty() && !each.run.has_verdict && !each.is_invalid) advise(each);
            if (each.run.is_conclusive && !sim::contains(keys, changes_[each.changes[0]][0].key) &&
                !reduced_problem(problems_for(each), before_, each.run.effects))
                append(each, result.rejected);
        }
        return result;
    }

private:
    static constexpr std::size_t kFurtherSeeds = 2;
    static constexpr std::size_t kMaxChanges = 3;

    struct Fix : Variation {
        FixSet changes = {};
        Rerun run = {};
        std::int64_t further_seeds = 0;
    };

    Fix fix_with(FixSet changes) const {
        KeyChange all;
        for (const std::size_t each : changes)
            all.insert(all.end(), changes_[each].begin(), changes_[each].end());
        return {variation_of(all, plan_, source_), std::move(changes)};
    }

    /// A further member, a static one or a restart can take records out of the way of a fault, and
    /// would then seem to protect them. Such a change counts only against the main problem.
    std::vector<Impact> problems_for(const Fix& fix) const {
        const auto moves_work = [&](std::size_t each) {
            const std::string& key = changes_[each][0].key;
            return key == checkers::change::kMembers || key == checkers::change::kRestart ||
                   key == "group.instance.id";
        };
        if (problems_.empty() || std::ranges::none_of(fix.changes, moves_work)) return problems_;
        return {problems_.front()};
    }

    /// Returns the best fixes that also help with further seeds.
    std::vector<Fix> best_among(std::vector<Fix>& singles) {
        std::vector<Fix> fixes;
        for (Fix& each : helpful_among(singles)) {
            if (fixes.size() < kMaxChanges && holds_with_further_seeds(each)) fixes.push_back(each);
        }
        return fixes;
    }

    /// A raised limit can be reached again, or let a request reach the next limit. A shorter
    /// timer can still be too long.
    void add_next_changes(std::vector<Fix>& singles) {
        std::vector<Advice> next;
        for (const Fix& single : singles) {
            const KeyChange& made = changes_[single.changes[0]];
            for (Advice each : single.run.advice) {
                const auto has_key = [&](const KeyChange& other) {
                    return other[0].key == each.key;
                };
                const Advice* same = each.key == made[0].key
                                         ? sim::find_by(made, each.where, &Advice::where)
                                         : nullptr;
                const bool is_next_limit =
                    is_raised(each) && std::ranges::none_of(changes_, has_key);
                if (each.key == checkers::change::kReplicas) continue;
                if (is_raised(each) != is_raised(made[0]) || (!same && !is_next_limit)) continue;
                if (!is_raised(each) && !reduced_problem(problems_, before_, single.run.effects))
                    continue;
                if (same) each.present = same->present;
                next.push_back(std::move(each));
            }
        }
        std::vector<KeyChange> more = changes_in(next, source_.scenario);
        more.resize(std::min(more.size(), kMaxChanges));
        for (KeyChange& each : more) {
            changes_.push_back(std::move(each));
            singles.push_back(fix_with({changes_.size() - 1}));
        }
    }

    /// A fix is enough if the run passes, and has neither the main problem nor another long outage.
    bool is_enough(const Fix& fix) const {
        const auto remains = [&](Impact kind) {
            const Impact main = problems_.front();
            return (kind == main || (is_duration(kind) && is_duration(main))) &&
                   is_problem(kind, fix.run.effects);
        };
        return fix.run.passes && std::ranges::none_of(problems_, remains);
    }

    /// With a shorter timer, a fault at another time can still harm records.
    bool only_narrows_window(const Fix& fix) const {
        const Advice& change = changes_[fix.changes[0]][0];
        return problems_.front() < Impact::kStuck && change.key.ends_with(".ms") &&
               !is_raised(change);
    }

    /// Runs the fixes. Returns those that help, with the best one first.
    std::vector<Fix> helpful_among(std::vector<Fix>& fixes) {
        std::vector<Fix*> valid;
        for (Fix& each : fixes) {
            if (each.plan) valid.push_back(&each);
        }
        const auto runs = reruns_.run_each(valid.size(), [&](auto i) { return *valid[i]->plan; });
        std::vector<Fix> helpful;
        for (std::size_t i = 0; i < runs.size(); ++i) {
            valid[i]->run = runs[i];
            if (runs[i].is_conclusive &&
                reduced_problem(problems_for(*valid[i]), before_, runs[i].effects))
                helpful.push_back(*valid[i]);
        }
        // Compare in tenths, so that a few milliseconds do not outweigh a further change.
        sim::stable_sort(helpful, {}, [&](const Fix& fix) {
            const EffectSizes& after = fix.run.effects;
            auto rank = sim::collect<std::int64_t>(problems_, [&](Impact kind) {
                return is_problem(kind, after) ? 1 + (after[kind] * 20 / before_[kind] + 1) / 2 : 0;
            });
            // Prefer a fix that brings no new problem, if two fixes help equally with the main one.
            const auto is_new = [&](Impact kind) {
                return is_problem(kind, after) && !is_problem(kind, before_);
            };
            rank.insert(rank.begin() + 1,
                        std::ranges::any_of(checkers::kImpactsByPriority, is_new));
            rank.insert(rank.begin() + 1, only_narrows_window(fix));
            rank.insert(rank.begin(), !fix.run.passes);
            return rank;
        });
        return helpful;
    }

    /// Returns true if a change raises a key that another one lowers.
    bool is_opposed(std::size_t change) const {
        const Advice& own = changes_[change][0];
        return is_raised(own) && std::ranges::any_of(changes_, [&](const KeyChange& each) {
                   return each[0].key == own.key && !is_raised(each[0]);
               });
    }

    /// Searches for the fewest changes that help as much as all changes together, if these are
    /// clearly better than the best single change. Puts them first.
    void add_combination(const std::vector<Fix>& singles, std::vector<Fix>& fixes) {
        FixSet all(changes_.size());
        std::iota(all.begin(), all.end(), 0);
        std::erase_if(all, [&](std::size_t i) { return singles[i].set.empty() || is_opposed(i); });
        // A change that is invalid alone may require another one. If it still is invalid, it must
        // not keep the others from being combined.
        if (!fix_with(all).plan)
            std::erase_if(all, [&](std::size_t i) { return !singles[i].plan; });
        const auto if_helpful = [&](const FixSet& set) {
            std::vector<Fix> one{fix_with(set)};
            return helpful_among(one);
        };
        const auto reduces_main = [&](const Fix& fix) {
            return reduced_problem({problems_.front()}, before_, fix.run.effects).has_value();
        };
        const auto is_better = [&](const Fix& fix, const Fix& other) {
            return fix.run.passes > other.run.passes ||
                   (reduces_main(fix) && !reduces_main(other)) ||
                   reduced_problem(problems_, other.run.effects, fix.run.effects);
        };
        const std::vector<Fix> whole = all.size() > 1 ? if_helpful(all) : std::vector<Fix>();
        if (whole.empty() || (!fixes.empty() && !is_better(whole[0], fixes[0]))) return;
        const FixSet set = find_smallest_fix(all, [&](const FixSet& each) {
            const std::vector<Fix> part = if_helpful(each);
            return !part.empty() && (is_enough(part[0]) || !is_better(whole[0], part[0]));
        });
        std::vector<Fix> found = set.size() > kMaxChanges ? std::vector<Fix>() : if_helpful(set);
        if (!found.empty() && holds_with_further_seeds(found[0]))
            fixes.insert(fixes.begin(), found[0]);
    }

    /// The first seed keeps the placement of the replicas, and the second one changes it too.
    std::vector<Rerun> run_with_further_seeds(const Plan& plan) {
        return reruns_.run_each(kFurtherSeeds, [&](std::size_t i) {
            Plan other = i == 0 ? reruns_.with_other_timing(plan, 1) : plan;
            other.seed += i;
            return other;
        });
    }

    /// Returns false if the fix has merely shifted the timing. A seed counts only if it has the
    /// problem, with the fix or without it.
    bool holds_with_further_seeds(Fix& fix) {
        const Impact problem = *reduced_problem(problems_for(fix), before_, fix.run.effects);
        const std::vector<Rerun> unchanged = run_with_further_seeds(plan_);
        const std::vector<Rerun> changed = run_with_further_seeds(*fix.plan);
        std::int64_t without = 0, with = 0;
        for (std::size_t i = 0; i < kFurtherSeeds; ++i) {
            const EffectSizes &before = unchanged[i].effects, &after = changed[i].effects;
            if (!unchanged[i].is_conclusive || !changed[i].is_conclusive ||
                (!is_problem(problem, before) && !is_problem(problem, after)))
                continue;
            without += before[problem];
            with += after[problem];
            fix.further_seeds += reduced_problem({problem}, before, after).has_value();
        }
        return with == 0 || (fix.further_seeds > 0 && with < without);
    }

    void append(const Fix& fix, std::vector<Advice>& all) const {
        SetArguments set = fix.set;
        if (fix.run.is_conclusive)
            std::ranges::move(without_removed_violations(expectations_, fix.run),
                              std::back_inserter(set));
        for (const std::size_t change : fix.changes) {
            for (Advice each : changes_[change]) {
                each.set = set;
                each.passes = fix.run.passes;
                each.tested = fix.run.is_conclusive;
                each.before = before_;
                each.after = fix.run.effects;
                each.further_seeds = fix.further_seeds;
                all.push_back(std::move(each));
            }
        }
    }

    const Plan& plan_;
    const ChangeablePlan& source_;
    Reruns& reruns_;
    const std::vector<checkers::Expectation> expectations_;
    const EffectSizes before_;
    const std::vector<Impact> problems_;
    std::vector<KeyChange> changes_;
};

}  // namespace

TestedAdvice test_advice(std::vector<KeyChange> changes, const Plan& plan,
                         const checkers::Verdict& verdict, const ChangeablePlan& source,
                         Reruns& reruns) {
    return AdviceTester(std::move(changes), plan, verdict, source, reruns).test();
}

}  // namespace assize::scenarios
