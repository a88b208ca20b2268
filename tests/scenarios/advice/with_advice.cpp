#include "tests/scenarios/advice/with_advice.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>
#include <stdexcept>
#include <string>
#include <string_view>

#include "model/metadata/features.h"

namespace assize::scenarios {

namespace {

using checkers::Advice;

/// Adds brokers to each partition of an assignment until it has that many replicas.
void set_replication_factor(TopicPlan& topic, std::int16_t factor) {
    topic.replication_factor = factor;
    for (std::vector<std::int32_t>& replicas : topic.assignment) {
        for (std::int32_t broker = 1; std::ssize(replicas) < factor; ++broker) {
            if (std::ranges::find(replicas, broker) == replicas.end()) replicas.push_back(broker);
        }
    }
}

/// Reads "[1, 3]".
std::vector<std::int32_t> brokers_in(const std::string& text) {
    std::vector<std::int32_t> brokers;
    std::istringstream words(text.substr(1));
    for (std::string word; words >> word;) brokers.push_back(std::stoi(word));
    return brokers;
}

/// The brokers create that topic, so an operator moves its partitions before the first fault.
void reassign_offsets_topic(Plan& plan, const Advice& advice) {
    constexpr int kPartitions = 50;
    for (int i = 0; i < kPartitions; ++i) {
        plan.faults.push_back({.action = fault::Reassign{fmt::format("__consumer_offsets-{}", i),
                                                         brokers_in(advice.proposed)},
                               .begins = AtTime{sim::Duration::seconds(1)}});
    }
}

void change_topic(TopicPlan& topic, const Advice& advice) {
    if (advice.key == "replication.factor") {
        set_replication_factor(topic, static_cast<std::int16_t>(std::stoi(advice.proposed)));
    } else if (advice.key == "replicas") {
        for (std::vector<std::int32_t>& replicas : topic.assignment) {
            if (std::ranges::is_permutation(replicas, brokers_in(advice.present)))
                replicas = brokers_in(advice.proposed);
        }
    } else {
        topic.config[advice.key] = advice.proposed;
    }
}

void change_consumer(ConsumerPlan& consumer, const Advice& advice) {
    // The plan says with these what its application does.
    if (advice.key == "commitSync()" || advice.key == "enable.auto.commit") {
        consumer.membership->commits = Commits::kAfter;
        consumer.membership->concurrent = false;
    } else {
        consumer.config[advice.key] = advice.proposed;
    }
}

/// Returns false if no pipeline has that group.
bool change_pipeline(Plan& plan, std::string_view group, const Advice& advice) {
    const auto found = std::ranges::find(plan.pipelines, group, &PipelinePlan::group);
    if (found == plan.pipelines.end()) return false;
    if (advice.key == "sendOffsetsToTransaction()") {
        found->offsets = PipelineOffsets::kInTransaction;
    } else {
        found->group_metadata = true;
    }
    return true;
}

/// Calls change(element) for the element of that name. Returns false if there is none.
template <class Elements, class Change>
bool change_named(Elements& elements, std::string_view name, Change change) {
    const auto found =
        std::ranges::find_if(elements, [&](const auto& each) { return each.name == name; });
    if (found == elements.end()) return false;
    change(*found);
    return true;
}

}  // namespace

Plan with_advice(Plan plan, const Advice& advice) {
    constexpr std::string_view kTopic = "topic ";
    constexpr std::string_view kPipeline = "pipeline ";
    const std::string_view where = advice.where;
    if (where == "brokers" || where == "controllers") {
        plan.cluster.settings[advice.key] = advice.proposed;
        return plan;
    }
    if (where == "topic __consumer_offsets" && advice.key == "replicas") {
        reassign_offsets_topic(plan, advice);
        return plan;
    }
    if (where == "cluster") {
        const auto level = static_cast<std::int16_t>(std::stoi(advice.proposed));
        plan.cluster.features[advice.key] = level;
        return plan;
    }
    const auto change = [&](auto function) {
        return [&advice, function](auto& each) { function(each, advice); };
    };
    const bool is_changed =
        where.starts_with(kTopic)
            ? change_named(plan.topics, where.substr(kTopic.size()), change(change_topic))
        : where.starts_with(kPipeline)
            ? change_pipeline(plan, where.substr(kPipeline.size()), advice)
            : change_named(plan.consumers, where, change(change_consumer)) ||
                  change_named(plan.producers, where, [&](ProducerPlan& producer) {
                      producer.config[advice.key] = advice.proposed;
                  });
    if (!is_changed) throw std::invalid_argument("the plan has no " + advice.where);
    return plan;
}

}  // namespace assize::scenarios
