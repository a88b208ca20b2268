#include "checkers/app/duplicated_inputs.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>

namespace assize::checkers::app {

namespace {

bool is_between(const AppHistory::Stop& stop, const Item& earlier, const Item& later) {
    return earlier.event < stop.moment.event && stop.moment.event < later.event;
}

}  // namespace

bool may_be_duplicate(const Item& input, const Item& previous, const Traffic& traffic) {
    if (input.event == previous.event) return true;
    if (!input.send.known() || previous.presence != Presence::kPresent) return false;
    if (traffic.book.sends().at(input.send).repeats != state::kNoNumber) return true;
    const AppHistory& history = traffic.history;
    const ProducerSetup* producer = traffic.producer_of(input);
    if (!producer || !producer->is_real || history.faults().empty() ||
        history.faults().front().event > input.event)
        return false;
    // After a restart, the content can differ, for example by a timestamp.
    const std::string send = fmt::format("{}/{}", producer->name, input.send.number);
    return traffic.setup.equal_sends.contains(send) ||
           std::ranges::any_of(history.stops(), [&](const AppHistory::Stop& each) {
               return is_between(each, previous, input);
           });
}

bool has_cause_of_duplicate(const Item& input, const Item& previous, const Traffic& traffic) {
    if (input.event == previous.event) return true;
    const ProducerSetup* producer = traffic.producer_of(previous);
    if (!producer) return false;
    const state::Send send = traffic.book.sends().at(previous.send);
    if (!send.ok()) return true;
    return std::ranges::any_of(traffic.history.stops(), [&](const AppHistory::Stop& each) {
        return is_between(each, previous, input) &&
               sim::find_by(producer->programs, each.program, &ProducerSetup::Program::name);
    });
}

}  // namespace assize::checkers::app
