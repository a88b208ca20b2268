#include "checkers/attribution/stalls.h"
#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void observe_processing_exceeds_poll_interval(Observation& seen) {
    for (const std::string& name : seen.trackers().client_failures.missed_poll_interval) {
        const ConsumerSetup* consumer = seen.setup().consumer(name);
        if (!consumer || !consumer->membership ||
            consumer->membership->longest_processing < consumer->membership->max_poll_interval)
            continue;
        add_stuck_client(
            seen, name,
            seen.after_healing(name + " needs longer than max.poll.interval.ms for the records of "
                                      "one poll(): it leaves the group before it can commit them"));
    }
}

}  // namespace

const Caveat kProcessingExceedsPollInterval{
    .info = {.id = "processing-exceeds-poll-interval",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kDocumented,
             .summary = "A member needs longer than max.poll.interval.ms for the records of one "
                        "poll(), so it leaves the group before each commit and makes no progress",
             .reference = "max.poll.interval.ms",
             .versions = "trunk of October 2024",
             .workaround = "raise max.poll.interval.ms, or lower max.poll.records",
             .scenario = "processing_exceeds_poll_interval"},
    .explains = kStuckGroup,
    .observe = observe_processing_exceeds_poll_interval};

}  // namespace assize::checkers
