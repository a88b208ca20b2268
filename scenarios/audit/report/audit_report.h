#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "reports/document/document.h"
#include "scenarios/audit/audit_result.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

// Functions that format the result of an audit for people and for programs. They make no decisions
// and read no files.

/// Parses a list of impacts such as "lost,duplicated,write-outage". "any" means all impacts.
/// Fails: a name is unknown. The error message gives this name and lists the valid names.
sim::Result<std::set<Impact>, std::string> parse_impacts(std::string_view names);

inline constexpr const char* kOperationPicture = "operation.svg";

/// The files of the example runs. Only audit.html shows them.
struct ExampleFiles {
    /// SVG documents, by Cell::timeline or kOperationPicture.
    std::map<std::string, std::string> pictures = {};
    /// The audit's folder, as it appears in the cells' paths. Links are relative to this folder.
    std::string folder = {};
};

/// Returns the report: the overall result, the input, the table, the fixes, the bugs and the
/// assumptions. The main sections contain every note that can change the result, and all edits. The
/// edits can be applied together. The last section has the command that repeats the audit.
reports::Document audit_document(const AuditResult& result, const ExampleFiles& files = {});
/// Returns a report that has only a result line, the input and the assumptions. It needs no runs.
reports::Document input_document(const AuditResult& result, std::string sentence);

/// Returns audit.json. `git` is the revision of the program.
std::string audit_json(const AuditResult& result, const std::string& git);
/// Returns a JUnit file with one test case for each row. A test case is a failure if an impact of
/// the row fails the audit, and an error if its records could not be checked. An incomplete audit,
/// an undecided audit and a broken run each add one error, and a denied bug adds a failure.
std::string audit_junit(const AuditResult& result, const std::string& git);

}  // namespace assize::scenarios::audit
