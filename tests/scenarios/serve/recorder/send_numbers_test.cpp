#include <gtest/gtest.h>

#include <cstdint>
#include <utility>
#include <vector>

#include "scenarios/serve/recorder/send_numbers.h"

namespace assize::scenarios::serve {

namespace {

using Numbers = std::vector<std::int64_t>;

struct Seen {
    std::vector<Fingerprint> records;
    Numbers sends;
    std::optional<model::ProducerEpoch> epoch = std::nullopt;
};

Seen seen(std::vector<Fingerprint> records, Numbers sends = {}) {
    return {std::move(records), std::move(sends)};
}

/// SendNumbers with its fingerprints, for batches that are given as lists.
class Numbering {
public:
    Numbers of(const Seen& batch, const std::optional<model::wire::ProducerStamp>& stamp) {
        const SendRuns runs = numbers_.of(observed(batch), batch.records.size(), stamp);
        Numbers all;
        for (std::size_t i = 0; i < runs.size(); ++i) all.push_back(runs[i]);
        return all;
    }
    void expect_again(const Seen& batch) { numbers_.expect_again(observed(batch)); }
    void free_sequences(bool (*is_given_up)(std::int64_t)) { numbers_.free_sequences(is_given_up); }

private:
    ObservedBatch observed(const Seen& batch) {
        ObservedBatch made{
            "shop", {"orders", 0}, fingerprints_.add(batch.records), {}, batch.epoch};
        for (const std::int64_t number : batch.sends) made.sends.push_back(number);
        return made;
    }

    Fingerprints fingerprints_;
    SendNumbers numbers_{fingerprints_};
};

model::wire::ProducerStamp at_sequence(std::int32_t sequence, std::int16_t epoch = 0) {
    return {model::ProducerId(7), model::ProducerEpoch(epoch), model::Sequence(sequence)};
}

TEST(SendNumbers, an_equal_record_is_a_retry_only_once_after_each_failure) {
    Numbering numbers;
    EXPECT_EQ(numbers.of(seen({{1}, {1}}), std::nullopt), (Numbers{0, 1}));
    numbers.expect_again(seen({{1}}, {1}));
    EXPECT_EQ(numbers.of(seen({{2}, {1}, {1}}), std::nullopt), (Numbers{2, 1, 3}));
}

TEST(SendNumbers, a_retry_may_have_a_new_timestamp_until_the_producer_has_kept_one) {
    Numbering numbers;
    numbers.of(seen({{1}, {2}, {3}}), std::nullopt);
    numbers.expect_again(seen({{1}, {2}, {3}}, {0, 1, 2}));
    EXPECT_EQ(numbers.of(seen({{1, 5}, {2}, {3, 5}}), std::nullopt), (Numbers{0, 1, 3}));
}

TEST(SendNumbers, a_sequence_names_a_send_only_with_its_content_and_in_its_epoch) {
    Numbering numbers;
    numbers.of(seen({{1}, {1}}), at_sequence(0));
    EXPECT_EQ(numbers.of(seen({{1, 5}}), at_sequence(1)), Numbers{1});
    EXPECT_EQ(numbers.of(seen({{2}, {1}}), at_sequence(0)), (Numbers{2, 3}));
    EXPECT_EQ(numbers.of(seen({{2}}), at_sequence(0, 1)), Numbers{4});
}

Seen failed_in_first_epoch(Seen batch) {
    batch.epoch = model::ProducerEpoch(0);
    return batch;
}

TEST(SendNumbers, a_failed_record_is_a_retry_in_a_later_epoch) {
    Numbering numbers;
    numbers.of(seen({{1}, {2}}), at_sequence(0));
    numbers.expect_again(failed_in_first_epoch(seen({{1}, {2}}, {0, 1})));
    EXPECT_EQ(numbers.of(seen({{2}}), at_sequence(2)), Numbers{2});
    EXPECT_EQ(numbers.of(seen({{2}, {2}}), at_sequence(0, 1)), (Numbers{1, 3}));
}

TEST(SendNumbers, a_record_that_was_retried_in_its_epoch_is_new_in_the_next) {
    Numbering numbers;
    numbers.of(seen({{1}}), at_sequence(0));
    numbers.expect_again(failed_in_first_epoch(seen({{1}}, {0})));
    EXPECT_EQ(numbers.of(seen({{1}}), at_sequence(0)), Numbers{0});
    EXPECT_EQ(numbers.of(seen({{1}}), at_sequence(0, 1)), Numbers{1});
}

TEST(SendNumbers, a_retry_in_a_later_epoch_is_not_numbered_below_the_record_before_it) {
    Numbering numbers;
    numbers.of(seen({{1}}), at_sequence(0));
    numbers.expect_again(failed_in_first_epoch(seen({{1}}, {0})));
    EXPECT_EQ(numbers.of(seen({{2}, {1}}), at_sequence(0, 1)), (Numbers{1, 2}));
}

TEST(SendNumbers, an_equal_record_at_a_freed_sequence_is_new) {
    Numbering numbers;
    numbers.of(seen({{1}, {1}}), at_sequence(0));
    numbers.free_sequences([](std::int64_t number) { return number == 1; });
    EXPECT_EQ(numbers.of(seen({{1}, {1}}), at_sequence(0)), (Numbers{0, 2}));
}

TEST(SendNumbers, a_huge_gap_of_sequences_reserves_nothing) {
    EXPECT_EQ(Numbering().of(seen({{1}, {1}}), at_sequence(INT32_MAX)), (Numbers{0, 1}));
}

TEST(SendNumbers, late_records_fill_the_sequences_that_were_reserved_for_them) {
    Numbering numbers;
    EXPECT_EQ(numbers.of(seen({{5}}), at_sequence(4)), Numbers{4});
    EXPECT_EQ(numbers.of(seen({{2}, {3}}), at_sequence(1)), (Numbers{1, 2}));
    EXPECT_EQ(numbers.of(seen({{1}, {2}, {3}, {4}, {5}, {6}}), at_sequence(0)),
              (Numbers{0, 1, 2, 3, 4, 5}));
    EXPECT_EQ(numbers.of(seen({{2}, {9}, {4}}), at_sequence(1)), (Numbers{1, 6, 7}));
}

TEST(RecordNames, a_record_is_named_only_with_its_content_also_when_its_fingerprint_is_on_disk) {
    const auto record = [](std::int64_t offset, std::int64_t content) {
        return model::wire::Record{model::Offset(offset),
                                   0,
                                   std::nullopt,
                                   model::wire::Bytes::copy_of(std::to_string(content)),
                                   {}};
    };
    RecordNames names;
    const auto append = [&](std::int64_t base, std::int64_t first_send, std::int32_t epoch) {
        std::vector<Fingerprint> records;
        ObservedBatch batch{"shop", {"orders", 0}};
        for (std::int64_t send = first_send; send < first_send + 1'000; ++send) {
            records.push_back(fingerprint_of(record(0, send)));
            batch.sends.push_back(send);
        }
        batch.first_record = names.fingerprints().add(records);
        model::BatchAppended event{};
        event.base = base;
        event.leader_epoch = epoch;
        event.crc = static_cast<std::uint32_t>(first_send);
        names.add(batch, event.crc);
        names.on_appended("orders-0", event);
    };
    for (std::int64_t base = 0; base < 200'000; base += 1'000) append(base, base, 0);
    append(500, 200'000, 1);  // After a truncation.
    const auto name = [&](std::int64_t offset, std::int64_t content) {
        return std::string(names.labelled({"orders", 0}, record(offset, content)).value->text());
    };
    EXPECT_EQ(name(999, 999), "shop/999");
    EXPECT_EQ(name(999, 200'499), "shop/200499");
    EXPECT_EQ(name(70'000, 70'000), "shop/70000");
    EXPECT_EQ(name(70'000, 70'001), "unknown");
    EXPECT_EQ(name(1'500, 201'000), "unknown");
    EXPECT_EQ(name(200'000, 200'000), "unknown");
}

}  // namespace

}  // namespace assize::scenarios::serve
