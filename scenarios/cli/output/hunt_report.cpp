#include "scenarios/cli/output/hunt_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string_view>
#include <vector>

#include "reports/document/text_wrapper.h"
#include "reports/trace/timeline.h"
#include "scenarios/cli/options/seed.h"
#include "scenarios/cli/output/hunt_words.h"

namespace assize::scenarios {

namespace {

constexpr std::size_t kPageColumns = 100;
constexpr std::size_t kHeadColumns = 11;  // As wide as "reproduce  ".
constexpr std::size_t kAnnotations = 9;

class HuntPage {
public:
    HuntPage(const HuntResult& result, reports::Color color) : result_(result), color_(color) {}

    void write_kind(const FailureKind& kind) {
        const std::string label(hunt_words::label_of(kind));
        const std::size_t first = wrapper_.lines().size();
        wrapper_.line(label + hunt_words::title_of(kind));
        if (color_ == reports::Color::kYes) {
            wrapper_.lines()[first].insert(label.size(), "\x1b[0m").insert(0, "\x1b[1;31m");
        }
        write("", kind.failure.summary);
        write(hunt_words::lines_of(kind));
        if (!kind.run_folder.empty()) {
            for (const std::string& each : kind.fault_lines) write_command("fault", each);
            write_command("run", kind.run_folder + "/report.html");
        }
        if (!kind.replay.empty()) write_command("replay", kind.replay);
        write_command("reproduce", kind.reproduce);
        wrapper_.blank();
    }

    void write_numbers() {
        write({hunt_words::runs_line(result_)});
        for (const auto& [reason, open] : result_.open) {
            write("open",
                  fmt::format("{} {}, first with seed {}",
                              hunt_words::many(open.runs, result_.sessions ? "session" : "run"),
                              reason, seed_text(open.seed)));
        }
        write(hunt_words::loss_lines(result_));
        write_caveats();
        write(hunt_words::coverage_lines(result_));
    }

    void write_caveats() {
        const auto met = hunt_words::caveats_met(result_);
        const auto row = [&](std::string_view head, const auto&... cells) {
            write_command(head, fmt::format("{:<19}  {:>7}  {:<12}  {}", cells...));
        };
        if (!met.empty()) row("caveats", "kind", "runs", "first seed", "id");
        for (const checkers::CaveatInfo* each : met) {
            const std::string id(each->id);
            row("", each->is_open() ? "open" : to_string(each->kind),
                reports::grouped(result_.caveats.at(id)), seed_text(result_.caveat_seeds.at(id)),
                id);
        }
    }

    void write(std::string_view head, const std::string& text) {
        if (!text.empty()) wrapper_.text(reports::padded(head, kHeadColumns), text);
    }
    void write(const std::vector<hunt_words::Line>& lines) {
        for (const hunt_words::Line& line : lines) write(line.head, line.text);
    }
    /// Never clipped or broken: users copy it.
    void write_command(std::string_view head, const std::string& command) {
        wrapper_.lines().push_back(reports::padded(head, kHeadColumns) + command);
    }

    std::string text() const { return fmt::format("{}\n", fmt::join(wrapper_.lines(), "\n")); }

private:
    const HuntResult& result_;
    const reports::Color color_;
    reports::TextWrapper wrapper_{kPageColumns};
};

/// Escapes a text for a workflow command. `more` has the characters that end a property.
std::string for_github(std::string_view text, std::string_view more) {
    std::string escaped;
    for (const char c : text) {
        const bool is_special = c == '%' || c == '\r' || c == '\n' || more.find(c) != more.npos;
        escaped += is_special ? fmt::format("%{:02X}", static_cast<int>(c)) : std::string(1, c);
    }
    return escaped;
}

}  // namespace

std::string hunt_report(const HuntResult& result, const std::string& page, reports::Color color) {
    HuntPage report(result, color);
    for (const FailureKind& kind : result.kinds) report.write_kind(kind);
    report.write_numbers();
    if (!page.empty()) report.write_command("page", page);
    for (const std::string& each : commands_of(result.parts)) {
        report.write_command("reproduce", each);
    }
    return report.text();
}

std::string hunt_progress(const HuntResult& result) {
    using hunt_words::many;
    const std::int64_t ms = std::max<std::int64_t>(result.wall_ns / 1'000'000, 1);
    if (result.sessions) {
        return fmt::format("{}, {} to shrink, {} of failure", many(result.runs, "session"),
                           result.repeated, many(std::ssize(result.kinds), "kind"));
    }
    const std::string features =
        result.growth.empty() ? "" : ", " + many(result.growth.back().features, "feature");
    return fmt::format("{}, {}/s, {} of failure{}", many(result.runs, "run"),
                       result.runs * 1000 / ms, many(std::ssize(result.kinds), "kind"), features);
}

std::string github_annotations(const HuntResult& result) {
    std::string text;
    for (std::size_t i = 0; i < std::min(result.kinds.size(), kAnnotations); ++i) {
        const FailureKind& kind = result.kinds[i];
        const std::string& file = kind.scenario.empty() ? kind.plan_file : kind.scenario;
        const std::string message = fmt::format("{}\n{}\nreproduce: {}", kind.failure.summary,
                                                hunt_words::many(kind.runs, "run"), kind.reproduce);
        text += fmt::format("::error file={},title={}::{}\n", for_github(file, ":,"),
                            for_github(kind.failure.property, ":,"), for_github(message, ""));
    }
    if (result.kinds.size() > kAnnotations) {
        text += fmt::format("::error title=more::{} more kinds of failures: see the report\n",
                            result.kinds.size() - kAnnotations);
    }
    return text;
}

}  // namespace assize::scenarios
