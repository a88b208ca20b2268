#pragma once

#include <functional>
#include <optional>

#include "scenarios/tools/serve/gateway/gateway.h"

namespace assize::scenarios::serve {

/// The origin of the inputs of a session: sockets, or a recording.
///
/// Two rules make a replay exact. An input at the instant t is applied after all events at t, in a
/// call whose `limit` is later than t. And between inputs of one instant the simulation never runs.
class InputSource {
public:
    virtual ~InputSource() = default;
    /// Called once, when the cluster is ready for clients.
    virtual void on_ready(Gateway&) {}
    /// Called once after the last event of the run, while the simulation still exists.
    virtual void on_end() {}
    /// Runs the simulation up to `limit`, and applies inputs on the way. May return earlier, but
    /// not at the instant of its last input.
    virtual void run_until(Gateway& gateway, sim::Instant limit) = 0;
};

/// The inputs of a recorded session. One that was cut off ends a minute after its last input.
class Recording final : public InputSource {
public:
    /// `read` returns the inputs in order of time, and then none.
    explicit Recording(std::function<std::optional<Input>()> read);
    void run_until(Gateway& gateway, sim::Instant limit) override;

private:
    void advance();

    std::function<std::optional<Input>()> read_;
    std::optional<Input> next_ = Input{Input::Kind::kOpen};  // None after the end.
};

}  // namespace assize::scenarios::serve
