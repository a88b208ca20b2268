#pragma once

#include <optional>
#include <string>

#include "scenarios/audit/deployment.h"
#include "scenarios/plan/format/file_error.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

/// Whether the requests of read_details() are sent too. Only an operation needs them.
enum class LiveDetails : bool { kSkipped, kRead };

/// Returns the nodes and topics of a running cluster, with their non-default settings. The result
/// has one source, whose format is kLiveCluster. Client files can be added afterwards.
///
/// `command_config` is the path of a properties file with TLS and SASL settings for librdkafka or
/// Java. `given` has the racks of --racks. After authentication, the function sends only requests
/// that describe the cluster, and creates no topic. On success, all threads have ended, so the
/// caller may fork. If the brokers hide their settings, the result has the topics and a note that
/// doubts the cluster. Requires: no InterruptGuard exists, so that Ctrl-C ends the program while it
/// waits. Fails: the cluster is unreachable, rejects the authentication, or does not describe its
/// topics. The function fails within ten seconds. The error's path names the option or the file.
sim::Result<Deployment, FileError> read_cluster(const std::string& bootstrap_servers,
                                                const std::optional<std::string>& command_config,
                                                ReportedState given, LiveDetails details);

}  // namespace assize::scenarios::audit
