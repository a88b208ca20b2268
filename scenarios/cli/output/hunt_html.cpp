#include "scenarios/cli/output/hunt_html.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "reports/html/markup.h"
#include "reports/html/page.h"
#include "reports/story/caveat_text.h"
#include "reports/trace/timeline.h"
#include "scenarios/cli/build_info.h"
#include "scenarios/cli/options/seed.h"
#include "scenarios/cli/output/hunt_words.h"

namespace assize::scenarios {

namespace {

class HuntHtml : reports::Markup {
public:
    explicit HuntHtml(const HuntResult& result) : result_(result) {}

    std::string body(const std::string& trouble) {
        write_verdict(trouble);
        write_growth();
        write_failures();
        write_caveats();
        write_undecided();
        write_probes();
        put("<section><h2>Reproduce</h2>");
        for (const std::string& each : commands_of(result_.parts)) write_command(each);
        put("</section></main>\n");
        return html();
    }

private:
    std::string sentence(const std::string& trouble) const {
        const std::string runs = hunt_words::many(result_.runs + result_.replayed, "run");
        if (result_.kinds.empty()) {
            return fmt::format("No failure in {}{}", runs,
                               trouble.empty() ? "" : ", but the hunt is incomplete");
        }
        const auto open = std::ranges::count_if(
            result_.kinds, [](const FailureKind& kind) { return !kind.open_plan.empty(); });
        return fmt::format("{} of failure in {}{}",
                           hunt_words::many(std::ssize(result_.kinds), "kind"), runs,
                           open > 0 ? fmt::format(", {} known and open", open) : "");
    }

    void write_lines(const std::vector<hunt_words::Line>& lines) {
        for (const hunt_words::Line& line : lines) write_entry(line.head, {line.text});
    }

    void write_verdict(const std::string& trouble) {
        put(R"(<header><div class="bar"><span class="badge {}">HUNT</span>)"
            R"(<span class="what">{}</span><nav>)"
            R"(<button id="theme" type="button" title="Light or dark">◐</button></nav></div>)"
            R"(</header><main><section id="verdict"><h1>{}</h1>)",
            !result_.kinds.empty() ? "bad"
            : trouble.empty()      ? "good"
                                   : "unsure",
            version_line(), sentence(trouble));
        if (!trouble.empty()) put(R"(<p class="detail">{}</p>)", trouble);
        put(R"(<dl class="facts">)");
        write_lines({hunt_words::runs_line(result_)});
        write_lines(hunt_words::loss_lines(result_));
        write_lines(hunt_words::coverage_lines(result_));
        write_entry("errors", result_.errors);
        put("</dl></section>\n");
    }

    void write_growth() {
        std::vector<std::string> points;
        for (const GrowthPoint& each : result_.growth) {
            points.push_back(fmt::format("[{},{}]", each.runs, each.features));
        }
        std::vector<std::int64_t> failures;
        for (const FailureKind& kind : result_.kinds) {
            // The curve of a merge is that of one part, which need not have found the kind.
            if (result_.parts.size() == 1 && !kind.was_known) failures.push_back(kind.first_run);
        }
        put(R"(<script id="growth-data" type="application/json">)"
            R"({{"points":[{}],"failures":[{}]}}</script>)",
            fmt::to_string(fmt::join(points, ",")), fmt::to_string(fmt::join(failures, ",")));
        if (points.empty()) return;
        put(R"(<section id="growth"><h2>Growth</h2><div class="quiet">By the number of runs. )"
            R"(While the features grow, a longer hunt tests more.{}</div>)"
            R"(<div id="plots"></div></section>)",
            failures.empty() ? "" : " A vertical line is a new kind of failure.");
    }

    void write_failures() {
        if (result_.kinds.empty()) return;
        put(R"(<section id="failures"><h2>Failures</h2>)");
        for (const FailureKind& kind : result_.kinds) {
            put(R"(<article><h3><span class="status violated">{}</span>{}</h3>)"
                R"({}<dl class="facts">)",
                hunt_words::label_of(kind), hunt_words::title_of(kind), kind.failure.summary);
            write_lines(hunt_words::lines_of(kind));
            if (!kind.fault_lines.empty()) put("<dt>faults</dt>");
            for (const std::string& each : kind.fault_lines) put("<dd><code>{}</code></dd>", each);
            put("</dl>");
            write_command(kind.reproduce);
            if (!kind.replay.empty()) write_command(kind.replay);
            put("</article>\n");
        }
        put("</section>\n");
    }

    void begin_table(std::string_view id, std::string_view title, std::string_view column) {
        put(R"(<section id="{}"><h2>{}</h2><table><thead><tr><th class="number">runs</th>)"
            R"(<th>{}</th></tr></thead><tbody>)",
            id, title, column);
    }

    /// Ends a row with a run that shows it.
    void end_row(std::uint64_t seed) {
        put(R"(<div class="quiet">first with seed {}</div>)", seed_text(seed));
        put("</td></tr>\n");
    }

    void write_caveats() {
        const auto met = hunt_words::caveats_met(result_);
        if (met.empty()) return;
        begin_table("caveats", "Violations with a known cause", "caveat");
        for (const checkers::CaveatInfo* each : met) {
            const std::string id(each->id);
            put(R"(<tr><td class="number">{}</td><td><b>{}</b><div>{}</div>)"
                R"(<div class="quiet">reference: {}</div>)",
                reports::grouped(result_.caveats.at(id)), reports::caveat_label(*each),
                each->summary, each->reference);
            end_row(result_.caveat_seeds.at(id));
        }
        put("</tbody></table></section>\n");
    }

    void write_undecided() {
        if (result_.open.empty()) return;
        begin_table("undecided", "Runs that prove less than they should", "reason");
        for (const auto& [reason, open] : result_.open) {
            put(R"(<tr><td class="number">{}</td><td><b>{}</b>)", reports::grouped(open.runs),
                reason);
            if (!reason.ends_with(open.why)) put("<div>{}</div>", open.why);
            end_row(open.seed);
        }
        put("</tbody></table></section>\n");
    }

    void write_probes() {
        const std::vector<Probe> missing = hunt_words::missing_probes(result_);
        if (missing.empty()) return;
        put(R"(<section id="probes"><h2>Probes that no run reached</h2><details{}>)"
            R"(<summary>{} of {} rare states were not tested</summary><table>)",
            missing.size() <= kProbesShown ? " open" : "", std::to_string(missing.size()),
            std::to_string(all_probes().size()));
        for (const Probe& each : missing) {
            put(R"(<tr><td><b>{}</b><div>{}</div></td></tr>)", each.name, each.meaning);
        }
        put("</table></details></section>\n");
    }

    static constexpr std::size_t kProbesShown = 10;  // A longer list is closed at first.
    const HuntResult& result_;
};

}  // namespace

std::string hunt_html(const HuntResult& result, const std::string& trouble) {
    return fmt::format("{}{}{}", fmt::join(reports::hunt_before_data(), ""),
                       HuntHtml(result).body(trouble), fmt::join(reports::hunt_after_data(), ""));
}

}  // namespace assize::scenarios
