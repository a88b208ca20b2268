#include "scenarios/search/batch/observers/probes/probes.h"

#include <algorithm>

namespace assize::scenarios {

const std::vector<Probe>& all_probes() {
    static const std::vector<Probe> kProbes = [] {
        std::vector<Probe> all;
        for (const probes::Rule& rule : probes::all_rules())
            all.push_back({rule.name, rule.meaning});
        std::ranges::sort(all, {}, &Probe::name);
        return all;
    }();
    return kProbes;
}

ProbeRecorder::ProbeRecorder(sim::Trace& trace) : trace_(trace) {
    for (const probes::Rule& rule : probes::all_rules())
        watch_of(*rule.kind).rules.push_back(&rule);
    for (const probes::Memory& memory : probes::memories()) {
        watch_of(*memory.kind).memories.push_back(&memory);
    }
    trace_.subscribe(*this);
}

ProbeRecorder::~ProbeRecorder() {
    trace_.unsubscribe(*this);
}

void ProbeRecorder::on_event(const sim::Event& event) {
    for (Watch& watch : watches_[event.kind.name_hash % kSlots]) {
        if (watch.kind != &event.kind) continue;
        // Check the probes' conditions before updating `probe_state_`, because the conditions
        // compare the event with the state before the event.
        std::erase_if(watch.rules, [&](const probes::Rule* rule) {
            if (!rule->holds(event, probe_state_)) return false;
            reached_.emplace_back(rule->name);
            return true;
        });
        for (const probes::Memory* memory : watch.memories) memory->add(event, probe_state_);
    }
}

std::vector<std::string> ProbeRecorder::reached() const {
    std::vector<std::string> names = reached_;
    std::ranges::sort(names);
    return names;
}

ProbeRecorder::Watch& ProbeRecorder::watch_of(const sim::EventKind& kind) {
    std::vector<Watch>& slot = watches_[kind.name_hash % kSlots];
    const auto found = std::ranges::find(slot, &kind, &Watch::kind);
    return found != slot.end() ? *found : slot.emplace_back(Watch{.kind = &kind});
}

}  // namespace assize::scenarios
