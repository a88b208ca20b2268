#include "scenarios/kafka/inside/logged_events.h"

#include <gmock/gmock.h>

#include "reports/trace/event_log.h"
#include "reports/words/describe.h"
#include "sim/simulation.h"

namespace assize::scenarios::real {
namespace {

/// The lines are from the logs of Kafka 3.9.2 and 4.4.0, without their times and loggers.
class LoggedEventsTest : public ::testing::Test, sim::TraceSubscriber {
protected:
    /// Returns the line of the event log, or "" if there is no event.
    std::string take(const std::string& line) {
        const std::size_t before = log_.size();
        simulation_.trace().subscribe(*this);
        events_.take("[2026-01-01 00:00:03,120] INFO " + line + " (logger)", simulation_.now(),
                     {process_.id(), process_.incarnation_id()});
        simulation_.trace().unsubscribe(*this);
        return log_.size() == before ? "" : reports::Describer(log_).line(before);
    }

    model::NodeFailed exit() { return events_.failure_of_exit(1); }

private:
    void on_event(const sim::Event& event) override { add_event(log_, event, simulation_.trace()); }

    sim::Simulation simulation_{{.seed = 1}};
    sim::Process& process_ =
        simulation_.add_host({.name = "a"}).start("broker-2", [](sim::Fiber&) {});
    reports::EventLog log_;
    LoggedEvents events_{simulation_.trace(), 2};
};

TEST_F(LoggedEventsTest, a_leader_reports_each_change_of_its_isr_once) {
    EXPECT_EQ(take("[Broker id=2] Leader t-0 with topic id Some(xGrc) starts at leader epoch 1 "
                   "from offset 418 with partition epoch 1, high watermark 416, ISR [2,3], adding "
                   "replicas [] and removing replicas [] ."),
              "is the leader of t-0 in epoch 1 from @418, ISR {2,3}");
    EXPECT_THAT(
        take("[Partition t-0 broker=2] ISR updated to 2 (under-min-isr) and version updated to 2"),
        ::testing::HasSubstr("{2}"));
    const std::string skipped =
        "[Broker id=2] Skipped the become-leader state change for t-0 with topic id Some(xGrc), "
        "partition registration PartitionRegistration(replicas=[1, 2, 3], isr=[1, 2], elr=[], "
        "leaderEpoch=1, partitionEpoch=";
    EXPECT_EQ(take(skipped + "2)"), "");
    EXPECT_THAT(take(skipped + "3)"), ::testing::HasSubstr("{1,2}"));
}

TEST_F(LoggedEventsTest, a_truncation_starts_at_the_log_end_of_the_new_follower) {
    const std::string truncation = "[UnifiedLog partition=t-0, dir=/a] Truncating to offset 418";
    EXPECT_EQ(take(truncation), "");
    EXPECT_NE(
        take("[Broker id=2] Follower t-0 starts at leader epoch 1 from offset 494 with partition "
             "epoch 1 and high watermark 383. Current leader is 1. Previous leader None"),
        "");
    EXPECT_EQ(take(truncation), "truncated t-0 from @494 to @418");
}

TEST_F(LoggedEventsTest, only_the_deletion_of_a_segment_with_the_timestamp_0_is_an_event) {
    const std::string log = "[UnifiedLog partition=t-0, dir=/a] ";
    const auto deletion = [&](const std::string& timestamp) {
        return take(log + "Deleting segment LogSegment(baseOffset=3, size=4793, " +
                    "lastModifiedTime=1767225811132, largestRecordTimestamp=" + timestamp +
                    ") due to log retention time 604800000ms breach based on the largest record " +
                    "timestamp in the segment");
    };
    EXPECT_EQ(take(log + "Incremented log start offset to 28 due to segment deletion"), "");
    EXPECT_EQ(deletion("1767225811000"), "");
    EXPECT_EQ(deletion("0"), "deleted segment @3..27 of t-0 (time)");
}

TEST_F(LoggedEventsTest, registrations_and_failed_directories_are_events) {
    EXPECT_EQ(take("[BrokerLifecycleManager id=2] Incarnation D3OP of broker 2 in cluster c is now "
                   "STARTING."),
              "");
    EXPECT_EQ(take("[BrokerLifecycleManager id=2] Unable to register broker 2 because the "
                   "controller returned error DUPLICATE_BROKER_REGISTRATION"),
              "could not register: DUPLICATE_BROKER_REGISTRATION");
    EXPECT_EQ(
        take("[BrokerLifecycleManager id=2] Successfully registered broker 2 with broker epoch 78"),
        "is registered, broker epoch 78");
    EXPECT_THAT(take("[QuorumController id=2] Registering a new incarnation of broker 1. Previous "
                     "incarnation ID was itKA; new incarnation ID is D3OP. Generated 0 record(s) "
                     "to clean up previous incarnations. Broker epoch will become 78."),
                ::testing::HasSubstr("78"));
    EXPECT_THAT(
        take("[ReplicaManager broker=2] Stopping serving replicas in dir /srv/2/data-a with "
             "uuid Some(AAAg) because the log directory has failed."),
        ::testing::StartsWith("log directory /data-a is offline"));
}

TEST_F(LoggedEventsTest, an_exit_names_only_the_error_that_made_the_start_fail) {
    const std::string corrupt = "org.apache.kafka.common.errors.CorruptRecordException: Found";
    take(corrupt);
    EXPECT_FALSE(exit().has_corrupt_record);
    take("Encountered fatal fault: Error starting LogManager");
    take(corrupt);
    EXPECT_TRUE(exit().has_corrupt_record);
    EXPECT_FALSE(exit().has_corrupt_record);
    take("Encountered fatal fault: Error starting LogManager");
    take("java.lang.IllegalStateException: Duplicate log directories for t-0 are found in both");
    EXPECT_TRUE(exit().has_duplicate_logs);
}

TEST_F(LoggedEventsTest, timeouts_are_events_and_other_lines_are_not) {
    for (const char* line :
         {"[GroupCoordinator 2]: Member m in group g has failed, removing it from the group",
          "[GroupId g] Member m fenced from the group because the member session expired."})
        EXPECT_EQ(take(line), "removed m from group g (session expired)");
    EXPECT_THAT(take("[QuorumController id=2] Fencing broker 1 at epoch 10 because its session has "
                     "timed out."),
                ::testing::HasSubstr("session expired"));
    EXPECT_EQ(take("[TransactionCoordinator id=2] Completed rollback of ongoing transaction for "
                   "transactionalId x due to timeout"),
              "aborts the transaction of x: it timed out");
    EXPECT_EQ(take("[Partition t-0 broker=2] Log loaded for partition t-0"), "");
}

}  // namespace
}  // namespace assize::scenarios::real
