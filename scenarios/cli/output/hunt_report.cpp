#include "scenarios/cli/output/hunt_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/check.h"
#include "reports/terminal/caveat_text.h"
#include "reports/terminal/text_wrapper.h"
#include "reports/trace/timeline.h"
#include "scenarios/cli/options/seed.h"
#include "scenarios/hunt/attempt.h"
#include "scenarios/hunt/probes.h"

namespace assize::scenarios {

namespace {

constexpr std::size_t kPageColumns = 100;
constexpr std::size_t kHeadColumns = 11;  // As wide as "reproduce  ".
constexpr std::size_t kSeedsShown = 3;
constexpr std::size_t kAnnotations = 9;

std::string many(std::int64_t count, std::string_view what) {
    return fmt::format("{} {}{}", reports::grouped(count), what, count == 1 ? "" : "s");
}

std::string_view label_of(const FailureKind& kind) {
    if (kind.failure.property == kCrashProperty) return "CRASHED";
    if (kind.failure.property == kDeterminismProperty) return "NOT DETERMINISTIC";
    if (kind.failure.signature.ends_with(kNotAsExpected)) return "NOT AS EXPECTED";
    return "VIOLATED";
}

std::string seeds_of(const FailureKind& kind) {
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

class HuntPage {
public:
    HuntPage(const HuntResult& result, reports::Color color) : result_(result), color_(color) {}

    void write_kind(const FailureKind& kind) {
        const std::string_view label = label_of(kind);
        const std::string name =
            kind.failure.property != kCrashProperty && kind.failure.property != kDeterminismProperty
                ? "  " + kind.failure.property
                : "";
        const std::size_t first = wrapper_.lines().size();
        wrapper_.line(fmt::format("{}{}   {}{}", label, name, many(kind.runs, "run"),
                                  kind.was_known ? "; known from the corpus" : ""));
        if (color_ == reports::Color::kYes) {
            wrapper_.lines()[first].insert(label.size(), "\x1b[0m").insert(0, "\x1b[1;31m");
        }
        write("", kind.failure.summary);
        write("expected", kind.failure.expected);
        write("observed", kind.failure.observed.substr(0, kind.failure.observed.find('\n')));
        write("unpromised", kind.failure.unpromised);
        if (const checkers::CaveatInfo* caveat = checkers::find_caveat(kind.failure.caveat)) {
            write("caveat", fmt::format("{}: {}", reports::caveat_label(*caveat), caveat->summary));
        }
        if (!kind.open_plan.empty()) {
            write("open", fmt::format("known and open: the plan {} of the library has this "
                                      "signature, and says what is known",
                                      kind.open_plan));
        }
        write("also", fmt::format("{}", fmt::join(kind.also, ", ")));
        if (kind.runs > 0) write("seeds", seeds_of(kind));
        write("plan", plan_of_kind(kind));
        write_command("reproduce", kind.reproduce);
        wrapper_.blank();
    }

    void write_numbers() {
        const auto kinds = static_cast<std::int64_t>(result_.kinds.size());
        const std::int64_t ms = std::max<std::int64_t>(result_.wall_ns / 1'000'000, 1);
        const std::string failures = kinds > 0 ? many(kinds, "kind") + " of failure"
                                     : result_.loss_seeds.empty()
                                         ? "no failure"
                                         : "losses, but none that fails the hunt (see --strict)";
        write("runs", fmt::format("{}, {} a second; {}", many(result_.runs, "seed"),
                                  reports::grouped(result_.runs * 1000 / ms), failures));
        for (const auto& [reason, open] : result_.open) {
            write("open", fmt::format("{} {}, first with seed {}", many(open.runs, "run"), reason,
                                      seed_text(open.seed)));
        }
        write_losses();
        write_caveats();
        if (result_.replayed > 0) {
            std::vector<std::string> corpus_statuses;
            for (const auto& [corpus_status, count] : result_.corpus) {
                corpus_statuses.push_back(fmt::format("{} {}", count, corpus_status));
            }
            write("corpus", fmt::format("{}: {}", many(result_.replayed, "plan"),
                                        fmt::join(corpus_statuses, ", ")));
        }
        if (!result_.probes.empty()) {
            write("probes",
                  fmt::format("{} of {} reached; last new behaviour in run {}",
                              result_.probes.size(), all_probes().size(), result_.last_new_run));
        }
        write("repeated", fmt::format("{} to compare traces; all runs: {:016x}",
                                      many(result_.repeated, "run"), result_.trace_hash));
    }

    void write_losses() {
        if (result_.loss_seeds.empty()) return;
        write("lost",
              fmt::format("acknowledged records in {} of {}, first with seed {}",
                          reports::grouped(result_.runs_with_loss), many(result_.runs, "run"),
                          seed_text(result_.loss_seeds.front())));
        std::vector<std::string> harmless;
        for (const auto& [kind, alone] : result_.single_faults) {
            if (alone.runs_with_loss == 0) {
                harmless.push_back(fmt::format("{} ({})", kind, many(alone.runs, "run")));
                continue;
            }
            std::vector<std::string> advice;
            for (const auto& [text, runs] : alone.advice) advice.push_back(text);
            std::ranges::stable_sort(
                advice, std::greater(),
                [&all = alone.advice](const std::string& text) { return all.at(text); });
            write("", fmt::format(
                          "{} alone loses records, in {} of {}. Advice: {}", kind,
                          alone.runs_with_loss, many(alone.runs, "run"),
                          advice.empty() ? "none" : fmt::format("{}", fmt::join(advice, ", "))));
        }
        if (!harmless.empty())
            write("", fmt::format("no loss with only {}", fmt::join(harmless, ", ")));
    }

    void write_caveats() {
        std::vector<const checkers::CaveatInfo*> met = checkers::list_caveats();
        std::erase_if(met, [&](const checkers::CaveatInfo* each) {
            const std::string id(each->id);
            return !result_.caveats.contains(id) || !result_.caveat_seeds.contains(id);
        });
        std::ranges::stable_sort(met, reports::is_more_urgent);
        const auto row = [&](std::string_view head, const auto&... cells) {
            write_command(head, fmt::format("{:<19}  {:>7}  {:<12}  {}", cells...));
        };
        if (!met.empty()) row("caveats", "kind", "runs", "first seed", "id");
        for (const checkers::CaveatInfo* each : met) {
            const std::string id(each->id);
            row("", each->is_open() ? "open" : to_string(each->kind),
                reports::grouped(result_.caveats.at(id)), seed_text(result_.caveat_seeds.at(id)),
                id);
        }
        if (result_.runs == 0) return;
        const std::int64_t unscoped = result_.runs_with_unscoped_caveat;
        write("unscoped",
              fmt::format("{} ({:.2f}%) had a caveat that may explain any later violation",
                          many(unscoped, "run"),
                          100 * static_cast<double>(unscoped) / static_cast<double>(result_.runs)));
    }

    void write(std::string_view head, const std::string& text) {
        if (!text.empty()) wrapper_.text(reports::padded(head, kHeadColumns), text);
    }
    /// Never clipped or broken: users copy it.
    void write_command(std::string_view head, const std::string& command) {
        wrapper_.lines().push_back(reports::padded(head, kHeadColumns) + command);
    }

    std::string text() const { return fmt::format("{}\n", fmt::join(wrapper_.lines(), "\n")); }

private:
    const HuntResult& result_;
    const reports::Color color_;
    reports::TextWrapper wrapper_{kPageColumns};
};

/// Escapes a text for a workflow command. `more` has the characters that end a property.
std::string for_github(std::string_view text, std::string_view more) {
    std::string escaped;
    for (const char c : text) {
        const bool is_special = c == '%' || c == '\r' || c == '\n' || more.find(c) != more.npos;
        escaped += is_special ? fmt::format("%{:02X}", static_cast<int>(c)) : std::string(1, c);
    }
    return escaped;
}

}  // namespace

std::string hunt_report(const HuntResult& result, reports::Color color) {
    HuntPage page(result, color);
    for (const FailureKind& kind : result.kinds) page.write_kind(kind);
    page.write_numbers();
    for (const std::string& each : commands_of(result.parts)) page.write_command("reproduce", each);
    return page.text();
}

std::string hunt_progress(const HuntResult& result) {
    const std::int64_t ms = std::max<std::int64_t>(result.wall_ns / 1'000'000, 1);
    return fmt::format("{}, {}/s, {} of failure, last new behaviour in run {}",
                       many(result.runs, "run"), result.runs * 1000 / ms,
                       many(static_cast<std::int64_t>(result.kinds.size()), "kind"),
                       result.last_new_run);
}

std::string github_annotations(const HuntResult& result) {
    std::string text;
    for (std::size_t i = 0; i < std::min(result.kinds.size(), kAnnotations); ++i) {
        const FailureKind& kind = result.kinds[i];
        const std::string& file = kind.scenario.empty() ? kind.plan_file : kind.scenario;
        const std::string message = fmt::format("{}\n{}\nreproduce: {}", kind.failure.summary,
                                                many(kind.runs, "run"), kind.reproduce);
        text += fmt::format("::error file={},title={}::{}\n", for_github(file, ":,"),
                            for_github(kind.failure.property, ":,"), for_github(message, ""));
    }
    if (result.kinds.size() > kAnnotations) {
        text += fmt::format("::error title=more::{} more kinds of failures: see the report\n",
                            result.kinds.size() - kAnnotations);
    }
    return text;
}

}  // namespace assize::scenarios
