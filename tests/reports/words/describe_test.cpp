#include "reports/words/describe.h"

#include <gtest/gtest.h>

#include <string>

#include "reports/trace/timeline.h"
#include "tests/reports/sample_events.h"

namespace assize::reports {
namespace {

TEST(Describe, a_story_reads_as_a_person_would_tell_it) {
    const EventLog log = losing_events(1);
    const Describer describer(log);
    std::string story;
    for (std::size_t i = 7; i < log.size(); ++i) {
        story += milliseconds(log[i].at, log.time_zero()) + " " + describer.who(i) + ": " +
                 describer.line(i) + "\n";
    }
    EXPECT_EQ(story, R"(0.100 controller-101: ISR {1,2,3} of orders-0 (alter partition)
0.200 broker-1: is the leader of orders-0 in epoch 5 from @0, ISR {1,2,3}
1.000 : phase: faults
10.000 producer-1: sends producer-1/40 to orders-0, acks=all
10.400 broker-1: appended @40 to orders-0, epoch 5 (client)
10.800 broker-2: appended @40 to orders-0, epoch 5 (replication)
11.200 broker-3: appended @40 to orders-0, epoch 5 (replication)
11.800 broker-1: high watermark of orders-0: 40 -> 41 (leader)
12.300 producer-1: producer-1/40 is acknowledged at orders-0@40
12.700 consumer-1: read producer-1/40 at orders-0@40
2140.000 : cut {broker-1} | {broker-2 broker-3}
2190.377 producer-1: sends producer-1/41 to orders-0, acks=all
2190.900 controller-101: ISR {1,2,3} -> {1} of orders-0 (alter partition)
2191.402 broker-1: ISR {1,2,3} -> {1} of orders-0
2191.900 broker-1: appended @41 to orders-0, epoch 5 (client)
2192.880 producer-1: producer-1/41 is acknowledged at orders-0@41
2195.000 : crash broker-1
2195.000 broker-1: crashed
2700.011 controller-101: leader of orders-0 broker-1 -> broker-2, epoch 6, ISR {2}, UNCLEAN
2702.750 broker-2: is the leader of orders-0 in epoch 6 from @41, ISR {2}
2938.000 : cut of broker-1 broker-2 broker-3 ended
2940.000 : crash of broker-1 ended
2940.000 broker-1: started
2943.190 broker-1: truncated orders-0 from @42 to @41
3101.204 reader-1: read orders-0 from @0 to its end @41
)");
}

TEST(Describe, a_kind_without_words_is_told_by_its_fields) {
    EventLog log;
    log.add({.id = sim::EventId(1),
             .at = sim::Instant::origin(),
             .kind = log.intern("cat_jumped"),
             .process = std::nullopt,
             .incarnation = 0,
             .changed = true,
             .message = std::nullopt});
    log.add_field(log.intern("height"), {EventLog::Value::Type::kNumber, 3});
    log.add_field(log.intern("onto"), {EventLog::Value::Type::kNothing, 0});
    EXPECT_EQ(Describer(log).line(0), "cat jumped: height=3 onto=none");
    EXPECT_EQ(Describer(log).who(0), "");
}

}  // namespace
}  // namespace assize::reports
