#include "model/config/ranges.h"

#include <string_view>
#include <utility>

namespace assize::model::config {

namespace {

/// The keys whose range differs in Kafka 3.9, with that range in the notation of
/// KeyDefinition::allowed. Source: a comparison of KafkaConfig.configDef and LogConfig.configKeys
/// in 3.9.2 and 4.4.0. Departs: Kafka 3.9 also accepts num.replica.fetchers below 1, but cannot
/// replicate then.
constexpr std::pair<std::string_view, std::string_view> kRangesOf39[] = {
    {"controller.quorum.append.linger.ms", ""},
    {"controller.quorum.election.backoff.max.ms", ""},
    {"controller.quorum.election.timeout.ms", ""},
    {"controller.quorum.fetch.timeout.ms", ""},
    {"controller.quorum.request.timeout.ms", ""},
    {"controller.quorum.retry.backoff.ms", ""},
    {"group.coordinator.append.linger.ms", "0.."},
    {"group.coordinator.rebalance.protocols", "consumer|classic|share|unknown"},
    {"group.share.max.size", "10..1000"},
    {"group.share.record.lock.duration.ms", "1000..60000"},
    {"log.segment.bytes", "14.."},
    {"metadata.log.segment.bytes", "12.."},
    {"node.id", ""},
    {"remote.log.manager.copier.thread.pool.size", "1..|-1"},
    {"remote.log.manager.expiration.thread.pool.size", "1..|-1"},
    {"segment.bytes", "14.."},
};

}  // namespace

KeyDefinition in_release(Release release, KeyDefinition key) {
    if (release == Release::k4_4) return key;
    for (const auto& [name, allowed] : kRangesOf39) {
        if (name == key.name) key.allowed = allowed;
    }
    return key;
}

bool range_depends_on_release(Scope scope, std::string_view name) {
    const KeyDefinition* key = find_key(scope, name);
    return key && in_release(Release::k3_9, *key).allowed != key->allowed;
}

Settings with_common_ranges(Settings settings) {
    for (const auto& [name, allowed] : kRangesOf39) settings.erase(std::string(name));
    return settings;
}

}  // namespace assize::model::config
