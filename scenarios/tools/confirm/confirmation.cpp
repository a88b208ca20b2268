#include "scenarios/tools/confirm/confirmation.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <nlohmann/json.hpp>
#include <sstream>
#include <utility>

#include "reports/drawing/svg.h"
#include "reports/html/document_html.h"
#include "reports/json/json_text.h"
#include "reports/story/run_document.h"
#include "reports/story/story_picture.h"
#include "scenarios/console/build_info.h"
#include "scenarios/format/plan_file.h"
#include "scenarios/os/input_file.h"
#include "scenarios/os/output_file.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/real/real_cluster.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/tools/info/machine_info.h"
#include "scenarios/tools/run/load_plan.h"

namespace assize::scenarios::confirm {
namespace {

nlohmann::ordered_json json_of_kafka_run(const KafkaRun& real_run) {
    return {{"name", real_run.name},         {"seed", real_run.seed},
            {"outcome", real_run.outcome()}, {"summary", real_run.summary},
            {"hints", real_run.hints},       {"run", real_run.folder}};
}

using reports::Document;
using reports::Tone;

/// Returns the summary of a run, reduced to the guarantees that the anomaly violates.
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

/// Adds the violation of a run, the steps that led to it, and the run's picture to `page`. Returns
/// the time at which the faults started.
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

/// Explains how the time of a run relates to the dates in the logs of its nodes.
std::string dates_in_words(const Confirmation& all, const KafkaRun& real_run) {
    if (all.clock == Clock::kVirtual) return "0.000 ms is 2026-01-01 00:00:00.000 UTC";
    const std::string file =
        fmt::format("{}/{}/{}", real_run.folder, kNodesFolder, real::kClockFile);
    const std::string lines = read_whole_file(all.folder / file).value_or("");
    return fmt::format("{}. {} has another line for each time that the run skipped real time",
                       lines.substr(0, lines.find('\n')), file);
}

void write_runs(Document& page, const Confirmation& all) {
    std::string clocks;
    if (const KafkaRun* example = all.example()) {
        page.heading(fmt::format("On Kafka {}, in {}", all.kafka.version, example->name));
        if (example->ending != KafkaRun::Ending::kShown)
            page.paragraph("This attempt does not show the anomaly.");
        const std::int64_t origin_ns = add_side(page, all, *example->run, kKafkaPicture);
        clocks = fmt::format(
            "The steps count from the start of the faults. In {}, the faults start at {:.3f} ms of "
            "the run. The logs of the nodes are in UTC, and {}.",
            example->name, static_cast<double>(origin_ns) / 1e6, dates_in_words(all, *example));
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
    const auto add = [&](const KafkaRun& real_run) {
        const bool has_run = !real_run.folder.empty();
        const std::string link = has_run ? fmt::format("{}/{}", real_run.folder, kReportFile)
                                         : fmt::format("{}/{}", real_run.name, kOutputFile);
        results.push_back(
            {{real_run.name, link}, seed_text(real_run.seed), result_in_words(real_run)});
        if (!has_run) return;
        const std::string nodes = fmt::format("{}/{}/", real_run.folder, kNodesFolder);
        logs.push_back({{nodes, nodes}, fmt::format("{}", fmt::join(real_run.hints, ". "))});
    };
    for (const KafkaRun& attempt : all.attempts) add(attempt);
    if (all.control) add(*all.control);
    page.heading("Attempts");
    page.table({"run", "seed", "result"}, results);
    page.heading("Logs of the nodes", Document::Level::kDetail);
    page.table({"folder", "comparison with the model"}, logs);
    page.paragraph(clocks);
}

/// Returns the plan as TOML, without default values. Long lists are cut after their first rows.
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
                    {"Clock", all.clock == Clock::kVirtual ? "virtual time" : "real time"},
                    {"System", fmt::format("{}, {} cores", machine.kernel, machine.cores)},
                    {"Cluster", all.model.summary.cluster},
                    {"Tool", version_line()}});
    page.paragraph(
        "The nodes are unchanged Kafka processes on one machine. A crash is SIGKILL, and a pause "
        "stops every thread. A proxy on each link blocks, delays and drops messages. The clients "
        "are "
        "Assize's models of the Java clients, with the same defaults. In the plan, the times of "
        "faults count from the end of the warm-up. Each send lists the microseconds since the "
        "start of the warm-up, the topic, the partition, the key, and the size in bytes.");
    page.code("", short_plan(all.adaptation.plan));
    for (const std::string& change : all.adaptation.changes)
        page.paragraph(fmt::format("The plan was changed for real processes: {}.", change));

    page.heading("Commands for single runs", Document::Level::kDetail);
    page.paragraph("Run these in the folder of this report.");
    const std::string options =
        fmt::format("--seed {} --on {}{}",
                    seed_text(all.example() ? all.example()->seed : all.adaptation.plan.seed),
                    for_shell(all.on), all.clock == Clock::kReal ? " --real-time" : "");
    page.code("The attempt", fmt::format("assize run {} {}", kPlanFile, options));
    if (all.adaptation.control)
        page.code("The control run", fmt::format("assize run {} {}", kControlPlanFile, options));
}

}  // namespace

void Confirmation::add_attempt(KafkaRun attempt) {
    // Keep only the most informative run, because the events of a run take a lot of memory.
    for (KafkaRun& earlier : attempts) {
        if (earlier.run && attempt.run)
            (attempt.ending < earlier.ending ? earlier : attempt).run.reset();
    }
    attempts.push_back(std::move(attempt));
}

const KafkaRun* Confirmation::example() const {
    const auto found =
        std::ranges::find_if(attempts, [](const KafkaRun& each) { return each.run.has_value(); });
    return found == attempts.end() ? nullptr : &*found;
}

const KafkaRun* Confirmation::shown() const {
    return count(KafkaRun::Ending::kShown) > 0 ? &attempts.back() : nullptr;
}

std::ptrdiff_t Confirmation::count(KafkaRun::Ending ending) const {
    return std::ranges::count(attempts, ending, &KafkaRun::ending);
}

std::string_view Confirmation::result() const {
    if (shown()) return "confirmed";
    return count(KafkaRun::Ending::kNoVerdict) < std::ssize(attempts) ? "not confirmed"
                                                                      : "undecided";
}

std::string Confirmation::attempts_in_words() const {
    if (shown() && shown()->is_replayable()) {
        return fmt::format("Kafka {} shows the anomaly with seed {}", kafka.version,
                           seed_text(shown()->seed));
    }
    if (shown())
        return fmt::format("Kafka {} showed the anomaly in attempt {}", kafka.version,
                           attempts.size());
    std::string words =
        fmt::format("Kafka {} did not show the anomaly in {} attempt{}", kafka.version,
                    attempts.size(), attempts.size() == 1 ? "" : "s");
    if (const auto idle = count(KafkaRun::Ending::kIdle); idle > 0)
        words += fmt::format("; in {} a fault had no effect", idle);
    if (const auto open = count(KafkaRun::Ending::kNoVerdict); open > 0)
        words += fmt::format("; {} had no verdict", open);
    return words;
}

std::string Confirmation::promise_in_words() const {
    const std::string& why = adaptation.anomaly.not_promised;
    return why.empty() ? why : "This is not a Kafka bug, because " + why;
}

std::string Confirmation::control_in_words() const {
    if (!shown()) return "There is no control run, because no attempt showed the anomaly";
    if (adaptation.shown == 0)
        return "There is no control run, because the model does not show the anomaly with the "
               "changed plan";
    if (!adaptation.control)
        return "There is no control run, because the anomaly depends on no single fault of the "
               "plan";
    const std::size_t fault = adaptation.control->fault + 1;
    if (!control) return fmt::format("The control run without fault {} was interrupted", fault);
    if (control->ending == KafkaRun::Ending::kNoVerdict) {
        return fmt::format("The control run without fault {} had no verdict: {}", fault,
                           control->summary);
    }
    if (is_control_affected()) {
        return fmt::format(
            "The control run shows the anomaly too. Kafka does not need fault {} for it, so the "
            "cause may differ from the cause on the model",
            fault);
    }
    return fmt::format("The control run without fault {} does not show the anomaly: {}", fault,
                       control->summary);
}

const checkers::CaveatInfo* Confirmation::cause() const {
    const checkers::Verdict verdict = narrowed(model.summary.verdict, adaptation.anomaly);
    const checkers::PropertyVerdict* property = first_violation(verdict);
    const bool has_place = property && property->caveat && property->caveat->cause_in;
    return has_place ? property->caveat : nullptr;
}

std::string Confirmation::clients_in_words() const {
    const std::string words =
        "The nodes were real, but the clients were models of the Java clients";
    const checkers::CaveatInfo* known = cause();
    if (!known) return words + ", so a cause in a client is not confirmed";
    if (known->cause_in == checkers::CausePlace::kNodes)
        return fmt::format("{}. The cause of {} is in the nodes", words, known->id);
    return fmt::format(
        "{}. The cause of {} is {}in the client. These runs can show the responses of the nodes, "
        "but "
        "not that the Java client {}",
        words, known->id, known->cause_in == checkers::CausePlace::kBoth ? "partly " : "",
        known->client_does);
}

std::string Confirmation::json() const {
    using Json = nlohmann::ordered_json;
    Json symptoms = Json::array();
    for (const Symptom& each : adaptation.anomaly.symptoms)
        symptoms.push_back({{"property", each.property}, {"kind", each.kind}});
    Json all = Json::array();
    for (const KafkaRun& each : attempts) all.push_back(json_of_kafka_run(each));
    Json of_control = control ? json_of_kafka_run(*control) : Json();
    if (control) of_control["without"] = adaptation.control->without;
    const std::string& not_promised = adaptation.anomaly.not_promised;
    const Json document{{"schema", 1},
                        {"scenario", adaptation.plan.scenario},
                        {"result", result()},
                        {"seed", shown() ? Json(shown()->seed) : Json()},
                        {"clock", clock == Clock::kVirtual ? "virtual" : "real"},
                        {"replayable", shown() && shown()->is_replayable()},
                        {"anomaly", symptoms},
                        {"promised", not_promised.empty()},
                        {"not_promised", not_promised.empty() ? Json() : Json(not_promised)},
                        {"not_tried", adaptation.anomaly.not_tried},
                        {"cause_in", cause() ? Json(to_string(*cause()->cause_in)) : Json()},
                        {"changes", adaptation.changes},
                        {"model", {{"seeds", kRehearsals}, {"shown", adaptation.shown}}},
                        {"shown", count(KafkaRun::Ending::kShown)},
                        {"attempts", all},
                        {"control", of_control},
                        {"versions",
                         {{"kafka", kafka.version},
                          {"java", kafka.java_version},
                          {"os", inspect_machine().kernel},
                          {"assize", version_line()}}},
                        {"folder", folder.string()},
                        {"reproduce", command}};
    return reports::json_text(document, reports::JsonLayout::kDocument);
}

std::string result_in_words(const KafkaRun& real_run) {
    constexpr const char* kResults[] = {"Anomaly shown", "Anomaly not shown",
                                        "A fault had no effect", "No verdict"};
    std::string words = fmt::format("{}: {}.", kResults[static_cast<std::size_t>(real_run.ending)],
                                    real_run.summary);
    if (real_run.ending == KafkaRun::Ending::kShown || real_run.hints.empty()) return words;
    return fmt::format("{} Compared with the model: {}.", words, fmt::join(real_run.hints, "; "));
}

Document confirm_document(const Confirmation& all) {
    const Adaptation& adaptation = all.adaptation;
    const KafkaRun* shown = all.shown();
    const std::string promise = all.promise_in_words();
    std::string label(all.result());
    for (char& each : label) each = static_cast<char>(std::toupper(each));
    Document page(
        shown && promise.empty() && !all.is_control_affected() ? Tone::kBad : Tone::kUnsure, label,
        all.attempts_in_words());
    const auto tell = [&](bool is_warning, const std::string& sentence) {
        page.paragraph(sentence + ".", is_warning ? std::optional(Tone::kUnsure) : std::nullopt);
    };
    page.paragraph("Scenario: " + (adaptation.plan.title.empty() ? adaptation.plan.scenario
                                                                 : adaptation.plan.title));
    page.paragraph(fmt::format(
        "Assize, a simulator of Kafka, found this anomaly: {}. Its model shows it with {} of {} "
        "seeds. Then the same clients and faults ran on real processes.",
        to_words(adaptation.anomaly), adaptation.shown, kRehearsals));
    if (shown && !shown->is_replayable())
        tell(true, "That attempt depended on real time, so its seed may not reproduce it");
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
    if (shown)
        page.code(shown->is_replayable() ? "Reproduce" : "Try again",
                  shown->run->summary.reproduce);
    page.code("Confirm again", all.command);
    return page;
}

sim::Result<void, std::string> write_report(const Confirmation& confirmation) {
    const KafkaRun* example = confirmation.example();
    const Document page = confirm_document(confirmation);
    TRY(draw_side(confirmation, confirmation.model, kModelPicture));
    if (example) TRY(draw_side(confirmation, *example->run, kKafkaPicture));
    TRY(write_whole_file(confirmation.folder / "README.md", to_markdown(page)));
    TRY(write_whole_file(confirmation.folder / "confirm.html", to_html(page, "assize confirm")));
    return write_whole_file(confirmation.folder / "confirm.json", confirmation.json());
}

}  // namespace assize::scenarios::confirm
