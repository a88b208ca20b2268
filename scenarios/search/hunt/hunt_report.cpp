#include "scenarios/search/hunt/hunt_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <map>
#include <string_view>

#include "checkers/caveat_list.h"
#include "reports/story/caveat_text.h"
#include "reports/story/run_document.h"
#include "reports/trace/timeline.h"
#include "reports/words/quoting.h"
#include "reports/words/sentences.h"
#include "scenarios/console/build_info.h"
#include "scenarios/plan/generate/swarm/races.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/search/batch/attempt.h"
#include "scenarios/search/batch/differences.h"
#include "scenarios/search/batch/results/plan_comment.h"
#include "scenarios/search/hunt/fault_map.h"
#include "scenarios/serve/app/cost_words.h"
#include "sim/stable_sort.h"

namespace assize::scenarios {

namespace {

using reports::as_sentence;
using reports::count_of;
using reports::Document;
using reports::grouped;
using reports::Tone;

constexpr std::size_t kAnnotations = 9;
/// The maximum length of a list of known causes or unexplained runs in the main part of the report.
/// A longer list is moved to the details.
constexpr std::size_t kCausesShown = 3;

/// Describes a failure with a phrase that can follow "14 runs", such as "duplicated records".
std::string effect_of_failure(const Failure& failure) {
    static const std::map<std::string_view, std::string_view> kEffects{
        {kCrashProperty, "crashed the simulator"},
        {kInternalErrorProperty, "hit a bug in Assize"},
        {kDeterminismProperty, "had different events on a second try"},
        {kDifferenceProperty, "differed from the model"},
        {kCommandProperty, "had a command that failed"},
        {checkers::effect::kDuplicated, "duplicated records"},
        {checkers::effect::kFailedSends, "had failed sends"},
        {checkers::effect::kLost, "lost acknowledged records"},
        {checkers::effect::kOutage, "had a long outage"},
        {checkers::effect::kReordered, "reordered records"},
        {checkers::effect::kSkipped, "skipped records"},
        {checkers::effect::kStuck, "left clients or partitions stuck"},
        {checkers::effect::kTorn, "exposed an aborted or partial transaction"},
        {checkers::effect::kWrong, "gave wrong results"},
        {"app.at-least-once", "missed records"},
        {"app.at-most-once", "duplicated records"},
        {"app.check", "failed the scenario's check"},
        {"app.result", "gave wrong results"},
        {"app.order", "reordered records"},
        {"app.progress", "left the application stuck"},
        {"atomicity.transaction", "exposed an aborted or partial transaction"},
        {"client.protocol", "had a client that violated the protocol"},
        {"delivery.at-least-once", "did not deliver every acknowledged record"},
        {"delivery.at-most-once", "duplicated records"},
        {"durability.acked-survives", "lost acknowledged records"},
        {"order.key", "reordered records"},
        {"order.no-skip", "skipped records"},
        {"order.partition", "reordered records"},
        {"order.producer", "reordered records"}};
    const std::string& name = failure.property;
    if (failure.signature.ends_with(kNotAsExpected))
        return "did not meet the scenario's expectation for " + name;
    for (const std::string& key : {failure.effect, name}) {
        if (const auto* effect = sim::lookup(kEffects, key)) return std::string(*effect);
    }
    if (name.starts_with(kLimitPrefix))
        return "exceeded the limit for " + name.substr(kLimitPrefix.size());
    return "violated the guarantee " + name;
}

std::string label_of_failure(const Failure& failure) {
    if (failure.property == kCrashProperty) return "CRASHED";
    if (failure.property == kInternalErrorProperty) return "INTERNAL ERROR";
    if (failure.property == kDeterminismProperty) return "NOT DETERMINISTIC";
    if (failure.property == kDifferenceProperty) return "DIFFERENT";
    return failure.signature.ends_with(kNotAsExpected) ? "NOT AS EXPECTED" : "FAILED";
}

/// Returns a text such as "crash (2), cut (1)".
std::string with_counts(const std::map<std::string, std::int64_t>& counts) {
    std::vector<std::string> parts;
    for (const auto& [name, count] : counts)
        parts.push_back(fmt::format("{} ({})", name, grouped(count)));
    return fmt::format("{}", fmt::join(parts, ", "));
}

class HuntReport {
public:
    HuntReport(const HuntResult& result, const HuntReportOptions& options)
        : result_(result), options_(options), document_(result_line()) {}

    Document document() {
        add_overview();
        for (const FailureKind& kind : result_.kinds) add_failure(kind);
        add_losses();
        add_other_effects();
        add_caveats();
        add_unusual_errors();
        add_open_runs();
        if (result_.systematic)
            add_case_sections(document_, result_, options_.folder.value_or(options_.out),
                              options_.junit);
        add_tested();
        if (result_.systematic && options_.folder) add_fault_maps(document_, *result_.systematic);
        add_coverage();
        document_.footer();
        if (!options_.page.empty()) document_.code("Report", options_.page);
        if (!options_.page.empty() && result_.systematic) {
            document_.code("Fault map",
                           std::filesystem::path(options_.page).replace_filename(kFaultMapFile));
        }
        for (const std::string& each : commands_of(result_.parts))
            document_.code("Reproduce", each);
        return std::move(document_);
    }

private:
    std::string runs(std::int64_t count) const {
        return count_of(count, result_.sessions ? "session" : "run");
    }
    /// Returns the number of runs that are no cases of a systematic search.
    std::int64_t random_runs() const {
        const auto& search = result_.systematic;
        return search ? search->random_runs : result_.runs;
    }
    std::string share(std::int64_t count) const {
        return fmt::format("{} of {}", grouped(std::min(count, result_.runs)),
                           result_.systematic && random_runs() == 0 ? count_of(result_.runs, "case")
                                                                    : runs(result_.runs));
    }
    /// Returns a clause such as "2 of 9 runs skipped records (69 in all)".
    std::string runs_with(const std::string& effect) const {
        const bool is_counted = effect == checkers::effect::kSkipped;
        return share(result_.effects.at(effect)) + " " + effect_of_failure({effect, {}}) +
               (is_counted ? fmt::format(" ({} in all)", grouped(result_.skipped_records)) : "");
    }
    /// Returns true if the hunt generated random clusters. Some of these clusters are deliberately
    /// unsafe.
    bool is_swarm() const { return !result_.sessions && result_.best_exit_codes.contains(""); }

    // --- The first lines.

    Document result_line() const {
        if (!result_.kinds.empty()) return failure_line();
        const std::string all = runs(result_.runs + result_.replayed);
        const auto& search = result_.systematic;
        const bool has_cases = search && search->tried() > 0;
        if (!options_.trouble.empty() || !result_.errors.empty()) {
            return {Tone::kUnsure, "INCOMPLETE",
                    has_cases ? coverage_in_words(*search)
                              : fmt::format("no failure was found in {}, but the hunt did not pass",
                                            all)};
        }
        const bool is_sample = search && !search->is_required && !search->is_complete();
        const std::string sample = is_sample ? " (only a sample)" : "";
        if (result_.runs_with_loss > 0 && !is_swarm()) {
            return {Tone::kBad, "DATA LOST",
                    share(result_.runs_with_loss) + " lost acknowledged records" +
                        (options_.exit_code == ExitCode::kHeld ? " (the hunt passes)" : "") +
                        sample};
        }
        const std::string passed =
            (has_cases ? coverage_in_words(*search) : "no failure was found in " + all) + sample;
        if (result_.caveats.empty() && result_.sessions && result_.sessions->is_app_unchecked) {
            return {Tone::kUnsure, "PASSED",
                    passed + " (the results of the application were not checked)"};
        }
        if (has_cases) {
            const bool is_clean = is_clean_search(*search) && result_.caveats.empty();
            return {is_clean ? Tone::kGood : Tone::kUnsure, "PASSED", passed};
        }
        if (!result_.effects.empty() && !is_swarm()) {
            return {Tone::kUnsure, "PASSED",
                    runs_with(result_.effects.begin()->first) + ", which is allowed or expected"};
        }
        if (result_.caveats.empty() && result_.runs_with_loss == 0)
            return {Tone::kGood, "PASSED", passed};
        return {is_swarm() ? Tone::kGood : Tone::kUnsure, "PASSED",
                "every violation in " + all + " is allowed" + sample};
    }

    Document failure_line() const {
        std::string label = label_of_failure(result_.kinds.front().failure);
        std::string effect = effect_of_failure(result_.kinds.front().failure);
        std::int64_t failed = 0;
        bool has_difference = false;
        for (const FailureKind& kind : result_.kinds) {
            failed += kind.runs;
            has_difference |= kind.failure.property == kDifferenceProperty;
            if (label_of_failure(kind.failure) != label) label = "FAILED";
            if (effect_of_failure(kind.failure) != effect) effect = "failed";
        }
        // A run with several differences counts for each of their kinds.
        if (has_difference && result_.endings.contains("violated"))
            failed = result_.endings.at("violated");
        const std::int64_t kinds = std::ssize(result_.kinds);
        if (failed == 0)
            return {Tone::kBad, label, count_of(kinds, "plan") + " of the corpus " + effect};
        const std::string ways = kinds > 1 ? fmt::format(", in {} different ways", kinds) : "";
        return {Tone::kBad, label, fmt::format("{} {}{}", share(failed), effect, ways)};
    }

    void add_overview() {
        std::vector<Document::Row> rows;
        for (const FailureKind& kind : result_.kinds)
            rows.push_back({fmt::format("Failure {}", rows.size() + 1),
                            title_of(kind) + ". " + as_sentence(kind.failure.summary)});
        if (rows.size() > 1) document_.table({}, std::move(rows));
        if (result_.kinds.size() == 1) add_example_command(result_.kinds.front());
        document_.paragraph(as_sentence(options_.trouble), Tone::kUnsure);
        for (const std::string& error : result_.errors)
            document_.paragraph(as_sentence(error), Tone::kUnsure);
        if (!options_.exit_code) return;
        const bool is_lenient =
            *options_.exit_code == ExitCode::kHeld &&
            (result_.runs_with_loss > 0 || !result_.caveats.empty() || !result_.effects.empty());
        const char* why =
            is_swarm()
                ? ", because the swarm accepts known causes, and what its own unsafe settings allow"
                : ", because the violations are allowed or expected, or harmed no record";
        document_.paragraph(fmt::format("The exit code is {}{}.",
                                        static_cast<int>(*options_.exit_code),
                                        is_lenient ? why : ""));
    }

    // --- Failures.

    std::string title_of(const FailureKind& kind) const {
        return (kind.runs == 0 ? "A plan of the corpus" : runs(kind.runs)) + " " +
               effect_of_failure(kind.failure);
    }

    void add_example_command(const FailureKind& kind) {
        const bool has_plan = !kind.plan_file.empty() && kind.run_folder.empty();
        const std::string faults = count_of(static_cast<std::int64_t>(kind.faults), "fault");
        document_.code(
            (kind.shrink_runs > 0 ? "Smallest example, " : "Example, ") + faults,
            has_plan ? "assize replay " + reports::for_shell(kind.plan_file) + permission_options()
                     : kind.reproduce);
    }

    void add_failure(const FailureKind& kind) {
        const bool is_only = result_.kinds.size() == 1;
        const auto number = &kind - result_.kinds.data() + 1;
        document_.heading(is_only ? "What happened in the example"
                                  : fmt::format("Failure {}: {}", number, title_of(kind)));
        if (const auto& story = kind.story) {
            document_.paragraph(story->headline.line(), story->headline.tone);
            for (const std::string& each : story->reasons) document_.paragraph(each);
            reports::add_steps(document_, *story);
        } else {
            add_evidence(kind);
        }
        document_.paragraph(kind.hint);
        if (kind.cold_runs) document_.paragraph(in_words(*kind.cold_runs));
        if (!kind.cold_plan_file.empty())
            document_.code("On cold JVMs",
                           "assize replay " + reports::for_shell(kind.cold_plan_file));
        if (kind.replaces_plan) document_.paragraph("This example has replaced the saved one.");
        if (kind.was_known) document_.paragraph("The corpus had this failure before the hunt.");
        if (!kind.open_plan.empty()) {
            document_.paragraph(fmt::format(
                "This failure is known but not yet explained: see the plan {} of the library.",
                kind.open_plan));
        }
        if (kind.tries > 0) {
            document_.paragraph(fmt::format("The example failed in {} of {}.", kind.failed_tries,
                                            runs(kind.tries)));
        }
        if (!is_only) add_example_command(kind);
        if (!kind.replay.empty()) document_.code("Replay the recording", kind.replay);
        if (kind.story) add_files_of_run(kind.story_folder);
        if (kind.story && !kind.story->advice.empty()) {
            document_.heading(is_only ? "How to prevent it"
                                      : fmt::format("How to prevent failure {}", number));
            if (kind.run_folder.empty() && kind.scenario.empty())
                document_.paragraph(
                    "This advice is for the example. Shrinking may have changed its settings.");
            reports::add_advice(document_, kind.story->advice);
        }

        document_.heading(
            is_only ? "Details of the failure" : fmt::format("Details of failure {}", number),
            Document::Level::kDetail);
        if (kind.story) add_evidence(kind);
        if (!kind.also.empty()) {
            document_.paragraph(
                fmt::format("The first run also violated {}.", fmt::join(kind.also, ", ")));
        }
        if (kind.shrink_runs > 0) {
            document_.paragraph(
                fmt::format("Shrinking took {}. The plan had {} before.", runs(kind.shrink_runs),
                            count_of(static_cast<std::int64_t>(kind.faults_found), "fault")));
        }
        document_.paragraph(fmt::format("The signature is {}.", kind.failure.signature));
        if (kind.run_folder.empty()) document_.code("First run that failed", kind.reproduce);
    }

    void add_evidence(const FailureKind& kind) {
        const Failure& failure = kind.failure;
        document_.paragraph(sentence_about(failure));
        if (failure.responsible) document_.paragraph(reports::in_words(*failure.responsible));
        if (const checkers::CaveatInfo* caveat = checkers::find_caveat(failure.caveat)) {
            document_.paragraph(reports::caveat_sentence(*caveat) + " " +
                                as_sentence(caveat->summary));
        } else if (!failure.why_not_guaranteed.empty()) {
            document_.paragraph(as_sentence("Kafka allows this: " + failure.why_not_guaranteed));
        }
        std::vector<Document::Row> rows;
        if (!failure.expected.empty()) rows.push_back({"Expected:", failure.expected});
        if (!failure.observed.empty())
            rows.push_back({"Observed:", failure.observed.substr(0, failure.observed.find('\n'))});
        document_.table({}, std::move(rows));
        if (!kind.fault_lines.empty())
            document_.code("Faults", fmt::format("{}", fmt::join(kind.fault_lines, "\n")));
    }

    void add_files_of_run(const std::filesystem::path& folder) {
        if (!options_.folder) return document_.code("Its report", (folder / kReportFile).string());
        std::error_code ignored;
        const auto link = std::filesystem::proximate(folder, *options_.folder, ignored);
        document_.pictures({{"Timeline of the example", (link / kTimelineSvgFile).string()}});
        const Document::Cell report("Open the report of the example",
                                    (link / kReportFile).string());
        document_.table({}, {Document::Row{report}});
    }

    // --- Runs that do not fail the hunt.

    void add_example_run(const std::string& key) {
        const auto example = result_.examples.find(key);
        if (example != result_.examples.end()) document_.code("Example", example->second.reproduce);
    }

    void add_losses() {
        if (result_.runs_with_loss == 0) return;
        document_.heading("Lost records");
        const std::string lost = share(result_.runs_with_loss) + " lost acknowledged records";
        if (lost != document_.sentence()) document_.paragraph(lost + ".");
        if (result_.kinds.empty()) {
            document_.paragraph(
                "These losses are allowed or expected. Add --deny lost to make them fail the "
                "hunt.");
        }
        std::vector<std::string> harmless;
        for (const auto& [kind, alone] : result_.single_faults) {
            if (alone.runs_with_loss == 0) {
                harmless.push_back(fmt::format("only {} faults ({})", kind, runs(alone.runs)));
                continue;
            }
            std::vector<std::string> advice = sim::keys_of(alone.advice);
            sim::stable_sort(advice, std::greater(),
                             [&all = alone.advice](const auto& text) { return all.at(text); });
            document_.paragraph(fmt::format(
                "With only {} faults, {} of {} lost records.{}", kind, alone.runs_with_loss,
                runs(alone.runs),
                advice.empty() ? ""
                               : fmt::format(" Try {} (not tested).", fmt::join(advice, ", or "))));
        }
        if (!harmless.empty()) {
            document_.paragraph(
                fmt::format("Nothing was lost with {}.", fmt::join(harmless, ", or with ")));
        }
        add_example_run(kLossExample);
    }

    void add_other_effects() {
        if (result_.effects.empty() || !result_.kinds.empty()) return;
        document_.heading("Unsafe effects that are allowed or expected");
        for (const auto& [effect, count] : result_.effects) {
            document_.paragraph(fmt::format("{}. Add --deny {} to make this fail the hunt.",
                                            runs_with(effect), effect));
            add_example_run(kEffectExample + effect);
        }
    }

    /// Starts a report section for a list with `size` entries. A list with more than kCausesShown
    /// entries goes into the details of the report, and the section itself has only the
    /// introduction.
    void start_list(const std::string& heading, std::size_t size, const std::string& introduction) {
        if (size == 0) return;
        document_.heading(heading);
        const bool is_long = size > kCausesShown;
        const bool is_hidden = is_long && !options_.folder;
        document_.paragraph(introduction + (is_hidden ? " The report and -v list them." : ""));
        if (is_long) document_.heading(heading + ": the list", Document::Level::kDetail);
    }

    void add_caveats() {
        std::vector<const checkers::CaveatInfo*> met = checkers::list_caveats();
        std::erase_if(met,
                      [&](auto* it) { return !result_.caveats.contains(std::string(it->id)); });
        sim::stable_sort(met, reports::is_more_urgent);
        start_list(
            "Violations with a known cause", met.size(),
            fmt::format("The hunt met {}. {}", count_of(std::ssize(met), "known cause"),
                        result_.kinds.empty() ? "Add --deny ID to make a cause fail the hunt."
                                              : "Add --allow ID to accept a cause."));
        for (const checkers::CaveatInfo* each : met) {
            const std::string id(each->id);
            document_.paragraph(fmt::format("{} ({}). {} Source: {}.", runs(result_.caveats.at(id)),
                                            reports::caveat_label(*each),
                                            as_sentence(each->summary), each->reference));
            add_example_run(kCaveatExample + id);
        }
    }

    void add_unusual_errors() {
        start_list("Unusual errors", result_.unusual_errors.size(),
                   fmt::format("The nodes logged {} of exception that Kafka does not expect.",
                               count_of(std::ssize(result_.unusual_errors), "kind")));
        for (const auto& [error, count] : result_.unusual_errors) {
            document_.paragraph(fmt::format("{}: {}.", runs(count), error));
            add_example_run(kErrorExample + error);
        }
    }

    void add_open_runs() {
        start_list("Runs that could not be fully checked", result_.open.size(),
                   fmt::format("{} had no failure, but could not be fully checked for {}.",
                               share(undecided_runs(result_)),
                               count_of(std::ssize(result_.open), "reason")));
        for (const auto& [reason, open] : result_.open) {
            document_.paragraph(as_sentence(fmt::format(
                "{} ({}): {}", runs(open.runs), reason.substr(0, reason.find(':')), open.why)));
            add_example_run(reason);
        }
    }

    // --- What was tested.

    void add_tested() {
        if (!result_.systematic) document_.heading("What was tested");
        if (result_.systematic && random_runs() > 0)
            document_.paragraph(
                fmt::format("The hunt then made {} with random faults.", runs(random_runs())));
        if (!result_.fired.empty() && random_runs() > 0) {
            // Random clusters have dozens of kinds of faults.
            if (is_swarm()) document_.heading("Faults", Document::Level::kDetail);
            document_.paragraph("These faults had an effect: " + with_counts(result_.fired) + ".");
        }
        if (!result_.sessions && !result_.systematic && !is_swarm() && result_.runs > 0 &&
            !result_.has_random_faults) {
            document_.paragraph(
                fmt::format("No run had a random fault, so the runs {}. Add --systematic to try "
                            "one more fault at every step.",
                            result_.fired.empty() ? "tested nothing but normal operation"
                                                  : "only repeated the same faults"),
                Tone::kUnsure);
        }
        if (!result_.sessions) return;
        const SessionCounts& sessions = *result_.sessions;
        for (const std::string& each : sessions.unchecked)
            document_.paragraph(as_sentence("Not checked: " + each));
        for (const std::string& each : sessions.notes) document_.paragraph(as_sentence(each));
        if (!sessions.cpu_ns.empty())
            document_.paragraph(as_sentence(serve::cpu_shares_in_words(sessions.cpu_ns)));
    }

    void add_races() {
        std::size_t all = 0;
        std::size_t reached = 0;
        std::vector<Document::Row> rows;
        for (const races::Step& step : races::all_steps()) {
            const auto missing = races::missing_changes(step, result_.probes);
            all += step.changes.size();
            reached += step.changes.size() - missing.size();
            if (!missing.empty())
                rows.push_back({step.name, fmt::format("{}", fmt::join(missing, ", "))});
        }
        document_.paragraph(fmt::format(
            "The runs reached {} of {} races between a step and a change.", reached, all));
        document_.heading("Races that no run reached", Document::Level::kDetail);
        document_.leave_off_paper();
        document_.table({"step", "changes"}, std::move(rows));
    }

    void add_coverage() {
        document_.heading("Coverage", Document::Level::kDetail);
        document_.paragraph(fmt::format(
            "The hunt made {} in {:.1f} s with {}. It repeated {} to {}.", runs(result_.runs),
            static_cast<double>(result_.wall_ns) / 1e9, version_line(), runs(result_.repeated),
            result_.sessions ? "shrink failures" : "check that they are deterministic"));
        if (result_.replayed > 0) {
            document_.paragraph(fmt::format("It also ran {} of the corpus: {}.",
                                            count_of(result_.replayed, "plan"),
                                            with_counts(result_.corpus)));
        }
        if (result_.sessions) return;
        document_.paragraph(
            fmt::format("The combined hash of all traces is {:016x}.", result_.trace_hash));
        document_.paragraph(fmt::format("{} had a known cause that could hide any later violation.",
                                        share(result_.runs_with_unscoped_caveat)));
        document_.paragraph(fmt::format(
            "The runs reached {} of {} rare states (probes). The last new state or failure came in "
            "run {}.",
            all_probes().size() - missing_probes(result_).size(), all_probes().size(),
            grouped(result_.last_new_run)));
        add_races();
        document_.heading("Rare states that no run reached", Document::Level::kDetail);
        document_.leave_off_paper();
        std::vector<Document::Row> rows;
        for (const Probe& each : missing_probes(result_))
            rows.push_back({std::string(each.name), std::string(each.meaning)});
        document_.table({}, std::move(rows));
    }

    const HuntResult& result_;
    const HuntReportOptions& options_;
    Document document_;
};

/// Escapes a text for a GitHub Actions workflow command. `more` lists additional characters to
/// escape. For example, the value of `file=` must not contain ":" or ",".
std::string for_github(std::string_view text, std::string_view more) {
    std::string escaped;
    for (const char c : text) {
        const bool is_special = c == '%' || c == '\r' || c == '\n' || more.find(c) != more.npos;
        escaped += is_special ? fmt::format("%{:02X}", static_cast<int>(c)) : std::string(1, c);
    }
    return escaped;
}

}  // namespace

Document hunt_document(const HuntResult& result, const HuntReportOptions& options) {
    return HuntReport(result, options).document();
}

std::vector<Probe> missing_probes(const HuntResult& result) {
    if (result.sessions) return {};
    std::vector<Probe> missing = all_probes();
    std::erase_if(
        missing, [&](const Probe& each) { return result.probes.contains(std::string(each.name)); });
    return missing;
}

std::string hunt_progress(const HuntResult& result) {
    const std::string kinds = count_of(std::ssize(result.kinds), "kind") + " of failure";
    if (result.sessions) {
        return fmt::format("{}, {} more for shrinking, {}", count_of(result.runs, "session"),
                           result.repeated, kinds);
    }
    const std::int64_t ms = std::max<std::int64_t>(result.wall_ns / 1'000'000, 1);
    const std::int64_t per_hour = result.runs * 3'600'000 / ms;
    const bool is_slow = per_hour < 3600;
    return fmt::format("{}, {} per {}, {}", count_of(result.runs, "run"),
                       is_slow ? per_hour : per_hour / 3600, is_slow ? "hour" : "second", kinds);
}

std::string github_annotations(const HuntResult& result) {
    std::string text;
    for (std::size_t i = 0; i < std::min(result.kinds.size(), kAnnotations); ++i) {
        const FailureKind& kind = result.kinds[i];
        const std::string& file = kind.scenario.empty() ? kind.plan_file : kind.scenario;
        const std::string message =
            fmt::format("{}\n{} failed in this way.\nReproduce: {}",
                        kind.story ? kind.story->headline.line() : kind.failure.summary,
                        count_of(kind.runs, "run"), kind.reproduce);
        text += fmt::format("::error file={},title={}::{}\n", for_github(file, ":,"),
                            for_github(kind.failure.property, ":,"), for_github(message, ""));
    }
    if (result.kinds.size() > kAnnotations) {
        text += fmt::format("::error title=more::The report has {} more kinds of failure.\n",
                            result.kinds.size() - kAnnotations);
    }
    return text;
}

}  // namespace assize::scenarios
