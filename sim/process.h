#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/enum_names.h"
#include "sim/fiber.h"
#include "sim/id.h"
#include "sim/trace.h"

namespace assize::sim {

class Host;
class Process;
class Simulation;
struct DelayRule;

/// Reason why a process ended.
enum class Death : std::uint8_t {
    kReturned,   // Its first fiber returned.
    kCrash,      // Killed alone: its writes are still in the host's page cache.
    kPowerLoss,  // Killed with its host: unsynced pages are lost, wholly or torn.
    kWipe,       // Killed with its host, whose disk is now empty.
};
ENUM_NAMES(Death);

/// One incarnation of a process. Objects of the process (files, connections, parts of a broker)
/// refer to it; once it has ended, their operations have no effect.
class Incarnation {
public:
    Incarnation(Process& process, IncarnationId id) : process_(&process), id_(id) {}

    Process& process() const { return *process_; }
    IncarnationId id() const { return id_; }
    bool alive() const;

    /// Adds an event to the trace. Returns nothing if this incarnation has ended.
    template <Payload F>
    std::optional<EventId> emit(const F& event, const About& about) const;
    /// Adds a run of events (Trace::emit_run()), unless this incarnation has ended.
    template <Payload F>
    void emit_run(const F& first, const About& about, std::int64_t count,
                  EventRun::Texts texts = {}) const;

    bool operator==(const Incarnation&) const = default;

private:
    Process* process_;
    IncarnationId id_;
};

/// A program on a host, through all its incarnations. An incarnation starts with one fiber that
/// runs the process's body, and ends when the body returns or the process is killed.
/// Invariant: at most one incarnation runs. The next one runs the same body and keeps only the
/// host's disk.
class Process : NonCopyable {
public:
    Process(Host& host, ProcessId id, std::string name, FiberBody body);

    ProcessId id() const { return id_; }
    const std::string& name() const { return name_; }
    Host& host() const { return host_; }
    Simulation& simulation() const { return simulation_; }

    bool alive() const { return fiber_group_ != nullptr; }
    bool paused() const;
    /// Returns the current incarnation, or the last one if the process is not running.
    IncarnationId incarnation_id() const { return IncarnationId(incarnation_); }
    Incarnation incarnation() { return Incarnation(*this, incarnation_id()); }

    /// Starts another fiber of the running incarnation, for code outside of all fibers. A fiber
    /// calls Fiber::spawn, which cannot reach a later incarnation by mistake. The new fiber is
    /// killed when the first one returns: objects that it uses must outlast it, see
    /// sync/task_group.h.
    FiberHandle spawn(FiberBody body);

    /// Starts an incarnation. Requires: not running, and the host has power.
    void start();
    /// Kills the process as the operating system does: its fibers unwind, youngest first, and its
    /// connections are closed. Does nothing if it is not running.
    void crash() { die(Death::kCrash); }
    /// Stops its fibers while time goes on, like a long garbage collection. Nothing is lost: when
    /// it resumes, messages are waiting and deadlines have passed. Does nothing if it is not
    /// running or already paused.
    void pause();
    void resume();

    /// The rules that delay its fibers, oldest first. They also apply to later incarnations.
    using DelayRules = std::vector<std::shared_ptr<DelayRule>>;
    DelayRules& delay_rules() { return delay_rules_; }
    const DelayRules& delay_rules() const { return delay_rules_; }

    void die(Death death);
    /// Called by the destructor of Simulation: ends the incarnation without an event about its
    /// death. Operations of its destructors have no effect.
    void detach_at_shutdown() { fiber_group_ = nullptr; }

private:
    friend class Incarnation;
    Trace& trace() const;
    Instant now() const;

    Host& host_;
    Simulation& simulation_;
    const ProcessId id_;
    const std::string name_;
    const FiberBody body_;
    std::uint32_t incarnation_ = 0;
    kernel::FiberGroup* fiber_group_ = nullptr;  // Null if not running.
    DelayRules delay_rules_;
};

inline bool Incarnation::alive() const {
    return process_->alive() && process_->incarnation_id() == id_;
}

template <Payload F>
std::optional<EventId> Incarnation::emit(const F& event, const About& about) const {
    if (!alive()) return std::nullopt;
    return process_->trace().emit(process_->now(), Emitter{process_->id(), id_}, event, about);
}

template <Payload F>
void Incarnation::emit_run(const F& first, const About& about, std::int64_t count,
                           EventRun::Texts texts) const {
    if (!alive()) return;
    process_->trace().emit_run(process_->now(), Emitter{process_->id(), id_}, first, about, count,
                               texts);
}

}  // namespace assize::sim
