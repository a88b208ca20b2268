#include "scenarios/kafka/inside/unusual_errors.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>

namespace assize::scenarios::real {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::Pair;

std::map<std::string, std::int64_t> errors_in(const std::string& log) {
    UnusualErrors errors;
    std::istringstream lines(log);
    for (std::string line; std::getline(lines, line);) errors.on_line(line);
    return errors.counts();
}

TEST(UnusualErrors, are_grouped_by_their_class_and_their_first_frame_in_kafka) {
    const auto trace = [](const std::string& message, int line) {
        return "[2026-01-01 00:00:03,120] ERROR Failed (kafka.server.KafkaApis)\n"
               "java.util.NoSuchElementException: " +
               message + "\n\tat scala.None$.get(Option.scala:627)\n" +
               "\tat kafka.cluster.Partition.makeLeader(Partition.scala:" + std::to_string(line) +
               ")\n\tat kafka.server.ReplicaManager.applyDelta(ReplicaManager.scala:9)\n";
    };
    EXPECT_THAT(
        errors_in(trace("orders-0", 1) + trace("a message of\ntwo lines", 2)),
        ElementsAre(Pair("NoSuchElementException in kafka.cluster.Partition.makeLeader", 2)));
}

TEST(UnusualErrors, include_the_cause_of_an_expected_exception_and_an_uncaught_one) {
    EXPECT_THAT(errors_in("org.apache.kafka.common.KafkaException: Failed\n"
                          "\tat kafka.log.LogManager.load(LogManager.scala:1)\n"
                          "Caused by: java.lang.NullPointerException\n"
                          "\tat java.base/java.util.Objects.requireNonNull(Objects.java:2)\n"
                          "\tat app//org.apache.kafka.raft.Log.read(Log.java:3)\n"
                          "\t... 4 more\n"
                          "Exception in thread \"main\" scala.MatchError: null\n"
                          "\tat kafka.Kafka$.main(Kafka.scala:5)\n"),
                ElementsAre(Pair("MatchError in kafka.Kafka$.main", 1),
                            Pair("NullPointerException in org.apache.kafka.raft.Log.read", 1)));
}

TEST(UnusualErrors, leave_out_what_kafka_expects_and_what_is_not_in_its_code) {
    for (const std::string name :
         {"org.apache.kafka.common.errors.NotEnoughReplicasException", "java.io.IOException",
          "java.nio.channels.ClosedChannelException", "java.lang.InterruptedException",
          "java.util.concurrent.TimeoutException"})
        EXPECT_THAT(errors_in(name + ": text\n\tat kafka.a.B.c(B.scala:1)\n"), IsEmpty()) << name;
    EXPECT_THAT(errors_in("java.lang.IllegalStateException\n\tat org.slf4j.A.b(A.java:1)\n"
                          "[2026-01-01 00:00:03,120] WARN A stack (kafka.a.B)\n"
                          "\tat kafka.a.B.c(B.scala:1)\n"),
                IsEmpty());
}

}  // namespace
}  // namespace assize::scenarios::real
