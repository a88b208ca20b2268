#pragma once

// In virtual time, a JVM sees none of the machine's files. It has a root folder of its own, with a
// copy of the JDK and of the libraries that the JDK needs. Otherwise, the installation of any
// package could change a run, because it rewrites the loader's cache.

#include <filesystem>
#include <map>
#include <optional>
#include <string>

#include "scenarios/kafka/nodes/cache.h"

namespace assize::scenarios::real {

inline constexpr const char* kJavaInRoot = "/jdk/bin/java";

/// The files of an installed Java that its JVMs use. The names are their paths in `root`.
struct Jdk {
    std::string version;  // For example "17.0.15". Empty if the JDK does not say.
    NamedFiles files;
    /// The JDK's settings without their comments, and the files of /etc.
    std::map<std::string, std::string> texts;
    /// The SHA-256 sums of the "jdk", the "jdk_settings" and the "system_libraries".
    std::map<std::string, std::string> sums;
    /// A folder in the cache, which may not exist yet. Its name follows from `sums`, and from the
    /// sources of the supervisor.
    std::filesystem::path root;
};

/// Returns std::nullopt unless `java` is the launcher of a JDK or JRE, or a link to one.
std::optional<Jdk> find_jdk(const std::filesystem::path& java);

/// Fills an empty folder with the content of Jdk::root.
/// Fails: A file cannot be copied.
sim::Result<void, std::string> fill_root(const Jdk& jdk, const std::filesystem::path& folder);

}  // namespace assize::scenarios::real
