#include "scenarios/tools/hunt/corpus.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "reports/json/json_text.h"
#include "reports/words/sentences.h"
#include "scenarios/batch/results/plan_comment.h"
#include "scenarios/batch/workers/run_plans.h"
#include "scenarios/cli/command.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/progress.h"
#include "scenarios/format/plan_file.h"
#include "scenarios/os/cores.h"
#include "scenarios/plan/suggest.h"
#include "scenarios/tools/hunt/failing_plan.h"
#include "scenarios/tools/serve/session_replay.h"

namespace assize::scenarios {

namespace {

using CorpusJson = nlohmann::ordered_json;

const std::vector<std::string> kCorpusActions{"add", "list", "verify"};

struct CorpusOptions {
    std::string action;
    std::string plan;
    std::string folder = "corpus";
    int workers = number_of_cores();
    bool update = false;
    Judged judged = Judged::kPromises;
};

CorpusJson json_of_entry(const CorpusEntry& corpus_entry) {
    return {{"path", corpus_entry.path},
            {"property", corpus_entry.failure.property},
            {"signature", corpus_entry.failure.signature},
            {"summary", corpus_entry.failure.summary},
            {"open", corpus_entry.is_open()}};
}

// --- add

/// Returns the file of a smaller plan for the same failure, if the corpus has one.
std::optional<std::string> find_smaller(const std::string& folder, const FailingPlan& failing) {
    const auto corpus = read_corpus(folder);
    const CorpusEntry* corpus_entry = corpus ? find_open(*corpus, failing.failure) : nullptr;
    const auto size = [](const Plan& plan) { return to_toml(plan, Defaults::kOmitted).size(); };
    const bool is_same =
        corpus_entry && corpus_entry->plan.cluster.bug == failing.plan.cluster.bug &&
        corpus_entry->failure.unpromised.empty() == failing.failure.unpromised.empty();
    if (!is_same || size(corpus_entry->plan) >= size(failing.plan)) return std::nullopt;
    return corpus_entry->path;
}

ExitCode add_to_corpus(const CorpusOptions& options, const CommonOptions& common) {
    if (options.plan.empty()) {
        return print_error(ExitCode::kUsage,
                           "corpus add needs a run or a plan (RUN|PLAN), such as out/latest");
    }
    const auto failing = find_failing_plan(
        options.plan, {},
        {.judged = options.judged, .caveats = {}, .strict = options.judged == Judged::kAll});
    if (!failing) return print_error_lines(failing.error().code, failing.error().why);
    const auto text = read_text(failing->path);
    const std::string note = text ? note_in(comment_at_top(*text)) : "";
    const auto smaller = find_smaller(options.folder, *failing);
    const auto path =
        smaller ? *smaller : keep(options.folder, failing->plan, failing->failure, note);
    if (!path) return print_error(ExitCode::kCannotWrite, path.error());
    if (common.json) {
        fmt::print("{}", reports::json_text({{"path", *path}}, reports::JsonLayout::kDocument));
    }
    reports::Document document(
        reports::Tone::kGood, "",
        smaller ? "The corpus already has this failure, and kept the smaller plan"
                : "The failure was added to the corpus");
    document.paragraph(fmt::format("{}: {}", failing->failure.property, failing->failure.summary));
    document.code("Plan", *path);
    print_document(document, common);
    return ExitCode::kHeld;
}

// --- list

ExitCode list_corpus(const std::vector<CorpusEntry>& corpus, const CommonOptions& common) {
    if (common.json) {
        CorpusJson all = CorpusJson::array();
        for (const CorpusEntry& corpus_entry : corpus) all.push_back(json_of_entry(corpus_entry));
        fmt::print("{}", reports::json_text({{"corpus", all}}, reports::JsonLayout::kDocument));
    }
    reports::Document document(reports::Tone::kGood, "",
                               fmt::format("The corpus has {} ({} not fixed yet)",
                                           reports::count_of(std::ssize(corpus), "failure"),
                                           std::ranges::count_if(corpus, &CorpusEntry::is_open)));
    for (const CorpusEntry& corpus_entry : corpus) {
        document.footer();
        document.code(!corpus_entry.error.empty() ? "Unreadable"
                      : corpus_entry.is_open()    ? "Not fixed"
                                                  : "Fixed",
                      corpus_entry.path);
        document.paragraph(corpus_entry.failure.summary);
    }
    if (!corpus.empty()) print_document(document, common);
    return ExitCode::kHeld;
}

// --- verify

std::vector<CorpusStatus> find_statuses(const std::vector<CorpusEntry>& corpus,
                                        const CorpusOptions& options, const CommonOptions& common) {
    ProgressLine progress(common, "verifying");
    std::vector<CorpusStatus> corpus_statuses(corpus.size(), CorpusStatus::kStale);
    std::size_t ended = 0;
    const auto interrupted = [&] {
        progress.show([&] { return fmt::format("{} of {} plans", ended, corpus.size()); });
        return InterruptGuard::is_interrupt_requested();
    };
    std::map<std::pair<Judged, std::string>, std::vector<std::size_t>> by_limits;
    for (std::size_t i = 0; i < corpus.size(); ++i) {
        by_limits[{corpus[i].judged(), corpus[i].failure.caveat}].push_back(i);
    }
    for (const auto& group : by_limits) {
        const std::vector<std::size_t>& chosen = group.second;
        std::vector<const Plan*> plans;
        for (const std::size_t i : chosen) plans.push_back(&corpus[i].plan);
        const RunPlansOptions how{.workers = options.workers,
                                  .limits = corpus[chosen.front()].limits(),
                                  .interrupted = interrupted};
        run_plans(plans, how, [&](std::size_t index, const Outcome& outcome) {
            corpus_statuses[chosen[index]] = corpus_status_of(corpus[chosen[index]], outcome);
            ++ended;
            return plans.size();
        });
    }
    return corpus_statuses;
}

ExitCode exit_code_of_statuses(const std::vector<CorpusStatus>& corpus_statuses) {
    const auto has = [&](CorpusStatus corpus_status) {
        return std::ranges::find(corpus_statuses, corpus_status) != corpus_statuses.end();
    };
    if (has(CorpusStatus::kFailsAgain) || has(CorpusStatus::kFailsAnew) ||
        has(CorpusStatus::kFixed)) {
        return ExitCode::kViolated;
    }
    return has(CorpusStatus::kStale) ? ExitCode::kBadInput : ExitCode::kHeld;
}

reports::Document statuses_document(const std::vector<CorpusEntry>& corpus,
                                    const std::vector<CorpusStatus>& corpus_statuses,
                                    const CorpusOptions& options) {
    const auto changed = std::ranges::count_if(corpus_statuses, [&](CorpusStatus each) {
        return exit_code_of_statuses({each}) != ExitCode::kHeld &&
               !(options.update && each == CorpusStatus::kFixed);
    });
    reports::Document document(
        changed > 0 ? reports::Tone::kBad : reports::Tone::kGood, changed > 0 ? "FAILED" : "PASSED",
        changed > 0 ? fmt::format("{} of {} plans had an unexpected result", changed, corpus.size())
                    : "every plan in the corpus had its expected result");
    for (const CorpusStatus status : std::set(corpus_statuses.begin(), corpus_statuses.end())) {
        document.heading(std::string(to_string(status)) +
                         (status == CorpusStatus::kStale
                              ? " (this version of Assize cannot run these plans)"
                              : ""));
        for (std::size_t i = 0; i < corpus.size(); ++i) {
            if (corpus_statuses[i] == status) document.code("", corpus[i].path);
        }
        if (status == CorpusStatus::kFixed && options.update)
            document.paragraph("These plans are now regression tests, which must pass.");
    }
    return document;
}

/// Prints the JSON, the errors, and with --quiet the plans that had an unexpected result.
void print_statuses(const std::vector<CorpusEntry>& corpus,
                    const std::vector<CorpusStatus>& corpus_statuses, const CommonOptions& common) {
    CorpusJson all = CorpusJson::array();
    for (std::size_t i = 0; i < corpus.size(); ++i) {
        const std::string_view corpus_status = to_string(corpus_statuses[i]);
        if (common.json) {
            all.push_back(json_of_entry(corpus[i]));
            all.back()["standing"] = corpus_status;
        } else if (common.quiet && exit_code_of_statuses({corpus_statuses[i]}) != ExitCode::kHeld) {
            fmt::print("{:<20}  {}\n", corpus_status, corpus[i].path);
        }
        if (!corpus[i].error.empty()) print_error_lines(ExitCode::kBadInput, corpus[i].error);
        if (corpus[i].plan.app) print_error(ExitCode::kBadInput, needs_command(corpus[i].path).why);
    }
    if (common.json)
        fmt::print("{}", reports::json_text({{"corpus", all}}, reports::JsonLayout::kDocument));
}

/// Turns the failures that were fixed into regression tests.
ExitCode update_corpus(const std::vector<CorpusEntry>& corpus,
                       std::vector<CorpusStatus>& corpus_statuses) {
    for (std::size_t i = 0; i < corpus.size(); ++i) {
        if (corpus_statuses[i] != CorpusStatus::kFixed) continue;
        if (const auto marked = mark_fixed(corpus[i]); !marked) {
            return print_error(ExitCode::kCannotWrite, marked.error());
        }
        corpus_statuses[i] = CorpusStatus::kStillHolds;
    }
    return exit_code_of_statuses(corpus_statuses);
}

ExitCode verify_corpus(const std::vector<CorpusEntry>& corpus, const CorpusOptions& options,
                       const CommonOptions& common) {
    const InterruptGuard interrupt_guard;
    std::vector<CorpusStatus> corpus_statuses = find_statuses(corpus, options, common);
    if (InterruptGuard::is_interrupt_requested())
        return print_error(ExitCode::kInterrupted, "interrupted");
    print_document(statuses_document(corpus, corpus_statuses, options), common);
    print_statuses(corpus, corpus_statuses, common);
    if (options.update) return update_corpus(corpus, corpus_statuses);
    if (std::ranges::find(corpus_statuses, CorpusStatus::kFixed) != corpus_statuses.end()) {
        print_error(
            ExitCode::kViolated,
            "some failures no longer happen; add --update to turn them into regression tests");
    }
    return exit_code_of_statuses(corpus_statuses);
}

ExitCode run_corpus(const CorpusOptions& options, const CommonOptions& common) {
    if (std::ranges::find(kCorpusActions, options.action) == kCorpusActions.end()) {
        return print_error(ExitCode::kUsage,
                           unknown_word("action", options.action, kCorpusActions));
    }
    if (options.action == "add") return add_to_corpus(options, common);
    const auto corpus = read_corpus(options.folder);
    if (!corpus) return print_error(ExitCode::kBadInput, corpus.error());
    if (corpus->empty()) {
        print_error(ExitCode::kNothingRan, fmt::format("there are no plans in {}", options.folder));
    }
    if (options.action == "list") return list_corpus(*corpus, common);
    return corpus->empty() ? ExitCode::kNothingRan : verify_corpus(*corpus, options, common);
}

}  // namespace

Command add_corpus(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser = line.add_subcommand(
        "corpus", "Save failures in a folder, and run them again as regression tests");
    parser->footer(
        "Examples:\n"
        "  assize corpus add out/latest\n"
        "  assize corpus verify");
    const auto options = std::make_shared<CorpusOptions>();
    parser
        ->add_option("action", options->action,
                     "`add` saves the failure of a run, `list` shows the saved failures, and "
                     "`verify` checks that each still has the saved result")
        ->type_name("add|list|verify")
        ->required();
    parser->add_option("run", options->plan, "The run folder or plan file to add")
        ->type_name("RUN|PLAN");
    parser
        ->add_option("--corpus", options->folder,
                     "The folder of the saved failures (default: corpus)")
        ->type_name("DIR");
    parser
        ->add_option("-j,--jobs", options->workers,
                     "Run this many plans at a time (default: one for each core)")
        ->type_name("N")
        ->check(CLI::Range(1, kWorkersMost));
    parser->add_flag("--update", options->update,
                     "With verify, turn failures that no longer happen into regression tests, "
                     "which must pass from then on");
    parser->add_flag_callback(
        "--strict", [options] { options->judged = Judged::kAll; },
        "With add, also save a violation that Kafka allows with these settings");
    return Command{.parser = parser,
                   .run = [options, &common] { return run_corpus(*options, common); }};
}

}  // namespace assize::scenarios
