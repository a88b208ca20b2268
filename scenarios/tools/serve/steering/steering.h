#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/format/fault_json.h"
#include "scenarios/monitor/counters/node_counters.h"
#include "sim/trace.h"

namespace assize::scenarios {
class World;
}

namespace assize::scenarios::serve {

/// The answer to a request of docs/control.md.
struct SteeringAnswer {
    int status;        // Of HTTP.
    std::string body;  // JSON; {"error", "field"} unless the status is 200.

    static SteeringAnswer ok(const nlohmann::ordered_json& body);
    static SteeringAnswer refusal(int status, const FieldError& error);
};

class LiveSource;
class RealClients;
class Wait;

/// The options of POST /api/reset.
struct ResetRequest {
    /// The statement of a test about acknowledged records. It becomes part of [expect].
    enum class Loss : std::uint8_t { kNotStated, kForbidden, kExpected };

    bool wants_report = false;  // report.html and the pictures, even if the run held.
    Loss loss = Loss::kNotStated;
};

/// A run that a reset has ended.
struct EndedRun {
    std::string folder;
    int exit_code;
    std::string headline;
    std::string page;     // As on a terminal.
    std::string verdict;  // Its verdict.json.
};

/// The requests that change or await the cluster of a session. It outlives the resets.
/// Changes become recorded inputs. All else emits no event and schedules none.
/// Requires: requests are made, and their tasks called, only in jobs of the source's mailbox.
class Steering final : public sim::TraceSubscriber {
public:
    using Json = nlohmann::ordered_json;
    /// Returns none until the answer is known. It is called in each turn of the mailbox.
    using Task = std::function<std::optional<SteeringAnswer>()>;

    /// Requires: `source` outlives this object, which outlives all runs.
    explicit Steering(LiveSource& source) : source_(source) {}

    // --- Faults. Their ids count from 1 in each cluster; those of the plan come first.

    /// These three answer once a change that is due at once has reached the clients' sockets.
    Task add_fault(const Json& fault);
    Task end_fault(std::int64_t id);
    Task heal();
    SteeringAnswer fault(std::int64_t id) const;
    SteeringAnswer faults() const;

    // --- Other requests.

    /// Takes {"until", "timeout"}. Answers 408 after the timeout, and 409 if it can never be met.
    Task wait(const Json& request);
    /// Answers when the next cluster is ready, with the verdict of this one.
    Task reset(ResetRequest request);
    SteeringAnswer clock() const;
    SteeringAnswer set_clock(const Json& request);
    /// Returns the session so far as a plan that needs no real clients. With 200 it is TOML.
    SteeringAnswer scenario() const;

    // --- The current cluster.

    const World& world() const;
    const monitor::NodeCounters& counters() const { return *counters_; }
    /// Returns the number of clusters before this one.
    std::int64_t resets() const { return resets_; }

    // --- For the owner of the runs.

    /// Called when a cluster is ready. `plan` is without the listeners of the session.
    /// Requires: both outlive the run.
    void begin(const Plan& plan, RealClients& clients);
    /// Called after its last event, while its simulation still exists.
    void end();
    /// Returns what the requests for the current reset have asked for.
    const ResetRequest& reset_request() const { return reset_request_; }
    void on_reset(const EndedRun& run);

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override;

private:
    Task after_turn(std::function<SteeringAnswer()> answer) const;
    bool has_fault(std::int64_t id) const;

    LiveSource& source_;
    const Plan* plan_ = nullptr;
    RealClients* clients_ = nullptr;
    std::optional<monitor::NodeCounters> counters_;
    std::int64_t resets_ = 0;
    ResetRequest reset_request_;
    std::string last_reset_;                  // Its answer.
    std::vector<std::weak_ptr<Wait>> waits_;  // Of this cluster.
};

}  // namespace assize::scenarios::serve
