#include "checkers/caveats/matching/lost_metadata.h"

#include "checkers/caveats/matching/producer_state.h"
#include "checkers/core/checker_assert.h"

namespace assize::checkers {

void add_lost_metadata(Observation& seen, const std::string& how) {
    CHECKER_ASSERT(seen.run().white_box().metadata_lost(), "metadata was lost");
    const Cause cause{seen.run().white_box().metadata_lost()->seen_at,
                      "committed metadata was lost: " + how};
    seen.add(kOfLostDecisions, {}, cause);
    add_losses(seen, Loss::Cause::kMetadataLost);
    for (const Loss& loss : seen.losses().losses()) {
        // After a loss of metadata, one partition can have two different logs. A client that
        // switches between these logs can see its offsets go back.
        if (loss.cause != Loss::Cause::kMetadataLost) continue;
        seen.add({Anomaly::kNonmonotonicPoll, Anomaly::kCommitRegression},
                 {.partition = loss.partition}, {loss.elected_at, loss.cause_in_words()},
                 loss.ended_at.value_or(kEndOfRun));
    }
    // The lost metadata may include the allocation of a block of producer ids. Two producers can
    // then get the same id.
    const Cause same_id{cause.event, "its producer got the id of another one, since " + cause.text};
    for (const FalseAcknowledgement& each : false_acknowledgements(seen)) {
        if (each.is_from_other_producer) add_false_acknowledgement(seen, each.send, same_id);
    }
    for (const RepeatedBatch& each : batches_in_new_epoch(seen)) {
        if (is_id_shared(seen.ledger(), each.first.producer_id)) seen.add(each.duplicate, same_id);
    }
}

}  // namespace assize::checkers
