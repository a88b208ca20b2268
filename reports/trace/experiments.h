#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "checkers/effects.h"
#include "sim/enum_names.h"
#include "sim/sentence.h"

namespace assize::reports {

/// Up to this number, each fault is a step of the story, and is removed in an experiment. Beyond
/// it, only the needed faults are.
inline constexpr std::size_t kFewFaults = 8;

enum class DependenceFinding : std::uint8_t {
    kNotSmaller,
    kMoved,   // A setting has replaced the effect by a similar one, with another subject or time.
    kChance,  // The effect was smaller with this seed, but not with another one.
    kUnconfirmed,  // It was smaller, and no other seed had the effect, or was tried.
    kConfirmed,
};
ENUM_NAMES(DependenceFinding);

/// The result of one change that was tried against an effect.
struct Dependence {
    using Finding = DependenceFinding;

    sim::Sentence what;           // "with acks=all on producer-1", "without the crash of broker-1"
    std::string instead_of = {};  // The value in the original run, if the change has a single one.
    std::vector<std::string> set = {};  // The arguments of --set that make the change.
    std::int64_t after = 0;             // In the unit of Effect::size.
    Finding finding = Finding::kNotSmaller;
    /// True if that run has an equally large effect of this kind with another subject or time.
    bool elsewhere = false;
    bool changes_other_effect = false;  // Set only with kNotSmaller.
    /// The size of the largest effect of this kind in that run, if it is known.
    std::int64_t largest = 0;
    /// Set if the change removes the setting with which Kafka allows the effect, but the effect
    /// remains. It is the reason that the verdict of that run gives.
    sim::Sentence other_reason = {};

    bool matters() const { return finding >= Finding::kUnconfirmed; }
};

/// The further runs that have measured what the main effect of a run depends on.
struct Experiments {
    checkers::Effect effect = {};
    std::vector<Dependence> tried = {};
    std::int64_t runs = 0;
    bool is_complete = true;   // False if the budget or the time did not suffice.
    bool is_on_model = false;  // True if the original run had real processes.
};

}  // namespace assize::reports
