#include <fmt/format.h>

#include <vector>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/transactions.h"

namespace assize::checkers {

namespace {

/// Returns the transactions that can be open in a partition when a late marker is appended. These
/// are the producer's current transaction and the one before it, whose own markers may still be in
/// flight. The leader has to refuse the marker if the transaction has another epoch.
std::vector<std::uint32_t> open_at(const LateMarkers::Marker& marker, const state::Ledger& ledger) {
    const std::vector<state::Transaction>& all = ledger.transactions().all();
    std::vector<std::uint32_t> open;
    for (std::uint32_t i = 0; i < all.size() && all[i].began < marker.appended; ++i) {
        if (ledger.word(all[i].id) != marker.transactional_id) continue;
        if (open.size() == 2) open.erase(open.begin());
        open.push_back(i);
    }
    std::erase_if(open, [&](std::uint32_t i) {
        // The application can ask to end the next transaction while the marker is being retried.
        const bool was_over =
            all[i].end_began != state::kNoEvent && all[i].end_began < marker.decided;
        return was_over || all[i].producer_epoch != marker.producer_epoch;
    });
    return open;
}

void observe_late_marker_ends_next_transaction(Observation& seen) {
    for (const LateMarkers::Marker& marker : seen.trackers().late_markers.all()) {
        const Cause cause{
            marker.appended,
            fmt::format("with transaction.version={}, a marker for the producer with "
                        "transactional.id {} arrived late and ended a later transaction in {}",
                        seen.setup().transaction_version, marker.transactional_id,
                        marker.partition),
            {{marker.sent, "the marker of an earlier transaction"},
             {marker.retried, "the coordinator sends it again"},
             {marker.appended, "the first one arrives late"}}};
        for (const std::uint32_t each : open_at(marker, seen.ledger()))
            add_broken_transaction(seen, each, cause);
    }
}

}  // namespace

const Caveat kLateMarkerEndsNextTransaction{
    .info = {.id = "late-marker-ends-next-transaction",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kReproduced,
             .summary = "With transaction.version below 2, all of a producer's transactions share "
                        "one producer epoch. A WriteTxnMarkers request that arrives after the "
                        "coordinator's retry can therefore commit or abort part of a later "
                        "transaction",
             .reference = "ProducerAppendInfo.checkProducerEpoch, whose comment says that these "
                          "versions \"cannot distinguish between active and stale markers\"; "
                          "KIP-1228",
             .versions = "all with transaction.version below 2",
             .affected = {{0, 0}, {99, 0}},
             .workaround = "set transaction.version=2, and use brokers of Kafka 4.2 or later",
             .setting = {"transaction.version", "2"},
             .fixed_by = "transaction.version=2 with brokers of Kafka 4.2 or later",
             .scenario = "late_marker_ends_next_transaction",
             .cause_in = CausePlace::kNodes},
    .explains = kOfBrokenTransactions,
    .observe = observe_late_marker_ends_next_transaction};

}  // namespace assize::checkers
