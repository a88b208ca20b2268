#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <vector>

#include "model/client/consumer.h"
#include "model/client/producer.h"
#include "model/cluster.h"
#include "sim/simulation.h"
#include "sim/sync/condition.h"

namespace assize::bench {

/// The way in which producers write.
enum class Writing : std::uint8_t {
    kOneByOne,  // One record a request; the next when it is acknowledged.
    kBatched,   // As fast as they can, in batches of 16 KiB.
};

/// kSecure: KRaft with SASL_SSL for clients, SSL between nodes, and 1 000 ACLs.
enum class Mode : std::uint8_t { kKraft, kZooKeeper, kSecure };

/// 3 brokers and 3 controllers or ZooKeeper servers; a topic of 6 partitions on 3 replicas with
/// min.insync.replicas 2; 4 producers with acks=all and values of 100 bytes; 2 consumers, each of
/// which reads all.
class ClusterWorld {
public:
    /// Returns when the topic exists and the clients wait for work.
    explicit ClusterWorld(Writing writing, Mode mode = Mode::kKraft);

    /// Changes the way in which producers write. Requires: all requested records are written.
    void write_from_now_on(Writing writing) { writing_ = writing; }

    /// Runs the simulation without new records.
    void run_idle(sim::Duration time) { simulation_.run_for(time); }
    /// Writes this number of records, and returns when both consumers have read them.
    void write_and_read(std::uint64_t records);
    /// Writes and reads records for this time. Returns the number that both consumers have read.
    std::uint64_t write_and_read_for(sim::Duration time);

    std::uint64_t events() { return simulation_.scheduler().events_handled(); }
    /// Returns the bytes of memory that hold the data of all disks. That is much less than the size
    /// of their files, because the replicas of a log share their pages.
    std::int64_t memory_of_disks();

private:
    void start_clients();
    void create_topic();
    void write(sim::Fiber& fiber);
    void read(sim::Fiber& fiber, std::uint64_t& count);
    std::uint64_t read_by_both() const { return std::min(read_[0], read_[1]); }

    Writing writing_;
    sim::Condition more_;         // There is more to write.
    std::uint64_t to_write_ = 0;  // Taken on by producers, one by one.
    std::uint64_t written_ = 0;   // So far.
    std::uint64_t read_[2] = {0, 0};
    bool topic_ready_ = false;
    sim::Simulation simulation_;  // Goes before all that its fibers use.
    std::unique_ptr<model::Cluster> cluster_;
    std::vector<sim::Address> bootstrap_;
    model::config::ClientSecurity of_admin_;
    model::config::ClientSecurity of_clients_;
};

}  // namespace assize::bench
