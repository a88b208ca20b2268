#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "checkers/core/run_config.h"
#include "checkers/invariants/guards/exchanges.h"
#include "checkers/invariants/violation.h"
#include "sim/cached_map.h"
#include "sim/network/events.h"

namespace assize::checkers {

/// Checks by their effects that the simulated clients ignore stale responses.
class ClientGuards {
public:
    using ConsumerEvents =
        EventOf<model::RecordsConsumed, model::ConsumerPositionSet, model::PartitionAssigned,
                model::MemberAssigned, model::GroupStateChanged>;
    using ProducerEvents =
        EventOf<model::MessageSent, model::MessageReceived, model::ProducerBatchSent,
                model::PartitionChanged, sim::ConnectionOpened>;

    ClientGuards(const Exchanges& exchanges, Violations& violations)
        : exchanges_(exchanges), violations_(violations) {}

    /// Producers are not checked once `setup` has real clients, which are added during the run. The
    /// events of a real producer show when its batches arrive, not when it chose their leader.
    /// Requires: `setup` outlives this object.
    void set_config(const RunConfig& setup) { setup_ = &setup; }
    void on_consumer(const ConsumerEvents& event);
    void on_producer(const ProducerEvents& event);

private:
    template <class Value>
    using ByName = sim::CachedMap<std::string, Value>;
    struct Position {
        std::optional<model::Offset> offset = std::nullopt;
        sim::EventId set_at{0};
    };
    struct Leaders {
        std::string topic_id;
        bool is_recreated = false;
        std::set<std::pair<std::int32_t, std::int32_t>> epochs = {};  // Leader and leader epoch.
    };
    struct Cache {
        std::uint32_t rebootstraps = 0;
        bool may_be_empty = false;  // Until the next Metadata response.
        /// The lowest leader epoch that explains the batches that the client has sent so far.
        ByName<std::pair<std::int32_t, sim::EventId>> epochs = {};
    };

    Position& check_move(const sim::Event& event, std::string_view partition,
                         std::optional<model::Offset> from, std::string_view api);
    void check_assignment(const model::PartitionAssigned& event);
    void check_leader(const model::ProducerBatchSent& event, Cache& cache);

    const Exchanges& exchanges_;
    Violations& violations_;
    const RunConfig* setup_ = nullptr;
    std::map<Life, ByName<Position>> positions_;
    /// The partitions that any coordinator has stored for a group, a member and a generation.
    std::map<std::tuple<std::string, std::string, std::int32_t>, std::set<std::string, std::less<>>>
        assignments_;
    std::set<std::string, std::less<>> modern_groups_;
    ByName<Leaders> leaders_;
    std::map<Life, Cache> caches_;
    std::set<sim::MessageId> metadata_with_errors_;
};

}  // namespace assize::checkers
