#include "checkers/precursors.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "checkers/properties/witness.h"
#include "checkers/property.h"
#include "checkers/white_box/shadow.h"

namespace assize::checkers {
namespace {

bool has_witness_of_breach(const PropertyVerdict& verdict) {
    return verdict.status == Status::kViolated && verdict.promise == Promise::kPromised &&
           !verdict.witness.empty();
}

/// Returns the event at which the harm is done. A record is lost before a reader misses it.
sim::EventId harm_of(const std::vector<WitnessStep>& witness) {
    const auto promise = std::ranges::find(witness, kThePromise, &WitnessStep::role);
    const bool shows_loss = witness.end() - promise > 2;
    return witness[witness.size() - (shows_loss ? 2 : 1)].event;
}

/// Requires: fewer than kMaxWitness causes, all before the last step of the witness.
void add_causes(std::vector<WitnessStep>& witness, const std::vector<WitnessStep>& causes) {
    std::erase_if(witness, [&](const WitnessStep& step) {
        return std::ranges::count(causes, step.event, &WitnessStep::event) > 0;
    });
    while (witness.size() + causes.size() > kMaxWitness) {
        const bool keeps_first = witness.size() > 2 && witness.front().role == kThePromise;
        witness.erase(witness.begin() + (keeps_first ? 1 : 0));
    }
    witness.insert(witness.end(), causes.begin(), causes.end());
    keep_few(witness);
}

}  // namespace

void Precursors::on_event(const Events& event) {
    if (!event.emitter) return;
    if (const auto* sent = event.as<model::MessageSent>()) {
        if (sent->error != "OFFSET_OUT_OF_RANGE") return;
        out_of_range_.insert_or_assign(sent->peer.value(),
                                       OutOfRange{event.emitter->process, event.id});
        return;
    }
    if (const auto* changed = event.as<model::PartitionChanged>()) return on(*changed, event.id);
    if (const auto* set = event.as<model::ConsumerPositionSet>()) {
        return on(*set, event.emitter->process);
    }
    if (const auto* won = event.as<model::KraftElectionWon>(); won && !won->pre_vote) {
        return on_controller_elected(event.emitter->process, event.id);
    }
    const auto name = partition_of(event);
    if (!name) return;
    if (by_name_.size() <= name->value()) by_name_.resize(name->value() + 1);
    Partition*& partition = by_name_[name->value()];
    if (!partition) partition = &find(trace_.name(*name));
    on_role(event, *partition);
    on_log(event, *partition);
}

Precursors::Partition& Precursors::find(std::string_view name) {
    return partitions_[std::string(name)];
}

void Precursors::on_role(const Events& event, Partition& partition) {
    if (const auto* fetched = event.as<model::FollowerStateUpdated>()) {
        on(*fetched, event.id, partition);
    } else if (const auto* proposed = event.as<model::IsrChangeProposed>()) {
        on(*proposed, event.id, partition);
    } else if (const auto* leader = event.as<model::BecameLeader>()) {
        partition.replicas[leader->broker.value()].follows = false;
    } else if (const auto* follower = event.as<model::BecameFollower>()) {
        Replica& replica = partition.replicas[follower->broker.value()];
        replica.process = event.emitter->process;
        replica.leader_epoch = follower->leader_epoch.value();
        replica.follows = true;
        replica.has_fetched_late = false;
    }
}

void Precursors::on_log(const Events& event, Partition& partition) {
    const auto restart = [&](Replica& replica, std::int64_t end) {
        replica.process = event.emitter->process;
        if (end >= std::exchange(replica.log_end, end)) return;
        replica.shortened = WitnessStep{event.id, "has lost records"};
        replica.has_truncated = false;
        // The quorum can break its promise before any election.
        if (&partition == &find(kMetadataLabel)) {
            partition.precursors.push_back({.steps = {{event.id, "has lost metadata"}}});
        }
    };
    if (const auto* appended = event.as<model::BatchAppended>()) {
        Replica& replica = partition.replicas[appended->broker];
        replica.log_end = appended->end;
        replica.shortened.reset();
    } else if (const auto* decided = event.as<model::TruncationDecided>()) {
        on(*decided, event.id, partition);
    } else if (const auto* truncated = event.as<model::LogTruncated>()) {
        partition.replicas[truncated->broker].log_end = truncated->to;
    } else if (const auto* loaded = event.as<model::LogLoaded>()) {
        restart(partition.replicas[loaded->broker], loaded->log_end);
    } else if (const auto* created = event.as<model::LogCreated>()) {
        restart(partition.replicas[created->broker], created->log_start);
    }
}

void Precursors::on(const model::FollowerStateUpdated& fact, sim::EventId event,
                    Partition& partition) {
    Replica& follower = partition.replicas[fact.follower.value()];
    if (!follower.follows || follower.leader_epoch >= fact.leader_epoch.value()) return;
    if (std::exchange(follower.has_fetched_late, true)) return;
    partition.precursors.push_back(
        {.steps = {{event, fmt::format("a fetch of epoch {} is served in epoch {}",
                                       follower.leader_epoch, fact.leader_epoch.value())}}});
}

void Precursors::on(const model::IsrChangeProposed& fact, sim::EventId event,
                    Partition& partition) {
    if (!fact.joining || !fact.joining_broker_epoch) return;
    Replica& joining = partition.replicas[fact.joining->value()];
    joining.proposed_at = event;
    joining.proposed_as = fact.joining_broker_epoch->value();
    joining.proposed_in = fact.partition_epoch.value();
}

void Precursors::on(const model::TruncationDecided& fact, sim::EventId event,
                    Partition& partition) {
    if (fact.cause != "unknown_epoch" || fact.to != fact.high_watermark || fact.to >= fact.log_end)
        return;
    const WitnessStep step{event, "truncates to its own high watermark"};
    Replica& replica = partition.replicas[fact.broker.value()];
    replica.shortened = step;
    replica.has_truncated = true;
    partition.precursors.push_back({.steps = {step}, .kind = Precursor::Kind::kTruncation});
}

void Precursors::on(const model::PartitionChanged& fact, sim::EventId event) {
    Partition& partition = find(fmt::format("{}-{}", fact.topic, fact.partition));
    for (std::size_t i = 0; i < fact.isr_broker_epochs.size(); ++i) {
        const Replica& member = partition.replicas[fact.isr[i]];
        const bool joins =
            fact.reason == "alter_partition" && fact.partition_epoch == member.proposed_in + 1;
        if (!joins || fact.isr_broker_epochs[i] <= member.proposed_as) continue;
        partition.precursors.push_back(
            {.steps = {
                 {member.proposed_at, fmt::format("for broker epoch {}", member.proposed_as)},
                 {event, fmt::format("accepted, but broker {} has restarted", fact.isr[i])}}});
    }
    if (!fact.leader_elected || !fact.leader) return;
    Replica& leader = partition.replicas[*fact.leader];
    const auto shortened = std::exchange(leader.shortened, std::nullopt);
    if (!shortened) return;
    using enum Precursor::Kind;
    partition.precursors.push_back(
        {.steps = {*shortened, {event, "elected with that log"}},
         .kind = leader.has_truncated ? kElectionAfterTruncation : kOther});
}

void Precursors::on(const model::ConsumerPositionSet& fact, sim::ProcessId consumer) {
    if (fact.reason != model::PositionReason::kReset || !fact.position_before) return;
    const auto answer = out_of_range_.find(processes_.find(trace_.name(consumer)).host);
    if (answer == out_of_range_.end()) return;
    Partition& partition = find(fact.partition);
    for (const auto& [broker, replica] : partition.replicas) {
        if (!replica.follows || replica.process != answer->second.sender) continue;
        partition.precursors.push_back(
            {.steps = {
                 {answer->second.event, fmt::format("serves the fetch as a follower of epoch {}",
                                                    replica.leader_epoch)}}});
    }
}

void Precursors::on_controller_elected(sim::ProcessId controller, sim::EventId event) {
    Partition& metadata = find(kMetadataLabel);
    sim::EventId shortened(0);
    for (const auto& [node, replica] : metadata.replicas) {
        if (!replica.shortened) continue;
        if (shortened.value() == 0 || replica.process == controller)
            shortened = replica.shortened->event;
    }
    if (shortened.value() == 0) return;
    metadata.precursors.push_back(
        {.steps = {{shortened, "has lost metadata"}, {event, "elected after that loss"}}});
}

const Precursors::Partition* Precursors::partition_of_violation(
    const PropertyVerdict& verdict) const {
    auto found =
        verdict.name.starts_with("control.") ? partitions_.find(kMetadataLabel) : partitions_.end();
    for (const SubjectRange& subject : verdict.subjects) {
        if (found == partitions_.end()) found = partitions_.find(subject.name);
    }
    return found == partitions_.end() ? nullptr : &found->second;
}

std::vector<WitnessStep> Precursors::last_two(std::span<const Precursor> precursors) {
    std::vector<WitnessStep> steps;
    int taken = 0;
    for (auto each = precursors.rbegin(); each != precursors.rend() && taken < 2; ++each) {
        if (each->kind == Precursor::Kind::kTruncation) continue;
        steps.insert(steps.begin(), each->steps.begin(), each->steps.end());
        taken += 1;
        if (each->kind == Precursor::Kind::kElectionAfterTruncation) break;  // The whole cause.
    }
    if (steps.empty() && !precursors.empty()) return precursors.back().steps;
    keep_few(steps);  // Two precursors can share a step.
    return steps;
}

void Precursors::add_to(PropertyVerdict& verdict) const {
    std::vector<WitnessStep>& witness = verdict.witness;
    if (!has_witness_of_breach(verdict)) return;
    const Partition* partition = partition_of_violation(verdict);
    if (!partition) return;

    const auto& all = partition->precursors;
    const sim::EventId harm = harm_of(witness);
    const auto end = std::ranges::find_if(
        all, [&](const Precursor& each) { return each.steps.back().event >= harm; });
    add_causes(witness, last_two({all.begin(), end}));
}

void add_second_owner(std::vector<PropertyVerdict>& properties) {
    const auto owners =
        std::ranges::find(properties, property::kSingleOwner, &PropertyVerdict::name);
    if (owners == properties.end() || !has_witness_of_breach(*owners)) return;
    if (owners->subjects.empty() || owners->witness.size() >= kMaxWitness) return;
    const SubjectRange& group = owners->subjects.front();
    const auto is_same_generation = [&](const SubjectRange& each) {
        return each.kind == group.kind && each.name == group.name && each.begin == group.begin;
    };
    std::vector<WitnessStep> causes = owners->witness;
    causes.back().role = "a second owner";
    for (PropertyVerdict& each : properties) {
        if (!has_witness_of_breach(each) || each.witness.back().event <= causes.back().event) {
            continue;
        }
        if (std::ranges::any_of(each.subjects, is_same_generation)) {
            add_causes(each.witness, causes);
        }
    }
}

}  // namespace assize::checkers
