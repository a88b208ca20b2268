#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "checkers/core/event_of.h"
#include "checkers/core/run_config.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/partition_history.h"
#include "checkers/state/cluster/process_history.h"
#include "model/events.h"
#include "sim/cached_map.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Checks that a producer id, a committed offset or a transactional id expires only when it is due.
/// Caveats explain the effects of an expiry, so they would otherwise hide one that came too early.
///
/// The checker measures from the last use that the node itself has reported. After a load or a
/// truncation, that use may be gone, so the checker measures from the first use on any node. It
/// checks nothing once a wall clock is wrong.
/// Source: docs/internals/invariants.md#timeouts.
class EarlyExpiryChecker {
public:
    using Uses = EventOf<model::BatchAppended, model::ProducersExpired, model::OffsetCommitted,
                         model::GroupStateChanged, model::CommittedOffsetRemoved,
                         model::TransactionStateChanged>;
    using Resets =
        EventOf<model::LogCreated, model::LogLoaded, model::LogTruncated, model::LogRestarted,
                model::CoordinatorLoaded, model::TransactionCoordinatorLoaded>;
    using Settings = EventOf<sim::WallClockJumped, sim::WallDriftChanged, model::ConfigChanged>;

    /// Requires: The arguments outlive this object.
    EarlyExpiryChecker(const sim::Trace& trace, PartitionHistory& shadows,
                       const ProcessHistory& processes, Violations& violations)
        : trace_(trace), shadows_(shadows), processes_(processes), violations_(violations) {}

    /// The checker does nothing until this function is called.
    /// Requires: `setup` outlives this object.
    void set_config(const RunConfig& setup);

    void on_use(const Uses& event);
    void on_reset(const Resets& event);
    void on_setting(const Settings& event);

private:
    /// Identifies what is used, such as a producer id in a partition.
    using Key = std::pair<std::string, std::int64_t>;
    /// Times on the wall clock, in milliseconds.
    using Times = sim::CachedMap<Key, std::int64_t>;

    std::int64_t wall_ms(const sim::Event& event) const;
    void note(const sim::Event& event, const Key& key, std::int64_t used_ms);
    std::optional<std::int64_t> last_use(const sim::Event& event, const Key& key);
    void on_offsets(const Uses& event);
    void on_transaction(const sim::Event& event, const model::TransactionStateChanged& payload);
    void check(const sim::Event& event, ViolationAbout about, std::optional<std::int64_t> used_ms,
               sim::Duration NodeTimeouts::* timeout);

    const sim::Trace& trace_;
    PartitionHistory& shadows_;
    const ProcessHistory& processes_;
    Violations& violations_;
    const RunConfig* setup_ = nullptr;  // Null if nothing can be checked.
    Times first_;
    std::map<sim::ProcessId, Times> last_;
};

}  // namespace assize::checkers
