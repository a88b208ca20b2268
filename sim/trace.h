#pragma once

#include <array>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "sim/containers.h"
#include "sim/event_kind.h"
#include "sim/id.h"
#include "sim/non_copyable.h"
#include "sim/running_hash.h"
#include "sim/time.h"

namespace assize::sim {

/// An interned name that events refer to, such as that of a topic-partition.
using NameId = Id<struct NameIdTag, std::uint32_t>;

/// The subject of an event: a half-open interval of something named. The records [40, 42) of
/// orders-0 are `{"records", orders_0, 40, 42}`; a leader epoch is an interval of length one. Two
/// events touch if kind and name are equal and the intervals overlap.
struct Subject {
    std::string_view kind;  // A string literal: the set of kinds is fixed at compile time.
    NameId name;
    std::int64_t begin;
    std::int64_t end;

    bool touches(const Subject& other) const {
        return kind == other.kind && name == other.name && begin < other.end && other.begin < end;
    }
};

/// Whether an event changed any state. A fetch that returned no records did not.
enum class Changed : bool { kNo, kYes };

/// A list argument: an initializer list in braces, or any contiguous range.
template <class T>
class ListOf : public std::span<const T> {
public:
    ListOf() = default;
    ListOf(std::initializer_list<T> list) : std::span<const T>(list.begin(), list.size()) {}
    ListOf(std::span<const T> list) : std::span<const T>(list) {}
    ListOf(const std::vector<T>& list) : std::span<const T>(list) {}
};

/// Metadata that the emitter adds to an event.
struct About {
    Changed changed;
    ListOf<Subject> subjects = {};
    ListOf<EventId> causes = {};  // Besides the process's last event and the message's sending.
    std::optional<MessageId> message = std::nullopt;
};

/// The process incarnation that emits an event. None for events about a whole host or the network.
struct Emitter {
    ProcessId process;
    IncarnationId incarnation;
};

struct Event;
using EventVisitor = std::function<void(const Event&)>;

/// The differences between the events of a run: events of one kind, emitter and time, with
/// consecutive ids. Each event is like the one before it, except that its subjects and its counting
/// fields are one higher, and that it may have its own text in one listed field.
struct EventRun {
    static constexpr std::int64_t kMaxEvents = 8192;
    using Texts = std::span<const std::optional<std::string>>;

    std::span<const std::string_view> counting;  // Names of fields. One without a value stays so.
    std::string_view listed;                     // The name of a field, if there are `texts`.
    Texts texts;                                 // None, or one for each event.
    /// Calls `visit` for each single event of the run.
    void (*expand)(const Event& run, const EventVisitor& visit);
};

/// Adds one to the decimal number at the end of a text, which is 0 if there is none.
void count_up(std::string& text);

/// An event as subscribers see it. Valid only during the call.
struct Event {
    EventId id;
    Instant at;
    std::optional<Emitter> emitter;
    const About& about;
    const EventKind& kind;
    const void* payload;
    /// Above 1, and with `run`, only for a subscriber that takes it: this is the first of a run.
    std::int64_t count = 1;
    const EventRun* run = nullptr;

    EventId last_id() const { return EventId(id.value() + static_cast<std::uint64_t>(count) - 1); }

    /// Returns the event if it is an `F`, otherwise null.
    template <Payload F>
    const F* as() const {
        return &kind == &kEventKind<F> ? static_cast<const F*>(payload) : nullptr;
    }
};

/// Called for each event when it is emitted.
class TraceSubscriber {
public:
    virtual ~TraceSubscriber() = default;
    virtual void on_event(const Event& event) = 0;
    /// Returns true if on_event() can handle this run in one call. Otherwise it gets each event.
    virtual bool takes_run(const Event&) { return false; }
};

/// The run as a list of typed events. Each event is emitted once, by the function that changes the
/// state, just before the change.
///
/// The trace itself keeps only a 64-bit hash of the canonical bytes of all events and names;
/// subscribers see the events. Invariant: ids count up from 1 without a gap.
class Trace : NonCopyable {
public:
    template <Payload F>
    EventId emit(Instant at, std::optional<Emitter> emitter, const F& payload, const About& about) {
        last_ += 1;
        hash_.add(kEventKind<F>.name_hash);
        add_stamp(at, emitter, about);
        add_fields(payload, hash_);
        const EventId id(last_);
        if (!subscribers_.empty()) [[unlikely]] {
            publish(sim::Event{id, at, emitter, about, kEventKind<F>, &payload});
        }
        return id;
    }

    /// Adds a run of `count` events, of which `first` is the first. It is hashed once. `F` declares
    /// its counting fields, and may declare a listed one, which then has `texts` if there are any:
    ///
    ///     static constexpr auto kCounting = std::tuple(std::pair("send", &F::send), ...);
    ///     static constexpr auto kListed = std::pair("key", &F::key);
    ///
    /// Requires: `count` is 1 to EventRun::kMaxEvents; the first of `texts` is in `first`.
    template <Payload F>
    void emit_run(Instant at, std::optional<Emitter> emitter, const F& first, const About& about,
                  std::int64_t count, EventRun::Texts texts = {}) {
        if (count == 1) return void(emit(at, emitter, first, about));
        const auto counting =
            std::apply([](auto... field) { return std::array{std::string_view(field.first)...}; },
                       F::kCounting);
        EventRun run{counting, "", texts, expand<F>};
        if constexpr (requires { F::kListed; }) run.listed = F::kListed.first;
        hash_.add(kEventKind<F>.name_hash);
        add_stamp(at, emitter, about);
        add_fields(first, hash_);
        add_run({EventId(last_ + 1), at, emitter, about, kEventKind<F>, &first, count, &run});
    }

    /// Returns the number of events, which is also the id of the last one.
    std::uint64_t size() const { return last_; }
    /// Equal for equal traces, independent of machine, compiler and build.
    std::uint64_t hash() const { return hash_.value(); }

    NameId intern(std::string_view name);
    std::string_view name(NameId id) const { return names_[id.value()]; }

    /// Registers the next process; processes are numbered as in the simulation.
    void add_process(std::string_view name);
    std::string_view name(ProcessId id) const { return processes_[id.value()]; }

    /// Requires: the subscriber outlives the trace, or is removed.
    void subscribe(TraceSubscriber& subscriber) { subscribers_.push_back(&subscriber); }
    void unsubscribe(TraceSubscriber& subscriber);

private:
    void add_stamp(Instant at, const std::optional<Emitter>& emitter, const About& about);
    void publish(const sim::Event& event);
    void add_run(const sim::Event& run);
    template <Payload F>
    static void expand(const sim::Event& run, const EventVisitor& visit);

    std::uint64_t last_ = 0;
    RunningHash hash_;
    std::vector<std::string> names_;  // By NameId.
    struct NameSlot {
        std::uint32_t hash = 0;  // Zero: the slot is free.
        NameId id{0};
    };
    /// A hash table with linear probing. Its size is a power of two, and at least half is free.
    std::vector<NameSlot> ids_of_names_ = std::vector<NameSlot>(256);
    std::vector<std::string> processes_;  // By ProcessId.
    std::vector<TraceSubscriber*> subscribers_;
};

template <Payload F>
void Trace::expand(const sim::Event& run, const EventVisitor& visit) {
    F payload = *run.as<F>();
    std::vector<Subject> subjects(run.about.subjects.begin(), run.about.subjects.end());
    const About about{run.about.changed, subjects, run.about.causes, run.about.message};
    std::array<std::string, std::tuple_size_v<decltype(F::kCounting)>> texts;  // Of `event`.
    const auto step = []<class T>(T& field, std::string& text) {
        if constexpr (std::same_as<T, std::string_view>) {
            if (text.empty()) text = field;
            count_up(text);
            field = text;
        } else if constexpr (std::integral<T>) {
            field += 1;
        } else if (field) {
            *field += 1;
        }
    };
    for (std::size_t i = 0; i < static_cast<std::size_t>(run.count); ++i) {
        if constexpr (requires { F::kListed; }) {
            if (!run.run->texts.empty()) payload.*F::kListed.second = run.run->texts[i];
        }
        visit({EventId(run.id.value() + i), run.at, run.emitter, about, run.kind, &payload});
        for (Subject& each : subjects) each = {each.kind, each.name, each.begin + 1, each.end + 1};
        auto text = texts.begin();
        std::apply([&](auto... field) { (step(payload.*field.second, *text++), ...); },
                   F::kCounting);
    }
}

}  // namespace assize::sim
