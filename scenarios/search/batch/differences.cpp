#include "scenarios/search/batch/differences.h"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <set>
#include <tuple>

#include "model/events.h"

namespace assize::scenarios {
namespace {

class ClientErrorRecorder final : public sim::TraceSubscriber, private sim::FieldReader {
public:
    ClientErrorRecorder(sim::Trace& trace, Symptoms& symptoms)
        : trace_(trace), symptoms_(symptoms) {
        trace_.subscribe(*this);
    }
    ~ClientErrorRecorder() override { trace_.unsubscribe(*this); }

    void on_event(const sim::Event& event) override {
        const auto* phase = event.as<model::PhaseBegan>();
        if (phase && phase->phase == model::Phase::kFaults) is_warm_ = true;
        if (phase) has_faults_ = phase->phase == model::Phase::kFaults;
        follow_commits(event);
        const auto* sent = event.as<model::MessageSent>();
        const bool is_commit = sent && sent->api == "OffsetCommit";
        kind_ = is_commit ? std::string_view("OffsetCommit") : event.kind.name;
        if (is_warm_ && (is_commit || sim::contains(kEventsWithClientErrors, kind_)))
            event.kind.read_fields(event.payload, *this);
    }

private:
    /// Adds a symptom if a commit from the faults phase still has no response at the end of the
    /// run. Later commits do not count, because they may just be in flight.
    void follow_commits(const sim::Event& event) {
        using enum model::MessageSide;
        const auto key_of = [&](const auto* message, model::MessageSide side) {
            return message && message->api == "OffsetCommit" && message->side == side
                       ? std::optional(Commit(trace_.name(event.emitter->process), message->peer,
                                              message->correlation_id))
                       : std::nullopt;
        };
        if (const auto sent = key_of(event.as<model::MessageSent>(), kRequest); sent && has_faults_)
            commits_.insert(*sent);
        if (const auto received = key_of(event.as<model::MessageReceived>(), kResponse))
            commits_.extract(*received);
        if (event.as<model::ConsumersAwaited>() && !commits_.empty())
            symptoms_.insert("NO_RESPONSE in OffsetCommit");
    }

    void text(std::string_view field, std::string_view value) override {
        if (field == "error" && !value.empty())
            symptoms_.insert(fmt::format("{} in {}", value, kind_));
    }
    void number(std::string_view, std::int64_t) override {}
    void flag(std::string_view, bool) override {}
    void numbers(std::string_view, const std::vector<std::int64_t>&) override {}
    void nothing(std::string_view) override {}

    sim::Trace& trace_;
    Symptoms& symptoms_;
    std::string_view kind_;
    bool is_warm_ = false;
    bool has_faults_ = false;
    /// The client, the broker and the correlation id of a request that awaits its response.
    using Commit = std::tuple<std::string, sim::HostId, std::int32_t>;
    std::multiset<Commit> commits_;
};

Failure failure_for_symptom(std::string symptom, bool concerns_real) {
    const std::string what =
        (symptom.find(' ') == symptom.npos ? "a violation of " : "the error ") + symptom;
    const std::string model = fmt::format("{} simulated runs", kSeedsOfComparison);
    std::ranges::replace(symptom, ' ', '-');
    return {.property = kDifferenceProperty,
            .signature = fmt::format("only-{}-{}", concerns_real ? "real" : "model", symptom),
            .summary = concerns_real
                           ? fmt::format("two real runs had {}, but none of {} did", what, model)
                           : fmt::format("all {} had {}, but two real runs did not", model, what)};
}

}  // namespace

RunResult run_for_symptoms(const Plan& plan, RunOptions options, Symptoms& symptoms) {
    options.observers.push_back(
        [&](sim::Trace& trace) { return std::make_unique<ClientErrorRecorder>(trace, symptoms); });
    RunResult result = run(plan, options);
    for (const checkers::PropertyVerdict& each : result.verdict.properties) {
        if (each.has_violation()) symptoms.insert(each.name);
    }
    return result;
}

std::optional<std::vector<Failure>> differences_from_model(const Symptoms& real,
                                                           const RunAgain& run_again) {
    const std::optional<Symptoms> first = run_again(false, 0);
    if (!first) return std::nullopt;
    std::vector<std::string> disputed;
    std::ranges::set_symmetric_difference(real, *first, std::back_inserter(disputed));
    // The expensive real run comes last, because the simulated runs usually settle the dispute.
    for (std::uint64_t offset = 1; offset <= kSeedsOfComparison && !disputed.empty(); ++offset) {
        const bool is_real = offset == kSeedsOfComparison;
        const std::optional<Symptoms> other = run_again(is_real, offset);
        if (!other) return std::nullopt;
        std::erase_if(disputed, [&](const std::string& each) {
            return other->contains(each) != (is_real ? real : *first).contains(each);
        });
    }
    std::vector<Failure> failures;
    for (const std::string& each : disputed)
        failures.push_back(failure_for_symptom(each, real.contains(each)));
    return failures;
}

}  // namespace assize::scenarios
