#include "reports/drawing/cause_graph.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <bitset>
#include <map>
#include <utility>

#include "model/events.h"
#include "reports/drawing/dot.h"
#include "reports/drawing/fault_effects.h"
#include "reports/drawing/text.h"
#include "reports/timeline/focus.h"
#include "reports/timeline/make_timeline.h"
#include "reports/timeline/messages.h"
#include "sim/network/events.h"

namespace assize::reports {

namespace {

/// Pairs of event indexes (earlier, later), sorted by the later index.
using HappensBefore = std::vector<std::pair<std::size_t, std::size_t>>;

bool is_fault_event(const Describer& describer, std::size_t index) {
    const EventWords* words = describer.words().find(index);
    return words && words->kind != model::RequestTimedOut::kName &&
           words->mark >= Timeline::MarkKind::kCrash && words->mark <= Timeline::MarkKind::kRepair;
}

// Returns true if the event reports what the network did to a message at the moment of sending. In
// the trace, such an event comes just before the message's MessageSent event.
bool is_within_send(const EventLog& log, std::size_t index) {
    return log[index].message && index + 1 < log.size() &&
           log[index + 1].message == log[index].message && log.is<model::MessageSent>(index + 1);
}

// Returns the direct happens-before edges among the first `size` events.
HappensBefore happens_before(const EventLog& log, const Describer& describer, std::size_t size) {
    HappensBefore edges;
    // The index of the latest event about each process, fault, connection and network rule. The key
    // is a name and an id, such as ("connection", 7).
    std::map<std::pair<std::string, std::int64_t>, std::size_t> last;
    std::multimap<std::uint64_t, std::size_t> of_message;
    std::optional<std::size_t> fault;
    for (std::size_t i = 0; i < size; ++i) {
        const std::string_view kind = log.kind_of(i);
        const auto follow = [&](const std::string& name, std::optional<std::int64_t> id, bool set) {
            if (!id) return;
            if (const auto at = last.find({name, *id}); at != last.end()) {
                edges.emplace_back(at->second, i);
            }
            if (set) last[{name, *id}] = i;
        };
        const std::string who = log[i].process ? std::string(log.process_of(i)) : describer.who(i);
        if (!who.empty()) follow(who, -1, true);
        if (is_within_send(log, i)) follow(std::string(log.process_of(i + 1)), -1, false);
        for (const std::uint64_t cause : log.causes_of(i)) {
            if (const auto at = log.find(sim::EventId(cause))) edges.emplace_back(*at, i);
        }
        if (const auto message = log[i].message) {
            const auto [first, end] = of_message.equal_range(*message);
            for (auto at = first; at != end && kind != model::MessageSent::kName; ++at) {
                edges.emplace_back(at->second, i);
            }
            of_message.emplace(*message, i);
        }
        if (!is_fault_event(describer, i)) continue;
        follow("rule", log.number(i, "rule"), kind == sim::RuleInstalled::kName);
        // Link the event to the previous event about the same fault. Both the plan's faults and a
        // host's disk faults have a "fault" field.
        follow("fault" + who, log.number(i, "fault"), true);
        follow("connection", log.number(i, "connection"), kind == sim::FrameDropped::kName);
        // The trace does not link a fault to its effects. We treat an event as an effect if it
        // happens on a target of the fault at the same instant.
        if (kind == model::FaultBegan::kName || kind == model::FaultEnded::kName) {
            fault = i;
        } else if (fault && log[*fault].at == log[i].at) {
            const auto targets =
                fmt::format(" {} ", log.text(*fault, &model::FaultBegan::targets).value_or(""));
            if (kind == sim::RuleInstalled::kName ||
                (!who.empty() && targets.find(' ' + who + ' ') != targets.npos)) {
                edges.emplace_back(*fault, i);
            }
        }
    }
    return edges;
}

/// The inputs from which the cause graph is built.
struct CauseSources {
    const EventLog& log;
    const Describer& describer;
    const Messages& messages;
    /// Maps the index of each witness event to its step number and role.
    const std::map<std::size_t, std::string>& witness;
    const std::vector<FaultEffect>& effects;
    const HappensBefore& edges;
    const std::optional<std::vector<std::int64_t>>& needed_faults;

    bool is_needed_fault(std::size_t index) const {
        return needed_faults && log.is<model::FaultBegan>(index) &&
               sim::contains(*needed_faults,
                             log.number(index, &model::FaultBegan::fault).value_or(-1));
    }
};

// Returns the events that should get a node, in this order of importance:
//   1. The witness events, and the faults that are known to be needed for the violation.
//   2. Faults and their effects.
//   3. The messages that led to witness events.
//   4. The decisions that the timeline shows.
//   5. The messages that led to these decisions.
//   6. The faults that are known to be unnecessary.
// Among equally important events, the latest event comes first.
std::vector<std::size_t> ranked_events(const CauseSources& sources,
                                       const checkers::Verdict& verdict) {
    const EventLog& log = sources.log;
    const Describer& describer = sources.describer;
    std::vector<bool> in_past(log.size());
    for (const auto& step : sources.witness) in_past[step.first] = true;
    for (auto edge = sources.edges.rbegin(); edge != sources.edges.rend(); ++edge) {
        if (in_past[edge->second]) in_past[edge->first] = true;
    }
    std::map<std::size_t, int> ranks;
    const auto raise = [&](std::size_t index, int rank) {
        int& known = ranks.try_emplace(index, rank).first->second;
        known = std::min(known, rank);
    };
    const auto add = [&](std::size_t index, int rank) {
        raise(index, rank);
        if (const Message* cause = sources.messages.cause_of(index)) raise(cause->sent, rank + 2);
    };
    const auto rank_of_fault = [&](std::size_t index) {
        return !sources.needed_faults || sources.is_needed_fault(index) ? 1 : 7;
    };
    for (const auto& step : sources.witness) add(step.first, 0);
    for (std::size_t i = 0; i < sources.witness.rbegin()->first; ++i) {
        if (sources.is_needed_fault(i)) raise(i, 0);
        if (log.is<model::FaultBegan>(i) && in_past[i]) raise(i, rank_of_fault(i));
    }
    // A fault can contribute to a violation by preventing events. In that case, no happens-before
    // path leads from the fault to the witness. So we also add each fault that has a known effect.
    for (const FaultEffect& effect : sources.effects) {
        if (effect.verb.empty()) continue;
        raise(effect.fault, rank_of_fault(effect.fault));
        raise(effect.event, rank_of_fault(effect.fault));
    }
    for (const Timeline& page : make_timelines(log, verdict)) {
        for (const Timeline::Row& row : page.rows) {
            const auto at = log.find(row.event);
            const EventWords* words = at && in_past[*at] ? describer.words().find(*at) : nullptr;
            if (words && words->weight >= Weight::kHigh && words->scope != Scope::kRecords &&
                !log.number(*at, "rule")) {
                add(*at, words->weight == Weight::kHigh ? 4 : 3);
            }
        }
    }
    std::vector<std::size_t> ranked = sim::keys_of(ranks);
    std::ranges::sort(ranked, {}, [&](std::size_t at) { return std::pair(ranks[at], ~at); });
    return ranked;
}

// Sets the parents of each node. An edge is left out if a path through other nodes already implies
// it (a transitive reduction). `shown` holds the event index of each node.
void connect_nodes(CauseGraph& graph, const std::vector<std::size_t>& shown,
                   const HappensBefore& edges) {
    // past[i] holds the nodes that happen before event i, and the node of event i itself.
    std::vector<std::bitset<CauseGraph::kMaxNodes>> past(shown.back() + 1);
    for (std::size_t n = 0; n < shown.size(); ++n) past[shown[n]].set(n);
    for (const auto& [from, to] : edges) past[to] |= past[from];
    for (std::size_t n = 0; n < shown.size(); ++n) {
        auto open = past[shown[n]];
        for (std::size_t parent = n; parent-- > 0;) {
            if (!open[parent]) continue;
            graph.nodes[n].parents.push_back(parent);
            open &= ~past[shown[parent]];
        }
    }
}

// Adds the labelled arrows from faults to their effects. A labelled arrow replaces the plain arrow
// between the same two nodes.
void connect_faults(CauseGraph& graph, const std::vector<std::size_t>& shown,
                    const CauseSources& sources) {
    for (std::size_t fault = 0; fault + 1 < shown.size(); ++fault) {
        bool has_arrow = false;
        for (std::size_t n = fault + 1; n < shown.size(); ++n) {
            CauseGraph::Node& node = graph.nodes[n];
            has_arrow = has_arrow || sim::contains(node.parents, fault);
            for (const FaultEffect& effect : sources.effects) {
                if (effect.fault != shown[fault] || effect.event != shown[n]) continue;
                if (effect.verb.empty()) continue;
                std::erase(node.parents, fault);
                node.causes.push_back({fault, effect.verb});
                has_arrow = true;
            }
        }
        if (!has_arrow && sources.is_needed_fault(shown[fault]))
            graph.nodes.back().causes.push_back({fault, "is needed for"});
    }
}

std::string dot_label(const std::vector<std::string>& paragraphs, std::int32_t width) {
    std::vector<std::string> lines;
    for (const std::string& paragraph : paragraphs) {
        for (const std::string& line :
             wrapped(clean(paragraph), 11, FontWeight::kRegular, width, 4)) {
            const std::string quoted = dot_quoted(line);
            lines.push_back(quoted.substr(1, quoted.size() - 2));
        }
    }
    return fmt::format("\"{}\"", fmt::join(lines, "\\n"));
}

}  // namespace

std::optional<CauseGraph> make_cause_graph(
    const EventLog& log, const checkers::Verdict& verdict,
    const std::optional<std::vector<std::int64_t>>& needed_faults) {
    const checkers::PropertyVerdict* property = shown_property(verdict);
    if (!property || !property->has_violation()) return std::nullopt;
    // Maps the index of each witness event to its step number and role.
    std::map<std::size_t, std::string> witness;
    int number = 0;
    for (const checkers::WitnessStep& step : property->witness) {
        number += 1;
        if (const auto at = log.find(step.event)) {
            witness[*at] = fmt::format("({}) {}", number, step.role);
        }
    }
    if (witness.empty()) return std::nullopt;
    const Describer describer(log);
    const Messages messages(log, describer);
    const WitnessRange range{.first = witness.begin()->first, .last = witness.rbegin()->first};
    const std::vector<FaultEffect> effects = find_fault_effects(log, describer, messages, range);
    HappensBefore edges = happens_before(log, describer, range.last + 1);
    for (const FaultEffect& effect : effects) edges.emplace_back(effect.fault, effect.event);
    std::ranges::sort(edges, {}, &HappensBefore::value_type::second);
    const CauseSources sources{log, describer, messages, witness, effects, edges, needed_faults};
    std::vector<std::size_t> shown = ranked_events(sources, verdict);
    CauseGraph graph{.title = fmt::format("{}: {}", property->name, property->summary),
                     .omitted = shown.size() - std::min(shown.size(), CauseGraph::kMaxNodes)};
    shown.resize(shown.size() - graph.omitted);
    std::ranges::sort(shown);
    for (const std::size_t at : shown) {
        using Kind = CauseGraph::Kind;
        CauseGraph::Node node{
            .event = log[at].id,
            .kind = at == shown.back()                        ? Kind::kViolation
                    : is_fault_event(describer, at)           ? Kind::kFault
                    : log.kind_of(at).starts_with("message_") ? Kind::kMessage
                                                              : Kind::kDecision,
            .in_witness = witness.contains(at),
            .label = {fmt::format("{} ms  {}", milliseconds(log[at].at, log.time_zero()),
                                  describer.who(at)),
                      describer.line(at)}};
        if (is_within_send(log, at)) {
            node.label.push_back(describer.who(at + 1) + ": " + describer.line(at + 1));
        }
        if (node.in_witness) node.label.push_back(witness[at]);
        if (at == shown.back()) node.label.push_back("VIOLATION of " + property->name);
        graph.nodes.push_back(std::move(node));
    }
    connect_nodes(graph, shown, edges);
    connect_faults(graph, shown, sources);
    return graph;
}

std::string to_dot(const CauseGraph& graph, const std::string& report) {
    // The style of each CauseGraph::Kind. The shapes differ, so the graph is readable without
    // colour.
    constexpr std::pair<std::string_view, std::string_view> kLooks[] = {
        {"fault", R"(shape=box3d, margin=0.13, fillcolor="#ffe2bf")"},
        {"message", R"(shape=box, style="rounded,dashed")"},
        {"event", R"(shape=box, fillcolor="#e4eefb")"},
        {"violation", R"(shape=doubleoctagon, fillcolor="#ffd6d6")"}};
    std::vector<std::string> head{
        graph.title,
        "A plain arrow means \"happens before\". A labelled arrow leads from a fault to its "
        "effect. Numbered events with a thick border are the evidence for the violation."};
    if (graph.omitted > 0) {
        head.push_back(fmt::format("{} more events are left out; arrows through them are kept.",
                                   graph.omitted));
    }
    std::string dot = fmt::format(
        "digraph causes {{\n  layout=dot; ranksep=0.25; nodesep=0.2; pad=0.1; labelloc=t;\n"
        "  fontname=\"{0}\"; fontsize=12; label={1};\n"
        "  node [fontname=\"{0}\", fontsize=11, style=filled, height=0.3];\n"
        "  edge [fontname=\"{0}\", fontsize=10];\n",
        kFontName, dot_label(head, 440));
    for (std::size_t n = 0; n < graph.nodes.size(); ++n) {
        const CauseGraph::Node& node = graph.nodes[n];
        dot += fmt::format("  n{} [{}, penwidth={}, label={}, URL={}, tooltip=\"event {}\"];\n", n,
                           kLooks[static_cast<std::size_t>(node.kind)].second,
                           node.in_witness ? 2.5 : 1, dot_label(node.label, 250),
                           dot_quoted(fmt::format("{}#e{}", report, node.event.value())),
                           node.event.value());
        for (const std::size_t parent : node.parents) {
            dot += fmt::format("  n{} -> n{};\n", parent, n);
        }
        for (const CauseGraph::Cause& cause : node.causes) {
            dot += fmt::format("  n{} -> n{} [label=\" {}\", color=\"#b35900\", penwidth=2];\n",
                               cause.fault, n, cause.verb);
        }
    }
    dot += "  subgraph cluster_legend {\n    label=Legend; color=gray;\n";
    for (const auto& [name, look] : kLooks) dot += fmt::format("    {} [{}];\n", name, look);
    return dot + "    fault -> message -> event -> violation [style=invis];\n  }\n}\n";
}

}  // namespace assize::reports
