#include "scenarios/search/batch/observers/race_recorder.h"

#include <algorithm>

#include "model/events.h"
#include "model/events/names.h"
#include "sim/events.h"

namespace assize::scenarios {

using races::Log;
using races::RacingChange;
using races::Role;

namespace {

Log log_of_name(std::string_view topic_or_partition) {
    if (topic_or_partition.starts_with("__consumer_offsets")) return Log::kGroups;
    return topic_or_partition.starts_with("__transaction_state") ? Log::kTransactions : Log::kData;
}

std::string broker_process(std::int32_t id) {
    return "broker-" + std::to_string(id);
}

}  // namespace

RaceRecorder::RaceRecorder(sim::Trace& trace, const std::vector<FaultPlan>& faults)
    : trace_(trace), faults_(faults) {
    trace_.subscribe(*this);
}

void RaceRecorder::on_event(const sim::Event& event) {
    now_ = event.at;
    track_steps(event);
    track_clients(event);
    if (const auto* changed = event.as<model::PartitionChanged>()) on_partition(*changed);
    if (open_.empty()) return;
    std::erase_if(open_, [&](const OpenStep& each) { return each.until <= now_; });
    track_brokers(event);
}

// --- Steps.

void RaceRecorder::track_steps(const sim::Event& event) {
    const auto emitter = [&] { return std::string(trace_.name(event.emitter->process)); };
    if (const auto* started = event.as<sim::ProcessStarted>()) {
        processes_[started->host] = emitter();
    } else if (const auto* opened = event.as<sim::ConnectionOpened>()) {
        ends_[opened->connection] = {opened->host, opened->to_host};
    } else if (const auto* began = event.as<model::FaultBegan>()) {
        const auto number = static_cast<std::size_t>(began->fault);
        starting_ = number < faults_.size() ? std::get_if<fault::Message>(&faults_[number].action)
                                            : nullptr;
    } else if (const auto* installed = event.as<sim::RuleInstalled>()) {
        rules_[installed->rule] = std::exchange(starting_, nullptr);
    } else if (const auto* frame = event.as<sim::FrameDelayed>()) {
        const fault::Message* message = rules_[frame->rule];
        const auto& ends = ends_.at(frame->connection);
        if (!message || !ends) return;
        OpenStep step{nullptr, processes_.at(ends->first), processes_.at(ends->second),
                      now_ + frame->by, frame->connection};
        if (message->side == fault::Message::Side::kResponse) std::swap(step.at, step.peer);
        open(std::move(step), message, {});
    } else if (const auto* work = event.as<model::WorkDelayed>()) {
        open({nullptr, emitter(), emitter(), now_ + work->by}, nullptr, work->point);
    } else if (const auto* resumed = event.as<model::WorkResumed>()) {
        std::erase_if(open_, [&](const OpenStep& each) {
            return each.step->point == resumed->point && each.at == emitter();
        });
    } else if (event.as<sim::ProcessDied>()) {
        std::erase_if(open_, [&](const OpenStep& each) { return each.peer == emitter(); });
    } else if (const auto* reset = event.as<sim::ConnectionReset>()) {
        std::erase_if(open_,
                      [&](const OpenStep& each) { return each.connection == reset->connection; });
    } else if (const auto* closed = event.as<sim::ConnectionClosed>()) {
        // A message still arrives after its sender has closed the connection.
        std::erase_if(open_, [&](const OpenStep& each) {
            return each.connection == closed->connection &&
                   each.peer == processes_.at(closed->host);
        });
    }
}

/// Opens each step of the table that fits the delayed message, or else the delay point.
void RaceRecorder::open(OpenStep candidate, const fault::Message* message,
                        model::DelayPoint point) {
    const bool is_response = message && message->side == fault::Message::Side::kResponse;
    for (const races::Step& step : races::all_steps()) {
        if (message ? step.api != message->api || step.is_response != is_response
                    : step.point != point)
            continue;
        if (!has_role(candidate.at, step.at, step.log)) continue;
        if (!has_role(candidate.peer, step.peer, step.log)) continue;
        candidate.step = &step;
        open_.push_back(candidate);
        for (const auto& [name, state] : partitions_) {
            if (state.log == step.log && state.leader) open_.back().leaders.insert(*state.leader);
        }
    }
}

bool RaceRecorder::has_role(const std::string& process, Role role, Log log) const {
    const bool is_node = model::is_node(model::role_of_process(process));
    if (role == Role::kProducer || role == Role::kConsumer) return !is_node;
    if (role != Role::kLeader && role != Role::kFollower) return is_node;
    for (const auto& [name, state] : partitions_) {
        for (const std::int32_t id : state.replicas) {
            const bool fits = state.log == log && (id == state.leader) == (role == Role::kLeader);
            if (fits && broker_process(id) == process) return true;
        }
    }
    return false;
}

// --- Changes.

void RaceRecorder::on_partition(const model::PartitionChanged& event) {
    const Log log = log_of_name(event.topic);
    const std::string name = event.topic + "-" + std::to_string(event.partition);
    const PartitionState old =
        std::exchange(partitions_[name], {log, event.leader, event.replicas, event.isr.size()});
    if (!old.leader) return;
    if (event.isr.size() < old.isr_size) note(RacingChange::kIsrShrinks, log);
    if (event.isr.size() > old.isr_size) note(RacingChange::kIsrGrows, log);
    if (event.leader == old.leader) return;
    note(RacingChange::kLeaderMoves, log, old.leader);
    if (event.leader) note(RacingChange::kLeaderMoves, log, event.leader);
    if (!sim::contains(event.replicas, *old.leader)) note(RacingChange::kLeaderIsRemoved, log);
    if (log == Log::kData) note(RacingChange::kDataLeaderMoves);
    if (log == Log::kTransactions) note(RacingChange::kTransactionCoordinatorMoves);
    for (OpenStep& each : open_) {
        if (each.step->log != log) continue;
        if (event.leader && each.deposed.contains({name, *event.leader}))
            record(each, RacingChange::kLeaderReturns);
        each.deposed.emplace(name, *old.leader);
    }
}

void RaceRecorder::track_brokers(const sim::Event& event) {
    const auto in_log = [&](RacingChange change, std::int32_t broker) {
        const auto name = probes::subject_of(event, "records");
        if (!name || trace_.name(*name).starts_with("__cluster_metadata")) return;
        note(change, log_of_name(trace_.name(*name)), broker);
    };
    if (const auto* cut = event.as<model::LogTruncated>()) {
        if (cut->to < cut->from) in_log(RacingChange::kLogIsTruncated, cut->broker);
    } else if (const auto* start = event.as<model::LogStartMoved>()) {
        in_log(RacingChange::kLogStartMoves, start->broker);
    } else if (const auto* mark = event.as<model::HighWatermarkMoved>()) {
        in_log(RacingChange::kHighWatermarkMoves, mark->broker);
    } else if (const auto* fencing = event.as<model::BrokerFencingChanged>()) {
        if (fencing->fenced) by_role(fencing->broker, RacingChange::kLeaderIsFenced, std::nullopt);
    } else if (const auto* registered = event.as<model::BrokerRegistrationAccepted>()) {
        by_role(registered->broker, RacingChange::kLeaderRestarts, RacingChange::kFollowerRestarts);
    } else if (event.as<model::ControllerActivated>()) {
        note(RacingChange::kControllerChanges);
    } else if (const auto* responded = event.as<model::OperatorRequestEnded>()) {
        if (responded->error.empty() && responded->action == "add_partitions")
            note(RacingChange::kPartitionsAreAdded);
    } else if (const auto* created = event.as<model::TopicCreated>()) {
        if (partitions_.contains(created->topic + "-0")) note(RacingChange::kTopicIsRecreated);
    } else if (const auto* reset = event.as<sim::ConnectionReset>()) {
        for (const OpenStep& each : open_) {
            if (reset->cause == sim::ResetCause::kFault && each.at == processes_.at(reset->host))
                record(each, RacingChange::kConnectionIsReset);
        }
    }
}

void RaceRecorder::track_clients(const sim::Event& event) {
    if (const auto* state = event.as<model::TransactionStateChanged>()) {
        const bool is_higher =
            rises("id " + std::string(state->transactional_id), state->producer_epoch);
        if (is_higher) note(RacingChange::kProducerEpochRises);
        if (state->to == "PrepareAbort") note(RacingChange::kTransactionAborts);
    } else if (const auto* group = event.as<model::GroupStateChanged>()) {
        if (rises("group " + std::string(group->group), group->generation))
            note(RacingChange::kGenerationRises);
    } else if (const auto* removed = event.as<model::GroupMemberRemoved>()) {
        if (removed->reason == model::MemberRemoval::kSessionExpired)
            note(RacingChange::kMemberExpires);
    }
}

bool RaceRecorder::rises(const std::string& name, std::int64_t epoch) {
    return std::exchange(epochs_.try_emplace(name, epoch).first->second, epoch) < epoch;
}

void RaceRecorder::by_role(std::int32_t broker, RacingChange of_leader,
                           std::optional<RacingChange> of_follower) {
    for (const OpenStep& each : open_) {
        if (each.leaders.contains(broker)) {
            record(each, of_leader);
        } else if (of_follower) {
            record(each, *of_follower);
        }
    }
}

void RaceRecorder::note(RacingChange change, std::optional<Log> log,
                        std::optional<std::int32_t> broker) {
    for (const OpenStep& each : open_) {
        const auto is_replica = [](Role role) {
            return role == Role::kLeader || role == Role::kFollower;
        };
        const bool is_elsewhere =
            broker && (is_replica(each.step->at) || is_replica(each.step->peer)) &&
            each.at != broker_process(*broker) && each.peer != broker_process(*broker);
        if (!is_elsewhere && log.value_or(each.step->log) == each.step->log) record(each, change);
    }
}

void RaceRecorder::record(const OpenStep& open_step, RacingChange change) {
    if (now_ < open_step.until && sim::contains(open_step.step->changes, change))
        reached_.insert(races::name_of(*open_step.step, change));
}

}  // namespace assize::scenarios
