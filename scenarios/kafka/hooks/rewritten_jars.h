#pragma once

// Copies of Kafka's jars whose code calls Hooks.java. See
// docs/internals/decisions.md#rewritten-jars.

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "scenarios/kafka/nodes/distribution.h"
#include "scenarios/plan/kafka_plan.h"
#include "sim/result.h"

namespace assize::scenarios::real {

/// Returns the release with the chosen kind of jars. The first call for rewritten jars fetches ASM
/// and JaCoCo with Maven, and takes several seconds.
/// Fails: The download fails, there is no Java compiler, or ASM cannot read Kafka's classes.
sim::Result<Distribution, std::string> with_jars(Distribution original, Jars jars,
                                                 const Progress& progress = {});

/// The lines of one jar, as JaCoCo counts them.
struct CoveredLines {
    std::string jar;  // For example "kafka-raft-4.4.0".
    std::int64_t executed = 0;
    std::int64_t all = 0;
};

/// Returns true if the folder is missing or empty, or if write_coverage_report() has written it.
bool may_replace_with_report(const std::filesystem::path& folder);

/// Replaces `folder` by a JaCoCo report, which has index.html, jacoco.xml and jacoco.exec.
/// `probes` is a result of HookFile::probes(), or the union of several.
/// Fails: with_jars() fails, or the folder cannot be written.
sim::Result<std::vector<CoveredLines>, std::string> write_coverage_report(
    const Distribution& original, const std::string& probes, const std::filesystem::path& folder);

}  // namespace assize::scenarios::real
