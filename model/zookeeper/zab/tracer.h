#pragma once

#include <cstdint>

#include "model/wire/crc32c.h"
#include "model/zookeeper/zab/types.h"
#include "sim/process.h"
#include "sim/simulation.h"

namespace assize::model::zookeeper::zab {

/// Emits the events of one server, each with its subject.
class Tracer {
public:
    Tracer(sim::Fiber& fiber, ServerId server)
        : incarnation_(fiber.incarnation()),
          name_(fiber.process().simulation().trace().intern("zookeeper")),
          server_(server) {}

    std::int32_t server() const { return server_.value(); }

    template <sim::Payload F>
    void emit(const F& event, Zxid zxid) const {
        emit(event, {"zxids", name_, zxid.value(), zxid.value() + 1});
    }
    template <sim::Payload F>
    void emit(const F& event, Epoch epoch) const {
        emit(event, {"zab_epoch", name_, epoch.value(), std::int64_t{epoch.value()} + 1});
    }
    /// Emits an event that has only a server, a zxid and a digest.
    template <sim::Payload F>
    void emit(const Transaction& transaction) const {
        emit(F{.server = server(),
               .zxid = transaction.zxid.value(),
               .digest = wire::crc32c(transaction.bytes.span())},
             transaction.zxid);
    }

private:
    template <sim::Payload F>
    void emit(const F& event, const sim::Subject& subject) const {
        incarnation_.emit(event, {.changed = sim::Changed::kYes, .subjects = {subject}});
    }

    sim::Incarnation incarnation_;
    sim::NameId name_;
    ServerId server_;
};

}  // namespace assize::model::zookeeper::zab
