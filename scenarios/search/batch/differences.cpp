#include "scenarios/search/batch/differences.h"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <set>
#include <tuple>

#include "model/events.h"

namespace assize::scenarios {
namespace {

/// The kinds of events whose field `error` is an error that a client has received.
/// The errors of commits are taken from the OffsetCommit responses instead. The Java consumer has
/// an event for each request of a commit, whereas the model has one event for all of them.
constexpr std::string_view kEventsWithClientErrors[] = {
    model::CallFailed::kName,           model::OperatorRequestEnded::kName,
    model::ProducerBatchRetried::kName, model::ProducerBatchFailed::kName,
    model::ProducerFailed::kName,       model::TransactionEnded::kName};
constexpr const char* kCommitApi = "OffsetCommit";

/// Records only the events that client_errors_in() reads, because a comparison needs many runs.
class ClientErrorRecorder final : public sim::TraceSubscriber {
public:
    ClientErrorRecorder(sim::Trace& trace, reports::EventLog& log) : trace_(trace), log_(log) {
        trace_.subscribe(*this);
    }
    ~ClientErrorRecorder() override { trace_.unsubscribe(*this); }

    void on_event(const sim::Event& event) override {
        const auto is_commit = [](auto* message) {
            return message && message->api == "OffsetCommit";
        };
        if (is_commit(event.as<model::MessageSent>()) ||
            is_commit(event.as<model::MessageReceived>()) || event.as<model::PhaseBegan>() ||
            event.as<model::ConsumersAwaited>() ||
            sim::contains(kEventsWithClientErrors, event.kind.name))
            reports::add_event(log_, event, trace_);
    }

private:
    sim::Trace& trace_;
    reports::EventLog& log_;
};

/// Returns true if a commit from the faults phase still has no response at the end of the run.
/// Later commits do not count, because they may just be in flight.
bool has_unanswered_commit(const reports::EventLog& log) {
    using Number = std::optional<std::int64_t>;
    std::multiset<std::tuple<std::string_view, Number, Number>> commits;
    bool has_faults = false;
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (log.is<model::ConsumersAwaited>(i)) return !commits.empty();
        if (log.is<model::PhaseBegan>(i))
            has_faults = log.text(i, "phase") == to_string(model::Phase::kFaults);
        if (log.text(i, "api") != kCommitApi) continue;
        const std::tuple commit(log.process_of(i), log.number(i, "peer"),
                                log.number(i, "correlation_id"));
        const bool is_request = log.text(i, "side") == to_string(model::MessageSide::kRequest);
        if (log.is<model::MessageSent>(i) && is_request && has_faults) commits.insert(commit);
        if (log.is<model::MessageReceived>(i) && !is_request) commits.extract(commit);
    }
    return false;
}

Failure failure_for_symptom(const Symptom& symptom, bool is_real) {
    const std::string what = to_words(symptom);
    const std::string model = fmt::format("{} simulated runs", kSeedsOfComparison);
    return {.property = kDifferenceProperty,
            .signature = fmt::format("only-{}-{}{}", is_real ? "real" : "model", symptom.name,
                                     symptom.source.empty() ? "" : "-in-" + symptom.source),
            .summary = is_real
                           ? fmt::format("two real runs had {}, but none of {} did", what, model)
                           : fmt::format("all {} had {}, but two real runs did not", model, what)};
}

}  // namespace

std::string to_words(const Symptom& symptom) {
    if (symptom.source.empty()) return "a violation of " + symptom.name;
    return fmt::format("the error {} in {}", symptom.name, symptom.source);
}

Symptoms client_errors_in(const reports::EventLog& log) {
    Symptoms errors;
    bool is_warm = false;
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (log.is<model::PhaseBegan>(i))
            is_warm = log.text(i, "phase") != to_string(model::Phase::kWarmUp);
        const std::string error(log.text(i, "error").value_or(""));
        if (!is_warm || error.empty()) continue;
        if (sim::contains(kEventsWithClientErrors, log.kind_of(i)))
            errors.insert({error, std::string(log.kind_of(i))});
        if (log.is<model::MessageSent>(i) && log.text(i, "api") == kCommitApi)
            errors.insert({error, kCommitApi});
    }
    // The excerpt of a long run may have a request without its response.
    if (!log.outline() && has_unanswered_commit(log)) errors.insert({"NO_RESPONSE", kCommitApi});
    return errors;
}

std::vector<Symptom> differences_between(const Symptoms& one, const Symptoms& other) {
    std::vector<Symptom> differences;
    std::ranges::set_symmetric_difference(one, other, std::back_inserter(differences));
    return differences;
}

RunResult run_for_symptoms(const Plan& plan, RunOptions options, Symptoms& symptoms) {
    reports::EventLog log;
    options.observers.push_back(
        [&](sim::Trace& trace) { return std::make_unique<ClientErrorRecorder>(trace, log); });
    RunResult result = run(plan, options);
    symptoms.merge(client_errors_in(log));
    for (const checkers::PropertyVerdict& each : result.verdict.properties) {
        if (each.has_violation()) symptoms.insert(Symptom{each.name});
    }
    return result;
}

std::optional<std::vector<Failure>> differences_from_model(const Symptoms& real,
                                                           const RunAgain& run_again) {
    const std::optional<Symptoms> first = run_again(false, 0);
    if (!first) return std::nullopt;
    std::vector<Symptom> disputed = differences_between(real, *first);
    // The expensive real run comes last, because the simulated runs usually settle the dispute.
    for (std::uint64_t offset = 1; offset <= kSeedsOfComparison && !disputed.empty(); ++offset) {
        const bool is_real = offset == kSeedsOfComparison;
        const std::optional<Symptoms> other = run_again(is_real, offset);
        if (!other) return std::nullopt;
        std::erase_if(disputed, [&](const Symptom& each) {
            return other->contains(each) != (is_real ? real : *first).contains(each);
        });
    }
    std::vector<Failure> failures;
    for (const Symptom& each : disputed)
        failures.push_back(failure_for_symptom(each, real.contains(each)));
    return failures;
}

}  // namespace assize::scenarios
