#include "checkers/invariants/replication/unclean_shutdowns.h"

#include <algorithm>
#include <string_view>

#include "checkers/core/field.h"

namespace assize::checkers {

void UncleanShutdowns::on_event(const Events& event) {
    const std::string_view name = event.name();
    const auto fail = [](Process& process) {
        process.has_failed = true;
        process.was_clean = false;
    };
    if (const auto* accepted = event.as<model::BrokerRegistrationAccepted>()) {
        const bool is_clean = std::ranges::any_of(processes_, [&](const auto& each) {
            return each.second.broker == accepted->broker && each.second.was_clean;
        });
        if (!is_clean) registered_at_[accepted->broker] = event.id.value();
    } else if (name == "disk_fault_struck" || name == "bytes_corrupted" || name == "host_wiped") {
        const auto host = number_in(event, "host");
        for (auto& [id, process] : processes_) {
            if (process.host == host) fail(process);
        }
    } else if (!event.emitter) {
        return;
    } else if (name == "process_started") {
        Process& process = processes_[event.emitter->process];
        process.host = number_in(event, "host").value_or(-1);
        process.has_run = process.has_failed = false;
    } else if (name == "process_died") {
        Process& process = processes_[event.emitter->process];
        process.was_clean =
            process.has_run && !process.has_failed && text_in(event, "death") == "returned";
    } else if (const auto* changed = event.as<model::BrokerStateChanged>()) {
        Process& process = processes_[event.emitter->process];
        process.broker = changed->broker;
        process.has_run |= changed->to == model::BrokerState::kRunning;
    } else if (event.as<model::NodeFailed>() || event.as<model::LogDirectoryFailed>()) {
        fail(processes_[event.emitter->process]);
    }
}

std::uint64_t UncleanShutdowns::registered_at(std::int32_t broker) const {
    const auto found = registered_at_.find(broker);
    return found == registered_at_.end() ? 0 : found->second;
}

}  // namespace assize::checkers
