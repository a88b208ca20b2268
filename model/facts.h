#pragma once

// Types of all facts that the model adds to the trace: plain data, no logic. Checkers use no other
// part of the model.

#include <tuple>
#include <utility>

#include "model/facts/app_process.h"
#include "model/facts/app_records.h"
#include "model/facts/broker.h"
#include "model/facts/client.h"
#include "model/facts/controller.h"
#include "model/facts/delay.h"
#include "model/facts/group.h"
#include "model/facts/group_client.h"
#include "model/facts/kraft.h"
#include "model/facts/log.h"
#include "model/facts/log_index.h"
#include "model/facts/log_producers.h"
#include "model/facts/metadata.h"
#include "model/facts/quota.h"
#include "model/facts/replication.h"
#include "model/facts/rpc.h"
#include "model/facts/security.h"
#include "model/facts/transaction.h"
#include "model/facts/transaction_client.h"
#include "model/facts/trial.h"
#include "model/facts/zab.h"
#include "model/facts/zk.h"
#include "model/facts/zookeeper.h"

namespace assize::model {

using AllFacts = decltype(std::tuple_cat(
    std::declval<TrialFacts>(), std::declval<ClientFacts>(), std::declval<GroupClientFacts>(),
    std::declval<GroupFacts>(), std::declval<TransactionFacts>(),
    std::declval<TransactionClientFacts>(), std::declval<RpcFacts>(), std::declval<BrokerFacts>(),
    std::declval<ReplicationFacts>(), std::declval<LogFacts>(), std::declval<LogProducerFacts>(),
    std::declval<LogIndexFacts>(), std::declval<ControllerFacts>(), std::declval<MetadataFacts>(),
    std::declval<KraftFacts>(), std::declval<ZabFacts>(), std::declval<ZooKeeperFacts>(),
    std::declval<ZkFacts>(), std::declval<QuotaFacts>(), std::declval<SecurityFacts>(),
    std::declval<DelayFacts>(), std::declval<AppProcessFacts>(), std::declval<AppRecordFacts>()));

}  // namespace assize::model
