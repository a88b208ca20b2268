#include "checkers/caveats/trackers/invented_errors.h"

#include <utility>

namespace assize::checkers {

void InventedErrors::on_event(const Events& event) {
    if (!event.emitter) return;
    const sim::ProcessId process = event.emitter->process;
    if (const auto* fact = event.as<model::AnswerInvented>(); fact && fact->correlation_id) {
        unsent_[{process, fact->peer, *fact->correlation_id}].push_back(
            {.api = std::string(fact->api),
             .error = std::string(fact->error),
             .is_retriable = fact->is_retriable,
             .replaced = std::string(fact->replaced.value_or("")),
             .partition = fact->partition.value_or(""),
             .group = fact->group.value_or(""),
             .transactional_id = fact->transactional_id.value_or(""),
             .broker = std::string(trace_.name(process)),
             .invented = event.id});
    }
    if ((unsent_.empty() && under_way_.empty()) || !event.about.message) return;
    if (const auto* sent = event.as<model::MessageSent>();
        sent && sent->side == model::MessageSide::kResponse) {
        auto call = unsent_.extract({process, sent->peer, sent->correlation_id});
        if (call) under_way_[*event.about.message] = std::move(call.mapped());
    }
    if (!event.as<model::MessageReceived>()) return;
    auto response = under_way_.extract(*event.about.message);
    if (!response) return;
    for (Answer& answer : response.mapped()) {
        answer.client = trace_.name(process);
        answer.received = event.id;
        all_.push_back(std::move(answer));
    }
}

}  // namespace assize::checkers
