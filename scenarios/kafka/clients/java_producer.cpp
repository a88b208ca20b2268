// Kafka's producer, as a client of a simulated application.

#include <utility>
#include <vector>

#include "model/events/client.h"
#include "model/events/transaction_client.h"
#include "model/wire/messages/produce.h"
#include "model/wire/record_batch_view.h"
#include "scenarios/kafka/clients/client_jvm.h"
#include "scenarios/run/workloads/record_events.h"
#include "sim/numbers.h"
#include "sim/simulation.h"

namespace assize::scenarios::real {

namespace {

using model::client::Fate;
using model::client::SendError;
using model::client::TransactionError;
using model::wire::ErrorCode;
using namespace std::string_view_literals;

/// A batch that the producer has sent at least once.
struct SeenBatch {
    std::string partition;
    std::uint64_t number;
    std::int32_t records;
    std::vector<sim::Subject> sends;
    int unrefuted = 0;  // The number of attempts that may have written its records.
    std::uint32_t attempts = 0;
    bool has_ended = false;
};

class JavaProducer final : public ProducerClient {
public:
    JavaProducer(sim::Fiber& fiber, std::shared_ptr<ClientJvm> jvm, const ProducerRecipe& recipe,
                 const DriverMessage& creation)
        : jvm_(std::move(jvm)),
          config_(recipe.config),
          link_(fiber, jvm_->loop, jvm_->driver, std::bind_front(&JavaProducer::on_notice, this)) {
        jvm_->insist(fiber, link_, creation);
        jvm_->producer = std::bind_front(&JavaProducer::on_request, this);
    }
    ~JavaProducer() override { jvm_->producer = nullptr; }

    std::optional<SendError> send(sim::Fiber& fiber, const model::client::ProducerRecord& record,
                                  model::client::SendCallback callback) override;
    void flush(sim::Fiber& fiber) override { jvm_->insist(fiber, link_, DriverMessage("flush"sv)); }
    std::vector<std::optional<model::LeaderEpoch>> leader_epochs(sim::Fiber& fiber,
                                                                 const std::string& topic) override;
    std::optional<ErrorCode> fatal_error() const override {
        return is_fatal_ ? error_ : std::nullopt;
    }
    Result init_transactions(sim::Fiber& fiber) override {
        return transact(fiber, DriverMessage("initTransactions"sv));
    }
    Result begin_transaction(sim::Fiber& fiber) override;
    Result send_offsets(sim::Fiber& fiber, const model::client::Offsets& offsets,
                        const model::client::GroupMetadata& group) override;
    Result end_transaction(sim::Fiber& fiber, bool commits) override;

private:
    struct OpenSend {
        model::client::SendCallback callback;
        std::shared_ptr<SeenBatch> batch = nullptr;  // The batch that carried it last.
    };

    void on_notice(sim::Fiber&, const std::string& name, DriverMessage& notice);
    void on_state(DriverMessage& notice);
    OnResponse on_request(model::BrokerId broker, const RequestFrame& seen);
    std::shared_ptr<SeenBatch> on_batch(const std::string& partition, model::BrokerId broker,
                                        const model::wire::RecordBatchView& view);
    void on_failed_attempt(SeenBatch& batch, ErrorCode error);
    Result transact(sim::Fiber& fiber, const DriverMessage& request);
    void emit(const auto& event, const std::vector<sim::Subject>& subjects) const {
        jvm_->incarnation.emit(event, {.changed = sim::Changed::kYes, .subjects = subjects});
    }
    sim::Instant now() const { return jvm_->incarnation.process().simulation().now(); }
    sim::NameId intern(std::string_view name) const {
        return jvm_->incarnation.process().simulation().trace().intern(name);
    }

    const std::shared_ptr<ClientJvm> jvm_;
    const model::config::ProducerConfig& config_;
    const std::string id_ = config_.transactional_id.value_or("");
    const std::int8_t acks_ = static_cast<std::int8_t>(config_.acks);
    std::map<std::int64_t, OpenSend> open_;  // By the number of the send.
    std::uint64_t batches_ = 0;
    std::optional<sim::Instant> timed_out_at_;  // The time of the last timeout of a request.
    std::pair<std::int64_t, std::int64_t> identity_{-1, -1};  // The producer id and its epoch.
    std::optional<ErrorCode> error_;  // Set while the producer must abort or be closed.
    bool is_fatal_ = false;
    std::int64_t transaction_ = 0;
    std::vector<sim::Subject> of_transaction_;
    bool is_ending_ = false;  // True after a commit or an abort has timed out.
    /// The number of EndTxn requests of the transaction that may have been executed. Responses can
    /// outlive this object, so they also use this pointer to find out whether it still exists.
    const std::shared_ptr<int> endings_ = std::make_shared<int>();
    DriverLink link_;
};

std::optional<SendError> JavaProducer::send(sim::Fiber& fiber,
                                            const model::client::ProducerRecord& record,
                                            model::client::SendCallback callback) {
    DriverMessage request("send"sv, record.number, record.topic, record.partition,
                          record.timestamp_ms, record.key, record.value);
    for (const auto& [name, value] : record.headers) {
        request.add(name);
        request.add(value);
    }
    open_.insert({*record.number, {std::move(callback)}});
    const auto taken = link_.call(fiber, request);
    if (taken) return std::nullopt;
    open_.erase(*record.number);
    return SendError{taken.error().error.code, Fate::kNotWritten};
}

std::vector<std::optional<model::LeaderEpoch>> JavaProducer::leader_epochs(
    sim::Fiber& fiber, const std::string& topic) {
    std::vector<std::optional<model::LeaderEpoch>> epochs;
    for (auto all = jvm_->insist(fiber, link_, DriverMessage("leaderEpochs"sv, topic));
         !all.is_empty();) {
        auto& known = epochs.emplace_back();
        if (const auto epoch = all.number()) known.emplace(static_cast<std::int32_t>(*epoch));
    }
    return epochs;
}

void JavaProducer::on_notice(sim::Fiber&, const std::string& name, DriverMessage& notice) {
    if (name == "!state") return on_state(notice);
    const auto entry = open_.extract(*notice.number());
    if (!entry) return;
    const auto& [callback, batch] = entry.mapped();
    // The results of a batch's records arrive in their order, so the first one ends the batch.
    const bool ends_batch = batch && !std::exchange(batch->has_ended, true);
    if (name == "!failed") {
        // An attempt that the proxy has not seen may still wait in the buffer of a socket. This
        // can be the first attempt, or a retry that started just before the batch expired.
        const ErrorCode error = *notice.error();
        const bool may_be_written =
            !batch || batch->unrefuted > 0 || error == ErrorCode::kRequestTimedOut;
        if (ends_batch) {
            emit(model::ProducerBatchFailed{batch->partition, batch->number, batch->records,
                                            to_string(error), may_be_written},
                 batch->sends);
        }
        return callback(sim::Failure(
            SendError{error, may_be_written ? Fate::kMaybeWritten : Fate::kNotWritten}));
    }
    model::client::RecordMetadata written{*notice.partition(), std::nullopt, 0};
    if (const auto offset = notice.number()) written.offset.emplace(*offset);
    written.timestamp_ms = *notice.number();
    if (ends_batch) {
        emit(model::ProducerBatchAcknowledged{batch->partition, batch->number, batch->records,
                                              written.offset, acks_},
             batch->sends);
    }
    callback(written);
}

void JavaProducer::on_state(DriverMessage& notice) {
    const std::pair identity{*notice.number(), *notice.number()};
    if (std::exchange(identity_, identity) != identity && identity.first >= 0)
        emit(model::ProducerIdObtained{id_, identity.first, identity.second,
                                       "the Java client took it"},
             {});
    const std::pair before(is_fatal_, error_.has_value());
    is_fatal_ = notice.number() == 1;
    error_ = notice.error();
    if (error_ && before != std::pair(is_fatal_, true))
        emit(model::ProducerFailed{id_, is_fatal_, to_string(*error_)}, {});
}

// --- The requests.

OnResponse JavaProducer::on_request(model::BrokerId broker, const RequestFrame& seen) {
    namespace wire = model::wire;
    if (seen.header()->api_key == wire::ApiKey::kEndTxn) {
        *endings_ += 1;
        return [this, alive = std::weak_ptr(endings_),
                transaction = transaction_](const ResponseFrame& response) {
            if (alive.expired() || transaction != transaction_) return;
            const ErrorCode error = response.first_error().value_or(ErrorCode::kNone);
            if (is_error(error) && !model::client::may_be_done_after(error)) *endings_ -= 1;
        };
    }
    const auto request = seen.as<wire::ProduceRequest>();
    if (!request) return {};
    std::vector<std::pair<model::TopicPartition, std::shared_ptr<SeenBatch>>> batches;
    for (const auto& [partition, view] : batches_in(*request, jvm_->topics))
        batches.emplace_back(partition, on_batch(to_string(partition), broker, view));
    if (request->acks == 0) return {};
    return [this, alive = std::weak_ptr(endings_), batches,
            sent = now()](const ResponseFrame& response) {
        if (alive.expired()) return;
        const auto results = produce_results_in(response, jvm_->topics);
        // A timeout fails all requests of its connection. They arrive here oldest first.
        if (!results && now() - sent >= config_.request_timeout) timed_out_at_ = now();
        const ErrorCode of_loss =
            timed_out_at_ == now() ? ErrorCode::kRequestTimedOut : ErrorCode::kNetworkException;
        for (const auto& [partition, batch] : batches) {
            const auto* result = results ? sim::lookup(*results, partition) : nullptr;
            const ErrorCode error = result ? result->error : of_loss;
            if (is_error(error) && !batch->has_ended) on_failed_attempt(*batch, error);
        }
    };
}

std::shared_ptr<SeenBatch> JavaProducer::on_batch(const std::string& partition,
                                                  model::BrokerId broker,
                                                  const model::wire::RecordBatchView& view) {
    std::vector<sim::Subject> sends;
    std::vector<OpenSend*> open;
    for (const auto records = view.records(); const model::wire::Record& record : records.value()) {
        const std::string_view name = identity(record);
        const std::size_t slash = name.rfind('/');
        const std::int64_t number = sim::parse_number<std::int64_t>(name.substr(slash + 1)).value();
        if (sends.empty() || sends.back().end != number)
            sends.push_back({"send", intern(name.substr(0, slash)), number, number});
        sends.back().end += 1;
        if (auto* found = sim::lookup(open_, number)) open.push_back(found);
    }
    std::shared_ptr<SeenBatch> batch = open.empty() ? nullptr : open.front()->batch;
    if (!batch || batch->has_ended) {  // A part of a split batch is a new batch.
        batch = std::make_shared<SeenBatch>(SeenBatch{partition, ++batches_, view.record_count(),
                                                      sends, batch ? batch->unrefuted : 0});
    }
    for (OpenSend* each : open) each->batch = batch;
    batch->unrefuted += 1;
    model::ProducerBatchSent event{partition,  batch->number,     broker, batch->records,
                                   view.crc(), ++batch->attempts, acks_};
    emit(with_stamp_of(view, event), sends);
    // If a batch expires between its removal from the queue and its sending, the producer reports
    // it as failed, but still sends it (Sender.sendProducerData).
    if (open.empty() && acks_ != 0) {
        batch->has_ended = true;
        emit(model::ProducerBatchFailed{partition, batch->number, batch->records,
                                        to_string(ErrorCode::kRequestTimedOut), true},
             sends);
    }
    return batch;
}

/// Departs: The proxy cannot know whether the producer will really retry. If it does not, the batch
/// fails right after the event about its retry.
void JavaProducer::on_failed_attempt(SeenBatch& batch, ErrorCode error) {
    if (model::client::write_status_after(error) == Fate::kNotWritten) batch.unrefuted -= 1;
    const bool renumbers = id_.empty() || error == ErrorCode::kOutOfOrderSequenceNumber;
    const bool concerns_sequence =
        error == ErrorCode::kOutOfOrderSequenceNumber || error == ErrorCode::kUnknownProducerId;
    if (error == ErrorCode::kMessageTooLarge && batch.records > 1) {
        batch.has_ended = true;
        emit(model::ProducerBatchSplit{batch.partition, batch.number, batch.records}, batch.sends);
    } else if ((is_retriable(error) || (concerns_sequence && renumbers)) &&
               std::cmp_less_equal(batch.attempts, config_.retries)) {
        emit(model::ProducerBatchRetried{batch.partition, batch.number, to_string(error),
                                         batch.attempts},
             batch.sends);
    }
}

// --- Transactions.

JavaProducer::Result JavaProducer::transact(sim::Fiber& fiber, const DriverMessage& request) {
    using enum TransactionError::Kind;
    const auto done = link_.call(fiber, request);
    if (done) return {};
    if (error_) return sim::Failure(TransactionError{*error_, is_fatal_ ? kFatal : kAbortable});
    const ErrorCode code = done.error().error.code;
    return sim::Failure(
        TransactionError{code, code == ErrorCode::kRequestTimedOut ? kUnknown : kIllegalCall});
}

JavaProducer::Result JavaProducer::begin_transaction(sim::Fiber& fiber) {
    TRY(transact(fiber, DriverMessage("beginTransaction"sv)));
    const auto [producer_id, epoch] = identity_;
    of_transaction_ = {{"transaction", intern(id_), epoch, epoch + 1}};
    *endings_ = 0;
    emit(model::TransactionBegan{id_, ++transaction_, producer_id, epoch}, of_transaction_);
    return {};
}

JavaProducer::Result JavaProducer::send_offsets(sim::Fiber& fiber,
                                                const model::client::Offsets& offsets,
                                                const model::client::GroupMetadata& group) {
    for (const auto& [partition, each] : offsets) {
        emit(model::TransactionOffsetSent{id_, transaction_, group.group_id, to_string(partition),
                                          each.offset.value()},
             of_transaction_);
    }
    return transact(fiber,
                    DriverMessage("sendOffsetsToTransaction"sv, group.group_id, group.generation,
                                  group.member_id, group.instance_id, offsets));
}

JavaProducer::Result JavaProducer::end_transaction(sim::Fiber& fiber, bool commits) {
    using enum model::TransactionOutcome;
    if (!is_ending_) emit(model::TransactionEndBegan{id_, transaction_, commits}, of_transaction_);
    const Result done =
        transact(fiber, DriverMessage(commits ? "commitTransaction"sv : "abortTransaction"sv));
    is_ending_ = !done && done.error().kind == TransactionError::Kind::kUnknown;
    emit(model::TransactionEnded{id_, transaction_, commits,
                                 done                          ? kDone
                                 : is_ending_ || *endings_ > 0 ? kUnknown
                                                               : kRefused,
                                 done ? ""sv : to_string(done.error().code)},
         of_transaction_);
    return done;
}

}  // namespace

std::unique_ptr<ProducerClient> open_in_jvm(sim::Fiber& fiber, std::shared_ptr<ClientJvm> jvm,
                                            const ProducerRecipe& recipe,
                                            const DriverMessage& creation) {
    return std::make_unique<JavaProducer>(fiber, std::move(jvm), recipe, creation);
}

}  // namespace assize::scenarios::real
