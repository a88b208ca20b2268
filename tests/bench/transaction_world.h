#pragma once

#include <cstdint>
#include <memory>

#include "model/cluster.h"
#include "sim/fiber.h"
#include "sim/simulation.h"
#include "sim/sync/condition.h"

namespace assize::bench {

/// 3 brokers and 3 controllers, with topics of 3 partitions on 3 replicas, and internal topics of
/// one partition. Its client works on demand: a producer that writes transactions of ten records
/// over three partitions, or a pipeline that reads, transforms and writes records exactly once.
class TransactionWorld {
public:
    enum class Client : std::uint8_t { kProducer, kPipeline };

    /// Returns when the topics exist and the clients wait for work.
    explicit TransactionWorld(Client kind);

    /// Returns when the producer has committed this number of transactions. Requires: kProducer.
    void commit_transactions(std::uint64_t count);
    /// Writes this number of records to the input of the pipeline, and returns when all of their
    /// outputs are committed. Requires: kPipeline.
    void transform_records(std::uint64_t count);

private:
    /// An amount of work that a client takes and reports as done.
    struct Work {
        std::uint64_t wanted = 0;
        std::uint64_t done = 0;
        sim::Condition more = {};
    };

    void create_topics();
    void start_clients();
    void commit(sim::Fiber& fiber);
    void fill_input(sim::Fiber& fiber);
    void transform(sim::Fiber& fiber);
    void await(Work& work, std::uint64_t count);

    const Client client_;
    Work transactions_;
    Work inputs_;   // Records written to the input.
    Work outputs_;  // Records whose outputs are committed.
    bool topics_ready_ = false;
    sim::Simulation simulation_;  // Goes before all that its fibers use.
    std::unique_ptr<model::Cluster> cluster_;
};

}  // namespace assize::bench
