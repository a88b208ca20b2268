#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/verdict.h"
#include "scenarios/plan/plan.h"
#include "scenarios/search/hunt/app/observed_requests.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The durations of faults in seconds, for the timeouts and retry limits that requests do not
/// state. The four longest are chosen to exceed default timeouts of the clients:
/// - 48 s exceeds request.timeout.ms and session.timeout.ms.
/// - 70 s exceeds transaction.timeout.ms.
/// - 130 s exceeds Java's delivery.timeout.ms.
/// - 320 s exceeds librdkafka's delivery.timeout.ms.
inline constexpr std::array<std::int64_t, 7> kFaultSeconds = {1, 4, 12, 48, 70, 130, 320};

/// The inputs from which a FaultSearch chooses faults.
struct FaultAims {
    checkers::ClientsSummary seen;  // The requests of a session without added faults.
    /// The maximum duration of a fault other than an outage. The shortest duration in kFaultSeconds
    /// is always allowed.
    sim::Duration longest;
    std::set<sim::Duration> timeouts = {};  // See stated_timeouts().
};

/// Returns a duration in whole seconds that safely exceeds `timeout`.
sim::Duration beyond_timeout(sim::Duration timeout);
/// Returns the duration of an outage. A broker stays down for so long that a client which keeps
/// waiting for it exceeds the application's timeout, although other brokers have taken over.
sim::Duration length_of_outage(const AppPlan& app);

/// Chooses the faults of a hunt's sessions, and learns from these sessions. The faults of a session
/// form a chain. The first starts at a request of the application, and each further fault starts at
/// a request that follows the previous fault. See docs/applications.md#how-faults-are-chosen.
///
/// Kafka's guarantees hold under these faults, because at most one broker fails, no data is
/// destroyed, and no request of a transactional application is held.
class FaultSearch {
public:
    explicit FaultSearch(FaultAims aims) : aims_(std::move(aims)) {}

    /// Returns the plan with a chain of optional faults, whose durations add up to at most `time`.
    /// Faults of one second are always allowed. The faults phase is extended to the end of the
    /// session, but the plan's own faults end at their original times.
    /// Requires: the plan has `app`.
    Plan with_faults(Plan plan, sim::Duration time);
    sim::Duration longest() const { return aims_.longest; }
    /// Takes note of how the application reacted in a session that had this plan.
    void learn(const Plan& plan, const std::map<std::size_t, FaultReaction>& reactions);

private:
    struct Chain;
    /// All observed reactions to one fault.
    struct Reactions {
        std::set<std::string> requests = {};
        std::uint64_t times = 0;
        /// The number of times that the application neither repeated the request nor exited.
        std::uint64_t detours = 0;
        bool has_exited = false;
    };
    void extend(Chain& chain);
    std::size_t draw_api(Chain& chain);
    sim::Duration draw_length(Chain& chain, const std::string& key);
    std::uint64_t by_novelty(std::uint64_t weight, const std::string& combination) const;

    FaultAims aims_;
    std::uint64_t sessions_ = 0;
    /// The number of sessions with each pair of consecutive faults, and with each duration of a
    /// fault. Running sessions are included, so that they differ from each other.
    std::map<std::string, std::uint64_t> tried_;
    std::map<std::string, Reactions> reactions_;
};

/// Makes the faults phase last until the end of the session. The plan's own faults keep their ends.
void extend_faults_phase(Plan& plan);

/// Returns an index, with a probability that is proportional to its weight. Returns the number of
/// weights if they are all 0.
std::size_t drawn_by_weight(const std::vector<std::uint64_t>& weights, sim::Random& random);

/// Returns true if a broker fault can be added. Returns false if the plan's own faults can affect
/// nodes, because an additional fault could then be more than Kafka tolerates.
bool allows_broker_faults(const Plan& plan);

/// Returns true if a hunt added this fault, and it injects an error that clients do not retry.
/// After such an error, even a correct application may stop working.
bool may_stop_application(const FaultPlan& fault);

/// Returns the plan with only the faults for whose indexes `is_kept` returns true. A fault that
/// waited for a removed fault waits for the one before it in the chain, or starts the chain.
Plan with_only_faults(Plan plan, const std::function<bool(std::size_t index)>& is_kept);

/// Returns the name under which the report counts a fault, such as "drop of a response" or "crash
/// of a copy". A "copy" is an instance of the user's application.
std::string kind_in_words(FaultAction action);

}  // namespace assize::scenarios
