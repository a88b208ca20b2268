#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "scenarios/run/faults/triggers/event_trigger.h"
#include "scenarios/serve/control/steering.h"
#include "scenarios/serve/gateway/real_clients.h"
#include "sim/native/os/stopwatch.h"

namespace assize::scenarios::serve {

/// A request that waits for a state of the cluster or for an event. It never changes the
/// simulation.
class Wait {
public:
    /// Parses a request with the members "until" and "timeout" (see docs/reference/http-api.md).
    /// The timeout is in real time, and starts now. Requires: the session of `clients` is open
    /// whenever a method of the result is called.
    static sim::Result<std::shared_ptr<Wait>, FieldError> read(
        const nlohmann::ordered_json& request, const RealClients& clients);
    explicit Wait(const RealClients& clients) : clients_(clients) {}

    /// Returns the response, or std::nullopt if the wait continues. Frequent calls skip the check
    /// of the condition, so that checking uses at most a tenth of the real time.
    std::optional<SteeringResponse> poll();
    bool needs_events() const { return watch_.has_value(); }
    /// Requires: needs_events() is true.
    void on_event(const sim::Event& event);

private:
    /// The reason why the condition does not hold.
    struct Unmet {
        std::string why;
        bool is_final = false;  // True if the condition can never hold.
    };
    using Condition = std::function<std::optional<Unmet>()>;
    using ConditionResult = sim::Result<Condition, FieldError>;

    ConditionResult condition_of(const nlohmann::ordered_json& until);
    ConditionResult group_condition(const nlohmann::ordered_json& until) const;
    ConditionResult fault_condition(const nlohmann::ordered_json& until) const;
    ConditionResult event_condition(const nlohmann::ordered_json& until);
    std::optional<Unmet> lack_of_health() const;

    const RealClients& clients_;
    Condition condition_;
    sim::Duration timeout_ = sim::Duration::seconds(30);
    const os::Stopwatch clock_;
    std::int64_t next_look_ns_ = 0;  // Measured on clock_.
    EventPattern pattern_;
    std::optional<PatternWatch> watch_;  // Watches for pattern_.
    std::optional<sim::EventId> event_;  // The event that watch_ has found.
};

}  // namespace assize::scenarios::serve
