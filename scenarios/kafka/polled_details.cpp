#include "scenarios/kafka/polled_details.h"

#include "model/wire/messages/describe_configs.h"
#include "model/wire/messages/list_groups.h"
#include "model/wire/messages/list_offsets.h"
#include "model/wire/messages/list_transactions.h"
#include "model/wire/messages/offset_fetch.h"
#include "scenarios/run/monitor/descriptions.h"
#include "sim/host.h"
#include "sim/scope_exit.h"

namespace assize::scenarios::real {

/// One round of requests to a broker. After a failure, all responses are empty.
struct PolledDetails::Round {
    sim::Fiber& fiber;
    RealSocket& socket;
    const model::metadata::MetadataImage image;
    const model::BrokerId id;
    Report report;
    bool has_failed = false;

    template <class Request>
    auto ask(const Request& request, std::int16_t version) {
        auto response = has_failed ? std::nullopt : socket.call(fiber, request, version);
        has_failed = !response;
        return std::move(response).value_or(typename Request::Response());
    }

    void read_settings() {
        constexpr std::int8_t kTopic = 2, kSetOnTopic = 1;
        model::wire::DescribeConfigsRequest request;
        for (const auto& each : image.topics.ids_by_name())
            request.resources.push_back({kTopic, each.first, std::nullopt});
        for (const auto& result : ask(request, 4).results) {
            for (const auto& key : result.configs) {
                monitor::TopicStatus& topic = report.topics[result.resource_name];
                const std::string value = key.value.value_or("");
                if (key.config_source == kSetOnTopic) topic.settings[key.name] = value;
                if (key.name == "min.insync.replicas")
                    topic.min_insync_replicas = std::atoi(value.c_str());
            }
        }
    }

    void read_offsets(std::optional<model::Offset> Offsets::* kind) {
        constexpr std::int32_t kConsumer = -1, kAnyReplica = -2, kLatest = -1, kEarliest = -2;
        model::wire::ListOffsetsRequest request{kind == &Offsets::end ? kAnyReplica : kConsumer,
                                                kind == &Offsets::last_stable};
        for (const auto& [name, topic] : image.topics.ids_by_name()) {
            request.topics.push_back({name});
            for (std::int32_t i = 0; image.topics.find(topic)->partition(i); ++i)
                request.topics.back().partitions.push_back(
                    {.partition_index = i,
                     .timestamp = kind == &Offsets::start ? kEarliest : kLatest});
        }
        for (const auto& topic : ask(request, 5).topics) {
            for (const auto& each : topic.partitions) {
                if (each.offset >= 0)
                    report.offsets[{topic.name, each.partition_index}].*kind =
                        model::Offset(each.offset);
            }
        }
    }

    void read_groups() {
        namespace wire = model::wire;
        for (const auto& listed : ask(wire::ListGroupsRequest(), 5).groups) {
            monitor::GroupStatus group{listed.group_id,
                                       listed.group_type.empty() ? "classic" : listed.group_type,
                                       listed.group_state, id};
            if (group.protocol == "classic") {
                for (const auto& each : ask(wire::DescribeGroupsRequest{{group.name}}, 5).groups)
                    group.members = monitor::members_in(each, {});
            } else if (group.protocol == "consumer") {
                for (const auto& each :
                     ask(wire::ConsumerGroupDescribeRequest{{group.name}}, 0).groups)
                    group.members = monitor::members_in({}, each);
            }
            for (const auto& topic :
                 ask(wire::OffsetFetchRequest{group.name, std::nullopt}, 7).topics) {
                for (const auto& each : topic.partitions)
                    group.offsets.push_back(
                        {{topic.name, each.partition_index}, model::Offset(each.committed_offset)});
            }
            std::ranges::sort(group.offsets, {}, &monitor::GroupOffset::partition);
            report.groups.push_back(std::move(group));
        }
    }

    void read_transactions() {
        model::wire::DescribeTransactionsRequest request;
        for (const auto& each :
             ask(model::wire::ListTransactionsRequest{monitor::kUnfinishedStates}, 0)
                 .transaction_states)
            request.transactional_ids.push_back(each.transactional_id);
        if (request.transactional_ids.empty()) return;
        for (const auto& each : ask(request, 0).transaction_states)
            report.transactions.push_back(monitor::status_of(
                each, id, fiber.host().clock().wall(fiber.host().simulation().now())));
    }
};

void PolledDetails::poll(sim::Fiber& fiber, supervisor::EventLoop& loop, const RealAddress& address,
                         const model::NodeConfig& broker) {
    const sim::ScopeExit at_death([&] { reports_.erase(broker.id); });
    for (std::optional<RealSocket> socket;; fiber.sleep(sim::Duration::milliseconds(500))) {
        if (!view_.is_serving(broker.name())) continue;
        if (!socket) socket.emplace(loop, address);
        Round round{fiber, *socket, view_.image(), broker.id, {broker.name()}};
        round.read_settings();
        for (const auto kind :
             {&Offsets::start, &Offsets::last_stable, &Offsets::high_watermark, &Offsets::end})
            round.read_offsets(kind);
        round.read_transactions();
        round.read_groups();
        reports_.insert_or_assign(broker.id, std::move(round.report));
        if (round.has_failed) socket.reset();
    }
}

void PolledDetails::add_to(monitor::ClusterStatus& status) const {
    const auto offsets_at = [&](std::optional<model::BrokerId> broker,
                                const model::TopicPartition& partition) {
        const Report* report = broker ? sim::lookup(reports_, *broker) : nullptr;
        return report ? sim::value_or(report->offsets, partition, Offsets()) : Offsets();
    };
    for (const auto& [id, report] : reports_) {
        if (!view_.is_serving(report.broker)) continue;
        std::ranges::copy(report.groups, std::back_inserter(status.groups));
        std::ranges::copy(report.transactions, std::back_inserter(status.transactions));
        for (monitor::TopicStatus& topic : status.topics) {
            const monitor::TopicStatus* known = sim::lookup(report.topics, topic.name);
            if (!known) continue;
            topic.settings = known->settings;
            topic.min_insync_replicas = known->min_insync_replicas;
        }
    }
    std::ranges::sort(status.groups, {}, &monitor::GroupStatus::name);
    std::ranges::sort(status.transactions, {}, &monitor::TransactionStatus::transactional_id);
    for (monitor::TopicStatus& topic : status.topics) {
        for (monitor::PartitionStatus& each : topic.partitions) {
            const model::TopicPartition name{topic.name, each.index};
            for (std::size_t i = 0; i < each.replicas.size(); ++i)
                each.log_ends[i] = offsets_at(each.replicas[i], name).end;
            const Offsets leader = offsets_at(each.leader, name);
            if (!leader.start || !leader.high_watermark || !leader.last_stable) continue;
            each.log_start = leader.start;
            each.high_watermark = leader.high_watermark;
            each.last_stable_offset = leader.last_stable;
        }
    }
}

}  // namespace assize::scenarios::real
