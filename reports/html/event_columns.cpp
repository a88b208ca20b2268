#include "reports/html/event_columns.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <string_view>
#include <vector>

#include "reports/html/json_column.h"
#include "reports/html/tag_columns.h"

namespace assize::reports {

namespace {

// Assigns consecutive numbers to names, in the order of their first use.
class Numbering {
public:
    std::int64_t of(EventLog::Name name) {
        if (numbers_.size() <= name.value()) numbers_.resize(name.value() + 1, -1);
        std::int64_t& number = numbers_[name.value()];
        if (number < 0) {
            number = static_cast<std::int64_t>(names_.size());
            names_.push_back(name);
        }
        return number;
    }
    const std::vector<EventLog::Name>& names() const { return names_; }

private:
    std::vector<std::int64_t> numbers_;
    std::vector<EventLog::Name> names_;
};

struct FieldColumn {
    EventLog::Name name;
    // The type of the field's values. It stays kNothing until an event has a value for the field.
    EventLog::Value::Type type = EventLog::Value::Type::kNothing;
    Column values = {};
};

char letter_of(EventLog::Value::Type type) {
    using Type = EventLog::Value::Type;
    if (type == Type::kText) return 't';
    if (type == Type::kFlag) return 'f';
    return type == Type::kNumbers ? 'l' : 'n';
}

class Columns {
public:
    Columns(const EventLog& log, const Describer& describer) : log_(log), describer_(describer) {
        for (std::size_t i = 0; i < log.size(); ++i) add(i);
    }

    std::string json() {
        out_ += "{\"first\":" + std::to_string(log_.empty() ? 0 : log_[0].id.value());
        member("ids", gapless_ ? "null" : ids_.json());
        member("times", times_.json());
        member("kinds", texts(kinds_.names()));
        member("kind", kind_.json());
        member("processes", texts(processes_.names()));
        member("process", process_.json());
        member("changed", "\"" + changed_ + "\"");
        member("fields", fields());
        member("subjects", array_of(subjects_));
        member("messages", array_of(messages_));
        member("causes", array_of(causes_));
        member("lines", "{" + lines_ + "}");
        member("tags", tag_columns(log_));
        // "texts" must be written last, because the other members add texts to it.
        member("texts", texts(texts_.names()));
        return std::move(out_) + "}";
    }

private:
    void add(std::size_t index) {
        const EventLog::Event& event = log_[index];
        const auto id = static_cast<std::int64_t>(event.id.value());
        const auto at = static_cast<std::int64_t>(index);
        if (index > 0 && event.id.value() != log_[index - 1].id.value() + 1) gapless_ = false;
        ids_.difference(id);
        times_.difference(event.at.since_origin().nanoseconds());
        const auto kind = static_cast<std::size_t>(kinds_.of(event.kind));
        kind_.number(static_cast<std::int64_t>(kind));
        process_.number(event.process ? processes_.of(*event.process) : -1);
        changed_ += event.changed ? '1' : '0';
        if (fields_.size() <= kind) fields_.resize(kind + 1);
        add_fields(fields_[kind], index);
        for (const EventLog::Subject& subject : log_.subjects_of(index)) {
            subjects_[0].number(texts_.of(subject.kind));
            subjects_[1].number(texts_.of(subject.name));
            subjects_[2].difference(at);
            subjects_[3].difference(subject.begin);
            subjects_[4].number(subject.end - subject.begin);
        }
        if (event.message) {
            messages_[0].difference(at);
            messages_[1].difference(static_cast<std::int64_t>(*event.message));
        }
        for (const std::uint64_t cause : log_.causes_of(index)) {
            causes_[0].difference(at);
            causes_[1].difference(static_cast<std::int64_t>(cause));
        }
        if (describer_.tells_of_history(index)) add_line(index);
    }

    // Adds the fields of an event to their columns. All events of one kind have the same fields in
    // the same order.
    void add_fields(std::vector<FieldColumn>& columns, std::size_t index) {
        std::size_t next = 0;
        for (const EventLog::Field& field : log_.fields_of(index)) {
            if (columns.size() == next) columns.push_back({.name = field.name});
            add_value(columns[next++], field.value);
        }
    }

    void add_value(FieldColumn& column, const EventLog::Value& value) {
        using Type = EventLog::Value::Type;
        if (column.type == Type::kNothing) column.type = value.type;
        if (value.type == Type::kNothing || value.type != column.type) {
            return column.values.raw("null");
        }
        switch (value.type) {
            case Type::kNumber: return column.values.difference(value.number);
            case Type::kFlag: return column.values.number(value.number);
            case Type::kText:
                return column.values.number(
                    texts_.of(EventLog::Name(static_cast<std::uint32_t>(value.number))));
            default:
                return column.values.raw(
                    fmt::format("[{}]", fmt::join(log_.numbers_of(value), ",")));
        }
    }

    void add_line(std::size_t index) {
        lines_ += fmt::format("{}\"{}\":{}", lines_.empty() ? "" : ",", index,
                              json_string(describer_.line(index)));
    }

    void member(std::string_view name, std::string_view json) {
        out_ += fmt::format(",\"{}\":", name);
        out_ += json;
    }

    std::string texts(const std::vector<EventLog::Name>& names) const {
        Column column;
        for (const EventLog::Name name : names) column.raw(json_string(log_.text(name)));
        return std::string(column.json());
    }

    std::string fields() {
        Column all;
        for (std::vector<FieldColumn>& columns : fields_) {
            Column of_kind;
            for (FieldColumn& field : columns) {
                of_kind.raw(fmt::format(R"(["{}","{}",{}])", log_.text(field.name),
                                        letter_of(field.type), field.values.json()));
            }
            all.raw(of_kind.json());
        }
        return std::string(all.json());
    }

    const EventLog& log_;
    const Describer& describer_;
    std::string out_;
    bool gapless_ = true;
    Column ids_, times_, kind_, process_;
    std::string changed_;
    std::string lines_;
    Numbering kinds_, processes_, texts_;
    std::vector<std::vector<FieldColumn>> fields_;  // The field columns of each event kind.
    Column subjects_[5];
    Column messages_[2];
    Column causes_[2];
};

}  // namespace

std::string event_columns(const EventLog& log, const Describer& describer) {
    return Columns(log, describer).json();
}

}  // namespace assize::reports
