#include "reports/story/advice_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>
#include <tuple>

#include "checkers/effects.h"
#include "reports/story/dependence_text.h"
#include "reports/trace/timeline.h"
#include "reports/words/quoting.h"
#include "reports/words/sentences.h"

namespace assize::reports {

namespace {

/// Returns a clause such as "writes stop for 10 s instead of 24 s".
std::string comparison_in_words(checkers::Impact kind, std::int64_t before, std::int64_t after) {
    if (kind == checkers::Impact::kStuck)
        return after == 0    ? "nothing is stuck"
               : before == 0 ? "the run gets stuck"
                             : "the run is still stuck";
    const auto size = [&](std::int64_t value) {
        return is_duration(kind) ? short_duration(sim::Duration::milliseconds(value))
                                 : grouped(value);
    };
    const std::string_view subject = words_of_effect(kind).subject;
    const bool is_same = size(before) == size(after);
    const std::string_view adverb = is_same                                         ? "still "
                                    : before == 0 && kind != checkers::Impact::kLag ? "now "
                                                                                    : "";
    const std::string instead = !is_same && before != 0 ? " instead of " + size(before) : "";
    if (!is_duration(kind))
        return fmt::format("there {} {}{}{}", after == 1 ? "is" : "are", adverb,
                           count_of(after, subject), instead);
    const bool is_lag = kind == checkers::Impact::kLag;
    if (after == 0) return fmt::format("{} no longer {}", subject, is_lag ? "fall behind" : "stop");
    return fmt::format("{} {}{} {}{}", subject, adverb, is_lag ? "fall behind by" : "stop for",
                       size(after), instead);
}

/// Describes each problem that the run has with the fix or without it. The improvements come first.
std::string result_in_words(const checkers::Advice& advice) {
    using enum checkers::Impact;
    if (!advice.tested) return kNotTested;
    const checkers::EffectSizes &before = advice.before, &after = advice.after;
    std::vector<std::string> better, others;
    bool has_clear_gain = false;
    for (const checkers::Impact kind : checkers::kImpactsByPriority) {
        if (!is_problem(kind, before) && !is_problem(kind, after)) continue;
        // These two would only repeat an earlier clause.
        if (kind == kViolations && after[kind] == 0 && !better.empty()) continue;
        if (kind == kRefused && before[kind] <= before[kFailedSends] &&
            after[kind] <= after[kFailedSends])
            continue;
        // Commits wait for the same brokers as the reads, so they count only if they get worse.
        if (kind == kCommitOutage && has_clear_gain &&
            !is_clearly_smaller(kind, before[kind], after[kind]))
            continue;
        // Readers do not count as stopped while nothing is written, although they get nothing.
        if (kind == kReadOutage && after[kind] < before[kind] &&
            after[kWriteOutage] > after[kind] && after[kWriteOutage] * 2 > before[kind] &&
            !better.empty())
            continue;
        has_clear_gain |= is_clearly_smaller(kind, after[kind], before[kind]);
        const std::int64_t unit = is_duration(kind) ? 1000 : 1;
        (after[kind] == 0 || after[kind] / unit < before[kind] / unit ? better : others)
            .push_back(comparison_in_words(kind, before[kind], after[kind]));
    }
    std::string text = "Tested with this seed: " + listed(better);
    if (!others.empty()) text += (better.empty() ? "" : ", but ") + listed(others);
    if (!advice.passes) text += ". This change alone does not make the run pass";
    if (advice.further_seeds == 0) return text + ". No further seed has confirmed this.";
    return fmt::format("{}. It also helps with {}.", text,
                       count_of(advice.further_seeds, "further seed"));
}

std::string change_in_words(const checkers::Advice& advice, std::vector<std::string> where) {
    constexpr std::size_t kMaxNames = 3;
    if (where.size() > kMaxNames) {
        where[kMaxNames] = count_of(std::ssize(where) - std::int64_t{kMaxNames}, "other");
        where.resize(kMaxNames + 1);
    }
    if (advice.key == checkers::change::kRestart)
        return fmt::format("Restart {} after the fault, here at {}.", listed(where),
                           advice.proposed);
    if (advice.key == checkers::change::kThrottle)
        return fmt::format(
            "Throttle the replication with leader.replication.throttled.rate={0} and "
            "follower.replication.throttled.rate={0}.",
            advice.proposed);
    if (advice.key == checkers::change::kReplicas)
        return fmt::format("Move the replicas {} of {} to the brokers {}.", advice.present,
                           listed(where), advice.proposed);
    if (advice.key == checkers::change::kMembers)
        return fmt::format("Run {} with {} members instead of {}.", listed(where), advice.proposed,
                           advice.present);
    if (advice.key == "flush()")
        return fmt::format("Call flush() before abortTransaction() in {}.", listed(where));
    if (advice.key == checkers::change::kDeadLetters)
        return fmt::format(
            "Let {} send such a record to a dead-letter topic after a limited number of retries.",
            listed(where));
    if (advice.key.ends_with("_byte_rate"))
        return fmt::format("Raise the quota {} of {} from {} to {}.", advice.key, listed(where),
                           advice.present, advice.proposed);
    // These two settings hold lists of addresses, but the advice has only the number of servers. So
    // we cannot use the usual sentence "Set key=value".
    if (advice.key == "controller.quorum.voters" || advice.key == "zookeeper.connect") {
        return fmt::format("Run the quorum on {} nodes instead of {} (see {}).", advice.proposed,
                           advice.present, advice.key);
    }
    if (advice.key.ends_with("bandwidth")) {
        return fmt::format("Give {} a {} bandwidth of {} (it is {} now).", listed(where),
                           advice.key == "bandwidth" ? "network" : "disk", advice.proposed,
                           advice.present);
    }
    if (advice.key == "commitSync()")
        return fmt::format("Call commitSync() after processing in {}.", listed(where));
    if (advice.key == "sendOffsetsToTransaction()" || advice.key == "ConsumerGroupMetadata")
        return fmt::format("Use {} in {}.", advice.key, listed(where));
    if (advice.proposed == advice.where && where.size() > 1)
        return fmt::format("Give {} their own {}.", listed(where), advice.key);
    const bool is_general =
        advice.where == "brokers" || advice.where == "controllers" || advice.where == "cluster";
    const std::string present =
        fmt::format(" (it is {} now)", advice.present.empty() ? "not set" : advice.present);
    return fmt::format("Set {}={} on {}{}{}.", advice.key, advice.proposed,
                       is_general ? "the " : "", listed(where),
                       advice.present == "unknown" ? "" : present);
}

/// Equal changes in different places share one sentence.
bool is_same_change(const checkers::Advice& one, const checkers::Advice& other) {
    const auto change = [](const checkers::Advice& each) {
        return std::tuple(each.key, each.proposed == each.where ? "" : each.proposed, each.present);
    };
    return change(one) == change(other);
}

AdviceText fix_in_words(std::span<const checkers::Advice> fix) {
    std::vector<std::string> sentences, arguments;
    for (const checkers::Advice& advice : fix) {
        std::vector<std::string> where;
        for (const checkers::Advice& each : fix) {
            if (is_same_change(each, advice) && !sim::contains(where, each.where))
                where.push_back(each.where);
        }
        const auto is_same = [&](const auto& each) { return is_same_change(each, advice); };
        if (sim::find_where(fix, is_same) == &advice)
            sentences.push_back(
                fmt::format("{} Cost: {}.", change_in_words(advice, where), advice.cost));
    }
    for (const std::string& each : fix.front().set) arguments.push_back("--set " + for_shell(each));
    return {fmt::to_string(fmt::join(sentences, " ")), result_in_words(fix.front()),
            fmt::to_string(fmt::join(arguments, " "))};
}

void add_fixes(std::vector<AdviceText>& all, const std::vector<checkers::Advice>& advice) {
    constexpr std::size_t kMaxFixes = 3;
    for (auto first = advice.begin(); first != advice.end() && all.size() < kMaxFixes;) {
        const auto end = std::find_if(first, advice.end(), [&](const checkers::Advice& each) {
            return each.set != first->set || (each.set.empty() && each.key != first->key);
        });
        all.push_back(fix_in_words({first, end}));
        first = end;
    }
}

void add_known_cause(std::vector<AdviceText>& all, const RunSummary& run,
                     const checkers::CaveatInfo& caveat) {
    const auto has_it = [&](const std::vector<checkers::Advice>& advice) {
        return sim::find_by(advice, caveat.setting.key, &checkers::Advice::key) != nullptr;
    };
    // The workaround of a limit is generic, so a fix for this very run replaces it.
    const bool is_bug = caveat.kind == checkers::CaveatKind::kKafkaBug;
    const bool is_replaced =
        has_it(run.verdict.advice) || has_it(run.rejected_advice) ||
        (!is_bug && std::ranges::any_of(run.verdict.advice, &checkers::Advice::tested));
    if (!caveat.workaround.empty() && !is_replaced)
        all.push_back({as_sentence(caveat.workaround), kNotTested});
    if (!is_bug) return;
    all.push_back({caveat.fixed_by.empty()
                       ? "No release of Kafka is known to fix this bug."
                       : fmt::format("This bug is fixed by {}.", caveat.fixed_by)});
}

/// Adds the advice that no setting of a scenario can express.
void add_other_advice(std::vector<AdviceText>& all, const RunSummary& run,
                      const Headline& headline) {
    using checkers::ClientErrorKind;
    const checkers::RunImpact& impact = run.verdict.run_impact;
    const std::size_t count = all.size();
    if (!impact.rejections.empty()) {
        // The fix may end with a command, and the user must not copy a full stop with it.
        const auto most =
            std::ranges::max(impact.rejections, {}, &checkers::AccessRejection::times);
        std::string fix = as_sentence(most.fix);
        if (most.has_command && fix.size() > most.fix.size()) fix.pop_back();
        if (!fix.empty()) all.push_back({fix, kNotTested});
    }
    for (const checkers::Obstacle* each : main_obstacles(run.verdict, headline)) {
        if (!each->fix.empty()) all.push_back({each->fix, kNotTested});
    }
    const checkers::CaveatInfo* caveat = headline.about ? headline.about->caveat : nullptr;
    if (caveat && (all.size() == count || caveat->kind == checkers::CaveatKind::kKafkaBug))
        add_known_cause(all, run, *caveat);
    const auto* error = sim::find_by(impact.client_errors, ClientErrorKind::kReplaced,
                                     &checkers::ClientError::kind);
    if (error && headline.is_about_service)
        all.push_back(
            {fmt::format(
                 "If {} is meant to continue, give the newer producer its own transactional.id.",
                 error->client),
             kNotTested});
}

/// Says so if no setting reduces the main problem.
void add_lack_of_fix(std::vector<AdviceText>& all, const RunSummary& run,
                     const Headline& headline) {
    const std::vector<checkers::Impact> problems = problems_of(run.verdict);
    // Only the verdict of a complete run has all candidates for advice.
    if (problems.empty() || !has_effect(headline) || !run.completed) return;
    const checkers::Impact main = problems.front();
    const auto may_help = [&](const checkers::Advice& each) {
        return !each.tested || is_clearly_smaller(main, each.after[main], each.before[main]);
    };
    if (std::ranges::any_of(run.verdict.advice, may_help)) return;
    const std::string_view noun = words_of_effect(main).noun;
    const auto is_untested = [](const AdviceText& each) { return each.result == kNotTested; };
    if (std::ranges::any_of(all, is_untested)) return;
    if (!run.rejected_advice.empty()) {
        all.push_back(
            {fmt::format("No setting that was tried helped against {} reliably and without causing "
                         "something worse.",
                         noun)});
    } else if (!run.verdict.clients && (all.empty() || !run.verdict.advice.empty())) {
        all.push_back({fmt::format("Assize knows no setting that helps against {}.", noun)});
    }
}

}  // namespace

std::vector<AdviceText> advice_in_words(const RunSummary& run, const Headline& headline) {
    std::vector<AdviceText> all;
    add_fixes(all, run.verdict.advice);
    add_other_advice(all, run, headline);
    const bool is_redelivery =
        headline.impact && headline.impact->impact == checkers::Impact::kRepeated &&
        headline.about && !headline.about->caveat &&
        headline.about->guaranteed != checkers::Guaranteed::kYes &&
        sim::find_by(run.verdict.groups, headline.impact->group, &checkers::GroupSummary::group);
    if (is_redelivery) {
        all.push_back(
            {"No setting prevents all such duplicates. Make the processing idempotent, or "
             "write its results and the offsets in one transaction."});
    }
    add_lack_of_fix(all, run, headline);
    return all;
}

void add_advice(Document& document, const std::vector<AdviceText>& advice) {
    for (const AdviceText& each : advice) {
        // A change that ends with a command has no full stop.
        const bool is_joined = each.change.ends_with('.') && !each.result.empty();
        document.paragraph(is_joined ? each.change + " " + each.result : each.change);
        if (!is_joined) document.paragraph(each.result);
        if (!each.arguments.empty()) document.code("", each.arguments);
    }
}

}  // namespace assize::reports
