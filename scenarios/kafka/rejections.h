#pragma once

// Finds the parts of a plan that cannot be applied to real nodes.

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/format/file_error.h"
#include "scenarios/plan/plan.h"
#include "sim/native/supervisor/event_loop.h"

namespace assize::scenarios::real {

/// Returns an error for each setting, fault and trigger that cannot be applied to real nodes, such
/// as "fault 2 (delay) cannot be given to a real Kafka: ...". `path` is the plan's file. Only
/// errors about faults have a line number. The list is empty if the plan can run.
std::vector<FileError> rejections_of(const Plan& plan, std::string_view path,
                                     supervisor::Clock clock);

/// Like rejections_of(), but for the real nodes and the real clients that the plan itself names.
std::vector<FileError> rejections_of_real_parts(const Plan& plan, std::string_view path,
                                                supervisor::Clock clock);

/// Like rejections_of_real_parts(), but ignores the triggers of the faults, because a trigger can
/// be replaced.
std::vector<FileError> lasting_rejections(Plan plan, std::string_view path,
                                          supervisor::Clock clock);

/// Returns true if the plan's simulated clients cannot use transaction.version 2 with real nodes of
/// the release `nodes`, although the release has it.
bool needs_old_transactions(const Plan& plan, const std::string& nodes);

/// Returns the reason why these releases of the nodes and the clients cannot run the plan, or an
/// empty string if they can. A release is a text such as "3.9.2", or is empty for simulated parts.
std::string rejection_of_releases(const Plan& plan, const std::string& nodes,
                                  const std::string& clients);

/// Returns a note for each setting that real nodes ignore, because it configures the model's
/// scheduling or hardware.
std::vector<std::string> notes_on_ignored_settings(const Plan& plan, supervisor::Clock clock);

/// Returns true if the target can never select a node. Clients are simulated even when the nodes
/// are real.
bool selects_only_clients(const Target& target);

/// Returns true if a run on real nodes can emit the events that the pattern waits for. Such a run
/// emits fewer kinds of events than the model.
bool is_visible(const EventPattern& pattern);

}  // namespace assize::scenarios::real
