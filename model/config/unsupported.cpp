#include "model/config/unsupported.h"

#include <fmt/format.h>
#include <fnmatch.h>

#include <utility>

#include "model/config/release.h"
#include "model/config/words.h"

namespace assize::model::config {

namespace {

using Of = WithoutEffect::Of;

bool applies_to(Of of, Scope scope) {
    const bool concerns_node = scope == Scope::kBroker || scope == Scope::kTopic;
    switch (of) {
        case Of::kAll: return true;
        case Of::kNodes: return concerns_node;
        case Of::kClients: return !concerns_node;
        case Of::kProducers: return scope == Scope::kProducer;
    }
    return false;
}

std::string sentence(const std::vector<std::string>& keys, std::string_view reason) {
    std::string list;
    for (std::size_t i = 0; i < keys.size(); ++i) {
        if (i > 0) list += i + 1 == keys.size() ? " and " : ", ";
        list += fmt::format("`{}`", keys[i]);
    }
    return fmt::format("{} {} no effect here: {}", list, keys.size() > 1 ? "have" : "has", reason);
}

std::string reason_unknown(Scope scope, std::string_view key) {
    if (const auto retired = reason_retired(key)) return std::string(*retired);
    const auto meant = nearest_key(scope, key);
    return fmt::format("Kafka 4.4 has no such key{}",
                       meant ? fmt::format("; did you mean `{}`?", *meant) : "");
}

}  // namespace

bool matches(std::string_view pattern, std::string_view name) {
    // Each run compares thousands of pairs. Most of them differ in the first character.
    const bool starts_with_letter = !pattern.empty() && pattern[0] >= 'a' && pattern[0] <= 'z';
    if (starts_with_letter && !name.starts_with(pattern[0])) return false;
    return fnmatch(std::string(pattern).c_str(), std::string(name).c_str(), FNM_NOESCAPE) == 0;
}

std::optional<std::string_view> reason_without_effect(Scope scope, std::string_view key) {
    for (const WithoutEffect& each : kWithoutEffect) {
        if (!applies_to(each.of, scope)) continue;
        for (const std::string_view pattern : Words(each.keys)) {
            if (matches(pattern, key)) return each.reason;
        }
    }
    return std::nullopt;
}

std::optional<std::string_view> reason_retired(std::string_view key) {
    for (const Retired& each : kRetired) {
        for (const std::string_view pattern : Words(each.keys)) {
            if (matches(pattern, key)) return each.reason;
        }
    }
    return std::nullopt;
}

std::vector<std::string> notes_on(Scope scope, const Settings& settings, Release release) {
    std::vector<std::pair<std::string, std::vector<std::string>>> by_reason;
    for (const auto& [key, value] : settings) {
        std::string reason;
        const KeyDefinition* of_listener =
            scope == Scope::kBroker ? find_listener_key(key) : nullptr;
        const std::string_view name = of_listener ? of_listener->name : key;
        if (!find_key(scope, name)) {
            reason = reason_unknown(scope, key);
        } else if (const auto other = why_unavailable(release, scope, key, value)) {
            reason = *other;
        } else if (const auto known = reason_without_effect(scope, name)) {
            reason = *known;
        } else {
            continue;
        }
        auto at = by_reason.begin();
        while (at != by_reason.end() && at->first != reason) ++at;
        if (at == by_reason.end()) at = by_reason.insert(at, {reason, {}});
        at->second.push_back(key);
    }
    std::vector<std::string> notes;
    for (const auto& [reason, keys] : by_reason) notes.push_back(sentence(keys, reason));
    return notes;
}

std::optional<std::string> rejection_of(std::string_view key) {
    for (const Rejected& each : kRefused) {
        if (each.key == key) return fmt::format("'{}' cannot be set: {}", key, each.reason);
    }
    return std::nullopt;
}

}  // namespace assize::model::config
