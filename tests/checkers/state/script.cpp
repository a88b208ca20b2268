#include "tests/checkers/state/script.h"

#include <fmt/format.h>

#include <cstdlib>
#include <tuple>

namespace assize::checkers {

using model::SendOutcome;

RunConfig Script::with(ProducerSetup producer) {
    RunConfig setup;
    setup.topics = {
        {.name = "orders", .partitions = 2, .min_insync_replicas = 2, .retention_bytes = 0}};
    setup.producers = {std::move(producer)};
    setup.consumers = {{.name = "consumer-1", .topics = {"orders"}}};
    for (std::int32_t id = 1; id < 4; ++id) {
        setup.nodes.push_back({.id = id, .name = broker_name(id)});
    }
    return setup;
}

RunConfig Script::usual() {
    return with({.name = "producer-1"});
}

RunConfig Script::idempotent() {
    return with({.name = "producer-1", .enable_idempotence = true});
}

Script::Script(RunConfig setup)
    : JudgedHistory(std::move(setup), {}, sim::Duration::milliseconds(1)),
      ledger_(trace_, history_) {
    history_.add_to(feed_.router());
    feed_.router().add(ledger_);
}

Script& Script::partition(std::string name) {
    partition_ = std::move(name);
    return *this;
}

Script& Script::producer(std::string name) {
    producer_ = std::move(name);
    return *this;
}

Script& Script::restart_producer() {
    die(producer_);
    begin_next_life(producer_);
    return *this;
}

Script& Script::identity(std::int64_t producer_id, std::int64_t epoch) {
    identity_ = {producer_id, epoch};
    return *this;
}

Script& Script::receiver(std::int32_t broker) {
    receiver_ = broker;
    return *this;
}

// --- Users and producers.

sim::EventId Script::send(std::int64_t number) {
    return send(number, Sending{});
}

sim::EventId Script::send(std::int64_t number, const Sending& sending) {
    const std::string value = value_of(number);
    const std::size_t dash = partition_.rfind('-');
    model::SendInvoked event{.send = number,
                             .topic = std::string_view(partition_).substr(0, dash),
                             .partition = std::nullopt,
                             .key = sending.key,
                             .value = value,
                             .acks = sending.acks,
                             .is_tombstone = sending.is_tombstone};
    if (sending.partition_asked) event.partition = std::atoi(partition_.c_str() + dash + 1);
    if (transaction_) event.transaction = transaction_->number;
    keys_[{producer_, number}] = sending.key;
    return tell(producer_, event, {{"send", trace_.intern(producer_), number, number + 1}});
}

sim::EventId Script::batch(std::uint64_t batch, std::vector<std::int64_t> sends) {
    batch_at(batch).sends = std::move(sends);
    return state_sent(batch);
}

sim::EventId Script::again(std::uint64_t batch, std::string_view error) {
    tell(producer_,
         model::ProducerBatchRetried{.partition = partition_,
                                     .batch = batch,
                                     .error = error,
                                     .attempt = batch_at(batch).attempts},
         sends_in(batch));
    return state_sent(batch);
}

sim::EventId Script::state_sent(std::uint64_t batch) {
    Batch& of = batch_at(batch);
    of.attempts += 1;
    model::ProducerBatchSent event{.partition = partition_,
                                   .batch = batch,
                                   .broker = model::BrokerId(receiver_),
                                   .records = static_cast<std::int32_t>(of.sends.size()),
                                   .crc = crc_of(batch),
                                   .attempt = of.attempts,
                                   .acks = -1,
                                   .base_sequence = of.sequence};
    if (of.sequence && identity_) std::tie(event.producer_id, event.producer_epoch) = *identity_;
    if (of.sequence && transaction_) {
        event.producer_id = transaction_->producer_id;
        event.producer_epoch = transaction_->producer_epoch;
    }
    return tell(producer_, event, sends_in(batch));
}

sim::EventId Script::ack(std::uint64_t batch, std::optional<std::int64_t> base) {
    const auto sends = batch_at(batch).sends;
    model::ProducerBatchAcknowledged event{.partition = partition_,
                                           .batch = batch,
                                           .records = static_cast<std::int32_t>(sends.size()),
                                           .base_offset = std::nullopt,
                                           .acks = -1};
    if (base) event.base_offset = model::Offset(*base);
    sim::EventId last = tell(producer_, event, sends_in(batch));
    for (const std::int64_t send : sends) {
        last = end_send(send, SendOutcome::kOk, base);
        if (base) *base += 1;
    }
    return last;
}

sim::EventId Script::give_up(std::uint64_t batch, SendOutcome outcome, std::string_view error) {
    const auto sends = batch_at(batch).sends;
    sim::EventId last =
        tell(producer_,
             model::ProducerBatchFailed{.partition = partition_,
                                        .batch = batch,
                                        .records = static_cast<std::int32_t>(sends.size()),
                                        .error = error,
                                        .maybe_written = outcome == SendOutcome::kInfo},
             sends_in(batch));
    for (const std::int64_t send : sends) last = end_send(send, outcome, std::nullopt, error);
    return last;
}

sim::EventId Script::end_send(std::int64_t number, SendOutcome outcome,
                              std::optional<std::int64_t> offset, std::string_view error) {
    const std::string value = value_of(number);
    return tell(producer_,
                model::SendEnded{.send = number,
                                 .value = value,
                                 .outcome = outcome,
                                 .partition = partition_,
                                 .offset = offset,
                                 .error = error},
                {{"send", trace_.intern(producer_), number, number + 1}});
}

// --- Topics.

sim::EventId Script::create_partition(std::int32_t partition) {
    const std::string topic = partition_.substr(0, partition_.rfind('-'));
    model::PartitionChanged event{};
    event.topic = topic;
    event.topic_id = topic_id_;
    event.partition = partition;
    event.reason = "test";
    event.leader = 1;
    event.replicas = event.isr = {1, 2, 3};
    event.min_isr = 2;
    return tell("controller-1", event,
                {{"leader_epoch", trace_.intern(fmt::format("{}-{}", topic, partition)), 0, 1}});
}

void Script::apply_metadata(std::int64_t offset) {
    tell("broker-3", metadata_applied(offset, 0), {});
}

sim::EventId Script::recreate_topic() {
    const model::TopicDeleted event{.controller = 1,
                                    .epoch = 1,
                                    .offset = 9,
                                    .topic = partition_.substr(0, partition_.rfind('-')),
                                    .topic_id = topic_id_};
    tell("controller-1", event, {});
    topic_id_ += "-again";
    return lead(1, 0, 0);
}

// --- Logs.

sim::EventId Script::lead(std::int32_t broker, std::int32_t epoch, std::int64_t log_end) {
    return tell_log(broker, model::BecameLeader{.broker = model::BrokerId(broker),
                                                .topic_id = topic_id_,
                                                .leader_epoch = model::LeaderEpoch(epoch),
                                                .partition_epoch = model::PartitionEpoch(epoch),
                                                .start_offset = model::Offset(log_end),
                                                .replicas = {},
                                                .isr = {},
                                                .min_isr = 2});
}

sim::EventId Script::append(std::int32_t broker, std::uint64_t batch, std::int64_t base,
                            std::int32_t epoch, Altered altered) {
    const auto count = static_cast<std::int64_t>(batch_at(batch).sends.size());
    const std::uint32_t crc = crc_of(batch) + (altered == Altered::kNo ? 0 : 77);
    model::BatchAppended event = log_of(broker).appended({base, base + count, epoch, crc});
    event.base_sequence = batch_at(batch).sequence;
    if (altered == Altered::kAsReported) event.sent_crc = crc_of(batch);
    if (identity_) std::tie(event.producer_id, event.producer_epoch) = *identity_;
    if (transaction_) {
        event.producer_id = transaction_->producer_id;
        event.producer_epoch = transaction_->producer_epoch;
        event.transactional = true;
    }
    return tell_log(broker, event);
}

sim::EventId Script::copy(std::int32_t broker, std::uint64_t batch, std::int64_t base,
                          std::int32_t epoch) {
    const auto count = static_cast<std::int64_t>(batch_at(batch).sends.size());
    return tell_log(broker, log_of(broker).appended({base, base + count, epoch, crc_of(batch)},
                                                    model::AppendedBy::kReplication));
}

sim::EventId Script::control(std::int32_t broker, std::int64_t offset) {
    model::BatchAppended event =
        log_of(broker).appended({offset, offset + 1, 0, 5}, model::AppendedBy::kCoordinator);
    event.transactional = event.control = true;
    return tell_log(broker, event);
}

sim::EventId Script::high_watermark(std::int32_t broker, std::int64_t to) {
    return tell_log(broker, log_of(broker).high_watermark_moved(0, to));
}

sim::EventId Script::truncate(std::int32_t broker, std::int64_t from, std::int64_t to) {
    return tell_log(broker, log_of(broker).truncated({from, to}));
}

sim::EventId Script::create_log(std::int32_t broker) {
    return tell_log(broker, log_of(broker).created());
}

sim::EventId Script::restart_log(std::int32_t broker, std::int64_t at) {
    return tell_log(
        broker,
        model::LogRestarted{
            .broker = broker, .topic_id = log_of(broker).created().topic_id, .from = 0, .at = at});
}

sim::EventId Script::load(std::int32_t broker, std::int64_t end) {
    return tell_log(broker, log_of(broker).loaded({.log_end = end}));
}

void Script::compact_follower(std::int64_t end) {
    tell_log(2, log_of(2).cleaned(end, end - 1));
}

sim::EventId Script::delete_below(std::int64_t offset, model::LogStartReason reason) {
    return move_log_start(std::exchange(log_start_[partition_], offset), offset, reason);
}

void Script::write(std::uint64_t batch, std::int64_t base) {
    append(1, batch, base);
    high_watermark(1, base + static_cast<std::int64_t>(batch_at(batch).sends.size()));
}

void Script::whole(std::int64_t number, std::int64_t offset, const Sending& sending) {
    const auto batch_number = static_cast<std::uint64_t>(number) + 1;
    send(number, sending);
    batch(batch_number, {number});
    write(batch_number, offset);
    ack(batch_number, offset);
}

void Script::in_partition(std::string partition, const std::function<void()>& steps) {
    const std::string own_partition = std::exchange(partition_, std::move(partition));
    const std::string own_id = std::exchange(topic_id_, partition_);
    steps();
    partition_ = own_partition;
    topic_id_ = own_id;
}

void Script::elect_uncleanly_in(std::string partition) {
    in_partition(std::move(partition), [&] {
        decide_alone(1, 0);
        lead(1, 0, 0);
        control(1, 0);
        decide_alone(2, 1);
        lead(2, 1, 0);
    });
}

/// The controller makes a broker the leader and the only member of the ISR.
void Script::decide_alone(std::int32_t broker, std::int32_t epoch) {
    model::PartitionChanged event{};
    event.offset = event.leader_epoch = event.partition_epoch = epoch;
    event.topic = partition_.substr(0, partition_.rfind('-'));
    event.topic_id = topic_id_;
    event.partition = partition_.back() - '0';
    event.leader = broker;
    event.leader_elected = true;
    event.replicas = {1, 2};
    event.isr = {broker};
    event.min_isr = 1;
    tell_log(3, event);
    apply_metadata(epoch);
}

// --- Readers.

sim::EventId Script::assign(std::string_view reader, std::optional<std::int64_t> from) {
    return tell(reader, model::ReaderAssigned{.partition = partition_, .from = from}, {});
}

sim::EventId Script::move_to(std::string_view reader, std::int64_t position,
                             model::PositionReason reason) {
    return tell(reader,
                model::ConsumerPositionSet{.partition = partition_,
                                           .position_before = std::nullopt,
                                           .position_after = model::Offset(position),
                                           .reason = reason},
                {});
}

sim::EventId Script::read(std::string_view reader, const Reads& reads) {
    sim::EventId last(0);
    for (const Read& each : reads) {
        last = read_value(reader, each.offset, value_of(each.send), keys_[{producer_, each.send}]);
    }
    return last;
}

sim::EventId Script::read_value(std::string_view reader, std::int64_t offset,
                                std::string_view value, std::optional<std::string> key) {
    return tell(
        reader,
        model::RecordDelivered{
            .partition = partition_, .offset = offset, .key = std::move(key), .value = value},
        {{"records", trace_.intern(partition_), offset, offset + 1}});
}

void Script::die(std::string_view process) {
    tell(process, sim::ProcessDied{sim::Death::kCrash}, {});
}

sim::EventId Script::final_read(std::int64_t from, std::int64_t end, const Reads& reads) {
    assign("reader-1", from);
    read("reader-1", reads);
    return final_read_ended(from, end);
}

sim::EventId Script::final_read_ended(std::int64_t from, std::int64_t end) {
    return tell("reader-1",
                model::FinalReadEnded{.partition = partition_, .from = from, .end = end},
                {{"records", trace_.intern(partition_), from, end}});
}

// --- The end.

state::SendFate Script::fate(std::int64_t number) const {
    const state::SendRef send = ledger_.sends().find(value_of(number));
    return ledger_.record_index().row_of(send).fate;
}

// --- The trace.

std::vector<sim::Subject> Script::sends_in(std::uint64_t batch) {
    std::vector<sim::Subject> subjects;
    for (const std::int64_t send : batch_at(batch).sends) {
        subjects.push_back({"send", trace_.intern(producer_), send, send + 1});
    }
    return subjects;
}

std::uint32_t Script::crc_of(std::uint64_t batch) {
    const auto base = static_cast<std::uint32_t>(trace_.intern(producer_).value());
    const auto epoch = static_cast<std::uint32_t>(identity_ ? identity_->second : 0);
    return 1'000'000 * (base + 1) + 100'000 * epoch + 1000 * restarts_of(producer_) +
           static_cast<std::uint32_t>(batch);
}

}  // namespace assize::checkers
