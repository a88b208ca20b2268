#pragma once

#include <functional>
#include <optional>

#include "scenarios/serve/gateway/gateway.h"

namespace assize::scenarios::serve {

/// The source of a session's inputs, which is either real sockets or a recording.
///
/// A replay is exact only if every source meets two conditions. First, an input at time t is
/// applied after all events at time t, by a call of run_until() whose `limit` is later than t.
/// Second, inputs with the same time are applied together, without running the simulation in
/// between.
class InputSource {
public:
    virtual ~InputSource() = default;
    /// Called once, when the cluster is ready for clients.
    virtual void on_ready(Gateway&) {}
    /// Called once after the last event of the run, while the simulation still exists.
    virtual void on_end() {}
    /// Runs the simulation until `limit`, and applies the inputs when they are due. May return
    /// before `limit`, but only after the time has advanced past the last applied input.
    virtual void run_until(Gateway& gateway, sim::Instant limit) = 0;
    /// Returns the virtual time without progress after which a running client counts as stuck.
    virtual sim::Duration patience() const { return sim::Duration::max(); }
};

/// Replays the inputs of a recorded session. If the recording is incomplete, the session ends one
/// minute after the last input.
class Recording final : public InputSource {
public:
    /// Each call of `read` returns the next input in time order, or std::nullopt at the end.
    explicit Recording(std::function<std::optional<Input>()> read);
    void run_until(Gateway& gateway, sim::Instant limit) override;

private:
    void advance();

    std::function<std::optional<Input>()> read_;
    /// The next input to apply, or std::nullopt after the last input.
    std::optional<Input> next_ = Input{Input::Kind::kOpen};
};

}  // namespace assize::scenarios::serve
