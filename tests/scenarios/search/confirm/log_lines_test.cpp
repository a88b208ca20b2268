#include "scenarios/search/confirm/log_lines.h"

#include <gtest/gtest.h>

#include "sim/native/os/output_file.h"
#include "sim/native/os/private_folder.h"

namespace assize::scenarios::confirm {
namespace {

TEST(LogLines, are_the_problems_and_changes_of_state_that_concern_the_violation) {
    const os::PrivateFolder folder = os::make_private_folder().value();
    ASSERT_TRUE(os::write_whole_file(*folder / "broker-1.log",
                                     "[2026-01-01 00:00:00,500] WARN orders-0 is too early\n"
                                     "[2026-01-01 00:00:01,100] INFO orders-0 is routine\n"
                                     "[2026-01-01 00:00:01,200] WARN others-0 is unrelated\n"
                                     "[2026-01-01 00:00:01,400] ERROR orders-0 failed 1\n"
                                     "SomeException: why\n\tat Some.method\n"
                                     "[2026-01-01 00:00:01,500] ERROR orders-0 failed 2\n"
                                     "SomeException: why\n"
                                     "[2026-01-01 00:00:02,500] WARN orders-0 is too late\n"));
    ASSERT_TRUE(os::write_whole_file(*folder / "producer-1.log",
                                     "[2026-01-01 00:00:01,300] INFO ProducerId set to 0\n"));
    const LogClock clock(*folder);
    const LogInterest interest{
        {"orders-0"}, {"producer-1"}, {clock.ms_of(1'000'000'000), clock.ms_of(2'000'000'000)}};
    EXPECT_EQ(relevant_log_lines(*folder, interest),
              "producer-1: [2026-01-01 00:00:01,300] INFO ProducerId set to 0\n"
              "broker-1: [2026-01-01 00:00:01,400] ERROR orders-0 failed 1\n"
              "    SomeException: why\n"
              "    (and 1 more like this)");
}

TEST(LogClock, follows_the_clock_file_of_a_run_in_real_time) {
    const os::PrivateFolder folder = os::make_private_folder().value();
    EXPECT_EQ(LogClock(*folder).text_of(3'610'000'000), "00:00:03,610");
    ASSERT_TRUE(os::write_whole_file(*folder / "clock.txt",
                                     "0.000 ms is 2026-05-06 10:00:00.250 UTC\n"
                                     "2000.000 ms is 2026-05-06 10:00:05.000 UTC\n"));
    EXPECT_EQ(LogClock(*folder).text_of(1'000'000'000), "10:00:01,250");
    EXPECT_EQ(LogClock(*folder).text_of(3'000'000'000), "10:00:06,000");
}

}  // namespace
}  // namespace assize::scenarios::confirm
