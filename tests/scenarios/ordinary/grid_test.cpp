// A grid of scenarios with Kafka's default timeouts. No case has an expected result. Instead, a
// longer quiet period before the final check must change no result, and each claim about the loss
// of records must agree with the files on the simulated disks.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <tuple>

#include "model/events.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/run/run.h"
#include "scenarios/run/target/world.h"
#include "sim/disk/disk.h"
#include "sim/host.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

struct GridFault {
    std::string_view name;
    std::string_view action;  // "{0}" is the target, and "{1}" stands for the voters.
    bool lasts = true;
};
constexpr auto kGridFaults = std::to_array<GridFault>({
    {"crash", "crash = {0}"},
    {"shut_down", "shut_down = {0}"},
    {"pause", "pause = {0}"},
    {"power_loss", "power_loss = {0}"},
    {"wipe", "wipe = {0}"},
    {"disk_full", "disk_full = {0}"},
    {"disk_fails", R"(disk = {{ target = {0}, operation = "write", effect = "fails" }})"},
    {"cut_from_brokers", R"(cut = {{ from = {0}, to = "brokers" }})"},
    {"cut_from_voters", "cut = {{ from = {0}, to = {1} }}"},
    {"cut_from_clients", R"(cut = {{ from = {0}, to = ["clients", "random broker"] }})"},
    {"isolation", R"(cut = {{ from = {0}, to = ["brokers", {1}] }})"},
    {"stall", R"(stall = {{ from = {0}, to = "brokers" }})"},
    {"slow_link", R"(slow_link = {{ from = {0}, to = "brokers", by = "2s" }})"},
    {"refuse", "refuse = {0}"},
    {"reset", R"(reset = {{ from = {0}, to = ["brokers", "clients"] }})", false},
    {"clock_jump", R"(clock_jump = {{ target = {0}, by = "1m" }})", false},
});
constexpr auto kGridTargets =
    std::to_array<std::string_view>({"leader(t-0)", "followers(t-0)", "controller"});
/// The producer's keys, and the consumer's.
constexpr auto kGridClients = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"config = { acks = 1 }", ""},
    {"config = { acks = \"all\" }", "group = \"g\""},
    {"transactional_id = \"tx\"", "config = { \"isolation.level\" = \"read_committed\" }"},
});

// The internal topics have one partition instead of 50, which only saves time.
constexpr std::string_view kGridScenario = R"(
[cluster]
zookeepers = {}
config = {{ "offsets.topic.num.partitions" = 1, "transaction.state.log.num.partitions" = 1 }}
[[topic]]
name = "t"
config = {{ "min.insync.replicas" = 2 }}
[[producer]]
topic = "t"
rate = 5
{}
[[consumer]]
topics = ["t"]
{}
[[fault]]
at = "3s"
{}
{}
)";

/// Collects the values of the records that were acknowledged.
class AcknowledgedValues final : public sim::TraceSubscriber {
public:
    AcknowledgedValues(sim::Trace& trace, std::set<std::string>& values)
        : trace_(trace), values_(values) {
        trace_.subscribe(*this);
    }
    ~AcknowledgedValues() override { trace_.unsubscribe(*this); }
    void on_event(const sim::Event& event) override {
        const auto* ended = event.as<model::SendEnded>();
        if (ended && ended->outcome == model::SendOutcome::kOk) values_.emplace(ended->value);
    }

private:
    sim::Trace& trace_;
    std::set<std::string>& values_;
};

/// Removes the values that occur in a segment of the topic, on the disk of any broker.
void erase_values_on_disks(const World& world, std::set<std::string>& values) {
    constexpr std::string_view kPrefix = "producer-1/";
    for (const std::string& broker : world.brokers()) {
        const sim::Disk& disk = world.host(broker).disk();
        for (const std::string& path : disk.paths_below("/")) {
            if (path.find("/t-0/") == std::string::npos || !path.ends_with(".log")) continue;
            const std::vector<std::byte> bytes = *disk.peek(path);
            const std::string text(reinterpret_cast<const char*>(bytes.data()), bytes.size());
            for (std::size_t at = 0; (at = text.find(kPrefix, at)) != std::string::npos; ++at) {
                const std::size_t end = text.find_first_not_of("0123456789", at + kPrefix.size());
                values.erase(text.substr(at, end - at));
            }
        }
    }
}

/// Returns all that the verdict claims, after it has compared the loss with the disks.
std::map<std::string, std::string> checked_claims(const Plan& plan, sim::Duration quiet_period) {
    std::set<std::string> missing;
    const World* world = nullptr;
    RunOptions options{.quiet_period = quiet_period};
    options.observers.push_back(
        [&](sim::Trace& trace) { return std::make_unique<AcknowledgedValues>(trace, missing); });
    options.after_step = [&](const World& current) { world = &current; };
    options.on_last_event = [&] { erase_values_on_disks(*world, missing); };
    const RunResult result = run(plan, options);

    const checkers::RunImpact& impact = result.verdict.run_impact;
    EXPECT_TRUE(result.has_verdict());
    EXPECT_GT(impact.acknowledged, 0);
    EXPECT_EQ(impact.lost, std::ssize(missing));
    std::map<std::string, std::string> claims{
        {"result", std::string(to_string(result.verdict.result))},
        {"lost", std::to_string(impact.lost)},
        {"repeated", std::to_string(impact.repeated)},
        {"skipped", std::to_string(impact.skipped)}};
    for (const checkers::PropertyVerdict& each : result.verdict.properties) {
        const bool is_fine =
            each.status == checkers::Status::kHeld || each.status == checkers::Status::kVacuous;
        if (!is_fine) claims[each.name] = to_string(each.status);
        EXPECT_TRUE(is_fine || each.caveat || each.guaranteed == checkers::Guaranteed::kNo ||
                    each.status == checkers::Status::kUndecided)
            << each.name << ": " << each.summary;
    }
    return claims;
}

/// The index of the fault, and the number of ZooKeeper servers.
class Grid : public testing::TestWithParam<std::tuple<std::size_t, int>> {};

TEST_P(Grid, has_the_same_result_after_a_quiet_period_and_agrees_with_the_disks) {
    const auto [index, zookeepers] = GetParam();
    const GridFault& fault = kGridFaults[index];
    for (const std::string_view target : kGridTargets) {
        const std::string action =
            fmt::format(fmt::runtime(fault.action), fmt::format("\"{}\"", target),
                        zookeepers > 0 ? "\"zookeepers\"" : "\"controllers\"");
        for (const std::string_view duration : {"", "for = \"15s\""}) {
            if (!duration.empty() && !fault.lasts) continue;
            for (const auto& [producer, consumer] : kGridClients) {
                const std::string text =
                    fmt::format(kGridScenario, zookeepers, producer, consumer, action, duration);
                SCOPED_TRACE(text);
                const auto scenario = read_scenario(text, "grid.toml");
                ASSERT_TRUE(scenario) << to_string(scenario.error());
                const Plan plan = plan_of(*scenario, 1);
                // No default timeout that a fault can start takes longer.
                EXPECT_EQ(checked_claims(plan, 0_s), checked_claims(plan, 60_s));
            }
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Ordinary, Grid,
                         testing::Combine(testing::Range<std::size_t>(0, kGridFaults.size()),
                                          testing::Values(0, 3)),
                         [](const auto& one) {
                             return fmt::format("{}_{}", kGridFaults[std::get<0>(one.param)].name,
                                                std::get<1>(one.param) > 0 ? "zookeeper" : "kraft");
                         });

}  // namespace
}  // namespace assize::scenarios
