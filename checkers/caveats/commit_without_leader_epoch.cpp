#include "checkers/attribution/positions.h"
#include "checkers/caveats/catalogue.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

void observe_commit_without_leader_epoch(Observation& seen) {
    for (const Incident* each : seen.incidents()) {
        const std::string topic(topic_of(seen.ledger().partition_name(each->partition)));
        for (const Reset& reset : resets_before(*each, seen.ledger())) {
            const std::string& name = seen.ledger().read_spans().reader_name(reset.read_span->reader);
            const ConsumerSetup* consumer = seen.setup().consumer(name);
            if (!consumer || !consumer->membership || consumer->membership->commits_leader_epoch) continue;
            const auto answer = seen.trackers().stale_end_offsets.find(seen.processes().find(name).host, topic, reset.read_span->assigned, reset.event);
            if (answer) seen.add(*each, {*answer, name + " asked a leader that had been replaced, for which its offset was out of range"});
        }
    }
}

}  // namespace

const Caveat kCommitWithoutLeaderEpoch{
.info = {.id = "commit-without-leader-epoch",
.kind = CaveatKind::kLimit,
.evidence = Evidence::kModelOnly,
.summary = "An offset is committed without its leader epoch, so the next owner may fetch from a replaced leader, where the offset is out of range and is reset",
.reference = "OffsetAndMetadata.leaderEpoch; KIP-320",
.versions = "",
.workaround = "commit each offset with the leader epoch of its record",
.scenario = "commit_without_leader_epoch"},
.explains = {Anomaly::kRepeatedProcessing},
.observe = observe_commit_without_leader_epoch};

}  // namespace assize::checkers
