#pragma once

#include <optional>
#include <set>
#include <string>

#include "model/config/broker_config.h"
#include "model/metadata/control_plane.h"
#include "model/wire/messages/create_topics.h"
#include "sim/sync/task_group.h"

namespace assize::model::broker {

struct BrokerServices;

/// Creates missing topics that clients request (`auto.create.topics.enable`), and the internal
/// topics of coordinators on first use.
/// Source: Kafka, AutoTopicCreationManager.
class TopicCreation {
public:
    /// Requires: `tasks` is destroyed before this object.
    TopicCreation(metadata::ControlPlane& controllers, const config::BrokerConfig& config,
                  sim::TaskGroup& tasks)
        : controllers_(controllers), config_(config), tasks_(tasks) {}

    /// Begins to create a topic, unless that is under way; it appears in the metadata later if
    /// successful. Returns the topic's error for a response to Metadata. In KRaft this sends a
    /// request to the controller, and does not wait. With ZooKeeper it waits until it has written
    /// the znodes itself. The topic is created with the rights of `client`, or of the broker.
    wire::ErrorCode create(sim::Fiber& fiber, BrokerServices& broker, const std::string& topic,
                           const std::optional<metadata::Requester>& client = std::nullopt);

private:
    void ask(sim::Fiber& fiber, const std::string& topic,
             const std::optional<metadata::Requester>& client);
    wire::CreateTopicsRequest::Topic describe(const std::string& topic) const;

    metadata::ControlPlane& controllers_;
    const config::BrokerConfig& config_;
    sim::TaskGroup& tasks_;
    std::set<std::string> under_way_;
};

}  // namespace assize::model::broker
