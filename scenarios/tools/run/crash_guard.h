#pragma once

#include <string>
#include <vector>

namespace assize::scenarios {

/// Handles a crash of the program (a violated invariant, an invalid access) as a crash of the code
/// under test while this object exists: prints `message` to standard error, removes the files and
/// empty folders in `half_written`, and exits with ExitCode::kCrashed. Only one may exist at a
/// time.
class CrashGuard {
public:
    CrashGuard(const std::string& message, std::vector<std::string> half_written);
    ~CrashGuard();
    CrashGuard(const CrashGuard&) = delete;
    CrashGuard& operator=(const CrashGuard&) = delete;
};

}  // namespace assize::scenarios
