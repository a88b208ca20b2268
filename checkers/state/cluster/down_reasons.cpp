#include "checkers/state/cluster/down_reasons.h"

#include <utility>

#include "checkers/core/field.h"
#include "model/facts.h"

namespace assize::checkers {

namespace {

std::string disk_failure(std::string_view error) {
    if (error == "no_space") return "disk full";
    if (error == "io") return "disk error";
    return "disk error: " + std::string(error);
}

constexpr std::string_view kShutDown = "shut down";

std::string death_in_words(std::string_view death) {
    if (death == "crash") return "crashed";
    if (death == "power_loss") return "no power";
    if (death == "wipe") return "disk wiped";
    return std::string(kShutDown);
}

}  // namespace

void DownReasons::on_event(const Events& event) {
    if (!event.emitter) return;
    const std::string_view name = event.name();
    const auto incarnation = [&]() -> Incarnation& {
        return node_tracker_[std::string(trace_.name(event.emitter->process))];
    };
    if (name == "process_started") {
        incarnation() = {.alive = true};
    } else if (name == "process_died") {
        incarnation().alive = false;
        incarnation().death = death_in_words(text_in(event, "death").value_or(""));
    } else if (const auto* directory = event.as<model::LogDirectoryFailed>()) {
        if (incarnation().failure.empty()) incarnation().failure = disk_failure(directory->error);
    } else if (const auto* node = event.as<model::NodeFailed>()) {
        if (incarnation().failure.empty()) incarnation().failure = node->why;
    }
}

bool DownReasons::runs_after_failure(std::string_view process) const {
    const auto found = node_tracker_.find(process);
    return found != node_tracker_.end() && found->second.alive && !found->second.failure.empty();
}

std::string DownReasons::of(std::string_view process) const {
    const auto found = node_tracker_.find(process);
    if (found == node_tracker_.end() || found->second.alive) return "";
    const Incarnation& incarnation = found->second;
    // A process that was killed did not end by its own failure.
    return incarnation.death == kShutDown && !incarnation.failure.empty() ? incarnation.failure
                                                                          : incarnation.death;
}

}  // namespace assize::checkers
