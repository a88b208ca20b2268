#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/plan/format/fault_json.h"
#include "scenarios/run/monitor/counters/node_counters.h"
#include "sim/trace.h"

namespace assize::scenarios {
class World;
}

namespace assize::scenarios::serve {

/// The response to a request of the HTTP API (docs/reference/http-api.md).
struct SteeringResponse {
    int status;  // The HTTP status code.
    /// JSON text. If the status is not 200, it has the members "error" and "field".
    std::string body;

    static SteeringResponse ok(const nlohmann::ordered_json& body);
    static SteeringResponse rejection(int status, const FieldError& error);
};

class LiveSource;
class RealClients;
class Wait;

/// The options of POST /api/reset.
struct ResetRequest {
    /// A test states whether it expects a loss. With kForbidden, the usual rule applies.
    enum class Loss : std::uint8_t { kNotStated, kForbidden, kExpected };

    /// If true, report.html and the pictures are written even if the run passed.
    bool wants_report = false;
    Loss loss = Loss::kNotStated;
};

/// A run that a reset has ended.
struct EndedRun {
    std::string folder;
    int exit_code;
    std::string headline;
    std::string page;     // The report in the form in which a terminal shows it.
    std::string verdict;  // The content of the run's verdict.json.
};

/// Handles the HTTP requests that change the cluster of a session or wait for it. Each change is
/// recorded as an input. Requests that change nothing neither emit nor schedule events. This object
/// survives cluster resets.
/// Requires: the request methods and their tasks are called only from jobs of the source's mailbox.
class Steering final : public sim::TraceSubscriber {
public:
    using Json = nlohmann::ordered_json;
    /// An HTTP request in progress. The task is called each time the mailbox runs its jobs, and
    /// returns std::nullopt until the response is known.
    using Task = std::function<std::optional<SteeringResponse>()>;

    /// Requires: `source` outlives this object, which outlives all runs.
    explicit Steering(LiveSource& source) : source_(source) {}

    // --- Faults. Fault ids start at 1 in each cluster, and the plan's faults come first.

    /// If a fault starts or ends immediately, add_fault(), end_fault() and heal() respond only
    /// after the effect has reached the clients' sockets.
    Task add_fault(const Json& fault);
    Task end_fault(std::int64_t id);
    Task heal();
    SteeringResponse fault(std::int64_t id) const;
    SteeringResponse faults() const;

    // --- Other requests.

    /// Waits for a condition. The request has the members "until" and "timeout". The response is
    /// 408 after the timeout, and 409 if the condition can never be met.
    Task wait(const Json& request);
    /// Replaces the cluster. Responds with the verdict of the old cluster when the new cluster is
    /// ready.
    Task reset(ResetRequest request);
    SteeringResponse clock() const;
    SteeringResponse set_clock(const Json& request);
    /// Returns the session so far as a plan that needs no real clients. If the status is 200, the
    /// body is TOML.
    SteeringResponse scenario() const;

    // --- The current cluster.

    const World& world() const;
    const monitor::NodeCounters& counters() const { return *counters_; }
    /// Returns the number of clusters before the current cluster.
    std::int64_t resets() const { return resets_; }

    // --- These methods are called by SessionLoop, which runs the clusters.

    /// Called when a cluster is ready. `plan` does not include the listeners of the session.
    /// Requires: `plan` and `clients` outlive the run.
    void begin(const Plan& plan, RealClients& clients);
    /// Called after the cluster's last event, while its simulation still exists.
    void end();
    /// Returns the combined options of all requests for the current reset.
    const ResetRequest& reset_request() const { return reset_request_; }
    void on_reset(const EndedRun& run);

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override;

private:
    Task after_turn(std::function<SteeringResponse()> response) const;
    bool has_fault(std::int64_t id) const;

    LiveSource& source_;
    const Plan* plan_ = nullptr;
    RealClients* clients_ = nullptr;
    std::optional<monitor::NodeCounters> counters_;
    std::int64_t resets_ = 0;
    ResetRequest reset_request_;
    std::string last_reset_;                  // The response body for the last reset.
    std::vector<std::weak_ptr<Wait>> waits_;  // The waits in the current cluster that need events.
};

}  // namespace assize::scenarios::serve
