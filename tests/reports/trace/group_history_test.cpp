#include "reports/trace/group_history.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <string>

#include "reports/timeline/periods.h"
#include "reports/trace/timeline.h"
#include "tests/reports/sample_group.h"

namespace assize::reports {
namespace {

std::string end_of(const EventLog& log, std::size_t to) {
    return to == log.size() ? "the end" : milliseconds(log[to].at, log.time_zero());
}

TEST(GroupHistory, knows_the_generations_and_rebalances_of_a_group) {
    const EventLog log = repeating_events();
    const GroupHistory groups(log);
    std::string story;
    for (const GroupHistory::Period& period : groups.periods()) {
        story +=
            fmt::format("{} to {}: {}: {}\n", milliseconds(log[period.from].at, log.time_zero()),
                        end_of(log, period.to), period.group, period_in_words(log, period));
    }
    EXPECT_EQ(story, R"(1000.000 to 4010.000: billing: rebalance, 3.0 s
4010.000 to 17000.000: billing: generation 1
17000.000 to 18010.000: billing: rebalance, 1.0 s
18010.000 to the end: billing: generation 2
)");
}

TEST(GroupHistory, knows_which_consumer_has_which_partitions) {
    const EventLog log = repeating_events();
    const GroupHistory groups(log);
    std::string story;
    for (const GroupHistory::Holding& holding : groups.holdings()) {
        story += fmt::format(
            "{} to {}: {}: {}\n", milliseconds(log[holding.from].at, log.time_zero()),
            end_of(log, holding.to), holding.process, partitions_in_words(holding.partitions));
    }
    EXPECT_EQ(story, R"(4012.000 to 7000.000: consumer-1: orders-0
4014.000 to 18000.000: consumer-2: orders-1
18012.000 to the end: consumer-2: orders-0,1
)");
    EXPECT_EQ(groups.group_of("consumer-2"), "billing");
    EXPECT_EQ(groups.group_of("broker-1"), "");
}

// A log of events about a group, without the fields that do not matter here.
class GroupLog {
public:
    void add(std::string_view kind, std::string_view process, std::string_view to = {}) {
        log_.add({.id = sim::EventId(log_.size() + 1),
                  .at = sim::Instant::at(sim::Duration::seconds(static_cast<int>(log_.size()))),
                  .kind = log_.intern(kind),
                  .process = log_.intern(process),
                  .incarnation = 1,
                  .changed = true,
                  .message = std::nullopt});
        if (kind == "process_died") return;
        add_text("group", "billing");
        if (!to.empty()) add_text("to", to);
    }
    std::string phases() const {
        const GroupHistory groups(log_);
        std::string phases;
        for (const GroupHistory::Period& period : groups.periods()) {
            phases +=
                fmt::format("{}..{} {}\n", period.from, period.to, period_in_words(log_, period));
        }
        return phases;
    }

private:
    void add_text(std::string_view field, std::string_view text) {
        log_.add_field(log_.intern(field),
                       {EventLog::Value::Type::kText, log_.intern(text).value()});
    }

    EventLog log_;
};

TEST(GroupHistory, a_group_has_no_coordinator_from_its_crash_until_another_answers) {
    GroupLog log;
    log.add("group_state_changed", "broker-1", "Stable");
    log.add("process_died", "broker-2");
    log.add("process_died", "broker-1");
    log.add("offset_committed", "broker-2");
    log.add("offset_committed", "broker-2");
    EXPECT_EQ(log.phases(), "0..2 generation 0\n2..3 no coordinator\n3..5 generation 0\n");
}

TEST(GroupHistory, all_states_between_two_generations_are_one_rebalance) {
    GroupLog log;
    for (const char* state : {"Stable", "PreparingRebalance", "CompletingRebalance", "Stable",
                              "Assigning", "Reconciling", "Empty"}) {
        log.add("group_state_changed", "broker-1", state);
    }
    EXPECT_EQ(log.phases(),
              "0..1 generation 0\n1..3 rebalance, 2.0 s\n3..4 generation 0\n"
              "4..6 rebalance, 2.0 s\n6..7 no members\n");
}

TEST(GroupHistory, partitions_are_told_in_few_words) {
    EXPECT_EQ(partitions_in_words({}), "");
    EXPECT_EQ(partitions_in_words({"orders-2"}), "orders-2");
    EXPECT_EQ(partitions_in_words({"a-b-0", "a-b-1", "a-b-4", "c-7", "c-8", "c-9", "c-10"}),
              "a-b-0,1 a-b-4 c-7..10");
}

}  // namespace
}  // namespace assize::reports
