#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/state/cluster/replica_logs.h"
#include "model/events.h"
#include "sim/cached_map.h"
#include "sim/trace.h"

namespace assize::checkers {

inline std::vector<std::int32_t> numbers_of_brokers(const std::vector<model::BrokerId>& ids) {
    return sim::collect<std::int32_t>(ids, &model::BrokerId::value);
}

/// The events of a partition. As in a client, the partition is identified only by its name. The
/// lists are cleared when the topic is deleted. They are not cleared if a new topic replaces the
/// old topic without a deletion, which can happen after a loss of metadata. In that case, each new
/// empty log is recorded as a truncation (Drop) of the old records.
///
/// Each list is ordered by time.
struct PartitionEvents {
    /// A leader's append of a producer's batch at the offsets [begin, end).
    struct Append {
        model::Offset begin;
        model::Offset end;
        model::BrokerId broker;
        model::LeaderEpoch leader_epoch;
        sim::EventId event;
    };
    enum class HowDropped : std::uint8_t { kTruncated, kNotRecovered, kRestarted };
    /// A truncation of a replica's log. The log end offset moved down from `from` to the lower
    /// offset `to`, and the records between these offsets were lost.
    struct Drop {
        HowDropped how;
        model::BrokerId broker;
        model::Offset from;
        model::Offset to;
        sim::EventId event;
    };
    /// A change of the ISR by the controller.
    struct IsrChange {
        std::vector<model::BrokerId> before;
        std::vector<model::BrokerId> now;
        bool elects;  // True if the change also elects a leader.
        sim::EventId event;
    };
    /// A leader epoch for which the controller has named a leader. Clients can learn of the epoch
    /// even if that broker never takes over.
    struct NamedEpoch {
        model::LeaderEpoch epoch;
        sim::EventId event;
        bool is_unclean = false;
    };

    std::vector<Append> appends = {};
    std::vector<Leadership> leaderships = {};
    std::vector<Drop> drops = {};
    std::vector<IsrChange> isr_changes = {};
    std::vector<NamedEpoch> named_epochs = {};
    std::map<model::BrokerId, model::Offset> log_ends = {};
    bool was_deleted = false;  // True if an earlier topic with the same name was deleted.

    /// Returns the latest append that contains `offset`, or null. If `broker` is set, only the
    /// appends of this broker are searched.
    const Append* append_of(model::Offset offset, std::optional<model::BrokerId> broker) const;
    /// Returns the last time before `at` that the broker became the leader, or null.
    const Leadership* leadership_of(std::int32_t broker, sim::EventId at) const;
};

/// The history of all partitions of a run. This class determines which partition an event refers
/// to. The name is not enough, because a recreated topic has the same name but a new topic id and
/// new partitions.
///
/// This class records leaderships, appends, truncations and deletions. The replica logs in each
/// PartitionShadow are updated by the invariant checkers instead, because these checkers compare
/// the states before and after an event.
/// Memory: 32 bytes for each batch of a producer, until its topic is deleted.
class PartitionHistory : sim::NonCopyable {
public:
    using Events =
        EventOf<model::BatchAppended, model::BecameLeader, model::LogTruncated, model::LogRestarted,
                model::LogLoaded, model::LogCreated, model::TopicDeleted, model::PartitionChanged>;
    using Deletions = std::map<std::string, sim::EventId, std::less<>>;

    /// The trace must outlive this object.
    explicit PartitionHistory(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event);
    /// Like on_event(), but leaves the PartitionShadow alone, which needs all events of the nodes.
    void add_to_lists(const Events& event);

    // The next three functions add the partition if it is not known yet. If `topic_id` is "", they
    // use the latest topic with the partition's name.

    /// Returns the partition whose records or leader epoch the event refers to. Returns null if the
    /// event refers to no partition.
    PartitionShadow* find(const sim::Event& event, std::string_view topic_id);
    /// Like find(), but for an event in which a controller made a decision. Such an event is about
    /// metadata records and a leader epoch, so we take the partition from the leader epoch.
    PartitionShadow* find_decided(const sim::Event& event, std::string_view topic_id);
    /// Returns the partition with a label such as "orders-0", even if no event has mentioned it.
    PartitionShadow& find_by_label(const std::string& label, std::string_view topic_id) {
        return find_in(named(label), topic_id);
    }

    /// Returns the partition with this label and topic id, or null if it is not known.
    const PartitionShadow* known(std::string_view label, std::string_view topic_id) const;
    /// Returns all partitions that have had this label, oldest first.
    std::span<const std::unique_ptr<PartitionShadow>> with_label(std::string_view label) const;
    /// Returns the records that a broker now has in a partition. Returns an empty log if the
    /// broker's log is unknown.
    const EpochRuns& log_of(std::string_view label, model::BrokerId broker) const;
    /// Returns the records that the leader of an epoch has now.
    const EpochRuns& log_of_leader(std::string_view label, model::LeaderEpoch epoch) const;
    const PartitionEvents& events_of(std::string_view label) const;

    /// Returns the first deletion of the topic with that id, if any.
    std::optional<sim::EventId> deletion_of(std::string_view topic_id) const;
    /// Returns the last deletion of a topic with that name, if any.
    std::optional<sim::EventId> last_deletion_named(std::string_view topic) const;
    /// Returns all deletions of topics with that name, in order.
    const std::vector<sim::EventId>& deletions_named(std::string_view topic) const;
    /// Returns the last deletion of each topic name that was ever deleted.
    const Deletions& deleted_topics() const { return deletions_by_name_; }

    /// Calls visit(partition) for each partition whose name an event has mentioned.
    template <class Visit>
    void for_each(Visit visit) {
        for (const Named* each : by_name_) {
            if (!each) continue;
            for (const auto& partition : each->partitions) visit(*partition);
        }
    }

private:
    /// All partitions that have had the same name.
    struct Named {
        std::string_view label;                                    // The key in `by_label_`.
        std::vector<std::unique_ptr<PartitionShadow>> partitions;  // Oldest first.
        PartitionEvents events;
    };

    Named& named(const std::string& label);
    Named& named(sim::NameId name);
    PartitionShadow& find_in(Named& all, std::string_view topic_id);
    PartitionEvents* events_for(const sim::Event& event, std::string_view topic_id);
    void on(const model::BatchAppended& payload, const sim::Event& event);
    void on(const model::PartitionChanged& payload, sim::EventId event);
    void on(const model::TopicDeleted& payload, sim::EventId event);

    const sim::Trace& trace_;
    EpochRuns unknown_;  // The empty log that queries return if a log is unknown.
    std::size_t count_ = 0;
    /// The key is a string because a label may have no NameId. Creating a NameId here would change
    /// the hash of the trace.
    sim::CachedMap<std::string, Named> by_label_;
    /// Indexed by NameId. An entry is null until an event mentions the partition's name.
    std::vector<Named*> by_name_;
    Deletions deletions_by_id_;
    Deletions deletions_by_name_;
    std::map<std::string, std::vector<sim::EventId>> all_deletions_;
};

/// Calls `on(event, partition)` if the event's type is in `Events` and the event refers to a
/// partition. Returns true if the event's type is in `Events`.
template <class... Payloads, class Event, class On>
bool with_partition(PartitionHistory& history, const Event& event, On on) {
    const auto try_one = [&](const auto* payload) {
        if (!payload) return false;
        if (PartitionShadow* partition = history.find(event, payload->topic_id))
            on(*payload, *partition);
        return true;
    };
    return (try_one(event.template as<Payloads>()) || ...);
}

}  // namespace assize::checkers
