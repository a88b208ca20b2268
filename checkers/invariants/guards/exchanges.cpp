#include "checkers/invariants/guards/exchanges.h"

#include <algorithm>
#include <array>

namespace assize::checkers {

void Exchanges::on_event(const EventOf<model::MessageSent, model::MessageReceived>& event) {
    if (const auto* sent = event.as<model::MessageSent>()) {
        if (sent->side == model::MessageSide::kRequest) note(event, sent->api, sent->peer, true);
    } else if (const auto* got = event.as<model::MessageReceived>()) {
        if (got->side == model::MessageSide::kResponse) note(event, got->api, got->peer, false);
    }
}

void Exchanges::note(const sim::Event& event, std::string_view api, sim::HostId peer,
                     bool is_request) {
    static constexpr auto kApis = std::to_array<std::string_view>(
        {"Fetch", "AlterPartition", "ListOffsets", "OffsetFetch", "OffsetForLeaderEpoch"});
    const auto known = std::ranges::find(kApis, api);
    if (known == kApis.end() || !event.emitter) return;
    std::vector<Exchange>& all = exchanges_[life_of(event)];
    const auto found = std::ranges::find_if(all, [&](const Exchange& each) {
        return each.peer == peer && each.api.data() == known->data();
    });
    Exchange& exchange = found == all.end() ? all.emplace_back(Exchange{*known, peer}) : *found;
    if (is_request) {
        exchange.sent_at = event.id;
    } else {
        exchange.responded = exchange.sent_at;
    }
}

bool Exchanges::has_only_older(Life life, std::string_view api, sim::EventId change,
                               std::optional<sim::HostId> peer) const {
    const auto found = exchanges_.find(life);
    if (found == exchanges_.end()) return false;
    bool uses_api = false;
    for (const Exchange& each : found->second) {
        if (each.api != api) continue;
        if (each.responded > change && (!peer || each.peer == *peer)) return false;
        uses_api = true;
    }
    return uses_api;
}

}  // namespace assize::checkers
