#include <algorithm>
#include <iterator>

#include "model/controller/zookeeper/events.h"
#include "model/controller/zookeeper/state_machines.h"
#include "model/znodes/paths.h"

namespace assize::model::zk_controller {

namespace {

void start_new_partitions(sim::Fiber& fiber, Term& term, const Partitions& partitions) {
    const Replicas replicas = term.context.replicas_of(partitions);
    move_partitions(term, partitions, PartitionState::kNew);
    move_replicas(fiber, term, replicas, ReplicaState::kNew);
    elect_leaders(fiber, term, partitions, Strategy::kOffline);
    move_replicas(fiber, term, replicas, ReplicaState::kOnline);
}

void start_new_topics(sim::Fiber& fiber, Term& term, const std::vector<std::string>& names) {
    if (!load_topics(fiber, term, names)) return;
    Partitions partitions;
    for (const std::string& name : names)
        std::ranges::move(term.context.partitions_of(name), std::back_inserter(partitions));
    term.reason = "create_topics";
    start_new_partitions(fiber, term, partitions);
}

// Only new partitions count. Changes of the id and of other partitions are found by the next
// controller.
void on_topic_modified(sim::Fiber& fiber, Term& term, const std::string& name) {
    const auto topic = term.context.topics.find(name);
    if (topic == term.context.topics.end()) return;
    const bool is_being_deleted = term.context.to_be_deleted.contains(name);
    if (topic->second.id.is_zero()) {
        if (!is_being_deleted) start_new_topics(fiber, term, {name});
        return;
    }
    const Reply reply = term.zookeeper.call(
        fiber, Request::get_data(znodes::topic_path(name), znodes::Watch::kYes));
    const auto written = znodes::decode_topic(reply.data);
    std::vector<ControlledPartition>& known = topic->second.partitions;
    if (!written || written->partitions.size() <= known.size()) return;
    if (is_being_deleted) {
        term.write_assignment(fiber, name);
        return;
    }
    Partitions added;
    while (known.size() < written->partitions.size()) {
        added.push_back({name, static_cast<std::int32_t>(known.size())});
        known.push_back({.assignment = written->partitions[known.size()]});
    }
    term.reason = "create_partitions";
    start_new_partitions(fiber, term, added);
}

}  // namespace

bool load_topics(sim::Fiber& fiber, Term& term, const std::vector<std::string>& names) {
    for (const std::string& name : names) {
        term.post_on(
            znodes::topic_path(name), zookeeper::EventType::kNodeDataChanged,
            [name](sim::Fiber& later, Term& active) { on_topic_modified(later, active, name); });
    }
    const std::vector<Reply> replies =
        term.read_children(fiber, znodes::kTopicsPath, names, znodes::Watch::kYes);
    std::vector<std::string> without_id;
    for (std::size_t at = 0; at < names.size(); ++at) {
        if (replies[at].error == znodes::Error::kNoNode) continue;
        if (!replies[at].ok()) return false;
        Topic& topic = term.context.topics[names[at]];
        const auto written = znodes::decode_topic(replies[at].data);
        if (!written || (written->id && term.context.topic_name(*written->id))) continue;
        if (!written->id) without_id.push_back(names[at]);
        topic.id = written->id ? *written->id : znodes::random_uuid(term.random);
        for (const ReplicaAssignment& assignment : written->partitions)
            topic.partitions.push_back({.assignment = assignment});
    }
    for (const std::string& name : without_id)
        if (!term.write_assignment(fiber, name)) term.context.topics.erase(name);
    return true;
}

void on_topic_change(sim::Fiber& fiber, Term& term) {
    auto names = term.watch_children(fiber, znodes::kTopicsPath);
    if (!names) return;
    const std::set<std::string> existing(names->begin(), names->end());
    // Brokers learn nothing of a topic whose znode an outsider deleted.
    std::vector<std::string> gone;
    for (const auto& [name, topic] : term.context.topics)
        if (!existing.contains(name)) gone.push_back(name);
    for (const std::string& name : gone) term.context.remove_topic(name);

    std::erase_if(*names,
                  [&](const std::string& name) { return term.context.topics.contains(name); });
    start_new_topics(fiber, term, *names);
}

}  // namespace assize::model::zk_controller
