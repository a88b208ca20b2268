#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "reports/html/markup.h"
#include "reports/html/page.h"
#include "scenarios/audit/report/audit_report.h"
#include "scenarios/audit/report/audit_words.h"

namespace assize::scenarios::audit {

namespace {

/// The body of audit.html.
class AuditPage : reports::Markup {
public:
    AuditPage(const AuditResult& result, const std::map<std::string, std::string>& timelines,
              const std::string& folder)
        : result_(result), timelines_(timelines), folder_(folder) {}

    std::string body() {
        write_answer();
        write_table();
        write_fixes();
        write_bugs();
        write_understood();
        put("<section id=\"examples\"><h2>Faults and examples</h2>");
        for (const Row& row : result_.rows) write_examples(row);
        put("</section>\n<section><h2>Reproduce</h2>");
        write_command(result_.reproduce);
        put("</section></main>\n");
        return html();
    }

private:
    /// Percent-encodes the bytes that have a meaning in a URL or an attribute.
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

    static std::string id_of(wording::Place place) {
        return fmt::format("{}-{}", place.row->fault, wording::kHarmNames[place.harm].option);
    }
    static std::string id_of(const wording::Advice& advice) {
        return advice.fix ? "fix-" + advice.mark : "no-fix-" + id_of(advice.places.front());
    }

    void write_answer() {
        const wording::Answer answer = wording::answer_of(result_);
        const auto& sources = result_.deployment.sources;
        put(R"(<header><div class="bar"><span class="badge {}">AUDIT</span>)"
            R"(<span class="what">{}{}</span><nav><a href="#answer">Answer</a>)",
            answer.tone == reports::Tone::kGood  ? "good"
            : answer.tone == reports::Tone::kBad ? "bad"
                                                 : "unsure",
            sources.empty() ? "" : sources.front().path, sources.size() > 1 ? " and others" : "");
        if (!advice_.empty()) put(R"(<a href="#fixes">What to change</a>)");
        put(R"(<a href="#read">What was read</a><a href="#examples">Examples</a>)"
            R"(<button id="theme" type="button" title="Light or dark">◐</button></nav></div>)"
            R"(</header><main><section id="answer"><h1>{}</h1><p class="detail">{}</p>)",
            answer.sentence, answer.detail);
    }

    void write_table() {
        put(R"(<div class="scroll"><table id="faults"><thead><tr><th scope="col">fault</th>)");
        for (const auto& names : wording::kHarmNames) {
            put(R"(<th scope="col">{}</th>)", names.heading);
        }
        put("</tr></thead><tbody>\n");
        for (const Row& row : result_.rows) {
            const std::string why = wording::why_empty(row);
            put(R"(<tr class="{}"><th scope="row" title="{}">{}</th>)", why.empty() ? "" : "off",
                row.description, row.fault);
            if (!why.empty()) put(R"(<td colspan="{}">{}</td>)", std::to_string(kHarms), why);
            for (std::size_t harm = 0; why.empty() && harm < kHarms; ++harm) {
                const wording::Place place{&row, harm};
                if (const wording::Advice* advice = advice_for(advice_, place)) {
                    put(R"(<td class="harm"><a href="#{}" title="{}">{}</a> )"
                        R"(<a href="#{}" title="{}">{}</a></td>)",
                        id_of(place), harm_sentence(result_, place), cell_text(place),
                        id_of(*advice), advice->title,
                        advice->fix ? "fix " + advice->mark : "no fix");
                } else {
                    put("<td>{}</td>", cell_text(place));
                }
            }
            put("</tr>\n");
        }
        put("</tbody></table></div><p class=\"keys quiet\">{}</p></section>\n",
            wording::table_legend(result_));
    }

    void write_fixes() {
        if (advice_.empty()) return;
        put("<section id=\"fixes\"><h2>What to change</h2>");
        for (const wording::Advice& advice : advice_) write_advice(advice);
        if (const std::string title = shared_edits_title(advice_); !title.empty()) {
            put(R"(<article id="shared-edit"><h3>{}</h3><dl class="facts">)", title);
            write_edits(shared_edits(result_, advice_));
            put("</dl></article>");
        }
        if (const std::string together = all_fixes_sentence(result_, advice_); !together.empty()) {
            put(R"(<article id="all-fixes"><h3>{}</h3><dl class="facts">)", together);
            write_edits(all_edits(result_, advice_));
            if (result_.all_fixes) write_entry("price", {result_.all_fixes->price});
            put("</dl></article>");
        }
        put("</section>\n");
    }

    void write_edits(const std::vector<Edit>& edits) {
        put("<dt>edit</dt>");
        for (const wording::EditText& edit : wording::edit_texts(edits)) {
            put("<dd>{}", edit.instruction);
            write_command(edit.text);
            put("</dd>");
        }
    }

    void write_advice(const wording::Advice& advice) {
        put(R"(<article id="{}"><h3>{}{}</h3><dl class="facts">)", id_of(advice),
            advice.fix ? "Fix " + advice.mark + ": " : "", advice.title);
        write_entry(advice.fix ? "clears" : "harm", cells_by_harm(advice));
        if (advice.fix) {
            write_entry("tested", {evidence_of(advice)});
            if (advice.shares_lines)
                put(R"(<dt>edit</dt><dd><a href="#shared-edit">below</a></dd>)");
            if (!advice.shares_lines) write_edits(advice.fix->edits);
            write_entry("price", {advice.fix->price});
        }
        const wording::Place example = advice.places.front();
        put("<dt>example</dt><dd><a href=\"#{}\">{}</a></dd></dl></article>\n", id_of(example),
            harm_sentence(result_, example));
    }

    void write_bugs() {
        if (result_.known_bugs.empty()) return;
        put("<section id=\"bugs\"><h2>{}</h2>", wording::bugs_title(result_));
        for (const KnownBug& bug : result_.known_bugs) {
            put(R"(<article>{}<dl class="facts">)", wording::bug_sentence(bug));
            write_entry("workaround", {bug.workaround});
            put("</dl>");
            if (!bug.plan.empty()) write_command(wording::replay_command(bug.plan));
            put("</article>");
        }
        put("</section>\n");
    }

    void write_understood() {
        const Deployment& deployment = result_.deployment;
        put(R"(<section id="read"><h2>What was read</h2><dl class="facts">)");
        for (const auto& entry : wording::understood(result_)) write_entry(entry.name, entry.texts);
        write_entry("assumed", wording::note_texts(deployment.assumed, deployment));
        write_entry("ignored", wording::note_texts(deployment.ignored, deployment));
        put("</dl></section>\n");
    }

    void write_examples(const Row& row) {
        if (!row.not_applicable.empty()) return;
        put(R"(<h3>{} <code class="quiet">{}</code></h3><div class="quiet">{}</div>)", row.subject,
            row.fault, row.description);
        for (std::size_t harm = 0; harm < kHarms; ++harm) {
            if (row.cells[harm].runs > 0) write_example({&row, harm});
        }
    }

    void write_example(wording::Place place) {
        const Cell& cell = place.cell();
        const std::string sentence = harm_sentence(result_, place);
        put(R"(<details><summary id="{}">{}</summary><dl class="facts">)", id_of(place), sentence);
        write_entry("runs", {fmt::format("{} of {}", cell.runs, place.row->runs)});
        write_entry("cause", {cell.cause});
        const wording::Advice& advice = *advice_for(advice_, place);
        put(R"(<dt>fix</dt><dd><a href="#{}">{}</a></dd>)", id_of(advice), advice.title);
        if (cell.fix) write_entry("price", {cell.fix->price});
        if (!cell.report.empty()) {
            const std::string path = std::filesystem::path(cell.report).lexically_relative(folder_);
            put(R"(<dt>all events</dt><dd><a href="{}">{}</a></dd>)", as_url(path), path);
        }
        put("</dl>");
        if (!cell.plan.empty()) write_command(wording::replay_command(cell.plan));
        // A timeline in an image has ids of its own and runs no script.
        if (const auto svg = timelines_.find(cell.timeline); svg != timelines_.end()) {
            put(R"(<div class="scroll"><img alt="Timeline: {}" src="data:image/svg+xml,{}"></div>)",
                sentence, as_url(svg->second));
        }
        put("</details>\n");
    }

    const AuditResult& result_;
    const std::map<std::string, std::string>& timelines_;
    const std::string& folder_;
    const std::vector<wording::Advice> advice_ = wording::advice_of(result_);
};

}  // namespace

std::string audit_html(const AuditResult& result,
                       const std::map<std::string, std::string>& timelines,
                       const std::string& folder) {
    return fmt::format("{}{}{}", fmt::join(reports::audit_before_data(), ""),
                       AuditPage(result, timelines, folder).body(),
                       fmt::join(reports::audit_after_data(), ""));
}

}  // namespace assize::scenarios::audit
