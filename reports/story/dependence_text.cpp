#include "reports/story/dependence_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "reports/trace/timeline.h"
#include "reports/words/sentences.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

using checkers::Advice;

/// The rows are in the order of checkers::kImpactsByPriority.
constexpr EffectWords kEffectWords[] = {
    {"the loss", "lost record"},
    {"the torn transactions and aborted reads", "torn or aborted result"},
    {"the skips", "skipped record"},
    {"the wrong results", "wrong result"},
    {"the stall", "stuck item"},
    {"the duplicates", "duplicated record"},
    {"the reordering", "reordered record"},
    {"the stale access", "stale permission"},
    {"the violation", "violated guarantee"},
    {"the restart loop", "restart loop"},
    {"the fatal error", "stopped client"},
    {"the failed sends", "failed send"},
    {"the rejections", "rejection"},
    {"the elections", "needless election"},
    {"the write outage", "writes"},
    {"the read outage", "reads"},
    {"the commit outage", "commits"},
    {"the lag", "readers"},
    {"the idle reader", "idle reader"},
    {"the gap after the restart", "missed record"},
    {"the exceeded limit", "exceeded limit"},
    {"the abandoned sends", "abandoned send"},
};
static_assert(std::size(kEffectWords) == checkers::kImpactsByPriority.size());

/// Returns "a", "a or b", or "a, b or c".
std::string any_of_these(std::vector<std::string> phrases) {
    constexpr std::size_t kMaxPhrases = 5;
    if (phrases.size() > kMaxPhrases) {
        const auto rest = static_cast<std::int64_t>(phrases.size() - kMaxPhrases + 1);
        phrases.resize(kMaxPhrases - 1);
        phrases.push_back(
            fmt::format("with {} that verdict.json lists", count_of(rest, "other change")));
    }
    const std::string last = phrases.back();
    phrases.pop_back();
    return phrases.empty() ? last : fmt::format("{}, or {}", fmt::join(phrases, ", "), last);
}

std::string condition_of_one(const Advice& change) {
    const auto& [key, value, where] = std::tie(change.key, change.proposed, change.where);
    if (key == checkers::change::kMembers)
        return fmt::format("with {} members in {}", value, where);
    if (key == checkers::change::kRestart)
        return fmt::format("with a restart of {} at {}", where, value);
    if (key == checkers::change::kThrottle)
        return fmt::format("with a replication throttle of {} bytes a second", value);
    if (key == "controller.quorum.voters" || key == "zookeeper.connect")
        return fmt::format("with a quorum of {} nodes", value);
    if (key == checkers::change::kReplicas)
        return fmt::format("with the replicas of {} on the brokers {}", where, value);
    if (key == checkers::change::kDeadLetters) return "with a dead-letter topic";
    if (key == "commitSync()") return "with commitSync() after processing";
    if (key == "group.instance.id") return "with a group.instance.id for each member";
    if (key.ends_with("()") || key == "ConsumerGroupMetadata" || value == where)
        return "with " + key;
    if (key.ends_with("bandwidth") && !where.empty())
        return fmt::format("with {}={} on {}", key, value, where);
    return fmt::format("with {}={}", key, value);
}

class DependenceWriter {
public:
    explicit DependenceWriter(const Experiments& all) : all_(all), effect_(all.effect) {}

    DependenceText write() && {
        constexpr std::size_t kMaxSizes = 5;
        std::map<std::int64_t, std::vector<const Dependence*>> by_size;
        for (const Dependence& each : all_.tried) {
            if (!each.matters()) continue;
            const auto same = std::ranges::find_if(by_size, [&](const auto& entry) {
                return size_in_words(entry.first) == size_in_words(each.after);
            });
            by_size[same == by_size.end() ? each.after : same->first].push_back(&each);
        }
        for (const auto& [size, changes] : by_size) {
            if (text_.sentences.size() < kMaxSizes) add_size(size, changes);
        }
        add_rest();
        const std::string size = effect_.is_time && is_duration(effect_.kind) && !all_.is_on_model
                                     ? " of " + size_in_words(effect_.size)
                                     : "";
        const bool is_plural = words_of_effect(effect_.kind).noun.ends_with('s') &&
                               !words_of_effect(effect_.kind).noun.ends_with("ss");
        text_.title = fmt::format("What {}{} depend{} on (measured in {}{})",
                                  words_of_effect(effect_.kind).noun, size, is_plural ? "" : "s",
                                  count_of(all_.runs, "further run"),
                                  all_.is_on_model ? " on the model" : "");
        if (all_.is_on_model)
            text_.sentences.insert(text_.sentences.begin(),
                                   "On the model, " + clause_for(effect_.size) + ".");
        return std::move(text_);
    }

private:
    std::string size_in_words(std::int64_t size) const {
        return effect_.is_time ? short_duration(sim::Duration::milliseconds(size)) : grouped(size);
    }

    std::string clause_for(std::int64_t size) const {
        using enum checkers::Impact;
        if (size == 0) return "this effect does not occur";
        if (effect_.kind == kExceededLimits) return effect_.subject + " is " + size_in_words(size);
        if (effect_.is_time)
            return (effect_.kind == kLag ? "it is " : "it lasts ") + size_in_words(size);
        return fmt::format(
            "there {} {}", size == 1 ? "is" : "are",
            count_of(size,
                     effect_.kind == kViolations ? "case" : words_of_effect(effect_.kind).subject));
    }

    /// Returns a remark if a run has another effect of this kind that is worth a mention.
    std::string other_effect_of(const Dependence& change) const {
        constexpr std::int64_t kNoticedMs = 5'000;
        const std::int64_t size = change.largest;
        if (!effect_.is_time && size > 0)
            return fmt::format("but {} {} affected instead", count_of(size, "other record"),
                               size == 1 ? "is" : "are");
        if (size > kNoticedMs && size * 2 > change.after * 3)
            return "another one lasts " + size_in_words(size);
        return change.elsewhere ? "but a similar effect occurs" : "";
    }

    void add_size(std::int64_t size, const std::vector<const Dependence*>& changes) {
        const auto phrase = [&](const Dependence* each) {
            std::vector<std::string> remarks;
            if (const std::string other = other_effect_of(*each); !other.empty())
                remarks.push_back(other);
            if (each->finding != Dependence::Finding::kConfirmed && is_any_confirmed())
                remarks.emplace_back("with this seed");
            return each->what +
                   (each->instead_of.empty() ? "" : " instead of " + each->instead_of) +
                   (remarks.empty() ? "" : fmt::format(" ({})", fmt::join(remarks, "; ")));
        };
        text_.sentences.push_back(as_sentence(
            clause_for(size) + " " + any_of_these(sim::collect<std::string>(changes, phrase))));
    }

    bool is_any_confirmed() const {
        return sim::find_by(all_.tried, Dependence::Finding::kConfirmed, &Dependence::finding) !=
               nullptr;
    }

    /// Says what was tried in vain, and how certain the results are.
    void add_rest() {
        const bool has_dependence = !text_.sentences.empty();
        std::vector<std::string> same, others, chance, moved;
        for (const Dependence& each : all_.tried) {
            if (each.finding == Dependence::Finding::kChance) chance.push_back(each.what);
            if (each.finding == Dependence::Finding::kMoved) moved.push_back(each.what);
            // A change that matters for another effect must not seem useless.
            if (each.finding != Dependence::Finding::kNotSmaller ||
                (each.changes_other_effect && has_dependence))
                continue;
            (size_in_words(each.after) == size_in_words(effect_.size) ? same : others)
                .push_back(each.what);
        }
        if (has_dependence && !is_any_confirmed())
            text_.sentences.emplace_back("No other seed has confirmed this.");
        if (!moved.empty())
            text_.sentences.push_back(
                fmt::format("A similar effect replaces it {}.", any_of_these(moved)));
        same.insert(same.end(), others.begin(), others.end());
        if (!same.empty())
            text_.sentences.push_back(fmt::format("It does not {} {}.",
                                                  others.empty() ? "change" : "get much smaller",
                                                  any_of_these(same)));
        if (!same.empty() && has_dependence) text_.in_vain = text_.sentences.back();
        if (!chance.empty() && !has_dependence)
            text_.sentences.push_back(
                fmt::format("It is smaller {}, but only with this seed.", any_of_these(chance)));
        if (!all_.is_complete)
            text_.sentences.emplace_back(
                "Some changes were not tried. --max-rerun-events raises the budget.");
    }

    const Experiments& all_;
    const checkers::Effect& effect_;
    DependenceText text_;
};

}  // namespace

const EffectWords& words_of_effect(checkers::Impact kind) {
    return kEffectWords[priority_of(kind)];
}

std::string condition_without(const std::string& fault) {
    return "without " + (fault.empty() ? "all the faults" : fault);
}

std::string condition_of_fault(const std::string& fault, const Advice& change) {
    return change.key == "for" ? fmt::format("if {} lasts {}", fault, change.proposed)
                               : fmt::format("if {} has {}={}", fault, change.key, change.proposed);
}

std::string condition_of(const std::vector<Advice>& changes) {
    std::vector<std::string> keys, conditions;
    for (const Advice& each : changes) {
        if (sim::contains(keys, each.key)) continue;
        keys.push_back(each.key);
        Advice general = each;
        const auto places = std::ranges::count(changes, each.key, &Advice::key);
        if (places > 1 && each.key.ends_with("bandwidth")) general.where = count_of(places, "host");
        conditions.push_back(condition_of_one(general));
    }
    return listed(conditions);
}

std::string present_value_of(const std::vector<Advice>& changes) {
    const Advice& first = changes.front();
    const auto differs = [&](const Advice& each) {
        return each.key != first.key || each.present != first.present;
    };
    const bool is_phrase = first.present.contains(' ') && first.key != checkers::change::kReplicas;
    return is_phrase || std::ranges::any_of(changes, differs) ? "" : first.present;
}

DependenceText in_words(const Experiments& experiments) {
    if (experiments.tried.empty() && experiments.is_complete) return {};
    return DependenceWriter(experiments).write();
}

}  // namespace assize::reports
