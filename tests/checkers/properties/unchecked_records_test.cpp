#include "checkers/properties/unchecked_records.h"

#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "checkers/properties/property.h"
#include "tests/checkers/properties/scripted_trial.h"

namespace assize::checkers {
namespace {

/// A trial with an acknowledged record that the final check does not read.
class Unread : public testing::Test {
protected:
    explicit Unread(std::int32_t replicas = 3) : trial(setup(replicas)) {
        trial.begin();
        trial.write(0);
    }

    static RunConfig setup(std::int32_t replicas) {
        RunConfig setup = ScriptedTrial::usual();
        setup.topics.front().replication_factor = replicas;
        return setup;
    }

    std::string why() { return trial.about(Property::kAckedSurvives).summary; }

    ScriptedTrial trial;
};

class UnreadOfOneReplica : public Unread {
protected:
    UnreadOfOneReplica() : Unread(1) {}
};

TEST_F(UnreadOfOneReplica, names_the_only_replica_and_the_reason_of_its_end) {
    trial.decide({.leader = std::nullopt, .isr = {1}});
    trial.tell("broker-1",
               model::LogDirectoryFailed{
                   .broker = 1, .path = "/kafka-logs", .operation = "append", .error = "no_space"});
    trial.tell("broker-1", sim::ProcessDied{sim::Death::kReturned});
    EXPECT_EQ(why(),
              "1 acknowledged record could not be checked: broker-1, the only replica, is down "
              "(disk full)");
}

TEST_F(Unread, names_all_replicas_that_are_needed) {
    trial.decide({.leader = std::nullopt, .isr = {2}, .elr = {3}});
    trial.crash("broker-2");
    trial.lose_power("broker-3");
    EXPECT_EQ(why(),
              "1 acknowledged record could not be checked: all in-sync replicas of orders-0 are "
              "down: broker-2 (crashed), broker-3 (no power)");
}

TEST_F(Unread, names_the_replicas_that_are_missing_in_the_isr) {
    trial.decide({.isr = {1}});
    EXPECT_EQ(why(),
              "1 acknowledged record could not be checked: orders-0 has fewer in-sync replicas (1) "
              "than min.insync.replicas=2, so its high watermark does not advance");
}

TEST_F(Unread, says_so_when_there_is_no_leader_or_no_time) {
    EXPECT_EQ(why(),
              "1 acknowledged record could not be checked: orders-0 could not be read to its end "
              "in time");
}

}  // namespace
}  // namespace assize::checkers
