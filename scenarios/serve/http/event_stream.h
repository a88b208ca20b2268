#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "scenarios/serve/http/routes.h"
#include "sim/native/os/stopwatch.h"

namespace assize::scenarios::http {

/// The stream of server-sent events for one reader (see docs/reference/http-api.md#events). The
/// stream stores only a position in the timeline, so events do not queue up for a slow reader.
class EventStream {
public:
    /// Blocks until the current position in the timeline is known. The reader receives all events
    /// after that position.
    EventStream(const ApiSession& api, std::function<bool()> is_abandoned);

    /// Waits for the next events or the next keep-alive message. Returns std::nullopt when the
    /// session has ended or the reader has disconnected.
    std::optional<std::string> next();

private:
    /// Waits up to half a second for events. Returns an empty string if there were no events.
    std::string collect();

    const ApiSession& api_;
    std::function<bool()> is_abandoned_;
    bool has_ended_ = false;
    std::int64_t resets_ = 0;
    std::uint64_t last_event_ = 0;
    std::string verdict_;  // The outcome of the verdict that was sent last.
    /// The time since a verdict was last sent, or std::nullopt if no verdict has been sent yet.
    std::optional<os::Stopwatch> since_verdict_;
};

}  // namespace assize::scenarios::http
