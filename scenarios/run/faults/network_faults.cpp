// Faults that affect the links between hosts. While a fault lasts, it installs sim::Rule objects,
// which tell the simulated network how to treat the traffic.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <memory>
#include <utility>

#include "scenarios/plan/quantity_text.h"
#include "scenarios/run/faults/effect.h"
#include "sim/network/network.h"
#include "sim/network/rules/bad_lookups.h"
#include "sim/network/rules/corruption.h"
#include "sim/network/rules/cut.h"
#include "sim/network/rules/idle_timeout.h"
#include "sim/network/rules/partition.h"
#include "sim/network/rules/refusal.h"
#include "sim/network/rules/slow_link.h"
#include "sim/network/rules/stall.h"

namespace assize::scenarios {

namespace {

/// Two disjoint sets of hosts.
struct Sides {
    Names from;
    Names to;

    Names both() const {
        Names all = from;
        all.insert(all.end(), to.begin(), to.end());
        return all;
    }
};

/// Resolves `from` and `to`, the two sides of a network fault, to host names. An empty list stands
/// for all hosts that are not in the other list. A host in both lists is kept only in `from`.
sim::Result<Sides, std::string> sides_of(const World& world, const std::vector<Target>& from,
                                         const std::vector<Target>& to) {
    Names all = world.nodes();
    all.insert(all.end(), world.clients().begin(), world.clients().end());
    Sides sides{all, all};
    if (!from.empty()) sides.from = TRY(resolve_all(world, from));
    if (!to.empty()) sides.to = TRY(resolve_all(world, to));
    if (from.empty()) {
        sides.from = without(sides.from, sides.to);
    } else {
        sides.to = without(sides.to, sides.from);
    }
    if (sides.from.empty() || sides.to.empty()) {
        return sim::Failure(std::string("one of the two sides is empty"));
    }
    return sides;
}

using MakeRules = std::function<std::vector<std::unique_ptr<sim::Rule>>()>;

/// Returns a fault that installs network rules while it lasts.
Effect of_rules(const World& world, Names targets, FaultDescription what, MakeRules make) {
    const auto guards = std::make_shared<std::vector<sim::RuleGuard>>();
    return Effect{
        .targets = std::move(targets),
        .what = std::move(what),
        .act =
            [&world, guards, make = std::move(make)] {
                for (auto& rule : make()) {
                    guards->push_back(world.simulation().network().install(std::move(rule)));
                }
            },
        .revert = [guards] { guards->clear(); }};
}

Effect of_rules_between(const World& world, const Sides& sides, FaultDescription what,
                        MakeRules make) {
    Effect effect = of_rules(world, sides.both(), std::move(what), std::move(make));
    effect.sides = {sides.from, sides.to};
    return effect;
}

template <class Rule, class... Args>
MakeRules one_rule(Args... args) {
    return [=] {
        std::vector<std::unique_ptr<sim::Rule>> rules;
        rules.push_back(std::make_unique<Rule>(args...));
        return rules;
    };
}

/// Returns a fault that applies a `Rule`, such as sim::Cut, to the traffic between two sets of
/// hosts. `args` are additional arguments for the constructor of `Rule`.
template <class Rule, class... Args>
Effect rule_between(const World& world, const Sides& sides, FaultDescription what, Args... args) {
    return of_rules_between(
        world, sides, std::move(what),
        one_rule<Rule>(world.hosts(sides.from), world.hosts(sides.to), args...));
}

/// Like rule_between(), for a `Rule` that affects one direction. It installs one for each
/// direction.
template <class Rule, class... Args>
Effect rules_both_ways(const World& world, const Sides& sides, FaultDescription what,
                       Args... args) {
    const sim::HostSet from = world.hosts(sides.from);
    const sim::HostSet to = world.hosts(sides.to);
    return of_rules_between(world, sides, std::move(what), [=] {
        auto rules = one_rule<Rule>(from, to, args...)();
        rules.push_back(std::make_unique<Rule>(to, from, args...));
        return rules;
    });
}

constexpr FaultWords kOneWayCutWords{"cut {$1} -> {$2}", "network partition",
                                     "the network drops all traffic from $1 to $2(for)"};
constexpr FaultWords kCutWords{"cut {$1} | {$2}", "network partition",
                               "a network partition separates $1 from $2(for)"};

EffectResult make_effect(const fault::Cut& cut, const FaultTools& tools) {
    const auto sides = TRY(sides_of(tools.world, cut.from, cut.to));
    const auto ways = cut.one_way ? sim::Ways::kOne : sim::Ways::kBoth;
    return rule_between<sim::Cut>(tools.world, sides,
                                  described(cut.one_way ? kOneWayCutWords : kCutWords,
                                            in_words(sides.from), in_words(sides.to)),
                                  ways);
}

constexpr FaultWords kPartitionWords{"partition {$1} | {$2}", "network partition",
                                     "a network partition separates $1 from $2(for)"};
constexpr FaultWords kSplitWords{
    "partition {$1} | {$2}$3", "network partition",
    "the network splits into three or more parts(for). One part has $1, and another has $2"};

EffectResult make_effect(const fault::Partition& partition, const FaultTools& tools) {
    Names all;
    std::vector<Names> sides;
    std::string further;
    std::vector<sim::HostSet> groups;
    for (const std::vector<Target>& group : partition.groups) {
        const auto names = TRY(resolve_all(tools.world, group));
        // A host that appears in several groups belongs only to the first group.
        const Names members = without(names, all);
        all.insert(all.end(), members.begin(), members.end());
        sides.push_back(members);
        if (sides.size() > 2) further += " | " + in_braces(members);
        groups.push_back(tools.world.hosts(members));
    }
    Effect effect = of_rules(tools.world, all,
                             described(further.empty() ? kPartitionWords : kSplitWords,
                                       in_words(sides.at(0)), in_words(sides.at(1)), further),
                             one_rule<sim::Partition>(groups));
    effect.sides = std::move(sides);
    return effect;
}

constexpr FaultWords kRingWords{"ring $1", "network partition",
                                "each of $1 can reach only its neighbours in a ring(for)"};

EffectResult make_effect(const fault::Ring& ring, const FaultTools& tools) {
    const auto names = TRY(resolve_all(tools.world, ring.nodes));
    std::vector<sim::HostId> circle;
    for (const std::string& name : names) circle.push_back(tools.world.host_id(name));
    return of_rules(tools.world, names, described(kRingWords, in_words(names)),
                    one_rule<sim::Ring>(circle));
}

constexpr FaultWords kSlowLinkWords{"slow {$1} -> {$2}$3", "slow network",
                                    "the network slows the traffic from $1 to $2$3(for)"};
constexpr FaultWords kSlowBothWaysWords{"slow {$1} <-> {$2}$3", "slow network",
                                        "the network slows the traffic between $1 and $2$3(for)"};

EffectResult make_effect(const fault::SlowLink& slow, const FaultTools& tools) {
    const auto sides = TRY(sides_of(tools.world, slow.from, slow.to));
    std::string how;
    if (slow.by > sim::Duration::zero()) how += fmt::format(" by {}", to_words(slow.by));
    if (slow.bandwidth_divisor > 1) {
        how += fmt::format(", a {}th of its bandwidth", slow.bandwidth_divisor);
    }
    const sim::Slowdown slowdown{.extra_latency = slow.by,
                                 .bandwidth_divisor = slow.bandwidth_divisor};
    const FaultDescription what = described(slow.both_ways ? kSlowBothWaysWords : kSlowLinkWords,
                                            in_words(sides.from), in_words(sides.to), how);
    return slow.both_ways ? rules_both_ways<sim::SlowLink>(tools.world, sides, what, slowdown)
                          : rule_between<sim::SlowLink>(tools.world, sides, what, slowdown);
}

constexpr FaultWords kStallWords{"stall {$1} -> {$2}", "stalled network",
                                 "the network holds all traffic from $1 to $2(for)"};
constexpr FaultWords kStallBothWaysWords{"stall {$1} <-> {$2}", "stalled network",
                                         "the network holds all traffic between $1 and $2(for)"};

EffectResult make_effect(const fault::Stall& stall, const FaultTools& tools) {
    const auto sides = TRY(sides_of(tools.world, stall.from, stall.to));
    const FaultDescription what = described(stall.both_ways ? kStallBothWaysWords : kStallWords,
                                            in_words(sides.from), in_words(sides.to));
    return stall.both_ways ? rules_both_ways<sim::Stall>(tools.world, sides, what)
                           : rule_between<sim::Stall>(tools.world, sides, what);
}

constexpr FaultWords kRefuseWords{"refuse to connect to $1", "refused connections",
                                  "connections to $1 are refused(for)"};

EffectResult make_effect(const fault::Refuse& refuse, const FaultTools& tools) {
    const auto names = TRY(resolve(tools.world, refuse.target));
    const World& world = tools.world;
    return of_rules(tools.world, names, described(kRefuseWords, in_words(names)), [&world, names] {
        std::vector<std::unique_ptr<sim::Rule>> rules;
        for (const std::string& name : names) {
            rules.push_back(std::make_unique<sim::Refusal>(world.host(name).id()));
        }
        return rules;
    });
}

constexpr FaultWords kResetWords{"reset connections {$1} - {$2}", "connection reset",
                                 "the connections of $1 to $2 are reset"};

EffectResult make_effect(const fault::Reset& reset, const FaultTools& tools) {
    const auto sides = TRY(sides_of(tools.world, reset.from, reset.to));
    const World& world = tools.world;
    return Effect{.targets = sides.both(),
                  .what = described(kResetWords, in_words(sides.from), in_words(sides.to)),
                  .act =
                      [&world, sides] {
                          world.simulation().network().reset_connections(world.hosts(sides.from),
                                                                         world.hosts(sides.to));
                      },
                  .sides = {sides.from, sides.to}};
}

constexpr FaultWords kCorruptWords{"corrupt {$1} -> {$2}, $3 of the frames", "corrupt traffic",
                                   "the network corrupts $3 of the messages from $1 to $2(for)"};

EffectResult make_effect(const fault::Corrupt& corrupt, const FaultTools& tools) {
    const auto sides = TRY(sides_of(tools.world, corrupt.from, corrupt.to));
    const auto chance =
        sim::Chance::per_million(static_cast<std::uint32_t>(corrupt.per_mille) * 1000);
    return rule_between<sim::Corruption>(
        tools.world, sides,
        described(kCorruptWords, in_words(sides.from), in_words(sides.to), to_words(chance)),
        chance);
}

constexpr FaultWords kDnsWords{"lookups of {$1} by {$2} $3", "DNS fault",
                               "the DNS lookups of $2 $3(for)"};

EffectResult make_effect(const fault::Dns& dns, const FaultTools& tools) {
    using enum fault::Dns::Effect;
    const World& world = tools.world;
    Sides sides{world.nodes(), world.nodes()};
    // A client that starts later has no host yet, so this fault does not affect it.
    sides.from.insert(sides.from.end(), world.clients().begin(), world.clients().end());
    if (!dns.from.empty()) sides.from = TRY(resolve_all(world, dns.from));
    if (!dns.names.empty()) sides.to = TRY(resolve_all(world, dns.names));
    sim::LookupFault fault{dns.effect == kFails, dns.by.value_or(sim::Duration::zero())};
    if (dns.effect == kStale) fault.as_of = world.simulation().now();
    const std::string how = dns.by        ? "take " + to_words(*dns.by)
                            : fault.fails ? "fail"
                                          : "return outdated addresses";
    Effect effect = of_rules(
        world, sides.from, described(kDnsWords, in_words(sides.to), in_words(sides.from), how),
        one_rule<sim::BadLookups>(world.hosts(sides.from), world.hosts(sides.to), fault));
    effect.sides = {sides.from, sides.to};
    return effect;
}

constexpr FaultWords kIdleTimeoutWords{
    "forget connections {$1} - {$2} after $3", "idle timeout",
    "the network starts to forget connections between $1 and $2 that are idle for $3"};

EffectResult make_effect(const fault::IdleTimeout& idle, const FaultTools& tools) {
    const auto sides = TRY(sides_of(tools.world, idle.from, idle.to));
    return rule_between<sim::IdleTimeout>(tools.world, sides,
                                          described(kIdleTimeoutWords, in_words(sides.from),
                                                    in_words(sides.to), to_words(idle.after)),
                                          idle.after);
}

}  // namespace

EffectResult effect_in_family(const fault::NetworkFault& action, const FaultTools& tools) {
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
