#include "model/metadata/acls.h"
#include "model/metadata/delta.h"

namespace assize::model::metadata {

namespace {

template <class Record, class Registration>
void set_endpoints_and_features(Record& record, const Registration& registration) {
    for (const Endpoint& endpoint : registration.endpoints) {
        record.end_points.push_back(
            {endpoint.name, endpoint.host, endpoint.port, endpoint.security_protocol});
    }
    for (const SupportedFeature& feature : registration.features) {
        record.features.push_back(
            {feature.name, feature.min_supported_version, feature.max_supported_version});
    }
}

}  // namespace

wire::RegisterBrokerRecord to_record(const BrokerRegistration& broker) {
    wire::RegisterBrokerRecord record;
    record.broker_id = broker.id.value();
    record.broker_epoch = broker.epoch.value();
    record.incarnation_id = broker.incarnation_id;
    set_endpoints_and_features(record, broker);
    record.rack = broker.rack;
    record.log_dirs = broker.directories;
    record.fenced = broker.fenced;
    record.in_controlled_shutdown = broker.in_controlled_shutdown;
    return record;
}

wire::ConfigRecord to_record(const ConfigResource& resource, std::string key,
                             std::optional<std::string> value) {
    return {.resource_type = static_cast<std::int8_t>(resource.type),
            .resource_name = resource.name,
            .name = std::move(key),
            .value = std::move(value)};
}

wire::RegisterControllerRecord to_record(const ControllerRegistration& controller) {
    wire::RegisterControllerRecord record{.controller_id = controller.id.value(),
                                          .incarnation_id = controller.incarnation_id};
    set_endpoints_and_features(record, controller);
    return record;
}

wire::UserScramCredentialRecord to_record(const ScramCredentialKey& user,
                                          const security::ScramCredential& credential) {
    return {.name = user.first,
            .mechanism = user.second,
            .salt = wire::Bytes::copy_of(credential.salt),
            .stored_key = wire::Bytes::copy_of(credential.stored_key),
            .server_key = wire::Bytes::copy_of(credential.server_key),
            .iterations = credential.iterations};
}

wire::PartitionRecord to_record(const Uuid& topic, std::int32_t index,
                                const PartitionRegistration& partition) {
    wire::PartitionRecord record;
    record.topic_id = topic;
    record.partition_id = index;
    record.replicas = to_wire(partition.replicas);
    record.directories = partition.directories;
    record.isr = to_wire(partition.isr);
    record.adding_replicas = to_wire(partition.adding);
    record.removing_replicas = to_wire(partition.removing);
    if (partition.leader) record.leader = partition.leader->value();
    record.leader_recovery_state = static_cast<std::int8_t>(partition.leader_recovery_state);
    record.leader_epoch = partition.leader_epoch.value();
    record.partition_epoch = partition.partition_epoch.value();
    if (!partition.elr.empty()) record.eligible_leader_replicas = to_wire(partition.elr);
    if (!partition.last_known_elr.empty()) {
        record.last_known_elr = to_wire(partition.last_known_elr);
    }
    return record;
}

namespace {

void add_topics(const MetadataImage& image, std::vector<MetadataRecord>& records) {
    for (const auto& [name, id] : image.topics.ids_by_name()) {
        records.push_back(wire::TopicRecord{.name = name, .topic_id = id});
        const TopicImage& topic = *image.topics.find(id);
        for (std::int32_t index = 0; index < std::ssize(topic.partitions); ++index) {
            records.push_back(to_record(id, index, *topic.partition(index)));
        }
    }
}

void add_configs(const MetadataImage& image, std::vector<MetadataRecord>& records) {
    for (const auto& [resource, settings] : *image.configs) {
        for (const auto& [key, value] : settings) {
            records.push_back(to_record(resource, key, value));
        }
    }
}

void add_clients(const MetadataImage& image, std::vector<MetadataRecord>& records) {
    for (const auto& [entity, values] : *image.client_quotas) {
        for (const auto& [key, value] : values) {
            wire::ClientQuotaRecord record;
            for (const auto& [type, name] : entity) record.entity.push_back({type, name});
            record.key = key;
            record.value = value;
            records.push_back(record);
        }
    }
    for (const auto& [user, credential] : *image.scram_users) {
        records.push_back(to_record(user, credential));
    }
}

}  // namespace

wire::AccessControlEntryRecord to_record(const security::StandardAcl& acl) {
    auto record = from_binding<wire::AccessControlEntryRecord>(acl.binding);
    record.id = acl.id;
    return record;
}

std::vector<MetadataRecord> to_records(const MetadataImage& image) {
    std::vector<MetadataRecord> records;
    for (const auto& [name, level] : *image.features) {
        records.push_back(wire::FeatureLevelRecord{.name = name, .feature_level = level});
    }
    for (const auto& [id, controller] : *image.controllers)
        records.push_back(to_record(controller));
    for (const auto& [id, broker] : *image.brokers) records.push_back(to_record(broker));
    add_topics(image, records);
    add_configs(image, records);
    add_clients(image, records);
    for (const auto& acl : image.acls->entries()) records.push_back(to_record(*acl));
    if (image.next_producer_id > 0) {
        records.push_back(
            wire::ProducerIdsRecord{.broker_id = -1, .next_producer_id = image.next_producer_id});
    }
    return records;
}

}  // namespace assize::model::metadata
