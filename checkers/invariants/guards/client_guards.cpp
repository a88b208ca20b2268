#include "checkers/invariants/guards/client_guards.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "checkers/core/field.h"
#include "checkers/core/witness.h"
#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

namespace {

/// Returns the API whose response sets a position for this reason, or "" if there is none.
std::string_view api_that_sets(PositionReason reason) {
    switch (reason) {
        case PositionReason::kCommitted: return "OffsetFetch";
        case PositionReason::kReset: return "ListOffsets";
        case PositionReason::kTruncation: return "OffsetForLeaderEpoch";
        case PositionReason::kSeek: break;
    }
    return "";
}

}  // namespace

void ClientGuards::on_consumer(const ConsumerEvents& event) {
    if (!event.emitter) return;
    if (const auto* read = event.as<RecordsConsumed>()) {
        check_move(event, read->partition, read->position_before, "Fetch").offset =
            read->position_after;
    } else if (const auto* set = event.as<ConsumerPositionSet>()) {
        check_move(event, set->partition, set->position_before, api_that_sets(set->reason)) = {
            set->position_after, event.id};
    } else if (const auto* taken = event.as<PartitionAssigned>()) {
        positions_[life_of(event)][std::string(taken->partition)] = {std::nullopt, event.id};
        check_assignment(*taken);
    } else if (const auto* stored = event.as<MemberAssigned>()) {
        if (modern_groups_.contains(stored->group)) return;
        assignments_[{std::string(stored->group), std::string(stored->member), stored->generation}]
            .merge(names_in(stored->partitions));
    } else if (const auto* group = event.as<GroupStateChanged>()) {
        if (group->protocol == "consumer") modern_groups_.emplace(group->group);
    }
}

ClientGuards::Position& ClientGuards::check_move(const sim::Event& event,
                                                 std::string_view partition,
                                                 std::optional<Offset> from, std::string_view api) {
    ByName<Position>& all = positions_[life_of(event)];
    const auto found = all.find(partition);
    if (found == all.end()) return all[std::string(partition)];
    // A move from another position belongs to another consumer in the same process.
    Position& position = found->second;
    if (position.offset == from &&
        exchanges_.has_only_older(life_of(event), api, position.set_at)) {
        violations_.add(Invariant::kConsumerIgnoresStaleResponse, about_partition(partition),
                        fmt::format("a response to {} for the current position", api),
                        "an earlier response moved the position", {position.set_at});
    }
    return position;
}

/// Checks only classic groups. With KIP-848, a member takes its partitions in the background, and
/// its epoch can advance in the meantime.
void ClientGuards::check_assignment(const PartitionAssigned& event) {
    const auto stored =
        assignments_.find({std::string(event.group), std::string(event.member), event.generation});
    if (stored == assignments_.end() || modern_groups_.contains(event.group) ||
        stored->second.contains(event.partition))
        return;
    violations_.add(
        Invariant::kStaleAssignmentIgnored,
        {.text = fmt::format("group {}", event.group), .group = std::string(event.group)},
        fmt::format("[{}] in generation {}", fmt::join(stored->second, " "), event.generation),
        fmt::format("{} takes {}", event.member, event.partition));
}

/// A client forgets its leader epochs when a topic has an error, and when it bootstraps again. A
/// new connection may belong to a new producer in the same process, which knows no epochs yet.
void ClientGuards::on_producer(const ProducerEvents& event) {
    if ((setup_ && setup_->has_real_clients) || !event.emitter) return;
    if (const auto* sent = event.as<MessageSent>()) {
        if (sent->error && sent->api == "Metadata" && event.about.message)
            metadata_with_errors_.insert(*event.about.message);
    } else if (const auto* got = event.as<MessageReceived>()) {
        if (got->side != MessageSide::kResponse || got->api != "Metadata") return;
        Cache& cache = caches_[life_of(event)];
        const bool has_error =
            event.about.message && metadata_with_errors_.erase(*event.about.message) > 0;
        if (has_error || cache.may_be_empty) cache = {cache.rebootstraps};
    } else if (const auto* changed = event.as<PartitionChanged>()) {
        Leaders& leaders =
            leaders_.try_emplace(label_in(*changed), Leaders{changed->topic_id}).first->second;
        leaders.is_recreated |= leaders.topic_id != changed->topic_id;
        leaders.epochs.emplace(changed->leader.value_or(-1), changed->leader_epoch);
    } else if (const auto cache = caches_.find(life_of(event)); cache != caches_.end()) {
        if (const auto* batch = event.as<ProducerBatchSent>())
            return check_leader(*batch, cache->second);
        cache->second.may_be_empty = true;
    }
}

void ClientGuards::check_leader(const ProducerBatchSent& event, Cache& cache) {
    if (event.rebootstraps != cache.rebootstraps) cache = {event.rebootstraps, true};
    const auto leaders = leaders_.find(event.partition);
    if (leaders == leaders_.end() || leaders->second.is_recreated) return;
    auto& [epoch, since] =
        cache.epochs.try_emplace(leaders->first, 0, sim::EventId(0)).first->second;
    const auto led = leaders->second.epochs.lower_bound({event.broker.value(), epoch});
    if (led != leaders->second.epochs.end() && led->first == event.broker.value()) {
        if (std::exchange(epoch, led->second) != led->second) since = violations_.event();
    } else if (epoch > 0) {
        violations_.add(Invariant::kProducerKeepsNewerLeader, about_partition(event.partition),
                        fmt::format("the leader of epoch {} or a later one", epoch),
                        fmt::format("a batch for broker {}", event.broker.value()), {since});
    }
}

}  // namespace assize::checkers
