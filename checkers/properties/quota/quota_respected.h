#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/property_table.h"
#include "checkers/properties/property.h"
#include "model/events.h"

namespace assize::checkers {

/// Checks quota.respected: each node must keep its clients near their quotas and must let them make
/// progress. The quota for a request comes from the committed metadata records that the node has
/// applied. In the following rules, n is the number of quota windows:
///
/// - A client without a quota is never throttled.
/// - A throttle time has a lower and an upper bound, which keep the client's average rate near its
///   quota. The lower bound is the time that the bytes of the last n windows need at the quota's
///   rate, minus n + 1 windows. The upper bound is the time that the bytes of the last n + 1
///   windows need, minus n - 1 windows.
/// - A throttled connection is not served until its throttle time has passed.
/// - A client is throttled if its mutations in n windows are more than twice its quota.
/// - A node must not repeatedly reject fetches that are too large to ever fit the quota. Kafka does
///   not guarantee this if the response contains only one batch.
///
/// Nothing is checked after committed metadata has been lost, because nodes can then have different
/// quotas.
class QuotaRespected final : public PropertyChecker {
public:
    using Events = EventOf<model::QuotaChanged, model::MetadataApplied, model::QuotaCharged>;

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;
    Decides decides() const override { return Decides::kAtOnce; }
    /// Returns true while a client is throttled, so that the run continues. The time that a client
    /// gets to catch up starts only after the throttling ends.
    bool is_pending(const RunState& run) const override { return run.now() < throttled_until_; }

private:
    struct Record {
        sim::EventId event;
        std::int32_t epoch;
        std::int64_t offset;
        std::string entity;
        std::string key;
        std::optional<std::int64_t> value;
        bool is_committed = false;
    };
    struct Quota {
        const Record* record = nullptr;  // Null if the client has no quota.
        /// The latest metadata record that removed a quota for this client, or null.
        const Record* removal = nullptr;
        /// Identifies the clients that share the quota. For example, a default quota for users
        /// applies to each user separately, so this field then names the actual user.
        std::string clients = {};
    };
    /// The amounts that a node has accepted from the clients that share a quota.
    struct Usage {
        /// The running total at each time, in chronological order.
        std::vector<std::pair<sim::Duration, std::int64_t>> sums;
        std::int64_t after(sim::Duration time) const;
    };
    struct Connection {
        sim::Duration muted_until = sim::Duration::zero();
        sim::EventId muted_at{0};
    };
    using Node = std::pair<sim::ProcessId, sim::IncarnationId>;

    void on_applied(const model::MetadataApplied& applied);
    Quota quota_of(const model::QuotaCharged& charge) const;
    void check_rate(const Events& event, const Node& node, const Quota& quota);
    void check_muting(const Events& event, const Node& node);
    void check_progress(const Events& event, const Node& node, const Record& quota);
    void report(const Events& event, std::string summary, std::string expected,
                std::string observed, std::vector<WitnessStep> witness,
                Anomaly anomaly = Anomaly::kBrokenQuota);

    /// The quota records, in the order in which the controllers created them. For committed
    /// records, this is also their order in the metadata log.
    std::vector<Record> records_;
    bool is_metadata_lost_ = false;
    /// Keyed by node, quota key and Quota::clients.
    std::map<std::tuple<Node, std::string, std::string>, Usage> usage_;
    std::map<std::tuple<Node, sim::HostId, sim::Port>, Connection> connections_;
    /// Tracks the clients whose fetches keep being rejected as too large for their quota. The value
    /// is the first rejected fetch of the current series.
    std::map<std::tuple<Node, std::string, std::string>, sim::EventId> rejections_;
    sim::Instant throttled_until_ = sim::Instant::origin();
    Findings findings_{.property = Property::kQuotaRespected};
};

}  // namespace assize::checkers
