#include "scenarios/audit/read/reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "model/config/key_definitions.h"
#include "model/config/key_text.h"
#include "model/config/ranges.h"
#include "model/config/value.h"
#include "model/config/words.h"
#include "sim/spelling.h"

namespace assize::scenarios::audit {

namespace {

using model::config::Scope;

void add_note_once(std::vector<Note>& notes, Note note) {
    if (std::ranges::find(notes, note.text, &Note::text) == notes.end()) {
        notes.push_back(std::move(note));
    }
}

/// Returns the first node in a YAML tree whose key or text mentions a replication setting. Returns
/// null if there is no such node.
const Yaml* replication_setting_in(const Yaml& node) {
    // Skip these parts of Strimzi resources. They contain unrelated settings, or copies of settings
    // that appear elsewhere.
    if (node.key == "cruiseControl" || node.key == "metadata") return nullptr;
    if (names_replication(node.key) || names_replication(node.text)) return &node;
    for (const Yaml& child : node.children) {
        if (const Yaml* found = replication_setting_in(child)) return found;
    }
    return nullptr;
}

void note_stray_line(Reading& reading, model::config::Scope scope, const Written& setting) {
    if ((scope == Scope::kBroker || scope == Scope::kTopic) && names_replication(setting.key)) {
        return reading.reject(
            setting.path, setting.line,
            "this line seems to configure replication, but Kafka would ignore it; "
            "expected a key such as default.replication.factor with a value");
    }
    // The line may be a part of a secret, so the note names only the key that it resembles.
    for (const std::string_view key : {"acks", "retries"}) {
        if (scope != Scope::kProducer || !sim::most_similar(setting.key, {&key, 1}, key.size() / 2))
            continue;
        return reading.ignore(Note::Weight::kLoss,
                              fmt::format("Kafka ignores an unknown key; did you mean {}?", key),
                              setting.path, setting.line);
    }
    reading.ignore_line(setting.path, setting.line);
}

void note_unknown_key(Reading& reading, model::config::Scope scope, const Written& setting) {
    const std::string& key = setting.key;
    // An application may read a key such as "producer.acks", remove the prefix, and pass "acks" to
    // its client. The audit cannot know whether this happens, so it reports an error if the key
    // affects data loss.
    const bool is_client = scope == Scope::kProducer || scope == Scope::kConsumer;
    for (const std::string_view prefix : {"producer.", "consumer.", "kafka."}) {
        const std::size_t at = key.rfind(prefix);
        if (!is_client || at == key.npos) continue;
        const std::string rest = key.substr(at + prefix.size());
        if (decides_loss(rest) &&
            (find_key(Scope::kProducer, rest) || find_key(Scope::kConsumer, rest))) {
            return reading.reject(
                setting.path, setting.line,
                fmt::format("{} is a key of an application; expected {}", key, rest));
        }
    }
    const std::string unknown = "Keys that Assize does not know";
    // The search for a similar key is slow, so skip it if there are many unknown keys.
    const bool are_many =
        reading.ignored_names.contains(unknown) && reading.ignored_names[unknown].size() > 200;
    const auto nearest = are_many ? std::nullopt : model::config::nearest_key(scope, key);
    if (!nearest || !sim::most_similar(key, {&*nearest, 1}, decides_loss(*nearest) ? 4 : 2)) {
        reading.ignored_names[unknown].insert(key);
        return;
    }
    reading.ignore(decides_loss(*nearest)               ? Note::Weight::kLoss
                   : has_any_part(*nearest, "listener") ? Note::Weight::kOutage
                                                        : Note::Weight::kNone,
                   fmt::format("Kafka ignores the unknown key {}; did you mean {}?", key, *nearest),
                   setting.path, setting.line);
}

/// Returns the keys directly below `prefix` that occur in the paths of `read`, but not in `map`.
std::vector<std::string_view> absent_keys(const Yaml& map, std::string_view read,
                                          const std::string& prefix) {
    std::vector<std::string_view> keys;
    for (std::string_view path : model::config::Words(read)) {
        if (!path.starts_with(prefix)) continue;
        path.remove_prefix(prefix.size());
        const std::string_view key = path.substr(0, path.find('.'));
        if (map[key].line == 0) keys.push_back(key);
    }
    return keys;
}

}  // namespace

std::vector<Manifest> manifests_in(std::span<const InputFile> files) {
    std::vector<Manifest> found;
    for (const InputFile& file : files) {
        for (const Yaml& root : file.documents) {
            for (const Yaml& each :
                 root["items"] ? std::span(root["items"].children) : std::span(&root, 1)) {
                if (each["apiVersion"] && each["kind"]) found.push_back({file, each});
            }
        }
    }
    return found;
}

void Reading::reject(const std::string& path, int line, std::string message) {
    FileError error{path, line, line == 0 ? 0 : 1, std::move(message)};
    if (errors.size() < 20 && !sim::contains(errors, error)) errors.push_back(error);
}

void Reading::assume(Note::Weight weight, std::string text, const std::string& path, int line) {
    add_note_once(deployment.assumed, {weight, std::move(text), path, line});
}

void Reading::ignore(Note::Weight weight, std::string text, const std::string& path, int line) {
    add_note_once(deployment.ignored, {weight, std::move(text), path, line});
}

void Reading::ignore_unread(const InputFile& file, const Yaml& map, std::string_view read,
                            const std::string& prefix) {
    const std::string paths = fmt::format(" {} ", read);
    const auto absent = absent_keys(map, read, prefix);
    for (const Yaml& each : map.children) {
        const std::string path = prefix + each.key;
        if (each.is_empty() || paths.find(" " + path + " ") != paths.npos) continue;
        const std::string meant = meant_by(each.key, absent);
        if (each.kind == Yaml::Kind::kMap && paths.find(" " + path + ".") != paths.npos) {
            ignore_unread(file, each, read, path + ".");
        } else if (const Yaml* found = replication_setting_in(each)) {
            reject(file.path, found->line,
                   fmt::format("{} seems to configure replication, but its effect is not known; {}",
                               path,
                               meant.empty() ? "expected it among the file's other Kafka settings"
                                             : "did you mean " + meant + "?"));
        } else if (!meant.empty()) {
            ignore(Note::Weight::kLoss,
                   fmt::format("The key {} is not read; did you mean {}?", path, meant), file.path,
                   each.line);
        } else {
            ignored_names["These keys of " + file.path + " are not read"].insert(path);
        }
    }
}

void Reading::ignore_line(const std::string& path, int line) {
    ignored_names["Lines of " + path + " without a setting of Kafka"].insert(
        fmt::format("line {}", line));
}

void Reading::ignore_overridden(const std::string& path, int line) {
    ignore(Note::Weight::kLoss,
           fmt::format("Line {} of {} has no effect, because a later line has the same key.", line,
                       path));
}

void Reading::note_override(const Written& earlier, const Written& later) {
    if (earlier.line == 0 || earlier.value == later.value) return;
    // Name only a key that affects data loss, because any other key may be a part of a secret.
    const bool matters = decides_loss(key_of_variable(later.key));
    ignore(matters ? Note::Weight::kLoss : Note::Weight::kNone,
           fmt::format("{} in line {} of {} is overridden by a different value in line {} of {}.",
                       matters ? later.key : "The setting", earlier.line, earlier.path, later.line,
                       later.path));
}

void Reading::guess(Note::Guess part, std::string text, const std::string& path, int line) {
    assume(Note::Weight::kLoss, text, path, line);
    sim::find_by(deployment.assumed, text, &Note::text)->guess = part;
}

void Reading::report_rack(std::int32_t broker, const std::string& rack, const std::string& path,
                          int line) {
    std::optional<std::string>& known = deployment.state.brokers[broker].rack;
    if (known && known != rack) {
        reject(path, line,
               fmt::format("broker {} has the rack '{}', but --racks or another input says '{}'",
                           broker, rack, *known));
    }
    known = rack;
}

void Reading::doubt_cluster(std::string text, const std::string& path, int line) {
    add_note_once(deployment.assumed, {.weight = Note::Weight::kLoss,
                                       .text = std::move(text),
                                       .path = path,
                                       .line = line,
                                       .doubts_cluster = true});
}

void Reading::set(model::config::Scope scope, const Written& setting,
                  model::config::Settings& config) {
    using model::config::KeyType;
    const auto& [key, value, path, line] = setting;
    const model::config::KeyDefinition* definition = model::config::find_key(scope, key);
    if (!definition && !model::config::find_listener_key(key) && may_be_secret(key, value)) {
        return note_stray_line(*this, scope, setting);
    }
    // The table of keys omits the keys of authorizers and single listeners, and some old keys.
    if (!definition && scope == Scope::kBroker &&
        !has_any_part(key, "listener.name. advertised.host.name advertised.port super.users .acl"))
        return note_unknown_key(*this, scope, setting);
    if (has_any_part(key,
                     "listener advertised. sasl. ssl. security. authorizer. super.users .acl "
                     "password secret principal. delegation.") ||
        (definition && definition->type == KeyType::kPassword)) {
        ignored_names["Listeners, TLS, SASL and ACLs are not simulated"].insert(key);
        return;
    }
    if (!definition) return note_unknown_key(*this, scope, setting);
    // A free-text value can contain a secret, so keep it only if the simulation needs it.
    const bool is_text = definition->type == KeyType::kString ||
                         definition->type == KeyType::kList || definition->type == KeyType::kClass;
    if (is_text && definition->documentation.empty()) {
        ignored_names["The values of these keys are not read"].insert(key);
    } else if (const std::string name = unresolved_in(value); name.empty()) {
        // The release is not known yet. keep_simulated_keys() applies its ranges.
        auto text = canonical_text(*definition, value);
        if (!text)
            text = canonical_text(in_release(model::config::Release::k3_9, *definition), value);
        if (text)
            config[key] = *text;
        else
            reject(path, line,
                   fmt::format("invalid value of {}; expected {}{}", key,
                               model::config::allowed_values(*definition),
                               value.find('#') == value.npos
                                   ? ""
                                   : ". A comment needs its own line, because Kafka reads the "
                                     "text after # as a part of the value"));
    } else if (decides_loss(key)) {
        reject(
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
    reject(setting.path, setting.line,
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

std::string meant_by(std::string_view word, std::span<const std::string_view> known) {
    const auto found = sim::most_similar(word, known, word.size() < 8 ? 1 : 2);
    return std::string(found && found->edits > 0 ? found->word : "");
}

std::string key_of_variable(std::string_view name) {
    std::string key = model::config::lowered(name);
    std::ranges::replace(key, '_', '.');
    return key;
}

bool decides_loss(std::string_view key) {
    return has_any_part(key,
                        "replication.factor min.insync min.isr unclean.leader.election.enable "
                        "flush.m flush.interval cleanup.policy acks idempotence retries "
                        "auto.commit auto.offset.reset isolation.level process.roles");
}

bool names_replication(std::string_view text) {
    std::string letters = model::config::lowered(text);
    std::erase_if(letters, [](char each) { return each == '.' || each == '_'; });
    return has_any_part(letters, "replicationfactor insyncreplicas minisr uncleanleader");
}

std::string unresolved_in(std::string_view value) {
    static const std::string kLetters = std::string(kVariableLetters) + ".";
    constexpr std::pair<std::string_view, std::string_view> kBrackets[] = {
        {"${", "}"}, {"{{", "}}"}, {"{%", "%}"}, {"<%", "%>"}, {"$(", ")"}, {"$", ""}};
    for (const auto& [opening, closing] : kBrackets) {
        const std::size_t begin = value.find_first_of(kLetters, value.find(opening));
        if (begin == value.npos) continue;
        // Show only the variable's name, because a default value after the name may be a secret.
        const std::size_t size = value.find_first_not_of(kLetters, begin) - begin;
        std::string name(value.substr(begin, size));
        // The readers of containers create these variables for $HOSTNAME and the fields of a pod.
        if (name == "metadata_name") return "the host name";
        if (has_any_part("{" + name, "{metadata_ {status_ {spec_"))
            return name.replace(name.find('_'), 1, ".");
        return fmt::format("{}{}{}", opening, name, closing);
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
