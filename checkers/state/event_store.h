#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/state/event_bytes.h"
#include "checkers/state/saved_events.h"
#include "sim/cached_map.h"
#include "sim/trace.h"

namespace assize::checkers {

inline constexpr sim::EventId kEndOfRun{std::numeric_limits<std::uint64_t>::max()};

/// Returns the bound for Where::before that still includes `event`.
inline sim::EventId just_after(sim::EventId event) {
    return sim::EventId(event.value() + 1);
}

/// The parts that all events have.
struct Stamp {
    sim::EventId id{0};
    sim::Instant at = sim::Instant::origin();
    std::string process = {};  // Empty for an event about a whole host or the network.
    /// The partition, such as "orders-0", or the connection that the event is about. May be empty.
    std::string subject = {};
    std::optional<sim::MessageId> message = std::nullopt;

    sim::EventId id_or_end() const { return id.value() == 0 ? kEndOfRun : id; }
};

/// An earlier event of the kind F. If a query finds none, the object is false and has the id 0.
template <class F>
struct Past : Stamp {
    std::optional<F> payload = std::nullopt;

    explicit operator bool() const { return payload.has_value(); }
    const F& operator*() const { return payload.value(); }
    const F* operator->() const { return &payload.value(); }
};

/// Selects events. An empty name selects any, and both bounds are exclusive.
struct Where {
    std::string_view process = {};
    std::string_view subject = {};
    sim::EventId after{0};
    sim::EventId before = kEndOfRun;

    bool has_names_of(const Stamp& event) const {
        return (process.empty() || process == event.process) &&
               (subject.empty() || subject == event.subject);
    }
};

/// Stamp::subject is the first subject of an event that has one of these kinds.
inline constexpr auto kKindsOfMainSubjects =
    std::to_array<std::string_view>({"records", "leader_epoch", "connection"});

/// The frequent events of which LiveHistory keeps some.
using KeptFrequentEvents =
    sim::EventList<model::BatchAppended, model::FollowerReadServed, model::HighWatermarkMoved,
                   model::MessageReceived, model::MessageSent, model::MetadataApplied,
                   model::ProducerBatchSent, model::SendInvoked, model::TxnMarkerAppended>;

template <class F, class... Events>
consteval bool is_among(sim::EventList<Events...>) {
    return std::ranges::count(std::array{std::is_same_v<F, Events>...}, true) > 0;
}

/// The events of a saved trace, whose fields have names but no types.
class SavedEvents {
public:
    virtual ~SavedEvents() = default;

    /// Returns the events in the order of the run.
    virtual std::vector<Stamp> of_kind(std::string_view kind) const = 0;
    /// Returns std::nullopt if the event lacks the field, or if the field has no value.
    virtual std::optional<saved_events::Field> field(sim::EventId event,
                                                     std::string_view name) const = 0;
};

/// Keeps events in a compact form, and searches them by their kind. The events of a kind are
/// unpacked when a query needs them, so a run without queries needs about 30 bytes for each.
///
/// A query takes a Where, and optionally a function that returns true for the Past<F> that it
/// wants. Results are valid until the next event is added.
class EventStore : sim::NonCopyable {
public:
    struct Any {
        bool operator()(const Stamp&) const { return true; }
    };

    template <class F, class Wanted = Any>
    const Past<F>& first(const Where& where = {}, Wanted is_wanted = {}) const {
        for (const Past<F>& each : between<F>(where)) {
            if (where.has_names_of(each) && is_wanted(each)) return each;
        }
        return none<F>();
    }

    template <class F, class Wanted = Any>
    const Past<F>& last(const Where& where = {}, Wanted is_wanted = {}) const {
        const std::span<const Past<F>> events = between<F>(where);
        for (std::size_t i = events.size(); i-- > 0;) {
            if (where.has_names_of(events[i]) && is_wanted(events[i])) return events[i];
        }
        return none<F>();
    }

    template <class F, class Wanted = Any>
    bool has(const Where& where = {}, Wanted is_wanted = {}) const {
        return first<F>(where, is_wanted).payload.has_value();
    }

    /// Returns the events in the order in which they happened.
    template <class F, class Wanted = Any>
    std::vector<Past<F>> all(const Where& where = {}, Wanted is_wanted = {}) const {
        std::vector<Past<F>> found;
        for (const Past<F>& each : between<F>(where)) {
            if (where.has_names_of(each) && is_wanted(each)) found.push_back(each);
        }
        return found;
    }

    template <class F>
    const Past<F>& with_id(sim::EventId id) const {
        return first<F>({.after = sim::EventId(id.value() - 1), .before = just_after(id)});
    }

    /// Passes the events of several kinds to one function for each kind, in the order of the run.
    template <class... Fs>
    void replay(const std::type_identity_t<std::function<void(const Past<Fs>&)>>&... visits) const {
        std::multimap<sim::EventId, std::function<void()>> steps;
        const auto add_steps = [&](auto events, const auto& visit) {
            for (const auto& each : events) steps.emplace(each.id, [&] { visit(each); });
        };
        (add_steps(between<Fs>({}), visits), ...);
        for (const auto& [id, step] : steps) step();
    }

protected:
    using Write = void (*)(const void* payload, std::string& bytes);

    /// A series of similar events, of which only the first and the last are kept.
    struct Range {
        const sim::EventKind* kind = nullptr;
        sim::EventId first{0};  // It is 0 if the next event starts the range.
        std::string last = {};
        std::int64_t mark = 0;  // A value by which the owner decides when the range ends.
    };

    /// Requires: The argument outlives this object.
    explicit EventStore(const sim::Trace& trace) : trace_(&trace) {}
    explicit EventStore(const SavedEvents& saved) : saved_(&saved) {}

    // These functions are only for a store that has a trace.
    const sim::Trace& trace() const { return *trace_; }
    void add(const sim::Event& event, Write write);
    Range& range_with(std::uint64_t key) { return ranges_[key]; }
    void add_to_range(Range& range, const sim::Event& event, Write write);
    void end_range(Range& range);
    void end_all_ranges();

private:
    struct Row {
        Stamp stamp;
        std::string_view payload;
    };

    template <class F>
    static const Past<F>& none() {
        static const Past<F> kNone;
        return kNone;
    }

    template <class F>
    std::span<const Past<F>> between(const Where& where) const {
        static_assert(is_among<F>(model::RareEvents()) || is_among<F>(sim::RareEvents()) ||
                          is_among<F>(KeptFrequentEvents()),
                      "the history does not keep this frequent event");
        std::shared_ptr<void>& known = unpacked(sim::kEventKind<F>);
        if (!known) known = std::make_shared<std::vector<Past<F>>>(unpack<F>());
        const auto& events = *static_cast<const std::vector<Past<F>>*>(known.get());
        const auto begin = std::ranges::upper_bound(events, where.after, {}, &Stamp::id);
        return {begin, std::ranges::lower_bound(begin, events.end(), where.before, {}, &Stamp::id)};
    }

    template <class F>
    std::vector<Past<F>> unpack() const {
        std::vector<Past<F>> events;
        const event_bytes::MembersOf<F> members;
        for (Row& row : rows_of(sim::kEventKind<F>)) {
            const auto field = [&](std::string_view name) {
                return saved_->field(row.stamp.id, name);
            };
            F payload = saved_ != nullptr ? saved_events::read_members<F>(members, field)
                                          : event_bytes::read_members<F>(members, row.payload);
            events.push_back({std::move(row.stamp), std::move(payload)});
        }
        return events;
    }

    void write_row(const sim::Event& event, Write write, std::string& bytes);
    std::vector<Row> rows_of(const sim::EventKind& kind) const;
    std::shared_ptr<void>& unpacked(const sim::EventKind& kind) const {
        return unpacked_[kind.name_hash];
    }

    const sim::Trace* trace_ = nullptr;  // Exactly one of these two is set.
    const SavedEvents* saved_ = nullptr;
    sim::CachedMap<std::uint64_t, std::string> rows_;  // By EventKind::name_hash.
    sim::CachedMap<std::uint64_t, Range> ranges_;
    std::string payload_;  // A buffer for write_row().
    /// A std::vector<Past<F>> for each kind that a query has used since the last event.
    mutable std::map<std::uint64_t, std::shared_ptr<void>> unpacked_;
};

}  // namespace assize::checkers
