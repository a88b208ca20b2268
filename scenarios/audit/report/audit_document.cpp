#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <set>

#include "reports/words/sentences.h"
#include "scenarios/audit/report/audit_report.h"
#include "scenarios/audit/report/audit_words.h"
#include "scenarios/audit/report/operation_report.h"

namespace assize::scenarios::audit {

namespace {

using reports::Document;
using reports::Tone;

/// The maximum number of input files in the summary. A longer list is shown in the details section.
constexpr std::size_t kSourcesShown = 4;

void add_audit_input(Document& document, const AuditResult& result, std::size_t max_sources) {
    std::vector<std::string> sources;
    for (const Source& source : result.deployment.sources)
        sources.push_back(fmt::format("{} ({})", source.path, wording::format_name(source.format)));
    std::vector<Document::Row> rows{{"Input", wording::listed(sources, max_sources)}};
    const std::string cluster = result.has_steps() ? wording::state_text(result.operation->before)
                                                   : wording::cluster_text(result.deployment);
    if (!cluster.empty()) rows.push_back({"Cluster", cluster});
    std::map<std::string, std::vector<std::string>> brokers;
    for (const Orchestration& each : result.deployment.orchestrations)
        brokers[wording::orchestration_text(each)].push_back(each.name);
    const char* name = "Brokers";
    for (const auto& [text, names] : brokers)
        rows.push_back({std::exchange(name, ""), wording::listed(names, 3) + ": " + text});
    name = "Topics";
    for (const bool is_internal : {false, true}) {
        for (const TopicGroup& group : result.groups) {
            if (group.is_internal != is_internal) continue;
            std::string names = wording::listed(group.names, 3);
            if (group.has_new_topics)
                names += names.empty() ? "default settings" : ", and default settings";
            rows.push_back({std::exchange(name, ""), names + ": " + group.description});
        }
    }
    document.table({}, rows);
}

void add_audit_notes(Document& document, const AuditResult& result) {
    const Deployment& deployment = result.deployment;
    std::vector<Document::Row> important, others;
    const auto add = [&](const char* name, const Note& note) {
        std::vector<std::string> place;
        if (!note.path.empty() && deployment.sources.size() > 1) place.push_back(note.path);
        if (note.line > 0) place.push_back(fmt::format("line {}", note.line));
        const std::string where = fmt::format(" ({})", fmt::join(place, ", "));
        (note.weight == Note::Weight::kNone ? others : important)
            .push_back({name, note.text + (place.empty() ? "" : where)});
    };
    for (const Note& note : deployment.assumed) add("Assumed", note);
    for (const Note& note : deployment.ignored) add("Ignored", note);
    document.heading("Assumptions that can change the answer");
    document.table({}, important);
    document.heading("Other assumptions and ignored settings", Document::Level::kDetail);
    document.table({}, others);
    if (deployment.sources.size() <= kSourcesShown) return;
    document.heading("The complete input", Document::Level::kDetail);
    add_audit_input(document, result, deployment.sources.size());
}

/// Adds the sections that follow the overall result.
class AuditSections {
public:
    AuditSections(Document& document, const AuditResult& result, const ExampleFiles& files)
        : document_(document), result_(result), files_(files) {}

    void add_operation() {
        if (!result_.operation) return;
        wording::add_exact_risks(document_, result_);
        if (!result_.has_steps()) return;
        const auto* svg = sim::lookup(files_.pictures, kOperationPicture);
        wording::add_operation(document_, result_, svg ? "data:image/svg+xml," + as_url(*svg) : "");
    }

    void add_table() {
        if (result_.has_steps() && result_.rows.empty()) return;
        Document::Row headings{"fault"};
        for (const Impact impact : kAllImpacts) {
            if (is_shown(impact))
                headings.emplace_back(std::string(wording::kImpactNames[impact].heading));
        }
        if (has_fixes()) headings.emplace_back("fix");
        std::vector<Document::Row> rows;
        std::vector<std::string> impossible;
        for (const Row& row : result_.rows) {
            if (row.not_applicable.empty()) {
                rows.push_back(cells_of(row));
            } else {
                impossible.push_back(row.fault);
            }
        }
        constexpr std::size_t kRowsOfThreeGroups = 9;
        if (result_.has_steps() && rows.size() > kRowsOfThreeGroups) {
            document_.heading("The runs of these groups", Document::Level::kDetail);
        } else {
            document_.footer();
        }
        document_.anchor("faults");
        document_.table(headings, rows);
        document_.paragraph(wording::table_legend(result_));
        if (impossible.empty()) return;
        document_.paragraph(
            fmt::format("Not applicable to this cluster: {}.", fmt::join(impossible, ", ")));
    }

    void add_fixes() {
        for (const wording::Advice& advice : advice_) add_advice(advice);
        if (const std::string title = shared_edits_title(advice_); !title.empty()) {
            document_.heading(title);
            document_.anchor("shared-edits");
            add_edits(shared_edits(result_, advice_));
        }
        const std::string together = all_fixes_sentence(result_, advice_);
        if (together.empty()) return;
        if (shared_edits_title(advice_).empty()) document_.footer();
        document_.paragraph(together + " Edit each file from the bottom up.");
    }

    void add_bugs() {
        document_.heading(
            std::ranges::count(result_.known_bugs, "", &KnownBug::caveat) == 0
                ? "Known Kafka bugs that the simulation triggered"
                : "Guarantees that were violated because of a bug in Kafka or in Assize");
        for (const KnownBug& bug : result_.known_bugs) {
            // An unexplained violation is always described, because the user should report it.
            if (bug.caveat.empty()) {
                describe(bug);
            } else {
                document_.paragraph(wording::bug_sentence(bug));
            }
        }
    }

    void add_details() {
        if (!all_fixes_sentence(result_, advice_).empty()) {
            document_.heading("The edits of all fixes together", Document::Level::kDetail);
            if (result_.all_fixes) document_.paragraph("Cost: " + result_.all_fixes->price);
            add_edits(all_edits(result_, advice_));
        }
        document_.heading("The known bugs and their workarounds", Document::Level::kDetail);
        for (const KnownBug& bug : result_.known_bugs) {
            if (!bug.caveat.empty()) describe(bug);
        }
        std::vector<Document::Row> faults;
        for (const Row& row : result_.rows) {
            faults.push_back({row.fault, row.not_applicable.empty() ? std::string(row.description)
                                                                    : wording::why_empty(row)});
        }
        document_.heading("The faults", Document::Level::kDetail);
        document_.table({}, faults);
        for (const wording::Advice& advice : advice_) {
            for (const wording::CellPosition place : advice.places) add_example(advice, place);
        }
    }

private:
    /// Percent-encodes the bytes that have a meaning in a URL.
    static std::string as_url(std::string_view text) {
        constexpr std::string_view kPlainInUrl = "/.,-_= ";
        std::string url;
        for (const char each : text) {
            const auto byte = static_cast<unsigned char>(each);
            const bool is_plain = std::isalnum(byte) || kPlainInUrl.find(each) != text.npos;
            url += is_plain ? std::string(1, each) : fmt::format("%{:02X}", byte);
        }
        return url;
    }

    static std::string id_of(wording::CellPosition place) {
        return fmt::format("{}-{}", place.row->fault, wording::kImpactNames[place.impact].option);
    }
    static std::string id_of(const wording::Advice& advice) {
        return advice.fix ? fmt::format("fix-{}", advice.number)
                          : "no-fix-" + id_of(advice.places.front());
    }
    static std::string title_of(const wording::Advice& advice) {
        return advice.fix ? fmt::format("Fix {}: {}", advice.number, advice.title) : advice.title;
    }

    bool has_fixes() const { return !advice_.empty() && !result_.has_steps(); }

    /// Most clusters have no transactions, and the table has little room.
    bool is_shown(Impact impact) const {
        const auto has_it = [&](const Row& row) { return row.cells[impact].runs > 0; };
        return impact != Impact::kTorn || std::ranges::any_of(result_.rows, has_it);
    }

    Document::Row cells_of(const Row& row) const {
        if (const std::string why = wording::why_empty(row); !why.empty()) return {row.fault, why};
        Document::Row cells{row.fault};
        std::set<std::string> fixes;
        for (const Impact impact : kAllImpacts) {
            if (!is_shown(impact)) continue;
            const wording::CellPosition place{&row, impact};
            Document::Cell& cell = cells.emplace_back(cell_text(place));
            if (place.is_unknown()) cell.tone = Tone::kUnsure;
            const wording::Advice* advice = advice_for(advice_, place);
            if (!advice) continue;
            cell.link = "#" + id_of(*advice);
            cell.tone = place.is_severe() ? Tone::kBad : Tone::kUnsure;
            fixes.insert(advice->fix ? std::to_string(advice->number) : "none");
        }
        if (has_fixes()) cells.emplace_back(fmt::format("{}", fmt::join(fixes, ",")));
        return cells;
    }

    void add_advice(const wording::Advice& advice) {
        document_.heading(title_of(advice));
        document_.anchor(id_of(advice));
        // The text names the worst impact first, so the example shows that impact.
        const Cell& example =
            std::ranges::min(advice.places, {}, &wording::CellPosition::impact).cell();
        if (advice.fix) {
            document_.paragraph(
                fmt::format("This prevents {}. {}", impacts_text(advice), evidence_of(advice)));
            if (!advice.fix->price.empty()) document_.paragraph("Cost: " + advice.fix->price);
            if (!advice.shares_lines) add_edits(advice.fix->edits);
        } else {
            const std::string cause =
                example.cause.empty() || example.concern == Concern::kWithoutOperation
                    ? ""
                    : " In one run, " + example.cause + ".";
            document_.paragraph(fmt::format("This concerns {}.{}", impacts_text(advice), cause));
        }
        if ((&advice == &advice_.front() || result_.has_steps()) &&
            example.concern != Concern::kRedelivery && !example.plan.empty())
            document_.code("See the problem", wording::replay_command(example.plan));
        Document::Row links;
        if (advice.shares_lines) links.emplace_back("The edits for this fix", "#shared-edits");
        for (const wording::CellPosition place : advice.places)
            links.emplace_back("Example: " + impact_kind_sentence(result_, place),
                               "#" + id_of(place));
        document_.links(links);
    }

    /// Shows every edit, because applying only some edits could give a cluster that was never
    /// tested.
    void add_edits(const std::vector<Edit>& edits) {
        for (const auto& [instruction, text] : wording::edit_texts(edits)) {
            // A manual edit is either a sentence or a command. A command starts with a lowercase
            // letter.
            if (instruction.empty() && std::isupper(static_cast<unsigned char>(text[0])) &&
                text.find('\n') == text.npos) {
                document_.paragraph(text + ".");
            } else {
                document_.paragraph(instruction);
                document_.code("", text);
            }
        }
    }

    void describe(const KnownBug& bug) {
        document_.paragraph(fmt::format("{} {}.", wording::bug_sentence(bug), bug.summary));
        if (!bug.workaround.empty()) document_.paragraph("Workaround: " + bug.workaround);
        if (!bug.plan.empty()) document_.code("Replay", wording::replay_command(bug.plan));
    }

    void add_example(const wording::Advice& advice, wording::CellPosition place) {
        const Cell& cell = place.cell();
        document_.heading("Example: " + impact_kind_sentence(result_, place),
                          Document::Level::kDetail);
        document_.anchor(id_of(place));
        document_.paragraph(
            fmt::format("This happened in {} of {} of {}.{}", cell.runs,
                        reports::count_of(place.row->runs, "run"), place.row->fault,
                        cell.cause.empty() ? "" : " In this example, " + cell.cause + "."));
        // Embed the picture in an <img>, where its ids cannot clash with the page and no script can
        // run.
        if (const auto svg = files_.pictures.find(cell.timeline); svg != files_.pictures.end())
            document_.pictures({{"", "data:image/svg+xml," + as_url(svg->second)}});
        Document::Row links{{title_of(advice), "#" + id_of(advice)}};
        if (!cell.report.empty()) {
            const auto path = std::filesystem::path(cell.report).lexically_relative(files_.folder);
            links.emplace_back("The full report of this run", as_url(path.string()));
        }
        document_.links(links);
        if (!cell.plan.empty()) document_.code("Replay", wording::replay_command(cell.plan));
    }

    Document& document_;
    const AuditResult& result_;
    const ExampleFiles& files_;
    const std::vector<wording::Advice> advice_ = wording::advice_of(result_);
};

}  // namespace

Document audit_document(const AuditResult& result, const ExampleFiles& files) {
    const wording::Conclusion conclusion = wording::conclusion_of(result);
    Document document(conclusion.tone, conclusion.label, conclusion.sentence);
    document.paragraph(conclusion.detail);
    document.paragraph(conclusion.survived);
    if (result.broken_run)
        document.code("Please report this run", wording::replay_command(result.broken_run->plan));
    document.footer();
    document.anchor("input");
    add_audit_input(document, result, kSourcesShown);
    AuditSections sections(document, result, files);
    sections.add_operation();
    sections.add_table();
    sections.add_fixes();
    sections.add_bugs();
    add_audit_notes(document, result);
    sections.add_details();
    document.footer();
    if (!result.reproduce.empty()) document.code("Reproduce", result.reproduce);
    return document;
}

Document input_document(const AuditResult& result, std::string sentence) {
    Document document(Tone::kGood, "", std::move(sentence));
    document.footer();
    add_audit_input(document, result, kSourcesShown);
    add_audit_notes(document, result);
    return document;
}

}  // namespace assize::scenarios::audit
