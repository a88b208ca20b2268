#include "scenarios/search/confirm/kafka_run.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <fstream>
#include <utility>

#include "scenarios/search/confirm/hints.h"

namespace assize::scenarios::confirm {

namespace {

bool concerns(const Anomaly& anomaly, const std::string& property) {
    return std::ranges::count(anomaly.symptoms, property, &ViolationKind::property) > 0;
}

/// Returns the error messages that a child process printed, without the prefix "assize: ".
std::vector<std::string> errors_of_child(const std::filesystem::path& out) {
    constexpr std::string_view kHead = "assize: ";
    std::vector<std::string> errors;
    std::ifstream output(out / kOutputFile);
    for (std::string line; std::getline(output, line);) {
        if (line.starts_with(kHead)) errors.push_back(line.substr(kHead.size()));
    }
    return errors;
}

/// Returns one sentence for each fault that had no effect in the real run. An optional fault is not
/// reported if it also had no effect in the simulated run `model`.
std::vector<std::string> idle_faults_of(const SavedRun& run, const SavedRun* model) {
    std::vector<std::string> idle;
    for (const reports::IdleFault& each : run.summary.idle_faults) {
        if (!each.is_optional || !model ||
            !sim::find_by(model->summary.idle_faults, each.fault, &reports::IdleFault::fault))
            idle.push_back(each.what);
    }
    return idle;
}

/// Adds the differences between the two runs to `hints`. Also adds the notes that only the real run
/// has, such as a note that the machine was overloaded.
void add_comparison(std::vector<std::string>& hints, const SavedRun& model, const SavedRun& run) {
    for (std::string& each : hints_from(model.log, run.log)) hints.push_back(std::move(each));
    for (const std::string& note : run.summary.notes) {
        if (!sim::contains(model.summary.notes, note) && !sim::contains(hints, note))
            hints.push_back(note);
    }
}

}  // namespace

std::string violations_in_words(const checkers::Verdict& verdict, std::string_view head) {
    std::vector<std::string> violated;
    for (const checkers::PropertyVerdict& each : verdict.properties) {
        if (!each.has_violation()) continue;
        violated.push_back(fmt::format("{} ({})", each.name, fmt::join(each.anomalies, ", ")));
    }
    if (violated.empty()) return "no guarantee is violated";
    return fmt::format("{}: {}", head, fmt::join(violated, ", "));
}

const checkers::PropertyVerdict* first_violation(const checkers::Verdict& verdict) {
    const checkers::PropertyVerdict* leading = verdict.leading();
    if (leading && leading->has_violation()) return leading;
    return sim::find_where(verdict.properties, &checkers::PropertyVerdict::has_violation);
}

std::string_view KafkaRun::outcome() const {
    if (name == kControlName && ending == Ending::kMissed) {
        const auto is_broken = [](const checkers::PropertyVerdict& each) {
            return each.has_violation() && each.guaranteed == checkers::Guaranteed::kYes;
        };
        const bool has_other = std::ranges::any_of(run->summary.verdict.properties, is_broken);
        return has_other ? "other-violation" : "held";
    }
    constexpr std::string_view kNames[] = {"shown", "missed", "idle", "no-verdict"};
    return kNames[static_cast<std::size_t>(ending)];
}

checkers::Verdict narrowed(checkers::Verdict verdict, const Anomaly& anomaly) {
    const auto is_other = [&](const checkers::PropertyVerdict& each) {
        return !each.has_violation() || !concerns(anomaly, each.name);
    };
    if (std::ranges::all_of(verdict.properties, is_other)) return verdict;
    std::erase_if(verdict.properties, is_other);
    std::erase_if(verdict.run_impact.impacts,
                  [&](const auto& each) { return !verdict.find(each.property); });
    return verdict;
}

KafkaRun judge_kafka_run(const std::filesystem::path& out, std::uint64_t seed, int status,
                         const Anomaly& anomaly, const SavedRun* model) {
    KafkaRun real_run{.name = out.filename().string(), .seed = seed};
    const std::vector<std::string> errors = errors_of_child(out);
    const std::filesystem::path folder = latest_run_in(out);
    auto run = read_saved_run(folder.string());
    if (!run) {
        real_run.summary = errors.empty() ? fmt::format("exit status {}", status) : errors.front();
        return real_run;
    }
    real_run.folder = real_run.name + "/" + folder.filename().string();
    real_run.hints = idle_faults_of(*run, model);
    const checkers::Verdict& verdict = run->summary.verdict;
    const auto is_undecided = [&](const ViolationKind& symptom) {
        const checkers::PropertyVerdict* found = verdict.find(symptom.property);
        return !found || found->status == checkers::Status::kUndecided;
    };
    if (shows(anomaly, verdict)) {
        const checkers::Verdict part = narrowed(verdict, anomaly);
        real_run.ending = KafkaRun::Ending::kShown;
        real_run.summary =
            (first_violation(part) ? *first_violation(part) : part.properties[0]).summary;
    } else if (run->summary.stopped_early || std::ranges::all_of(anomaly.symptoms, is_undecided)) {
        real_run.summary = fmt::format("{} is undecided; {}", anomaly.symptoms.begin()->property,
                                       violations_in_words(verdict));
    } else {
        real_run.ending =
            real_run.hints.empty() ? KafkaRun::Ending::kMissed : KafkaRun::Ending::kIdle;
        real_run.summary = violations_in_words(verdict);
    }
    real_run.is_violated = std::ranges::any_of(verdict.properties, [&](const auto& each) {
        return each.has_violation() && concerns(anomaly, each.name);
    });
    real_run.is_undecided = std::ranges::any_of(anomaly.symptoms, is_undecided);
    if (model) add_comparison(real_run.hints, *model, *run);
    real_run.states = states_at_faults(run->log);
    real_run.run = std::move(*run);
    return real_run;
}

}  // namespace assize::scenarios::confirm
