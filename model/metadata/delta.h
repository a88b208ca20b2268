#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/metadata/image.h"
#include "model/metadata/record.h"
#include "model/types.h"
#include "sim/result.h"

namespace assize::model::metadata {

/// Changes by records of the metadata log, and the resulting image.
class MetadataDelta {
public:
    explicit MetadataDelta(MetadataImage before) : before_(before), image_(std::move(before)) {}

    /// Fails: a record that does not match the image, such as a partition of an unknown topic; then
    /// nothing changes. The cause is a bug of a controller or a corrupt log.
    sim::Result<void, ReplayError> apply(const MetadataRecord& record);
    /// Sets the position of the last applied record.
    void advance_to(LogPosition position) { image_.applied = position; }
    /// Replaces the image by one loaded from a snapshot, and records the differences.
    void replace_by(MetadataImage loaded);

    const MetadataImage& before() const { return before_; }
    const MetadataImage& image() const { return image_; }

    /// Returns partitions that were added or changed, except those of deleted topics.
    const std::map<Uuid, std::set<std::int32_t>>& changed_partitions() const { return partitions_; }
    /// Returns topics of before() that were deleted. A topic with the same name may exist again.
    const std::map<Uuid, std::string>& deleted_topics() const { return deleted_topics_; }
    /// Returns brokers that were registered, changed or unregistered.
    const std::set<BrokerId>& changed_brokers() const { return brokers_; }
    const std::set<ConfigResource>& changed_configs() const { return configs_; }
    bool producer_ids_changed() const {
        return image_.next_producer_id != before_.next_producer_id;
    }
    /// Returns true if only the offset changed.
    bool is_empty() const;

private:
    MetadataImage before_;
    MetadataImage image_;
    std::map<Uuid, std::set<std::int32_t>> partitions_;
    std::map<Uuid, std::string> deleted_topics_;
    std::set<BrokerId> brokers_;
    std::set<ConfigResource> configs_;
    bool features_changed_ = false;
    bool clients_changed_ = false;
};

/// The current state of a partition that a delta changed.
struct LocalPartition {
    TopicPartition partition;
    Uuid topic_id;
    const PartitionRegistration* registration;  // Refers to the delta's image.
    bool is_new;                                // This broker had no replica before.
};

/// Changes of a delta for the replicas on one broker.
struct LocalChanges {
    struct Removed {
        TopicPartition partition;
        Uuid topic_id;
    };
    std::vector<Removed> removed;         // The topic was deleted, or the replica was moved.
    std::vector<LocalPartition> leads;    // Changed partitions that this broker leads.
    std::vector<LocalPartition> follows;  // Changed partitions that this broker follows.
};

/// Ordered by topic id and partition; removals must be applied first.
LocalChanges local_changes(const MetadataDelta& delta, BrokerId broker);

wire::RegisterBrokerRecord to_record(const BrokerRegistration& broker);
/// Returns the record that sets a key of a resource, or removes it if there is no value.
wire::ConfigRecord to_record(const ConfigResource& resource, std::string key,
                             std::optional<std::string> value);
wire::RegisterControllerRecord to_record(const ControllerRegistration& controller);
wire::UserScramCredentialRecord to_record(const ScramCredentialKey& user,
                                          const security::ScramCredential& credential);
wire::AccessControlEntryRecord to_record(const security::StandardAcl& acl);
wire::PartitionRecord to_record(const Uuid& topic, std::int32_t index,
                                const PartitionRegistration& partition);

/// Returns the records that create this image from an empty one, for snapshots.
std::vector<MetadataRecord> to_records(const MetadataImage& image);

}  // namespace assize::model::metadata
