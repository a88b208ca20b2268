#pragma once

// This file implements the option --on, which runs a plan on real Kafka. The reduced program
// `assize-run` does not link run_on_kafka.cpp (see docs/internals/building.md#assize-run).

#include <string>

#include "scenarios/kafka/nodes/distribution.h"
#include "scenarios/launch/run_command.h"
#include "sim/native/supervisor/event_loop.h"

namespace assize::scenarios {

/// Finds Java and the Kafka distribution that `on` names, which is the value of --on or, with
/// `is_for_clients`, of --clients. If `on` names a folder, makes it absolute. Prints a message
/// before it downloads anything. Fails: the code is kUsage if `on` is invalid, and kUnavailable if
/// Java, Maven or the jars are missing.
sim::Result<real::Distribution, LoadError> find_kafka(std::string& on, const Plan& plan,
                                                      const CommonOptions& common,
                                                      bool is_for_clients = false);

/// Returns the clock for runs on real Kafka.
/// Fails: `real_time` is false, and the machine does not allow virtual time.
sim::Result<supervisor::Clock, LoadError> choose_clock(bool real_time);

/// Calls real::choose_jvms(), and prints its progress and its note.
sim::Result<void, LoadError> prepare_jvms(Plan& plan, const CommonOptions& common);

/// Fails: A stall names a place that no release of the plan has.
sim::Result<void, LoadError> check_places(const Plan& plan, const std::string& path,
                                          const CommonOptions& common);

/// See PrepareRealRun.
sim::Result<void, LoadError> prepare_real_run(Plan& plan, bool& real_time, const std::string& path,
                                              const CommonOptions& common);

}  // namespace assize::scenarios
