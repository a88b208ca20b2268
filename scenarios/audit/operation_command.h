#pragma once

#include <string>
#include <vector>

#include "scenarios/audit/audit_command.h"
#include "scenarios/audit/search/run_audit.h"

// The parts of `assize audit` that concern the state of the cluster and an operation.

namespace assize::scenarios::audit {

sim::Result<void, std::string> check_operation_options(const AuditSettings& settings);

/// Builds the cluster to simulate. For an operation, also adapts the notes of `deployment` to it.
sim::Result<SmallCluster, std::vector<FileError>> cluster_to_audit(Deployment& deployment,
                                                                   const AuditSettings& settings);

/// Prints the exact answer before the runs of an operation start. `page` is the report's path.
void print_exact_answer(const AuditResult& before, const std::string& page);

/// Writes a better reassignment, and audits it. Does nothing if no move can be improved.
/// Fails: A file cannot be written.
sim::Result<void, std::string> add_correction(AuditResult& result, Deployment deployment,
                                              SmallCluster cluster, AuditOptions options);

}  // namespace assize::scenarios::audit
