#include "checkers/state/cluster/coordinator_records.h"

#include <gtest/gtest.h>

namespace assize::checkers {
namespace {

struct StoredAt {
    std::int64_t written_at;
    std::int32_t coordinator_epoch;
    bool operator==(const StoredAt&) const = default;
};

TEST(CoordinatorRecords, a_record_that_one_coordinator_lacks_returns_with_the_next) {
    CoordinatorRecords<StoredAt> records{.present = {{0, 1}, {1, 1}}};
    EpochRuns log;
    log.append(0, 1, 1);
    records.on_loaded(log, 1);
    EXPECT_EQ(records.present, (std::vector<StoredAt>{{0, 1}}));

    records.present.push_back({1, 2});
    log.append(1, 2, 1);
    records.on_loaded(log, 2);
    EXPECT_EQ(records.present, (std::vector<StoredAt>{{0, 1}, {1, 1}}));
    EXPECT_EQ(records.absent, (std::vector<StoredAt>{{1, 2}}));
}

TEST(CoordinatorRecords, a_lost_record_is_not_taken_for_another_of_the_same_offset_and_epoch) {
    CoordinatorRecords<StoredAt> records{.present = {{0, 1}}};
    EpochRuns log;
    records.on_loaded(log, 0);
    records.forget_absent_of(1);
    log.append(0, 1, 1);
    records.on_loaded(log, 1);
    EXPECT_TRUE(records.present.empty());
}

TEST(CoordinatorRecords, no_record_returns_if_the_log_is_unknown) {
    CoordinatorRecords<StoredAt> records{.present = {{0, 1}, {1, 1}}};
    records.on_loaded({}, 1);
    records.on_loaded({}, 2);
    EXPECT_EQ(records.present, (std::vector<StoredAt>{{0, 1}}));
}

}  // namespace
}  // namespace assize::checkers
