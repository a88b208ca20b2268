#pragma once

#include <cstdint>

#include "model/wire/crc32c.h"
#include "model/zookeeper/zab/types.h"
#include "sim/process.h"
#include "sim/simulation.h"

namespace assize::model::zookeeper::zab {

/// Emits the facts of one server, each with its subject.
class Tracer {
public:
    Tracer(sim::Fiber& fiber, ServerId server)
        : incarnation_(fiber.incarnation()),
          name_(fiber.process().simulation().trace().intern("zookeeper")),
          server_(server) {}

    std::int32_t server() const { return server_.value(); }

    template <sim::Fact F>
    void emit(const F& fact, Zxid zxid) const {
        emit(fact, {"zxids", name_, zxid.value(), zxid.value() + 1});
    }
    template <sim::Fact F>
    void emit(const F& fact, Epoch epoch) const {
        emit(fact, {"zab_epoch", name_, epoch.value(), std::int64_t{epoch.value()} + 1});
    }
    /// Emits a fact that has only a server, a zxid and a digest.
    template <sim::Fact F>
    void emit(const Transaction& transaction) const {
        emit(F{.server = server(),
               .zxid = transaction.zxid.value(),
               .digest = wire::crc32c(transaction.bytes.span())},
             transaction.zxid);
    }

private:
    template <sim::Fact F>
    void emit(const F& fact, const sim::Subject& subject) const {
        incarnation_.emit(fact, {.changed = sim::Changed::kYes, .subjects = {subject}});
    }

    sim::Incarnation incarnation_;
    sim::NameId name_;
    ServerId server_;
};

}  // namespace assize::model::zookeeper::zab
