#include <gtest/gtest.h>

#include <cstdint>
#include <utility>
#include <vector>

#include "scenarios/serve/recorder/send_numbers.h"

namespace assize::scenarios::serve {

namespace {

using Numbers = std::vector<std::int64_t>;

ObservedBatch seen(std::vector<Fingerprint> records, Numbers sends = {}) {
    return {"shop", {"orders", 0}, std::move(sends), std::move(records)};
}

model::wire::ProducerStamp at_sequence(std::int32_t sequence, std::int16_t epoch = 0) {
    return {model::ProducerId(7), model::ProducerEpoch(epoch), model::Sequence(sequence)};
}

TEST(SendNumbers, an_equal_record_is_a_retry_only_once_after_each_failure) {
    SendNumbers numbers;
    EXPECT_EQ(numbers.of(seen({{1}, {1}}), std::nullopt), (Numbers{0, 1}));
    numbers.expect_again(seen({{1}}, {1}));
    EXPECT_EQ(numbers.of(seen({{1, 5}, {1}, {1}}), std::nullopt), (Numbers{2, 1, 3}));
}

TEST(SendNumbers, a_sequence_names_a_send_only_with_its_content_and_in_its_epoch) {
    SendNumbers numbers;
    numbers.of(seen({{1}, {1}}), at_sequence(0));
    EXPECT_EQ(numbers.of(seen({{1, 5}}), at_sequence(1)), Numbers{1});
    EXPECT_EQ(numbers.of(seen({{2}, {1}}), at_sequence(0)), (Numbers{2, 3}));
    EXPECT_EQ(numbers.of(seen({{2}}), at_sequence(0, 1)), Numbers{4});
}

ObservedBatch failed_in_first_epoch(ObservedBatch batch) {
    batch.epoch = model::ProducerEpoch(0);
    return batch;
}

TEST(SendNumbers, a_failed_record_is_a_retry_in_a_later_epoch) {
    SendNumbers numbers;
    numbers.of(seen({{1}, {2}}), at_sequence(0));
    numbers.expect_again(failed_in_first_epoch(seen({{1}, {2}}, {0, 1})));
    EXPECT_EQ(numbers.of(seen({{2}}), at_sequence(2)), Numbers{2});
    EXPECT_EQ(numbers.of(seen({{2}, {2}}), at_sequence(0, 1)), (Numbers{1, 3}));
}

TEST(SendNumbers, a_record_that_was_retried_in_its_epoch_is_new_in_the_next) {
    SendNumbers numbers;
    numbers.of(seen({{1}}), at_sequence(0));
    numbers.expect_again(failed_in_first_epoch(seen({{1}}, {0})));
    EXPECT_EQ(numbers.of(seen({{1}}), at_sequence(0)), Numbers{0});
    EXPECT_EQ(numbers.of(seen({{1}}), at_sequence(0, 1)), Numbers{1});
}

TEST(SendNumbers, a_retry_in_a_later_epoch_is_not_numbered_below_the_record_before_it) {
    SendNumbers numbers;
    numbers.of(seen({{1}}), at_sequence(0));
    numbers.expect_again(failed_in_first_epoch(seen({{1}}, {0})));
    EXPECT_EQ(numbers.of(seen({{2}, {1}}), at_sequence(0, 1)), (Numbers{1, 2}));
}

TEST(SendNumbers, an_equal_record_at_a_freed_sequence_is_new) {
    SendNumbers numbers;
    numbers.of(seen({{1}, {1}}), at_sequence(0));
    numbers.free_sequences([](std::int64_t number) { return number == 1; });
    EXPECT_EQ(numbers.of(seen({{1}, {1}}), at_sequence(0)), (Numbers{0, 2}));
}

TEST(SendNumbers, a_huge_gap_of_sequences_reserves_nothing) {
    EXPECT_EQ(SendNumbers().of(seen({{1}, {1}}), at_sequence(INT32_MAX)), (Numbers{0, 1}));
}

}  // namespace

}  // namespace assize::scenarios::serve
