#include "checkers/caveats/trackers/received_responses.h"

#include <algorithm>

namespace assize::checkers {

void ReceivedResponses::on_event(const Events& event) {
    const auto* sent = event.as<model::MessageSent>();
    const std::optional<sim::MessageId>& message = event.about.message;
    if (!sent) {
        const auto receiver = message ? in_flight_.find(*message) : in_flight_.end();
        if (receiver == in_flight_.end()) return;
        Host& host = hosts_[receiver->second];
        Redirection& own = *std::ranges::find(host.redirections.rbegin(), host.redirections.rend(),
                                              message, &Redirection::message);
        own.received = event.id;
        own.metadata = host.metadata;
        in_flight_.erase(receiver);
        return;
    }
    if (sent->side != model::MessageSide::kResponse) return;
    if (sent->api == "Metadata") {
        hosts_[sent->peer].metadata = event.id;
    } else if (sent->api == "JoinGroup" || sent->api.ends_with("Heartbeat")) {
        hosts_[sent->peer].of_member = event.id;
    } else if (sent->error == "UNKNOWN_LEADER_EPOCH") {
        hosts_[sent->peer].unknown_epoch = event.id;
    } else if ((sent->error == "NOT_LEADER_OR_FOLLOWER" || sent->error == "FENCED_LEADER_EPOCH") &&
               sent->api == "Fetch") {
        hosts_[sent->peer].redirections.push_back({event.id, message});
        if (message) in_flight_.emplace(*message, sent->peer);
    }
}

const ReceivedResponses::Host& ReceivedResponses::of(std::optional<sim::HostId> host) const {
    static const Host kNone;
    const auto found = hosts_.find(host);
    return found == hosts_.end() ? kNone : found->second;
}

}  // namespace assize::checkers
