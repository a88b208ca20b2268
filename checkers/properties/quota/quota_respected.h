#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/properties/property.h"
#include "model/facts.h"

namespace assize::checkers {

/// quota.respected: each node keeps its clients near their quotas, and lets them make progress.
/// The quota of a request is found in the committed records that the node has applied. With n
/// windows:
///
/// - A client without a quota is not throttled.
/// - A client waits at least until its bytes of the last n windows fit into n + 1, and at most
/// until
///   those of the last n + 1 fit into n - 1. So its rate over many windows is near its quota.
/// - A throttled connection is not served before its time has passed.
/// - A client that has made the mutations of 2n windows within n is throttled.
/// - Fetches are not refused again and again for a size that no waiting makes acceptable. Kafka
///   does not promise that for a single batch.
///
/// Nothing is checked after committed metadata was lost: nodes may then have different quotas.
class QuotaRespected final : public PropertyChecker {
public:
    using Events = EventOf<model::QuotaChanged, model::MetadataApplied, model::QuotaCharged>;

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;
    Answers answers() const override { return Answers::kAtOnce; }
    /// Returns true while a client is throttled: its time to catch up begins afterwards.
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
        const Record* record = nullptr;   // Null: the client has none.
        const Record* removal = nullptr;  // The last one of a quota that would apply.
        std::string clients = {};         // The entity with the names in place of defaults.
    };
    /// The amounts that a node has accepted from the clients that share a quota.
    struct Usage {
        std::vector<std::pair<sim::Duration, std::int64_t>> sums;  // Until each time, in order.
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

    std::vector<Record> records_;  // As decided. The committed ones are in the order of the log.
    bool is_metadata_lost_ = false;
    std::map<std::tuple<Node, std::string, std::string>, Usage> usage_;  // By key and clients.
    std::map<std::tuple<Node, sim::HostId, sim::Port>, Connection> connections_;
    /// For each client whose last fetches were too large for its quota, the first of them.
    std::map<std::tuple<Node, std::string, std::string>, sim::EventId> refusals_;
    sim::Instant throttled_until_ = sim::Instant::origin();
    Findings findings_{.property = Property::kQuotaRespected};
};

}  // namespace assize::checkers
