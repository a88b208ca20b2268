#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "sim/id.h"
#include "sim/network/rule.h"
#include "sim/random.h"
#include "sim/time.h"
#include "sim/trace.h"

namespace assize::sim {

class Simulation;

/// Combined verdict of all rules on one frame.
struct FrameDecision {
    Duration delay = Duration::zero();
    bool held = false;                      // RuleSet::holds() returns for how long.
    std::optional<std::size_t> bytes_kept;  // If dropped: number of bytes that arrive nevertheless.
    std::vector<std::uint64_t> flipped;     // Positions of flipped bits in the frame.
};

/// The installed rules, combined: see Rule for how. Emits events about their
/// effects.
class RuleSet {
public:
    explicit RuleSet(Simulation& simulation) : simulation_(simulation) {}

    bool empty() const { return rules_.empty(); }

    RuleId install(std::unique_ptr<Rule> rule);
    /// Returns false if the rule is not installed.
    bool remove(RuleId id);

    Reachability passage(HostId from, HostId to) const;
    Slowdown slowdown(HostId from, HostId to) const;
    bool refuses(HostId from, Address to) const;
    LookupFault on_lookup(HostId from, HostId name) const;
    Duration idle_limit(HostId from, HostId to) const;

    /// Returns the combined verdict on a frame. `subject` is its connection, for the trace.
    FrameDecision judge(const FrameInTransit& frame, const Subject& subject);

    /// True if an installed rule still holds this frame.
    bool holds(MessageId message) const { return held_.contains(message); }
    /// Called when a frame will never arrive. Does nothing if it is not held.
    void forget(MessageId message) { held_.erase(message); }

private:
    struct Installed {
        RuleId id;
        std::unique_ptr<Rule> rule;
        Random random;  // For its verdicts.
    };

    void apply(Installed& by, const Verdict& verdict, const FrameInTransit& frame,
               const Subject& subject, FrameDecision& so_far);
    void release_frames_held_by(RuleId rule);

    Simulation& simulation_;
    std::vector<Installed> rules_;                   // In order of installation.
    std::map<MessageId, std::vector<RuleId>> held_;  // Rules that hold a frame; never empty.
    std::uint64_t last_rule_ = 0;
};

}  // namespace assize::sim
