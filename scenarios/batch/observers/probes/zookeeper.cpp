#include "model/facts.h"
#include "scenarios/batch/observers/probes/rule.h"

namespace assize::scenarios::probes {

namespace {

constexpr Rule kZooKeeperRules[]{
    rule<model::ZabSyncBegan>(
        "zookeeper.sync-by-diff", "a ZooKeeper leader sent a follower the transactions it lacked",
        [](const auto& fact) {
            return fact.kind == model::ZabSyncKind::kDiff && fact.from_zxid < fact.last_zxid;
        }),
    rule<model::ZabTruncated>("zookeeper.sync-by-trunc",
                              "a ZooKeeper server removed transactions that its leader lacked"),
    rule<model::ZabSnapshotInstalled>("zookeeper.sync-by-snap",
                                      "a ZooKeeper server replaced its history with a snapshot",
                                      [](const auto& fact) { return fact.zxid > 0; }),
    rule<model::ZabStateChanged>(
        "zookeeper.quorum-lost", "a ZooKeeper leader gave up, because no majority followed it",
        [](const auto& fact) { return fact.reason == model::ZabReason::kQuorumLost; }),
    rule<model::ZkSessionExpired>("zookeeper.session-expired",
                                  "ZooKeeper's leader ended a session that was silent",
                                  [](const auto& fact) { return !fact.forced; }),
    rule<model::ZkSessionAttached>("zookeeper.session-resumed",
                                   "a client continued its session on a new connection",
                                   [](const auto& fact) { return fact.resumed; }),
    rule<model::ZnodeWriteAnswered>(
        "zookeeper.write-in-doubt", "a client lost its connection before the answer to a write",
        [](const auto& fact) { return fact.error == "CONNECTIONLOSS"; }),
    rule<model::ControllerElectionLost>(
        "zookeeper.controller-race-lost",
        "a broker tried to create /controller, but another one was first"),
    rule<model::ControlRequestHandled>(
        "zookeeper.stale-controller-epoch", "a broker refused a request of a replaced controller",
        [](const auto& fact) { return fact.error == "STALE_CONTROLLER_EPOCH"; }),
    rule<model::ControlRequestHandled>(
        "zookeeper.stale-broker-epoch",
        "a broker refused a request for its previous registration (KIP-380)",
        [](const auto& fact) { return fact.error == "STALE_BROKER_EPOCH"; }),
};

}  // namespace

std::span<const Rule> zookeeper_rules() {
    return kZooKeeperRules;
}

}  // namespace assize::scenarios::probes
