#include "scenarios/search/batch/observers/witness_shape.h"

#include <fmt/format.h>

#include <string_view>

#include "sim/running_hash.h"

namespace assize::scenarios {

namespace {

/// Removes the number from a process name. For example, "broker-12" becomes "broker".
std::string_view kind_of_process(std::string_view name) {
    return name.substr(0, name.find_last_not_of("0123456789-") + 1);
}

}  // namespace

WitnessShapes::WitnessShapes(sim::Trace& trace) : trace_(trace) {
    trace_.subscribe(*this);
}

WitnessShapes::~WitnessShapes() {
    trace_.unsubscribe(*this);
}

void WitnessShapes::on_event(const sim::Event& event) {
    places_.push_back(
        {.kind = &event.kind,
         .process = event.emitter ? std::int64_t{event.emitter->process.value()} : -1});
}

std::string WitnessShapes::shape_of(const std::vector<checkers::WitnessStep>& witness) const {
    std::string shape;
    std::string last;
    for (const checkers::WitnessStep& step : witness) {
        const std::uint64_t id = step.event.value();
        if (id == 0 || id > places_.size()) continue;
        const EventSource& place = places_[id - 1];
        std::string text(place.kind->name);
        if (place.process >= 0) {
            const sim::ProcessId process(static_cast<std::uint32_t>(place.process));
            text += fmt::format("@{}", kind_of_process(trace_.name(process)));
        }
        if (text == last) continue;
        shape += text + " ";
        last = std::move(text);
    }
    return shape;
}

std::string WitnessShapes::signature(const std::string& property,
                                     const std::vector<checkers::WitnessStep>& witness) const {
    sim::RunningHash hash;
    hash.add(std::string_view(shape_of(witness)));
    return fmt::format("{}-{:08x}", property, static_cast<std::uint32_t>(hash.value()));
}

}  // namespace assize::scenarios
