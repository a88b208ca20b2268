#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/batch/results/hunt_result.h"

namespace assize::scenarios {

/// A test case, which passed if it has no outcome but "system-out".
struct JunitCase {
    struct Outcome {
        const char* element;  // "failure", "error", "skipped" or "system-out"
        std::string message;  // Empty members are left out.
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

/// Returns a JUnit file, as Jenkins, GitLab and GitHub actions read it.
std::string to_junit(const JunitSuite& suite);

/// Returns that of a hunt: one test case for each property, and for "crash" and "determinism".
///
/// `trouble` is why the hunt does not pass, apart from its failures; empty if nothing is wrong. It
/// is the error of one more test case, "hunt". Properties without a failure are then skipped tests,
/// so that a hunt that was killed or proves nothing does not look as if it had passed.
std::string to_junit(const HuntResult& result, const std::vector<std::string>& properties,
                     const std::string& git, const std::string& trouble);

}  // namespace assize::scenarios
