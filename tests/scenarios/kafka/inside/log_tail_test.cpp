#include "scenarios/kafka/inside/log_tail.h"

#include <gtest/gtest.h>

#include <fstream>

#include "sim/native/os/private_folder.h"

namespace assize::scenarios::real {
namespace {

class LogTailTest : public ::testing::Test {
protected:
    std::vector<NodeErrorLogged> print(const std::string& text) {
        std::ofstream(file_, std::ios::app) << text;
        return tail_.read();
    }
    std::vector<NodeErrorLogged> log(const std::string& text) {
        return print("[2026-01-01 00:00:03,120] " + text + "\n");
    }

    os::PrivateFolder folder_ = os::make_private_folder().value();
    std::filesystem::path file_ = std::filesystem::canonical(*folder_) / "broker-1.log";
    LogTail tail_{file_};
};

TEST_F(LogTailTest, an_error_has_its_message_and_its_exception) {
    const auto errors = log("ERROR Uncaught exception in thread 'a': (b)\nc.Error: d\n\tat e");
    ASSERT_EQ(errors.size(), 1u);
    EXPECT_EQ(errors[0].message, "Uncaught exception in thread 'a': (b)");
    EXPECT_EQ(errors[0].exception, "c.Error: d");
    EXPECT_TRUE(tail_.read().empty());
}

TEST_F(LogTailTest, a_record_that_a_coordinator_cannot_replay_is_an_error) {
    EXPECT_EQ(log("ERROR Replaying record a from __consumer_offsets-0 failed. (b)").size(), 1u);
}

TEST_F(LogTailTest, ordinary_lines_are_no_errors) {
    EXPECT_TRUE(tail_.read().empty());
    EXPECT_TRUE(log("ERROR Error for partition a-0 at offset 3 (b)\nc.Error: Fatal error").empty());
    EXPECT_TRUE(log("INFO Exiting JVM with code 0 (a)").empty());
}

TEST_F(LogTailTest, a_line_is_read_when_it_is_complete) {
    EXPECT_TRUE(print("Exception in thread \"main\" ").empty());
    EXPECT_EQ(print("a.Error\n\tat b\n").at(0).message, "Exception in thread \"main\" a.Error");
}

TEST_F(LogTailTest, a_repeated_error_is_limited_and_hides_no_other) {
    for (int i = 0; i < 5; ++i) {
        EXPECT_EQ(log("ERROR Uncaught exception (a)").empty(), i >= LogTail::kMaxErrorsOfOneKind);
    }
    EXPECT_EQ(log("ERROR Encountered fatal fault: " + std::string(999, 'x')).at(0).message.size(),
              LogTail::kMaxLength);
}

TEST_F(LogTailTest, a_directory_is_offline_until_the_next_start) {
    const std::string folder = file_.parent_path().string();
    EXPECT_EQ(log("WARN Stopping serving logs in dir " + folder + "/data/a (b)").at(0).message,
              "Stopping serving logs in dir data/a (b)");
    EXPECT_TRUE(tail_.has_offline_directory());
    tail_.begin_jvm();
    EXPECT_FALSE(tail_.has_offline_directory());
}

}  // namespace
}  // namespace assize::scenarios::real
