#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/run/faults/effect.h"
#include "scenarios/run/faults/node_restarts.h"
#include "scenarios/run/faults/orchestrator.h"
#include "scenarios/run/faults/triggers/event_trigger.h"
#include "scenarios/run/run.h"
#include "scenarios/run/target/operator.h"
#include "scenarios/run/target/world.h"
#include "sim/network/rule_guard.h"
#include "sim/trace.h"

namespace assize::scenarios {

/// A snapshot of a fault and its progress.
struct FaultStatus {
    enum class State : std::uint8_t { kWaiting, kActive, kOver };
    FaultPlan plan;
    bool is_added;  // True if the fault was added during a session with real clients.
    State state;
    std::string reason;  // Why the fault has not started, or why it affects no client.
    std::string error;   // The error that the fault's admin request returned, if any.
    /// How often the fault had an effect. A fault that always has an effect, such as a crash,
    /// counts once when it starts.
    std::uint64_t hits;
    bool awaits_response =
        false;              // True while the fault's first admin request awaits its response.
    std::string what = {};  // `what`, `targets` and `sides` are empty until the fault starts.
    Names targets = {};
    std::vector<Names> sides = {};
    std::optional<sim::Instant> armed_at;  // The instant from which the fault's times are measured.
    std::optional<sim::Instant> began_at = std::nullopt;
    std::optional<sim::Instant> ended_at;
    /// The time at which the fault was ended early during `assize serve`.
    std::optional<sim::Instant> withdrawn_at;
    bool lacks_target = false;  // True if the fault became due, but has never found its target.
};

constexpr std::string_view to_string(FaultStatus::State state) {
    using enum FaultStatus::State;
    return state == kWaiting ? "waiting" : state == kActive ? "active" : "over";
}

/// Runs the faults of a plan. It starts each fault at the planned time or event, and ends the fault
/// after its duration. It emits an event at the start and at the end.
///
/// A target may not exist at the planned time, for example the leader of an offline partition. The
/// fault is then retried every 10 ms until the faults phase ends. The duration is measured from the
/// actual start. errors() and idle() list all faults that had no effect.
class FaultDriver final : public sim::TraceSubscriber, sim::NonCopyable {
public:
    /// Requires: The arguments must outlive this object, and this object must exist as long as the
    /// simulation runs.
    FaultDriver(World& world, Operator& by, bool sees_nodes, ThreadTraps* traps);
    ~FaultDriver() override;

    /// Returns true if a fault of the plan selects responses by their API. The driver must then
    /// watch all requests from the start of the warm-up, because only the request shows a
    /// response's API.
    static bool watches_responses(const Plan& plan);

    /// Sets the faults. A fault that is triggered by a message of the user's application starts
    /// waiting for that message now, unless AtEvent::since gives a later time.
    /// Requires: This function is called once, before begin(). `faults` must outlive this object.
    void load(std::span<const FaultPlan> faults);
    /// Called at the start of the faults phase.
    void begin();
    /// Adds a further fault of the plan after begin(), which was called at the time `began`.
    /// Requires: The fault starts at a time that has not passed. It must outlive this object.
    void load_late(const FaultPlan& fault, sim::Instant began);
    /// Returns true if no fault is active, and none can start any more.
    bool are_all_over() const;
    /// Called at the end of the faults phase. Ends all faults, starts the nodes in `living`, and
    /// crashes all other nodes.
    void heal(const std::set<std::string>& living);
    /// Restarts the nodes in `living` that exited on their own. Called repeatedly after heal().
    /// Also calls repair() once if the recovery takes more than half of its time.
    void tend(const std::set<std::string>& living);
    /// Returns true if a random fault may have left a change behind that was meant to be temporary.
    /// Requires: heal() was called, and the operator's jobs have ended.
    bool may_need_repair() const;
    /// Starts a job in which the operator undoes those changes again, and creates the topics that
    /// random faults have deleted but failed to create again. Hand-written faults are left alone.
    void repair();

    // --- Sessions with real clients. Call these between load() and heal(), outside of all fibers.

    /// Adds a fault whose times are measured from now. The fault's number is the value of size()
    /// before the call.
    void add(FaultPlan fault);
    /// Ends a fault at the user's request. If it has not started, it is not missed afterwards.
    /// Requires: `number` is less than size().
    void withdraw(std::size_t number);
    /// Withdraws the faults that are still waiting for their time or their event.
    void withdraw_untriggered();
    /// end_all() ends all faults or prevents their start, and end_planned() only the faults of the
    /// plan. Both also make all certificates valid again, and give all clients their current
    /// passwords.
    void end_all();
    void end_planned();
    /// Does periodic cleanup during `assize serve`. It stops matching responses to requests (see
    /// ResponseWatch) once no fault needs this. It can also restart nodes that have exited on their
    /// own. A call of withdraw(), end_all() or end_planned() turns these restarts on, and the next
    /// disk fault turns them off.
    void tend_session();
    /// Restarts a client that is down, unless an active fault keeps the client down.
    void revive(const std::string& client) { down_counts_.revive_if_dead(client); }
    /// Returns true if something will still happen without an outside trigger. That is the case if
    /// a fault will start or end at a fixed time, or if a fault's admin request is in progress.
    bool has_timed_step() const;
    bool has_active_fault() const;
    std::size_t size() const { return courses_.size(); }
    FaultStatus status(std::size_t number) const;

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override;

    /// Returns the number of faults that have started.
    std::int64_t begun() const { return begun_; }
    /// Returns an error for each fault that never started or had no effect. Before heal(), the list
    /// contains only two kinds of faults. These are faults that are due but have no target, and
    /// faults that can no longer have an effect.
    std::vector<RunError> errors() const;
    /// Returns an impact for each rolling restart that could never have finished. Such a restart is
    /// not in errors().
    std::vector<checkers::ImpactTotal> stuck() const;
    /// Returns a note for each random fault that had no effect. Unlike the faults in errors(), such
    /// a fault does not count as an error.
    std::vector<reports::IdleFault> idle() const;
    /// Returns the number of random faults that started but had no effect.
    std::int64_t begun_idle() const;
    /// Returns a note for each failed admin request, and for each fault that heal() ended before
    /// its planned end.
    const std::vector<std::string>& notes() const { return notes_; }

private:
    /// A fault of the plan and its progress.
    struct FaultProgress {
        enum class State : std::uint8_t {
            kToCome,
            kForbidden,  // The event in `before` happened first, so the fault will not start.
            kTrying,     // The fault is due, but has no target.
            kAsked,      // The fault's admin request has been sent.
            kBegun,
            kOver,
        };
        const FaultPlan* plan;
        std::int64_t number;
        State state = State::kToCome;
        std::optional<PatternWatch> when = std::nullopt;
        std::optional<PatternWatch> before = std::nullopt;
        /// Events before this time cannot trigger the fault.
        sim::Instant since = sim::Instant::origin();
        /// Set if the fault's action targets "app", which means all instances of the user's
        /// application. This field holds the same action, but aimed only at the instance whose
        /// message triggered the fault.
        std::optional<FaultAction> action = std::nullopt;
        decltype(Effect::awaited) awaited = {};
        std::optional<Effect> effect = std::nullopt;
        sim::Instant began_at = sim::Instant::origin();
        std::string why_not = {};  // Why the last attempt to start the fault failed.
        std::string error = {};    // The error of the fault's last admin request.
        std::optional<sim::Instant> armed_at = std::nullopt;
        std::optional<sim::Instant> ended_at = std::nullopt;
        std::optional<sim::Instant> withdrawn_at = std::nullopt;
        /// True if an attempt of the fault's admin request may have timed out. A broker can still
        /// carry out that attempt after the fault has been undone.
        bool was_slow = false;
        bool is_unwanted = false;  // True if the user has withdrawn the fault before its start.

        bool awaits_event() const { return when && state == State::kToCome && !withdrawn_at; }
    };

    void watch_responses();
    void arm(FaultProgress& course, sim::Instant from);
    void listen();
    void end_early(FaultProgress& course);
    void resume_restarts();
    std::size_t planned() const { return courses_.size() - added_.size(); }
    bool is_due(const FaultProgress& course, const EventPattern& pattern,
                const sim::Event& event) const;
    void look_at(FaultProgress& course, const sim::Event& event);
    void try_to_begin(FaultProgress& course, std::optional<sim::EventId> cause);
    void begin(FaultProgress& course, std::optional<sim::EventId> cause);
    void ask(FaultProgress& course);
    void last(FaultProgress& course);
    void end(FaultProgress& course);
    void ask_back(FaultProgress& course);
    void state_response(sim::Fiber& fiber, FaultProgress& course, const std::string& what,
                        const Effect::Response& response);
    void state_end(FaultProgress& course);
    void note_if_cut_short(const FaultProgress& course);
    std::string absent_client(const FaultProgress& course) const;
    std::optional<std::string> why_idle(const FaultProgress& course) const;
    std::string why_stuck(const FaultProgress& course) const;
    std::string why_waiting(const FaultProgress& course) const;
    static bool began(const FaultProgress& course);
    static bool is_undo_in_doubt(const FaultProgress& course);

    World& world_;
    Operator& operator_;
    DownCounts down_counts_;
    NodeRestarts node_restarts_;
    Orchestrator orchestrator_{world_, down_counts_};
    std::optional<sim::RuleGuard> response_rule_;
    FaultTools tools_;
    /// The faults of the plan, followed by the faults in added_.
    std::deque<FaultProgress> courses_;
    std::deque<FaultPlan> added_;
    /// The faults that were waiting for an event at the last call of listen().
    std::vector<FaultProgress*> waiting_;
    std::vector<std::string> notes_;
    std::int64_t begun_ = 0;
    sim::Instant early_repair_ = sim::Instant::never();
    bool listening_ = false;
    bool restarts_nodes_ = false;  // True while tend_session() restarts nodes.
    bool healed_ = false;
};

}  // namespace assize::scenarios
