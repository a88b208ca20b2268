#include "checkers/state/clients/commits.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <string_view>

namespace assize::checkers::state {
namespace {

/// The coordinator of epoch 2 has written a pending offset, and that of epoch 3 commits it.
class PendingOffsetTest : public testing::Test {
protected:
    template <class F>
    void tell(const F& event) {
        const sim::About about{.changed = sim::Changed::kYes};
        commits.on(event, sim::Event{sim::EventId(1), sim::Instant::origin(), std::nullopt, about,
                                     sim::kEventKind<F>, &event});
    }

    /// `epoch`: that of the record which the second coordinator has in place of the offset.
    bool counts_with_record_of(std::optional<std::int32_t> epoch) {
        commits.set_epoch_lookup([=](std::string_view, std::int32_t leader_epoch, std::int64_t at) {
            return leader_epoch == 3 && at == 10 ? epoch : std::nullopt;
        });
        tell(model::OffsetPending{.group = "billing",
                                  .partition = "orders-0",
                                  .offset = 5,
                                  .member = "worker-1",
                                  .generation = 1,
                                  .producer_id = 7,
                                  .producer_epoch = 0,
                                  .coordinator_epoch = 2,
                                  .written_at = 10});
        tell(model::PendingOffsetsDecided{.group = "billing",
                                          .producer_id = 7,
                                          .producer_epoch = 1,
                                          .commit = true,
                                          .coordinator_epoch = 3,
                                          .written_at = 11});
        return !commits.find(groups.of("billing"), partitions.of("orders-0")).written.empty();
    }

    sim::Trace trace;
    Names partitions, words, groups, readers;
    Transactions transactions{trace, words};
    Commits commits{trace, partitions, words, groups, readers, transactions};
};

TEST_F(PendingOffsetTest, counts_if_the_log_with_the_marker_has_it) {
    EXPECT_TRUE(counts_with_record_of(2));
}

TEST_F(PendingOffsetTest, counts_if_that_log_is_unknown) {
    EXPECT_TRUE(counts_with_record_of(std::nullopt));
}

TEST_F(PendingOffsetTest, does_not_count_if_that_log_has_an_older_record_in_its_place) {
    EXPECT_FALSE(counts_with_record_of(1));
}

class TruncatedOffsetTest : public PendingOffsetTest {
protected:
    /// The coordinator of epoch 2 writes an offset at 10. Then one of `epoch` loads a log.
    bool is_void_after_load(std::int32_t epoch, std::int64_t end) {
        model::PartitionChanged created{};
        created.topic = "__consumer_offsets";
        tell(created);
        model::OffsetCommitted committed{};
        committed.group = "billing";
        committed.partition = "orders-0";
        committed.coordinator_epoch = 2;
        committed.written_at = 10;
        tell(committed);
        model::CoordinatorLoaded loaded{};
        loaded.partition = "__consumer_offsets-0";
        loaded.coordinator_epoch = epoch;
        loaded.end = end;
        tell(loaded);
        const auto& written = commits.find(groups.of("billing"), partitions.of("orders-0")).written;
        return written.back().is_void_at(sim::EventId(2));
    }
};

TEST_F(TruncatedOffsetTest, is_not_in_force) {
    is_void_after_load(3, 10);
    const auto& all = commits.find(groups.of("billing"), partitions.of("orders-0"));
    EXPECT_EQ(all.in_force_at(sim::EventId(2)), nullptr);
}

TEST_F(TruncatedOffsetTest, is_void_only_if_a_later_coordinator_lacks_it) {
    EXPECT_FALSE(is_void_after_load(3, 11));
    EXPECT_FALSE(is_void_after_load(1, 10));
    EXPECT_TRUE(is_void_after_load(3, 10));
}

TEST_F(TruncatedOffsetTest, is_void_although_a_second_load_in_that_epoch_reads_further) {
    EXPECT_TRUE(is_void_after_load(3, 10));
    EXPECT_TRUE(is_void_after_load(3, 11));
}

}  // namespace
}  // namespace assize::checkers::state
