#include "checkers/state/cluster/lost_markers.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <vector>

namespace assize::checkers::state {
namespace {

using enum TransactionPart;

constexpr LostEnds kNoEnd{};
constexpr LostEnds kCommit{.commit = true};
constexpr LostEnds kAbort{.abort = true};

/// A batch of one record that was committed, and survives.
WrittenBatch kept_at(std::int64_t offset, TransactionPart part = kRecords) {
    WrittenBatch batch{};
    batch.base = offset;
    batch.count = 1;
    batch.committed = sim::EventId(1);
    batch.survives = true;
    batch.part = part;
    return batch;
}

WrittenBatch lost_at(std::int64_t offset, TransactionPart part) {
    WrittenBatch batch = kept_at(offset, part);
    batch.survives = false;
    return batch;
}

LostMarkers markers_of(const std::vector<WrittenBatch>& written) {
    return find_lost_markers(written);
}

TEST(LostMarkersTest, a_lost_marker_ends_the_batches_since_the_last_one_that_survives) {
    EXPECT_EQ(markers_of({kept_at(0), kept_at(1, kCommitMarker), kept_at(2),
                          lost_at(3, kAbortMarker), kept_at(3)}),
              (LostMarkers{kNoEnd, kNoEnd, kAbort, kNoEnd, kNoEnd}));
}

TEST(LostMarkersTest, only_the_first_of_several_lost_markers_counts) {
    EXPECT_EQ(markers_of({kept_at(0), lost_at(1, kCommitMarker), lost_at(2, kAbortMarker)}).front(),
              kCommit);
}

TEST(LostMarkersTest, a_marker_that_is_written_below_a_lost_one_is_of_another_log) {
    EXPECT_EQ(markers_of({kept_at(0), lost_at(2, kCommitMarker), lost_at(1, kAbortMarker)}).front(),
              (LostEnds{.commit = true, .abort = true}));
}

TEST(LostMarkersTest, the_marker_of_a_replaced_leader_ends_only_the_batches_below_it) {
    EXPECT_EQ(
        markers_of({kept_at(0), kept_at(1), kept_at(2, kCommitMarker), lost_at(1, kAbortMarker)}),
        (LostMarkers{kAbort, kNoEnd, kNoEnd, kNoEnd}));
}

TEST(LostMarkersTest, a_marker_that_was_not_committed_ends_nothing) {
    WrittenBatch marker = lost_at(1, kAbortMarker);
    marker.committed = kNoEvent;
    EXPECT_EQ(markers_of({kept_at(0), marker}).front(), kNoEnd);
}

TEST(LostMarkersTest, the_marker_of_another_producer_ends_nothing) {
    WrittenBatch marker = lost_at(1, kAbortMarker);
    marker.producer_id = 7;
    EXPECT_EQ(markers_of({kept_at(0), marker}).front(), kNoEnd);
}

}  // namespace
}  // namespace assize::checkers::state
