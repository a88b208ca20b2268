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
#include "model/events.h"
#include "sim/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the retention limits that each broker knows, and the error of each broker's wall clock.
/// The values start from the run's configuration and follow all later changes.
class RetentionSettings {
public:
    using Events = EventOf<sim::ProcessStarted, sim::WallClockJumped, sim::WallDriftChanged,
                           model::ConfigChanged, model::MetadataApplied, model::ConfigZnodeApplied>;

    /// Requires: The arguments outlive this object.
    RetentionSettings(const RunConfig& setup, const sim::Trace& trace)
        : setup_(setup), trace_(trace) {}

    void on_event(const Events& event);

    /// Returns the limits that a broker applies to a partition, such as "orders-0". If a limit has
    /// just changed, the result has the lower of the old and the new value. Returns std::nullopt if
    /// the topic is unknown.
    std::optional<RetentionTerms> terms(std::string_view partition, std::int32_t broker,
                                        sim::Instant at) const;
    /// Returns the largest error that the wall clock of any node has had until `now`.
    std::int64_t largest_clock_error_ms(sim::Instant now) const;

private:
    /// A change of a dynamic setting. With KRaft, `offset` is the change's offset in the metadata
    /// log. With ZooKeeper, `offset` is the change's zxid.
    struct Change {
        std::int64_t offset;
        std::int32_t epoch;  // The controller's epoch.
        /// The topic's name, or an empty string if the setting is a default for all topics.
        std::string topic;
        std::string key;
        std::optional<std::string> value;
    };
    /// The part of the metadata log that a broker has applied.
    struct Applied {
        std::int64_t end = 0;
        /// The offset up to which the broker had applied the metadata log just before it applied
        /// its latest change of a setting.
        std::int64_t end_before = 0;
        sim::Instant changed_at = sim::Instant::origin();
    };
    struct Limits {
        std::optional<std::int64_t> ms;
        std::optional<std::int64_t> bytes;
        bool deletes;
    };
    /// The error of a wall clock. The error was `ahead` at the time `since`, and grows by the
    /// drift.
    struct Clock {
        sim::Duration ahead = sim::Duration::zero();
        std::int64_t drift_ppb = 0;
        sim::Instant since = sim::Instant::origin();
        bool was_wrong = false;

        sim::Duration ahead_at(sim::Instant at) const;
    };

    void on(const model::ConfigChanged& event);
    void on(const model::MetadataApplied& event, sim::Instant at);
    bool has_settled(const Change& change, std::int32_t broker, sim::Instant at) const;
    void note_host(sim::HostId host, const sim::Event& event);
    void apply(const Change& change, std::string_view topic, Limits& limits) const;
    std::int64_t clock_ahead_ms(std::int32_t broker, sim::Instant at) const;

    const RunConfig& setup_;
    const sim::Trace& trace_;
    std::vector<Change> changes_;  // By offset.
    std::map<std::int32_t, Applied> applied_;
    /// The time at which a broker first applied each zxid. The outer key is the pair of broker id
    /// and topic name (empty for the defaults). Used only with ZooKeeper.
    std::map<std::pair<std::int32_t, std::string>, std::map<std::int64_t, sim::Instant>> znodes_;
    std::map<std::int32_t, sim::HostId> host_of_;  // By broker.
    std::map<sim::HostId, Clock> clocks_;          // By host.
    std::int64_t largest_error_ms_ = 0;            // Until the last change of a clock.
};

}  // namespace assize::checkers
