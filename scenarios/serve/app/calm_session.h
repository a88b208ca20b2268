#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "scenarios/plan/plan.h"
#include "sim/native/os/private_folder.h"
#include "sim/native/os/subprocess.h"

namespace assize::scenarios::serve {

/// A session without faults in a child process, from which another session learns something.
class CalmSession {
public:
    /// `options` are further options of `assize serve`.
    sim::Result<void, std::string> start(Plan plan, const std::vector<std::string>& options,
                                         const std::vector<std::string>& command);
    /// Returns the exit code. Passes an interrupt on to the session.
    int wait();
    /// Returns the run folder, which is deleted with this object.
    std::filesystem::path folder() const;

private:
    os::PrivateFolder folder_;
    os::ChildProcess child_;
};

}  // namespace assize::scenarios::serve
