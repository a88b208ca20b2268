#include "checkers/caveats/trackers/invented_errors.h"

#include <utility>

namespace assize::checkers {

void InventedErrors::on_event(const Events& event) {
    if (!event.emitter) return;
    const sim::ProcessId process = event.emitter->process;
    if (const auto* payload = event.as<model::ResponseInvented>();
        payload && payload->correlation_id) {
        unsent_[{process, payload->peer, *payload->correlation_id}].push_back(
            {.api = std::string(payload->api),
             .error = std::string(payload->error),
             .is_retriable = payload->is_retriable,
             .replaced = std::string(payload->replaced.value_or("")),
             .partition = payload->partition.value_or(""),
             .group = payload->group.value_or(""),
             .transactional_id = payload->transactional_id.value_or(""),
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
    for (Response& reply : response.mapped()) {
        reply.client = trace_.name(process);
        reply.received = event.id;
        reply.received_at = event.at;
        all_.push_back(std::move(reply));
    }
}

}  // namespace assize::checkers
