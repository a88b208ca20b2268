#pragma once

#include <deque>
#include <memory>
#include <vector>

#include "model/client/metadata.h"
#include "model/client/producer/accumulator.h"
#include "model/client/producer/batch.h"
#include "model/client/producer/completion.h"
#include "model/config/client_config.h"
#include "model/rpc/client.h"
#include "model/types.h"
#include "model/wire/messages/produce.h"
#include "sim/fiber.h"
#include "sim/sync/condition.h"

namespace assize::model::client {

/// Sends batches to one broker, with at most max.in.flight.requests.per.connection unanswered
/// requests, and handles the responses. Two fibers run it until the producer ends.
/// Source: Kafka, Sender.sendProducerData.
class NodeSender : sim::NonCopyable {
public:
    NodeSender(BrokerId broker, const config::ProducerConfig& config,
               std::shared_ptr<rpc::Client> connection, const Metadata& metadata,
               RecordAccumulator& accumulator, Completion& completion,
               const ProducerTransactionState* transactions)
        : broker_(broker),
          config_(config),
          connection_(std::move(connection)),
          metadata_(metadata),
          accumulator_(accumulator),
          completion_(completion),
          transactions_(transactions) {}

    void send_all(sim::Fiber& fiber);
    void take_responses(sim::Fiber& fiber);

    /// Sets the partitions that the broker leads.
    void lead(std::vector<PartitionQueue*> queues);
    /// Called when one of its queues has changed. Checks for batches to send.
    void wake() { work_.notify_all(); }
    /// Returns true if batches were ready but could not be sent for longer than `patience`: the
    /// broker is not reachable, or does not respond.
    bool is_stuck(sim::MonotonicInstant now, sim::Duration patience) const {
        return now - could_send_at_ > patience && earliest_ready() <= now;
    }

private:
    using Batches = std::vector<std::unique_ptr<ProducerBatch>>;
    struct InFlight {
        Batches batches;
        rpc::PendingResponse<wire::ProduceRequest> response;
    };

    /// A request with its version.
    struct Request {
        wire::ProduceRequest body;
        std::int16_t version;
    };

    void wait_until_ready(sim::Fiber& fiber);
    sim::MonotonicInstant earliest_ready() const;
    void send(sim::Fiber& fiber, Batches batches);
    Request request_with(const Batches& batches) const;
    void emit_sending(sim::Fiber& fiber, const Batches& batches) const;

    const BrokerId broker_;
    const config::ProducerConfig& config_;
    std::shared_ptr<rpc::Client> connection_;
    const Metadata& metadata_;
    RecordAccumulator& accumulator_;
    Completion& completion_;
    const ProducerTransactionState* const transactions_;  // Null if the producer is not idempotent.

    std::vector<PartitionQueue*> queues_;
    std::deque<InFlight> in_flight_;  // In the order of their responses.
    sim::MonotonicInstant could_send_at_ = sim::MonotonicInstant::origin();
    sim::Condition work_;
    sim::Condition room_;     // Notified when the number in flight decreases.
    sim::Condition arrived_;  // Notified when it increases.
};

}  // namespace assize::model::client
