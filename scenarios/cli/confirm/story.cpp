#include "scenarios/cli/confirm/story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <sstream>

#include "reports/drawing/draw.h"
#include "reports/timeline/make_timeline.h"
#include "reports/words/describe.h"
#include "scenarios/cli/build_info.h"
#include "scenarios/cli/confirm/child_runs.h"
#include "scenarios/cli/confirm/differences.h"
#include "scenarios/cli/confirm/story_page.h"
#include "scenarios/cli/machine_info.h"
#include "scenarios/cli/output/fault_list.h"
#include "scenarios/format/plan_file.h"
#include "scenarios/os/input_file.h"
#include "scenarios/os/output_file.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/real/real_cluster.h"
#include "scenarios/run/run_folder.h"

namespace assize::scenarios::confirm {

namespace {

constexpr std::size_t kStepsMost = 30;  // Besides those of the witness.

sim::Result<void, std::string> draw_side(const Confirmation& all, const SavedRun& run,
                                         const char* file) {
    const auto pages =
        reports::make_timelines(run.log, narrowed(run.summary.verdict, all.adaptation.anomaly),
                                {.brief = true, .rows_most = 30});
    const auto picture = reports::draw(pages, reports::PictureFormat::kSvg);
    if (!picture) return sim::Failure(fmt::format("cannot draw {}: {}", file, picture.error()));
    return write_whole_file(all.folder / file, picture->bytes);
}

/// Returns the events of the witness, each with its role, and before its last one the faults,
/// the changes of its partitions, and the first error of each kind that a client got.
std::map<std::size_t, std::string> steps_in(const reports::EventLog& log,
                                            const reports::Describer& describer,
                                            const checkers::PropertyVerdict& property) {
    std::map<std::size_t, std::string> steps;
    std::set<std::string> partitions;
    for (const checkers::WitnessStep& step : property.witness) {
        const auto place = log.find(step.event);
        if (!place) continue;
        steps[*place] = step.role;
        partitions.insert(describer.partition_of(*place));
    }
    if (steps.empty()) return steps;
    const std::size_t last = steps.rbegin()->first;
    const sim::Instant start = start_of_faults(log).value_or(sim::Instant::origin());
    std::set<std::string_view> errors{""};
    for (std::size_t i = 0; i < last && steps.size() < property.witness.size() + kStepsMost; ++i) {
        if (log[i].at < start) continue;
        const std::string_view kind = log.kind_of(i);
        if (errors.insert(client_error_in(log, i)).second || kind == "fault_began" ||
            (kind == "fault_ended" && log.text(i, "area") != "operator") ||
            (kind == "partition_changed" && partitions.contains(describer.partition_of(i)))) {
            steps.try_emplace(i);
        }
    }
    return steps;
}

/// Returns the property that it has written about; null if the run violates none.
const checkers::PropertyVerdict* write_steps(StoryPage& page, const SavedRun& run,
                                             const checkers::Verdict& verdict) {
    const checkers::PropertyVerdict* property = first_violation(verdict);
    if (!property) return nullptr;
    const reports::Describer describer(run.log);
    const sim::Instant start = start_of_faults(run.log).value_or(sim::Instant::origin());
    const auto run_ms = [](sim::Instant at) {
        return fmt::format("{:.3f}", static_cast<double>(at.since_origin().nanoseconds()) / 1e6);
    };
    page.paragraph(fmt::format(
        "{} is violated: {}. Expected: {}. Observed: {}. Times in ms count from the start of the "
        "run; the faults start at {} ms.",
        property->name, property->summary, property->expected, property->observed, run_ms(start)));
    std::vector<StoryPage::Row> rows{{{"s"}, {"ms of the run"}, {"who"}, {"event"}, {"meaning"}}};
    for (const auto& [place, role] : steps_in(run.log, describer, *property)) {
        const std::string who = describer.who(place);
        const std::string line = describer.line(place);
        const auto ns = static_cast<double>((run.log[place].at - start).nanoseconds());
        rows.push_back({{fmt::format("{:.3f}", ns / 1e9)},
                        {run_ms(run.log[place].at)},
                        {who},
                        {line},
                        {reports::role_beside(role, who, line)}});
    }
    if (rows.size() > 1) page.table(rows);
    return property;
}

void write_runs(StoryPage& page, const Confirmation& all) {
    const Trial* example = all.example();
    page.heading("Timelines");
    StoryPage::Row sides{{"The model", kModelPicture}};
    if (example) {
        sides.push_back(
            {fmt::format("Kafka {}, {}: {}", all.kafka.version, example->name, example->outcome()),
             kKafkaPicture});
    }
    page.pictures(sides);
    page.paragraph(
        "A name such as orders-0@5 is offset 5 of a partition, and producer-1/5 is record 5 of a "
        "producer. In the tables below, s counts seconds from the start of the faults.");
    if (example) {
        const std::string file =
            fmt::format("{}/{}/{}", example->folder, kNodesFolder, real::kClockFile);
        const std::string clock = read_whole_file(all.folder / file).value_or("");
        page.paragraph(fmt::format(
            "The logs of the nodes are in UTC. In {}, {}. {} has a further line for each time that "
            "the clock of the run waited for a busy machine.",
            example->name, clock.substr(0, clock.find('\n')), file));
    }
    if (example && example->ending == Trial::Ending::kShown) {
        page.heading(fmt::format("On Kafka {}, in {}", all.kafka.version, example->name));
        write_steps(page, *example->run,
                    narrowed(example->run->summary.verdict, all.adaptation.anomaly));
    }
    page.heading("On the model");
    page.paragraph(
        "The model also shows the inside of its nodes, and so a cause. The real runs are judged "
        "only by what clients saw.");
    if (!shows(all.adaptation.anomaly, all.model.summary.verdict))
        page.warning("With the seed of this plan, the model does not show the anomaly.");
    const checkers::Verdict verdict = narrowed(all.model.summary.verdict, all.adaptation.anomaly);
    if (const auto* property = write_steps(page, all.model, verdict);
        property && property->caveat) {
        page.paragraph(
            fmt::format("{}. See: {}.", property->caveat->summary, property->caveat->reference));
    }
}

StoryPage::Row row_of_trial(const Trial& trial) {
    const bool has_run = !trial.folder.empty();
    return {{trial.name, has_run ? fmt::format("{}/{}", trial.folder, kReportFile)
                                 : fmt::format("{}/{}", trial.name, kOutputFile)},
            {std::string(trial.outcome())},
            {fmt::format("{}{}{}", trial.summary, trial.hints.empty() ? "" : ". ",
                         fmt::join(trial.hints, ". "))},
            has_run ? StoryPage::Linked{"nodes", trial.folder + "/nodes/"} : StoryPage::Linked{}};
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

void write_setup(StoryPage& page, const Confirmation& all) {
    const Machine machine = inspect_machine();
    page.heading("Versions and settings");
    page.table({{{"Kafka"}, {"Java"}, {"system"}, {"cluster"}, {"tool"}},
                {{all.kafka.version},
                 {all.kafka.java_version},
                 {fmt::format("{}, {} cores", machine.kernel, machine.cores)},
                 {all.model.summary.cluster},
                 {version_line()}}});
    page.paragraph(
        "The nodes are unchanged Kafka processes on one machine. A crash is SIGKILL and a pause is "
        "SIGSTOP; a proxy on each link cuts, delays and drops. The clients are those of Assize, "
        "which follow the Java clients and have their defaults. The folder nodes of each run has "
        "the log and the settings of each node. In the plan, the times of faults count from the "
        "end of the warm-up. A send is: microseconds since the start of the warm-up, topic, "
        "partition, key, bytes.");
    page.code(short_plan(all.adaptation.plan));
    for (const std::string& change : all.adaptation.changes)
        page.paragraph(fmt::format("Changed for real processes: {}.", change));

    page.heading("Commands");
    page.paragraph("This folder was written by:");
    page.code(all.command);
    page.paragraph("One more attempt, in this folder. A real run cannot be repeated exactly.");
    page.code(fmt::format("assize run {} --on {}", kPlanFile, for_shell(all.on)));
    if (!all.adaptation.control) return;
    page.paragraph("The control run:");
    page.code(fmt::format("assize run {} --on {}", kControlPlanFile, for_shell(all.on)));
}

StoryPage story_of(const Confirmation& all) {
    const Adaptation& adaptation = all.adaptation;
    const bool is_shown = all.count(Trial::Ending::kShown) > 0;
    const std::string promise = all.promise_in_words();
    std::string label(all.result());
    label.front() = static_cast<char>(label.front() - 'a' + 'A');
    StoryPage page(
        label, is_shown && promise.empty() && !all.is_control_affected() ? "bad" : "unsure",
        adaptation.plan.title.empty() ? adaptation.plan.scenario : adaptation.plan.title);
    page.paragraph(fmt::format(
        "Assize, a simulator of Kafka, found this anomaly: {}. Its model shows it with {} of {} "
        "seeds. Then the same clients and faults ran on real processes. {}.{}",
        to_words(adaptation.anomaly), adaptation.shown, kRehearsals, all.attempts_in_words(),
        promise.empty() ? "" : " " + promise + "."));
    const auto tell = [&](bool is_warning, const std::string& sentence) {
        is_warning ? page.warning(sentence + ".") : page.paragraph(sentence + ".");
    };
    tell(all.needs_java_client(), all.clients_in_words());
    tell(all.is_control_affected(), all.control_in_words());
    if (const auto& control = adaptation.control)
        page.paragraph(fmt::format("Fault {} is: {}", control->fault + 1, control->without));
    for (const std::string& others : adaptation.anomaly.not_tried)
        page.paragraph(fmt::format("Also violated on the model, but not tried: {}.", others));
    write_runs(page, all);
    page.heading("Attempts");
    std::vector<StoryPage::Row> rows{{{"run"}, {"outcome"}, {"details"}, {"logs"}}};
    for (const Trial& attempt : all.attempts) rows.push_back(row_of_trial(attempt));
    if (all.control) rows.push_back(row_of_trial(*all.control));
    page.table(rows);
    write_setup(page, all);
    return page;
}

}  // namespace

sim::Result<void, std::string> write_story(const Confirmation& confirmation) {
    const Trial* example = confirmation.example();
    const StoryPage page = story_of(confirmation);
    auto written = draw_side(confirmation, confirmation.model, kModelPicture);
    if (written && example) written = draw_side(confirmation, *example->run, kKafkaPicture);
    if (written) written = write_whole_file(confirmation.folder / "README.md", page.markdown());
    if (written) written = write_whole_file(confirmation.folder / "confirm.html", page.html());
    if (!written) return written;
    return write_whole_file(confirmation.folder / "confirm.json", confirmation.json());
}

}  // namespace assize::scenarios::confirm
