#pragma once

#include "checkers/contract/contract.h"
#include "checkers/core/run_config.h"
#include "checkers/properties/group/incident.h"
#include "checkers/state/group_positions.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// Names the transaction of a repeated or skipped input of a pipeline. Replaces the cause if the
/// transaction was torn, or was aborted though the offset is committed, or if the result is lost.
void explain_by_transaction(Incident& incident, const PartitionHistory& history,
                            const ledger::Ledger& ledger);

/// Returns whether the configuration promises a pipeline that each input takes effect exactly once,
/// and why. Source: T12; KIP-447, KIP-890, KAFKA-17754.
Guarantee guarantee_for_pipeline(const RunConfig& setup, const PipelineSetup& pipeline);

/// Returns the same for the inputs of one partition: nothing is promised after an allowed loss in
/// that partition, in the topic of the results, or in the topics of the coordinators.
Guarantee guarantee_of_pipeline(const Contract& contract, const PipelineSetup& pipeline,
                                std::string_view input);

}  // namespace assize::checkers
