#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "scenarios/kafka/hooks/code_places.h"
#include "scenarios/kafka/hooks/hook_file.h"
#include "scenarios/run/target/thread_traps.h"

namespace assize::scenarios::real {

/// The hooks of all JVMs of one run. Each release has a file of its own, because the numbers of
/// places and probes differ. It also counts the visits of a trap separately.
class RunHooks final : public ThreadTraps {
public:
    /// Connects a JVM with these jars. Does nothing if they are the original ones.
    /// Fails: The file cannot be created in `folder`.
    sim::Result<void, std::string> connect(const Distribution& release, supervisor::Sandbox& jvm,
                                           const std::filesystem::path& folder);
    bool empty() const { return releases_.empty(); }

    /// Requires: This object outlives the trap.
    sim::Result<std::unique_ptr<ThreadTrap>, std::string> set(
        const fault::StallThread& fault, const std::vector<std::string>& processes) override;

    /// Returns HookFile::probes() of the release with this Distribution::sha256, if it has run.
    std::string probes_of(const std::string& sha256) const;

private:
    struct Release {
        std::vector<CodePlace> places;
        std::unique_ptr<HookFile> file;
    };
    class Trap;

    std::map<std::string, Release> releases_;  // By Distribution::sha256.
};

}  // namespace assize::scenarios::real
