#include "checkers/state/live_history.h"

#include <algorithm>
#include <array>

#include "checkers/core/witness.h"
#include "sim/containers.h"

namespace assize::checkers {

namespace {

using event_bytes::write_payload;

constexpr auto kRoutineApis = std::to_array<std::string_view>(
    {"Fetch", "Produce", "BrokerHeartbeat", "Heartbeat", "ConsumerGroupHeartbeat", "OffsetCommit",
     "TxnOffsetCommit", "AddOffsetsToTxn", "EndTxn", "WriteTxnMarkers"});

struct RareKind {
    void (*write)(const void* payload, std::string& bytes);
    /// Returns the offset of a controller's decision in the metadata log, or -1 for other events.
    std::int64_t (*decision_offset)(const void* payload);
};

template <class F>
constexpr RareKind rare_kind() {
    if constexpr (requires(F event) { event.controller + event.offset; }) {
        return {write_payload<F>,
                [](const void* payload) { return static_cast<const F*>(payload)->offset; }};
    }
    return {write_payload<F>, nullptr};
}

template <class... OfModel, class... OfSim>
sim::CachedMap<std::uint64_t, RareKind> rare_kinds(sim::EventList<OfModel...>,
                                                   sim::EventList<OfSim...>) {
    static constexpr std::array kKinds = {
        std::pair(sim::kEventKind<OfModel>.name_hash, rare_kind<OfModel>())...,
        std::pair(sim::kEventKind<OfSim>.name_hash, rare_kind<OfSim>())...};
    sim::CachedMap<std::uint64_t, RareKind> all;
    all.insert(kKinds.begin(), kKinds.end());
    return all;
}

/// Returns null if events of this kind are frequent.
const RareKind* find_rare(const sim::EventKind& kind) {
    static const auto kByNameHash = rare_kinds(model::RareEvents(), sim::RareEvents());
    return sim::lookup(kByNameHash, kind.name_hash);
}

/// `series` separates the ranges of one process and one peer or partition.
std::uint64_t key_of_range(const sim::Event& event, std::uint64_t peer, std::uint64_t series) {
    return std::uint64_t{event.emitter->process.value()} << 40U | peer << 8U | series;
}
constexpr std::uint64_t kMetadataSeries = 254, kFollowerReadSeries = 255;

}  // namespace

LiveHistory::LiveHistory(const sim::Trace& trace)
    : History(trace), processes(trace), partitions(trace) {}

void LiveHistory::add_to(Router& router) {
    router.add(processes);
    router.add(partitions);
    router.add<&LiveHistory::on_rare>(*this,
                                      [](const auto& kind) { return find_rare(kind) != nullptr; });
    router.add<&LiveHistory::on_log>(*this);
    router.add<&LiveHistory::on_message>(*this);
    if (keeps_all_requests_) router.add<&LiveHistory::on_request>(*this);
}

void LiveHistory::on_logged(const sim::Event& event) {
    if (find_rare(event.kind)) on_rare(event);
    if (event.as<model::BecameLeader>() || event.as<model::LogTruncated>())
        partitions.add_to_lists(event);
}

sim::EventId& LiveHistory::last_rare_event_of(sim::ProcessId process) {
    if (process.value() >= last_rare_events_.size())
        last_rare_events_.resize(process.value() + 1, sim::EventId(0));
    return last_rare_events_[process.value()];
}

void LiveHistory::on_rare(const sim::Event& event) {
    const RareKind& kind = *find_rare(event.kind);
    add(event, kind.write);
    if (event.emitter) last_rare_event_of(event.emitter->process) = event.id;
    if (kind.decision_offset) {
        last_decision_offset_ =
            std::max(last_decision_offset_, kind.decision_offset(event.payload));
    } else if (event.as<model::PhaseBegan>() || event.as<model::HealingEnded>()) {
        end_all_ranges();
    } else if (event.as<sim::FrameCorrupted>() && event.about.message) {
        watched_messages_.insert(*event.about.message);
    } else if (const auto* invented = event.as<model::ResponseInvented>()) {
        if (invented->correlation_id) invented_responses_.insert(*invented->correlation_id);
    }
}

void LiveHistory::on_log(const LogEvents& event) {
    if (const auto* applied = event.as<model::MetadataApplied>(); applied && event.emitter) {
        // The first update after a decision starts a range too, because it shows when the node had
        // finished with that decision.
        Range& range = range_with(key_of_range(event, 0, kMetadataSeries));
        const std::int64_t previous = std::exchange(range.mark, applied->from);
        if (std::min(previous, applied->from) <= last_decision_offset_ ||
            applied->epochs.size() > 1)
            end_range(range);
        add_to_range(range, event, write_payload<model::MetadataApplied>);
        return;
    }
    const auto partition = partition_of(event);
    if (!partition || !event.emitter) return;
    const std::string_view name = trace().name(*partition);
    const bool is_of_coordinator =
        name.starts_with("__consumer_offsets-") || name.starts_with("__transaction_state-");
    if (const auto* appended = event.as<model::BatchAppended>()) {
        is_append_of_leader_ = appended->origin != model::AppendedBy::kReplication;
        if (is_of_coordinator) add(event, write_payload<model::BatchAppended>);
    } else if (event.as<model::HighWatermarkMoved>()) {
        if (is_of_coordinator) add(event, write_payload<model::HighWatermarkMoved>);
    } else if (event.as<model::TxnMarkerAppended>()) {
        if (is_append_of_leader_) add(event, write_payload<model::TxnMarkerAppended>);
    } else {
        add_to_range(range_with(key_of_range(event, partition->value(), kFollowerReadSeries)),
                     event, write_payload<model::FollowerReadServed>);
    }
}

void LiveHistory::on_message(const EventOf<model::MessageSent, model::MessageReceived>& event) {
    if (!event.emitter) return;
    if (const auto* sent = event.as<model::MessageSent>()) {
        const bool is_unusual = sent->error || invented_responses_.contains(sent->correlation_id);
        if (is_unusual && event.about.message) watched_messages_.insert(*event.about.message);
        if (is_unusual)
            add(event, write_payload<model::MessageSent>);
        else
            add_message(*sent, event);
    } else if (event.about.message && watched_messages_.erase(*event.about.message) > 0) {
        add(event, write_payload<model::MessageReceived>);
    } else {
        add_message(*event.as<model::MessageReceived>(), event);
    }
}

template <class F>
void LiveHistory::add_message(const F& message, const sim::Event& event) {
    const auto* api = std::ranges::find(kRoutineApis, std::string_view(message.api));
    if (api == kRoutineApis.end() || keeps_all_requests_) {
        add(event, write_payload<F>);
        return;
    }
    constexpr bool kIsSent = std::is_same_v<F, model::MessageSent>;
    const bool is_response = message.side == model::MessageSide::kResponse;
    const bool is_heartbeat = api->ends_with("Heartbeat");
    if (!is_heartbeat && !(kIsSent && is_response)) return;
    const auto series =
        (api - kRoutineApis.begin()) * 4 + (is_response ? 2 : 0) + (kIsSent ? 1 : 0);
    Range& range =
        range_with(key_of_range(event, message.peer.value(), static_cast<std::uint64_t>(series)));
    if (is_heartbeat) {
        // A heartbeat is late if it has a lower correlation id than the one before it. It is the
        // only event of its range, so that the next heartbeat is kept too.
        const bool is_late =
            message.correlation_id < std::exchange(range.mark, message.correlation_id);
        if (is_late || range.first < last_rare_event_of(event.emitter->process)) end_range(range);
        if (is_late) {
            add(event, write_payload<F>);
            return;
        }
    }
    add_to_range(range, event, write_payload<F>);
}

void LiveHistory::on_request(const EventOf<model::SendInvoked, model::ProducerBatchSent>& event) {
    add(event, event.as<model::SendInvoked>() ? write_payload<model::SendInvoked>
                                              : write_payload<model::ProducerBatchSent>);
}

}  // namespace assize::checkers
