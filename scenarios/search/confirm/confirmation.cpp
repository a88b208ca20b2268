#include "scenarios/search/confirm/confirmation.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <nlohmann/json.hpp>
#include <utility>

#include "reports/html/document_html.h"
#include "reports/json/json_text.h"
#include "reports/words/quoting.h"
#include "reports/words/sentences.h"
#include "scenarios/console/build_info.h"
#include "scenarios/console/machine_info.h"
#include "scenarios/launch/load_plan.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/search/confirm/bug_report.h"
#include "sim/native/os/output_file.h"
#include "sim/native/os/subprocess.h"

namespace assize::scenarios::confirm {
namespace {

nlohmann::ordered_json json_of_kafka_run(const KafkaRun& real_run) {
    return {{"name", real_run.name},         {"seed", real_run.seed},
            {"outcome", real_run.outcome()}, {"summary", real_run.summary},
            {"hints", real_run.hints},       {"run", real_run.folder}};
}

using reports::Document;
using reports::Tone;

void add_attempts(Document& page, const Confirmation& all) {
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
    for (const KafkaRun& attempt : all.cold_attempts) add(attempt);
    if (all.control) add(*all.control);
    const std::string model = std::filesystem::path(all.model.folder).filename().string();
    results.push_back(
        {{"model", fmt::format("model/{}/{}", model, kReportFile)},
         seed_text(all.adaptation.plan.seed),
         fmt::format("The model shows the failure with {} of {} seeds, and {} with this one.",
                     all.adaptation.shown, kRehearsals,
                     shows(all.adaptation.anomaly, all.model.summary.verdict) ? "also" : "not")});
    page.heading("Attempts");
    page.paragraph(fmt::format("Assize looked for {}.", to_words(all.adaptation.anomaly)));
    page.table({"run", "seed", "result"}, results);
    for (const std::string& others : all.adaptation.anomaly.not_tried)
        page.paragraph(fmt::format("Also violated on the model, but not tried: {}.", others));
    page.heading("Complete logs", Document::Level::kDetail);
    page.table({"folder", "comparison with the model"}, logs);
}

void add_tools(Document& page, const Confirmation& all) {
    const Machine machine = inspect_machine();
    page.heading("Versions and commands", Document::Level::kDetail);
    page.table({"part", "version"},
               {{"Kafka", all.kafka.version},
                {"Clients", all.clients_version.value_or("Assize's models")},
                {"Java", all.kafka.java_version},
                {"Clock", all.clock == supervisor::Clock::kVirtual ? "virtual time" : "real time"},
                {"System", fmt::format("{}, {} cores", machine.kernel, machine.cores)},
                {"Tool", version_line()}});
    for (const std::string& change : all.adaptation.changes)
        page.paragraph(fmt::format("The plan was changed for real processes: {}.", change));
    page.paragraph("Run these commands in the folder of this report.");
    const std::string options = fmt::format(
        "--seed {} --on {} --clients {}{}",
        seed_text(all.example() ? all.example()->seed : all.adaptation.plan.seed),
        reports::for_shell(all.on), reports::for_shell(all.clients) + given_permission_options(),
        all.clock == supervisor::Clock::kReal ? " --real-time" : "");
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
    return sim::find_where(attempts, [](const KafkaRun& each) { return each.run.has_value(); });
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
        return fmt::format("Kafka {} shows the failure with seed {}", kafka.version,
                           seed_text(shown()->seed));
    }
    if (shown())
        return fmt::format("Kafka {} showed the failure in attempt {}", kafka.version,
                           attempts.size());
    std::string words =
        fmt::format("Kafka {} did not show the failure in {} attempt{}", kafka.version,
                    attempts.size(), attempts.size() == 1 ? "" : "s");
    if (const auto idle = count(KafkaRun::Ending::kIdle); idle > 0)
        words += fmt::format("; in {} a fault had no effect", idle);
    if (const auto open = count(KafkaRun::Ending::kNoVerdict); open > 0)
        words += fmt::format("; {} had no verdict", open);
    return words;
}

std::string Confirmation::guarantee_in_words() const {
    const std::string& why = adaptation.anomaly.not_guaranteed;
    return why.empty() ? why : "This is not a Kafka bug, because " + why;
}

std::string Confirmation::control_in_words() const {
    if (!shown()) return "There is no control run, because no attempt showed the failure";
    if (adaptation.shown == 0)
        return "There is no control run, because the model does not show the failure with the "
               "changed plan";
    if (!adaptation.control)
        return "There is no control run, because the failure depends on no single fault of the "
               "plan";
    if (!control) return "The control run was interrupted";
    if (control->ending == KafkaRun::Ending::kNoVerdict)
        return "The control run had no verdict: " + control->summary;
    if (is_control_affected()) {
        return "The control run shows the failure too. Kafka does not need the omitted fault for "
               "it, so the cause may differ from the cause on the model";
    }
    return "The control run does not show the failure: " + control->summary;
}

const checkers::CaveatInfo* Confirmation::cause() const {
    const checkers::Verdict verdict = narrowed(model.summary.verdict, adaptation.anomaly);
    const checkers::PropertyVerdict* property = first_violation(verdict);
    const bool has_place = property && property->caveat && property->caveat->cause_in;
    return has_place ? property->caveat : nullptr;
}

std::string Confirmation::clients_in_words() const {
    if (clients_version) {
        return fmt::format(
            "The nodes were the unmodified Kafka {}, and the applications used the unmodified Java "
            "clients {}",
            kafka.version, *clients_version);
    }
    const std::string words =
        "The nodes were real, but the clients were models of the Java clients";
    const checkers::CaveatInfo* known = cause();
    if (!known) return words + ", so a cause in a client is not confirmed";
    if (known->cause_in == checkers::CausePlace::kNodes)
        return fmt::format("{}. The cause of {} is in the nodes", words, known->id);
    return fmt::format(
        "{}. The cause of {} is {}in the client. These runs can show the responses of the nodes, "
        "but not that the Java client {}",
        words, known->id, known->cause_in == checkers::CausePlace::kBoth ? "partly " : "",
        known->client_does);
}

std::string Confirmation::json() const {
    using Json = nlohmann::ordered_json;
    Json symptoms = Json::array();
    for (const ViolationKind& each : adaptation.anomaly.symptoms)
        symptoms.push_back({{"property", each.property}, {"kind", each.kind}});
    Json all = Json::array();
    for (const KafkaRun& each : attempts) all.push_back(json_of_kafka_run(each));
    Json of_control = control ? json_of_kafka_run(*control) : Json();
    if (control) of_control["without"] = adaptation.control->without;
    Json cold = cold_runs ? Json::array() : Json();
    for (const KafkaRun& each : cold_attempts) cold.push_back(json_of_kafka_run(each));
    const std::string& not_guaranteed = adaptation.anomaly.not_guaranteed;
    const Json document{{"schema", 1},
                        {"scenario", adaptation.plan.scenario},
                        {"result", result()},
                        {"seed", shown() ? Json(shown()->seed) : Json()},
                        {"clock", clock == supervisor::Clock::kVirtual ? "virtual" : "real"},
                        {"replayable", shown() && shown()->is_replayable()},
                        {"anomaly", symptoms},
                        {"promised", not_guaranteed.empty()},
                        {"not_promised", not_guaranteed.empty() ? Json() : Json(not_guaranteed)},
                        {"not_tried", adaptation.anomaly.not_tried},
                        {"cause_in", cause() ? Json(to_string(*cause()->cause_in)) : Json()},
                        {"changes", adaptation.changes},
                        {"model", {{"seeds", kRehearsals}, {"shown", adaptation.shown}}},
                        {"shown", count(KafkaRun::Ending::kShown)},
                        {"attempts", all},
                        {"cold_attempts", cold},
                        {"control", of_control},
                        {"versions",
                         {{"kafka", kafka.version},
                          {"clients", clients_version ? Json(*clients_version) : Json()},
                          {"java", kafka.java_version},
                          {"os", inspect_machine().kernel},
                          {"assize", version_line()}}},
                        {"folder", folder.string()},
                        {"reproduce", command}};
    return reports::json_text(document, reports::JsonLayout::kDocument);
}

std::string result_in_words(const KafkaRun& real_run) {
    constexpr const char* kResults[] = {"Failure shown", "Failure not shown",
                                        "A fault had no effect", "No verdict"};
    std::string words = fmt::format("{}: {}.", kResults[static_cast<std::size_t>(real_run.ending)],
                                    real_run.summary);
    if (real_run.ending == KafkaRun::Ending::kShown || real_run.hints.empty()) return words;
    return fmt::format("{} Compared with the model: {}.", words, fmt::join(real_run.hints, "; "));
}

Document confirm_document(const Confirmation& all, Document::Level evidence) {
    const Adaptation& adaptation = all.adaptation;
    const KafkaRun* shown = all.shown();
    const std::string guarantee = all.guarantee_in_words();
    std::string label(all.result());
    for (char& each : label) each = static_cast<char>(std::toupper(each));
    const bool needs_warm_jvms = all.cold_runs && !all.cold_runs->seed;
    Document page(shown && guarantee.empty() && !all.is_control_affected() && !needs_warm_jvms
                      ? Tone::kBad
                      : Tone::kUnsure,
                  label, all.attempts_in_words());
    const auto tell = [&](bool is_warning, const std::string& sentence) {
        page.paragraph(sentence + ".", is_warning ? std::optional(Tone::kUnsure) : std::nullopt);
    };
    page.paragraph("Scenario: " + (adaptation.plan.title.empty() ? adaptation.plan.scenario
                                                                 : adaptation.plan.title));
    if (shown) page.paragraph(reports::as_sentence(shown->summary));
    if (all.cold_runs)
        page.paragraph(in_words(*all.cold_runs),
                       needs_warm_jvms ? std::optional(Tone::kUnsure) : std::nullopt);
    tell(all.lacks_java_client(), all.clients_in_words());
    page.paragraph(all.fallback);
    if (shown && !shown->is_replayable())
        tell(true, "That attempt depended on real time, so its seed may not reproduce it");
    if (!guarantee.empty()) tell(true, guarantee);
    add_bug_report(page, all, evidence);
    add_attempts(page, all);
    add_tools(page, all);
    page.footer();
    if (shown)
        page.code(shown->is_replayable() ? "Reproduce" : "Try again",
                  shown->run->summary.reproduce);
    page.code("Confirm again", all.command);
    return page;
}

sim::Result<void, std::string> write_report_files(const std::filesystem::path& folder,
                                                  const Document& page, const std::string& json) {
    TRY(os::write_whole_file(folder / "README.md", to_markdown(page)));
    TRY(os::write_whole_file(folder / "confirm.html", to_html(page, "assize confirm")));
    return os::write_whole_file(folder / "confirm.json", json);
}

sim::Result<void, std::string> write_report(const Confirmation& confirmation) {
    return write_report_files(confirmation.folder,
                              confirm_document(confirmation, Document::Level::kMain),
                              confirmation.json());
}

}  // namespace assize::scenarios::confirm
