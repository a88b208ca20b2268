#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "scenarios/audit/operation/operation.h"
#include "scenarios/search/hunt/hunt_settings.h"

namespace assize::scenarios {

/// The options of `assize audit` as the user wrote them. An empty string selects the default.
struct AuditSettings : HuntSettings {
    std::string bootstrap_server;
    std::string command_config;
    std::optional<std::int32_t> brokers;
    std::string fail_on;
    std::string emit_scenario;
    std::string racks;
    audit::OperationOptions operation;
};

/// Reads the configuration, audits it, and writes and prints the reports.
ExitCode run_audit_command(const AuditSettings& settings, const CommonOptions& common);

}  // namespace assize::scenarios
