#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "model/config/broker_config.h"
#include "model/metadata/image.h"
#include "model/rpc/sampled_rate.h"
#include "model/rpc/server.h"
#include "sim/fiber.h"
#include "sim/wide_integer.h"

namespace assize::model::broker {

/// The cost of a request.
struct Charge {
    enum class Kind : std::uint8_t {
        kProduce,
        kFetch,               // Over the quota it is answered empty, and does not count.
        kStrictMutation,      // It is refused if earlier ones have exceeded the quota.
        kPermissiveMutation,  // Of an old version of a request, which is never refused.
    };
    Kind kind;
    std::int64_t amount;       // Bytes or partitions.
    std::int64_t batches = 0;  // Of a fetch.
};

/// Measures the clients of one node against their quotas: bytes by a sampled rate, mutations by a
/// token bucket. The quotas are read from the image for each request, so a change has an effect at
/// once. Throttle times are whole milliseconds.
///
/// Source: ClientQuotaManager, ControllerMutationQuotaManager;
/// docs/internals/rules.md#client-quotas. Departs: a client is measured only while it has a quota;
/// `request_percentage` and `connection_creation_rate` have no effect.
class ClientQuotaManager {
public:
    /// Requires: `config` outlives this object.
    explicit ClientQuotaManager(const config::BrokerConfig& config) : config_(config) {}

    /// Returns false if no request has to be charged.
    bool is_enabled(const metadata::MetadataImage& image) const {
        return !image.client_quotas->empty() || keeps_removed_quotas();
    }
    /// Counts a request, and returns the time for which its client has to wait. A fetch or a strict
    /// mutation must be refused if that is not zero.
    sim::Duration charge(sim::Fiber& fiber, const metadata::MetadataImage& image,
                         const rpc::RequestContext& request, const Charge& charge);
    /// Returns the bytes that the client can fetch at once if it has fetched nothing for a while.
    std::int32_t fetch_bytes_max(const metadata::MetadataImage& image,
                                 const rpc::RequestContext& request) const;

private:
    /// The name of a quota, a user and a client id. Either can be empty: then all share the sensor.
    using SensorId = std::tuple<std::string_view, std::string, std::string>;
    struct Quota {
        SensorId sensor;
        metadata::QuotaEntity entity;
        wire::Float64 value;
    };
    struct Sensor {
        Quota quota;  // At the last request.
        rpc::SampledRate bytes;
        sim::MonotonicInstant used_at;
        std::optional<sim::Wide> tokens = std::nullopt;  // In 10^-15 mutations. None: full.
    };

    bool keeps_removed_quotas() const;
    std::optional<Quota> find(const metadata::MetadataImage& image,
                              const rpc::RequestContext& request, std::string_view key) const;
    Sensor& sensor_of(const Quota& quota, rpc::SampledRate::Windows windows,
                      sim::MonotonicInstant now);
    static sim::Duration charge_bytes(Sensor& sensor, const Charge& charge,
                                      sim::MonotonicInstant now);
    static sim::Duration charge_tokens(Sensor& sensor, const Charge& charge,
                                       sim::MonotonicInstant now);

    const config::BrokerConfig& config_;
    std::map<SensorId, Sensor> sensors_;
    sim::MonotonicInstant purged_at_ = sim::MonotonicInstant::origin();
};

/// Returns the field of a response. A time that has passed is 0.
inline std::int32_t throttle_time_ms(sim::Duration time) {
    return static_cast<std::int32_t>(std::max<std::int64_t>(time.nanoseconds() / 1'000'000, 0));
}

}  // namespace assize::model::broker
