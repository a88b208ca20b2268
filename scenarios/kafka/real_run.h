#pragma once

#include "scenarios/kafka/nodes/distribution.h"
#include "scenarios/plan/format/file_error.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"

namespace assize::scenarios::real {

/// Runs a plan like scenarios::run(), but with the real nodes that Plan::on names and the real
/// clients that Plan::clients names (see docs/internals/decisions.md#real-kafka). Their settings
/// and logs stay in RunOptions::nodes_folder. All processes are stopped before the function
/// returns.
///
/// The result has an error if Kafka or Java is missing, if real processes do not support the plan
/// (see rejections.h), or if the machine does not allow virtual time although it was asked for. If
/// a process does not start, the error has the end of its log. Requires: No other simulation exists
/// in this thread.
RunResult run_on_kafka(const Plan& plan, RunOptions options);

/// Returns an error for each stall whose place is in none of the plan's releases.
/// Fails: A release is missing, or with_jars() fails.
sim::Result<std::vector<FileError>, std::string> unknown_places(const Plan& plan,
                                                                std::string_view path,
                                                                const Progress& progress = {});

/// Sets KafkaPlan::jvms and KafkaPlan::jars, unless the plan has chosen, and prepares such JVMs.
/// Returns a note if they must start cold instead, and an empty string otherwise.
/// Fails: with_jars() fails, or the plan asks for warm JVMs and warm_jvm() fails.
/// Requires: Virtual time is available, and no simulation exists in this thread.
sim::Result<std::string, std::string> choose_jvms(Plan& plan, const Progress& progress = {});

}  // namespace assize::scenarios::real
