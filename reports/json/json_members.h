#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cmath>
#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "checkers/verdict.h"
#include "sim/sentence.h"
#include "sim/trace.h"

namespace assize::reports {

/// Thrown when reading finds an invalid member. The message names the member.
struct BadJsonMember : std::runtime_error {
    using std::runtime_error::runtime_error;
};

/// A cursor into a JSON document, used both for writing and for reading. Each struct T has one
/// function, `void members(JsonMembers&, T&)`, that lists its members. That function writes or
/// reads the struct, depending on the cursor's direction. Times are stored as fractional
/// milliseconds. Reading throws BadJsonMember if the input is invalid.
class JsonMembers {
public:
    using Json = nlohmann::ordered_json;
    enum class Direction : bool { kWrite, kRead };

    /// `location` identifies this value in error messages, for example "properties[1].witness". The
    /// location of the root is empty.
    JsonMembers(Json& json, Direction direction, std::string location = "")
        : json_(json), direction_(direction), path_(std::move(location)) {}

    bool is_reading() const { return direction_ == Direction::kRead; }

    /// Writes or reads the member `name`. When reading, a missing member is treated like a member
    /// whose value is null.
    template <class T>
    void required(const char* name, T& value) {
        member(name).transfer(value);
    }

    /// Like required(), but when reading, a missing member leaves `value` unchanged.
    template <class T>
    void optional(const char* name, T& value) {
        if (!is_reading() || json_.contains(name)) required(name, value);
    }

    /// Like optional(), but when writing, the member is omitted unless `is_written` is true.
    template <class T>
    void optional(const char* name, T& value, bool is_written) {
        if (is_reading() || is_written) optional(name, value);
    }
    /// Returns true if the member `name` has a value, which the caller must then write or read.
    /// When reading, a non-null member makes this function default-construct `value`. When writing,
    /// an empty `value` is written as null.
    template <class T>
    bool has_value_or_null(const char* name, std::optional<T>& value) {
        if (!json_[name].is_null() && is_reading()) value.emplace();
        return value.has_value();
    }
    /// Writes or reads a member that is omitted if `value` is empty.
    template <class T>
    void if_any(const char* name, std::optional<T>& value) {
        if (is_reading() && json_.contains(name)) value.emplace();
        if (value) required(name, *value);
    }

    /// Writes or reads a hash as 16 hex digits.
    void hash(const char* name, std::uint64_t& value) {
        std::string text = fmt::format("{:016x}", value);
        required(name, text);
        if (text.size() != 16 || text.find_first_not_of("0123456789abcdef") != std::string::npos) {
            member(name).reject("16 hex digits");
        }
        value = std::stoull(text, nullptr, 16);
    }

    /// Writes or reads a duration as whole nanoseconds.
    void nanoseconds(const char* name, sim::Duration& value) {
        std::int64_t count = value.nanoseconds();
        required(name, count);
        value = sim::Duration::nanoseconds(count);
    }

    JsonMembers member(const std::string& name) {
        return {json_[name], direction_, path_.empty() ? name : path_ + "." + name};
    }

    /// Returns a cursor for an element of this list.
    /// Requires: this value is a list. When reading, the element must exist.
    JsonMembers element(std::size_t index) {
        return {json_[index], direction_, fmt::format("{}[{}]", path_, index)};
    }

    /// Throws BadJsonMember with the message "<path> is not <what>".
    [[noreturn]] void reject(std::string_view what) const {
        throw BadJsonMember(fmt::format("{} is not {}", path_.empty() ? "the file" : path_, what));
    }

    /// Writes or reads the whole value at this cursor.
    template <class T>
    void transfer(T& value) {
        container(Json::value_t::object, "an object");
        members(*this, value);
    }

    /// Writes or reads an enumerator as its to_string() name. to_string() must return "?" for the
    /// value that follows the last enumerator.
    template <class T>
        requires std::is_enum_v<T>
    void transfer(T& value) {
        std::string text(to_string(value));
        transfer(text);
        if (!is_reading()) return;
        std::vector<std::string_view> names;
        for (value = T(); to_string(value) != "?"; value = static_cast<T>(names.size())) {
            if (names.emplace_back(to_string(value)) == text) return;
        }
        reject(fmt::format("one of {}", fmt::join(names, ", ")));
    }
    template <class T>
    void transfer(std::vector<T>& values) {
        list(values, T{});
    }
    void transfer(std::vector<sim::EventId>& events) { list(events, sim::EventId(0)); }
    void transfer(std::vector<checkers::TimeSpan>& spans) {
        list(spans, {sim::Instant::origin(), sim::Instant::origin()});
    }

    template <class T>
    void transfer(std::map<std::string, T>& values) {
        container(Json::value_t::object, "an object");
        for (const auto& item : json_.items()) values[item.key()] = T{};
        for (auto& [name, value] : values) member(name).transfer(value);
    }

    void transfer(std::string& value) { scalar(value, json_.is_string(), "a text"); }
    void transfer(sim::Sentence& value) { transfer(static_cast<std::string&>(value)); }
    void transfer(bool& value) { scalar(value, json_.is_boolean(), "true or false"); }
    void transfer(double& value) { scalar(value, json_.is_number(), "a number"); }
    void transfer(std::int64_t& value) { scalar(value, json_.is_number_integer(), "a number"); }
    void transfer(std::uint64_t& value) {
        scalar(value, json_.is_number_unsigned(), "a number that is not negative");
    }

    void transfer(sim::EventId& event) {
        std::uint64_t id = event.value();
        scalar(id, json_.is_number_unsigned(), "the id of an event");
        event = sim::EventId(id);
    }

    void transfer(sim::Duration& duration) {
        double ms = static_cast<double>(duration.nanoseconds()) / 1e6;
        scalar(ms, json_.is_number(), "a number of milliseconds");
        if (is_reading()) duration = sim::Duration::nanoseconds(std::llround(ms * 1e6));
    }

    void transfer(sim::Instant& at) {
        sim::Duration since = at.since_origin();
        transfer(since);
        at = sim::Instant::origin() + since;
    }

    void transfer(std::optional<sim::Instant>& at) {
        if (is_reading() && !json_.is_null()) at = sim::Instant::origin();
        if (at) transfer(*at);
    }

    /// Writes or reads a time span as a pair, such as [5460.0, 5496.8].
    void transfer(checkers::TimeSpan& span) {
        container(Json::value_t::array, "a pair of milliseconds");
        if (is_reading() && json_.size() != 2) reject("a pair of milliseconds");
        element(0).transfer(span.from);
        element(1).transfer(span.to);
    }

private:
    // Writes or reads a list. When reading, each element starts as a copy of `blank`.
    template <class T>
    void list(std::vector<T>& values, const T& blank) {
        container(Json::value_t::array, "a list");
        if (is_reading()) values.assign(json_.size(), blank);
        for (std::size_t i = 0; i < values.size(); ++i) element(i).transfer(values[i]);
    }

    void container(Json::value_t type, std::string_view what) {
        if (!is_reading()) json_ = Json(type);
        if (json_.type() != type) reject(what);
    }

    template <class T>
    void scalar(T& value, bool has_type, std::string_view what) {
        if (!is_reading()) {
            json_ = value;
        } else if (has_type) {
            value = json_.get<T>();
        } else {
            reject(what);
        }
    }

    Json& json_;
    Direction direction_;
    std::string path_;
};

}  // namespace assize::reports
