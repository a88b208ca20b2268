#include "scenarios/cli/output/hunt_words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>

#include "checkers/caveat_list.h"
#include "reports/story/caveat_text.h"
#include "reports/trace/timeline.h"
#include "scenarios/cli/options/seed.h"
#include "scenarios/hunt/attempt.h"
#include "sim/stable_sort.h"

namespace assize::scenarios::hunt_words {

namespace {

constexpr std::size_t kSeedsShown = 3;

std::string seeds_of(const FailureKind& kind) {
    if (kind.seeds.empty()) return {};
    std::vector<std::string> shown;
    for (const std::uint64_t seed : kind.seeds) {
        if (shown.size() < kSeedsShown) shown.push_back(seed_text(seed));
    }
    const std::int64_t others = kind.runs - static_cast<std::int64_t>(shown.size());
    if (others > 0) shown.push_back(fmt::format("and {} more", reports::grouped(others)));
    return fmt::format("{}", fmt::join(shown, ", "));
}

std::string plan_of_kind(const FailureKind& kind) {
    if (kind.failure.signature.ends_with(kNotAsExpected)) return {};
    if (kind.plan_file.empty()) return "could not be written";
    if (kind.shrink_runs == 0) return kind.plan_file;
    return fmt::format("{}   ({}; {} before it was shrunk)", kind.plan_file,
                       many(static_cast<std::int64_t>(kind.faults), "fault"), kind.faults_found);
}

/// The features of about the second half of the runs show whether a longer hunt would reach more.
std::string growth_of(const HuntResult& result) {
    const GrowthPoint& last = result.growth.back();
    std::string text = many(last.features, "feature");
    const auto half = std::find_if(result.growth.rbegin(), result.growth.rend(),
                                   [&](const auto& each) { return each.runs <= last.runs / 2; });
    if (half != result.growth.rend() && half->runs > 0) {
        text += fmt::format(", {} of them after run {}",
                            reports::grouped(last.features - half->features),
                            reports::grouped(half->runs));
    }
    return result.parts.size() > 1 ? text + " (of the part with the most features)" : text;
}

}  // namespace

std::string many(std::int64_t count, std::string_view what) {
    return fmt::format("{} {}{}", reports::grouped(count), what, count == 1 ? "" : "s");
}

std::string_view label_of(const FailureKind& kind) {
    if (kind.failure.property == kCrashProperty) return "CRASHED";
    if (kind.failure.property == kDeterminismProperty) return "NOT DETERMINISTIC";
    if (kind.failure.signature.ends_with(kNotAsExpected)) return "NOT AS EXPECTED";
    return "VIOLATED";
}

std::string title_of(const FailureKind& kind) {
    const std::string& property = kind.failure.property;
    const bool is_in_label = property == kCrashProperty || property == kDeterminismProperty;
    return fmt::format("{}   {}{}", is_in_label ? "" : "  " + property,
                       many(kind.runs, kind.run_folder.empty() ? "run" : "session"),
                       kind.was_known ? "; known from the corpus" : "");
}

std::vector<Line> lines_of(const FailureKind& kind) {
    const Failure& failure = kind.failure;
    std::vector<Line> lines{{"expected", failure.expected},
                            {"observed", failure.observed.substr(0, failure.observed.find('\n'))},
                            {"unpromised", failure.unpromised}};
    if (const checkers::CaveatInfo* caveat = checkers::find_caveat(failure.caveat)) {
        lines.push_back(
            {"caveat", fmt::format("{}: {}", reports::caveat_label(*caveat), caveat->summary)});
    }
    if (!kind.open_plan.empty()) {
        lines.push_back({"open", fmt::format("known and open: the plan {} of the library has this "
                                             "signature, and says what is known",
                                             kind.open_plan)});
    }
    lines.push_back({"also", fmt::format("{}", fmt::join(kind.also, ", "))});
    lines.push_back({"seeds", seeds_of(kind)});
    lines.push_back({"plan", plan_of_kind(kind)});
    if (kind.tries > 0) {
        lines.push_back(
            {"", fmt::format("fails in {} of {}", kind.failed_tries, many(kind.tries, "session"))});
    }
    return lines;
}

Line runs_line(const HuntResult& result) {
    const auto kinds = static_cast<std::int64_t>(result.kinds.size());
    const std::int64_t ms = std::max<std::int64_t>(result.wall_ns / 1'000'000, 1);
    const std::string failures = kinds > 0 ? many(kinds, "kind") + " of failure"
                                 : result.runs_with_loss == 0
                                     ? "no failure"
                                     : "losses, but none that fails the hunt (see --strict)";
    if (result.sessions) {
        const std::string more =
            result.repeated > 0 ? fmt::format(", and {} to shrink", result.repeated) : "";
        return {"sessions", fmt::format("{} in {} s{}; {}", reports::grouped(result.runs),
                                        ms / 1000, more, failures)};
    }
    return {"runs", fmt::format("{}, {} a second; {}", many(result.runs, "seed"),
                                reports::grouped(result.runs * 1000 / ms), failures)};
}

std::vector<Line> loss_lines(const HuntResult& result) {
    if (result.runs_with_loss == 0) return {};
    const std::string first = result.loss_seeds.empty()
                                  ? ""
                                  : ", first with seed " + seed_text(result.loss_seeds.front());
    std::vector<Line> lines{{"lost", fmt::format("acknowledged records in {} of {}{}",
                                                 reports::grouped(result.runs_with_loss),
                                                 many(result.runs, "run"), first)}};
    std::vector<std::string> harmless;
    for (const auto& [kind, alone] : result.single_faults) {
        if (alone.runs_with_loss == 0) {
            harmless.push_back(fmt::format("{} ({})", kind, many(alone.runs, "run")));
            continue;
        }
        std::vector<std::string> advice;
        for (const auto& [text, runs] : alone.advice) advice.push_back(text);
        sim::stable_sort(advice, std::greater(),
                         [&all = alone.advice](const std::string& text) { return all.at(text); });
        if (advice.empty()) advice.emplace_back("none");
        lines.push_back({"", fmt::format("{} alone loses records, in {} of {}. Advice: {}", kind,
                                         alone.runs_with_loss, many(alone.runs, "run"),
                                         fmt::join(advice, ", "))});
    }
    if (!harmless.empty()) {
        lines.push_back({"", fmt::format("no loss with only {}", fmt::join(harmless, ", "))});
    }
    return lines;
}

std::vector<Line> coverage_lines(const HuntResult& result) {
    std::vector<Line> lines;
    if (result.runs > 0 && !result.sessions) {
        const std::int64_t unscoped = result.runs_with_unscoped_caveat;
        const double share = static_cast<double>(unscoped) / static_cast<double>(result.runs);
        lines.push_back(
            {"unscoped",
             fmt::format("{} ({:.2f}%) had a caveat that may explain any later violation",
                         many(unscoped, "run"), 100 * share)});
    }
    if (result.replayed > 0) {
        std::vector<std::string> corpus_statuses;
        for (const auto& [corpus_status, count] : result.corpus) {
            corpus_statuses.push_back(fmt::format("{} {}", count, corpus_status));
        }
        lines.push_back({"corpus", fmt::format("{}: {}", many(result.replayed, "plan"),
                                               fmt::join(corpus_statuses, ", "))});
    }
    if (result.sessions) {
        std::vector<std::string> fired;
        for (const auto& [kind, times] : result.sessions->fired) {
            fired.push_back(fmt::format("{} ({})", kind, times));
        }
        lines.push_back({"fired", fmt::format("{}", fmt::join(fired, ", "))});
        for (const auto& each : result.sessions->unchecked) lines.push_back({"unchecked", each});
        for (const auto& each : result.sessions->notes) lines.push_back({"note", each});
        return lines;
    }
    if (!result.probes.empty()) {
        lines.push_back(
            {"probes",
             fmt::format("{} of {} reached; last new probe or failure in run {}",
                         result.probes.size(), all_probes().size(), result.last_new_run)});
    }
    if (!result.growth.empty()) lines.push_back({"growth", growth_of(result)});
    lines.push_back({"repeated", fmt::format("{} to compare traces; all runs: {:016x}",
                                             many(result.repeated, "run"), result.trace_hash)});
    return lines;
}

std::vector<const checkers::CaveatInfo*> caveats_met(const HuntResult& result) {
    std::vector<const checkers::CaveatInfo*> met = checkers::list_caveats();
    std::erase_if(met, [&](const checkers::CaveatInfo* each) {
        const std::string id(each->id);
        return !result.caveat_seeds.contains(id) || !result.caveats.contains(id);
    });
    sim::stable_sort(met, reports::is_more_urgent);
    return met;
}

std::vector<Probe> missing_probes(const HuntResult& result) {
    if (result.sessions) return {};
    std::vector<Probe> missing = all_probes();
    std::erase_if(
        missing, [&](const Probe& each) { return result.probes.contains(std::string(each.name)); });
    return missing;
}

}  // namespace assize::scenarios::hunt_words
