#pragma once

#include "model/controller/zookeeper/kafka_controller.h"
#include "model/znodes/kafka_zk_client.h"
#include "sim/sync/condition.h"

namespace assize::model::broker {

class ControlRequests;
class ZkMetadataCache;

/// The parts that only a broker with ZooKeeper has, for its handlers: BrokerServices::zookeeper.
struct ZkServices {
    znodes::KafkaZkClient& client;
    zk_controller::KafkaController& controller;  // This broker's, active or not.
    sim::Condition& image_changed;               // Notified after each change of the cache.
    ControlRequests& control_requests;
    const ZkMetadataCache& cache;
};

}  // namespace assize::model::broker
