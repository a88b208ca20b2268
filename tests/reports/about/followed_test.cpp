#include "reports/about/followed.h"

#include <gtest/gtest.h>

#include "tests/reports/teller.h"

namespace assize::reports {
namespace {

/// A run in which the sends producer-1/0 and producer-1/1 both get offset 7 of orders-0.
class OneOffsetTwice : public testing::Test {
protected:
    using Ids = std::vector<std::uint64_t>;
    static constexpr const char* kProcesses[] = {"producer-1", "broker-1", "broker-2"};

    std::uint64_t acknowledge(std::int64_t send) {
        const std::string value = "producer-1/" + std::to_string(send);
        const model::SendEnded event{send, value, model::SendOutcome::kOk, "orders-0", 7, ""};
        return teller_.tell(1, 0, event, {teller_.subject("send", "producer-1", send, send + 1)})
            .value();
    }
    std::uint64_t append(int broker, std::string_view topic_id) {
        model::BatchAppended event{};
        event.topic_id = topic_id;
        event.base = 7;
        event.end = 8;
        event.origin = model::AppendedBy::kClient;
        return teller_.tell(1, broker, event, {records()}).value();
    }
    std::uint64_t truncate(int broker) {
        return teller_.tell(1, broker, model::LogTruncated{broker, "", 8, 7, 0, 0, 0}, {records()})
            .value();
    }
    void elect(int broker, std::int32_t epoch) {
        teller_.tell(1, broker, model::PartitionChanged{},
                     {teller_.subject("leader_epoch", "orders-0", epoch, epoch + 1)});
    }
    sim::Subject records() { return teller_.subject("records", "orders-0", 7, 8); }
    Followed about(const std::string& text) { return *follow(log_, {text}); }

    sim::Trace trace_;
    EventLog log_;
    EventRecorder recorder_{trace_, log_};
    Teller teller_{trace_, kProcesses};
};

TEST_F(OneOffsetTwice, without_appends_a_truncation_concerns_only_the_earlier_epoch) {
    const std::uint64_t first = acknowledge(0);
    elect(2, 1);
    const std::uint64_t second = acknowledge(1);
    const std::uint64_t truncation = truncate(1);
    EXPECT_EQ(about("producer-1/0").events, (Ids{first, truncation}));
    EXPECT_EQ(about("producer-1/1").events, Ids{second});
    EXPECT_EQ(about("orders-0@7").events, (Ids{first, truncation}));
    EXPECT_EQ(about("orders-0@7").others, std::vector<std::string>{"orders-0:1@7"});
}

TEST_F(OneOffsetTwice, a_topic_that_is_created_again_has_other_records) {
    const Ids first{append(1, "old"), acknowledge(0)};
    const Ids second{append(2, "new"), acknowledge(1)};
    EXPECT_EQ(about("producer-1/0").events, first);
    EXPECT_EQ(about("producer-1/1").events, second);
    EXPECT_EQ(about("orders-0:2.0@7").events, second);
}

TEST_F(OneOffsetTwice, a_name_without_events_is_unknown) {
    acknowledge(0);
    for (const std::string text : {"orders-0@8", "orders-1", "producer-1/5", "orders-0@", ""})
        EXPECT_EQ(about(text).unknown, std::vector{text});
}

}  // namespace
}  // namespace assize::reports
