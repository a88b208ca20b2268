#include "model/controller/cluster_control.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "model/controller/leadership_updates.h"

namespace assize::model::controller {

namespace {

constexpr std::int8_t kFlagSet = 1;
constexpr std::int8_t kFlagCleared = -1;

wire::BrokerRegistrationChangeRecord change_of(const BrokerRegistration& broker) {
    return {.broker_id = broker.id.value(), .broker_epoch = broker.epoch.value()};
}

template <class Record, class Request>
void copy_endpoints_and_features(Record& record, const Request& request) {
    for (const auto& each : request.listeners) {
        record.end_points.push_back({each.name, each.host, each.port, each.security_protocol});
    }
    for (const auto& each : request.features) {
        record.features.push_back(
            {each.name, each.min_supported_version, each.max_supported_version});
    }
}

Decision<void> check_directories(const MetadataImage& image,
                                 const wire::BrokerRegistrationRequest& request) {
    std::vector<Uuid> directories = request.log_dirs;
    if (directories.empty()) {
        return reject(ErrorCode::kInvalidRegistration, "No directories specified in request");
    }
    std::sort(directories.begin(), directories.end());
    if (std::adjacent_find(directories.begin(), directories.end()) != directories.end()) {
        return reject(ErrorCode::kInvalidRegistration, "Duplicate log directory in registration");
    }
    if (directories.front() <= metadata::kDirectoryMigrating) {
        return reject(ErrorCode::kInvalidRegistration, "Reserved log directory in registration");
    }
    for (const auto& [id, broker] : *image.brokers) {
        if (id.value() == request.broker_id) continue;
        for (const Uuid& directory : broker.directories) {
            if (!std::binary_search(directories.begin(), directories.end(), directory)) continue;
            return reject(ErrorCode::kInvalidRegistration,
                          fmt::format("Broker {} is already registered with directory {}",
                                      id.value(), to_string(directory)));
        }
    }
    return {};
}

Decision<void> check_features(const MetadataImage& image,
                              const wire::BrokerRegistrationRequest& request) {
    using Supported = wire::BrokerRegistrationRequest::Feature;
    const auto range_of = [&](const std::string& name) {
        if (const auto* listed = sim::find_by(request.features, name, &Supported::name))
            return *listed;
        Supported only_zero;
        only_zero.name = name;
        return only_zero;
    };
    for (const auto& [name, level] : *image.features) {
        const Supported supported = range_of(name);
        if (supported.min_supported_version <= level && level <= supported.max_supported_version) {
            continue;
        }
        return reject(ErrorCode::kUnsupportedVersion,
                      fmt::format("Unable to register because the broker does not support "
                                  "finalized version {} of {}. The broker wants a version between "
                                  "{} and {}, inclusive.",
                                  level, name, supported.min_supported_version,
                                  supported.max_supported_version));
    }
    return {};
}

wire::RegisterBrokerRecord record_of(const wire::BrokerRegistrationRequest& request) {
    wire::RegisterBrokerRecord record{.broker_id = request.broker_id,
                                      .incarnation_id = request.incarnation_id};
    copy_endpoints_and_features(record, request);
    record.rack = request.rack;
    record.log_dirs = request.log_dirs;
    return record;
}

}  // namespace
Decision<const BrokerRegistration*> check_broker_epoch(const MetadataImage& image,
                                                       std::int32_t broker, std::int64_t epoch) {
    const BrokerRegistration* registration = image.broker(BrokerId(broker));
    if (!registration || registration->epoch.value() != epoch) {
        return reject(ErrorCode::kStaleBrokerEpoch, "not the epoch of the broker's registration");
    }
    return registration;
}

Decision<ControllerResult<wire::BrokerRegistrationResponse>> register_broker(
    const ClusterView& view, const BrokerHeartbeats& heartbeats, sim::MonotonicInstant now,
    std::string_view cluster_id, Offset next_offset,
    const wire::BrokerRegistrationRequest& request) {
    if (request.cluster_id != cluster_id) {
        return reject(ErrorCode::kInconsistentClusterId,
                      fmt::format("Expected cluster ID {}, but got cluster ID {}", cluster_id,
                                  request.cluster_id));
    }
    if (request.broker_id < 0) {
        return reject(ErrorCode::kInvalidRegistration, "Broker ids are not negative");
    }
    const BrokerId id(request.broker_id);
    const BrokerRegistration* existing = view.image.broker(id);
    const bool same = existing && existing->incarnation_id == request.incarnation_id;
    if (existing && !same && heartbeats.has_valid_session(id, now)) {
        return reject(ErrorCode::kDuplicateBrokerRegistration,
                      fmt::format("Another broker is registered with that broker id. If the "
                                  "broker was recently restarted this should self-resolve once "
                                  "the heartbeat manager expires the broker's session."));
    }
    TRY(check_directories(view.image, request));
    TRY(check_features(view.image, request));

    ControllerResult<wire::BrokerRegistrationResponse> result;
    wire::RegisterBrokerRecord record = record_of(request);
    record.broker_epoch = same ? existing->epoch.value() : next_offset.value();
    record.fenced = same ? existing->fenced : true;
    record.in_controlled_shutdown = same && existing->in_controlled_shutdown;
    result.response.broker_epoch = record.broker_epoch;
    result.records.push_back(record);
    if (same) return result;

    // The broker is new or has restarted, so it cannot lead any partition now.
    const bool is_clean = existing && request.previous_broker_epoch == existing->epoch.value();
    if (view.elr_enabled() && !is_clean) {
        result.reason = "unclean_shutdown";
        add_updates_for_unclean_shutdown(view, id, result.records);
    } else {
        result.reason = "broker_restarted";
        add_updates_for_leaving(view, id, result.records);
    }
    return result;
}

Decision<ControllerResult<wire::UnregisterBrokerResponse>> unregister_broker(
    const ClusterView& view, const wire::UnregisterBrokerRequest& request) {
    const BrokerRegistration* broker = view.image.broker(BrokerId(request.broker_id));
    if (!broker) {
        return reject(ErrorCode::kBrokerIdNotRegistered,
                      fmt::format("Broker ID {} is not currently registered", request.broker_id));
    }
    ControllerResult<wire::UnregisterBrokerResponse> result;
    result.reason = "broker_unregistered";
    result.response.error_message.reset();
    add_updates_for_leaving(view, broker->id, result.records);
    result.records.push_back(wire::UnregisterBrokerRecord{.broker_id = broker->id.value(),
                                                          .broker_epoch = broker->epoch.value()});
    return result;
}

std::vector<MetadataRecord> fence_broker(const ClusterView& view, BrokerId broker) {
    std::vector<MetadataRecord> records;
    add_updates_for_leaving(view, broker, records);
    wire::BrokerRegistrationChangeRecord record = change_of(*view.image.broker(broker));
    record.fenced = kFlagSet;
    records.push_back(record);
    return records;
}

namespace {

// Adds the changes of partitions that follow from a broker's new state.
void add_state_change(const ClusterView& view, const BrokerRegistration& broker,
                      BrokerControlState next,
                      ControllerResult<wire::BrokerHeartbeatResponse>& result) {
    wire::BrokerRegistrationChangeRecord record = change_of(broker);
    switch (next) {
        case BrokerControlState::kFenced:
        case BrokerControlState::kShutdownNow:
            if (broker.fenced) return;
            result.reason = "broker_fenced";
            result.records = fence_broker(view, broker.id);
            return;
        case BrokerControlState::kUnfenced:
            if (!broker.fenced) return;
            result.reason = "broker_unfenced";
            record.fenced = kFlagCleared;
            result.records.push_back(record);
            add_updates_for_coming(view, broker.id, result.records);
            return;
        case BrokerControlState::kControlledShutdown:
            result.reason = "controlled_shutdown";
            if (!broker.in_controlled_shutdown) {
                record.in_controlled_shutdown = kFlagSet;
                result.records.push_back(record);
            }
            add_updates_for_leaving(view, broker.id, result.records);
            return;
    }
}

void add_failed_directories(const ClusterView& view, const BrokerRegistration& broker,
                            const std::vector<Uuid>& offline,
                            ControllerResult<wire::BrokerHeartbeatResponse>& result) {
    std::vector<Uuid> failed;
    std::vector<Uuid> online;
    for (const Uuid& directory : broker.directories) {
        const bool is_offline =
            std::find(offline.begin(), offline.end(), directory) != offline.end();
        (is_offline ? failed : online).push_back(directory);
    }
    if (failed.empty() || online.empty()) return;  // Without any directory, the broker stops.
    wire::BrokerRegistrationChangeRecord record = change_of(broker);
    record.log_dirs = std::move(online);
    result.records.push_back(record);
    result.reason = "directory_failed";
    add_updates_for_failed_directories(view, broker.id, failed, result.records);
}

}  // namespace

Decision<ControllerResult<wire::BrokerHeartbeatResponse>> process_heartbeat(
    const ClusterView& view, const BrokerHeartbeats& heartbeats,
    const wire::BrokerHeartbeatRequest& request) {
    if (!view.image.broker(BrokerId(request.broker_id))) {
        return reject(ErrorCode::kBrokerIdNotRegistered,
                      fmt::format("Broker ID {} is not registered", request.broker_id));
    }
    const auto broker =
        TRY(check_broker_epoch(view.image, request.broker_id, request.broker_epoch));

    const bool leads = (broker->in_controlled_shutdown || request.want_shut_down) &&
                       leads_partitions(view.image, broker->id);
    const BrokerControlState next = heartbeats.next_state(view.image, *broker, request, leads);
    ControllerResult<wire::BrokerHeartbeatResponse> result;
    if (next != heartbeats.state_of(*broker)) add_state_change(view, *broker, next, result);
    // A broker that leaves all ISRs anyway needs no update for its directories.
    if (result.records.empty()) {
        add_failed_directories(view, *broker, request.offline_log_dirs, result);
    }
    result.response.is_caught_up = request.current_metadata_offset >= broker->epoch.value();
    result.response.is_fenced = is_fenced(next);
    result.response.should_shut_down = next == BrokerControlState::kShutdownNow;
    return result;
}

ControllerResult<wire::ControllerRegistrationResponse> register_controller(
    const ClusterView& view, const wire::ControllerRegistrationRequest& request) {
    wire::RegisterControllerRecord record{.controller_id = request.controller_id,
                                          .incarnation_id = request.incarnation_id};
    copy_endpoints_and_features(record, request);
    ControllerResult<wire::ControllerRegistrationResponse> result;
    result.response.error_message.reset();
    const auto* known = sim::lookup(*view.image.controllers, BrokerId(request.controller_id));
    if (!known || known->incarnation_id != request.incarnation_id) {
        result.records.push_back(record);
    }
    return result;
}

namespace {

/// Returns the record that moves the broker's replica to another directory.
wire::PartitionChangeRecord moved(const PartitionRef& partition, BrokerId broker,
                                  const Uuid& directory) {
    wire::PartitionChangeRecord record{.partition_id = partition.index,
                                       .topic_id = partition.topic.id};
    const PartitionRegistration& known = partition.registration;
    record.directories = known.directories;
    for (std::size_t i = 0; i < known.replicas.size(); ++i) {
        if (known.replicas[i] == broker) (*record.directories)[i] = directory;
    }
    return record;
}

ErrorCode assign_directory(const ClusterView& view, const BrokerRegistration& broker,
                           const Uuid& directory, const Uuid& topic_id, std::int32_t index,
                           std::vector<MetadataRecord>& records) {
    const TopicImage* topic = view.image.topics.find(topic_id);
    if (!topic) return ErrorCode::kUnknownTopicId;
    const PartitionRegistration* partition = topic->partition(index);
    if (!partition) return ErrorCode::kUnknownTopicOrPartition;
    if (!metadata::contains(partition->replicas, broker.id)) return ErrorCode::kNotLeaderOrFollower;
    const PartitionRef ref{*topic, index, *partition};
    if (partition->directory_of(broker.id) != directory) {
        records.push_back(moved(ref, broker.id, directory));
    }
    // The directory may have failed before this request assigned the replica to it.
    if (!broker.has_online(directory)) {
        add_update_for_offline_replica(view, broker.id, ref, records);
    }
    return ErrorCode::kNone;
}

}  // namespace

Decision<ControllerResult<wire::AssignReplicasToDirsResponse>> assign_replicas_to_directories(
    const ClusterView& view, const wire::AssignReplicasToDirsRequest& request) {
    const auto broker =
        TRY(check_broker_epoch(view.image, request.broker_id, request.broker_epoch));
    ControllerResult<wire::AssignReplicasToDirsResponse> result;
    for (const auto& directory : request.directories) {
        auto& response = result.response.directories.emplace_back();
        response.id = directory.id;
        for (const auto& topic : directory.topics) {
            auto& of_topic = response.topics.emplace_back();
            of_topic.topic_id = topic.topic_id;
            for (const auto& partition : topic.partitions) {
                of_topic.partitions.push_back(
                    {.partition_index = partition.partition_index,
                     .error_code = assign_directory(view, *broker, directory.id, topic.topic_id,
                                                    partition.partition_index, result.records)});
            }
        }
    }
    return result;
}

}  // namespace assize::model::controller
