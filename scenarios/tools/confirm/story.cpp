#include "scenarios/tools/confirm/story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cctype>
#include <sstream>

#include "reports/drawing/svg.h"
#include "reports/html/document_html.h"
#include "reports/story/run_document.h"
#include "reports/story/story_picture.h"
#include "scenarios/console/build_info.h"
#include "scenarios/console/machine_info.h"
#include "scenarios/format/plan_file.h"
#include "scenarios/os/input_file.h"
#include "scenarios/os/output_file.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/real/real_cluster.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/tools/confirm/child_runs.h"

namespace assize::scenarios::confirm {

namespace {

using reports::Document;
using reports::Tone;

/// Returns the summary of a run with only the guarantees that the anomaly violates.
reports::RunSummary narrowed_summary(const Confirmation& all, const SavedRun& run) {
    reports::RunSummary summary = run.summary;
    summary.verdict = narrowed(summary.verdict, all.adaptation.anomaly);
    return summary;
}

sim::Result<void, std::string> draw_side(const Confirmation& all, const SavedRun& run,
                                         const char* file) {
    return write_whole_file(all.folder / file,
                            to_svg(reports::story_picture(narrowed_summary(all, run), run.log)));
}

/// Adds the violation of a run, its steps, and its picture. Returns the start of the faults.
std::int64_t add_side(Document& page, const Confirmation& all, const SavedRun& run,
                      const char* picture) {
    const reports::RunSummary summary = narrowed_summary(all, run);
    const checkers::PropertyVerdict* property = first_violation(summary.verdict);
    if (property) {
        page.paragraph(fmt::format("{} is violated: {}. Expected: {}. Observed: {}.",
                                   property->name, property->summary, property->expected,
                                   property->observed));
    }
    const reports::Story story = reports::make_story(summary, run.log);
    add_steps(page, story);
    if (property && property->caveat) {
        page.paragraph(
            fmt::format("{}. See: {}.", property->caveat->summary, property->caveat->reference));
    }
    page.pictures({{"", picture}});
    return story.origin_ns;
}

void write_runs(Document& page, const Confirmation& all) {
    std::string clocks;
    if (const Trial* example = all.example()) {
        page.heading(fmt::format("On Kafka {}, in {}", all.kafka.version, example->name));
        if (example->ending != Trial::Ending::kShown)
            page.paragraph("This attempt does not show the anomaly.");
        const std::int64_t origin_ns = add_side(page, all, *example->run, kKafkaPicture);
        const std::string file =
            fmt::format("{}/{}/{}", example->folder, kNodesFolder, real::kClockFile);
        const std::string clock = read_whole_file(all.folder / file).value_or("");
        clocks = fmt::format(
            "The steps count from the start of the faults. In {}, the faults start at {:.3f} ms of "
            "the run. The logs of the nodes are in UTC, and {}. {} has another line for each time "
            "that the clock of the run waited for a busy machine.",
            example->name, static_cast<double>(origin_ns) / 1e6, clock.substr(0, clock.find('\n')),
            file);
    }
    page.heading("On the model");
    page.paragraph(
        "The model also shows the events inside the nodes. The real runs are judged only by what "
        "clients saw.");
    if (!shows(all.adaptation.anomaly, all.model.summary.verdict))
        page.paragraph("With the seed of this plan, the model does not show the anomaly.",
                       Tone::kUnsure);
    add_side(page, all, all.model, kModelPicture);

    std::vector<Document::Row> results, logs;
    const auto add = [&](const Trial& trial) {
        const bool has_run = !trial.folder.empty();
        const std::string link = has_run ? fmt::format("{}/{}", trial.folder, kReportFile)
                                         : fmt::format("{}/{}", trial.name, kOutputFile);
        results.push_back({{trial.name, link}, trial_in_words(trial)});
        if (!has_run) return;
        const std::string nodes = fmt::format("{}/{}/", trial.folder, kNodesFolder);
        logs.push_back({{nodes, nodes}, fmt::format("{}", fmt::join(trial.hints, ". "))});
    };
    for (const Trial& attempt : all.attempts) add(attempt);
    if (all.control) add(*all.control);
    page.heading("Attempts");
    page.table({"run", "result"}, results);
    page.heading("Logs of the nodes", Document::Level::kDetail);
    page.table({"folder", "comparison with the model"}, logs);
    page.paragraph(clocks);
}

/// Returns the plan without its defaults, and with only the first rows of each long list.
std::string short_plan(const Plan& plan) {
    constexpr int kRowsMost = 8;
    std::istringstream lines(to_toml(plan, Defaults::kOmitted));
    std::string text;
    int rows = 0;
    for (std::string line; std::getline(lines, line);) {
        rows = line.starts_with("    [") ? rows + 1 : 0;
        if (rows <= kRowsMost) text += line + "\n";
        if (rows == kRowsMost + 1) text += fmt::format("    # more in {}\n", kPlanFile);
    }
    return text;
}

void write_setup(Document& page, const Confirmation& all) {
    const Machine machine = inspect_machine();
    page.heading("Versions and settings", Document::Level::kDetail);
    page.table({}, {{"Kafka", all.kafka.version},
                    {"Java", all.kafka.java_version},
                    {"System", fmt::format("{}, {} cores", machine.kernel, machine.cores)},
                    {"Cluster", all.model.summary.cluster},
                    {"Tool", version_line()}});
    page.paragraph(
        "The nodes are unchanged Kafka processes on one machine. A crash is SIGKILL, and a pause "
        "is SIGSTOP. A proxy on each link blocks, delays and drops messages. The clients are "
        "Assize's models of the Java clients, with the same defaults. In the plan, the times of "
        "faults count from the end of the warm-up. Each send lists the microseconds since the "
        "start of the warm-up, the topic, the partition, the key, and the size in bytes.");
    page.code("", short_plan(all.adaptation.plan));
    for (const std::string& change : all.adaptation.changes)
        page.paragraph(fmt::format("The plan was changed for real processes: {}.", change));

    page.heading("Commands for single runs", Document::Level::kDetail);
    page.paragraph(
        "Run these in the folder of this report. A real run cannot be repeated exactly.");
    page.code("One more attempt",
              fmt::format("assize run {} --on {}", kPlanFile, for_shell(all.on)));
    if (!all.adaptation.control) return;
    page.code("The control run",
              fmt::format("assize run {} --on {}", kControlPlanFile, for_shell(all.on)));
}

}  // namespace

std::string trial_in_words(const Trial& trial) {
    constexpr const char* kResults[] = {"Anomaly shown", "Anomaly not shown",
                                        "A fault had no effect", "No verdict"};
    std::string words =
        fmt::format("{}: {}.", kResults[static_cast<std::size_t>(trial.ending)], trial.summary);
    if (trial.ending == Trial::Ending::kShown || trial.hints.empty()) return words;
    return fmt::format("{} Compared with the model: {}.", words, fmt::join(trial.hints, "; "));
}

Document confirm_document(const Confirmation& all) {
    const Adaptation& adaptation = all.adaptation;
    const bool is_shown = all.count(Trial::Ending::kShown) > 0;
    const std::string promise = all.promise_in_words();
    std::string label(all.result());
    for (char& each : label) each = static_cast<char>(std::toupper(each));
    Document page(
        is_shown && promise.empty() && !all.is_control_affected() ? Tone::kBad : Tone::kUnsure,
        label, all.attempts_in_words());
    const auto tell = [&](bool is_warning, const std::string& sentence) {
        page.paragraph(sentence + ".", is_warning ? std::optional(Tone::kUnsure) : std::nullopt);
    };
    page.paragraph("Scenario: " + (adaptation.plan.title.empty() ? adaptation.plan.scenario
                                                                 : adaptation.plan.title));
    page.paragraph(fmt::format(
        "Assize, a simulator of Kafka, found this anomaly: {}. Its model shows it with {} of {} "
        "seeds. Then the same clients and faults ran on real processes.",
        to_words(adaptation.anomaly), adaptation.shown, kRehearsals));
    if (!promise.empty()) tell(true, promise);
    tell(all.needs_java_client(), all.clients_in_words());
    tell(all.is_control_affected(), all.control_in_words());
    if (const auto& control = adaptation.control)
        page.paragraph(fmt::format("Fault {} is: {}", control->fault + 1, control->without));
    for (const std::string& others : adaptation.anomaly.not_tried)
        page.paragraph(fmt::format("Also violated on the model, but not tried: {}.", others));
    write_runs(page, all);
    write_setup(page, all);
    page.footer();
    page.code("Reproduce", all.command);
    return page;
}

sim::Result<void, std::string> write_story(const Confirmation& confirmation) {
    const Trial* example = confirmation.example();
    const Document page = confirm_document(confirmation);
    auto written = draw_side(confirmation, confirmation.model, kModelPicture);
    if (written && example) written = draw_side(confirmation, *example->run, kKafkaPicture);
    if (written) written = write_whole_file(confirmation.folder / "README.md", to_markdown(page));
    if (written)
        written =
            write_whole_file(confirmation.folder / "confirm.html", to_html(page, "assize confirm"));
    if (!written) return written;
    return write_whole_file(confirmation.folder / "confirm.json", confirmation.json());
}

}  // namespace assize::scenarios::confirm
