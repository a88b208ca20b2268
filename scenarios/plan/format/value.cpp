#include "scenarios/plan/format/value.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/containers.h"
#include "sim/unicode.h"

namespace assize::scenarios::format {

namespace {

constexpr std::size_t kMaxShownText = 60;

struct Describe {
    std::string operator()(bool flag) const { return fmt::format("{}", flag); }
    std::string operator()(std::int64_t number) const { return fmt::format("{}", number); }
    std::string operator()(const Fraction& fraction) const { return fraction.text; }
    std::string operator()(const std::string& text) const {
        // Truncate a long string, but never in the middle of a UTF-8 character.
        std::size_t end = std::min(text.size(), kMaxShownText);
        while (end < text.size() && end > 0 && !sim::begins_character(text[end])) --end;
        return fmt::format("'{}{}'", text.substr(0, end), end < text.size() ? "..." : "");
    }
    std::string operator()(const Moment&) const { return "a date or time"; }
    std::string operator()(const Array&) const { return "an array"; }
    std::string operator()(const Table&) const { return "a table"; }
};

}  // namespace

const Entry* Table::find(std::string_view key) const {
    return sim::find_by(entries, key, &Entry::key);
}

Entry* Table::find(std::string_view key) {
    return const_cast<Entry*>(std::as_const(*this).find(key));
}

void Table::add(std::string key, Value value) {
    entries.push_back(Entry{.key = std::move(key), .location = {}, .value = std::move(value)});
}

Table Table::with(std::string key, Value value) && {
    add(std::move(key), std::move(value));
    return std::move(*this);
}

bool Value::has(std::string_view key) const {
    return table() && table()->find(key);
}

std::optional<std::string> setting_text(const Value& value) {
    if (const std::string* text = value.text()) return *text;
    if (const std::int64_t* number = value.number()) return std::to_string(*number);
    if (const bool* flag = std::get_if<bool>(&value.is)) return *flag ? "true" : "false";
    if (const auto* fraction = std::get_if<Fraction>(&value.is)) return fraction->text;
    const Array* array = value.array();
    if (!array) return std::nullopt;
    std::string list;
    for (const Value& each : *array) {
        if (!each.text()) return std::nullopt;
        list += (list.empty() ? "" : ",") + *each.text();
    }
    return list;
}

std::string describe(const Value& value) {
    return std::visit(Describe{}, value.is);
}

}  // namespace assize::scenarios::format
