// Reads Spring Boot's application.yml and application.properties.
// Source: KafkaProperties of Spring Boot 3, and its chapter "Externalized Configuration".

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <set>
#include <utility>

#include "model/config/iso_duration.h"
#include "model/config/key_text.h"
#include "scenarios/audit/read/clients.h"
#include "scenarios/audit/read/places.h"
#include "sim/stable_sort.h"

namespace assize::scenarios::audit {

namespace {

using model::config::Scope;

// Maps the properties under `spring.kafka.producer` and `spring.kafka.consumer` to Kafka's keys.
constexpr std::pair<std::string_view, std::string_view> kSpringProperties[] = {
    {"acks", "acks"},
    {"batch-size", "batch.size"},
    {"buffer-memory", "buffer.memory"},
    {"compression-type", "compression.type"},
    {"retries", "retries"},
    {"transaction-id-prefix", "transactional.id"},
    {"auto-commit-interval", "auto.commit.interval.ms"},
    {"auto-offset-reset", "auto.offset.reset"},
    {"enable-auto-commit", "enable.auto.commit"},
    {"fetch-max-wait", "fetch.max.wait.ms"},
    {"fetch-min-size", "fetch.min.bytes"},
    {"group-id", "group.id"},
    {"heartbeat-interval", "heartbeat.interval.ms"},
    {"isolation-level", "isolation.level"},
    {"max-poll-interval", "max.poll.interval.ms"},
    {"max-poll-records", "max.poll.records"},
};
constexpr std::string_view kSpringConnectionProperties[] = {
    "bootstrapservers", "clientid", "key", "value", "ssl", "security"};
constexpr const char* kUnreadSpringProperties = "Properties of the application that are not read";
constexpr std::pair<std::string_view, std::int64_t> kSpringUnits[] = {
    {"ms", 1}, {"s", 1000},     {"m", 60'000},   {"h", 3'600'000}, {"d", 86'400'000},
    {"b", 1},  {"kb", 1 << 10}, {"mb", 1 << 20}, {"gb", 1 << 30},
};

// Normalizes a name for Spring's relaxed binding, in which "Group_ID", "groupId" and "group-id" are
// all equal.
std::string relaxed_name(std::string_view name) {
    std::string relaxed = model::config::lowered(name);
    std::erase_if(relaxed, [](char each) { return each == '-' || each == '_'; });
    return relaxed;
}

// Appends a name to its parent and removes brackets. Both "a[b.c]" and "a.[b.c]" become "a.b.c".
std::string joined_name(const std::string& parent, std::string name) {
    std::ranges::replace(name, '[', '.');
    std::erase(name, ']');
    return fmt::format("{}", fmt::join(parts_of(parent + "." + name, '.'), "."));
}

// One YAML document, or the properties between two "#---" lines. The keys are Spring's names.
struct SpringDocument {
    const InputFile* file;
    std::vector<ClientSetting> settings = {};
    /// The YAML maps of the document, keyed by their relaxed_name(). A properties file has no maps.
    std::map<std::string, const Yaml*> maps = {};
    int last_line = 0;  // The document's last line. Used only for a properties file.
    std::vector<int> repeated_lines = {};  // The properties that a later line overrides.

    // Returns the values of a property that is a YAML list or a comma-separated list.
    std::vector<std::string> list(std::string_view name) const {
        std::string values;
        for (const auto& each : settings) {
            if (relaxed_name(each.written.key) == name) values += "," + each.written.value;
        }
        return parts_of(values, ',');
    }

    bool has(std::string_view prefix) const {
        return std::ranges::any_of(settings, [&](const ClientSetting& each) {
            return relaxed_name(each.written.key).starts_with(prefix);
        });
    }

    // Returns the place at which to add a property. In YAML, the property goes into the deepest map
    // that already exists on its path. For example, "a.b.c" goes into the map "a" if "a.b" does not
    // exist.
    Place place_for(const std::string& name) const {
        if (maps.empty()) return {{Edit::Kind::kInsert, name + "={value}", file->path, last_line}};
        for (auto dot = name.rfind('.'); dot != name.npos; dot = name.rfind('.', dot - 1)) {
            const auto found = maps.find(relaxed_name(name.substr(0, dot)));
            if (found == maps.end()) continue;
            return place_in(*file, *found->second, parts_of(name.substr(dot + 1), '.'));
        }
        return place_in(*file, *maps.at(""), {name});
    }

    void add(const Yaml& node, const std::string& name) {
        if (node.kind == Yaml::Kind::kMap && !node.is_in_flow) maps[relaxed_name(name)] = &node;
        for (const Yaml& child : node.children) add(child, joined_name(name, child.key));
        if (node.kind != Yaml::Kind::kScalar) return;
        settings.push_back({{name, node.text, file->path, node.line}, place_in(*file, node, {})});
    }
};

std::vector<SpringDocument> spring_documents_of(const InputFile& file) {
    std::vector<SpringDocument> documents;
    if (!file.documents.empty() && !file.path.ends_with(".properties")) {
        for (const Yaml& each : file.documents) {
            documents.push_back({.file = &file, .maps = {{"", &each}}});
            documents.back().add(each, "");
        }
        return documents;
    }
    if (file.properties.empty()) return documents;  // The file is empty or has another format.
    std::string text;
    for (int line = 1, begin = 0; line <= std::ssize(file.lines); ++line) {
        const std::string& each = file.lines[static_cast<std::size_t>(line - 1)];
        text += each + "\n";
        const bool is_separator = each == "#---" || each == "!---";
        if (!is_separator && line < std::ssize(file.lines)) continue;
        documents.push_back({.file = &file, .last_line = line - is_separator});
        for (auto property : read_properties(text, file.path).value_or(BrokerFile()).properties) {
            property.line += begin;
            const std::string value(model::config::trimmed(property.value));
            documents.back().settings.push_back(
                {{joined_name("", property.key), value, file.path, property.line},
                 place_of(file, property)});
        }
        for (const int own : overridden_lines(text))
            documents.back().repeated_lines.push_back(begin + own);
        text.clear();
        begin = line;
    }
    return documents;
}

// Returns "prod" for application-prod.yml. Returns an empty string if the name has no profile.
std::string profile_in_name(const InputFile& file) {
    constexpr std::string_view kPrefix = "application-";
    const std::string stem = std::filesystem::path(file.path).stem();
    return stem.starts_with(kPrefix) ? stem.substr(kPrefix.size()) : "";
}

// Returns true if a Spring profile expression matches the active profiles.
// Departs: parentheses are ignored, and & binds more tightly than |.
bool matches_profiles(const std::string& expression, const std::set<std::string>& active) {
    return std::ranges::any_of(parts_of(expression, '|'), [&](const std::string& alternative) {
        return std::ranges::all_of(parts_of(alternative, '&'), [&](std::string name) {
            const bool is_negated = name.find('!') != name.npos;
            std::erase_if(name, [](char each) { return std::string_view("!() ").find(each) < 4; });
            return active.contains(name) != is_negated;
        });
    });
}

// The files of one application.
class SpringApplication {
public:
    SpringApplication(std::vector<const InputFile*> files, Reading& reading) : reading_(reading) {
        // In Spring, a properties file overrides a YAML file, and a profile overrides both.
        sim::stable_partition(files, [](auto* it) { return !it->path.ends_with(".properties"); });
        sim::stable_partition(files, [](auto* it) { return profile_in_name(*it).empty(); });
        std::vector<SpringDocument> all;
        for (const InputFile* file : files) {
            for (auto& each : spring_documents_of(*file)) all.push_back(std::move(each));
        }
        path_ = files.front()->path;
        const auto is_conditional = [](const auto& each) { return !conditions_of(each).empty(); };
        std::ranges::remove_copy_if(all, std::back_inserter(documents_), is_conditional);
        const std::set<std::string> active = active_profiles(files);
        documents_.clear();
        for (const SpringDocument& document : all) {
            const auto conditions = conditions_of(document);
            const auto holds = [&](const auto& each) { return matches_profiles(each, active); };
            if (conditions.empty() || std::ranges::any_of(conditions, holds)) {
                documents_.push_back(document);
            } else if (document.has("spring.kafka.")) {
                inactive_ =
                    fmt::format("The profile {} is not active (spring.profiles.active is {}).",
                                fmt::join(conditions, ", "), fmt::join(active, ", "));
                reading_.ignore(Note::Weight::kLoss, inactive_, document.file->path,
                                document.settings.front().written.line);
            }
        }
    }

    void add_clients() {
        if (!has("spring.kafka.")) {
            const std::string why = inactive_.empty() ? "" : ". " + inactive_;
            return reading_.reject(path_, 0, "expected settings below spring.kafka" + why);
        }
        if (has("spring.cloud.stream.")) {
            reading_.ignore(Note::Weight::kLoss,
                            "Spring Cloud Stream has settings and defaults of its own, such as "
                            "required-acks=1: only spring.kafka is read.",
                            path_);
        }
        note_unread();
        const bool produces = has("spring.kafka.producer.") || has("spring.kafka.template.");
        const bool consumes = has("spring.kafka.consumer.") || has("spring.kafka.listener.");
        const auto has_common = [&](Scope scope) {
            return std::ranges::any_of(below("spring.kafka.properties."), [&](const auto& each) {
                return is_only_of(scope, each.written.key) && affects_delivery(each.written.key);
            });
        };
        if (produces || !consumes || has_common(Scope::kProducer)) {
            add(Scope::kProducer, "spring.kafka.producer.");
        }
        if (consumes || !produces || has_common(Scope::kConsumer)) {
            add(Scope::kConsumer, "spring.kafka.consumer.");
        }
    }

private:
    // Adds notes about the Kafka-related properties that add() does not read.
    void note_unread() {
        for (const SpringDocument& document : documents_) {
            for (const int line : document.repeated_lines)
                reading_.ignore_overridden(document.file->path, line);
            for (const auto& [own, place] : document.settings) {
                note_misspelt_section(own);
                const std::string name = relaxed_name(own.key);
                if (name == "spring.config.import" || name.starts_with("spring.kafka.streams.")) {
                    reading_.ignore(
                        Note::Weight::kLoss,
                        name.ends_with("import")
                            ? "Files of spring.config.import are read only if they are given too."
                            : "Kafka Streams is not simulated: spring.kafka.streams is not read.",
                        own.path, own.line);
                }
                const bool is_read = has_any_part(
                    name, "spring.kafka.producer. spring.kafka.consumer. spring.kafka.properties.");
                if (has_any_part(name, "kafka") &&
                    (!is_read || has_any_part(name, ".properties.spring."))) {
                    reading_.ignored_names[kUnreadSpringProperties].insert(own.key);
                }
            }
        }
    }

    // Adds a note for a property such as spring.kafka.prodcuer.acks.
    void note_misspelt_section(const Written& own) {
        constexpr std::string_view kSections[] = {"spring.kafka.producer", "spring.kafka.consumer",
                                                  "spring.kafka.properties"};
        auto parts = parts_of(relaxed_name(own.key), '.');
        parts.resize(3);
        const std::string section = fmt::format("{}", fmt::join(parts, "."));
        if (const std::string meant = meant_by(section, kSections); !meant.empty())
            note_misspelling(section, meant, own);
    }

    void note_misspelling(const std::string& name, const std::string& meant, const Written& at) {
        reading_.ignore(Note::Weight::kLoss,
                        fmt::format("Spring Boot ignores {}; did you mean {}?", name, meant),
                        at.path, at.line);
    }

    // Returns true if only this kind of client (producer or consumer) has the key.
    static bool is_only_of(Scope scope, const std::string& key) {
        const Scope other = scope == Scope::kProducer ? Scope::kConsumer : Scope::kProducer;
        return model::config::find_key(scope, key) && !model::config::find_key(other, key);
    }

    static std::vector<std::string> conditions_of(const SpringDocument& document) {
        for (const char* name : {"spring.config.activate.onprofile", "spring.profiles"}) {
            if (auto conditions = document.list(name); !conditions.empty()) return conditions;
        }
        return parts_of(profile_in_name(*document.file), ',');
    }

    // Returns the active Spring profiles, which are normally the profiles that the configuration
    // activates. There is one exception. The user may pass profile files, such as
    // application-prod.yml. If the configuration activates none of these files' profiles, this
    // function returns the files' profiles.
    std::set<std::string> active_profiles(const std::vector<const InputFile*>& files) const {
        std::set<std::string> active, named;
        for (const SpringDocument& document : documents_) {
            for (const char* name : {"spring.profiles.active", "spring.profiles.include"}) {
                const auto text = fmt::format("{}", fmt::join(document.list(name), ","));
                for (const auto& each : parts_of(resolved(text).first, ',')) active.insert(each);
            }
        }
        for (const InputFile* file : files) named.insert(profile_in_name(*file));
        named.erase("");
        const auto is_active = [&](const std::string& name) { return active.contains(name); };
        if (!named.empty() && std::ranges::none_of(named, is_active)) return named;
        return active.empty() ? std::set<std::string>{"default"} : active;
    }

    bool has(std::string_view prefix) const {
        return std::ranges::any_of(documents_, [&](const auto& each) { return each.has(prefix); });
    }

    // Expands each placeholder "${name:default}" that can be resolved. A placeholder becomes the
    // value of the property `name`, or the default if this property is not set. Returns the
    // expanded text, and the name of the last property for which the default was used.
    std::pair<std::string, std::string> resolved(std::string text) const {
        // The limit is needed because properties can refer to each other in a cycle.
        constexpr int kMaxReplacements = 32;
        std::string defaulted;
        for (int round = 0; round < kMaxReplacements; ++round) {
            const std::size_t begin = text.find("${");
            if (begin == text.npos) break;
            std::size_t end = begin + 2;
            for (int depth = 1; end < text.size(); ++end) {
                depth += (text[end] == '{') - (text[end] == '}');
                if (depth == 0) break;
            }
            const std::string inner = text.substr(begin + 2, end - begin - 2);
            const std::string name = inner.substr(0, inner.find(':'));
            std::optional<std::string> value;
            for (const SpringDocument& document : documents_) {
                const auto found = document.list(relaxed_name(name));
                if (!found.empty()) value = fmt::format("{}", fmt::join(found, ","));
            }
            if (end == text.size() || (!value && name == inner)) break;
            if (!value) defaulted = name;
            text.replace(begin, end + 1 - begin, value ? *value : inner.substr(name.size() + 1));
        }
        return {text, defaulted};
    }

    // Converts Spring's durations, sizes and enum names to Kafka's notation.
    static std::string value_for_kafka(std::string_view key, const std::string& value) {
        std::string low = model::config::lowered(value);
        if (key.ends_with(".id") || !unresolved_in(value).empty()) return value;
        if (const auto duration = model::config::read_iso_duration(value)) {
            return std::to_string(*duration / sim::Duration::milliseconds(1));
        }
        const std::size_t digits = std::min(low.find_first_not_of("0123456789"), low.size());
        for (const auto& [unit, factor] : kSpringUnits) {
            if (digits == 0 || digits > 9 || low.substr(digits) != unit) continue;
            return std::to_string(std::stoll(low) * factor);
        }
        if (key != "isolation.level") return value;
        std::ranges::replace(low, '-', '_');
        return low;
    }

    // Returns the settings whose names start with `prefix`, and removes the prefix from their keys.
    std::vector<ClientSetting> below(const std::string& prefix) const {
        std::vector<ClientSetting> found;
        const auto depth = std::ranges::count(prefix, '.');
        for (const SpringDocument& document : documents_) {
            for (ClientSetting each : document.settings) {
                std::string& key = each.written.key;
                if (!relaxed_name(key).starts_with(prefix)) continue;
                for (int level = 0; level < depth; ++level) key.erase(0, key.find('.') + 1);
                // Skip keys that begin with "spring.", because they configure Spring's serializers
                // and not the Kafka client.
                if (!key.starts_with("spring.")) found.push_back(std::move(each));
            }
        }
        return found;
    }

    // Returns Kafka's key for a Spring property of a producer or a consumer. Adds a note if Spring
    // has no such property.
    std::optional<std::string> key_of(Scope scope, const std::string& prefix, const Written& own) {
        const std::string name = relaxed_name(own.key);
        std::string meant;
        const auto consider = [&](std::string_view written, std::string_view known) {
            const std::string relaxed = relaxed_name(known);
            if (!meant_by(written, std::array{std::string_view(relaxed)}).empty()) meant = known;
        };
        consider(name.substr(0, name.find('.')), "properties");
        for (const auto& [spring, key] : kSpringProperties) {
            if (!model::config::find_key(scope, key)) continue;
            if (name == relaxed_name(spring)) return std::string(key);
            consider(name, spring);
        }
        const auto begins = [&](std::string_view each) { return name.starts_with(each); };
        if (std::ranges::any_of(kSpringConnectionProperties, begins)) {
            reading_.ignored_names[kUnreadSpringProperties].insert(prefix + own.key);
        } else if (!meant.empty()) {
            note_misspelling(prefix + own.key, meant, own);
        } else if (!begins("properties.")) {
            reading_.ignore(Note::Weight::kLoss,
                            fmt::format("{0}{1} has no effect, since Spring Boot has no such "
                                        "property: Kafka's keys belong below {0}properties.",
                                        prefix, own.key),
                            own.path, own.line);
        }
        return std::nullopt;
    }

    void add(Scope scope, const std::string& prefix) {
        const auto has_kafka = [](const SpringDocument& each) { return each.has("spring.kafka."); };
        const SpringDocument& last =
            *std::find_if(documents_.rbegin(), documents_.rend(), has_kafka);
        Section section{.scope = scope,
                        .for_other_keys = last.place_for(prefix + "properties.{key}")};
        for (const auto& [name, key] : kSpringProperties) {
            // Do not use Spring's property max-poll-interval in an edit, because this property
            // requires Spring Boot 3.4 or later.
            if (key == "max.poll.interval.ms") continue;
            section.places.emplace(key, last.place_for(prefix + std::string(name)));
        }
        std::vector<ClientSetting> settings;
        if (scope == Scope::kConsumer) {
            // Spring disables auto-commit by default, and its listener container commits instead.
            // In every ack-mode, the container commits only after the listener has returned.
            settings.push_back({{"enable.auto.commit", "false", path_, 0},
                                last.place_for(prefix + "enable-auto-commit")});
        }
        const auto take = [&](ClientSetting each) {
            const auto [text, defaulted] = resolved(each.written.value);
            each.written.value = text;
            if (!defaulted.empty() && affects_delivery(each.written.key)) {
                reading_.defaulted_variables.insert(defaulted);
            }
            settings.push_back(std::move(each));
        };
        const Scope other = scope == Scope::kProducer ? Scope::kConsumer : Scope::kProducer;
        for (const ClientSetting& each : below("spring.kafka.properties.")) {
            if (!is_only_of(other, each.written.key)) take(each);
        }
        for (ClientSetting each : below(prefix)) {
            const auto key = key_of(scope, prefix, each.written);
            if (!key) continue;
            each.written.key = *key;
            take(each);
            std::string& value = settings.back().written.value;
            value = value_for_kafka(*key, value);
            if (value.empty()) settings.pop_back();
        }
        std::ranges::for_each(below(prefix + "properties."), take);
        add_client(last.file->source, settings, std::move(section), reading_);
    }

    // Returns false for ids, addresses and security settings, and true for all other keys.
    static bool affects_delivery(const std::string& key) {
        const auto begins = [&](const char* each) { return key.starts_with(each); };
        return !key.ends_with(".id") && !begins("sasl.") && !begins("ssl.") &&
               !begins("security.") && !begins("bootstrap.");
    }

    Reading& reading_;
    std::string path_;
    /// The documents that apply under the active profiles. A later document overrides an earlier
    /// document.
    std::vector<SpringDocument> documents_;
    // A sentence that names the last profile that was skipped because it is not active. The
    // sentence is added to the error if no Kafka settings are found.
    std::string inactive_;
};

bool is_spring_file(const InputFile& file) {
    return std::ranges::any_of(spring_documents_of(file), [](const SpringDocument& each) {
        return each.has("spring.kafka.") || each.has("spring.profiles") ||
               each.has("spring.application.") || each.has("spring.cloud.");
    });
}

// All files named application* in one folder form one application. Every other file is a separate
// application.
void read_spring_files(const std::vector<InputFile>& files, Reading& reading) {
    std::map<std::string, std::vector<const InputFile*>> applications;
    for (const InputFile& file : files) {
        const std::filesystem::path path(file.path);
        const bool is_part = path.stem().string().starts_with("application");
        applications[is_part ? path.parent_path() : path].push_back(&file);
    }
    for (const auto& [name, own] : applications) SpringApplication(own, reading).add_clients();
}

}  // namespace

const Reader kSpringBootReader{Format::kSpringBoot,
                               "application.yml or application.properties of Spring Boot",
                               is_spring_file, read_spring_files};

}  // namespace assize::scenarios::audit
