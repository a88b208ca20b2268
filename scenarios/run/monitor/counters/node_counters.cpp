#include "scenarios/run/monitor/counters/node_counters.h"

#include <algorithm>

#include "model/events/controller.h"
#include "model/events/log.h"
#include "model/events/replication.h"
#include "model/events/rpc.h"
#include "sim/events.h"
#include "sim/simulation.h"

namespace assize::scenarios::monitor {

NodeCounters::NodeCounters(sim::Simulation& simulation) : simulation_(simulation) {
    simulation_.trace().subscribe(*this);
}

NodeCounters::~NodeCounters() {
    simulation_.trace().unsubscribe(*this);
}

NodeCounts NodeCounters::of(sim::ProcessId process) const {
    return process.value() < processes_.size() ? processes_[process.value()].counts : NodeCounts{};
}

void NodeCounters::on_event(const sim::Event& event) {
    using model::MessageSide;
    if (!event.emitter) return;
    if (const auto* received = event.as<model::MessageReceived>()) {
        if (received->side == MessageSide::kRequest) count_request(event, received->api);
    } else if (const auto* sent = event.as<model::MessageSent>()) {
        if (sent->side == MessageSide::kRequest) return;
        count_response(event, sent->api, sent->error.value_or("NONE"));
    } else if (const auto* batch = event.as<model::BatchAppended>()) {
        using enum model::AppendedBy;
        if (batch->origin != kClient && batch->origin != kCoordinator) return;
        AppendCounts& appends = emitter_of(event).counts.appends[event.about.subjects[0].name];
        appends.records += batch->end - batch->base;
        appends.bytes += batch->bytes;
    } else if (const auto* proposal = event.as<model::IsrChangeProposed>()) {
        emitter_of(event).proposals[event.about.subjects[0].name] = {proposal->proposed,
                                                                     proposal->joining.has_value()};
    } else if (const auto* committed = event.as<model::IsrCommitted>()) {
        // Count a proposed ISR change once, when the leader learns that it was committed. The
        // leader learns this from the controller's response or from the metadata, whichever arrives
        // first.
        Counted& node = emitter_of(event);
        const auto asked = node.proposals.extract(event.about.subjects[0].name);
        if (!asked || !std::ranges::is_permutation(asked.mapped().isr, committed->isr)) return;
        (asked.mapped().expands ? node.counts.isr_expands : node.counts.isr_shrinks) += 1;
    } else if (const auto* change = event.as<model::PartitionChanged>()) {
        if (!change->leader_elected || change->leader_epoch == 0) return;
        NodeCounts& counts = emitter_of(event).counts;
        (change->unclean ? counts.unclean_elections : counts.clean_elections) += 1;
    } else if (event.as<sim::ProcessDied>()) {
        emitter_of(event) = {};
    }
}

NodeCounters::Counted& NodeCounters::emitter_of(const sim::Event& event) {
    const std::size_t id = event.emitter->process.value();
    if (id >= processes_.size()) processes_.resize(id + 1);
    return processes_[id];
}

std::vector<NodeCounters::Arrival>::iterator NodeCounters::arrival_in(Counted& node) const {
    return std::ranges::find(node.arrivals, simulation_.scheduler().current(), &Arrival::first);
}

void NodeCounters::count_request(const sim::Event& event, std::string_view api) {
    Counted& node = emitter_of(event);
    node.counts.apis[api].received += 1;
    // Overwrite the arrival time of the fiber's previous request, if it is still stored. That
    // request got no response, because of acks=0 or a closed connection.
    if (const auto earlier = arrival_in(node); earlier != node.arrivals.end()) {
        earlier->second = event.at;
    } else {
        node.arrivals.emplace_back(simulation_.scheduler().current(), event.at);
    }
}

void NodeCounters::count_response(const sim::Event& event, std::string_view api,
                                  std::string_view error) {
    Counted& node = emitter_of(event);
    const auto arrival = arrival_in(node);
    if (arrival == node.arrivals.end()) return;  // The request arrived before the counting started.
    const sim::Duration took = event.at - arrival->second;
    *arrival = node.arrivals.back();
    node.arrivals.pop_back();

    ApiCounts& counts = node.counts.apis[api];
    counts.responses[error] += 1;
    counts.duration_sum = counts.duration_sum + took;
    const auto bound = std::ranges::lower_bound(kDurationBounds, took);
    counts.durations[static_cast<std::size_t>(bound - kDurationBounds.begin())] += 1;
}

}  // namespace assize::scenarios::monitor
