#pragma once

#include <span>
#include <string_view>

#include "scenarios/batch/observers/probes/probe_state.h"
#include "sim/fact.h"
#include "sim/trace.h"

namespace assize::scenarios::probes {

/// A probe as a condition on one kind of events, and on what happened before.
struct Rule {
    std::string_view name;
    std::string_view meaning;
    const sim::FactKind* kind;
    bool (*holds)(const sim::Event& event, const ProbeState& probe_state);
};

/// Makes a rule of a condition without captures: `bool(const F&)`, or
/// `bool(const F&, const sim::Event&, const ProbeState&)`.
template <sim::Fact F, class Condition>
constexpr Rule rule(std::string_view name, std::string_view meaning, Condition) {
    return {name, meaning, &sim::kFactKind<F>,
            [](const sim::Event& event, const ProbeState& probe_state) {
                const F& fact = *static_cast<const F*>(event.fact);
                if constexpr (requires { Condition{}(fact); }) {
                    return Condition{}(fact);
                } else {
                    return Condition{}(fact, event, probe_state);
                }
            }};
}

/// Makes a rule that holds for each event of a kind.
template <sim::Fact F>
constexpr Rule rule(std::string_view name, std::string_view meaning) {
    return rule<F>(name, meaning, [](const F&) { return true; });
}

std::span<const Rule> client_rules();
std::span<const Rule> controller_rules();
std::span<const Rule> group_rules();
std::span<const Rule> log_rules();
std::span<const Rule> replication_rules();
std::span<const Rule> transaction_rules();
std::span<const Rule> zookeeper_rules();

}  // namespace assize::scenarios::probes
