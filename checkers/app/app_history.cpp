#include "checkers/app/app_history.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/core/send_value.h"
#include "checkers/core/witness.h"
#include "model/events.h"

namespace assize::checkers::app {

namespace {

/// A stop is described by the last message to or from a service only if that message is so recent.
constexpr sim::Duration kRecentMessage = sim::Duration::milliseconds(10);

}  // namespace

void AppHistory::on_event(const Events& event) {
    const Moment now{event.at, event.id};
    if (event.as<model::AppMessage>()) {
        kafka_clients_.insert(event.emitter->process);
    } else if (const auto* identified = event.as<model::RecordIdentified>()) {
        on_identified(*identified);
    } else if (const auto* accepted = event.as<model::AppAccepted>()) {
        if (was_accepted(accepted->identity)) return;
        accepted_.push_back({identities_.of(accepted->identity), now});
        is_accepted_.resize(identities_.size());
        is_accepted_[accepted_.back().identity] = true;
    } else if (const auto* processed = event.as<model::AppProcessed>()) {
        const std::string topic(topic_of(processed->partition));
        const int index = std::stoi(std::string(processed->partition.substr(topic.size() + 1)));
        processed_[{std::string(processed->group), topic}].push_back(
            {index, processed->offset, event.id});
    } else if (event.as<model::AppLineDamaged>()) {
        damaged_lines_ += 1;
    } else if (const auto* ended = event.as<model::AppEnded>()) {
        if (ended->is_complete) completed_ = now;
        using enum model::AppEnd;
        if (!ended->is_complete && ended->reason != kExited) stopped_early_ = now;
        has_passed_all_ = ended->reason == kCaughtUp || ended->reason == kIdle;
        was_stopped_idle_ = has_passed_all_ || ended->reason == kNoProgress;
    } else if (event.as<model::FaultBegan>()) {
        faults_.push_back(now);
    } else if (const auto* state = event.as<model::TransactionStateChanged>()) {
        if (state->reason == model::kTransactionTimeoutReason)
            timeouts_.emplace(state->producer_id, event.id);
    } else if (event.as<model::OffsetCommitted>() || event.as<model::PendingOffsetsDecided>()) {
        commits_.push_back(now);
    } else {
        on_command_or_service(event);
    }
}

void AppHistory::on_command_or_service(const Events& event) {
    const Moment now{event.at, event.id};
    if (const auto* message = event.as<model::ServiceMessage>()) {
        last_messages_[std::string(message->client)] = {
            now, std::string(message->text), message->side == model::MessageSide::kResponse};
    } else if (const auto* lost = event.as<model::ServiceConnectionLost>()) {
        service_failures_.push_back(
            {event.id, event.id,
             fmt::format("{} got no response to `{}` from {}", trace_.name(event.emitter->process),
                         lost->text, lost->service)});
    } else if (const auto* invented = event.as<model::StatusInvented>()) {
        service_failures_.push_back(
            {event.id, event.id,
             fmt::format("{} got the status {} for `{}` {} {} had handled it", invented->client,
                         invented->status, invented->text,
                         invented->was_handled ? "after" : "before", invented->service)});
    } else if (const auto* listed = event.as<model::AppListed>()) {
        listings_[listed->listing].lines.push_back({identities_.of(listed->line), now});
    } else if (const auto* ended = event.as<model::AppCommandEnded>()) {
        const CommandEnd end{event.id, ended->status, std::string(ended->message)};
        if (ended->role == model::AppCommand::kListing) listings_[ended->listing].end = end;
        command_ends_.insert_or_assign(ended->role, end);
    } else if (const auto* read = event.as<model::RecordContentRead>()) {
        const auto send = parse_send_value(read->value);
        if (!send) return;
        const std::uint32_t key = identities_.of(read->key);
        contents_[{std::string(send->producer), send->number}] = {key,
                                                                  identities_.of(read->content)};
    } else {
        on_process(event);
    }
}

void AppHistory::on_identified(const model::RecordIdentified& event) {
    const auto send = parse_send_value(event.value);
    if (!send || !event.identity) return;
    std::vector<std::uint32_t>& all = of_sends_[std::string(send->producer)];
    all.resize(std::max<std::size_t>(all.size(), send->number + 1), state::kNoNumber);
    all[send->number] = identities_.of(*event.identity);
}

void AppHistory::on_process(const Events& event) {
    const auto* died = event.as<sim::ProcessDied>();
    const char* what = event.as<model::AppSignalled>()        ? " was shut down"
                       : event.as<sim::ProcessPaused>()       ? " was paused"
                       : !died                                ? nullptr
                       : died->death == sim::Death::kReturned ? " exited"
                                                              : " crashed";
    // Assize itself stops the application at the end, which explains nothing.
    if (!event.emitter || completed_ || was_stopped_idle_) return;
    const std::string name(trace_.name(event.emitter->process));
    const model::ProcessRole role = model::role_of_process(name);
    if (event.as<sim::ProcessStarted>()) last_messages_.erase(name);
    Moment now{event.at, event.id};
    if (event.as<model::AppExited>()) exits_.insert_or_assign(name, now);
    if (died && exits_.contains(name)) {
        now = exits_.extract(name).mapped();
        what = " exited";
    }
    if (role == model::ProcessRole::kService) {
        for (ServiceFailure& each : service_failures_) {
            if (event.as<sim::ProcessStarted>() && each.stopped_service == name)
                each.to = std::min(each.to, event.id);
        }
        if (died)
            service_failures_.push_back({now.event, sim::EventId(UINT64_MAX), name + what, name});
    }
    const bool is_client = role == model::ProcessRole::kApplication ||
                           kafka_clients_.contains(event.emitter->process) ||
                           last_messages_.contains(name);
    if (!what || !is_client) return;
    Stop& stop = stops_.emplace_back(Stop{.moment = now, .what = name + what, .program = name});
    const LastMessage* last = sim::lookup(last_messages_, name);
    if (!last || now.at - last->moment.at > kRecentMessage) return;
    // The application may have received an earlier response, and gone on to other work.
    if (last->is_response && last->moment.at < now.at) {
        stop.what += fmt::format(" after `{}`", last->text);
        return;
    }
    stop.last_message = last->moment.event;
    stop.what += fmt::format(" at `{}`", last->text);
}

const AppHistory::Content* AppHistory::content_of(std::string_view producer,
                                                  std::uint32_t send) const {
    return sim::lookup(contents_, std::pair(std::string(producer), send));
}

const AppHistory::Listing& AppHistory::listing(std::int32_t number) const {
    return sim::value_or_empty(listings_, number);
}

const AppHistory::CommandEnd* AppHistory::end_of(model::AppCommand command) const {
    return sim::lookup(command_ends_, command);
}

sim::Instant AppHistory::time_of_commit(sim::EventId commit) const {
    return std::ranges::lower_bound(commits_, commit, {}, &Moment::event)->at;
}

std::uint32_t AppHistory::identity_of(std::string_view producer, std::uint32_t send) const {
    const auto found = of_sends_.find(producer);
    const bool is_known = found != of_sends_.end() && send < found->second.size();
    return is_known ? found->second[send] : state::kNoNumber;
}

bool AppHistory::was_accepted(std::string_view identity) const {
    const std::uint32_t number = identities_.find(identity);
    return number < is_accepted_.size() && is_accepted_[number];
}

}  // namespace assize::checkers::app
