#include "scenarios/tools/confirm/confirmation.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "reports/json/json_text.h"
#include "scenarios/console/build_info.h"
#include "scenarios/console/machine_info.h"

namespace assize::scenarios::confirm {

namespace {

nlohmann::ordered_json json_of_trial(const Trial& trial) {
    return {{"name", trial.name},
            {"outcome", trial.outcome()},
            {"summary", trial.summary},
            {"hints", trial.hints},
            {"run", trial.folder}};
}

}  // namespace

void Confirmation::add_attempt(Trial attempt) {
    // The events of a run take much memory.
    for (Trial& earlier : attempts) {
        if (earlier.run && attempt.run)
            (attempt.ending < earlier.ending ? earlier : attempt).run.reset();
    }
    attempts.push_back(std::move(attempt));
}

const Trial* Confirmation::example() const {
    const auto found =
        std::ranges::find_if(attempts, [](const Trial& each) { return each.run.has_value(); });
    return found == attempts.end() ? nullptr : &*found;
}

std::ptrdiff_t Confirmation::count(Trial::Ending ending) const {
    return std::ranges::count(attempts, ending, &Trial::ending);
}

std::string_view Confirmation::result() const {
    if (count(Trial::Ending::kShown) > 0) return "confirmed";
    return count(Trial::Ending::kNoVerdict) < std::ssize(attempts) ? "not confirmed" : "undecided";
}

std::string Confirmation::attempts_in_words() const {
    std::string words =
        fmt::format("Kafka {} showed the anomaly in {} of {} attempt{}", kafka.version,
                    count(Trial::Ending::kShown), attempts.size(), attempts.size() == 1 ? "" : "s");
    if (const auto idle = count(Trial::Ending::kIdle); idle > 0)
        words += fmt::format("; in {} a fault had no effect", idle);
    if (const auto open = count(Trial::Ending::kNoVerdict); open > 0)
        words += fmt::format("; {} had no verdict", open);
    return words;
}

std::string Confirmation::promise_in_words() const {
    const std::string& why = adaptation.anomaly.not_promised;
    return why.empty() ? why : "This is not a Kafka bug, because " + why;
}

std::string Confirmation::control_in_words() const {
    if (adaptation.shown == 0)
        return "There is no control run, because the model does not show the anomaly with the "
               "timing of real JVMs";
    if (!adaptation.control)
        return "There is no control run, because the anomaly depends on no single fault of the "
               "plan";
    const std::size_t fault = adaptation.control->fault + 1;
    if (!control) return fmt::format("The control run without fault {} was interrupted", fault);
    if (control->ending == Trial::Ending::kNoVerdict) {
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
    for (const Trial& each : attempts) all.push_back(json_of_trial(each));
    Json of_control = control ? json_of_trial(*control) : Json();
    if (control) of_control["without"] = adaptation.control->without;
    const std::string& not_promised = adaptation.anomaly.not_promised;
    const Json document{{"schema", 1},
                        {"scenario", adaptation.plan.scenario},
                        {"result", result()},
                        {"anomaly", symptoms},
                        {"promised", not_promised.empty()},
                        {"not_promised", not_promised.empty() ? Json() : Json(not_promised)},
                        {"not_tried", adaptation.anomaly.not_tried},
                        {"cause_in", cause() ? Json(to_string(*cause()->cause_in)) : Json()},
                        {"changes", adaptation.changes},
                        {"model", {{"seeds", kRehearsals}, {"shown", adaptation.shown}}},
                        {"shown", count(Trial::Ending::kShown)},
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

}  // namespace assize::scenarios::confirm
