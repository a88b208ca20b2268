#include "model/broker/client_quota_manager.h"

#include <fmt/format.h>

#include <limits>
#include <utility>

#include "model/events/quota.h"
#include "model/planted_bug_list.h"
#include "sim/process.h"

namespace assize::model::broker {

namespace {

/// A rate in millionths per second, multiplied by nanoseconds, has this unit.
constexpr sim::Wide kQuotaUnit = 1'000'000'000'000'000;
constexpr std::int32_t kInt32Max = std::numeric_limits<std::int32_t>::max();
constexpr sim::Duration kSensorExpiry = sim::Duration::seconds(3600);
constexpr std::string_view kFetchQuota = "consumer_byte_rate";

/// The way in which an entity names the user or the client id of a request.
enum class Naming : std::uint8_t { kExact, kDefault, kAbsent };

sim::Duration throttle_time(sim::Wide nanoseconds) {
    const sim::Wide rounded = (nanoseconds + 500'000) / 1'000'000;
    return sim::Duration::milliseconds(
        static_cast<std::int64_t>(std::clamp<sim::Wide>(rounded, 0, kInt32Max)));
}

}  // namespace

std::optional<ClientQuotaManager::Quota> ClientQuotaManager::find(
    const metadata::MetadataImage& image, const rpc::RequestContext& request,
    std::string_view key) const {
    using enum Naming;
    const std::string& user = request.principal.name;
    const std::string client_id = request.header.client_id.value_or("");
    std::optional<Quota> removed;
    for (const Naming of_user : {kExact, kDefault, kAbsent}) {
        for (const Naming of_client : {kExact, kDefault, kAbsent}) {
            // Kafka finds no quota of a client id for a request without one.
            if (of_client != kAbsent && client_id.empty()) continue;
            metadata::QuotaEntity entity;
            const auto add = [&](const char* type, Naming naming, const std::string& name) {
                if (naming == kAbsent) return std::string();
                entity[type] = naming == kExact ? std::optional(name) : std::nullopt;
                return name;
            };
            SensorId sensor{key, add("user", of_user, user),
                            add("client-id", of_client, client_id)};
            if (keeps_removed_quotas() && sensors_.contains(sensor)) {
                removed = sensors_.at(sensor).quota;
            }
            const auto values = image.client_quotas->find(entity);
            if (values == image.client_quotas->end()) continue;
            const auto value = values->second.find(std::string(key));
            if (value == values->second.end()) continue;
            return Quota{std::move(sensor), std::move(entity), value->second};
        }
    }
    return removed;
}

ClientQuotaManager::Sensor& ClientQuotaManager::sensor_of(const Quota& quota,
                                                          rpc::SampledRate::Windows windows,
                                                          sim::MonotonicInstant now) {
    if (now - purged_at_ > kSensorExpiry) {
        purged_at_ = now;
        std::erase_if(sensors_, [&](const auto& each) {
            return now - each.second.used_at > kSensorExpiry + windows.size * windows.count;
        });
    }
    Sensor& sensor =
        sensors_.try_emplace(quota.sensor, Sensor{quota, rpc::SampledRate(windows), now})
            .first->second;
    sensor.quota = quota;
    return sensor;
}

sim::Duration ClientQuotaManager::charge_bytes(Sensor& sensor, const Charge& charge,
                                               sim::MonotonicInstant now) {
    sensor.bytes.record(now, charge.amount);
    auto [bytes, time] = sensor.bytes.measure(now);
    // A new client is measured as if it had been silent in the windows before.
    const auto [count, size] = sensor.bytes.windows();
    time += size * std::max<std::int64_t>(count - 1 - time / size, 0);
    const sim::Duration throttle = throttle_time(
        bytes * kQuotaUnit / wire::millionths(sensor.quota.value) - time.nanoseconds());
    if (charge.kind == Charge::Kind::kFetch && throttle > sim::Duration::zero()) {
        sensor.bytes.record(now, -charge.amount);
    }
    return throttle;
}

sim::Duration ClientQuotaManager::charge_tokens(Sensor& sensor, const Charge& charge,
                                                sim::MonotonicInstant now) {
    const sim::Wide rate = wire::millionths(sensor.quota.value);
    const auto [count, size] = sensor.bytes.windows();
    const sim::Wide burst = rate * (size * count).nanoseconds();
    const sim::Wide before = std::min(
        burst, sensor.tokens.value_or(burst) + rate * (now - sensor.used_at).nanoseconds());
    const sim::Wide after = before - charge.amount * kQuotaUnit;
    const bool is_strict = charge.kind == Charge::Kind::kStrictMutation;
    const sim::Duration throttle = throttle_time(-(is_strict ? before : after) / rate);
    sensor.tokens = is_strict && throttle > sim::Duration::zero() ? before : after;
    return throttle;
}

sim::Duration ClientQuotaManager::charge(sim::Fiber& fiber, const metadata::MetadataImage& image,
                                         const rpc::RequestContext& request, const Charge& charge) {
    using enum Charge::Kind;
    const bool is_bytes = charge.kind == kProduce || charge.kind == kFetch;
    const std::string_view key = !is_bytes               ? "controller_mutation_rate"
                                 : charge.kind == kFetch ? kFetchQuota
                                                         : "producer_byte_rate";
    const rpc::SampledRate::Windows windows{
        .count = is_bytes ? config_.quota_window_num : config_.controller_quota_window_num,
        .size = is_bytes ? config_.quota_window_size : config_.controller_quota_window_size};
    const sim::MonotonicInstant now = fiber.now();
    const std::optional<Quota> quota = find(image, request, key);
    sim::Duration throttle = sim::Duration::zero();
    if (quota) {
        Sensor& sensor = sensor_of(*quota, windows, now);
        throttle =
            is_bytes ? charge_bytes(sensor, charge, now) : charge_tokens(sensor, charge, now);
        sensor.used_at = now;
    }
    const bool waits = throttle > sim::Duration::zero();
    const std::string text =
        waits ? fmt::format("{} of {}", quota->value, metadata::to_string(quota->entity)) : "";
    const std::string client_id = request.header.client_id.value_or("");
    fiber.incarnation().emit(
        QuotaCharged{.metadata_end = image.end_offset().value(),
                     .clock = now.since_origin(),
                     .windows = windows.count,
                     .window = windows.size,
                     .peer = request.peer.host,
                     .peer_port = request.peer.port,
                     .user = request.principal.name,
                     .client_id = client_id,
                     .key = key,
                     .amount = charge.amount,
                     .batches = charge.batches,
                     .rejected = waits && (charge.kind == kFetch || charge.kind == kStrictMutation),
                     .throttle = throttle,
                     .quota = text,
                     .bound = waits ? wire::millionths(quota->value) / 1'000'000 : 0},
        {.changed = waits ? sim::Changed::kYes : sim::Changed::kNo});
    return throttle;
}

std::int32_t ClientQuotaManager::fetch_bytes_max(const metadata::MetadataImage& image,
                                                 const rpc::RequestContext& request) const {
    const std::optional<Quota> quota = find(image, request, kFetchQuota);
    if (!quota || config_.bug == PlantedBug::kFetchLargerThanQuota) return kInt32Max;
    const sim::Duration time = config_.quota_window_size * (config_.quota_window_num - 1);
    const sim::Wide bytes =
        sim::Wide{wire::millionths(quota->value)} * time.nanoseconds() / kQuotaUnit;
    return static_cast<std::int32_t>(std::min<sim::Wide>(bytes, kInt32Max));
}

bool ClientQuotaManager::keeps_removed_quotas() const {
    return config_.bug == PlantedBug::kRemovedQuotaStays && !sensors_.empty();
}

}  // namespace assize::model::broker
