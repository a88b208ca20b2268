#pragma once

#include <cstdint>

#include "model/events/zookeeper.h"
#include "sim/process.h"
#include "sim/simulation.h"

namespace assize::model::zookeeper {

/// Emits the events of events/zookeeper.h with their subjects: the session, and the znode if any.
class EventEmitter {
public:
    explicit EventEmitter(const sim::Fiber& fiber)
        : incarnation_(fiber.incarnation()),
          trace_(fiber.process().simulation().trace()),
          ensemble_(trace_.intern("zookeeper")) {}

    template <sim::Payload F>
    void emit(const F& event, sim::Changed changed = sim::Changed::kYes) const {
        if (!incarnation_.alive()) return;
        // An id from the network may be any number.
        const auto after = static_cast<std::int64_t>(static_cast<std::uint64_t>(event.session) + 1);
        const sim::Subject session{"session", ensemble_, event.session, after};
        if constexpr (requires { event.path; }) {
            const sim::Subject znode{"znode", trace_.intern(event.path), 0, 1};
            incarnation_.emit(event, {.changed = changed, .subjects = {session, znode}});
        } else {
            incarnation_.emit(event, {.changed = changed, .subjects = {session}});
        }
    }

private:
    sim::Incarnation incarnation_;
    sim::Trace& trace_;
    sim::NameId ensemble_;
};

}  // namespace assize::model::zookeeper
