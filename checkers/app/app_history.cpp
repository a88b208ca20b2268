#include "checkers/app/app_history.h"

#include <algorithm>

#include "checkers/core/send_value.h"
#include "checkers/core/witness.h"
#include "model/events.h"

namespace assize::checkers::app {

void AppHistory::on_event(const Events& event) {
    const Moment now{event.at, event.id};
    if (const auto* identified = event.as<model::RecordIdentified>()) {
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
        has_passed_all_ = ended->reason == kCaughtUp || ended->reason == kIdle;
        was_stopped_idle_ = has_passed_all_ || ended->reason == kNoProgress;
    } else if (event.as<model::FaultBegan>()) {
        faults_.push_back(now);
    } else if (const auto* state = event.as<model::TransactionStateChanged>()) {
        if (state->reason == model::kTransactionTimeoutReason)
            timeouts_.emplace(state->producer_id, event.id);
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
    if (!what || !event.emitter || completed_) return;
    const std::string name(trace_.name(event.emitter->process));
    if (model::role_of_process(name) == model::ProcessRole::kApplication)
        stops_.push_back({{event.at, event.id}, name + what});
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
