// Kafka's consumer, as a client of a simulated application.

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "model/client/consumer/group/group_events.h"
#include "model/client/consumer/offset_commits.h"
#include "model/delay.h"
#include "model/events/client.h"
#include "model/events/group_client.h"
#include "model/wire/messages/consumer_group_heartbeat.h"
#include "model/wire/messages/heartbeat.h"
#include "model/wire/messages/join_group.h"
#include "model/wire/messages/offset_commit.h"
#include "scenarios/kafka/clients/client_jvm.h"
#include "sim/simulation.h"

namespace assize::scenarios::real {

namespace {

using model::CommitTrigger;
using model::client::Offsets;
using model::client::PartitionRecords;
using model::wire::ErrorCode;
using namespace std::string_view_literals;

model::wire::Record take_record(DriverMessage& polled) {
    model::wire::Record record{model::Offset(*polled.number()), 0, {}, {}, {}};
    if (const auto epoch = polled.number())
        record.leader_epoch.emplace(static_cast<std::int32_t>(*epoch));
    record.timestamp_ms = *polled.number();
    record.key = polled.bytes();
    record.value = polled.bytes();
    for (std::int64_t left = *polled.number(); left > 0; --left)
        record.headers.push_back({*polled.text(), polled.bytes()});
    return record;
}

class JavaConsumer final : public ConsumerClient {
public:
    JavaConsumer(sim::Fiber& fiber, std::shared_ptr<ClientJvm> jvm, const ConsumerRecipe& recipe,
                 const DriverMessage& creation)
        : jvm_(std::move(jvm)),
          config_(recipe.config),
          link_(fiber, jvm_->loop, jvm_->driver, std::bind_front(&JavaConsumer::on_message, this)) {
        jvm_->insist(fiber, link_, creation);
        jvm_->consumer = std::bind_front(&JavaConsumer::on_request, this);
    }
    ~JavaConsumer() override { jvm_->consumer = nullptr; }

    void assign(sim::Fiber& fiber, const std::vector<Partition>& partitions) override;
    void subscribe(sim::Fiber& fiber, const std::vector<std::string>& topics,
                   const std::optional<std::string>& pattern,
                   model::client::RebalanceListener& listener) override;
    std::vector<Partition> assignment() const override;
    void seek(sim::Fiber& fiber, const Partition& partition,
              const model::client::OffsetAndMetadata& offset) override {
        jvm_->insist(fiber, link_, DriverMessage("seek"sv, Offsets{{partition, offset}}));
        move(partition, offset.offset, model::PositionReason::kSeek);
    }
    std::optional<model::Offset> position(sim::Fiber&, const Partition& partition) override {
        const auto* found = sim::lookup(owned_, partition);
        return found && found->is_valid ? found->offset : std::nullopt;
    }
    std::string committed_metadata(sim::Fiber& fiber, const Partition& partition) override {
        for (;; fiber.sleep(config_.retry_backoff)) {
            if (auto found = link_.call(fiber, DriverMessage("committed"sv, to_string(partition))))
                return *found->text();
        }
    }
    Result<std::vector<PartitionRecords>> poll(sim::Fiber& fiber, sim::Duration timeout) override;
    Result<void> commit_sync(sim::Fiber& fiber, const Offsets& offsets) override;
    void commit_async(sim::Fiber& fiber, const Offsets& offsets) override {
        trigger_ = CommitTrigger::kAsync;
        std::ignore = link_.call(fiber, DriverMessage("commitAsync"sv, offsets));
    }
    model::client::GroupMetadata group_metadata(sim::Fiber& fiber) override {
        auto member = jvm_->insist(fiber, link_, DriverMessage("groupMetadata"sv));
        return {group_, static_cast<std::int32_t>(*member.number()), *member.text(),
                config_.group_instance_id};
    }
    void close(sim::Fiber& fiber) override {
        is_closing_ = true;
        std::ignore = link_.call(fiber, DriverMessage("close"sv));
        give_up(assignment(), true);
    }

private:
    struct Position {
        std::optional<model::Offset> offset = std::nullopt;
        bool is_valid = false;  // False while the consumer resets or validates the position.
    };
    using Committed = std::map<Partition, std::int64_t>;

    void on_message(sim::Fiber& fiber, const std::string& name, DriverMessage& message);
    void on_rebalance(sim::Fiber& fiber, const std::string& name, DriverMessage& message);
    void begin_rebalance(std::string_view reason);
    void give_up(const std::vector<Partition>& partitions, bool are_lost);
    void move(const Partition& partition, model::Offset to, model::PositionReason reason);
    OnResponse on_request(model::BrokerId, const RequestFrame& seen);
    /// Returns a function that ends the commit with the result for each partition.
    auto begin_commit(const Committed& offsets, std::int32_t generation);
    void emit(const auto& event) const {
        const auto group = model::client::group_subject(jvm_->incarnation, group_, generation_);
        jvm_->incarnation.emit(event, {.changed = sim::Changed::kYes, .subjects = {group}});
    }

    const std::shared_ptr<ClientJvm> jvm_;
    const model::config::ConsumerConfig& config_;
    const std::string group_ = config_.group_id.value_or("");
    model::client::RebalanceListener* listener_ = nullptr;
    std::map<Partition, Position> owned_;
    /// The positions that a background thread has set before the application got the partitions.
    std::map<Partition, std::pair<model::Offset, model::PositionReason>> early_moves_;
    std::int32_t generation_ = -1;  // As of the last rebalance callback, like `member_`.
    std::string member_;
    bool is_rebalancing_ = false;
    bool is_closing_ = false;
    /// Lets a response find out whether this consumer still exists.
    const std::shared_ptr<JavaConsumer*> self_ = std::make_shared<JavaConsumer*>(this);
    CommitTrigger trigger_ = CommitTrigger::kAuto;  // The kind of the last commit.
    std::int64_t commits_ = 0;
    DriverLink link_;
};

sim::Subject records_of(const sim::Incarnation& of, std::string_view partition, std::int64_t begin,
                        std::int64_t end) {
    return {"records", of.process().simulation().trace().intern(partition), begin, end};
}

void JavaConsumer::assign(sim::Fiber& fiber, const std::vector<Partition>& partitions) {
    DriverMessage request("assign"sv);
    for (const Partition& each : partitions)
        request.add(to_string(owned_.try_emplace(each).first->first));
    jvm_->insist(fiber, link_, request);
}

void JavaConsumer::subscribe(sim::Fiber& fiber, const std::vector<std::string>& topics,
                             const std::optional<std::string>& pattern,
                             model::client::RebalanceListener& listener) {
    listener_ = &listener;
    DriverMessage request("subscribe"sv);
    for (const std::string& each : topics) request.add(each);
    const bool is_classic = config_.group_protocol == model::config::GroupProtocol::kClassic;
    if (pattern)
        request = DriverMessage(
            is_classic ? "subscribeToPattern"sv : "subscribeToPatternOfBroker"sv, pattern);
    jvm_->insist(fiber, link_, request);
}

std::vector<model::TopicPartition> JavaConsumer::assignment() const {
    return sim::keys_of(owned_);
}

JavaConsumer::Result<std::vector<PartitionRecords>> JavaConsumer::poll(sim::Fiber& fiber,
                                                                       sim::Duration timeout) {
    auto polled =
        link_.call(fiber, DriverMessage("poll"sv, timeout / sim::Duration::milliseconds(1)));
    if (!polled) return sim::Failure(polled.error().error);
    std::vector<PartitionRecords> all;
    for (std::int64_t left = *polled->number(); left > 0; --left) {
        const Partition partition = *polled->partition();
        if (all.empty() || all.back().partition != partition) all.push_back({partition, {}});
        all.back().records.push_back(take_record(*polled));
    }
    std::map<Partition, model::Offset> positions;
    while (!polled->is_empty())
        positions.insert({*polled->partition(), model::Offset(*polled->number())});
    for (auto& [partition, position] : owned_) {
        const auto some = std::ranges::find(all, partition, &PartitionRecords::partition);
        const auto count = some == all.end() ? 0 : static_cast<std::int32_t>(some->records.size());
        position.is_valid = positions.contains(partition);
        if (!position.is_valid && count == 0) continue;
        const model::Offset after =
            position.is_valid ? positions.at(partition) : next(some->records.back().offset);
        const auto before = std::exchange(position.offset, after);
        // Without this log message, the checkers would blame Kafka for each reset of the position.
        if (!before)
            jvm_->give_up(
                "did not log its first position; Assize does not support this release of the "
                "clients");
        if (!before || before == after) continue;
        const std::string name = to_string(partition);
        jvm_->incarnation.emit(
            model::RecordsConsumed{name, count, *before, after},
            {.changed = sim::Changed::kYes,
             .subjects = {records_of(jvm_->incarnation, name, before->value(), after.value())}});
    }
    return all;
}

void JavaConsumer::move(const Partition& partition, model::Offset to,
                        model::PositionReason reason) {
    auto* found = sim::lookup(owned_, partition);
    if (!found) return void(early_moves_.insert_or_assign(partition, std::pair(to, reason)));
    jvm_->incarnation.emit(model::ConsumerPositionSet{to_string(partition),
                                                      std::exchange(found->offset, to), to, reason},
                           {.changed = sim::Changed::kYes});
}

// --- Rebalances.

void JavaConsumer::on_message(sim::Fiber& fiber, const std::string& name, DriverMessage& message) {
    using enum model::PositionReason;
    if (name == "!poll_timeout") {
        is_rebalancing_ = false;
        return begin_rebalance(model::kPollTimeoutReason);
    }
    if (name != "!moved") return on_rebalance(fiber, name, message);
    const Partition partition = *message.partition();
    const model::Offset to(*message.number());
    const std::string reason = *message.text();
    move(partition, to,
         reason == "reset"       ? kReset
         : reason == "committed" ? kCommitted
                                 : kTruncation);
}

void JavaConsumer::on_rebalance(sim::Fiber& fiber, const std::string& name,
                                DriverMessage& message) {
    const auto generation = static_cast<std::int32_t>(*message.number());
    const std::string member = *message.text();
    std::vector<Partition> partitions;
    while (!message.is_empty()) partitions.push_back(*message.partition());
    std::ranges::sort(partitions);
    begin_rebalance(name == "lost" ? "the member has lost its partitions"
                                   : "the group has another assignment for the member");
    if (name == "lost") {
        listener_->on_partitions_lost(fiber, partitions);
        return give_up(partitions, true);
    }
    if (name == "revoked") {
        delay_at(fiber, model::DelayPoint::kRebalanceCallback);
        listener_->on_partitions_revoked(fiber, partitions);
        return give_up(partitions, false);
    }
    generation_ = generation;
    member_ = member;
    is_rebalancing_ = false;
    for (const Partition& each : partitions) owned_[each] = {};
    emit(model::ConsumerRebalanceEnded{group_, member_, generation_,
                                       static_cast<std::int32_t>(owned_.size())});
    for (const Partition& each : partitions) {
        emit(model::PartitionAssigned{group_, to_string(each), member_, generation_});
        if (const auto early = early_moves_.extract(each))
            move(each, early.mapped().first, early.mapped().second);
    }
    delay_at(fiber, model::DelayPoint::kRebalanceCallback);
    listener_->on_partitions_assigned(fiber, partitions);
}

void JavaConsumer::begin_rebalance(std::string_view reason) {
    if (!is_closing_ && !std::exchange(is_rebalancing_, true))
        emit(model::ConsumerRebalanceBegan{group_, member_, generation_, reason});
}

void JavaConsumer::give_up(const std::vector<Partition>& partitions, bool are_lost) {
    for (const Partition& each : partitions) {
        if (owned_.erase(each) > 0)
            emit(model::PartitionRevoked{group_, to_string(each), member_, generation_, are_lost});
    }
}

// --- Commits. Departs: Each request counts as a commit, whereas the model counts each call.

auto JavaConsumer::begin_commit(const Committed& offsets, std::int32_t generation) {
    const std::int64_t number = ++commits_;
    const auto emit_about = [of = jvm_->incarnation](const auto& event) {
        of.emit(event,
                {.changed = sim::Changed::kYes,
                 .subjects = {records_of(of, event.partition, event.offset, event.offset + 1)}});
    };
    for (const auto& [partition, offset] : offsets)
        emit_about(model::OffsetCommitBegan{group_, to_string(partition), offset, number, trigger_,
                                            generation});
    return [=, group = group_](const std::map<Partition, ErrorCode>& errors, ErrorCode otherwise) {
        for (const auto& [partition, offset] : offsets) {
            const ErrorCode error = errors.contains(partition) ? errors.at(partition) : otherwise;
            emit_about(model::OffsetCommitEnded{group, to_string(partition), offset, number,
                                                model::client::commit_outcome_of(error),
                                                is_error(error) ? to_string(error) : ""sv});
        }
    };
}

JavaConsumer::Result<void> JavaConsumer::commit_sync(sim::Fiber& fiber, const Offsets& offsets) {
    trigger_ = CommitTrigger::kSync;
    const std::int64_t commits_before = commits_;
    const auto done = link_.call(fiber, DriverMessage("commitSync"sv, offsets));
    if (done) return {};
    if (commits_ == commits_before) {  // The consumer has given up without a request.
        Committed plain;
        for (const auto& [partition, each] : offsets) plain[partition] = each.offset.value();
        begin_commit(plain, generation_)({}, done.error().error.code);
    }
    return sim::Failure(done.error().error);
}

OnResponse JavaConsumer::on_request(model::BrokerId, const RequestFrame& seen) {
    namespace wire = model::wire;
    if (const auto join = seen.as<wire::JoinGroupRequest>())
        begin_rebalance(join->reason.value_or(""));
    if (const auto beat = seen.as<wire::ConsumerGroupHeartbeatRequest>();
        beat && beat->member_epoch == 0)
        begin_rebalance("the member joins its group");
    // The consumer commits before it sends JoinGroup, and that commit belongs to the rebalance.
    if (const auto beat = seen.as<wire::HeartbeatRequest>()) {
        return [self = std::weak_ptr(self_),
                generation = beat->generation_id](const ResponseFrame& frame) {
            const auto response = frame.as<wire::HeartbeatResponse>();
            const auto consumer = self.lock();
            if (response && response->error_code == ErrorCode::kRebalanceInProgress && consumer &&
                (*consumer)->generation_ == generation)
                (*consumer)->begin_rebalance("group is already rebalancing");
        };
    }
    const auto request = seen.as<wire::OffsetCommitRequest>();
    if (!request) return {};
    Committed offsets;
    for (const auto& topic : request->topics) {
        const std::string name = jvm_->topics.of(topic.name, topic.topic_id);
        for (const auto& each : topic.partitions)
            offsets[{name, each.partition_index}] = each.committed_offset;
    }
    return [jvm = jvm_, end = begin_commit(offsets, request->generation_id_or_member_epoch)](
               const ResponseFrame& frame) {
        std::map<Partition, ErrorCode> errors;
        const auto response = frame.as<wire::OffsetCommitResponse>();
        if (!response) return end(errors, ErrorCode::kRequestTimedOut);
        for (const auto& topic : response->topics) {
            const std::string name = jvm->topics.of(topic.name, topic.topic_id);
            for (const auto& each : topic.partitions)
                errors[{name, each.partition_index}] = each.error_code;
        }
        end(errors, ErrorCode::kRequestTimedOut);
    };
}

}  // namespace

std::unique_ptr<ConsumerClient> open_in_jvm(sim::Fiber& fiber, std::shared_ptr<ClientJvm> jvm,
                                            const ConsumerRecipe& recipe,
                                            const DriverMessage& creation) {
    return std::make_unique<JavaConsumer>(fiber, std::move(jvm), recipe, creation);
}

}  // namespace assize::scenarios::real
