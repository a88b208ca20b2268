#pragma once

#include <optional>
#include <string>

#include "scenarios/format/file_error.h"
#include "scenarios/tools/audit/deployment.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

/// Returns the nodes and topics of a running cluster, with the settings that are not defaults. Its
/// only source has the format kLiveCluster; files of clients can be read into it afterwards.
///
/// `command_config` is the path of a properties file with the keys of librdkafka or of Java for TLS
/// and SASL. After the login, only Metadata without auto-creation and DescribeConfigs are sent.
/// All threads of librdkafka have ended on success, so the caller may fork.
/// Requires: no InterruptGuard exists, so that Ctrl-C ends the program while it waits.
/// Fails: within ten seconds, if the cluster is unreachable, refuses the login, or denies a
/// request. The path of the error is the option or the file.
sim::Result<Deployment, FileError> read_cluster(const std::string& bootstrap_servers,
                                                const std::optional<std::string>& command_config);

}  // namespace assize::scenarios::audit
