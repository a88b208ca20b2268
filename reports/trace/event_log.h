#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reports/trace/run_outline.h"
#include "sim/trace.h"

namespace assize::reports {

/// The name of a field in the trace. It is made from a member, `&model::BecameLeader::isr`, so that
/// the compiler checks it. A text names a field that many kinds of events have, such as "group".
struct FieldName {
    template <class Fact, class Member>
    consteval FieldName(Member Fact::*wanted) : text(sim::field_name(wanted)) {}
    constexpr FieldName(std::string_view name) : text(name) {}
    constexpr FieldName(const char* name) : text(name) {}

    std::string_view text;
};

/// The facts of a run without their types: the input of all reports. It is the same whether it was
/// recorded during the run or read from the trace file. Of a long run it has only some, and an
/// outline of all (reports/outline/excerpt.h).
/// Memory: some 60 bytes a fact, 16 a field and 24 a subject; texts are kept once.
class EventLog {
public:
    /// A text that is stored once.
    using Name = sim::Id<struct EventLogNameTag, std::uint32_t>;

    /// The value of a field.
    struct Value {
        enum class Type : std::uint8_t { kNothing, kNumber, kFlag, kText, kNumbers };
        Type type;
        std::int64_t number;  // Or the flag, the Name of the text, or the place of the numbers.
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
        std::optional<Name> process;  // None for events of a host or the network.
        std::uint32_t incarnation;    // 0 if there is no process.
        bool changed;
        std::optional<std::uint64_t> message;
    };

    /// The trace that the events were read from.
    struct Origin {
        std::filesystem::path file = {};
        std::shared_ptr<const RunOutline> outline = {};  // Null unless the run is long.
        std::shared_ptr<const void> owner = {};          // Keeps a temporary file.
    };
    const Origin& origin() const { return origin_; }
    /// Returns null if the log has all events of its run.
    const RunOutline* outline() const { return origin_.outline.get(); }
    /// Returns the number of events of the run between two places that the log does not have.
    std::uint64_t missing_between(std::size_t first, std::size_t last) const;

    std::size_t size() const { return rows_.size(); }
    bool empty() const { return rows_.empty(); }
    const Event& operator[](std::size_t index) const { return rows_[index].event; }
    /// Returns the place of the event with that id. Ids increase, mostly without a gap.
    std::optional<std::size_t> find(sim::EventId id) const;

    std::span<const Field> fields_of(std::size_t index) const;
    std::span<const Subject> subjects_of(std::size_t index) const;
    std::span<const std::uint64_t> causes_of(std::size_t index) const;

    std::string_view text(Name name) const { return *texts_[name.value()]; }
    std::string_view kind_of(std::size_t index) const { return text(rows_[index].event.kind); }
    /// Returns true if the event is of one of these kinds.
    template <class... Facts>
    bool is(std::size_t index) const {
        return ((kind_of(index) == Facts::kName) || ...);
    }
    /// Returns an empty text if no process stated the event.
    std::string_view process_of(std::size_t index) const;
    /// Returns none if no event has that text.
    std::optional<Name> name_of(std::string_view text) const;

    /// Returns a field by its name; null if the event has no such field.
    const Value* value(std::size_t index, FieldName field) const;

    // The same for one type; none if the event has no such field, or its value is of another type.

    std::optional<std::int64_t> number(std::size_t index, FieldName field) const;
    std::optional<bool> flag(std::size_t index, FieldName field) const;
    std::optional<std::string_view> text(std::size_t index, FieldName field) const;
    std::optional<std::span<const std::int64_t>> numbers(std::size_t index, FieldName field) const;
    std::span<const std::int64_t> numbers_of(const Value& value) const;
    /// Returns 42, true, text, [1 2 3], or "none".
    std::string to_text(const Value& value) const;

    // Filling: an event first, then its parts.

    Name intern(std::string_view text);
    void add(const Event& event);
    void add_field(Name name, Value value) { fields_.push_back({name, value}); }
    void add_numbers(Name field, std::span<const std::int64_t> numbers);
    void add_subject(const Subject& subject) { subjects_.push_back(subject); }
    void add_cause(std::uint64_t cause) { causes_.push_back(cause); }
    /// Adds an event of another log with all its parts.
    void add_copy(const EventLog& other, std::size_t index);
    void set_origin(Origin origin) { origin_ = std::move(origin); }

private:
    struct Row {
        Event event;
        std::uint32_t first_field;  // Its parts end where those of the next event begin.
        std::uint32_t first_subject;
        std::uint32_t first_cause;
    };
    const Value* field(std::size_t index, FieldName name, Value::Type type) const;
    template <class T>
    std::span<const T> part(const std::vector<T>& all, std::uint32_t Row::*first,
                            std::size_t index) const;

    Origin origin_;
    std::vector<Row> rows_;
    std::vector<Field> fields_;
    std::vector<Subject> subjects_;
    std::vector<std::uint64_t> causes_;
    std::vector<std::int64_t> numbers_;                        // Each list follows its length.
    std::map<std::string, std::uint32_t, std::less<>> names_;  // Nodes do not move.
    std::vector<const std::string*> texts_;                    // By Name: the keys of names_.

    static constexpr std::size_t kRecent = 4096;
    static std::size_t recent_slot(std::string_view text);
    std::vector<std::uint32_t> recent_ = std::vector<std::uint32_t>(kRecent, 0);  // By slot.
};

/// Adds an event of a running simulation to a log.
void add_event(EventLog& log, const sim::Event& event, const sim::Trace& trace);

/// Records the events of a run into a log.
class EventRecorder final : public sim::TraceSubscriber {
public:
    /// Subscribes. Requires: trace and log outlive this.
    EventRecorder(sim::Trace& trace, EventLog& log);
    ~EventRecorder() override;
    EventRecorder(const EventRecorder&) = delete;
    EventRecorder& operator=(const EventRecorder&) = delete;

    void on_event(const sim::Event& event) override;

private:
    sim::Trace& trace_;
    EventLog& log_;
};

}  // namespace assize::reports
