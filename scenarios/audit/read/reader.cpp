#include "scenarios/audit/read/reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "model/config/key_text.h"
#include "model/config/nearest.h"
#include "model/config/value.h"
#include "model/config/words.h"
#include "sim/spelling.h"

namespace assize::scenarios::audit {

namespace {

void add_note_once(std::vector<Note>& notes, Note note) {
    if (std::ranges::find(notes, note.text, &Note::text) == notes.end()) {
        notes.push_back(std::move(note));
    }
}

void note_unknown_key(Reading& reading, model::config::Scope scope, const Written& setting) {
    const std::string& key = setting.key;
    // The rest of a broken line, which may be a secret, is read as a key too.
    if (key.size() > 80 || key.find('.') == key.npos ||
        key.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789._-") != key.npos) {
        reading.ignored_names["Lines of " + setting.path + " without a key of Kafka"].insert(
            std::to_string(setting.line));
        return;
    }
    const std::string unknown = "Keys that Kafka 3.9 and 4.4 do not have";
    // The search for a similar key is slow.
    const bool are_many =
        reading.ignored_names.contains(unknown) && reading.ignored_names[unknown].size() > 200;
    const auto nearest = are_many ? std::nullopt : model::config::nearest_key(scope, key);
    if (!nearest || !sim::most_similar(key, {&*nearest, 1}, decides_loss(*nearest) ? 4 : 2)) {
        reading.ignored_names[unknown].insert(key);
        return;
    }
    reading.ignore(decides_loss(*nearest) ? Note::Weight::kLoss : Note::Weight::kNone,
                   fmt::format("Kafka ignores the unknown key {}; did you mean {}?", key, *nearest),
                   setting.path, setting.line);
}

}  // namespace

void Reading::refuse(const std::string& path, int line, std::string message) {
    FileError error{path, line, line == 0 ? 0 : 1, std::move(message)};
    if (errors.size() < 20 && std::ranges::count(errors, error) == 0) errors.push_back(error);
}

void Reading::assume(Note::Weight weight, std::string text, const std::string& path, int line) {
    add_note_once(deployment.assumed, {weight, std::move(text), path, line});
}

void Reading::ignore(Note::Weight weight, std::string text, const std::string& path, int line) {
    add_note_once(deployment.ignored, {weight, std::move(text), path, line});
}

void Reading::set(model::config::Scope scope, const Written& setting,
                  model::config::Settings& config) {
    using model::config::KeyType;
    const auto& [key, value, path, line] = setting;
    const model::config::KeyFacts* facts = model::config::find_key(scope, key);
    if (has_any_part(key,
                     "listener advertised. sasl. ssl. security. authorizer. super.users .acl "
                     "password secret principal. delegation.") ||
        (facts && facts->type == KeyType::kPassword)) {
        return ignore(Note::Weight::kNone, "Listeners, TLS, SASL and ACLs are not simulated.");
    }
    if (!facts) return note_unknown_key(*this, scope, setting);
    // Free text can hold a secret, so only that which the simulation needs is kept.
    const bool is_text = facts->type == KeyType::kString || facts->type == KeyType::kList ||
                         facts->type == KeyType::kClass;
    if (is_text && facts->documentation.empty()) {
        ignored_names["Keys whose text is not read"].insert(key);
    } else if (const std::string name = unresolved_in(value); name.empty()) {
        if (const auto text = model::config::canonical_text(*facts, value))
            config[key] = *text;
        else
            refuse(path, line,
                   fmt::format("invalid value of {}; expected {}", key,
                               model::config::allowed_values(*facts)));
    } else if (decides_loss(key)) {
        refuse(
            path, line,
            fmt::format("{} depends on {}, which is not resolved; expected its value", key, name));
    } else {
        assume(Note::Weight::kOutage,
               fmt::format("{} has its default, since {} is not resolved.", key, name), path, line);
    }
}

std::int32_t Reading::count(const Written& setting, std::int32_t least) {
    const auto number = model::config::read_number(model::config::trimmed(setting.value));
    if (number && *number >= least && *number <= 100'000) return static_cast<std::int32_t>(*number);
    const std::string name = unresolved_in(setting.value);
    refuse(setting.path, setting.line,
           fmt::format("{} {}; expected a number from {} to 100000", setting.key,
                       name.empty() ? "is missing or invalid"
                                    : "depends on " + name + ", which is not resolved",
                       least));
    return least;
}

bool has_any_part(std::string_view text, std::string_view words) {
    for (const std::string_view word : model::config::Words(words)) {
        if (text.find(word) != text.npos) return true;
    }
    return false;
}

bool decides_loss(std::string_view key) {
    return has_any_part(key,
                        "replication.factor min.insync min.isr unclean.leader.election.enable "
                        "flush.m flush.interval cleanup.policy acks idempotence retries "
                        "auto.commit auto.offset.reset isolation.level process.roles");
}

std::string unresolved_in(std::string_view value) {
    static const std::string kLetters = std::string(kVariableLetters) + ".";
    constexpr std::pair<std::string_view, std::string_view> kBrackets[] = {
        {"${", "}"}, {"{{", "}}"}, {"{%", "%}"}, {"<%", "%>"}, {"$(", ")"}, {"$", ""}};
    for (const auto& [opening, closing] : kBrackets) {
        const std::size_t begin = value.find_first_of(kLetters, value.find(opening));
        if (begin == value.npos) continue;
        // Only the first word is shown: a default value after it may be a secret.
        const std::size_t size = value.find_first_not_of(kLetters, begin) - begin;
        return fmt::format("{}{}{}", opening, value.substr(begin, size), closing);
    }
    return {};
}

std::vector<std::string> parts_of(std::string_view text, char separator) {
    std::vector<std::string> parts;
    for (const std::string_view part : model::config::Words(text, separator)) {
        if (!model::config::trimmed(part).empty()) parts.emplace_back(model::config::trimmed(part));
    }
    return parts;
}

}  // namespace assize::scenarios::audit
