#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "sim/result.h"

namespace assize::scenarios::real {

/// The value of `--on`. Exactly one member is not empty.
struct KafkaChoice {
    std::string version = {};           // A release in Maven Central: "4.4.0".
    std::filesystem::path folder = {};  // An unpacked distribution with libs/, or a folder of jars.

    bool operator==(const KafkaChoice&) const = default;
};

/// Parses "kafka:4.4.0" or "kafka:FOLDER". Reads no file. Fails: with the forms that are allowed.
sim::Result<KafkaChoice, std::string> parse_kafka_choice(std::string_view text);
/// Returns the text that parse_kafka_choice() reads.
std::string to_string(const KafkaChoice& choice);
/// Returns the release that the model of this cluster follows: 4.4.0, or 3.9.2 with ZooKeeper.
KafkaChoice default_kafka_for(const model::ClusterConfig& cluster);

/// A release of Kafka on this machine, and the Java that runs it. All paths are absolute.
struct Distribution {
    std::string version;  // "4.4.0"
    std::filesystem::path java;
    std::string java_version;                 // "17.0.15"
    std::vector<std::filesystem::path> jars;  // The class path of a node.
    /// A folder in the cache for files that are made once for these jars and this Java.
    std::filesystem::path derived;

    /// Returns the first number of `java_version`.
    int java_release() const;
    /// Returns true if the version is at least MAJOR.MINOR.
    bool is_at_least(int major, int minor) const;
};

/// Receives a sentence before a step that is done once and takes long, such as a download.
using Progress = std::function<void(const std::string&)>;

/// Finds Java (JAVA_HOME, then PATH) and the jars. Maven fetches those of a version once, into
/// $XDG_CACHE_HOME/assize or ~/.cache/assize; several processes can do this at the same time.
/// Fails: with what is missing (Java, a newer Java, Maven, the network, the jars in a folder) and
/// what to do instead; or if the release does not suit `cluster`: 3.9 for ZooKeeper, 4.1 or
/// later for KRaft.
sim::Result<Distribution, std::string> find_distribution(const KafkaChoice& choice,
                                                         const model::ClusterConfig& cluster,
                                                         const Progress& progress = {});

/// Returns true if find_distribution() fails whatever is installed: there is no such folder, or the
/// release does not suit the cluster.
bool is_wrong_choice(const KafkaChoice& choice, const model::ClusterConfig& cluster);

/// Returns $XDG_CACHE_HOME/assize, or ~/.cache/assize. It may not exist yet.
std::filesystem::path cache_folder();

/// Fills an empty folder. Fails: with a message for the user.
using FolderContent = std::function<sim::Result<void, std::string>(const std::filesystem::path&)>;

/// Makes a folder unless it exists. It appears only when it is complete. Other processes that want
/// it wait for the lock on FOLDER.lock. Fails: like `fill`, or if the folder cannot be written.
sim::Result<void, std::string> make_once(const std::filesystem::path& folder,
                                         const FolderContent& fill);

}  // namespace assize::scenarios::real
