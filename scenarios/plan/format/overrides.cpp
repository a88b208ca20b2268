#include "scenarios/plan/format/overrides.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <vector>

#include "model/config/key_definitions.h"
#include "model/config/parse.h"
#include "model/config/unsupported.h"
#include "model/security/jaas.h"
#include "scenarios/plan/format/toml_text.h"
#include "scenarios/plan/hidden_text.h"
#include "scenarios/plan/permissions.h"
#include "sim/numbers.h"

namespace assize::scenarios::format {

namespace {

// Returns the position of the first `wanted` outside quotes. The search starts at `at`.
std::size_t find_outside_quotes(std::string_view text, char wanted, std::size_t at) {
    bool quoted = false;
    for (; at < text.size(); ++at) {
        if (text[at] == '"') quoted = !quoted;
        if (!quoted && text[at] == wanted) return at;
    }
    return std::string_view::npos;
}

// Splits a key at its dots. Returns std::nullopt if any part is empty, or if there are too many.
std::optional<std::vector<std::string>> path_of(std::string_view key) {
    constexpr std::size_t kMaxParts = 100;
    std::vector<std::string> path;
    std::size_t begin = 0;
    while (true) {
        const std::size_t end = find_outside_quotes(key, '.', begin);
        std::string name(key.substr(begin, end == std::string_view::npos ? end : end - begin));
        std::erase(name, '"');
        if (name.empty() || path.size() == kMaxParts) return std::nullopt;
        path.push_back(std::move(name));
        if (end == std::string_view::npos) return path;
        begin = end + 1;
    }
}

void put_location(Value& value, SourceLocation location) {
    value.location = location;
    if (Table* table = value.table()) {
        for (Entry& each : table->entries) {
            each.location = location;
            put_location(each.value, location);
        }
    } else if (auto* array = std::get_if<Array>(&value.is)) {
        for (Value& each : *array) put_location(each, location);
    }
}

// Parses the value as TOML. If that fails, the value is used as a plain string, so that users do
// not need double quotes on the command line.
Value value_of(const std::string& text) {
    auto parsed = read_toml("value = " + text, "");
    if (parsed && parsed->entries.size() == 1) return std::move(parsed->entries[0].value);
    return Value::of(text);
}

// Returns the child `name` of `at`, and creates the child if it is missing. Returns null after an
// error.
Value* step(ParseContext& context, SourceLocation location, Value& at, const std::string& name,
            const std::string& so_far) {
    const auto index = sim::parse_number<std::size_t>(name);
    // A missing key is first created as an empty table. If the next part of the path is an index,
    // as in "topic.0", turn that table into an array.
    if (index && at.table() && at.table()->entries.empty()) at.is = Array{};
    if (auto* array = std::get_if<Array>(&at.is)) {
        if (!index || *index > array->size()) {
            context.reject(location,
                           fmt::format("'{}' has {} elements, counted from 0: there is no "
                                       "'{}'",
                                       so_far, array->size(), name));
            return nullptr;
        }
        if (*index == array->size()) array->push_back({.is = Table{}, .location = location});
        return &(*array)[*index];
    }
    Table* table = at.table();
    if (!table) {
        context.reject(location,
                       fmt::format("'{}' is {}, and has no '{}'", so_far, describe(at), name));
        return nullptr;
    }
    if (Entry* entry = table->find(name)) return &entry->value;
    table->entries.push_back(
        Entry{.key = name, .location = location, .value = {.is = Table{}, .location = location}});
    return &table->entries.back().value;
}

void apply(ParseContext& context, SourceLocation location, const std::string& setting,
           Value& file) {
    const std::size_t equals = find_outside_quotes(setting, '=', 0);
    const auto path = equals == std::string::npos
                          ? std::nullopt
                          : path_of(std::string_view(setting).substr(0, equals));
    if (!path) {
        return context.reject(location,
                              "expected key=value, such as cluster.brokers=5 or "
                              "topic.0.config.min.insync.replicas=1");
    }
    Value* at = &file;
    std::string so_far;
    for (const std::string& name : *path) {
        at = step(context, location, *at, name, so_far);
        if (!at) return;
        so_far += (so_far.empty() ? "" : ".") + name;
    }
    *at = value_of(setting.substr(equals + 1));
    put_location(*at, location);
}

// Returns true if the value at `path` is a password. `path` consists of the keys that lead from the
// top of the file to the value, joined by dots.
bool is_password(std::string_view path) {
    using model::config::KeyType;
    using model::config::Scope;
    const bool concerns_kafka =
        path.find("config.") != path.npos || path.starts_with(".ssl") || path.starts_with(".sasl");
    // The next two checks cover password keys that Kafka 4.4 does not define. Such keys belong to
    // scenario files, plugins or earlier Kafka releases.
    if (path.ends_with(".password") || path.ends_with(".delegation.token.master.key")) return true;
    if (concerns_kafka && path.ends_with(".secret")) return true;
    // An unknown key also counts as a password if it contains one of the words below. It may be a
    // misspelt password key, or a part of a JAAS line.
    const auto has = [&](const char* word) { return path.find(word) != path.npos; };
    const bool may_be_secret =
        concerns_kafka
            ? std::ranges::any_of(std::array{"ssl", "sasl", "jaas", "passw", "secret", "token",
                                             "keystore", "truststore", ".user_", "auth.",
                                             "credential", "api.key", "access.key"},
                                  has)
            : has(".user.") && path.substr(path.rfind('.')).starts_with(".p");
    while (true) {
        for (const Scope scope : {Scope::kBroker, Scope::kProducer, Scope::kConsumer}) {
            if (const auto* definition = model::config::find_key(scope, path))
                return definition->type == KeyType::kPassword;
        }
        const std::size_t dot = path.find('.');
        if (dot == std::string_view::npos) return may_be_secret;
        path.remove_prefix(dot + 1);
    }
}

std::string hidden_text(std::string_view path, const std::string& text, Secrets& secrets) {
    if (!path.ends_with("sasl.jaas.config")) return secrets.hide(text);
    auto line = model::security::Jaas::parse(text);
    if (!line) return secrets.hide(text);
    for (auto& [name, value] : line->options) {
        if (name != "username") value = secrets.hide(value);
    }
    return line->text();
}

// Replaces all passwords in `value` by stand-ins. Returns true if it found any password.
bool hide_passwords_at(const std::string& path, Value& value, Secrets& secrets) {
    bool found = false;
    if (Table* table = value.table()) {
        for (Entry& each : table->entries) {
            found |= hide_passwords_at(path + "." + each.key, each.value, secrets);
        }
    } else if (auto* array = std::get_if<Array>(&value.is)) {
        for (Value& each : *array) found |= hide_passwords_at(path, each, secrets);
    } else if (is_password(path)) {
        value.is = hidden_text(path, setting_text(value).value_or(""), secrets);
        found = true;
    } else if (value.text() && path.find("config.") != path.npos) {
        std::string shown = without_secrets(*value.text(), TextKind::kSetting);
        found = shown != *value.text();
        value.is = std::move(shown);
    }
    return found;
}

// Checks the value at `path`, which has the same form as in is_password(). A relative file name
// starts at the folder `base`.
sim::Result<void, std::string> confine_name(const ParseContext& context, const std::string& path,
                                            const Value& value, const std::filesystem::path& base) {
    const std::string& name = *value.text();
    if (path == ".scenario" && !is_file_name(name))
        return sim::Failure(std::string("expected a name without '/', because it names a folder"));
    if ((path == ".producer.file" || path == ".producer.binary_file") && value.location.option == 0)
        return confine_path(base / name, {std::filesystem::path(context.path()).parent_path()});
    if (path.starts_with(".kafka.releases.") || path.ends_with(".rolling_restart.release"))
        return confine_release(name);
    if ((path == ".on" || path == ".clients") && name.find(':') != name.npos)
        return confine_release(name.substr(name.find(':') + 1));
    return {};
}

void confine_names_at(ParseContext& context, const std::string& path, const Value& value,
                      const std::filesystem::path& base) {
    constexpr std::string_view kVaried = ".hunt.vary.";
    if (const Table* table = value.table()) {
        for (const Entry& each : table->entries)
            confine_names_at(context, path + "." + each.key, each.value, base);
    } else if (const Array* array = value.array()) {
        for (const Value& each : *array) confine_names_at(context, path, each, base);
    } else if (path.starts_with(kVaried)) {
        // A hunt applies this value like a --set, although it does not come from the command line.
        const std::string setting =
            path.substr(kVaried.size()) + "=" + setting_text(value).value_or("");
        const std::size_t equals = find_outside_quotes(setting, '=', 0);
        const auto names = path_of(std::string_view(setting).substr(0, equals));
        if (equals == setting.npos || !names) return;
        std::string varied;
        for (const std::string& name : *names) {
            if (!sim::parse_number<std::size_t>(name)) varied += "." + name;
        }
        Value drawn = value_of(setting.substr(equals + 1));
        put_location(drawn, value.location);
        if (!varied.starts_with(".hunt")) confine_names_at(context, varied, drawn, "");
    } else if (value.text()) {
        const auto allowed = confine_name(context, path, value, base);
        if (!allowed) context.reject(value.location, allowed.error());
    }
}

}  // namespace

bool confine_names(ParseContext& context, Value& file) {
    // A folder needs no permission if --on or --clients replaces it.
    for (const auto& target : permissions().targets) {
        Entry* entry = file.table()->find(target.first);
        if (!entry || !entry->value.text() ||
            confine_name(context, "." + entry->key, entry->value, ""))
            continue;
        entry->value.is = target.second;
        if (target.second != "model") continue;
        std::erase_if(file.table()->entries,
                      [&](const Entry& each) { return each.key == target.first; });
    }
    const std::size_t before = context.error_count();
    confine_names_at(context, "", file, std::filesystem::path(context.path()).parent_path());
    return context.error_count() == before;
}

void apply_settings(ParseContext& context, std::span<const std::string> settings,
                    std::size_t before, Value& file) {
    for (std::size_t i = 0; i < settings.size(); ++i) {
        apply(context, {.option = static_cast<int>(before + i) + 1}, settings[i], file);
    }
}

void apply_broker_file(const BrokerFile& broker_file, Value& file) {
    Value* at = &file;
    for (const std::string_view name : {"cluster", "config"}) {
        Table* table = at->table();
        if (!table) return;  // The reader of [cluster] reports this error later.
        if (!table->find(name)) table->add(std::string(name), Value::of(Table()));
        at = &table->find(name)->value;
    }
    if (!at->table()) return;
    int option = 0;
    for (const BrokerFile::Property& each : broker_file.properties) {
        const SourceLocation location{.option = ++option};
        // Hide the values of unknown keys. They have no effect, and may be the secrets of a plugin.
        const bool is_unknown = !sim::contains(permissions().settings, each.key) &&
                                !find_key(model::config::Scope::kBroker, each.key) &&
                                !model::config::find_listener_key(each.key) &&
                                !model::config::reason_retired(each.key);
        const std::string key = is_unknown && may_be_secret(each.key, each.value)
                                    ? fmt::format("[hidden-line-{}]", each.line)
                                    : each.key;
        const std::string value =
            is_unknown && !is_password(".config." + key) ? "[hidden]" : each.value;
        at->table()->entries.push_back(
            {.key = key, .location = location, .value = {.is = value, .location = location}});
    }
}

void hide_passwords(Value& file, Secrets& secrets) {
    if (!file.table()) return;
    // Real programs need the table [app] as it is. See plan_without_secrets() for their reports.
    for (Entry& each : file.table()->entries) {
        if (each.key != "app") hide_passwords_at("." + each.key, each.value, secrets);
    }
}

std::string without_passwords(std::string_view key, const std::string& value, Secrets& secrets) {
    const std::string path = fmt::format(".config.{}", key);
    return is_password(path) ? hidden_text(path, value, secrets)
                             : without_secrets(value, TextKind::kSetting);
}

std::string without_passwords(const std::string& setting, Secrets& secrets) {
    const std::size_t equals = find_outside_quotes(setting, '=', 0);
    // The user may have typed a wrong separator or an unclosed quote after a password key. Hide
    // everything after the key in that case.
    const std::size_t key_end = setting.find_first_of("=: ");
    if (key_end < equals && is_password("." + setting.substr(0, key_end)) &&
        setting.find_first_not_of(' ', key_end) != equals) {
        return setting.substr(0, key_end) + " [hidden]";
    }
    if (equals == std::string::npos) return setting;
    std::string path = "." + setting.substr(0, equals);
    std::erase_if(path, [](char c) { return c == '"' || c == ' '; });
    Entry entry{.key = "value", .location = {}, .value = value_of(setting.substr(equals + 1))};
    if (!hide_passwords_at(path, entry.value, secrets)) return setting;
    const std::string* text = entry.value.text();
    const std::string line = write_line(entry);
    return setting.substr(0, equals + 1) + (text ? *text : line.substr(line.find('=') + 2));
}

}  // namespace assize::scenarios::format
