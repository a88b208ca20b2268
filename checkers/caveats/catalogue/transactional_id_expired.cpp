#include <fmt/format.h>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/stalls.h"

namespace assize::checkers {

namespace {

/// A single expiry explains nothing, because the application continues with a new producer. An id
/// that expires too early is a violation of its own, which EarlyExpiryChecker reports.
void observe_transactional_id_expired(Observation& seen) {
    const auto& failures = seen.trackers().client_failures.failures_after_expiry;
    for (const auto& [name, count] : failures) {
        if (count < 2) continue;
        add_stuck_client(seen, name,
                         seen.after_healing(fmt::format(
                             "{} failed {} times in a row with INVALID_PRODUCER_ID_MAPPING, each "
                             "time because its transactional id had been idle for longer than "
                             "transactional.id.expiration.ms",
                             name, count)));
    }
}

}  // namespace

const Caveat kTransactionalIdExpired{
    .info = {.id = "transactional-id-expired",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kDocumented,
             .summary = "An application needs longer than transactional.id.expiration.ms to send "
                        "the first request of a transaction, so the coordinator removes its "
                        "transactional id. Each new producer fails in the same way, and the "
                        "application makes no progress",
             .reference = "transactional.id.expiration.ms",
             .versions = "4.4",
             .workaround = "raise transactional.id.expiration.ms",
             .scenario = "transactional_id_expired"},
    .explains = kStuckGroup,
    .observe = observe_transactional_id_expired};

}  // namespace assize::checkers
