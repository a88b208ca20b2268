#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/witness.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The events of partitions and processes that can explain a loss.
class PartitionEvents {
public:
    using Events = EventOf<WorldFacts, model::BatchAppended, model::BecameLeader,
                           model::LogTruncated, model::LogRestarted, model::LogLoaded,
                           model::LogCreated, model::TopicDeleted, model::PartitionChanged>;

    /// A leader's append of a producer's batch at the offsets [begin, end).
    struct Append {
        std::int64_t begin;
        std::int64_t end;
        std::int32_t broker;
        std::int32_t leader_epoch;
        sim::EventId event;
    };
    /// The start of a leadership with the log end offset `log_end`.
    struct Lead {
        std::int32_t broker;
        std::int32_t leader_epoch;
        std::int64_t log_end;
        sim::EventId event;
    };
    enum class HowDropped : std::uint8_t { kTruncated, kNotRecovered, kRestarted };
    /// A truncation of a replica's log, which lost the records in [to, from).
    struct Drop {
        HowDropped how;
        std::int32_t broker;
        std::int64_t from;
        std::int64_t to;
        sim::EventId event;
    };
    /// A change of the ISR by the controller.
    struct IsrChange {
        std::vector<std::int32_t> before;
        std::vector<std::int32_t> now;
        bool elects;  // It also changes the leader.
        sim::EventId event;
    };
    /// The events of one partition, each list ordered by time.
    struct OfPartition {
        std::vector<Append> appends = {};
        std::vector<Lead> leads = {};
        std::vector<Drop> drops = {};
        std::vector<IsrChange> isr_changes = {};
        std::vector<Lead> elections = {};  // As the controller decided them; without `log_end`.
        std::map<std::int32_t, std::int64_t> log_ends = {};  // By broker.
        std::vector<std::int32_t> isr = {};
        bool was_deleted = false;  // The events are those of a later topic with the same name.

        /// Returns the latest append that covers the offset, of one broker or of any.
        const Append* append_of(std::int64_t offset, std::optional<std::int32_t> broker) const;
    };
    struct Death {
        std::string process;
        std::string how;  // "crash", "power loss"
        sim::EventId event;
    };

    /// Requires: `trace` outlives this object.
    explicit PartitionEvents(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event);
    const OfPartition& find(std::string_view partition) const;
    const std::vector<Death>& deaths() const { return deaths_; }

private:
    OfPartition* events_for(const sim::Event& event, std::string_view topic_id);
    void forget(const model::TopicDeleted& topic);
    void drop(OfPartition& of_partition, Drop dropped);

    const sim::Trace& trace_;
    std::map<std::string, OfPartition, std::less<>> by_partition_;  // By partition: "orders-0".
    std::set<std::string, std::less<>> deleted_topics_;             // By id.
    std::vector<Death> deaths_;
};

}  // namespace assize::checkers
