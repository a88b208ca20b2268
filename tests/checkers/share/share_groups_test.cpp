#include "checkers/share/share_groups.h"

#include <gtest/gtest.h>

#include "tests/checkers/judged_history.h"

namespace assize::checkers::share {
namespace {

using enum Acknowledgement;

/// A group that starts at the earliest offset of a log with two records.
class ShareHistory : public testing::Test {
protected:
    ShareHistory() {
        group.began = next();
        for (const std::int64_t offset : {0, 1})
            history.log.insert({{"orders-0", offset}, {next(), sim::EventId(1000)}});
    }
    sim::EventId next() { return sim::EventId(++events); }
    ShareDelivery& deliver(std::int64_t offset, std::int64_t count, Acknowledgement type) {
        group.deliveries.push_back({{"orders-0", offset}, count, next(), type, next()});
        return group.deliveries.back();
    }
    /// Returns the guarantees that are violated or undecided.
    std::string failures() const {
        std::string text;
        for (const Findings& findings : check(history)) {
            const PropertyVerdict each = decided(findings);
            note_fired(each);
            if (each.status == Status::kUndecided) text += each.name + " is undecided";
            if (each.status == Status::kViolated)
                text += each.name + (each.guaranteed == Guaranteed::kNo ? " is not promised" : "");
        }
        return text;
    }

    std::uint64_t events = 0;
    ShareGroupHistory history;
    Group& group = history.groups["queue"] = {.topics = {"orders"}, .starts_at_earliest = true};
};

TEST_F(ShareHistory, accepts_a_second_delivery_of_a_released_record) {
    deliver(0, 1, kRelease);
    deliver(1, 1, kReject);
    EXPECT_FALSE(is_complete(history));
    deliver(0, 2, kAccept);
    EXPECT_TRUE(is_complete(history));
    EXPECT_EQ(failures(), "");
}

TEST_F(ShareHistory, rejects_a_delivery_only_after_a_confirmed_acknowledgement) {
    deliver(0, 1, kAccept);
    ShareDelivery& first = deliver(1, 1, kReject);
    deliver(1, 2, kAccept);
    EXPECT_EQ(failures(), "share.no-redelivery");
    first.confirmed.reset();
    EXPECT_EQ(failures(), "");
}

TEST_F(ShareHistory, accepts_an_older_delivery_that_arrives_late) {
    deliver(0, 1, kAccept);
    deliver(1, 2, kAccept);
    deliver(1, 1, kAccept).confirmed.reset();
    EXPECT_EQ(failures(), "");
}

TEST_F(ShareHistory, requires_deliveries_up_to_the_limit_and_no_more) {
    deliver(0, 1, kAccept);
    deliver(1, 4, kRelease);
    EXPECT_EQ(failures(), "share.finishes");
    deliver(1, 5, kRelease);
    EXPECT_EQ(failures(), "");
    deliver(1, 6, kRelease);
    EXPECT_EQ(failures(), "share.delivery-limit");
}

TEST_F(ShareHistory, is_undecided_if_a_fault_may_have_used_the_last_delivery) {
    deliver(0, 1, kAccept);
    deliver(1, 4, kRelease);
    history.fault_ends = {next()};
    EXPECT_EQ(failures(), "share.finishes is undecided");
}

TEST_F(ShareHistory, is_undecided_if_retention_may_have_deleted_the_record) {
    deliver(0, 1, kAccept);
    history.deletable_below["orders-0"] = 1;
    EXPECT_EQ(failures(), "share.finishes");
    history.deletable_below["orders-0"] = 2;
    EXPECT_EQ(failures(), "share.finishes is undecided");
}

TEST_F(ShareHistory, reports_a_skipped_record_according_to_the_start_of_the_group) {
    deliver(1, 1, kAccept);
    EXPECT_EQ(failures(), "share.finishes");
    group.starts_at_earliest = false;
    EXPECT_EQ(failures(), "share.finishes is not promised");
    group.began = next();
    EXPECT_EQ(failures(), "");
}

TEST_F(ShareHistory, rejects_an_aborted_record_only_with_read_committed) {
    history.committed.emplace().emplace("orders-0", 0);
    group.reads_committed = true;
    deliver(0, 1, kAccept);
    EXPECT_EQ(failures(), "");
    deliver(1, 1, kAccept);
    EXPECT_EQ(failures(), "share.read-committed");
    group.reads_committed = false;
    EXPECT_EQ(failures(), "");
}

}  // namespace
}  // namespace assize::checkers::share
