#include <fmt/format.h>

#include "model/config/key_text.h"
#include "model/config/value.h"
#include "scenarios/audit/read/containers.h"

namespace assize::scenarios::audit {

namespace {

struct ZooKeeperKey {
    std::string key;           // The key in [cluster.zookeeper].
    std::string_view in_file;  // The key in zoo.cfg.
    std::int64_t least;
    std::int64_t most;
};
const ZooKeeperKey kZooKeeperKeys[] = {
    {"tick_time", "tickTime", 10, 60'000},
    {"init_limit", "initLimit", 1, 1000},
    {"sync_limit", "syncLimit", 1, 1000},
    {"snap_count", "snapCount", 2, 1'000'000'000},
    {"commit_log_count", "commitLogCount", 1, 1'000'000},
};

void note_force_sync(const std::string& text, const std::string& path, int line, Reading& reading) {
    if (!has_any_part(text, "FORCE_SYNC= forceSync=") ||
        has_any_part(text, "FORCE_SYNC=yes forceSync=yes"))
        return;
    reading.ignore(Note::Weight::kLoss,
                   "ZooKeeper's forceSync is not simulated. With forceSync=no, a power loss can "
                   "destroy committed metadata, and the audit does not show this loss.",
                   path, line);
}

/// Stores the value of a key. Returns false if the value is unresolved or out of range.
bool put_zookeeper_value(const ZooKeeperKey& key, const Written& setting, Reading& reading) {
    const std::int64_t number = model::config::read_number(setting.value).value_or(0);
    if (number < key.least || number > key.most) return false;
    const std::int64_t used =
        reading.deployment.zookeeper_config.emplace(key.key, number).first->second;
    if (used != number) {
        reading.assume(
            Note::Weight::kOutage,
            fmt::format(
                "{} has different values, so all ZooKeeper servers get the first value, {}.",
                key.in_file, used),
            setting.path, setting.line);
    }
    return true;
}

/// Reads a line of zoo.cfg, or an option such as --tick_time.
void read_zookeeper_option(const Written& setting, Reading& reading) {
    const auto& [name, value, path, line] = setting;
    note_force_sync(name + "=" + value, path, line, reading);
    if (name.starts_with("server.")) reading.ensembles.back() += " " + value;
    bool is_ignored = name == "minSessionTimeout" || name == "maxSessionTimeout";
    for (const ZooKeeperKey& each : kZooKeeperKeys) {
        if (name == each.in_file || name == "--" + each.key)
            is_ignored = !put_zookeeper_value(each, setting, reading);
    }
    if (is_ignored)
        reading.ignore(Note::Weight::kOutage,
                       "The value of ZooKeeper's " + name + " is not simulated.", path, line);
}

/// Reads a variable that corresponds to a key of [cluster.zookeeper], or lists it as ignored.
void read_zookeeper_variable(const Written& setting, const std::string& prefix, Reading& reading) {
    const auto& [name, value, path, line] = setting;
    note_force_sync(name + "=" + value, path, line, reading);
    if (name == "ZOO_DATA_DIR" || name == "ZOO_DATA_LOG_DIR") return;  // Read with the volumes.
    if (name.ends_with("SERVERS") || has_any_part(name, "SERVER_1 SERVER_2 SERVER_COUNT"))
        reading.ensembles.back() += " " + value;
    if (!has_any_part(name, "ZOO_ ZK_ ZOOKEEPER_"))
        return ignore_variable(name, path, line, reading);
    const std::string own =
        model::config::lowered(name == "ZOO_SNAPCOUNT" ? "ZOO_SNAP_COUNT" : name);
    for (const ZooKeeperKey& each : kZooKeeperKeys) {
        if (own == model::config::lowered(prefix) + each.key &&
            put_zookeeper_value(each, setting, reading))
            return;
    }
    reading.ignored_names["These variables of ZooKeeper are not simulated"].insert(name);
}

}  // namespace

void read_zookeeper_settings(const Container& container, const std::string& prefix,
                             Reading& reading) {
    reading.ensembles.emplace_back();
    // Read the words first, because an image does not apply its variables to a mounted zoo.cfg.
    // Spaces or "=" separate a key from its value.
    std::string previous;
    for (const ShellWord& word : container.command) {
        for (const std::string& part : parts_of(word.text, '='))
            read_zookeeper_option({std::exchange(previous, part), part, word.path, word.line},
                                  reading);
    }
    for (const auto& [name, each] : container.environment)
        read_zookeeper_variable(each.setting, prefix, reading);
}

}  // namespace assize::scenarios::audit
