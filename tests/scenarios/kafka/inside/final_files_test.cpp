#include "scenarios/kafka/inside/final_files.h"

#include <gtest/gtest.h>

#include "model/wire/record_batch.h"

namespace assize::scenarios::real {
namespace {

std::string stored_batch(int offset, std::string_view value) {
    model::wire::RecordBatchBuilder builder(
        {.base_offset = model::Offset(offset), .leader_epoch = model::LeaderEpoch(4)});
    builder.append(1000, std::nullopt, std::as_bytes(std::span(value)));
    return std::string(model::wire::Bytes(builder.build()).text());
}

TEST(FinalFiles, records_with_the_same_identity_differ_by_their_content) {
    const auto record = decode_segment(stored_batch(7, "p/1 a")).records.at(0);
    EXPECT_EQ(record, (checkers::files::StoredRecord{7, 4, "p/1", record.content}));
    EXPECT_EQ(record, decode_segment(stored_batch(7, "p/1 a")).records.at(0));
    EXPECT_NE(record, decode_segment(stored_batch(7, "p/1 b")).records.at(0));
}

TEST(FinalFiles, only_zeros_may_follow_the_valid_batches) {
    const std::string first = stored_batch(0, "p/0 text");
    EXPECT_FALSE(decode_segment(first + std::string(100, '\0')).is_torn);
    std::string damaged = stored_batch(1, "p/1 text");
    damaged[damaged.size() - 2] = '!';
    for (const std::string& rest : {damaged, damaged.substr(0, 30)}) {
        EXPECT_TRUE(decode_segment(first + rest).is_torn);
        EXPECT_EQ(decode_segment(first + rest).end, 1);
    }
}

TEST(FinalFiles, the_note_counts_the_missing_records_and_the_equal_partitions) {
    const auto notes =
        notes_about({.losses = {{"orders-0", {"p/9", 1}, "gone", false}}, .agreeing = 1});
    EXPECT_EQ(notes.at(0),
              "the segment files show that 1 missing record is gone; the in-sync replicas agree in "
              "1 partition");
}

}  // namespace
}  // namespace assize::scenarios::real
