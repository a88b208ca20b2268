#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "scenarios/kafka/nodes/cache.h"
#include "scenarios/kafka/nodes/java_root.h"
#include "sim/result.h"

namespace assize::scenarios::real {

/// The value of `--on` or of `--clients`. Exactly one of `version` and `folder` is set.
struct KafkaChoice {
    std::string version = {};           // A release in Maven Central, such as "4.4.0".
    std::filesystem::path folder = {};  // An unpacked distribution with libs/, or a folder of jars.
    bool is_for_clients = false;

    bool operator==(const KafkaChoice&) const = default;
};

/// Parses "kafka:4.4.0" or "kafka:FOLDER". For clients, the prefix is "java:". Does not access any
/// file. Fails: The text has neither form. The message lists the allowed forms.
sim::Result<KafkaChoice, std::string> parse_kafka_choice(std::string_view text,
                                                         bool is_for_clients = false);
/// Returns the text that parse_kafka_choice() reads.
std::string to_string(const KafkaChoice& choice);
/// Returns the Kafka release that the model follows for this cluster. That is 3.9.2 with ZooKeeper,
/// and 4.4.0 otherwise.
KafkaChoice default_kafka_for(const model::ClusterConfig& cluster);

/// A release of Kafka on this machine, and the Java that runs it. All paths are absolute.
struct Distribution {
    std::string version;  // For example "4.4.0".
    std::filesystem::path java;
    std::string java_version;                 // For example "17.0.15".
    std::vector<std::filesystem::path> jars;  // The class path of a node.
    /// A cache folder for files that are generated once for this combination of jars and Java.
    std::filesystem::path derived;
    /// The sum of all jars, as `sha256sum *.jar | sha256sum` prints it in the C locale.
    std::string sha256 = {};
    std::optional<Jdk> jdk = std::nullopt;  // Empty if `java` is only a script.
    /// The folder with the tables of rewritten jars (../hooks/). Empty for the original jars.
    std::filesystem::path rewritten = {};

    NamedFiles named_jars() const;
    /// Returns the first number of `java_version`.
    int java_release() const;
    /// Returns true if the version is at least MAJOR.MINOR.
    bool is_at_least(int major, int minor) const;
};

/// Jars in Maven Central.
struct MavenJars {
    std::string_view pom;
    std::string name;                // For messages, such as "Kafka 4.4.0".
    std::string_view alternative;    // What a user can do without Maven.
    std::string kafka_version = {};  // The value of the property kafka.version in `pom`.
};
/// Fails: Maven is missing, or the download fails.
sim::Result<void, std::string> fetch_jars(const MavenJars& jars,
                                          const std::filesystem::path& folder);
/// Returns the jars in a folder, or in its libs/, ordered by name.
std::vector<std::filesystem::path> jars_in(std::filesystem::path folder);

/// Receives a message for the user before a slow one-time step, such as a download.
using Progress = std::function<void(const std::string&)>;

/// Finds Java and Kafka's jars. Java is searched in JAVA_HOME and then in PATH. If `choice` is a
/// version, Maven downloads the jars once into cache_folder(). Several processes can safely call
/// this function at the same time.
/// Fails: Java is missing or too old, the download fails, a tested release has the wrong checksum,
/// or the folder has no jars. The message says what to do instead. The function also fails if the
/// release does not suit `cluster`. Nodes need Kafka 3.5 or later, and ZooKeeper a release
/// before 4.0. Clients need 3.0 or later.
sim::Result<Distribution, std::string> find_distribution(const KafkaChoice& choice,
                                                         const model::ClusterConfig& cluster,
                                                         const Progress& progress = {});

/// Returns true if find_distribution() would fail regardless of the installed software. This is the
/// case if the folder does not exist, or if the release does not suit the cluster.
bool is_wrong_choice(const KafkaChoice& choice, const model::ClusterConfig& cluster);

}  // namespace assize::scenarios::real
