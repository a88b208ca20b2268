#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void observe_late_update_metadata(Observation& seen) {
    for (const auto& [process, broker] : seen.trackers().late_metadata_updates.brokers()) {
        const std::string name(seen.run().trace().name(process));
        for (const auto& [partition, entry] : broker.cache) {
            if (!entry.set_back_at) continue;
            seen.add({Anomaly::kNoRecovery}, {.partition = partition, .client = name},
                     {*entry.set_back_at,
                      name + " applied an old UpdateMetadata request after a newer one"});
        }
    }
}

}  // namespace

const Caveat kLateUpdateMetadata{
    .info =
        {.id = "late-update-metadata",
         .kind = CaveatKind::kLimit,
         .evidence = Evidence::kSource,
         .summary = "With ZooKeeper, an UpdateMetadata request stalls, and the controller "
                    "continues on a new connection. The broker applies the old request last, and "
                    "tells clients a former leader until the partition changes again",
         .reference =
             "RequestSendThread.doWork repeats the request, and ZkMetadataCache.updateMetadata "
             "does not compare leader epochs. We know of no documented guarantee about this cache",
         .versions = "3.9",
         .workaround = "restart the broker",
         .scenario = "late_update_metadata"},
    .explains = {Anomaly::kNoRecovery},
    .observe = observe_late_update_metadata,
    .release = CaveatRelease::kWithZooKeeper};

}  // namespace assize::checkers
