#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "reports/document/document.h"
#include "scenarios/audit/audit_result.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

// The result of an audit, for people and for programs. These functions decide nothing and read no
// file. Text ends with a line feed and has at most 100 columns, except for commands and edits,
// which are never broken.

/// Returns the harms of a list such as "lost,duplicated,write-outage"; "any" stands for all.
/// Fails: a sentence with the unknown name and the known ones.
sim::Result<std::set<Harm>, std::string> parse_harms(std::string_view names);
/// Returns true if a run of `row` had one of `harms`.
bool has_harm(const Row& row, const std::set<Harm>& harms);
/// Returns true if a run of `row` could have had one of `harms` in records that were not checked.
bool may_have_harm(const Row& row, const std::set<Harm>& harms);

/// Returns the sources, the cluster in them, and the weightiest of what was assumed and ignored.
/// No group of topics is left out, and no note that can affect loss.
/// Needs only `deployment` and `groups`, so it can be printed before the first run.
std::string understood_text(const AuditResult& result, reports::Color color);
/// Like understood_text(), but leaves nothing out.
std::string all_understood_text(const AuditResult& result, reports::Color color);
/// Returns the answer in one sentence, and the table. Needs no fixes or examples.
std::string table_text(const AuditResult& result, reports::Color color);
/// Returns each distinct fix with the cells that it clears, its edits, its price and an example;
/// the harm without a fix; the known bugs; and the command that repeats the audit. All edits in the
/// text can be applied together.
std::string details_text(const AuditResult& result, reports::Color color);

/// Returns audit.json. `git` is the revision of the program.
std::string audit_json(const AuditResult& result, const std::string& git);
/// Returns a JUnit file with a test case for each row, which fails if it has one of `fail_on`,
/// and is an error if that is not known. An audit that has not completed has one more error.
std::string audit_junit(const AuditResult& result, const std::set<Harm>& fail_on,
                        const std::string& git);
/// Returns audit.html, which needs no other file. `timelines` has the SVG documents by their
/// Cell::timeline. Links are relative to `folder`, the audit's folder as the cells' paths have it.
std::string audit_html(const AuditResult& result,
                       const std::map<std::string, std::string>& timelines,
                       const std::string& folder);

}  // namespace assize::scenarios::audit
