#include "checkers/caveats/trackers/leader_hints.h"

namespace assize::checkers {

void LeaderHints::on_event(const Events& event) {
    if (!event.about.message) return;
    const auto* sent = event.as<model::MessageSent>();
    if (!sent) {
        if (const auto hint = in_flight_.extract(*event.about.message)) {
            Host& host = hosts_[hint.mapped().first];
            host.hints.push_back({hint.mapped().second, event.id, host.metadata});
        }
        return;
    }
    if (sent->side != model::MessageSide::kResponse) return;
    if (sent->api == "Metadata") hosts_[sent->peer].metadata = event.id;
    if (!sent->error) return;
    if (sent->error == "UNKNOWN_LEADER_EPOCH") hosts_[sent->peer].unknown_epoch = event.id;
    if (sent->api == "Fetch" &&
        (sent->error == "NOT_LEADER_OR_FOLLOWER" || sent->error == "FENCED_LEADER_EPOCH"))
        in_flight_.try_emplace(*event.about.message, sent->peer, event.id);
}

}  // namespace assize::checkers
