#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/tools/audit/read/reader.h"

namespace assize::scenarios::audit {

// The steps that the readers of clusters share.

/// The settings of some equal nodes or of a topic, collected from the weakest to the strongest.
struct Configuration {
    std::string path;
    int line = 0;
    std::map<std::string, Written, std::less<>> settings = {};
    Section section = {.scope = model::config::Scope::kBroker};
    std::int32_t nodes = 1;
    bool has_volume = true;

    /// Replaces the setting and its place. Without a place, a change adds the key to the file.
    void put(Written setting, std::optional<Place> place = std::nullopt);
    /// Puts settings that no file has, given like "a=1 b=2".
    void put_defaults(std::string_view defaults);
    /// Puts the entries of a map, or the properties in a text.
    void put_all(const InputFile& file, const Yaml& node, Reading& reading);
    /// Puts the properties of a file.
    void put_all(const InputFile& file);
    /// Returns an empty text if the key is not set.
    std::string operator[](std::string_view key) const;
};

/// The settings for internal topics in the server.properties that comes with Kafka.
inline constexpr std::string_view kSampleSettings =
    "offsets.topic.replication.factor=1 transaction.state.log.replication.factor=1 "
    "transaction.state.log.min.isr=1";

/// Adds the nodes, with their sections. Nodes without an id get a free one. Adds the controllers
/// or ZooKeeper servers that the settings name, unless `reading` has such already.
/// Refuses: a second cluster, no broker, an id that is used twice, different quorums.
void add_nodes(const std::vector<Configuration>& configurations, Reading& reading);

/// Adds a topic with its section. It takes missing numbers from the first broker.
/// `replicas_key` is the key of the replication factor in `declaration`.
void add_topic(const InputFile& file, const Yaml& declaration, const std::string& name,
               const std::string& replicas_key, Reading& reading);

/// Puts the brokers into three racks in turn, and notes that because of `reason`.
void assume_three_racks(std::string_view reason, const std::string& path, int line,
                        Reading& reading);

/// Returns the release at the beginning of "3.7.1-debian". "3" is the last release of 3.x.
std::optional<KafkaVersion> version_at(std::string_view text);

/// Returns "log.dirs" for "LOG_DIRS".
std::string key_of_variable(std::string_view name);

/// Notes a variable of a broker's container that does not become a setting.
void ignore_variable(const std::string& name, const std::string& path, int line, Reading& reading);

/// Gives the brokers the ids that the topics' replicas have. Adds brokers if their number was only
/// assumed, and refuses too few otherwise.
void match_brokers_with_replicas(Reading& reading);

}  // namespace assize::scenarios::audit
