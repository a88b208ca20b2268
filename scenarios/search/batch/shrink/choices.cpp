#include "scenarios/search/batch/shrink/choices.h"

#include <fmt/format.h>

#include <memory>

#include "model/events/controller.h"
#include "model/events/trial.h"
#include "scenarios/plan/topology.h"
#include "scenarios/run/run.h"
#include "sim/trace.h"

namespace assize::scenarios {

namespace {

class ChoiceRecorder final : public sim::TraceSubscriber, sim::NonCopyable {
public:
    ChoiceRecorder(sim::Trace& trace, Choices& choices) : trace_(trace), choices_(choices) {
        trace_.subscribe(*this);
    }
    ~ChoiceRecorder() override { trace_.unsubscribe(*this); }

    void on_event(const sim::Event& event) override {
        if (const auto* phase = event.as<model::PhaseBegan>()) {
            if (phase->phase == model::Phase::kFaults) begun_ = event.at;
        } else if (const auto* fault = event.as<model::FaultBegan>()) {
            choices_.faults.emplace(
                static_cast<std::size_t>(fault->fault),
                Choices::BegunFault{.at = event.at - begun_, .sides = fault->sides});
        } else if (const auto* send = event.as<model::SendEnded>()) {
            const auto partition = format::parse_partition(send->partition);
            if (!partition || !event.emitter) return;
            const std::string producer(trace_.name(event.emitter->process));
            choices_.partitions.emplace(std::pair{producer, send->send}, partition->partition);
        } else if (const auto* changed = event.as<model::PartitionChanged>()) {
            choices_.replicas.emplace(fmt::format("{}-{}", changed->topic, changed->partition),
                                      changed->replicas);
        }
    }

private:
    sim::Trace& trace_;
    Choices& choices_;
    sim::Instant begun_ = sim::Instant::origin();
};

}  // namespace

Choices choices_of(const Plan& plan) {
    Choices choices;
    RunOptions options;
    options.observers.push_back(
        [&](sim::Trace& trace) { return std::make_unique<ChoiceRecorder>(trace, choices); });
    run(plan, options);
    return choices;
}

}  // namespace assize::scenarios
