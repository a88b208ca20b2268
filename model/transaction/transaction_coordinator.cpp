#include "model/transaction/transaction_coordinator.h"

#include <re2/re2.h>

#include <fmt/format.h>

#include <utility>

#include "model/coordinator/java_text.h"
#include "model/coordinator/outcome.h"
#include "model/metadata/features.h"
#include "model/metadata/topic_name.h"
#include "model/replication/partition.h"

namespace assize::model::transaction {

using coordinator::Now;
using metadata::kTransactionsTopic;
using wire::ErrorCode;

namespace {

constexpr sim::Duration kProducerIdTimeout = sim::Duration::seconds(10);
/// Timeout for committing records that belong to no transaction.
constexpr sim::Duration kTombstoneTimeout = sim::Duration::seconds(30);
/// The first version of EndTxn whose response has the producer for the next transaction.
constexpr std::int16_t kFirstEndWithEpoch = 5;

wire::InitProducerIdResponse init_response(const TransactionShard::ProducerResponse& response) {
    return {
        .error_code = response.error,
        .producer_id = response.producer ? response.producer->id.value() : -1,
        .producer_epoch = response.producer ? response.producer->epoch.value() : std::int16_t{-1}};
}

}  // namespace

TransactionCoordinator::TransactionCoordinator(const Options& options)
    : options_(options),
      producer_ids_(options.controllers, options.config.node_id, options.broker_epoch),
      markers_(
          {.controllers = options.controllers,
           .incarnation = options.incarnation,
           .client_id = fmt::format("broker-{}-txn-marker-sender", options.config.node_id.value()),
           .address_of = options.address_of,
           .tasks = options.tasks,
           .release = options.config.release,
           .security = options.config.inter_broker_security}) {}

TransactionVersion TransactionCoordinator::version() const {
    const metadata::FeatureLevels& levels = *options_.controllers.image().features;
    return static_cast<TransactionVersion>(sim::value_or(levels, metadata::kTransactionVersion, 0));
}

// --- The partitions of the topic.

// Loads the state again for each leader epoch, which its markers carry.
void TransactionCoordinator::on_elected(const std::shared_ptr<replication::Partition>& partition,
                                        LeaderEpoch epoch) {
    if (partition->partition().topic != kTransactionsTopic) return;
    const std::int32_t index = partition->partition().partition;
    const auto known = shards_.find(index);
    const std::shared_ptr<Shard> before = known == shards_.end() ? nullptr : known->second.shard;
    if (before) before->close();
    const auto shard = std::make_shared<Shard>(
        coordinator::ShardLog(partition, options_.config.bug),
        TransactionShard({.config = options_.config,
                          .version = [this] { return version(); },
                          .new_producer_id = [this] { return producer_ids_.take(); },
                          .send_markers =
                              [this, index](const TransactionMarkers& markers) {
                                  markers_.send(shards_.at(index), markers);
                              },
                          .trace = TransactionTrace(options_.incarnation,
                                                    to_string(partition->partition()), epoch)}),
        kTombstoneTimeout, options_.tasks);
    shards_.insert_or_assign(index, CoordinatorShard{shard, epoch});
    options_.tasks.spawn([before, shard](sim::Fiber& fiber) {
        if (before) before->wait_until_idle(fiber);
        shard->run(fiber);
    });
}

void TransactionCoordinator::on_resigned(const replication::Partition& partition) {
    if (partition.partition().topic != kTransactionsTopic) return;
    shards_.at(partition.partition().partition).shard->close();
}

std::shared_ptr<TransactionCoordinator::Shard> TransactionCoordinator::shard_of(
    const std::string& transactional_id) const {
    const metadata::TopicImage* topic =
        options_.controllers.image().topics.find(kTransactionsTopic);
    if (!topic) return nullptr;
    const auto partitions = static_cast<std::int32_t>(topic->partitions.size());
    const auto found = shards_.find(coordinator::partition_for(transactional_id, partitions));
    return found == shards_.end() ? nullptr : found->second.shard;
}

template <class Look>
auto TransactionCoordinator::read(const std::string& transactional_id, Look look) const {
    const auto see = [&](const TransactionShard& state, Offset) { return look(state); };
    const std::shared_ptr<Shard> shard = shard_of(transactional_id);
    using Seen = decltype(shard->read(see));
    if (transactional_id.empty()) return Seen(sim::Failure(ErrorCode::kInvalidRequest));
    if (!shard) return Seen(sim::Failure(ErrorCode::kNotCoordinator));
    return shard->read(see);
}

// A response without a record does not wait for the records of other requests.
template <class Decide>
auto TransactionCoordinator::write(sim::Fiber& fiber, const std::string& transactional_id,
                                   Decide decide) {
    const std::shared_ptr<Shard> shard = shard_of(transactional_id);
    auto submit = [&] { return shard->submit(fiber, decide); };
    using Response = decltype(submit()->response);
    if (transactional_id.empty()) return Result<Response>(sim::Failure(ErrorCode::kInvalidRequest));
    if (!shard) return Result<Response>(sim::Failure(ErrorCode::kNotCoordinator));
    auto submitted = submit();
    if (submitted && !submitted->appended) return Result<Response>(std::move(submitted->response));
    auto written = shard->wait_until_committed(fiber, std::move(submitted));
    if (written) return written;
    return Result<Response>(sim::Failure(coordinator::error_of_append(written.error())));
}

// --- Requests of producers.

ErrorCode TransactionCoordinator::rejection_of(const wire::InitProducerIdRequest& request) const {
    const config::BrokerConfig& config = options_.config;
    if (request.transactional_id->empty()) return ErrorCode::kInvalidRequest;
    if (request.enable_2pc && !config.transaction_two_phase_commit_enable) {
        return ErrorCode::kTransactionalIdAuthorizationFailed;
    }
    if (request.keep_prepared_txn) return ErrorCode::kUnsupportedVersion;
    const auto timeout = sim::Duration::milliseconds(request.transaction_timeout_ms);
    const bool is_valid = request.enable_2pc || (request.transaction_timeout_ms > 0 &&
                                                 timeout <= config.transaction_max_timeout);
    return is_valid ? ErrorCode::kNone : ErrorCode::kInvalidTransactionTimeout;
}

void TransactionCoordinator::refill_producer_ids(sim::Fiber& fiber,
                                                 const std::string& transactional_id) {
    const auto needs_one = read(transactional_id, [&](const TransactionShard& state) {
        return state.needs_producer_id(transactional_id);
    });
    if (needs_one && *needs_one) producer_ids_.refill(fiber, fiber.after(kProducerIdTimeout));
}

wire::InitProducerIdResponse TransactionCoordinator::init_producer_id(
    sim::Fiber& fiber, const wire::InitProducerIdRequest& request) {
    const auto reject = [](ErrorCode error) { return init_response({.error = error}); };
    const bool has_id = request.producer_id != -1;
    const bool has_epoch = request.producer_epoch != -1;
    if (has_id != has_epoch) return reject(ErrorCode::kInvalidRequest);
    if (!request.transactional_id) {
        producer_ids_.refill(fiber, fiber.after(kProducerIdTimeout));
        const auto id = producer_ids_.take();
        if (!id) return reject(ErrorCode::kCoordinatorLoadInProgress);
        return init_response({.producer = ProducerIdentity{*id, ProducerEpoch(0)}});
    }
    const std::string& transactional_id = *request.transactional_id;
    if (const auto error = rejection_of(request); error != ErrorCode::kNone) return reject(error);
    refill_producer_ids(fiber, transactional_id);
    TransactionShard::InitProducerId start{
        .transactional_id = transactional_id,
        .timeout_ms = request.enable_2pc ? kNoTimeoutMs : request.transaction_timeout_ms};
    if (has_id) {
        start.expected = {ProducerId(request.producer_id), ProducerEpoch(request.producer_epoch)};
    }
    const auto started =
        write(fiber, transactional_id, [&](TransactionShard& transactions, Now now) {
            return transactions.init_producer_id(start, now);
        });
    return started ? init_response(*started) : reject(started.error());
}

ErrorCode TransactionCoordinator::add_partitions(sim::Fiber& fiber, const Named& transaction,
                                                 const std::set<TopicPartition>& partitions,
                                                 TransactionVersion client) {
    const auto added =
        write(fiber, transaction.transactional_id, [&](TransactionShard& transactions, Now now) {
            return transactions.add_partitions(transaction, partitions, client, now);
        });
    return added ? *added : added.error();
}

ErrorCode TransactionCoordinator::verify(const Named& transaction,
                                         const TopicPartition& partition) const {
    const auto verified =
        read(transaction.transactional_id, [&](const TransactionShard& transactions) {
            return transactions.verify(transaction, partition);
        });
    return verified ? *verified : verified.error();
}

wire::EndTxnResponse TransactionCoordinator::end(sim::Fiber& fiber,
                                                 const wire::EndTxnRequest& request,
                                                 std::int16_t version) {
    const auto client =
        version >= kFirstEndWithEpoch ? TransactionVersion::k2 : TransactionVersion::k0;
    const Named named{
        .transactional_id = request.transactional_id,
        .producer = {ProducerId(request.producer_id), ProducerEpoch(request.producer_epoch)}};
    refill_producer_ids(fiber, request.transactional_id);
    const auto ended =
        write(fiber, request.transactional_id, [&](TransactionShard& transactions, Now now) {
            return transactions.end(named, request.committed, client, now);
        });
    wire::EndTxnResponse response;
    response.error_code = ended ? ended->error : ended.error();
    response.producer_id = -1;
    response.producer_epoch = -1;
    if (ended && ended->producer && client == TransactionVersion::k2) {
        response.producer_id = ended->producer->id.value();
        response.producer_epoch = ended->producer->epoch.value();
    }
    return response;
}

// --- Views.

wire::DescribeTransactionsResponse::TransactionState TransactionCoordinator::describe(
    const std::string& transactional_id) const {
    auto described = read(transactional_id, [&](const TransactionShard& transactions) {
        return transactions.describe(transactional_id);
    });
    if (described) return std::move(*described);
    return {.error_code = described.error(), .transactional_id = transactional_id};
}

wire::ListTransactionsResponse TransactionCoordinator::list(
    sim::Fiber& fiber, const wire::ListTransactionsRequest& request) const {
    wire::ListTransactionsResponse response;
    const std::string pattern = request.transactional_id_pattern.value_or("");
    if (!RE2(pattern, RE2::Quiet).ok()) {
        response.error_code = ErrorCode::kInvalidRegularExpression;
        return response;
    }
    for (const std::string& state : request.state_filters) {
        if (!state_of_name(state)) response.unknown_state_filters.push_back(state);
    }
    const std::int64_t now_ms = fiber.wall_time().since_origin() / sim::Duration::milliseconds(1);
    for (const auto& [index, coordinator] : shards_) {
        if (coordinator.shard->rejection() == ErrorCode::kNotCoordinator) continue;
        auto listed = coordinator.shard->read([&](const TransactionShard& transactions, Offset) {
            return transactions.list(request, now_ms);
        });
        if (!listed) {
            response.transaction_states.clear();
            response.error_code = listed.error();
            return response;
        }
        for (auto& each : *listed) response.transaction_states.push_back(std::move(each));
    }
    return response;
}

}  // namespace assize::model::transaction
