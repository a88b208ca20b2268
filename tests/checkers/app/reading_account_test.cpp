#include "checkers/app/reading_account.h"

#include <gtest/gtest.h>

#include "model/events.h"

namespace assize::checkers::app {
namespace {

TEST(ReadingAccount, commits_of_huge_offsets_are_reported_without_an_overflow) {
    ClientProgress progress;
    ReadingAccount account(progress);
    const sim::Trace trace;
    const sim::About about{sim::Changed::kYes};
    const sim::Instant now = sim::Instant::origin();
    account.on_request({.client = "c"}, "g", "m", now);
    for (const char* partition : {"t-0", "t-1"}) {
        for (const std::int64_t offset : {std::int64_t{0}, INT64_MAX}) {
            const model::OffsetCommitted commit{"g", partition, offset, "m", 1, 0, 0};
            account.on_event(
                {sim::EventId(1), now, {}, about, sim::kEventKind<model::OffsetCommitted>, &commit},
                trace);
        }
    }
    ASSERT_EQ(account.warnings().size(), 1U);
    EXPECT_EQ(account.warnings()[0].records, 2 * model::kLargestOffset);
}

}  // namespace
}  // namespace assize::checkers::app
