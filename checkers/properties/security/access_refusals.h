#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_impact.h"
#include "checkers/properties/security/security_log.h"
#include "checkers/state/cluster/process_history.h"
#include "model/facts.h"

namespace assize::checkers {

/// The failed logins and denied requests of a run, each with its reason and a remedy. They come
/// from the facts of the side that refused, so they are known for real clients, too.
class AccessRefusals {
public:
    using Events = EventOf<model::AccessDecided, model::LoginFailed, model::ClientRefused>;

    /// Requires: both outlive this, and `log` sees each event first.
    AccessRefusals(const sim::Trace& trace, const SecurityLog& log) : trace_(trace), log_(log) {}

    void on_event(const Events& event);

    /// Returns one for each reason, in the order of time. Keeps the first 100 reasons.
    const std::vector<AccessRefusal>& all() const { return all_; }
    std::int64_t count() const { return count_; }
    /// Returns why a process is refused, "consumer-1 is refused: ...", if it got an error of
    /// authentication or authorization at or after `since`, and a node has refused its host.
    std::optional<std::string> why_refused(const std::string& process,
                                           const ProcessHistory& processes,
                                           sim::Instant since = sim::Instant::origin()) const;

private:
    AccessRefusal explain(const model::AccessDecided& fact, const Events& event) const;
    void add(AccessRefusal refusal, sim::HostId peer, const Events& event);

    const sim::Trace& trace_;
    const SecurityLog& log_;
    std::vector<AccessRefusal> all_;
    std::int64_t count_ = 0;
    std::map<sim::HostId, std::string, std::less<>> by_host_;  // The last reason.
    std::map<std::string, sim::Instant> by_process_;           // The time of the last error.
};

/// Returns "2026-01-01 00:00:05 UTC" for milliseconds since 1970.
std::string date_text(std::int64_t ms);
/// Returns a text without control characters. Any client can choose the names in it.
std::string printable(std::string_view text);

}  // namespace assize::checkers
