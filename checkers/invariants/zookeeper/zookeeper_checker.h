#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/router.h"
#include "checkers/invariants/zookeeper/control_checker.h"
#include "checkers/invariants/zookeeper/expiry_checker.h"
#include "checkers/invariants/zookeeper/kafka_znodes.h"
#include "checkers/invariants/zookeeper/linearizability.h"
#include "checkers/invariants/zookeeper/zab_checker.h"

namespace assize::checkers {

/// Combines the checkers for a cluster with ZooKeeper. Passes each transaction to these checkers as
/// soon as the first server has applied it, and checks that the other servers get the same tree.
///
/// After ZooKeeper has lost committed transactions, this class tracks only Kafka's metadata.
class ZooKeeperChecker {
public:
    /// Requires: The arguments outlive this object.
    ZooKeeperChecker(const RunConfig& setup, const sim::Trace& trace,
                     const ProcessHistory& processes, PartitionHistory& shadows,
                     CommittedPartitions& partitions, Violations& violations,
                     KafkaZnodes::Restate restate)
        : violations_(violations),
          zab_(processes, violations),
          clients_(violations),
          expiries_(setup, violations),
          znodes_(setup, shadows, partitions, violations, std::move(restate)),
          control_(trace, znodes_, violations) {}

    void add_to(Router& router);

    const ZabChecker& zab() const { return zab_; }
    const KafkaZnodes& znodes() const { return znodes_; }
    const ControlChecker& control() const { return control_; }

private:
    struct Digest {
        std::uint64_t value;
        sim::EventId said_at;
    };

    void on_server(const EventOf<model::ZnodeChanged, model::ZkSessionClosed,
                                 model::ZkTransactionApplied>& event);
    void on_client(const Linearizability::Events& event);
    void on_session(const ExpiryChecker::Events& event);
    void check_digest(const model::ZkTransactionApplied& event);

    Violations& violations_;
    ZabChecker zab_;
    Linearizability clients_;
    ExpiryChecker expiries_;
    KafkaZnodes znodes_;
    ControlChecker control_;
    std::int64_t last_zxid_ = 0;  // The last transaction that was passed to the checkers.
    std::int32_t setbacks_ = 0;
    std::map<std::int64_t, Digest> digests_;  // By zxid.
    // These fields collect the transaction that a server is applying for the first time.
    std::vector<ZnodeChange> changes_;
    std::optional<bool> has_expired_;
    std::optional<sim::EventId> changed_at_;
};

}  // namespace assize::checkers
