#pragma once

#include <cstdint>

#include "model/facts/zookeeper.h"
#include "sim/process.h"
#include "sim/simulation.h"

namespace assize::model::zookeeper {

/// Emits the facts of facts/zookeeper.h with their subjects: the session, and the znode if any.
class FactEmitter {
public:
    explicit FactEmitter(const sim::Fiber& fiber)
        : incarnation_(fiber.incarnation()),
          trace_(fiber.process().simulation().trace()),
          ensemble_(trace_.intern("zookeeper")) {}

    template <sim::Fact F>
    void emit(const F& fact, sim::Changed changed = sim::Changed::kYes) const {
        if (!incarnation_.alive()) return;
        // An id from the network may be any number.
        const auto after = static_cast<std::int64_t>(static_cast<std::uint64_t>(fact.session) + 1);
        const sim::Subject session{"session", ensemble_, fact.session, after};
        if constexpr (requires { fact.path; }) {
            const sim::Subject znode{"znode", trace_.intern(fact.path), 0, 1};
            incarnation_.emit(fact, {.changed = changed, .subjects = {session, znode}});
        } else {
            incarnation_.emit(fact, {.changed = changed, .subjects = {session}});
        }
    }

private:
    sim::Incarnation incarnation_;
    sim::Trace& trace_;
    sim::NameId ensemble_;
};

}  // namespace assize::model::zookeeper
