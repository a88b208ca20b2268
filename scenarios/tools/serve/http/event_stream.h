#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "scenarios/os/stopwatch.h"
#include "scenarios/tools/serve/http/routes.h"

namespace assize::scenarios::http {

/// The server-sent events of one reader: see docs/control.md#events. It keeps only a position in
/// the timeline, so no event is queued for a reader that is slow.
class EventStream {
public:
    /// Waits until the position is known: the reader gets all that happens after that.
    EventStream(const Api& api, std::function<bool()> is_abandoned);

    /// Waits for the next events or keep-alive. Returns none when the session or the reader ends.
    std::optional<std::string> next();

private:
    /// Returns the events of the next half second at most, which may be none.
    std::string collect();

    const Api& api_;
    std::function<bool()> is_abandoned_;
    bool has_ended_ = false;
    std::int64_t resets_ = 0;
    std::uint64_t last_event_ = 0;
    std::string verdict_;                     // As it was last sent.
    std::optional<Stopwatch> since_verdict_;  // None before the first.
};

}  // namespace assize::scenarios::http
