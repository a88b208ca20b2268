#pragma once

#include <string>
#include <vector>

#include "model/broker/services.h"
#include "model/config/values.h"
#include "model/metadata/image.h"
#include "model/metadata/rejection.h"
#include "model/wire/messages/create_partitions.h"
#include "model/wire/messages/create_topics.h"
#include "sim/fiber.h"
#include "sim/random.h"

namespace assize::model::broker {

/// A topic whose znodes were written, or could be.
struct CreatedTopic {
    Uuid id;  // Zero if it was only validated.
    std::vector<metadata::BrokerIds> replicas;
    config::Settings settings;
};

enum class ValidateOnly : bool { kNo, kYes };

/// Changes topics and settings by writing their znodes, which any broker can do. The controller and
/// the brokers act on the change when their watches fire; no function waits for that. Writes are
/// not conditional, so the later one of two concurrent changes wins, as in Kafka.
/// Each function waits for ZooKeeper without a time limit, and fails with kUnknownServerError if
/// the session expires meanwhile: the change may have been made. Source: Kafka 3.9, AdminZkClient
/// and ZkAdminManager. Departs: added partitions are placed on the live brokers of the cache;
/// at most 10,000 partitions are created at once; a partition without replicas, or listed twice, is
/// refused.
class AdminZkClient {
public:
    /// Requires: the broker has ZooKeeper.
    AdminZkClient(sim::Fiber& fiber, BrokerServices& broker) : fiber_(fiber), broker_(broker) {}

    /// Writes /config/topics/<topic>, and then /brokers/topics/<topic>. Replicas in the request can
    /// be on brokers that do not exist.
    /// Fails: kTopicAlreadyExists, also during its deletion; kInvalidTopicException; like
    /// metadata::place_new_topic() and metadata::settings_of_new_topic().
    metadata::Decision<CreatedTopic> create_topic(const wire::CreateTopicsRequest::Topic& topic,
                                                  ValidateOnly validate_only);
    /// Rewrites /brokers/topics/<topic> with more partitions.
    /// Fails: kUnknownTopicOrPartition, kReassignmentInProgress; like
    /// metadata::place_more_partitions().
    metadata::Decision<void> add_partitions(const wire::CreatePartitionsRequest::Topic& wanted,
                                            ValidateOnly validate_only);
    /// Creates /admin/delete_topics/<topic>, unless it exists. Fails: kUnknownTopicOrPartition.
    metadata::Decision<void> mark_for_deletion(const std::string& topic);

    /// Returns the settings in the znode of a resource; none if that is missing.
    /// Requires, for both: the resource is a topic or a broker, and has a valid name.
    metadata::Decision<config::Settings> read_settings(const metadata::ConfigResource& resource);
    /// Writes the znode of a resource, and then a notification in /config/changes.
    /// Fails: kUnknownTopicOrPartition.
    metadata::Decision<void> write_settings(const metadata::ConfigResource& resource,
                                            const config::Settings& settings);

private:
    sim::Random random_for(const std::string& topic) const;
    metadata::Decision<bool> exists(std::string path);
    metadata::Decision<void> check_topic_exists(const std::string& topic);
    metadata::Decision<void> check_is_new(const std::string& topic);

    sim::Fiber& fiber_;
    BrokerServices& broker_;
};

}  // namespace assize::model::broker
