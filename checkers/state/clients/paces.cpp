#include "checkers/state/clients/paces.h"

namespace assize::checkers {

void Paces::Pace::add(sim::Instant at, std::int64_t count) {
    if (records == 0) first = at;
    records += count;
    last = at;
}

std::optional<sim::Duration> Paces::Pace::interval() const {
    const std::int64_t nanoseconds = records < 2 ? 0 : (last - first).nanoseconds() / (records - 1);
    if (nanoseconds == 0) return std::nullopt;
    return sim::Duration::nanoseconds(nanoseconds);
}

void Paces::on_event(const Events& event) {
    if (const auto* invoked = event.as<model::SendInvoked>()) {
        sim::entry_named(topics_, invoked->topic).add(event.at, event.count);
    } else if (const auto* processed = event.as<model::RecordProcessed>()) {
        on_processed(*processed, event);
    } else if (const auto* transformed = event.as<model::RecordTransformed>()) {
        on_processed(*transformed, event);
    } else if (const auto* phase = event.as<model::PhaseBegan>()) {
        if (phase->phase != model::Phase::kFinalCheck) return;
        for (auto& [name, pace] : members_) pace.records = 0;
    }
}

template <class Payload>
void Paces::on_processed(const Payload& payload, const sim::Event& event) {
    std::int64_t& next =
        sim::entry_named(sim::entry_named(next_, payload.group), payload.partition);
    if (!event.emitter || payload.offset < next) return;
    next = payload.offset + 1;
    sim::entry_named(members_, trace_.name(event.emitter->process)).add(event.at, 1);
}

Paces::Pace Paces::pace_in(const ByName<Pace>& paces, std::string_view name) {
    return sim::value_or(paces, name, Pace());
}

}  // namespace assize::checkers
