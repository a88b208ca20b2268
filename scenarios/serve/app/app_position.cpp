#include "scenarios/serve/app/app_position.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace assize::scenarios::serve {

namespace {

bool is_read_by(const monitor::GroupStatus& group, const std::string& topic) {
    const auto concerns_topic = [&](const model::TopicPartition& each) {
        return each.topic == topic;
    };
    return std::ranges::any_of(group.offsets, concerns_topic, &monitor::GroupOffset::partition) ||
           std::ranges::any_of(group.members, [&](const monitor::MemberStatus& member) {
               return std::ranges::any_of(member.assignment, concerns_topic);
           });
}

bool is_wanted(const RealClients& clients, const std::string& topic) {
    return std::ranges::count(clients.world().plan().app->deliveries, topic, &DeliveryPlan::from) ||
           std::ranges::any_of(clients.recorder().consumers(), [&](const ObservedConsumer& each) {
               return std::ranges::count(each.setup().topics, topic) > 0;
           });
}

void add_partition(AppPosition& position, const RealClients& clients,
                   const std::vector<const monitor::GroupStatus*>& groups,
                   const model::TopicPartition& name, const monitor::PartitionStatus& partition) {
    const model::Offset end = partition.high_watermark.value_or(model::Offset(INT64_MAX));
    if (partition.log_start == end) return;
    // `enough` is the offset that a group must commit to be finished. This offset can be lower than
    // the end of the log, because clients do not commit past trailing transaction markers and
    // aborted records.
    model::Offset enough = end;
    bool is_fetched = false;
    bool has_begun = false;
    bool is_at_end = false;  // A consumer may have reached the end by skipping records.
    for (const ObservedConsumer& consumer : clients.recorder().consumers()) {
        const auto read = consumer.read_up_to(name, end);
        if (read) enough = is_fetched ? std::max(enough, *read) : *read;
        is_fetched = is_fetched || read;
        has_begun = has_begun || consumer.read_up_to(name, model::Offset(0));
        is_at_end = is_at_end || consumer.waits_at(name, end);
    }
    bool is_committed = true;
    for (const monitor::GroupStatus* group : groups) {
        const auto own = std::ranges::find(group->offsets, name, &monitor::GroupOffset::partition);
        if (own == group->offsets.end() || own->committed < enough) is_committed = false;
    }
    if (partition.high_watermark) position.offsets[name.topic] += end.value();
    if (!is_committed) position.has_committed = false;
    if (!is_committed) position.unfinished.insert(name.topic);
    if (!is_fetched && !is_at_end && (groups.empty() || !is_committed)) {
        position.has_fetched = false;
        position.lacks[has_begun ? "did not fetch all of" : "never fetched"].push_back(
            to_string(name));
    } else if (!is_committed) {
        position.lacks["did not commit all of"].push_back(to_string(name));
    }
}

}  // namespace

bool is_fed(const Plan& plan, const std::string& topic) {
    return std::ranges::any_of(plan.producers, [&](const ProducerPlan& each) {
        return (each.rule && each.rule->topic == topic) ||
               std::ranges::count(each.sends, topic, &SendPlan::topic) > 0;
    });
}

AppPosition position_of_app(const RealClients& clients, const monitor::ClusterStatus& status) {
    const Plan& plan = clients.world().plan();
    AppPosition position;
    for (const monitor::TopicStatus& topic : status.topics) {
        if (!is_checked_topic(topic.name)) continue;
        std::vector<const monitor::GroupStatus*> groups;
        for (const monitor::GroupStatus& group : status.groups) {
            if (is_read_by(group, topic.name) && names_of_members(plan, group.name).empty())
                groups.push_back(&group);
        }
        // One program may write the input of another one, which has not joined its group yet.
        const bool is_passed_on =
            std::ranges::count(plan.app->deliveries, topic.name, &DeliveryPlan::from) > 0 &&
            std::ranges::any_of(topic.partitions, [](const monitor::PartitionStatus& each) {
                return each.high_watermark > each.log_start;
            });
        const bool is_written = plan.app->load || is_fed(plan, topic.name) || is_passed_on;
        if (groups.empty() && !(is_wanted(clients, topic.name) && is_written)) continue;
        position.has_input = true;
        if (groups.empty() || !clients.recorder().activity().has_tried_commit())
            position.has_ungrouped_input = true;
        for (const monitor::PartitionStatus& partition : topic.partitions) {
            add_partition(position, clients, groups, {topic.name, partition.index}, partition);
        }
    }
    // An application that gets its input from the load may have nothing to fetch.
    const bool has_readers = std::ranges::any_of(
        status.groups, [](const monitor::GroupStatus& each) { return each.name != kConnectGroup; });
    const bool needs_input =
        (!plan.app->load && plan.app->copies > 0) || !plan.producers.empty() || has_readers ||
        std::ranges::any_of(plan.app->deliveries,
                            [](const auto& each) { return each.from.has_value(); });
    if (!position.has_input && needs_input) position.has_fetched = false;
    return position;
}

std::string lack_of_app(const RealClients& clients) {
    constexpr std::size_t kMaxNamed = 3;
    const Plan& plan = clients.world().plan();
    const ClusterObservation& cluster = clients.observation();
    AppPosition position = position_of_app(clients, cluster.status);
    std::vector<std::string> parts;
    for (auto& [what, partitions] : position.lacks) {
        const std::size_t more = partitions.size() - std::min(partitions.size(), kMaxNamed);
        partitions.resize(partitions.size() - more);
        parts.push_back(fmt::format("{} {}{}", what, fmt::join(partitions, ", "),
                                    more > 0 ? fmt::format(" and {} more", more) : ""));
    }
    if (!plan.producers.empty() && !position.has_input)
        parts.emplace_back("never fetched from a topic of the producers");
    if (!ends_when_caught_up(plan)) parts.emplace_back("did not exit");
    if (parts.empty()) parts.emplace_back("did not catch up");
    return fmt::format("the application stopped making progress: it {}", fmt::join(parts, "; it "));
}

}  // namespace assize::scenarios::serve
