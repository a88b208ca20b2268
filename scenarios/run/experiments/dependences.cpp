#include "scenarios/run/experiments/dependences.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "reports/story/dependence_text.h"
#include "scenarios/run/experiments/needed_faults.h"
#include "scenarios/run/experiments/quantities.h"

namespace assize::scenarios {

namespace {

using checkers::Advice;
using Finding = reports::Dependence::Finding;

/// The largest number of changes that come from the scenario's own values.
constexpr std::size_t kMaxOwnChanges = 16;

struct Experiment {
    reports::Dependence result;
    Plan plan;
    KeyChange change = {};  // Empty if a fault is changed.
    std::optional<std::int64_t> removed = std::nullopt;
};

/// Returns words such as " on producer-1" if the key of a change is also changed in another way.
std::string place_of(const KeyChange& change, const std::vector<KeyChange>& all) {
    const auto has_key = [&](const KeyChange& each) { return each[0].key == change[0].key; };
    const bool is_setting = change[0].key.contains('.') && !change[0].where.empty();
    return is_setting && std::ranges::count_if(all, has_key) > 1 ? " on " + change[0].where : "";
}

/// Returns words such as " on 3 brokers" if more replicas have also required more brokers.
std::string growth_in(const KeyChange& change, const Plan& before, const Plan& after) {
    const auto brokers_of = [](const Plan& plan) {
        return std::ranges::count_if(plan.cluster.nodes, &model::NodeConfig::is_broker);
    };
    return change[0].key.ends_with("replication.factor") && brokers_of(after) > brokers_of(before)
               ? fmt::format(" on {} brokers", brokers_of(after))
               : "";
}

class Experimenter {
public:
    Experimenter(const Plan& plan, const checkers::Verdict& verdict, const ChangeablePlan& source,
                 Reruns& reruns)
        : plan_(plan), verdict_(verdict), source_(source), reruns_(reruns) {}

    MeasuredCauses measure() {
        const std::vector<std::int64_t> faults = sim::keys_of(verdict_.fault_names);
        if (faults.size() <= reports::kFewFaults) remove_each(faults);
        std::vector<KeyChange> advisable = changes_in(verdict_.advice, source_.scenario);
        if (faults.size() > reports::kFewFaults) find_needed_faults();
        change_each(advisable);
        change_each(changes_in(verdict_.probes, source_.scenario));
        if (faults.size() <= reports::kFewFaults && !faults.empty()) find_needed_faults();
        if (faults.size() > reports::kFewFaults && needed_) remove_each(*needed_);
        confirm();
        weaken_faults(faults);
        // A setting can save records from a reader's lag, but does not say where the lag comes
        // from.
        if (sizes_[checkers::Impact::kLag] > 0 || !verdict_.run_impact.deleted_unread.empty() ||
            std::ranges::none_of(done_,
                                 [&](const auto& each) { return is_decisive_setting(each); }))
            change_own_values(advisable);
        confirm();
        std::erase_if(advisable, [&](const KeyChange& each) {
            const Experiment* same = experiment_with(each);
            return same && (same->result.finding == Finding::kChance ||
                            same->result.finding == Finding::kMoved);
        });
        TestedAdvice advice = test_advice(std::move(advisable), plan_, verdict_, source_, reruns_);
        add_further_fixes(advice.advice);
        return {{.effect = effect_,
                 .tried = sim::collect<reports::Dependence>(done_, &Experiment::result),
                 .runs = reruns_.runs(),
                 .is_complete = !reruns_.has_run_out()},
                needed_,
                std::move(advice)};
    }

private:
    std::string name_of_fault(std::int64_t number) const {
        const std::string& own = verdict_.fault_names.at(number);
        const auto has_it = [&](const auto& each) { return each.second == own; };
        const std::string name = own.starts_with("a ") ? "the " + own.substr(2) : own;
        return std::ranges::count_if(verdict_.fault_names, has_it) == 1
                   ? name
                   : fmt::format("{} (fault {})", name, number + 1);
    }

    /// The result of its removal gives the whole name of a fault, which can be long.
    std::string short_name_of_fault(std::int64_t number, const Advice& change) const {
        const FaultKind& kind = kind_of(plan_.faults[static_cast<std::size_t>(number)].action);
        return kind.noun.empty() || change.key != "for"
                   ? fmt::format("fault {} ({})", number + 1, kind.name)
                   : name_of_fault(number);
    }

    /// The search for the needed faults protects a removal against chance, so less suffices for it.
    bool is_smaller(const Experiment& change, std::int64_t one, std::int64_t other) const {
        return effect_.is_smaller(one, other) ||
               (change.removed && one * 2 <= other && one < other && !effect_.is_time);
    }

    void find_needed_faults() {
        reruns_.with_small_budget([&] { needed_ = faults_needed_for(plan_, reruns_); });
    }

    Experiment without(const std::vector<std::int64_t>& faults) const {
        Experiment made{
            {reports::condition_without(faults.size() == 1 ? name_of_fault(faults[0]) : "")},
            plan_};
        for (const std::int64_t each : faults) {
            made.result.set.push_back(fmt::format("fault.{}.off=true", each));
            switch_off(made.plan, static_cast<std::size_t>(each));
        }
        if (faults.size() == 1) made.removed = faults[0];
        return made;
    }

    void remove_each(const std::vector<std::int64_t>& faults) {
        run(sim::collect<Experiment>(faults, [&](std::int64_t each) { return without({each}); }));
    }

    /// Shortens and weakens the faults that matter. If each can replace another, removes them all.
    void weaken_faults(const std::vector<std::int64_t>& faults) {
        std::vector<Experiment> all;
        bool has_cause = false;
        for (const Experiment& removal : done_) {
            if (!removal.removed || !removal.result.matters()) continue;
            has_cause = true;
            const auto fault = static_cast<std::size_t>(*removal.removed);
            for (const Advice& each : weaker_forms_of(fault, plan_, source_)) {
                Variation made = variation_of({each}, plan_, source_);
                if (!made.plan) continue;
                all.push_back({{reports::condition_of_fault(
                                    short_name_of_fault(*removal.removed, each), each),
                                each.present, std::move(made.set)},
                               std::move(*made.plan)});
            }
        }
        if (!has_cause && faults.size() > 1) all.push_back(without(faults));
        run(std::move(all));
    }

    const Experiment* experiment_with(const KeyChange& change) const {
        const auto is_same = [](const Advice& one, const Advice& other) {
            return one.key == other.key && one.proposed == other.proposed;
        };
        return sim::find_where(done_, [&](const Experiment& each) {
            return std::ranges::equal(each.change, change, is_same);
        });
    }

    void change_each(const std::vector<KeyChange>& changes) {
        std::vector<Experiment> all;
        for (const KeyChange& each : changes) {
            if (experiment_with(each)) continue;
            Variation made = variation_of(each, plan_, source_);
            if (!made.plan) continue;
            all.push_back({{reports::condition_of(each) + place_of(each, changes) +
                                growth_in(each, plan_, *made.plan),
                            reports::present_value_of(each), std::move(made.set)},
                           std::move(*made.plan),
                           each});
        }
        run(std::move(all));
    }

    bool is_decisive_setting(const Experiment& each) const {
        return !each.change.empty() && !each.change[0].cost.empty() &&
               each.change[0].key != checkers::change::kMembers && each.result.matters() &&
               each.result.after * (effect_.is_time ? 2 : 10) <= effect_.size;
    }

    /// Widens the candidates to everything that the scenario sets, and adds those that help.
    void change_own_values(std::vector<KeyChange>& advisable) {
        std::vector<KeyChange> changes;
        for (const Advice& each : easier_conditions(source_)) {
            // Fewer sends always harm fewer records.
            const bool is_rate = each.key.ends_with(".rate") || each.key.ends_with(".every");
            if (effect_.is_time || !is_rate) changes.push_back({each});
        }
        std::ranges::move(changes_in(defaults_of_settings(source_), source_.scenario),
                          std::back_inserter(changes));
        changes.resize(std::min(changes.size(), kMaxOwnChanges));
        std::erase_if(changes,
                      [&](const KeyChange& each) { return experiment_with(each) != nullptr; });
        change_each(changes);
        // A setting that cannot be changed alone may help together with another one.
        const bool needs_combination = std::ranges::any_of(changes, [&](const KeyChange& each) {
            return !experiment_with(each) && variation_of(each, plan_, source_).is_invalid;
        });
        std::ranges::copy_if(changes, std::back_inserter(advisable), [&](const KeyChange& each) {
            const Experiment* same = experiment_with(each);
            return (needs_combination || (same && same->result.matters())) && !each[0].cost.empty();
        });
    }

    /// Adds the combinations and the second values that the advice has found.
    void add_further_fixes(const std::vector<Advice>& advice) {
        std::vector<KeyChange> fixes;
        for (Advice each : advice) {
            if (!each.tested) continue;
            std::erase_if(each.set,
                          [](const std::string& one) { return one.starts_with("expect."); });
            if (fixes.empty() || fixes.back()[0].set != each.set) fixes.emplace_back();
            fixes.back().push_back(std::move(each));
        }
        for (const KeyChange& each : fixes) change_each({each});
        confirm();
    }

    /// Returns true if a run without the effect has harmed other records, or has another long wait.
    bool has_similar_effect(const Rerun& rerun) const {
        using enum checkers::Impact;
        const checkers::EffectSizes &before = sizes_, &after = rerun.effects;
        if (!is_duration(effect_.kind))
            return effect_.kind <= kStuck && rerun.size == 0 && after[effect_.kind] > 0 &&
                   before[effect_.kind] == effect_.size;
        const auto has_grown = [&](checkers::Impact kind) {
            return is_problem(kind, after) && after[kind] * 2 > effect_.size &&
                   is_clearly_smaller(kind, before[kind], after[kind]);
        };
        return !effect_.is_smaller(after[effect_.kind], effect_.size) || has_grown(kWriteOutage) ||
               has_grown(kReadOutage);
    }

    /// Returns true if a run has much less of another problem, or gets stuck.
    bool changes_other_effect(const Rerun& rerun) const {
        const auto has_changed = [&](checkers::Impact kind) {
            if (kind == checkers::Impact::kStuck && rerun.effects[kind] > sizes_[kind]) return true;
            return kind != effect_.kind && is_problem(kind, sizes_) &&
                   is_clearly_smaller(kind, rerun.effects[kind], sizes_[kind]);
        };
        return std::ranges::any_of(checkers::kImpactsByPriority, has_changed);
    }

    void run(std::vector<Experiment> all) {
        const auto runs = reruns_.run_each(all.size(), [&](std::size_t i) { return all[i].plan; });
        for (std::size_t i = 0; i < runs.size(); ++i) {
            const Rerun& rerun = runs[i];
            // Except for a removal, a change proves nothing if it leaves a fault without effect.
            const bool is_removal = std::ranges::any_of(all[i].plan.faults, &FaultPlan::is_off);
            if (is_removal ? !rerun.has_verdict : !rerun.is_conclusive) continue;
            reports::Dependence& result = all[i].result;
            result.after = rerun.size;
            if (is_smaller(all[i], rerun.size, effect_.size)) {
                result.finding = Finding::kUnconfirmed;
                result.elsewhere = has_similar_effect(rerun);
                if (is_duration(effect_.kind) ||
                    (result.elsewhere && effect_.kind < checkers::Impact::kStuck))
                    result.largest = rerun.effects[effect_.kind];
                if (result.elsewhere && !all[i].change.empty()) result.finding = Finding::kMoved;
            } else if (!all[i].change.empty()) {
                result.other_reason = rerun.other_reason;
                result.changes_other_effect = changes_other_effect(rerun);
            }
            done_.push_back(std::move(all[i]));
        }
    }

    /// Any change shifts the timing of a run, so an effect can vanish by chance. Repeats each
    /// experiment that has reduced it, with another timing in which the unchanged plan has it too.
    void confirm() {
        std::vector<Experiment*> open;
        for (Experiment& each : done_) {
            if (each.result.finding != Finding::kUnconfirmed) continue;
            // The search for the needed faults has tried more timings than this function does.
            if (each.removed && needed_ && !sim::contains(*needed_, *each.removed))
                each.result.finding = Finding::kChance;
            if (each.result.matters()) open.push_back(&each);
        }
        if (open.empty()) return;
        const auto recurs = [&](const Rerun& each) { return each.size * 2 >= effect_.size; };
        const auto unchanged = reruns_.run_each(
            2, [&](std::size_t i) { return reruns_.with_other_timing(plan_, i + 1); }, recurs);
        if (!recurs(unchanged.back())) return;
        const auto runs = reruns_.run_each(open.size(), [&](std::size_t i) {
            return reruns_.with_other_timing(open[i]->plan, unchanged.size());
        });
        for (std::size_t i = 0; i < runs.size(); ++i) {
            Finding& finding = open[i]->result.finding;
            if (!runs[i].has_verdict) continue;
            finding = is_smaller(*open[i], runs[i].size, unchanged.back().size)
                          ? Finding::kConfirmed
                          : Finding::kChance;
        }
    }

    const Plan& plan_;
    const checkers::Verdict& verdict_;
    const ChangeablePlan& source_;
    Reruns& reruns_;
    const checkers::Effect effect_ = main_effect(verdict_).value();
    const checkers::EffectSizes sizes_ = measure_effects(verdict_);
    std::optional<std::vector<std::int64_t>> needed_;
    std::vector<Experiment> done_;
};

}  // namespace

MeasuredCauses measure_causes(const Plan& plan, const checkers::Verdict& verdict,
                              const ChangeablePlan& source, Reruns& reruns) {
    return Experimenter(plan, verdict, source, reruns).measure();
}

}  // namespace assize::scenarios
