#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "reports/document/document.h"
#include "scenarios/tools/audit/audit_result.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

// The result of an audit, for people and for programs. These functions decide nothing and read no
// file.

/// Returns the harms of a list such as "lost,duplicated,write-outage"; "any" stands for all.
/// Fails: a sentence with the unknown name and the known ones.
sim::Result<std::set<Harm>, std::string> parse_harms(std::string_view names);
/// Returns true if a run of `row` had one of `harms`.
bool has_harm(const Row& row, const std::set<Harm>& harms);
/// Returns true if a run of `row` could have had one of `harms` in records that were not checked.
bool may_have_harm(const Row& row, const std::set<Harm>& harms);

/// The files of the examples, which only audit.html shows.
struct ExampleFiles {
    std::map<std::string, std::string> pictures = {};  // SVG documents, by Cell::timeline.
    std::string folder = {};  // The audit's folder, as in the cells' paths. Links start there.
};

/// Returns the answer, the input, the table, the fixes, the bugs, and the assumptions. The main
/// sections have all edits, which can be applied together, and each note that can change the
/// answer. The last section has the command that repeats the audit.
reports::Document audit_document(const AuditResult& result, const ExampleFiles& files = {});
/// Returns only the input and the assumptions, below a result line. Needs no runs.
reports::Document input_document(const AuditResult& result, std::string sentence);

/// Returns audit.json. `git` is the revision of the program.
std::string audit_json(const AuditResult& result, const std::string& git);
/// Returns a JUnit file with a test case for each row, which fails if it has one of `fail_on`,
/// and is an error if that is not known. An audit that has not completed has one more error.
std::string audit_junit(const AuditResult& result, const std::set<Harm>& fail_on,
                        const std::string& git);

}  // namespace assize::scenarios::audit
