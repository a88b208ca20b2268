#include "scenarios/kafka/nodes/distribution.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <optional>
#include <sstream>
#include <system_error>

#include "model/config/unsupported.h"
#include "model/config/words.h"
#include "scenarios/kafka/nodes/java.h"
#include "scenarios/plan/kafka_release.h"
#include "scenarios/plan/permissions.h"
#include "sim/native/os/output_file.h"

namespace assize::scenarios::real {
namespace {

constexpr std::string_view kPomOfKafka =
#include "scenarios/kafka/nodes/pom.xml.inc"
    ;
constexpr std::string_view kFolderInstead =
    "unpack a release from kafka.apache.org/downloads, and name it: --on kafka:FOLDER";

/// Distribution::sha256 of the releases that the scenario library uses. It depends on pom.xml.
constexpr std::pair<std::string_view, std::string_view> kSumsOfReleases[] = {
    {"3.9.2", "81595d4e8062f869e8c2dbfe5e6904e7f2da31a4b1f6d1c52a905baa4729129a"},
    {"4.3.1", "9fa29232e2238db78537e88e31e3fc1fa53f9d475c9c570e20d6736c71d9b366"},
    {"4.4.0", "de1c9b4e4189cf4c1c22d57083b1383464f210d872b625a05a901a2d27d4df83"},
};

std::optional<std::filesystem::path> program_in_path(std::string_view name) {
    const auto found = os::programs_in(os::search_path(), name);
    return found.empty() ? std::nullopt : std::optional(found.front());
}

/// Returns a Distribution in which only the fields about Java are set.
sim::Result<Distribution, std::string> find_java() {
    const char* home = std::getenv("JAVA_HOME");
    const auto java =
        home && *home ? std::filesystem::absolute(home) / "bin/java" : program_in_path("java");
    if (!java) {
        return sim::Failure(std::string(
            "Java is missing: there is no java in PATH, and JAVA_HOME is not set. Kafka needs Java "
            "17 or later; in Debian that is the package default-jre-headless"));
    }
    Distribution found{.version = {}, .java = *java, .java_version = {}, .jars = {}, .derived = {}};
    found.jdk = find_jdk(*java);
    // This saves the start of a JVM in each run.
    found.java_version = found.jdk ? found.jdk->version : "";
    if (found.java_release() > 0) return found;
    const auto response = os::run_and_capture({java->string(), "--version"},
                                              os::StandardError::kDropped, kJavaOptionVariables);
    if (!response) {
        return sim::Failure(fmt::format(
            "Java is missing: {} cannot be started; correct JAVA_HOME or PATH", java->string()));
    }
    // JVM warnings or the output of a wrapper script can precede the line "openjdk 17.0.15".
    std::istringstream lines(response->exit_status == 0 ? response->standard_output : "");
    for (std::string line; std::getline(lines, line);) {
        std::string product;
        std::string version;
        std::istringstream(line) >> product >> version;
        if ((product != "openjdk" && product != "java") || std::atoi(version.c_str()) <= 0)
            continue;
        found.java_version = version;
        return found;
    }
    return sim::Failure(fmt::format(
        "the version of Java is unknown: `{} --version` printed no version (exit code {}). Java 8 "
        "and earlier do not have that option, and are too old for Kafka. JAVA_HOME can name "
        "another Java",
        java->string(), response->exit_status));
}

sim::Result<void, std::string> check_release(const Distribution& found, const KafkaChoice& choice,
                                             const model::ClusterConfig& cluster) {
    if (choice.is_for_clients) {
        if (found.is_at_least(3, 0)) return {};
        return sim::Failure(
            fmt::format("the Java clients {} are too old: use 3.0 or later", found.version));
    }
    if (cluster.zookeepers > 0 && found.is_at_least(4, 0)) {
        return sim::Failure(
            fmt::format("the plan has ZooKeeper, which Kafka {} no longer supports: use --on {}",
                        found.version, to_string(default_kafka_for(cluster))));
    }
    if (found.is_at_least(3, 5)) return {};
    return sim::Failure(fmt::format(
        "Kafka {} does not have the versions of requests that our clients send: use 3.5 or later",
        found.version));
}

sim::Result<void, std::string> check_versions(const Distribution& found, const KafkaChoice& choice,
                                              const model::ClusterConfig& cluster) {
    TRY(check_release(found, choice, cluster));
    const int needed = choice.is_for_clients || found.is_at_least(4, 0) ? 17 : 11;
    if (found.java_release() >= needed) return {};
    return sim::Failure(fmt::format(
        "Java is too old: Kafka {} needs Java {} or later, and {} is Java {}. JAVA_HOME can name "
        "another one",
        found.version, needed, found.java.string(), found.java_version));
}

/// Returns the version from the name of the broker's jar, such as kafka_2.13-4.4.0.jar.
std::optional<std::string> version_of_jars(const std::vector<std::filesystem::path>& jars) {
    // The last match is used, because the main jar sorts after its -sources.jar and -test.jar.
    std::optional<std::string> version;
    for (const std::filesystem::path& jar : jars) {
        const std::string name = jar.stem().string();
        if (model::config::matches("kafka_*-*", name)) version = name.substr(name.find('-') + 1);
    }
    return version;
}

/// Fails: One of Kafka's jars has two versions, as after an incremental build. Java would silently
/// use the classes of the first one.
sim::Result<void, std::string> check_unique(const std::vector<std::filesystem::path>& jars) {
    std::map<std::string, std::string> by_artifact;
    for (const std::filesystem::path& jar : jars) {
        const std::string name = jar.filename().string();
        std::size_t dash = name.find('-');
        while (dash != name.npos && !std::isdigit(name[dash + 1])) dash = name.find('-', dash + 1);
        const auto has = [&](const char* part) { return name.find(part, dash) != name.npos; };
        if (!name.starts_with("kafka") || has("-test") || has("-sources") || has("doc.")) continue;
        if (const auto [first, is_new] = by_artifact.emplace(name.substr(0, dash), name); !is_new) {
            return sim::Failure(fmt::format("`{}` has both {} and {}: remove one of them",
                                            jar.parent_path().string(), first->second, name));
        }
    }
    return {};
}

std::filesystem::path derived_folder_of(const Distribution& found) {
    const std::string java =
        found.jdk ? found.jdk->root.filename().string() : found.java_version + found.java.string();
    return cache_folder() /
           fmt::format("derived-{}-{:.16}", found.version, sha256_in_hex(found.sha256 + java));
}

}  // namespace

sim::Result<void, std::string> fetch_jars(const MavenJars& jars,
                                          const std::filesystem::path& folder) {
    const auto maven = program_in_path("mvn");
    if (!maven) {
        return sim::Failure(fmt::format(
            "Maven is missing: there is no mvn in PATH to fetch {}. Install it (in Debian, "
            "the package maven), or {}",
            jars.name, jars.alternative));
    }
    TRY(os::write_whole_file(folder / "pom.xml", jars.pom));
    // Unlike a node, Maven inherits the user's Java options, because they may configure a proxy
    // server.
    const auto fetched =
        run_to_end({maven->string(), "--batch-mode", "--quiet", "--strict-checksums",
                    "-Dkafka.version=" + jars.kafka_version,
                    "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies",
                    "-DoutputDirectory=" + folder.string()},
                   {.file = (folder / "maven.log").string(), .folder = folder.string()});
    if (fetched) return {};
    return sim::Failure(fmt::format(
        "Maven could not fetch {}: the network is missing, or Maven Central has no such "
        "version. Without a network, {}. Maven wrote:\n{}",
        jars.name, jars.alternative, fetched.error()));
}

std::vector<std::filesystem::path> jars_in(std::filesystem::path folder) {
    std::error_code error;
    if (std::filesystem::is_directory(folder / "libs", error)) folder /= "libs";
    folder = std::filesystem::canonical(folder, error);
    std::vector<std::filesystem::path> jars;
    for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
        if (entry.path().extension() == ".jar") jars.push_back(entry.path());
    }
    std::ranges::sort(jars);
    return jars;
}

sim::Result<KafkaChoice, std::string> parse_kafka_choice(std::string_view text,
                                                         bool is_for_clients) {
    KafkaChoice choice{.is_for_clients = is_for_clients};
    const std::string prefix = to_string(choice);
    if (!text.starts_with(prefix) || text == prefix) {
        return sim::Failure(fmt::format(
            "expected {0}VERSION, such as {0}4.4.0, or {0}FOLDER, but got `{1}`", prefix, text));
    }
    const std::string rest(text.substr(prefix.size()));
    if (is_version_of_kafka(rest)) choice.version = rest;
    if (choice.version.empty()) choice.folder = rest;
    return choice;
}

std::string to_string(const KafkaChoice& choice) {
    return (choice.is_for_clients ? "java:" : "kafka:") + choice.version + choice.folder.string();
}

KafkaChoice default_kafka_for(const model::ClusterConfig& cluster) {
    return {.version = default_release_for(cluster)};
}

NamedFiles Distribution::named_jars() const {
    NamedFiles named;
    for (const std::filesystem::path& jar : jars) named[jar.filename()] = jar;
    return named;
}

int Distribution::java_release() const {
    return std::atoi(java_version.c_str());
}

bool Distribution::is_at_least(int major, int minor) const {
    return is_release_at_least(version, major, minor);
}

bool is_wrong_choice(const KafkaChoice& choice, const model::ClusterConfig& cluster) {
    Distribution release;
    release.version = choice.version;
    if (choice.version.empty()) {
        std::error_code ignored;
        if (!std::filesystem::is_directory(choice.folder, ignored)) return true;
        release.version = version_of_jars(jars_in(choice.folder)).value_or("");
    }
    return !release.version.empty() && !check_release(release, choice, cluster);
}

sim::Result<Distribution, std::string> find_distribution(const KafkaChoice& choice,
                                                         const model::ClusterConfig& cluster,
                                                         const Progress& progress) {
    Distribution found = TRY(find_java());
    std::filesystem::path folder = choice.folder;
    if (folder.empty()) {
        found.version = choice.version;
        folder = cache_folder() / ("jars-" + choice.version);
        TRY(check_versions(found, choice, cluster));
        TRY(make_once(folder, [&](const std::filesystem::path& part) {
            if (progress) progress(fmt::format("fetching Kafka {} with Maven", choice.version));
            return fetch_jars(
                {kPomOfKafka, "Kafka " + choice.version, kFolderInstead, choice.version}, part);
        }));
    }
    found.jars = jars_in(folder);
    const std::optional<std::string> version = version_of_jars(found.jars);
    if (!version) {
        return sim::Failure(fmt::format(
            "there is no kafka_2.13-VERSION.jar in `{}` or its libs/: expected a release such as "
            "4.4.0, an unpacked binary distribution of Kafka, or a folder with all its jars. In a "
            "source tree, `./gradlew releaseTarGz` builds such a distribution",
            folder.string()));
    }
    TRY(check_unique(found.jars));
    found.version = *version;
    found.sha256 = sum_of(found.named_jars());
    found.derived = derived_folder_of(found);
    for (const auto& [release, sum] : kSumsOfReleases) {
        if (release != choice.version || sum == found.sha256) continue;
        return sim::Failure(
            fmt::format("the jars in `{}` have the SHA-256 sum {}, but Kafka {} has {}. Delete the "
                        "folder to fetch them again, or {}",
                        folder.string(), found.sha256, release, sum, kFolderInstead));
    }
    return check_versions(found, choice, cluster).map([&] { return found; });
}

}  // namespace assize::scenarios::real
