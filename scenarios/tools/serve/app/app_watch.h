#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "scenarios/tools/serve/gateway/real_clients.h"
#include "scenarios/tools/serve/live/live_source.h"

namespace assize::scenarios::serve {

/// Decides when the trial of the application is over: docs/applications.md has the rules. It only
/// reads the simulation, and its decisions become inputs, so a replay does not need it.
class AppWatch {
public:
    /// Requires: `clients` has an application; the arguments outlive this object.
    AppWatch(const RealClients& clients, const LiveSource& source)
        : clients_(clients), source_(source) {}

    /// Returns the input that is due: kAppEnd, or kHeal if only faults without a duration are left.
    /// Called often, until the application has ended.
    std::optional<Input> look();

private:
    /// Returns true if the application has had no output for longer than it usually pauses.
    bool is_quiet_for(sim::Duration least) const;
    void note_outputs(bool is_disturbed);

    const RealClients& clients_;
    const LiveSource& source_;
    sim::Instant next_look_ = sim::Instant::origin();
    sim::Instant busy_at_ = sim::Instant::origin();     // The last output, or sign of work to come.
    sim::Instant may_recover_from_ = clients_.began();  // When it was last whole, or had a fault.
    std::int64_t outputs_ = 0;
    std::int64_t faults_begun_ = 0;
    std::optional<sim::Instant> output_at_;                // None after a disturbance.
    sim::Duration longest_pause_ = sim::Duration::zero();  // Between two outputs.
};

/// Returns a sentence with the work that an application without progress has not done.
std::string lack_of_app(const RealClients& clients);

}  // namespace assize::scenarios::serve
