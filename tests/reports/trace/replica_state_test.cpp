#include "reports/trace/replica_state.h"

#include <gtest/gtest.h>

#include "tests/reports/sample_events.h"

namespace assize::reports {
namespace {

std::string changes(const EventLog& log, std::uint64_t id, std::string_view partition) {
    std::string text;
    for (const StateChange& each : changes_of(log, *log.find(sim::EventId(id)), partition)) {
        text += each.what + ": " + each.before + " -> " + each.after + "; ";
    }
    return text;
}

TEST(ReplicaState, an_event_says_what_it_changed_at_its_replica) {
    const EventLog log = losing_events();
    EXPECT_EQ(changes(log, 28, "orders-0"), "ISR: {1,2,3} -> {1}; ");
    EXPECT_EQ(changes(log, 29, "orders-0"), "log end: 41 -> 42; ");
    EXPECT_EQ(changes(log, 34, "orders-0"),
              "role:  -> leader; leader epoch:  -> 6; ISR:  -> {2}; ");
}

TEST(ReplicaState, after_a_crash_a_log_is_there_and_what_was_known_is_not) {
    const EventLog log = losing_events();
    EXPECT_EQ(changes(log, 38, "orders-0"), "log end: 42 -> 41; high watermark:  -> 41; ");
}

TEST(ReplicaState, what_is_not_about_a_replica_of_the_partition_changes_nothing) {
    const EventLog log = losing_events();
    EXPECT_EQ(changes(log, 30, "orders-0"), "");  // A producer's.
    EXPECT_EQ(changes(log, 25, "orders-0"), "");  // Nobody's.
    EXPECT_EQ(changes(log, 29, "orders-1"), "");
    EXPECT_EQ(changes(log, 1, ""), "");
}

}  // namespace
}  // namespace assize::reports
