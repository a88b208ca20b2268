#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reports/trace/run_outline.h"
#include "sim/cached_map.h"
#include "sim/trace.h"

namespace assize::reports {

/// The name of an event field in the trace. Construct it from a member pointer, such as
/// `&model::BecameLeader::isr`, so that the compiler checks the name. Use a string only for a field
/// that many kinds of events share, such as "group".
struct FieldName {
    template <class Payload, class Member>
    consteval FieldName(Member Payload::* wanted) : text(sim::field_name(wanted)) {}
    constexpr FieldName(std::string_view name) : text(name) {}
    constexpr FieldName(const char* name) : text(name) {}

    std::string_view text;
};

/// The events of a run in untyped form. All reports use an EventLog as their input. The content is
/// the same whether it was recorded during the run or read from the trace file. For a long run, the
/// log contains only some events, plus an outline of the whole run (reports/outline/excerpt.h).
/// Memory: an event takes about 60 bytes, a field 16, and a subject 24. Each distinct string is
/// stored once.
class EventLog {
public:
    /// The id of an interned string.
    using Name = sim::Id<struct EventLogNameTag, std::uint32_t>;

    /// The value of a field.
    struct Value {
        enum class Type : std::uint8_t { kNothing, kNumber, kFlag, kText, kNumbers };
        Type type;
        /// Depending on `type`, this is the number, the flag, the text's Name, or the list's
        /// position.
        std::int64_t number;
    };
    struct Field {
        Name name;
        Value value;
    };
    struct Subject {
        Name kind;
        Name name;
        std::int64_t begin;
        std::int64_t end;

        bool touches(const Subject& other) const {
            return kind == other.kind && name == other.name && begin < other.end &&
                   other.begin < end;
        }
    };
    struct Event {
        sim::EventId id;
        sim::Instant at;
        Name kind;
        /// The process that emitted the event. It is std::nullopt for events of a host or the
        /// network.
        std::optional<Name> process;
        /// Distinguishes the restarts of the process. It is 0 if the event has no process.
        std::uint32_t incarnation;
        bool changed;
        std::optional<std::uint64_t> message;
    };

    /// The trace that the events were read from.
    struct Origin {
        std::filesystem::path file = {};
        /// A summary of the whole run. It is set only for a long run, whose log has only some
        /// events.
        std::shared_ptr<const RunOutline> outline = {};
        std::shared_ptr<const void> owner = {};  // Keeps a temporary trace file from being deleted.
    };
    /// See checkers::Verdict::time_zero.
    sim::Instant time_zero() const { return time_zero_; }
    const Origin& origin() const { return origin_; }
    /// Returns the outline of a long run, or null if the log contains all events of the run.
    const RunOutline* outline() const { return origin_.outline.get(); }
    /// Returns how many events of the run are missing from the log between two indexes.
    std::uint64_t missing_between(std::size_t first, std::size_t last) const;

    std::size_t size() const { return rows_.size(); }
    bool empty() const { return rows_.empty(); }
    const Event& operator[](std::size_t index) const { return rows_[index].event; }
    /// Returns the index of the event with this id. Ids increase, and usually have no gaps.
    std::optional<std::size_t> find(sim::EventId id) const;

    std::span<const Field> fields_of(std::size_t index) const;
    std::span<const Subject> subjects_of(std::size_t index) const;
    std::span<const std::uint64_t> causes_of(std::size_t index) const;

    std::string_view text(Name name) const { return texts_[name.value()]; }
    std::string_view kind_of(std::size_t index) const { return text(rows_[index].event.kind); }
    /// Returns true if the event is of one of these kinds.
    template <class... Events>
    bool is(std::size_t index) const {
        const std::uint64_t hash = hash_of_kind(index);
        return ((hash == kHashOf<Events>) || ...);
    }
    /// Returns the indexes of all events of a kind, in ascending order.
    std::span<const std::uint32_t> of_kind(std::string_view kind) const;
    /// Returns the name of the process that emitted the event, or an empty string.
    std::string_view process_of(std::size_t index) const;
    /// Returns the Name of an interned string, or std::nullopt if no event uses the string.
    std::optional<Name> name_of(std::string_view text) const;

    /// Returns the value of a field, or null if the event has no such field.
    const Value* value(std::size_t index, FieldName field) const;

    // These functions return the value of a field with a specific type. They return std::nullopt if
    // the event has no such field, or if the value has a different type.

    std::optional<std::int64_t> number(std::size_t index, FieldName field) const;
    std::optional<bool> flag(std::size_t index, FieldName field) const;
    std::optional<std::string_view> text(std::size_t index, FieldName field) const;
    std::optional<std::span<const std::int64_t>> numbers(std::size_t index, FieldName field) const;
    std::span<const std::int64_t> numbers_of(const Value& value) const;
    /// Formats a value, for example as "42", "true", "[1 2 3]" or "none". Text is unchanged.
    std::string to_text(const Value& value) const;

    // These functions build the log. Add an event first, and then its fields, subjects and causes.

    /// Replaces invalid UTF-8, as the trace file does.
    Name intern(std::string_view text);
    void add(const Event& event);
    void add_field(Name name, Value value) { fields_.push_back({name, value}); }
    void add_numbers(Name field, std::span<const std::int64_t> numbers);
    void add_subject(const Subject& subject) { subjects_.push_back(subject); }
    void add_cause(std::uint64_t cause) { causes_.push_back(cause); }
    /// Copies an event from another log, including its fields, subjects and causes.
    void add_copy(const EventLog& other, std::size_t index);
    void set_time_zero(sim::Instant at) { time_zero_ = at; }
    void set_origin(Origin origin) { origin_ = std::move(origin); }

private:
    template <class F>
    static constexpr std::uint64_t kHashOf = sim::event_detail::hash_of_name(F::kName);
    std::uint64_t hash_of_kind(std::size_t index) const;

    struct Kind {
        std::uint64_t hash = 0;  // See sim::EventKind::name_hash.
        std::vector<std::uint32_t> events = {};
    };
    struct Row {
        Event event;
        /// The indexes of the event's first field, first subject and first cause in the log's
        /// shared vectors. The event's entries end where the next event's entries start.
        std::uint32_t first_field;
        std::uint32_t first_subject;
        std::uint32_t first_cause;
    };
    const Value* field(std::size_t index, FieldName name, Value::Type type) const;
    template <class T>
    std::span<const T> part(const std::vector<T>& all, std::uint32_t Row::* first,
                            std::size_t index) const;

    Origin origin_;
    sim::Instant time_zero_ = sim::Instant::origin();
    std::vector<Row> rows_;
    std::vector<Field> fields_;
    std::vector<Subject> subjects_;
    std::vector<std::uint64_t> causes_;
    /// All lists of numbers. Each list is preceded by its length.
    std::vector<std::int64_t> numbers_;
    /// The interned strings. A map keeps its keys at stable addresses, which `texts_` needs.
    sim::CachedMap<std::string, std::uint32_t> names_;
    std::vector<std::string_view> texts_;  // The keys of `names_`, indexed by Name.
    sim::CachedMap<Name, Kind> kinds_;
    std::vector<std::uint64_t> hashes_of_kinds_;  // By the index of the event.
};

/// Adds an event of a running simulation to a log.
void add_event(EventLog& log, const sim::Event& event, const sim::Trace& trace);

/// Records the events of a run into a log.
class EventRecorder final : public sim::TraceSubscriber, sim::NonCopyable {
public:
    /// Subscribes to the trace. After more than `max_events` events, the log is empty and stays so.
    /// Requires: the trace and the log outlive this object.
    EventRecorder(sim::Trace& trace, EventLog& log, std::uint64_t max_events = UINT64_MAX);
    ~EventRecorder() override;

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event& run) override { return run.id.value() > max_events_; }

private:
    sim::Trace& trace_;
    EventLog& log_;
    const std::uint64_t max_events_;
};

}  // namespace assize::reports
