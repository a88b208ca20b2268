#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/coordinator/outcome.h"
#include "model/coordinator/record.h"
#include "model/group/modern/consumer_groups.h"
#include "model/metadata/image.h"
#include "model/wire/messages/group_metadata_key.h"
#include "model/wire/messages/group_metadata_value.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::model::group {

/// A coordinator for groups of the new protocol, with its log, its clock and the topics of the
/// cluster. Each record is in the log at once.
class GroupWorld {
public:
    explicit GroupWorld(const ConsumerGroupSettings& settings = {})
        : settings_(settings), groups_(settings, sim::Random(1)) {}

    const ConsumerGroups& groups() const { return groups_; }
    const metadata::TopicsImage& topics() const { return image_.topics; }
    coordinator::Now now() const {
        return {.monotonic = sim::MonotonicInstant::at(since_start_),
                .wall_ms = 1'700'000'000'000 + since_start_ / sim::Duration::milliseconds(1)};
    }

    /// Creates a topic, or adds partitions to an existing one.
    void create_topic(const std::string& name, std::size_t partitions) {
        if (const auto* topic = image_.topics.find(name)) {
            image_.topics.edit(Uuid(topic->id)).partitions.resize(partitions);
        } else {
            metadata::TopicImage created{.name = name, .id = Uuid(1, ++last_topic_)};
            created.partitions.resize(partitions);
            image_.topics.add(std::move(created));
        }
        publish();
    }
    void delete_topic(const std::string& name) {
        image_.topics.remove(Uuid(image_.topics.find(name)->id));
        publish();
    }

    wire::ConsumerGroupHeartbeatResponse heartbeat(
        const wire::ConsumerGroupHeartbeatRequest& request) {
        const RequestOrigin origin{
            .client_id = "witness", .client_host = "/127.0.0.1", .version = 1};
        const auto* classic = classic_ ? &*classic_ : nullptr;
        auto outcome = groups_.heartbeat(request, origin, now(), classic);
        append(outcome.records);
        return std::move(outcome.response);
    }
    void erase(const std::string& group) { append(groups_.erase(group)); }

    // Members of the classic protocol.
    wire::JoinGroupResponse join(const wire::JoinGroupRequest& request, std::int16_t version = 9) {
        auto outcome = groups_.join(
            request, {.client_id = "old", .client_host = "/127.0.0.1", .version = version}, now());
        append(outcome.records);
        return std::move(outcome.response);
    }
    wire::SyncGroupResponse sync(const wire::SyncGroupRequest& request) {
        return groups_.sync(request, now());
    }
    wire::ErrorCode heartbeat(const wire::HeartbeatRequest& request) {
        return groups_.heartbeat(request, now()).error_code;
    }
    wire::LeaveGroupResponse leave(const wire::LeaveGroupRequest& request) {
        auto outcome = groups_.leave(request, now());
        append(outcome.records);
        return std::move(outcome.response);
    }
    /// Returns the group if it has the classic protocol.
    std::optional<wire::GroupMetadataValue>& classic() { return classic_; }

    /// Advances the time, and handles each deadline when it expires.
    void wait(sim::Duration duration) {
        const auto end = since_start_ + duration;
        while (groups_.next_deadline().since_origin() <= end) {
            since_start_ = std::max(since_start_, groups_.next_deadline().since_origin());
            append(groups_.expire_next(now()).records);
        }
        since_start_ = end;
    }

    /// Makes another broker the coordinator: it has only the log.
    void move_coordinator() {
        groups_ = loaded();
        groups_.on_loaded(now());
    }
    /// Returns the groups as another coordinator would load them.
    ConsumerGroups loaded() const {
        ConsumerGroups groups(settings_, sim::Random(2));
        groups.on_metadata(image_);
        for (const auto& record : log_) EXPECT_TRUE(groups.replay(record));
        return groups;
    }

private:
    void append(const std::vector<coordinator::CoordinatorRecord>& records) {
        for (const auto& record : records) {
            if (coordinator::type_of(record.key) == wire::GroupMetadataKey::kRecordId) {
                classic_.reset();
                if (!record.value) continue;
                classic_ = coordinator::decode_value<wire::GroupMetadataValue>(*record.value);
            } else {
                log_.push_back(record);
                EXPECT_TRUE(groups_.replay(record));
            }
        }
    }
    void publish() {
        image_.applied = LogPosition{.epoch = LeaderEpoch(1), .offset = Offset(++changes_)};
        groups_.on_metadata(image_);
    }

    ConsumerGroupSettings settings_;
    ConsumerGroups groups_;
    std::vector<coordinator::CoordinatorRecord> log_;
    std::optional<wire::GroupMetadataValue> classic_;
    metadata::MetadataImage image_;
    sim::Duration since_start_ = sim::Duration::zero();
    std::uint64_t last_topic_ = 0;
    std::int64_t changes_ = 0;
};

}  // namespace assize::model::group
