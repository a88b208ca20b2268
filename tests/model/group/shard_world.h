#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "model/coordinator/outcome.h"
#include "model/group/group_shard.h"
#include "model/metadata/image.h"
#include "model/wire/control_batch.h"
#include "sim/random.h"

namespace assize::model::group {

using namespace sim::literals;

/// The groups of successive coordinators, on a log that is written at once and committed up to an
/// offset that the test sets.
class ShardWorld {
public:
    /// `trace`: that of the coordinators.
    explicit ShardWorld(const config::BrokerConfig& config = {},
                        std::shared_ptr<GroupTrace> trace = std::make_shared<GroupTrace>())
        : config_(config), trace_(std::move(trace)) {
        load();
    }

    GroupShard& groups() { return *groups_; }
    const GroupShard& groups() const { return *groups_; }
    const metadata::TopicsImage& topics() const { return image_.topics; }
    coordinator::Now now() const {
        return {sim::MonotonicInstant::at(time_), 1'700'000'000'000 + time_ / 1_ms};
    }
    Offset end() const { return Offset(static_cast<std::int64_t>(log_.size())); }
    Offset committed = Offset(0);

    void create_topic(const std::string& name, std::size_t partitions) {
        metadata::TopicImage created{.name = name, .id = Uuid(1, ++last_topic_)};
        created.partitions.resize(partitions);
        image_.topics.add(std::move(created));
        groups_->on_metadata(image_);
    }
    /// Sets a dynamic key of all brokers.
    void set_broker_key(const std::string& key, const std::string& value) {
        image_.configs.edit()[{metadata::ConfigResourceType::kBroker, ""}][key] = value;
        groups_->on_metadata(image_);
    }

    /// Writes and applies the records of an operation. Returns its response.
    template <class Response>
    Response apply(coordinator::Outcome<Response> outcome) {
        if (outcome.records.empty()) return std::move(outcome.response);
        const Offset first = end();
        for (const coordinator::CoordinatorRecord& record : outcome.records) {
            log_.emplace_back(record);
            if (outcome.replay == coordinator::Replay::kNo) continue;
            groups_->replay(record, end() - RecordCount(1), committed);
        }
        if (outcome.on_appended) outcome.on_appended(outcome.records, first, now());
        if (outcome.then) apply(outcome.then({wire::ErrorCode::kNone, true}, now()));
        return std::move(outcome.response);
    }

    /// Writes and applies the marker of a transaction.
    void end_transaction(const wire::EndTransactionMarker& marker) {
        log_.emplace_back(marker);
        groups_->end_transaction(marker, end() - RecordCount(1), committed);
    }

    /// Advances the time, and handles each deadline when it expires.
    void pass(sim::Duration duration) {
        const sim::Duration end = time_ + duration;
        while (groups_->next_deadline() <= sim::MonotonicInstant::at(end)) {
            time_ = std::max(time_, groups_->next_deadline().since_origin());
            apply(groups_->expire_next(now()));
        }
        time_ = end;
    }

    /// Makes another broker the coordinator: it has the log up to `kept`.
    void move_coordinator(Offset kept) {
        groups_->on_unloaded();
        log_.resize(static_cast<std::size_t>(kept.value()));
        load();
    }
    /// Returns the state that another coordinator would load now.
    std::unique_ptr<GroupShard> loaded() const {
        return loaded_with(std::make_shared<GroupTrace>());
    }

private:
    std::unique_ptr<GroupShard> loaded_with(std::shared_ptr<GroupTrace> trace) const {
        auto groups =
            std::make_unique<GroupShard>(config_, sim::Random(last_life_), std::move(trace));
        groups->on_metadata(image_);
        Offset at(0);
        for (const auto& entry : log_) {
            if (const auto* record = std::get_if<coordinator::CoordinatorRecord>(&entry)) {
                groups->replay(*record, at, committed);
            } else {
                groups->end_transaction(std::get<wire::EndTransactionMarker>(entry), at, committed);
            }
            at = next(at);
        }
        groups->on_loaded(end(), now());
        return groups;
    }
    void load() {
        ++last_life_;
        trace_->set_epoch(LeaderEpoch(static_cast<std::int32_t>(last_life_)));
        groups_ = loaded_with(trace_);
    }

    const config::BrokerConfig config_;
    const std::shared_ptr<GroupTrace> trace_;
    std::vector<std::variant<coordinator::CoordinatorRecord, wire::EndTransactionMarker>> log_;
    metadata::MetadataImage image_;
    sim::Duration time_ = 0_s;
    std::uint64_t last_life_ = 0;
    std::uint64_t last_topic_ = 0;
    std::unique_ptr<GroupShard> groups_;
};

}  // namespace assize::model::group
