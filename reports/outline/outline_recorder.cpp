#include "reports/outline/outline_recorder.h"

#include <string_view>

#include "model/events.h"
#include "reports/words/event_words.h"

namespace assize::reports {

namespace {

std::size_t max_key_events(std::string_view kind) {
    std::size_t most = 0;
    for (const EventGroup& group : all_event_words()) {
        for (const EventWords& words : group.words) {
            if (words.kind != kind || words.scope == Scope::kRecords) continue;
            if (words.weight == Weight::kMust) return OutlineRecorder::kMaxNeededEvents;
            if (words.weight != Weight::kNone) most = OutlineRecorder::kMaxOtherEvents;
        }
    }
    return most;
}

}  // namespace

OutlineRecorder::OutlineRecorder(sim::Trace& trace, RunOutline& outline)
    : trace_(trace), outline_(outline), plots_(trace) {
    trace_.subscribe(*this);
}

OutlineRecorder::~OutlineRecorder() {
    trace_.unsubscribe(*this);
    plots_.finish(outline_);
}

void OutlineRecorder::on_event(const sim::Event& event) {
    outline_.events = event.last_id().value();
    outline_.last_ns = event.at.since_origin().nanoseconds();
    plots_.on_event(event);
    if (const auto& message = event.about.message) {
        auto& lost = outline_.lost_messages;
        if (event.as<model::MessageSent>()) lost.insert(lost.end(), message->value());
        if (event.as<model::MessageReceived>()) lost.erase(message->value());
        if (lost.size() > kMaxLostMessages) lost.erase(lost.begin());
    }
    const auto [kind, is_new] = kinds_.try_emplace(event.kind.name_hash);
    if (is_new) kind->second.most = max_key_events(event.kind.name);
    if (kind->second.most > 0) keep(event, kind->second);
}

bool OutlineRecorder::takes_run(const sim::Event& run) {
    // The outline never keeps individual send events, so it can process a series of them at once.
    return run.as<model::SendInvoked>() || run.as<model::SendEnded>();
}

RunOutline OutlineRecorder::plots_so_far() const {
    RunOutline outline{.events = outline_.events, .last_ns = outline_.last_ns};
    plots_.copy_ended_steps(outline);
    return outline;
}

void OutlineRecorder::keep(const sim::Event& event, KeyKind& kind) {
    if (listener_) listener_(event);
    const std::uint64_t id = event.id.value();
    outline_.key_events.insert(outline_.key_events.end(), id);
    if (event.as<model::FaultBegan>() || event.as<model::PhaseBegan>()) {
        outline_.sends[id] = plots_.sends();
    }
    if (++kind.count > kind.most / 2) kind.last.push_back(id);
    if (kind.count <= kind.most) return;
    if (kind.count == kind.most + 1) outline_.cut_kinds.emplace(event.kind.name);
    outline_.key_events.erase(kind.last.front());
    outline_.sends.erase(kind.last.front());
    kind.last.pop_front();
}

}  // namespace assize::reports
