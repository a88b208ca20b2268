#include "tests/checkers/properties/scripted_trial.h"

#include <algorithm>
#include <utility>

#include "checkers/core/witness.h"
#include "scenarios/plan/faults/process_faults.h"
#include "sim/disk/events.h"
#include "sim/network/events.h"

namespace assize::checkers {

using namespace model;

namespace {

constexpr const char* kMetadata = "__cluster_metadata-0";

std::vector<BrokerId> ids(const std::vector<std::int32_t>& brokers) {
    std::vector<BrokerId> all;
    for (const std::int32_t broker : brokers) all.emplace_back(broker);
    return all;
}

}  // namespace

RunConfig ScriptedTrial::usual() {
    RunConfig setup;
    setup.topics = {{.name = "orders", .min_insync_replicas = 2, .retention_bytes = 0}};
    setup.producers = {{.name = "producer-1"}};
    setup.consumers = {{.name = "consumer-1", .topics = {"orders"}}};
    setup.elr = false;
    for (std::int32_t id = 1; id <= 3; ++id) {
        setup.nodes.push_back({.id = id, .name = broker_name(id), .is_voter = true});
    }
    return setup;
}

ScriptedTrial::ScriptedTrial(RunConfig setup, CheckerSetOptions options)
    : JudgedHistory(std::move(setup), std::move(options), sim::Duration::zero()) {
    std::vector<std::string> names{"broker-1",   "broker-2",   "broker-3",   "producer-1",
                                   "producer-2", "consumer-1", "consumer-2", "reader-1"};
    for (const ZooKeeperSetup& server : judge_.setup().zookeepers) names.push_back(server.name);
    for (const std::string& name : names) start(name);
}

// --- What befalls hosts.

void ScriptedTrial::fire_at_sync(std::string_view process, std::string_view effect) {
    tell(process, sim::DiskFaultFired{.host = host(process),
                                      .fault = sim::DiskFaultId(1),
                                      .path = "orders-0/00000000000000000000.log",
                                      .operation = sim::DiskOperation::kSync,
                                      .effect = effect});
}

void ScriptedTrial::jump_clock(std::string_view process, sim::Duration by) {
    tell(process, sim::WallClockJumped{.host = host(process), .by = by});
}

// --- The cluster.

void ScriptedTrial::use_topic(const char* topic_id) {
    topic_id_ = topic_id;
    log_ends_.clear();
    high_watermarks_.clear();
    partition_epoch_ = 0;
    leader_.reset();
}

void ScriptedTrial::begin() {
    for (std::int32_t broker = 1; broker <= 3; ++broker) tell_log(broker, log_of(broker).created());
    elect(1, 0);
}

sim::EventId ScriptedTrial::decide(State state, const char* partition) {
    const std::string label = partition ? partition : partition_;
    partition_epoch_ += 1;
    const auto decided =
        tell("broker-3",
             PartitionChanged{.controller = 3,
                              .epoch = 1,
                              .offset = metadata_end_,
                              .topic = label.substr(0, label.rfind('-')),
                              .topic_id = topic_id_,
                              .partition = std::stoi(label.substr(label.rfind('-') + 1)),
                              .reason = "test",
                              .leader = state.leader,
                              .leader_epoch = state.leader_epoch,
                              .partition_epoch = partition_epoch_,
                              .replicas = state.replicas,
                              .isr = state.isr,
                              .isr_broker_epochs = {},
                              .elr = state.elr,
                              .last_known_elr = state.last_known_elr,
                              .adding = state.adding,
                              .removing = state.removing,
                              .min_isr = 2,
                              .leader_elected = state.leader && state.leader != leader_,
                              .unclean = state.unclean,
                              .recovering = false},
             partition);
    leader_ = state.leader;
    tell("broker-3", metadata_applied(metadata_end_, 1), kMetadata);
    metadata_end_ += 1;
    return decided;
}

void ScriptedTrial::propose(std::int32_t leader, std::int32_t epoch, const Brokers& isr) {
    tell(broker_name(leader), IsrChangeProposed{.broker = BrokerId(leader),
                                                .topic_id = topic_id_,
                                                .leader_epoch = LeaderEpoch(epoch),
                                                .partition_epoch = PartitionEpoch(partition_epoch_),
                                                .isr = ids({1, 2, 3}),
                                                .proposed = ids(isr),
                                                .maximal = ids({1, 2, 3}),
                                                .joining = std::nullopt,
                                                .joining_end = std::nullopt,
                                                .joining_broker_epoch = std::nullopt,
                                                .high_watermark = Offset(0),
                                                .leader_epoch_start = Offset(0)});
}

sim::EventId ScriptedTrial::lead(std::int32_t broker, std::int32_t epoch, Brokers isr) {
    const TopicSetup* topic = judge_.setup().topic(topic_of(partition_));
    const std::int32_t min_isr = topic ? topic->min_insync_replicas : 1;
    return tell(broker_name(broker), BecameLeader{.broker = BrokerId(broker),
                                                  .topic_id = topic_id_,
                                                  .leader_epoch = LeaderEpoch(epoch),
                                                  .partition_epoch = PartitionEpoch(0),
                                                  .start_offset = Offset(log_ends_[broker]),
                                                  .replicas = ids({1, 2, 3}),
                                                  .isr = ids(isr),
                                                  .min_isr = min_isr});
}

sim::EventId ScriptedTrial::elect(std::int32_t broker, std::int32_t epoch, Brokers isr) {
    decide({.leader = broker, .leader_epoch = epoch, .isr = isr});
    return lead(broker, epoch, std::move(isr));
}

sim::EventId ScriptedTrial::append(std::int32_t broker, std::int64_t offset, std::int32_t epoch,
                                   AppendedBy origin) {
    log_ends_[broker] = offset + 1;
    const auto crc = static_cast<std::uint32_t>(1000 + 100 * epoch + offset);
    return tell_log(broker, log_of(broker).appended({offset, offset + 1, epoch, crc}, origin));
}

void ScriptedTrial::copy(std::int32_t broker, std::int64_t offset, std::int32_t epoch) {
    append(broker, offset, epoch, AppendedBy::kReplication);
}

void ScriptedTrial::high_watermark(std::int32_t leader, std::int64_t to) {
    tell_log(leader, log_of(leader).high_watermark_moved(high_watermarks_[leader], to));
    high_watermarks_[leader] = to;
}

void ScriptedTrial::flush(std::int32_t broker, std::int64_t to) {
    tell_log(broker, log_of(broker).flushed(0, to));
}

sim::EventId ScriptedTrial::truncate(std::int32_t broker, std::int64_t to) {
    const std::int64_t from = std::exchange(log_ends_[broker], to);
    high_watermarks_[broker] = std::min(high_watermarks_[broker], to);
    return tell_log(broker, log_of(broker).truncated({from, to, high_watermarks_[broker]}));
}

sim::EventId ScriptedTrial::load(std::int32_t broker, std::int64_t end) {
    log_ends_[broker] = end;
    high_watermarks_[broker] = 0;
    return tell_log(broker, log_of(broker).loaded({.log_end = end}));
}

void ScriptedTrial::lose_from(std::int32_t broker, std::int64_t offset) {
    lose_power(broker_name(broker));
    start(broker_name(broker));
    load(broker, offset);
}

void ScriptedTrial::compact(std::int32_t broker, std::int64_t end) {
    tell_log(broker, log_of(broker).cleaned(end, end - 1));
}

void ScriptedTrial::damage_message(std::string_view sender, std::string_view receiver,
                                   std::string_view api) {
    const sim::MessageId message(++messages_);
    const sim::NameId connection =
        trace_.intern(std::string(receiver) + ":40000-" + std::string(sender) + ":9092");
    trace_.emit(
        now(), std::nullopt,
        sim::FrameCorrupted{.rule = sim::RuleId(1), .connection = sim::ConnectionId(1), .bits = 1},
        {.changed = sim::Changed::kYes,
         .subjects = {{"connection", connection, 1, 2}},
         .message = message});
    trace_.emit(now(), emitter(receiver),
                MessageReceived{.api = api,
                                .side = MessageSide::kResponse,
                                .peer = host(sender),
                                .correlation_id = 1,
                                .bytes = 100},
                {.changed = sim::Changed::kNo, .message = message});
}

void ScriptedTrial::open_transaction() {
    tell("broker-1", TransactionStateChanged{.transactional_id = "pay",
                                             .producer_id = 7,
                                             .producer_epoch = 0,
                                             .coordinator_epoch = 0,
                                             .from = "Empty",
                                             .to = "Ongoing",
                                             .partitions = kPartition,
                                             .timeout_ms = 60'000,
                                             .reason = "test",
                                             .written_at = 0});
}

// --- Clients.

void ScriptedTrial::invoke(std::int64_t send, std::int8_t acks, std::string_view producer) {
    const std::string value = std::string(producer) + "/" + std::to_string(send);
    tell(producer, SendInvoked{.send = send,
                               .topic = "orders",
                               .partition = std::nullopt,
                               .key = std::nullopt,
                               .value = value,
                               .acks = acks});
}

sim::EventId ScriptedTrial::end_send(std::int64_t send, std::optional<std::int64_t> offset,
                                     SendOutcome outcome, std::string_view error,
                                     std::string_view producer, const char* partition) {
    const std::string value = std::string(producer) + "/" + std::to_string(send);
    return tell(producer,
                SendEnded{.send = send,
                          .value = value,
                          .outcome = outcome,
                          .partition = partition,
                          .offset = offset,
                          .error = error},
                partition);
}

sim::EventId ScriptedTrial::write(std::int64_t n, std::int32_t leader, std::int32_t epoch,
                                  Brokers isr) {
    invoke(n);
    append(leader, n, epoch);
    for (const std::int32_t broker : isr) {
        if (broker != leader) copy(broker, n, epoch);
    }
    high_watermark(leader, n + 1);
    return end_send(n, n);
}

sim::EventId ScriptedTrial::write_one(std::int64_t n, std::int32_t leader, std::int32_t epoch) {
    invoke(n, 1);
    append(leader, n, epoch);
    return end_send(n, n);
}

void ScriptedTrial::assign(std::string_view consumer, std::optional<std::int64_t> from,
                           const char* partition) {
    tell(consumer, ReaderAssigned{.partition = partition, .from = from}, partition);
}

void ScriptedTrial::deliver(std::string_view consumer, std::int64_t offset, std::string_view value,
                            const char* partition) {
    tell(consumer,
         RecordDelivered{
             .partition = partition, .offset = offset, .key = std::nullopt, .value = value},
         partition, offset, offset + 1);
}

// --- The course of the trial.

void ScriptedTrial::fault(std::string action, std::string targets) {
    namespace plan = scenarios::fault;
    constexpr scenarios::FaultKind kKinds[] = {plan::Crash::kKind, plan::ShutDown::kKind};
    const auto* kind = sim::find_by(kKinds, action, &scenarios::FaultKind::name);
    world(FaultBegan{.fault = 0,
                     .action = action,
                     .targets = targets,
                     .what = action,
                     .area = model::FaultArea::kDeath,
                     .lasting = model::Lasting::kUntilEnd,
                     .noun = kind ? kind->noun : "",
                     .recovery = kind ? kind->recovery : model::Recovery::kAllSteps});
}
void ScriptedTrial::phase(Phase phase) {
    world(PhaseBegan{.phase = phase});
}
void ScriptedTrial::healed(bool whole, std::string lacks) {
    HealingEnded ended{.whole = whole, .lacks = std::move(lacks)};
    for (const std::int32_t broker : {1, 2, 3}) {
        if (std::string_view(ended.lacks).starts_with(broker_name(broker)))
            ended.brokers = broker_name(broker);
    }
    if (std::string_view(ended.lacks).find(partition_) != std::string::npos)
        ended.partitions = partition_;
    world(ended);
}
void ScriptedTrial::awaited(bool caught_up) {
    world(ConsumersAwaited{.caught_up = caught_up});
}

sim::EventId ScriptedTrial::read(const std::vector<std::int64_t>& records, std::int64_t end,
                                 std::int64_t from, const char* partition) {
    for (const std::int64_t n : records) deliver("reader-1", n, value_of(n), partition);
    return tell("reader-1", FinalReadEnded{.partition = partition, .from = from, .end = end},
                partition, from, end);
}

void ScriptedTrial::read_end(std::int64_t end, std::int64_t from, const char* partition) {
    read({}, end, from, partition);
}

}  // namespace assize::checkers
