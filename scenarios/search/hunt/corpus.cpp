#include "scenarios/search/hunt/corpus.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <utility>

#include "checkers/core/property_table.h"
#include "reports/words/sentences.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/progress.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/plan/suggest.h"
#include "scenarios/run/output.h"
#include "scenarios/search/batch/differences.h"
#include "scenarios/search/batch/results/plan_comment.h"
#include "scenarios/search/batch/saved_plan.h"
#include "scenarios/search/batch/workers/run_plans.h"
#include "scenarios/search/hunt/shrink_command.h"
#include "scenarios/serve/session_replay.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/output_file.h"

namespace assize::scenarios {

namespace fs = std::filesystem;

namespace {

/// The header line that marks a failure as fixed.
constexpr std::string_view kFixed = "# fixed\n";

/// Makes the recorded failure fail its plan, even if the file expects it.
void forbid_failure(Plan& plan, const Failure& failure) {
    if (plan.scenario == kSwarmPath && plan.policy.allowed.empty()) {
        plan.policy.allowed = draw_chosen({.path = kSwarmPath})->policy.allowed;
        plan.policy.allowed.emplace(kKnownCauses);
    }
    if (plan.expect.contains(failure.property) && !failure.why_not_guaranteed.empty())
        plan.expect[failure.property] = checkers::Status::kHeld;
    if (sim::contains(plan.expected_caveats, failure.caveat))
        plan.policy.denied.insert(failure.caveat);
    const bool is_strict = failure.signature.ends_with("-strict");
    plan = plan_to_save(std::move(plan), {.caveats = {}, .strict = is_strict}, {});
}

sim::Result<CorpusEntry, std::string> read_corpus_entry(const std::string& path) {
    const auto text = TRY(os::read_text_file(path));
    const std::string comment = comment_at_top(text);
    auto failure = read_failure(comment);
    if (!failure) {
        return sim::Failure(fmt::format(
            "{}: the comment at the top does not say which failure this is; see assize corpus add",
            path));
    }
    CorpusEntry corpus_entry{.path = path,
                             .plan = {},
                             .failure = std::move(*failure),
                             .is_marked_fixed = comment.find(kFixed) != std::string::npos};
    if (auto plan = read_plan(text, path)) {
        corpus_entry.plan = std::move(*plan);
        forbid_failure(corpus_entry.plan, corpus_entry.failure);
    } else {
        corpus_entry.error = to_string(plan.error());
    }
    return corpus_entry;
}

std::vector<std::string> plan_files_in(const std::string& folder) {
    std::vector<std::string> paths;
    std::error_code ignored;
    for (auto it = fs::recursive_directory_iterator(folder, ignored);
         it != fs::recursive_directory_iterator(); it.increment(ignored)) {
        if (it->path().extension() == ".toml") paths.push_back(it->path().string());
    }
    std::ranges::sort(paths);
    return paths;
}

using CorpusJson = nlohmann::ordered_json;

const std::vector<std::string> kCorpusActions{"add", "list", "verify"};

CorpusJson json_of_entry(const CorpusEntry& corpus_entry) {
    return {{"path", corpus_entry.path},
            {"property", corpus_entry.failure.property},
            {"signature", corpus_entry.failure.signature},
            {"summary", corpus_entry.failure.summary},
            {"open", corpus_entry.is_open()}};
}

// --- The command `assize corpus add`.

/// Returns the file of a smaller plan for the same failure, if the corpus has one.
std::optional<std::string> find_smaller(const std::string& folder, const FailingPlan& failing) {
    if (is_input(fs::path(folder) / place_in_corpus(failing.failure))) return failing.path;
    const auto corpus = read_corpus(folder);
    const CorpusEntry* corpus_entry = corpus ? find_open(*corpus, failing.failure) : nullptr;
    const auto size = [](const Plan& plan) { return to_toml(plan, Defaults::kOmitted).size(); };
    const bool is_same = corpus_entry &&
                         corpus_entry->plan.cluster.bug == failing.plan.cluster.bug &&
                         corpus_entry->failure.why_not_guaranteed.empty() ==
                             failing.failure.why_not_guaranteed.empty();
    if (!is_same || size(corpus_entry->plan) >= size(failing.plan)) return std::nullopt;
    return corpus_entry->path;
}

ExitCode add_to_corpus(const CorpusOptions& options, const CommonOptions& common) {
    if (options.plan.empty()) {
        return print_error(ExitCode::kUsage,
                           "corpus add needs a run or a plan (RUN|PLAN), such as out/latest");
    }
    const auto failing = find_failing_plan(options.plan, {}, options.limits);
    if (!failing) return print_error(failing.error());
    const auto text = read_text(failing->path);
    const std::string note = text ? note_in(comment_at_top(*text)) : "";
    const auto smaller = find_smaller(options.folder, *failing);
    const bool replaces = has_saved_failure(options.folder, failing->failure);
    const auto path =
        smaller ? *smaller : keep(options.folder, failing->plan, failing->failure, note);
    if (!path) return print_error(ExitCode::kCannotWrite, path.error());
    if (common.json) {
        print_json({{"path", *path}});
    }
    reports::Document document(
        reports::Tone::kGood, "",
        smaller    ? "The corpus already has this failure, and kept the smaller plan"
        : replaces ? "The corpus already had this failure, and its plan was replaced"
                   : "The failure was added to the corpus");
    document.paragraph(fmt::format("{}: {}", failing->failure.property, failing->failure.summary));
    document.code("Plan", *path);
    print_document(document, common);
    return ExitCode::kHeld;
}

// --- The command `assize corpus list`.

ExitCode list_corpus(const std::vector<CorpusEntry>& corpus, const CommonOptions& common) {
    if (common.json) {
        CorpusJson all = CorpusJson::array();
        for (const CorpusEntry& corpus_entry : corpus) all.push_back(json_of_entry(corpus_entry));
        print_json({{"corpus", all}});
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

// --- The command `assize corpus verify`.

std::vector<CorpusStatus> find_statuses(const std::vector<CorpusEntry>& corpus,
                                        const CorpusOptions& options, const CommonOptions& common) {
    ProgressLine progress(common, "verifying");
    std::vector<CorpusStatus> corpus_statuses(corpus.size(), CorpusStatus::kStale);
    std::size_t ended = 0;
    const auto interrupted = [&] {
        progress.show([&] { return fmt::format("{} of {} plans", ended, corpus.size()); });
        return InterruptGuard::is_interrupt_requested();
    };
    for (const bool compares : {false, true}) {
        std::vector<std::size_t> chosen;
        std::vector<const Plan*> plans;
        for (std::size_t i = 0; i < corpus.size(); ++i) {
            if (corpus[i].needs_comparison() != compares) continue;
            chosen.push_back(i);
            plans.push_back(&corpus[i].plan);
        }
        RunPlansOptions how{options.workers, options.limits, interrupted};
        how.limits.compares = compares;
        run_plans(plans, how, [&](std::size_t index, const Outcome& outcome) {
            corpus_statuses[chosen[index]] = corpus_status_of(corpus[chosen[index]], outcome);
            ++ended;
            return plans.size();
        });
    }
    return corpus_statuses;
}

ExitCode exit_code_of_status(CorpusStatus status, const CorpusOptions& options) {
    using enum CorpusStatus;
    const bool must_have_failed = options.must_fail && !options.update;
    return exit_code_for({{status == kFailsAgain || status == kFailsAnew, ExitCode::kViolated},
                          {status == kStillFails && !options.must_fail, ExitCode::kViolated},
                          {status == kFixed && must_have_failed, ExitCode::kViolated},
                          {status == kStale, ExitCode::kBadInput},
                          {status == kUndecided, ExitCode::kUndecided}});
}

reports::Document statuses_headline(const std::vector<CorpusStatus>& corpus_statuses,
                                    const CorpusOptions& options) {
    using enum reports::Tone;
    const auto bad = std::ranges::count_if(corpus_statuses, [&](CorpusStatus each) {
        return exit_code_of_status(each, options) != ExitCode::kHeld;
    });
    if (bad == 0) {
        return {kGood, "PASSED",
                options.must_fail ? "every plan in the corpus had its expected result"
                                  : "no plan in the corpus fails"};
    }
    const std::string plans = fmt::format("{} of {} plans", bad, corpus_statuses.size());
    if (bad == std::ranges::count(corpus_statuses, CorpusStatus::kUndecided))
        return {kUnsure, "UNDECIDED", plans + " neither passed nor failed"};
    return {kBad, "FAILED",
            plans + (options.must_fail ? " had an unexpected result" : " did not pass")};
}

reports::Document statuses_document(const std::vector<CorpusEntry>& corpus,
                                    const std::vector<CorpusStatus>& corpus_statuses,
                                    const CorpusOptions& options) {
    reports::Document document = statuses_headline(corpus_statuses, options);
    for (const CorpusStatus status : std::set(corpus_statuses.begin(), corpus_statuses.end())) {
        document.heading(std::string(to_string(status)) +
                         (status == CorpusStatus::kStale
                              ? " (this command cannot run these plans; the errors say why)"
                              : ""));
        for (std::size_t i = 0; i < corpus.size(); ++i) {
            if (corpus_statuses[i] == status) document.code("", corpus[i].path);
        }
        if (status == CorpusStatus::kFixed && options.update)
            document.paragraph("These plans are now regression tests, which must pass.");
    }
    return document;
}

/// Prints the errors, and the statuses as JSON if requested. With --quiet, prints the plans that
/// did not pass.
void print_statuses(const std::vector<CorpusEntry>& corpus,
                    const std::vector<CorpusStatus>& corpus_statuses, const CorpusOptions& options,
                    const CommonOptions& common) {
    CorpusJson all = CorpusJson::array();
    for (std::size_t i = 0; i < corpus.size(); ++i) {
        const std::string_view corpus_status = to_string(corpus_statuses[i]);
        if (common.json) {
            all.push_back(json_of_entry(corpus[i]));
            all.back()["standing"] = corpus_status;
        } else if (common.quiet &&
                   exit_code_of_status(corpus_statuses[i], options) != ExitCode::kHeld) {
            fmt::print("{:<20}  {}\n", corpus_status, corpus[i].path);
        }
        if (!corpus[i].error.empty()) print_error_lines(ExitCode::kBadInput, corpus[i].error);
        if (corpus[i].plan.app) print_error(ExitCode::kBadInput, needs_command(corpus[i].path).why);
    }
    if (common.json) print_json({{"corpus", all}});
}

ExitCode verify_corpus(const std::vector<CorpusEntry>& corpus, const CorpusOptions& options,
                       const CommonOptions& common) {
    const InterruptGuard interrupt_guard;
    const std::vector<CorpusStatus> corpus_statuses = find_statuses(corpus, options, common);
    if (InterruptGuard::is_interrupt_requested())
        return print_error(ExitCode::kInterrupted, "interrupted");
    print_document(statuses_document(corpus, corpus_statuses, options), common);
    print_statuses(corpus, corpus_statuses, options, common);
    ExitCode code = ExitCode::kHeld;
    for (std::size_t i = 0; i < corpus.size(); ++i) {
        code = worse_of(code, exit_code_of_status(corpus_statuses[i], options));
        if (!options.update || corpus_statuses[i] != CorpusStatus::kFixed) continue;
        if (const auto marked = mark_fixed(corpus[i]); !marked)
            return print_error(ExitCode::kCannotWrite, marked.error());
    }
    return code;
}

}  // namespace

std::string place_in_corpus(const Failure& failure) {
    return fmt::format("{}/{}.toml", failure.property, failure.signature);
}

bool CorpusEntry::needs_comparison() const {
    return failure.property == kDifferenceProperty;
}

sim::Result<std::vector<CorpusEntry>, std::string> read_corpus(const std::string& folder) {
    std::error_code ignored;
    if (fs::is_regular_file(folder, ignored)) {
        return sim::Failure(fmt::format("{} is a file; a corpus is a folder", folder));
    }
    std::vector<CorpusEntry> corpus;
    for (const std::string& path : plan_files_in(folder)) {
        TRY(confine_path(path, {folder}));
        corpus.push_back(TRY(read_corpus_entry(path)));
    }
    return corpus;
}

const CorpusEntry* find_open(const std::vector<CorpusEntry>& corpus, const Failure& failure) {
    return sim::find_where(corpus, [&](const CorpusEntry& corpus_entry) {
        return corpus_entry.failure.signature == failure.signature && corpus_entry.error.empty() &&
               corpus_entry.is_open();
    });
}

bool has_saved_failure(const std::string& folder, const Failure& failure) {
    return is_own_output(free_name_of_plan(fs::path(folder) / place_in_corpus(failure)),
                         OutputKind::kPlan);
}

sim::Result<std::string, std::string> keep(const std::string& folder, const Plan& plan,
                                           const Failure& failure, const std::string& note) {
    const fs::path path = fs::path(folder) / place_in_corpus(failure);
    if (!confine_path(path, {folder}))
        return sim::Failure(fmt::format("cannot write {}: it leaves the corpus", path.string()));
    return save_plan(path, commented_plan(plan, failure, note));
}

sim::Result<void, std::string> mark_fixed(const CorpusEntry& corpus_entry) {
    auto text = TRY(os::read_text_file(corpus_entry.path));
    text.insert(comment_at_top(text).size(), kFixed);
    // The user has asked for this change, which keeps all edits.
    return is_own_output(corpus_entry.path, OutputKind::kPlan)
               ? write_output(corpus_entry.path, OutputKind::kPlan, text)
               : os::write_whole_file(
                     corpus_entry.path, text,
                     corpus_entry.plan.app ? os::Readers::kOwner : os::Readers::kAll);
}

std::string_view to_string(CorpusStatus corpus_status) {
    switch (corpus_status) {
        case CorpusStatus::kStillFails: return "still fails";
        case CorpusStatus::kFixed: return "fixed";
        case CorpusStatus::kStillHolds: return "still holds";
        case CorpusStatus::kFailsAgain: return "fails again";
        case CorpusStatus::kFailsAnew: return "fails in another way";
        case CorpusStatus::kStale: return "stale";
        case CorpusStatus::kUndecided: return "undecided";
    }
    return "";
}

CorpusStatus corpus_status_of(const CorpusEntry& corpus_entry, const Outcome& outcome) {
    if (!corpus_entry.error.empty() || outcome.ending == Outcome::Ending::kNoVerdict)
        return CorpusStatus::kStale;
    const bool fails = !outcome.failures.empty();
    // A reader that is allowed to be stuck may hide the old failure.
    const bool has_unread = sim::find_by(
        outcome.doubts, to_string(checkers::Property::kAtLeastOnce), &Failure::property);
    if (!fails && (outcome.ending != Outcome::Ending::kHeld || has_unread))
        return CorpusStatus::kUndecided;
    if (!corpus_entry.is_open())
        return fails ? CorpusStatus::kFailsAgain : CorpusStatus::kStillHolds;
    if (!fails) return CorpusStatus::kFixed;
    const auto same =
        std::ranges::find(outcome.failures, corpus_entry.failure.signature, &Failure::signature);
    return same == outcome.failures.end() ? CorpusStatus::kFailsAnew : CorpusStatus::kStillFails;
}

ExitCode run_corpus(const CorpusOptions& options, const CommonOptions& common) {
    if (!sim::contains(kCorpusActions, options.action)) {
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

}  // namespace assize::scenarios
