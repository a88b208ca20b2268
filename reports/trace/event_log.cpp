#include "reports/trace/event_log.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/unicode.h"

namespace assize::reports {

std::optional<std::size_t> EventLog::find(sim::EventId id) const {
    const auto id_of = [](const Row& row) { return row.event.id; };
    const auto found = std::ranges::lower_bound(rows_, id, {}, id_of);
    if (found == rows_.end() || found->event.id != id) return std::nullopt;
    return static_cast<std::size_t>(found - rows_.begin());
}

std::uint64_t EventLog::missing_between(std::size_t first, std::size_t last) const {
    if (!outline()) return 0;
    return rows_[last].event.id.value() - rows_[first].event.id.value() - (last - first);
}

template <class T>
std::span<const T> EventLog::part(const std::vector<T>& all, std::uint32_t Row::* first,
                                  std::size_t index) const {
    const std::size_t begin = rows_[index].*first;
    const std::size_t end = index + 1 < rows_.size() ? rows_[index + 1].*first : all.size();
    return std::span(all).subspan(begin, end - begin);
}

std::span<const EventLog::Field> EventLog::fields_of(std::size_t index) const {
    return part(fields_, &Row::first_field, index);
}

std::span<const EventLog::Subject> EventLog::subjects_of(std::size_t index) const {
    return part(subjects_, &Row::first_subject, index);
}

std::span<const std::uint64_t> EventLog::causes_of(std::size_t index) const {
    return part(causes_, &Row::first_cause, index);
}

std::uint64_t EventLog::hash_of_kind(std::size_t index) const {
    return hashes_of_kinds_[index];
}

std::span<const std::uint32_t> EventLog::of_kind(std::string_view kind) const {
    const std::optional<Name> name = name_of(kind);
    if (!name) return {};
    return sim::value_or_empty(kinds_, *name).events;
}

std::string_view EventLog::process_of(std::size_t index) const {
    const auto& process = rows_[index].event.process;
    return process ? text(*process) : std::string_view();
}

std::optional<EventLog::Name> EventLog::name_of(std::string_view text) const {
    const auto found = names_.find(text);
    if (found == names_.end()) return std::nullopt;
    return Name(found->second);
}

// --- Fields.

const EventLog::Value* EventLog::value(std::size_t index, FieldName field) const {
    for (const Field& each : fields_of(index)) {
        if (text(each.name) == field.text) return &each.value;
    }
    return nullptr;
}

const EventLog::Value* EventLog::field(std::size_t index, FieldName name, Value::Type type) const {
    const Value* found = value(index, name);
    return found && found->type == type ? found : nullptr;
}

std::optional<std::int64_t> EventLog::number(std::size_t index, FieldName name) const {
    const Value* value = field(index, name, Value::Type::kNumber);
    return value ? std::optional(value->number) : std::nullopt;
}

std::optional<bool> EventLog::flag(std::size_t index, FieldName name) const {
    const Value* value = field(index, name, Value::Type::kFlag);
    return value ? std::optional(value->number != 0) : std::nullopt;
}

std::optional<std::string_view> EventLog::text(std::size_t index, FieldName name) const {
    const Value* value = field(index, name, Value::Type::kText);
    if (!value) return std::nullopt;
    return text(Name(static_cast<std::uint32_t>(value->number)));
}

std::optional<std::span<const std::int64_t>> EventLog::numbers(std::size_t index,
                                                               FieldName name) const {
    const Value* value = field(index, name, Value::Type::kNumbers);
    return value ? std::optional(numbers_of(*value)) : std::nullopt;
}

std::span<const std::int64_t> EventLog::numbers_of(const Value& value) const {
    const auto at = static_cast<std::size_t>(value.number);
    return std::span(numbers_).subspan(at + 1, static_cast<std::size_t>(numbers_[at]));
}

std::string EventLog::to_text(const Value& value) const {
    switch (value.type) {
        case Value::Type::kNothing: return "none";
        case Value::Type::kNumber: return fmt::format("{}", value.number);
        case Value::Type::kFlag: return value.number != 0 ? "true" : "false";
        case Value::Type::kText:
            return std::string(text(Name(static_cast<std::uint32_t>(value.number))));
        case Value::Type::kNumbers: return fmt::format("[{}]", fmt::join(numbers_of(value), " "));
    }
    return "?";
}

// --- Adding events.

EventLog::Name EventLog::intern(std::string_view text) {
    if (const auto known = name_of(text)) return *known;
    if (!sim::is_utf8(text)) return intern(sim::replace_invalid_utf8(text, U'\uFFFD'));
    const auto id = static_cast<std::uint32_t>(texts_.size());
    texts_.emplace_back(names_.emplace(text, id).first->first);
    return Name(id);
}

void EventLog::add(const Event& event) {
    const auto [kind, is_new] = kinds_.try_emplace(event.kind);
    if (is_new) kind->second.hash = sim::event_detail::hash_of_name(text(event.kind));
    kind->second.events.push_back(static_cast<std::uint32_t>(rows_.size()));
    hashes_of_kinds_.push_back(kind->second.hash);
    rows_.push_back({.event = event,
                     .first_field = static_cast<std::uint32_t>(fields_.size()),
                     .first_subject = static_cast<std::uint32_t>(subjects_.size()),
                     .first_cause = static_cast<std::uint32_t>(causes_.size())});
}

void EventLog::add_numbers(Name field, std::span<const std::int64_t> numbers) {
    add_field(field, {Value::Type::kNumbers, static_cast<std::int64_t>(numbers_.size())});
    numbers_.push_back(static_cast<std::int64_t>(numbers.size()));
    numbers_.insert(numbers_.end(), numbers.begin(), numbers.end());
}

void EventLog::add_copy(const EventLog& other, std::size_t index) {
    const auto own = [&](Name name) { return intern(other.text(name)); };
    Event event = other[index];
    event.kind = own(event.kind);
    if (event.process) event.process = own(*event.process);
    add(event);
    for (const std::uint64_t cause : other.causes_of(index)) add_cause(cause);
    for (const Subject& subject : other.subjects_of(index)) {
        add_subject({own(subject.kind), own(subject.name), subject.begin, subject.end});
    }
    for (Field each : other.fields_of(index)) {
        if (each.value.type == Value::Type::kText) {
            each.value.number = own(Name(static_cast<std::uint32_t>(each.value.number))).value();
        }
        if (each.value.type == Value::Type::kNumbers) {
            add_numbers(own(each.name), other.numbers_of(each.value));
        } else {
            add_field(own(each.name), each.value);
        }
    }
}

// --- Recording.

namespace {

class FieldTaker final : public sim::FieldReader {
public:
    explicit FieldTaker(EventLog& log) : log_(log) {}

    void number(std::string_view field, std::int64_t value) override {
        log_.add_field(log_.intern(field), {EventLog::Value::Type::kNumber, value});
    }
    void text(std::string_view field, std::string_view value) override {
        log_.add_field(log_.intern(field),
                       {EventLog::Value::Type::kText, log_.intern(value).value()});
    }
    void flag(std::string_view field, bool value) override {
        log_.add_field(log_.intern(field), {EventLog::Value::Type::kFlag, value ? 1 : 0});
    }
    void numbers(std::string_view field, const std::vector<std::int64_t>& values) override {
        log_.add_numbers(log_.intern(field), values);
    }
    void nothing(std::string_view field) override {
        log_.add_field(log_.intern(field), {EventLog::Value::Type::kNothing, 0});
    }

private:
    EventLog& log_;
};

}  // namespace

EventRecorder::EventRecorder(sim::Trace& trace, EventLog& log, std::uint64_t max_events)
    : trace_(trace), log_(log), max_events_(max_events) {
    trace_.subscribe(*this);
}

EventRecorder::~EventRecorder() {
    trace_.unsubscribe(*this);
}

void EventRecorder::on_event(const sim::Event& event) {
    if (event.id.value() <= max_events_) return add_event(log_, event, trace_);
    if (!log_.empty()) log_ = EventLog();
}

void add_event(EventLog& log, const sim::Event& event, const sim::Trace& trace) {
    std::optional<EventLog::Name> process;
    if (event.emitter) process = log.intern(trace.name(event.emitter->process));
    std::optional<std::uint64_t> message;
    if (event.about.message) message = event.about.message->value();
    log.add({.id = event.id,
             .at = event.at,
             .kind = log.intern(event.kind.name),
             .process = process,
             .incarnation = event.emitter ? event.emitter->incarnation.value() : 0,
             .changed = event.about.changed == sim::Changed::kYes,
             .message = message});
    for (const sim::EventId cause : event.about.causes) log.add_cause(cause.value());
    for (const sim::Subject& subject : event.about.subjects) {
        log.add_subject({.kind = log.intern(subject.kind),
                         .name = log.intern(trace.name(subject.name)),
                         .begin = subject.begin,
                         .end = subject.end});
    }
    FieldTaker fields(log);
    event.kind.read_fields(event.payload, fields);
}

}  // namespace assize::reports
