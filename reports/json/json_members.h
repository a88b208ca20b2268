#pragma once

#include <fmt/format.h>

#include <cmath>
#include <cstdint>
#include <initializer_list>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "sim/trace.h"

namespace assize::reports {

// Reads the members of an object by name and type. Stores the first error, and continues with an
// empty value.
class JsonMembers {
public:
    JsonMembers(const nlohmann::ordered_json& json, std::string where, std::string& error)
        : json_(json), where_(std::move(where)), error_(error) {
        if (!json.is_object()) complain("", "an object");
    }

    bool has(std::string_view name) const { return json_.is_object() && json_.contains(name); }

    std::string text(std::string_view name) { return get<std::string>(name, "a text"); }
    std::string text_or_none(std::string_view name) { return has(name) ? text(name) : ""; }
    bool flag(std::string_view name) { return get<bool>(name, "true or false"); }
    bool flag_or_no(std::string_view name) { return has(name) && flag(name); }
    std::int64_t number(std::string_view name) { return get<std::int64_t>(name, "a number"); }
    std::uint64_t unsigned_number(std::string_view name) {
        return get<std::uint64_t>(name, "a number that is not negative");
    }
    /// Returns a number of milliseconds, with a fraction, as a duration.
    sim::Duration milliseconds(std::string_view name) {
        const double number = get<double>(name, "a number of milliseconds");
        return sim::Duration::nanoseconds(std::llround(number * 1e6));
    }

    template <class T>
    T word(std::string_view name, std::initializer_list<T> known) {
        const std::string word = text(name);
        std::string names;
        for (const T each : known) {
            if (to_string(each) == word) return each;
            names += fmt::format("{}{}", names.empty() ? "" : ", ", to_string(each));
        }
        complain(name, "one of " + names);
        return *known.begin();
    }

    /// Calls `take(element, where)` for each element of a list.
    template <class Take>
    void each(std::string_view name, const Take& take) {
        if (!has(name) || !json_.find(name)->is_array()) return complain(name, "a list");
        std::size_t index = 0;
        for (const nlohmann::ordered_json& element : *json_.find(name)) {
            take(element, fmt::format("{}[{}]", path_of(name), index++));
        }
    }

    void complain(std::string_view name, std::string_view what) {
        if (!error_.empty()) return;
        const std::string path = path_of(name);
        error_ = fmt::format("{} is not {}", path.empty() ? "the file" : path, what);
    }

    const nlohmann::ordered_json& json() const { return json_; }
    std::string path_of(std::string_view name) const {
        return fmt::format("{}{}{}", where_, where_.empty() || name.empty() ? "" : ".", name);
    }

private:
    template <class T>
    T get(std::string_view name, std::string_view what) {
        if (has(name)) {
            const nlohmann::ordered_json& member = *json_.find(name);
            if constexpr (std::is_same_v<T, std::string>) {
                if (member.is_string()) return member.get<T>();
            } else if constexpr (std::is_same_v<T, bool>) {
                if (member.is_boolean()) return member.get<T>();
            } else if constexpr (std::is_floating_point_v<T>) {
                if (member.is_number()) return member.get<T>();
            } else if constexpr (std::is_unsigned_v<T>) {
                if (member.is_number_unsigned()) return member.get<T>();
            } else {
                if (member.is_number_integer()) return member.get<T>();
            }
        }
        complain(name, what);
        return {};
    }

    const nlohmann::ordered_json& json_;
    std::string where_;
    std::string& error_;
};

}  // namespace assize::reports
