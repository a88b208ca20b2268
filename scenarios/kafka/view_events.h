#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checkers/core/run_config.h"
#include "model/events.h"
#include "scenarios/run/target/cluster_under_test.h"

namespace assize::scenarios::real {

/// Converts the observed changes of a real cluster into the events that a simulated controller
/// would emit. The events cover the active controller, the fencing of brokers, partition changes
/// and deleted topics. They can be up to one polling round late, and a state that lasts less than a
/// round may be missed.
///
/// Departs: The reason is always "polled". Offsets are -1. The leader epoch is real, and the field
/// `epoch` counts the controllers seen so far. All other epochs are -1. `min_isr` is the value from
/// the topic's creation. A broker counts as fenced if the Metadata response does not list it.
class ViewEvents {
public:
    /// Requires: the arguments outlive this object.
    ViewEvents(const Plan& plan, const ClusterUnderTest& cluster)
        : plan_(plan), cluster_(cluster) {}

    /// Emits the changes since the last call, on behalf of the controller's process.
    void emit();
    /// A topic counts as deleted only if one of these requests has asked for that. If a topic
    /// disappears for any other reason, its records must not count as deleted.
    void follow(const std::vector<checkers::AdminRequest>& requests) { requests_ = &requests; }
    /// Called for each such event, so that a poll does not repeat what a controller has logged.
    void on_fencing(const model::BrokerFencingChanged& event) {
        is_fenced_[event.broker] = event.fenced;
    }

private:
    void emit_controller();
    void emit_partition(const model::metadata::TopicImage& topic, std::int32_t index);
    std::int32_t min_isr_of(const std::string& topic) const;

    const Plan& plan_;
    const ClusterUnderTest& cluster_;
    const model::NodeConfig* controller_ = nullptr;
    std::optional<sim::Incarnation> by_;  // The process incarnation of controller_.
    std::int32_t epoch_ = 0;
    model::metadata::MetadataImage before_;
    /// The last seen state of each topic that has not been deleted.
    std::map<std::string, model::metadata::TopicImage> topics_;
    std::map<std::int32_t, bool> is_fenced_;
    const std::vector<checkers::AdminRequest>* requests_ = nullptr;
    std::size_t requests_seen_ = 0;
    std::set<std::string> being_deleted_;
};

}  // namespace assize::scenarios::real
