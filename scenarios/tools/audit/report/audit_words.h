#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reports/document/document.h"
#include "scenarios/tools/audit/audit_result.h"

/// The sentences that all reports of an audit share. Results point into the AuditResult.
namespace assize::scenarios::audit::wording {

struct HarmNames {
    std::string_view option;   // For --fail-on.
    std::string_view heading;  // Of its column.
    std::string_view verb;     // Between a Row::subject and topics.
    std::string_view noun;
};

inline constexpr ByHarm<HarmNames> kHarmNames{{{
    {"lost", "lost", "loses acknowledged records", "lost records"},
    {"not-recovered", "not recovered", "leaves a cluster that does not recover",
     "a failure to recover"},
    {"duplicated", "duplicated", "duplicates records", "duplicates"},
    {"reordered", "reordered", "reorders records", "reordering"},
    {"skipped", "skipped", "makes consumers skip records", "skipped records"},
    {"write-outage", "write outage", "stops the producers", "write outages"},
    {"read-outage", "read outage", "stops the consumers", "read outages"},
}}};

/// A cell of the table.
struct Place {
    const Row* row;
    Harm harm;

    const Cell& cell() const { return row->cells[harm]; }
    /// True if no run showed the harm, but some runs could have had it unseen.
    bool is_unknown() const {
        return cell().runs == 0 && row->unchecked > 0 && is_harm_to_records(harm);
    }
    bool is_outage() const { return harm >= Harm::kWriteOutage; }
};

/// Equal edits at several lines of a file.
struct EditText {
    std::string instruction;  // "In a.yml, replace lines 16 and 33 with:", or empty.
    std::string text;
};

/// The cells whose impact one fix prevents, or that have no fix for the same reason.
struct Advice {
    int number;                      // Of the fix, from 1. It is 0 if there is no fix.
    std::string title;               // "Set min.insync.replicas=2 (now 1)", "No setting helps"
    const Fix* fix = nullptr;        // The fix for the first cell, or null.
    std::vector<Place> places = {};  // The most urgent first. Never empty.
    /// True if the edits of the fix and of another fix would undo or repeat each other.
    bool shares_lines = false;
};

struct Answer {
    reports::Tone tone;
    std::string sentence;  // "One lost disk loses acknowledged records of 14 topics"
    std::string detail;    // Sentences on the other rows.
};

std::string_view format_name(Format format);

/// Returns "a, b and c", or "a, b and 7 more" for more than `most` texts.
std::string listed(std::vector<std::string> texts, std::size_t most);
/// Returns "Kafka 4.0, 3 brokers, 3 controllers".
std::string cluster_text(const Deployment& deployment);

Answer answer_of(const AuditResult& result);
/// Returns "One crash duplicates records of 2 topics". Requires: the cell is harmed.
std::string harm_sentence(const AuditResult& result, Place place);
/// Returns "3/20", the length of an outage, or "?" if the cell is unknown.
std::string cell_text(Place place);
/// Returns the reason why a row has no numbers. Empty if it has.
std::string why_empty(const Row& row);
/// Returns the sentences below the table.
std::string table_legend(const AuditResult& result);

/// Returns all harmed cells by their advice, in the order of urgency_of().
std::vector<Advice> advice_of(const AuditResult& result);
/// Returns the advice that has a cell, or null.
const Advice* advice_for(const std::vector<Advice>& advice, Place place);
/// Returns "lost records (power-loss, disk-loss) and duplicates (crash)".
std::string impacts_text(const Advice& advice);
/// Returns a sentence on the runs that tested the fix. Requires: the advice has a fix.
std::string evidence_of(const Advice& advice);
/// Returns whether the fixes were tried together. Empty if there are fewer than two.
std::string all_fixes_sentence(const AuditResult& result, const std::vector<Advice>& advice);
std::vector<EditText> edit_texts(const std::vector<Edit>& edits);
/// Returns the edits that apply several fixes at once: all, or those with Advice::shares_lines.
std::vector<Edit> all_edits(const AuditResult& result, const std::vector<Advice>& advice);
std::vector<Edit> shared_edits(const AuditResult& result, std::vector<Advice> advice);
/// Returns the sentence above shared_edits(). Empty if there are none.
std::string shared_edits_title(const std::vector<Advice>& advice);
/// Returns "stale-min-isr occurred in 2 runs of crash.".
std::string bug_sentence(const KnownBug& bug);
/// Returns the shell command that replays a plan.
std::string replay_command(const std::string& plan);

}  // namespace assize::scenarios::audit::wording
