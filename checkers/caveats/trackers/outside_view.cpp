#include "checkers/caveats/trackers/outside_view.h"

#include <algorithm>
#include <utility>

#include "checkers/core/witness.h"

namespace assize::checkers {

void OutsideView::on_event(const Events& event) {
    const std::string process(event.emitter ? run_.trace().name(event.emitter->process) : "");
    if (event.as<model::MessageSent>() || event.as<model::MessageReceived>()) {
        on_message(event, process);
    } else if (const auto* sent = event.as<model::ProducerBatchSent>()) {
        attempts.emplace(
            event.id, Attempt{event.at, sent->producer_id.value_or(-1),
                              sent->producer_epoch.value_or(-1), sent->base_sequence.value_or(-1)});
    } else if (const auto* changed = event.as<model::PartitionChanged>()) {
        on_partition(*changed, event);
        // We see a change only at the next poll of the metadata.
        constexpr sim::Duration kUntilPoll = sim::Duration::seconds(1);
        if (jump_of_controller && event.at > jump_of_controller->until_caught_up.from + kUntilPoll)
            jump_of_controller.reset();
    } else if (const auto* moved = event.as<model::ConsumerPositionSet>()) {
        if (moved->reason == model::PositionReason::kReset && moved->position_after.value() > 0)
            resets_above_zero.try_emplace({process, std::string(moved->partition)}, event.id);
    } else if (const auto* jumped = event.as<sim::WallClockJumped>()) {
        if (run_.processes().find(controller_).host != jumped->host) return;
        if (jump_of_controller && event.at < jump_of_controller->until_caught_up.to) {
            sim::Instant& caught_up = jump_of_controller->until_caught_up.to;
            caught_up = caught_up - jumped->by;
        } else if (jumped->by < sim::Duration::zero()) {
            jump_of_controller = {controller_, event.id, {event.at, event.at - jumped->by}};
        }
    } else if (const auto* lost = event.as<sim::HostLostPower>()) {
        on_disk_fault(lost->host, false, event.id);
    } else if (const auto* wiped = event.as<sim::HostWiped>()) {
        on_disk_fault(wiped->host, true, event.id);
    } else if (const auto* fetched = event.as<model::CommittedOffsetFetched>()) {
        if (fetched->require_stable) return;
        unstable_fetches.push_back({std::string(fetched->group), std::string(fetched->partition),
                                    event.id, last_coordinator_});
    } else if (const auto* send = event.as<model::SendInvoked>()) {
        timestamps_ms.emplace(event.id, sim::whole_ms(event.at.since_origin()) - send->age_ms);
    } else if (const auto* fault = event.as<model::FaultBegan>()) {
        const auto is_retention = [](std::string_view key) {
            return key.find("retention.") != key.npos;
        };
        has_deleting_fault |=
            fault->action == "delete_records" || std::ranges::any_of(fault->keys, is_retention);
        if (!sim::contains(fault->keys, "min.insync.replicas")) return;
        for (const NodeSetup& node : run_.setup().nodes) uninformed_.insert(node.name);
    } else if (const auto* ended = event.as<model::ConsumerRebalanceEnded>()) {
        std::erase_if(members, [&](const auto& each) {
            return each.second.group == ended->group && each.second.generation != ended->generation;
        });
        const Member joining{std::string(ended->group), ended->generation, event.id, event.at};
        Member& own = members.emplace(process, joining).first->second;
        if (run_.setup().value_of(KeyOwner::kConsumer, process, "group.instance.id").empty())
            return;
        for (const auto& [name, each] : members) {
            if (each.group == own.group &&
                each.joined_at < run_.processes().find(process).starts.back())
                own.returned = event.id;
        }
    } else {
        // A broker that restarts quickly can lead again without an election.
        if (event.as<model::ControllerActivated>()) {
            controller_changed_ = event.id;
            controller_ = process;
            jump_of_controller.reset();
        }
        for (auto& [name, partition] : partitions) note_leader(name, partition, event.id);
    }
}

void OutsideView::on_message(const Events& event, const std::string& process) {
    if (const auto* sent = event.as<model::MessageSent>()) {
        if (sent->api == "OffsetCommit" && sent->side == model::MessageSide::kResponse) {
            auto& waiting = commits_[{process, sent->peer}].waiting;
            const auto own = std::ranges::find_if(
                waiting, [&](const auto& each) { return each.first == sent->correlation_id; });
            if (own != waiting.end()) waiting.erase(waiting.begin(), own + 1);
        }
        if (sent->side != model::MessageSide::kRequest) return;
        if (sent->api == "WriteTxnMarkers") marker_senders.emplace(event.id, process);
        if ((sent->api == "OffsetCommit" || sent->api == "Produce") && event.about.message)
            in_flight_.try_emplace(*event.about.message, process, event.id);
        return;
    }
    const auto& got = *event.as<model::MessageReceived>();
    if (got.api == "Fetch" && got.side == model::MessageSide::kRequest) {
        last_fetches_.insert_or_assign({process, got.peer}, event.id);
    } else if (got.api == "Fetch") {
        if (!uninformed_.contains(process)) return;
        for (const std::string& voter : run_.voters()) {
            if (run_.processes().find(voter).host == got.peer) uninformed_.erase(process);
        }
    } else if (got.api == "OffsetFetch" && got.side == model::MessageSide::kResponse) {
        last_coordinator_ = got.peer;
    } else if (got.api == "Produce" && event.about.message) {
        if (const auto request = in_flight_.extract(*event.about.message))
            produce_arrivals.emplace(request.mapped(), event.at);
    } else if (got.api == "OffsetCommit" && event.about.message) {
        const auto request = in_flight_.extract(*event.about.message);
        if (!request) return;
        const auto& [client, sent] = request.mapped();
        auto& [newest_sent, waiting] = commits_[{process, got.peer}];
        if (sent < newest_sent) late_commits.push_back({client, sent, event.id});
        if (!waiting.empty())
            late_commits.push_back({client, waiting.front().second, event.id, true});
        newest_sent = std::max(newest_sent, sent);
        waiting.emplace_back(got.correlation_id, sent);
    }
}

void OutsideView::note_absences(Partition& partition, const LossOracle::PartitionState& before,
                                const sim::Event& event) const {
    const LossOracle::PartitionState& now = partition.state;
    // A replica that is elected from outside the ISR has not copied the leader's log.
    std::erase_if(partition.absences,
                  [&](const Absence& each) { return !each.ended_at && now.leader == each.broker; });
    for (Absence& each : partition.absences) {
        if (!each.ended_at && now.isr.contains(each.broker)) each.ended_at = event.at;
        if (now.leader == each.broker) each.leads_later = true;
    }
    const std::string leader = run_.setup().node_name(before.leader.value_or(-1));
    for (const std::int32_t broker : before.isr) {
        if (now.isr.contains(broker)) continue;
        const auto host = run_.processes().find(run_.setup().node_name(broker)).host;
        const bool is_follower = before.leader && before.leader != broker && host;
        const auto fetch = is_follower ? last_fetches_.find({leader, *host}) : last_fetches_.end();
        partition.absences.push_back(
            {broker, fetch == last_fetches_.end() ? event.id : fetch->second});
    }
}

void OutsideView::on_disk_fault(sim::HostId host, bool is_wiped, sim::EventId event) {
    for (const NodeSetup& node : run_.setup().nodes) {
        if (run_.processes().find(node.name).host != host) continue;
        for (auto& [name, partition] : partitions) {
            const TopicSetup* topic = run_.setup().topic_at(node.id, topic_of(name));
            if (is_wiped || !topic || topic->flush_messages != 1)
                partition.affected.insert_or_assign(node.id, event);
        }
    }
}

/// Notes a loss if the leader runs again after a fault, and Kafka had no better replica to elect.
void OutsideView::note_leader(const std::string& name, Partition& partition, sim::EventId event) {
    const std::int32_t leader = partition.state.leader.value_or(-1);
    if (!partition.affected.contains(leader) || !run_.is_running(leader)) return;
    const sim::EventId fault = partition.affected.at(leader);
    const bool is_all = std::ranges::all_of(partition.eligible, [&](std::int32_t broker) {
        return partition.affected.contains(broker);
    });
    if (!is_all && !(run_.setup().has_zookeeper() && fault < controller_changed_)) return;
    const auto cause = is_all ? Loss::Cause::kAllLost : Loss::Cause::kUnnoticedRestart;
    losses.push_back({name, 0, 0, leader, partition.state.leader_epoch, event, cause, {fault}});
    partition.affected.erase(leader);
}

void OutsideView::on_partition(const model::PartitionChanged& payload, const sim::Event& event) {
    const std::string name = label_in(payload);
    const LossOracle::PartitionState* now = run_.losses().in_force(name);
    if (!now) return;
    Partition& partition = partitions[name];
    const LossOracle::PartitionState before = std::exchange(partition.state, *now);
    const std::int32_t leader = payload.leader.value_or(-1);
    if (partition.left_behind.contains(leader))
        losses.push_back(
            {name, 0, 0, leader, payload.leader_epoch, event.id, Loss::Cause::kStaleMinIsr});
    note_leader(name, partition, event.id);
    note_absences(partition, before, event);
    for (const std::int32_t broker : now->isr) {
        const bool is_back =
            !before.isr.contains(broker) || (broker == leader && payload.leader_elected);
        if (is_back && run_.is_running(broker)) partition.affected.erase(broker);
    }
    std::erase_if(partition.left_behind, [&](std::int32_t id) { return !now->elr.contains(id); });
    // The ELR has members only while the ISR is too small for the controller. If the ISR is large
    // enough for the original setting, then the setting has been raised.
    const TopicSetup* topic = run_.setup().topic_at(leader, payload.topic);
    if (topic && std::ssize(now->isr) >= topic->min_insync_replicas &&
        leader != payload.controller && uninformed_.contains(run_.setup().node_name(leader)))
        partition.left_behind.insert(now->elr.begin(), now->elr.end());
    // The controller's ELR is not trusted. A replica stays eligible while the ISR is too small to
    // commit, unless the replica has crashed (KIP-966).
    const bool keeps =
        run_.setup().elr &&
        std::ssize(now->isr) < std::min<std::int64_t>(now->min_isr, std::ssize(now->replicas));
    std::erase_if(partition.eligible, [&](std::int32_t broker) {
        const auto& deaths = run_.processes().find(run_.setup().node_name(broker)).deaths;
        return !keeps || (!deaths.empty() && deaths.back().how != sim::Death::kReturned);
    });
    partition.eligible.merge(now->eligible());
}

}  // namespace assize::checkers
