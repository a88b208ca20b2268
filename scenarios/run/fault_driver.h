#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/faults/effect.h"
#include "scenarios/faults/node_restarts.h"
#include "scenarios/faults/triggers/event_trigger.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"
#include "scenarios/target/operator.h"
#include "scenarios/target/world.h"
#include "sim/network/rule_guard.h"
#include "sim/trace.h"

namespace assize::scenarios {

/// A fault and its progress at one time.
struct FaultStatus {
    enum class State : std::uint8_t { kWaiting, kActive, kOver };
    FaultPlan plan;
    bool is_added;  // By a session.
    State state;
    std::string reason;          // Why it has not begun, or has no client to affect.
    std::string error;           // Of an operator's request.
    std::uint64_t hits;          // Times that it had an effect; 1 if it has one whenever it begins.
    bool awaits_answer = false;  // To an operator's first request.
    std::string what = {};       // Empty, like the next two, until it begins.
    Names targets = {};
    std::vector<Names> sides = {};
    std::optional<sim::Instant> armed_at;  // The origin of its times.
    std::optional<sim::Instant> began_at = std::nullopt;
    std::optional<sim::Instant> ended_at;
    std::optional<sim::Instant> withdrawn_at;  // By a session, before its time.
};

constexpr std::string_view to_string(FaultStatus::State state) {
    using enum FaultStatus::State;
    return state == kWaiting ? "waiting" : state == kActive ? "active" : "over";
}

/// Runs the faults of a plan: starts each at its time or event, and ends it after its duration.
/// Emits a fact for both.
///
/// If a target does not exist at that time (such as the leader of an offline partition), the fault
/// is retried every 10 ms until the phase of faults ends. Its duration begins with its actual
/// start. errors() and idle() list all faults that had no effect.
class FaultDriver final : public sim::TraceSubscriber {
public:
    /// Requires: the arguments outlive this object, which outlives the last run of the simulation.
    FaultDriver(World& world, Operator& by, bool sees_nodes);
    ~FaultDriver() override;
    FaultDriver(const FaultDriver&) = delete;
    FaultDriver& operator=(const FaultDriver&) = delete;

    /// Returns true if the driver has to watch all requests of this plan from the warm-up on.
    static bool watches_answers(const Plan& plan);

    /// Sets the faults. Those that wait for a message of the application count from now, unless
    /// they have a `since`. Requires: called once, before begin(); `faults` outlive this object.
    void load(const std::vector<FaultPlan>& faults);
    /// Called at the start of the phase of faults.
    void begin();
    /// Called at its end. Ends all faults, starts the nodes in `living`, and crashes all others.
    void heal(const std::set<std::string>& living);
    /// Restarts nodes in `living` that ended by themselves. Called repeatedly after heal().
    void tend(const std::set<std::string>& living);

    // --- For a session, at any time between load() and heal(), outside of all fibers.

    /// Adds a fault whose times count from now. Its number, from 0, is size() before the call.
    void add(FaultPlan fault);
    /// Ends a fault, or keeps it from beginning. Requires: number < size().
    void withdraw(std::size_t number);
    /// Does that for all faults, or for those of the plan, and restores certificates and passwords.
    void end_all();
    void end_planned();
    /// Restarts nodes that ended by themselves, from the end of faults by one of these three until
    /// the next fault of a disk. Removes a ResponseWatch that no fault needs. Called repeatedly.
    void tend_session();
    /// Starts a client that is down, unless a fault keeps it so.
    void revive(const std::string& client) { down_counts_.revive_if_dead(client); }
    /// Returns true if a fault will begin or end without a further event, or an operator is at
    /// work.
    bool has_timed_step() const;
    bool has_active_fault() const;
    std::size_t size() const { return courses_.size(); }
    FaultStatus status(std::size_t number) const;

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override;

    /// Returns the number of faults that began.
    std::int64_t begun() const { return begun_; }
    /// Returns the faults that never began or had no effect. Before heal(), it returns only those
    /// that are due and have no target, and those that can no longer have an effect.
    std::vector<RunError> errors() const;
    /// Returns the same for random faults, as notes: they are no errors.
    std::vector<std::string> idle() const;
    /// Returns the number of random faults that began, but had no effect.
    std::int64_t begun_idle() const;
    /// Returns a note for each failed request of the operator, and for each fault that heal() ended
    /// before its time.
    const std::vector<std::string>& notes() const { return notes_; }

private:
    /// A fault of the plan and its progress.
    struct FaultProgress {
        enum class State : std::uint8_t {
            kToCome,
            kForbidden,  // The event in `before` came first.
            kTrying,     // It is due, but has no target.
            kAsked,      // An operator has sent a request.
            kBegun,
            kOver,
        };
        const FaultPlan* plan;
        std::int64_t number;
        State state = State::kToCome;
        std::optional<PatternWatch> when = std::nullopt;
        std::optional<PatternWatch> before = std::nullopt;
        sim::Instant since = sim::Instant::origin();  // Earlier facts do not count.
        /// Replaces that of the plan, if "app" stands for the copy whose message began the fault.
        std::optional<FaultAction> action = std::nullopt;
        std::optional<Effect> effect = std::nullopt;
        sim::Instant began_at = sim::Instant::origin();
        std::string why_not = {};  // The reason of the last failed attempt to begin.
        std::string error = {};    // Of the operator's last request.
        std::optional<sim::Instant> armed_at = std::nullopt;
        std::optional<sim::Instant> ended_at = std::nullopt;
        std::optional<sim::Instant> withdrawn_at = std::nullopt;

        bool awaits_event() const { return when && state == State::kToCome && !withdrawn_at; }
    };

    void watch_answers();
    void arm(FaultProgress& course);
    void listen();
    void end_early(FaultProgress& course);
    void resume_restarts();
    std::size_t planned() const { return courses_.size() - added_.size(); }
    void look_at(FaultProgress& course, const sim::Event& event);
    void try_to_begin(FaultProgress& course, std::optional<sim::EventId> cause);
    void begin(FaultProgress& course, std::optional<sim::EventId> cause);
    void ask(FaultProgress& course);
    void last(FaultProgress& course);
    void end(FaultProgress& course);
    void ask_back(FaultProgress& course);
    void state_answer(sim::Fiber& fiber, FaultProgress& course, const std::string& what,
                      const Effect::Answer& answer);
    void state_end(FaultProgress& course);
    void note_if_cut_short(const FaultProgress& course);
    std::string absent_client(const FaultProgress& course) const;
    std::optional<std::string> why_idle(const FaultProgress& course) const;
    std::string why_waiting(const FaultProgress& course) const;
    static bool began(const FaultProgress& course);

    World& world_;
    Operator& operator_;
    DownCounts down_counts_;
    NodeRestarts node_restarts_;
    std::optional<sim::RuleGuard> answer_rule_;
    FaultTools tools_;
    std::deque<FaultProgress> courses_;  // Those of the plan, then those of added_.
    std::deque<FaultPlan> added_;
    std::vector<FaultProgress*> waiting_;  // Those that awaited an event at the last listen().
    std::vector<std::string> notes_;
    std::int64_t begun_ = 0;
    bool listening_ = false;
    bool restarts_nodes_ = false;  // In a session.
    bool healed_ = false;
};

}  // namespace assize::scenarios
