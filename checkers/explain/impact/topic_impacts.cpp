#include "checkers/explain/impact/topic_impacts.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "checkers/core/witness.h"

namespace assize::checkers {

std::vector<TopicImpact> topic_impacts(const state::Ledger& ledger,
                                       const std::vector<GroupDelivery::Part>& parts,
                                       const std::vector<Findings>& findings) {
    std::map<std::string_view, TopicImpact> topics;
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        const auto& sends = ledger.sends().of(producer);
        for (std::uint32_t number = 0; number < sends.size(); ++number) {
            if (!sends[number].invoked_at_all()) continue;
            const std::string& topic = ledger.word(sends[number].topic);
            if (ledger.record_index().is_lost({producer, number})) topics[topic].lost += 1;
            if (ledger.record_index().is_duplicated({producer, number}))
                topics[topic].repeated_in_log += 1;
        }
    }
    std::map<std::string, std::map<Property, std::int64_t>> violations;
    for (const Findings& each : findings) {
        each.for_each_violation([&](const Violation& violation) {
            // Its other violations are the losses, and the skips of groups.
            if (each.property == Property::kAtLeastOnce && violation.anomaly != Anomaly::kPollSkip)
                return;
            if (violation.scope.partition.empty()) return;
            violations[std::string(topic_of(violation.scope.partition))][each.property] +=
                violation.cases;
        });
    }
    for (auto& [name, cases] : violations) {
        TopicImpact& topic = topics[name];
        topic.lost = std::max(topic.lost, cases[Property::kAckedSurvives]);
        topic.skipped = std::max(cases[Property::kAtLeastOnce], cases[Property::kNoSkip]);
        topic.reordered = std::max(cases[Property::kOrderProducer], cases[Property::kOrderKey]) +
                          cases[Property::kOrderPartition] +
                          (topic.lost == 0 ? cases[Property::kOffsetStable] : 0);
    }
    for (const GroupDelivery::Part& part : parts) {
        TopicImpact& topic = topics[topic_of(part.partition)];
        topic.processed_twice += part.repeats.repeated;
        topic.skipped += part.skips.skipped;
    }
    std::vector<TopicImpact> harmed;
    for (auto& [name, topic] : topics) {
        topic.topic = name;
        const std::int64_t records = topic.lost + topic.repeated_in_log + topic.processed_twice +
                                     topic.reordered + topic.skipped;
        if (records > 0) harmed.push_back(std::move(topic));
    }
    return harmed;
}

}  // namespace assize::checkers
