#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_config.h"
#include "checkers/invariants/log/retention_checker.h"
#include "model/facts.h"
#include "sim/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The limits of retention that each broker knows, and the errors of their wall clocks, from the
/// configuration of the run and from what was changed since then.
class RetentionSettings {
public:
    using Events = EventOf<sim::ProcessStarted, sim::WallClockJumped, sim::WallDriftChanged,
                           model::ConfigChanged, model::MetadataApplied, model::ConfigZnodeApplied>;

    /// Requires: both outlive this.
    RetentionSettings(const RunConfig& setup, const sim::Trace& trace)
        : setup_(setup), trace_(trace) {}

    void on_event(const Events& event);

    /// Returns the terms of a broker for a partition, "orders-0". If a limit was changed a moment
    /// ago, the older one counts, too, as long as it is lower. Returns nothing if the topic is not
    /// known.
    std::optional<RetentionTerms> terms(std::string_view partition, std::int32_t broker,
                                        sim::Instant at) const;

private:
    /// A dynamic setting, as decided at an offset of the metadata log, or at a zxid.
    struct Change {
        std::int64_t offset;
        std::int32_t epoch;  // Of the controller.
        std::string topic;   // Empty: a default of all topics.
        std::string key;
        std::optional<std::string> value;
    };
    /// The part of the metadata log that a broker has applied.
    struct Applied {
        std::int64_t end = 0;
        std::int64_t end_before = 0;  // Before the last step that changed a setting.
        sim::Instant changed_at = sim::Instant::origin();
    };
    struct Limits {
        std::optional<std::int64_t> ms;
        std::optional<std::int64_t> bytes;
        bool deletes;
    };
    /// The error of a wall clock: `ahead` at `since`, and growing.
    struct Clock {
        sim::Duration ahead = sim::Duration::zero();
        std::int64_t drift_ppb = 0;
        sim::Instant since = sim::Instant::origin();
        bool was_wrong = false;

        sim::Duration ahead_at(sim::Instant at) const;
    };

    void on(const model::ConfigChanged& fact);
    void on(const model::MetadataApplied& fact, sim::Instant at);
    bool has_settled(const Change& change, std::int32_t broker, sim::Instant at) const;
    void note_host(sim::HostId host, const sim::Event& event);
    void apply(const Change& change, std::string_view topic, Limits& limits) const;
    std::int64_t clock_ahead_ms(std::int32_t broker, sim::Instant at) const;

    const RunConfig& setup_;
    const sim::Trace& trace_;
    std::vector<Change> changes_;  // By offset.
    std::map<std::int32_t, Applied> applied_;
    /// With ZooKeeper, by broker and Change::topic: the times at which it first applied each zxid.
    std::map<std::pair<std::int32_t, std::string>, std::map<std::int64_t, sim::Instant>> znodes_;
    std::map<std::int32_t, sim::HostId> host_of_;  // By broker.
    std::map<sim::HostId, Clock> clocks_;          // By host.
};

}  // namespace assize::checkers
