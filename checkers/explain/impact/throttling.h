#pragma once

#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_impact.h"
#include "model/facts.h"

namespace assize::checkers {

/// Adds up the times for which clients had to wait because of their quotas.
class Throttling {
public:
    using Events = EventOf<model::QuotaCharged>;

    void on_event(const Events& event);
    /// Returns the clients, the one that waited longest first.
    std::vector<ThrottledClient> summarize() const;

private:
    struct Client {
        ThrottledClient sums;
        sim::Instant until = sim::Instant::origin();
    };
    std::map<std::tuple<std::string, std::string, std::string>, Client> clients_;
};

}  // namespace assize::checkers
