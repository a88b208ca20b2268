#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/client/consumer.h"
#include "model/client/rebalance_listener.h"
#include "model/config/client_config.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "scenarios/plan/plan.h"
#include "scenarios/workloads/group_member/restarting_member.h"
#include "scenarios/workloads/pipeline/folded_keys.h"
#include "scenarios/workloads/pipeline/input_positions.h"
#include "scenarios/workloads/pipeline/output_epochs.h"
#include "scenarios/workloads/pipeline/state_restorer.h"
#include "scenarios/workloads/producer/chosen_aborts.h"
#include "scenarios/workloads/producer/send_journal.h"
#include "scenarios/workloads/producer/transactional_writer.h"
#include "sim/fiber.h"
#include "sim/network/address.h"

namespace assize::scenarios {

/// A worker of a pipeline while it uses one consumer and one producer: polls, creates an output for
/// each record (see FoldedKeys), and commits outputs and offsets in transactions.
///
/// It follows Kafka's rules for exactly once: it ends its transaction before partitions are
/// revoked. It restores the states of keys after partitions are assigned and their committed
/// offsets are stable. After an abort it reads the same records again.
class PipelineWorker final : private model::client::RebalanceListener {
public:
    struct Setup {
        const PipelinePlan& plan;
        const model::config::ConsumerConfig& consumer;
        const model::config::ProducerConfig& producer;
        const std::vector<sim::Address>& bootstrap;
        std::optional<model::PlantedBug> bug;
    };
    /// Objects that outlive the clients of the worker.
    struct Lasting {
        MemberState& state;
        SendJournal& journal;
        ChosenAborts& aborts;
        std::int64_t& sends;  // The number of its next send.
    };

    /// Requires: the arguments and the objects in them outlive this object.
    PipelineWorker(sim::Fiber& fiber, const Setup& setup, Lasting lasting);

    /// Returns after it has closed its consumer: it was asked to stop, or a client failed.
    void run(sim::Fiber& fiber);

private:
    using Partitions = std::vector<model::TopicPartition>;
    using Records = std::vector<model::client::PartitionRecords>;

    void on_partitions_assigned(sim::Fiber& fiber, const Partitions& partitions) override;
    void on_partitions_revoked(sim::Fiber& fiber, const Partitions& partitions) override;
    void on_partitions_lost(sim::Fiber& fiber, const Partitions& partitions) override;

    void poll(sim::Fiber& fiber);
    void deliver(const sim::Incarnation& incarnation, const Records& records);
    Partitions take_partitions_to_restore(sim::Fiber& fiber);
    void restore(sim::Fiber& fiber, const Partitions& partitions);
    bool transform_all(sim::Fiber& fiber, const Records& records);
    bool transform(sim::Fiber& fiber, const model::TopicPartition& partition,
                   const model::wire::Record& record);
    bool send(sim::Fiber& fiber, const model::TopicPartition& partition,
              const model::wire::Record& record);
    bool end_transaction(sim::Fiber& fiber);
    TransactionalWriter::Ending commit(sim::Fiber& fiber);
    model::client::Offsets offsets_to_commit(sim::Fiber& fiber);
    void settle(sim::Fiber& fiber, TransactionalWriter::Ending ending);
    void read_again();
    void forget(const Partitions& partitions);
    void note_progress(sim::Fiber& fiber);

    const PipelinePlan& plan_;
    const Lasting lasting_;
    const StateRestorer restorer_;
    FoldedKeys keys_;
    InputPositions inputs_;
    OutputEpochs output_epochs_;
    Partitions to_restore_;         // Assigned partitions without restored states.
    std::int32_t transformed_ = 0;  // Records in the open transaction.
    std::int32_t aborted_ = 0;      // Transactions since the last one that was committed.
    bool has_failed_ = false;
    TransactionalWriter writer_;
    model::client::Consumer consumer_;
};

}  // namespace assize::scenarios
