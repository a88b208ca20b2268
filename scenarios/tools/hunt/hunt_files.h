#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "scenarios/batch/results/hunt_result.h"

namespace assize::scenarios {

/// The files of a hunt that describe its result. They are written at the beginning, after each new
/// kind of failure, and at the end, so that a hunt that is killed leaves what it found.
class HuntFiles {
public:
    /// `junit` is the path of the JUnit file; empty: none.
    HuntFiles(std::filesystem::path folder, std::filesystem::path junit);

    /// Returns an error message for each file that could not be written. `trouble`: as for
    /// to_junit().
    std::vector<std::string> write(const HuntResult& result, const std::string& trouble) const;

    const std::filesystem::path& folder() const { return folder_; }
    std::filesystem::path page() const { return folder_ / "hunt.html"; }

private:
    std::filesystem::path folder_;
    std::filesystem::path junit_;
};

}  // namespace assize::scenarios
