#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/config/key_definitions.h"
#include "model/config/parse.h"
#include "model/config/value.h"

namespace assize::model::config {

/// A key that the model supports, and the member of a config `C` that holds its value. keys.tsv has
/// its default and the allowed values.
template <class C>
struct Key {
    const KeyDefinition* definition;
    std::string_view none_text = {};  // See Format.
    /// True if a later key in a finer unit sets the same member, and wins: `log.roll.hours`.
    bool coarser = false;

    /// Returns false if the text is not a valid value.
    bool (*read)(C& config, std::string_view text, const ValueFormat& format);
    std::optional<std::string> (*write)(const C& config, const ValueFormat& format);

    ValueFormat format() const { return {.key = *definition, .none_text = none_text}; }
};

/// Sets `member` to the value of the text. Returns false if the text is not a valid value.
template <class T>
bool read_member(T& member, std::string_view text, const ValueFormat& format) {
    auto value = Value<T>::read(text, format);
    if (value) member = std::move(*value);
    return value.has_value();
}

template <class T>
std::optional<std::string> write_member(const T& member, const ValueFormat& format) {
    return Value<T>::write(member, format);
}

/// Returns the keys of a scope that the model supports, in the order of the config's members.
/// keys.py generates these functions from the names of the members.
template <class C>
const std::vector<Key<C>>& keys();
template <>
const std::vector<Key<BrokerConfig>>& keys();
template <>
const std::vector<Key<TopicConfig>>& keys();
template <>
const std::vector<Key<ProducerConfig>>& keys();
template <>
const std::vector<Key<ConsumerConfig>>& keys();
template <>
const std::vector<Key<AdminConfig>>& keys();

}  // namespace assize::model::config
