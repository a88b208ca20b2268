#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/audit/read/reader.h"

namespace assize::scenarios::audit {

// Functions that are shared by the readers of cluster configurations.

/// The settings of a topic, or of several identical nodes. The settings are added in order of
/// increasing precedence.
struct Configuration {
    std::string path;
    int line = 0;
    std::map<std::string, Written, std::less<>> settings = {};
    Section section = {.scope = model::config::Scope::kBroker};
    std::int32_t nodes = 1;
    bool has_volume = true;
    ErasedBy erased_by = ErasedBy::kNewContainer;
    bool is_edited = false;  // True if a start script may replace placeholders in the settings.
    Orchestration orchestration = {};  // Used only for containers.
    /// Values that all nodes of one cluster share, such as the cluster id. Each key is a noun
    /// phrase.
    std::vector<Written> identity = {};
    /// Each setting of a file that put() has replaced, and the setting that replaced it.
    std::vector<std::pair<Written, Written>> overrides = {};

    /// Stores a setting, and replaces any earlier value of its key. `place` says where to edit the
    /// setting. Without `place`, a fix that changes the setting adds a new entry to the file.
    void put(Written setting, std::optional<Place> place = std::nullopt);
    /// Sets settings that do not come from a file. `defaults` has the form "a=1 b=2".
    void put_defaults(std::string_view defaults);
    /// Sets all entries of a YAML map, or all properties in a YAML text.
    void put_all(const InputFile& file, const Yaml& node, Reading& reading);
    /// Stores all settings from a properties file.
    void put_all(const InputFile& file);
    /// Returns the value of a key, or an empty string if the key is not set.
    std::string operator[](std::string_view key) const;
};

/// The settings for internal topics in the server.properties that comes with Kafka.
inline constexpr std::string_view kSampleSettings =
    "offsets.topic.replication.factor=1 transaction.state.log.replication.factor=1 "
    "transaction.state.log.min.isr=1";

/// Adds the nodes and their sections. A node without an id gets an unused id. If `reading` has no
/// controllers or ZooKeeper servers yet, also adds the servers that the nodes' settings list.
///
/// Reports an error if there is a second cluster, if there is no broker, if an id is used twice, or
/// if the nodes list different quorums.
void add_nodes(const std::vector<Configuration>& configurations, Reading& reading);

/// Adds a topic and its section. A missing partition count or replication factor is taken from the
/// first broker. `replicas_key` is the key of the replication factor in `declaration`.
void add_topic(const InputFile& file, const Yaml& declaration, const std::string& name,
               const std::string& replicas_key, Reading& reading);

/// Assigns the brokers to three racks round-robin, and adds a note that gives `reason`.
void assume_three_racks(std::string_view reason, const std::string& path, int line,
                        Reading& reading);

/// Parses the release at the start of a text such as "3.7.1-debian". "3" means the last 3.x
/// release.
std::optional<KafkaVersion> version_at(std::string_view text);

/// Adds a note about an environment variable of a broker that does not become a Kafka setting.
void ignore_variable(const std::string& name, const std::string& path, int line, Reading& reading);

/// Gives the brokers the ids that appear in the topics' replica lists. These lists may name more
/// brokers than the deployment has. If the number of brokers was only assumed, the missing brokers
/// are added. If an input specified the number, an error is reported.
void match_brokers_with_replicas(Reading& reading);

/// If Deployment::state has the rack of each broker, gives the nodes these racks.
void give_reported_racks(Reading& reading);

/// Reports an error if the inputs contradict Deployment::stated_brokers.
void check_stated_brokers(Reading& reading);

}  // namespace assize::scenarios::audit
