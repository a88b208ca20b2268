#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/search/batch/results/hunt_result.h"

namespace assize::scenarios {

/// A test case. It has passed unless it has a "failure", "error" or "skipped" outcome.
struct JunitCase {
    struct Outcome {
        const char* element;  // "failure", "error", "skipped" or "system-out"
        std::string message;  // Empty members are omitted from the XML.
        std::string type = {};
        std::string body = {};
    };
    std::string name;
    std::vector<Outcome> outcomes = {};
};

struct JunitSuite {
    std::string name;
    std::vector<std::pair<std::string, std::string>> properties = {};
    std::vector<JunitCase> cases = {};
    std::optional<std::int64_t> wall_ns = std::nullopt;
};

/// Returns a JUnit XML file that Jenkins, GitLab and GitHub Actions can read.
std::string to_junit(const JunitSuite& suite);

/// Returns the JUnit file for a hunt. It has one test case for each guarantee that a run has
/// exercised, and the test cases "crash" and "determinism". A violated guarantee is skipped if no
/// failure has its name. Each reason why runs could not be fully checked adds a skipped test case,
/// such as "undecided: order.key".
///
/// `trouble` is normally empty. It describes a problem of the hunt itself, for example that the
/// hunt was killed. If `trouble` is set, the file gets an additional test case named "hunt" with
/// this error. Guarantees without a failure are then reported as skipped, so that a killed or
/// inconclusive hunt does not appear to have passed.
std::string to_junit(const HuntResult& result, const std::string& git, const std::string& trouble);

}  // namespace assize::scenarios
