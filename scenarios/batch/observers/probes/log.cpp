#include "model/facts.h"
#include "scenarios/batch/observers/probes/rule.h"
#include "sim/disk/facts.h"

namespace assize::scenarios::probes {

namespace {

constexpr Rule kLogRules[]{
    rule<sim::FileLostPower>("log.torn-page", "a power loss tore an unsynced page of a file",
                             [](const auto& fact) { return fact.pages_torn > 0; }),
    rule<model::LogLoaded>(
        "log.torn-tail-removed",
        "a log was loaded after a power loss, and its damaged end was removed",
        [](const auto& fact, const sim::Event& event, const ProbeState& probe_state) {
            return fact.bytes_cut > 0 && probe_state.has_lost_power(event.emitter->process);
        }),
    rule<model::LogLoaded>(
        "log.segments-removed",
        "a log was loaded, and whole segments after a damaged batch were removed",
        [](const auto& fact) { return fact.segments_cut > 0; }),
    rule<model::ProducerStatesRebuilt>(
        "log.producer-states-rebuilt",
        "a log rebuilt its producer states from a snapshot and the batches after it"),
    rule<model::ProducersExpired>("log.producers-expired",
                                  "a log removed the state of idle producers"),
    rule<model::LogCleaned>(
        "log.records-compacted", "the cleaner removed records from a log",
        [](const auto& fact) { return fact.records_after < fact.records_before; }),
    rule<model::LogStartMoved>(
        "log.deleted-unread", "retention deleted records that no consumer had read",
        [](const auto& fact, const sim::Event& event, const ProbeState& probe_state) {
            const auto name = subject_of(event, "records");
            return fact.reason == model::LogStartReason::kRetention && name &&
                   fact.to > probe_state.partitions.at(*name).consumed;
        }),
    rule<model::LogDirectoryFailed>("log.directory-failed",
                                    "a broker took a log directory offline after an I/O error"),
};

}  // namespace

std::span<const Rule> log_rules() {
    return kLogRules;
}

}  // namespace assize::scenarios::probes
