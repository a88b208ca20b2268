#include "scenarios/kafka/inside/node_errors.h"

#include <gtest/gtest.h>

#include <string>

#include "checkers/verdict.h"

namespace assize::scenarios::real {
namespace {

class NodeErrorsTest : public ::testing::Test {
protected:
    void log(const std::string& message, const std::string& exception = "") {
        errors.on_line("broker-1", exception);
        errors.on_error("broker-1", {message, exception}, sim::EventId(1));
    }
    void end_jvm() { errors.on_exit("broker-1", 1, sim::EventId(2)); }
    std::string summaries() const {
        std::string all;
        for (const checkers::Violation& each : errors.unexplained()) {
            checkers::PropertyVerdict verdict;
            each.describe(verdict);
            all += verdict.summary;
        }
        return all;
    }

    NodeErrors errors;
};

TEST_F(NodeErrorsTest, an_exit_is_reported_with_the_first_error_of_its_jvm) {
    errors.faults.has_any = true;
    log("Encountered fatal fault: a", "b.Error");
    log("Halting");
    end_jvm();
    EXPECT_EQ(summaries(),
              "broker-1 exited with status 1, and no fault explains that (Encountered fatal "
              "fault: a: b.Error)");
}

TEST_F(NodeErrorsTest, a_bad_disk_explains_only_the_later_errors_of_its_own_node) {
    errors.faults.with_bad_disk = {"broker-2"};
    log("Uncaught exception");
    errors.faults.with_bad_disk = {"broker-1"};
    errors.on_start("broker-1");
    log("Stopping serving logs in dir");
    end_jvm();
    EXPECT_EQ(summaries(),
              "broker-1 had an error, and no fault explains that (Uncaught exception)");
}

TEST_F(NodeErrorsTest, a_start_may_time_out_only_after_a_fault) {
    for (const bool has_fault : {true, false}) {
        errors = {};
        errors.faults.has_any = has_fault;
        errors.on_line("broker-1", "we were unable to register with the controller quorum");
        log("Fatal error during broker startup");
        end_jvm();
        EXPECT_EQ(summaries().empty(), has_fault);
    }
}

TEST_F(NodeErrorsTest, a_shutdown_explains_an_interruption_but_no_other_exception) {
    errors.on_shutdown("broker-1");
    log("Uncaught exception", "java.lang.InterruptedException");
    EXPECT_EQ(summaries(), "");
    log("Uncaught exception", "java.lang.NullPointerException");
    EXPECT_NE(summaries(), "");
}

TEST_F(NodeErrorsTest, the_lost_disk_of_a_voter_explains_only_the_exit_of_another_node) {
    errors.faults.forgetful_voters = {"broker-2"};
    end_jvm();
    EXPECT_EQ(summaries(), "");
    errors.faults.forgetful_voters = {"broker-1"};
    errors.on_start("broker-1");
    end_jvm();
    EXPECT_NE(summaries(), "");
}

TEST_F(NodeErrorsTest, a_fault_that_kafka_has_handled_is_no_error) {
    log("Encountered zk migration fault: a");
    EXPECT_EQ(summaries(), "");
}

}  // namespace
}  // namespace assize::scenarios::real
