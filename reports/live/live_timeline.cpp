#include "reports/live/live_timeline.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "model/events.h"
#include "sim/events.h"

namespace assize::reports {

namespace {

constexpr std::string_view kLiveKinds[] = {model::FaultBegan::kName,
                                           model::FaultEnded::kName,
                                           model::OperatorRequestEnded::kName,
                                           sim::ProcessStarted::kName,
                                           sim::ProcessDied::kName,
                                           sim::ProcessPaused::kName,
                                           sim::ProcessResumed::kName,
                                           model::NodeFailed::kName,
                                           model::LogDirectoryFailed::kName,
                                           model::ControllerActivated::kName,
                                           model::ControllerResigned::kName,
                                           model::BrokerFencingChanged::kName,
                                           model::TopicCreated::kName,
                                           model::TopicDeleted::kName,
                                           model::ConfigChanged::kName,
                                           model::PartitionChanged::kName,
                                           model::LogTruncated::kName,
                                           model::GroupStateChanged::kName};

bool is_about_internal_topic(const sim::Event& event, const sim::Trace& trace) {
    if (const auto* changed = event.as<model::PartitionChanged>())
        return changed->topic.starts_with("__");
    if (const auto* changed = event.as<model::ConfigChanged>())
        return changed->resource.starts_with("__");
    return event.as<model::LogTruncated>() &&
           std::ranges::any_of(event.about.subjects, [&](const sim::Subject& subject) {
               return trace.name(subject.name).starts_with("__");
           });
}

}  // namespace

void LiveTimeline::on_event(const sim::Event& event) {
    if (const auto* joined = event.as<model::ConsumerRebalanceEnded>(); joined && event.emitter)
        member_ids_[std::string(trace_.name(event.emitter->process))] = joined->member;
    if (!sim::contains(kLiveKinds, event.kind.name)) return;
    now_ = event.at.since_origin().nanoseconds();
    if (const auto* began = event.as<model::FaultBegan>()) {
        const SpanKey key{"fault", std::to_string(began->fault)};
        open(key, began->what);
        if (began->lasting == model::Lasting::kAtOnce) close(key);
    } else if (const auto* ended = event.as<model::FaultEnded>()) {
        close({"fault", std::to_string(ended->fault)});
    } else if (const auto* changed = event.as<model::PartitionChanged>()) {
        on_partition(*changed);
    } else if (const auto* deleted = event.as<model::TopicDeleted>()) {
        for (const auto& [number, state] : topics_[deleted->topic])
            count(fmt::format("{}-{}", deleted->topic, number), state, -1);
        topics_.erase(deleted->topic);
    } else if (event.emitter) {
        on_process(event);
    }
    if (is_about_internal_topic(event, trace_)) return;
    add_event(log_, event, trace_);
    if (log_.size() >= max_log_size_) forget_old_events();
}

void LiveTimeline::on_process(const sim::Event& event) {
    const std::string process(trace_.name(event.emitter->process));
    ProcessLife& life = lives_[process];
    const bool was_down = life.is_down;
    life.take(event.kind.name);
    if (life.is_down != was_down) count_led_by(process, was_down ? -1 : 1);
    const auto show = [&](bool is_on, std::string_view kind, const char* text) {
        if (!is_on) close({kind, process});
        if (is_on && !open_.contains({kind, process})) open({kind, process}, text);
    };
    show(life.is_paused, "paused", "paused");
    show(life.is_controller, "controller", "active controller");
    show(life.is_down, "down", "down");
}

void LiveTimeline::on_partition(const model::PartitionChanged& event) {
    // When Kafka decides whether a partition is under-replicated, it ignores the replicas that a
    // reassignment is adding.
    const PartitionState state{
        event.leader,
        event.leader && event.isr.size() + event.adding.size() < event.replicas.size()};
    const std::string name = fmt::format("{}-{}", event.topic, event.partition);
    const auto [known, is_new] = topics_[event.topic].try_emplace(event.partition, state);
    if (!is_new) count(name, std::exchange(known->second, state), -1);
    count(name, state, 1);
}

LiveTimeline::Health& LiveTimeline::present_health() {
    if (healths_.back().from != now_) healths_.push_back(healths_.back());
    if (healths_.size() > kHealthsKept) healths_.pop_front();
    healths_.back().from = now_;
    return healths_.back();
}

void LiveTimeline::count_led_by(const std::string& process, int sign) {
    if (model::role_of_process(process) != model::ProcessRole::kBroker) return;
    for (const auto& [topic, partitions] : topics_) {
        for (const auto& [number, state] : partitions) {
            if (state.leader && process == fmt::format("broker-{}", *state.leader))
                present_health().leader_down += sign;
        }
    }
}

void LiveTimeline::count(const std::string& name, const PartitionState& state, int sign) {
    constexpr std::size_t kMaxNamed = 3;
    Health& health = present_health();
    health.under_replicated += state.is_under_replicated ? sign : 0;
    health.offline += state.leader ? 0 : sign;
    if (!state.leader) return;
    const std::string leader = fmt::format("broker-{}", *state.leader);
    health.leader_down += open_.contains({"down", leader}) ? sign : 0;
    if (name.starts_with("__")) return;

    std::set<std::string>& led = led_[*state.leader];
    if (sign > 0) led.insert(name);
    if (sign < 0) led.erase(name);
    const SpanKey key{"leads", leader};
    if (led.empty()) return close(key);
    open(key, led.size() > kMaxNamed ? fmt::format("leads {} partitions", led.size())
                                     : fmt::format("leads {}", fmt::join(led, ", ")));
}

/// Starts a span at the current time. If the same broker's "leads" span ended at this instant with
/// the same text, the new span continues the old span, so the two appear as one.
void LiveTimeline::open(const SpanKey& key, std::string text) {
    close(key);
    Span span{key.first == "fault" ? "" : key.second, key.first, std::move(text), now_};
    for (auto each = ended_.end(); each != ended_.begin() && (--each)->to == now_;) {
        if (span.kind != "leads" || each->lane != span.lane || each->text != span.text) continue;
        span.from = each->from;
        ended_.erase(each);
        break;
    }
    open_.emplace(key, std::move(span));
}

void LiveTimeline::close(const SpanKey& key) {
    auto entry = open_.extract(key);
    if (!entry || (key.first == "leads" && entry.mapped().from == now_)) return;
    entry.mapped().to = now_;
    ended_.push_back(std::move(entry.mapped()));
    if (ended_.size() > kEndedSpansKept) ended_.pop_front();
}

/// Drops the oldest events, but keeps the first ProcessStarted event of each host. The Describer
/// needs these events to find the names of nodes and hosts.
void LiveTimeline::forget_old_events() {
    EventLog kept;
    std::set<std::optional<std::int64_t>> hosts;
    for (std::size_t i = 0; i < log_.size(); ++i) {
        const bool names_host = log_.is<sim::ProcessStarted>(i) &&
                                hosts.insert(log_.number(i, &sim::ProcessStarted::host)).second;
        if (names_host || i + kEventsKept >= log_.size()) kept.add_copy(log_, i);
    }
    log_ = std::move(kept);
    max_log_size_ = log_.size() + kEventsKept;
}

}  // namespace assize::reports
