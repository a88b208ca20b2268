#include "reports/drawing/cause_graph.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reports/drawing/draw.h"
#include "tests/reports/sample_events.h"
#include "tests/reports/sample_run.h"

namespace assize::reports {
namespace {

using Parents = std::vector<std::vector<std::size_t>>;

// A log whose witness is chosen by the test. The id of an event is its place plus 1.
struct WitnessedLog {
    EventLog log;
    std::optional<std::vector<std::int64_t>> needed_faults;
    checkers::PropertyVerdict property{.name = "durability.acked-survives",
                                       .guaranteed = checkers::Guaranteed::kYes,
                                       .reason = {},
                                       .status = checkers::Status::kViolated};

    void add(std::string_view process, std::string_view kind,
             std::optional<std::uint64_t> message = std::nullopt) {
        log.add({.id = sim::EventId(log.size() + 1),
                 .at = sim::Instant::origin(),
                 .kind = log.intern(kind),
                 .process = process.empty() ? std::nullopt : std::optional(log.intern(process)),
                 .incarnation = 1,
                 .changed = true,
                 .message = message});
    }
    void step(std::string_view process) {
        add(process, "decided");
        property.witness.push_back({sim::EventId(log.size()), "<b> \"&x;\" \\N \x01"});
    }
    void field(std::string_view name, std::string_view text) {
        log.add_field(log.intern(name), {EventLog::Value::Type::kText, log.intern(text).value()});
    }
    void number(std::string_view name, std::int64_t value) {
        log.add_field(log.intern(name), {EventLog::Value::Type::kNumber, value});
    }
    void start_brokers() {
        for (const int id : {1, 2, 3}) {
            add("broker-" + std::to_string(id), "process_started");
            number("host", id);
        }
    }
    void fault(std::int64_t id, std::string_view area, std::string_view targets) {
        add("", "fault_began");
        number("fault", id);
        field("area", area);
        field("targets", targets);
    }
    // Returns the labelled arrows, with the ids of their events: "4 drops 7".
    std::vector<std::string> arrows() const {
        const CauseGraph all = graph();
        std::vector<std::string> arrows;
        for (const CauseGraph::Node& node : all.nodes) {
            for (const CauseGraph::Cause& cause : node.causes) {
                arrows.push_back(fmt::format("{} {} {}", all.nodes[cause.fault].event.value(),
                                             cause.verb, node.event.value()));
            }
        }
        return arrows;
    }
    CauseGraph graph() const {
        checkers::Verdict verdict;
        verdict.properties = {property};
        return make_cause_graph(log, verdict, needed_faults).value();
    }
    Parents parents() const {
        Parents all;
        for (const CauseGraph::Node& node : graph().nodes) all.push_back(node.parents);
        return all;
    }
};

TEST(CauseGraph, orders_processes_only_by_messages_and_drops_implied_edges) {
    WitnessedLog run;
    run.step("a");
    run.add("a", "message_sent", 1);
    run.step("b");  // Concurrent with the first step.
    run.add("b", "message_received", 1);
    run.step("b");
    run.add("b", "message_sent", 2);
    run.step("a");  // Before the reply arrives.
    run.add("a", "message_received", 2);
    run.step("a");
    EXPECT_EQ(run.parents(), (Parents{{}, {}, {1, 0}, {0}, {3, 2}}));
}

TEST(CauseGraph, links_a_fault_only_to_its_targets) {
    WitnessedLog run;
    run.add("", "fault_began");
    run.field("targets", "a");
    run.add("a", "process_paused");
    run.add("b", "process_paused");
    run.step("a");
    run.step("b");
    const CauseGraph graph = run.graph();
    EXPECT_EQ(graph.nodes.front().kind, CauseGraph::Kind::kFault);
    std::vector<bool> after_fault{true};
    for (std::size_t n = 1; n < graph.nodes.size(); ++n) {
        after_fault.push_back(std::ranges::any_of(
            graph.nodes[n].parents, [&](std::size_t at) -> bool { return after_fault.at(at); }));
    }
    EXPECT_TRUE(after_fault[after_fault.size() - 2]);
    EXPECT_FALSE(after_fault.back());
}

TEST(CauseGraph, links_a_partition_to_a_message_and_a_timeout_between_its_sides) {
    WitnessedLog run;
    run.start_brokers();
    run.fault(0, "network", "broker-1 broker-2 broker-3");
    run.field("sides", "broker-1\tbroker-2 broker-3");
    run.add("", "rule_installed");
    run.number("rule", 1);
    for (const int peer : {3, 1}) {  // broker-3 is on the same side.
        run.add("broker-2", "message_sent", static_cast<std::uint64_t>(peer));
        run.number("peer", peer);
        run.add("broker-2", "request_timed_out");
        run.number("peer", peer);
    }
    run.step("broker-2");
    EXPECT_EQ(run.arrows(), (std::vector<std::string>{"4 drops 8", "4 causes 9"}));
}

TEST(CauseGraph, links_a_crash_to_the_fencing_of_its_target_only) {
    WitnessedLog run;
    run.start_brokers();
    run.fault(0, "death", "broker-1");
    run.add("broker-1", "process_died");
    for (const int broker : {2, 1}) {
        run.add("controller-101", "broker_fencing_changed");
        run.number("broker", broker);
        run.field("reason", "session_expired");
    }
    run.step("controller-101");
    EXPECT_EQ(run.arrows(), (std::vector<std::string>{"4 causes 5", "4 causes 7"}));
}

TEST(CauseGraph, shows_a_fault_without_a_known_effect_only_if_it_is_needed) {
    WitnessedLog run;
    run.fault(0, "network", "");
    run.fault(1, "network", "");
    run.step("a");
    EXPECT_EQ(run.graph().nodes.size(), 1u);
    run.needed_faults = std::vector<std::int64_t>{1};
    EXPECT_EQ(run.arrows(), std::vector<std::string>{"2 is needed for 3"});
}

TEST(CauseGraph, keeps_to_forty_nodes_and_says_how_many_are_left_out) {
    WitnessedLog run;
    run.step("a");
    for (int i = 0; i < 50; ++i) run.add("a", "fault_began");
    run.step("a");
    const CauseGraph graph = run.graph();
    ASSERT_EQ(graph.nodes.size(), 40u);
    EXPECT_EQ(graph.omitted, 12u);
    EXPECT_EQ(graph.nodes.front().event, sim::EventId(1));
    // The first edge leads through the omitted events.
    for (std::size_t n = 1; n < 40; ++n) EXPECT_EQ(graph.nodes[n].parents, std::vector{n - 1});
    const auto svg = draw_dot(to_dot(graph, ""), PictureFormat::kSvg).value();
    EXPECT_NE(svg.bytes.find("12 more events are left out"), std::string::npos);
    EXPECT_EQ(svg.bytes.find("<b>"), std::string::npos);
    EXPECT_TRUE(svg.remarks.empty());
}

// Edges that lead forward in time cannot form a cycle.
TEST(CauseGraph, leads_forward_in_time_to_the_violation) {
    const CauseGraph graph = make_cause_graph(losing_events(), losing_run().verdict).value();
    EXPECT_EQ(std::ranges::count(graph.nodes, true, &CauseGraph::Node::in_witness), 5);
    EXPECT_EQ(graph.nodes.back().kind, CauseGraph::Kind::kViolation);
    for (const CauseGraph::Node& node : graph.nodes) {
        for (const std::size_t at : node.parents) EXPECT_LT(graph.nodes.at(at).event, node.event);
    }
}

TEST(CauseGraph, needs_a_violation_and_its_events) {
    EXPECT_FALSE(make_cause_graph(losing_events(), quiet_run().verdict));
    EXPECT_FALSE(make_cause_graph(EventLog(), losing_run().verdict));
}

}  // namespace
}  // namespace assize::reports
