#include "reports/story/summary_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "reports/document/text_wrapper.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

namespace {

/// "14 records", "1 record"
std::string count_of(std::int64_t number, std::string_view things) {
    return fmt::format("{} {}{}", grouped(number), things, number == 1 ? "" : "s");
}

/// ", 3 not processed yet"; empty if there are none.
std::string and_some(std::int64_t number, std::string_view what) {
    return number == 0 ? "" : fmt::format(", {} {}", grouped(number), what);
}

/// Each with its number of records, or of what a pipeline calls so.
std::vector<std::string> causes_in_words(const std::vector<checkers::GroupCause>& causes,
                                         std::string_view things, std::string_view skipped) {
    std::vector<std::string> words;
    for (const checkers::GroupCause& cause : causes) {
        const bool is_repeat = cause.anomaly == checkers::GroupAnomaly::kRepeated;
        words.push_back(fmt::format("{}: {} {}", cause.cause, count_of(cause.records, things),
                                    is_repeat ? "duplicated" : skipped));
    }
    return words;
}

std::string retention_in_words(const checkers::Backlog& backlog) {
    if (backlog.retention.empty()) return "";
    if (backlog.is_overtaken) return "; " + backlog.retention + " would delete records first";
    std::string words = "; it would catch up before " + backlog.retention + " deletes any";
    if (backlog.retention_after == sim::Duration::zero()) return words;
    return words + ", but not after " + short_duration(backlog.retention_after) + " of such load";
}

/// "; slow, not stuck: ..."; empty unless the group is behind, and makes progress.
std::string backlog_in_words(const checkers::Backlog& backlog) {
    if (backlog.needs == sim::Duration::zero()) return "";
    const auto rate = [](double number) {
        return number < 10 ? fmt::format("{:.2g}", number) : grouped(std::llround(number));
    };
    const std::int64_t seconds = (backlog.needs.nanoseconds() + 999'999'999) / 1'000'000'000;
    return fmt::format(
        "; slow, not stuck: it needs {} s more, and processes {} a second of {} written{}",
        grouped(seconds), rate(backlog.processed_per_second), rate(backlog.written_per_second),
        retention_in_words(backlog));
}

std::string_view requests_in_words(std::string_view request) {
    if (request == "send") return "sends";
    if (request == "commit_transaction") return "commits of transactions";
    if (request == "abort_transaction") return "aborts of transactions";
    return "commits of offsets";
}

}  // namespace

SummaryText in_words(const checkers::DeliverySummary& summary) {
    const bool is_of_group = summary.to.empty();
    const std::string copies =
        summary.extra_copies > summary.repeated
            ? fmt::format(" ({} extra copies)", grouped(summary.extra_copies))
            : "";
    std::string words = fmt::format(
        "{}{}: {} once, {} duplicated{}, {} {}",
        summary.from.empty() ? "to " : summary.from + " to ",
        is_of_group ? "group " + summary.group : summary.to, count_of(summary.once, "record"),
        grouped(summary.repeated), copies, grouped(summary.lost), is_of_group ? "skipped" : "lost");
    if (summary.lost_by_cluster > 0)
        words += fmt::format(" ({} by the cluster)", grouped(summary.lost_by_cluster));
    words += and_some(summary.behind, "not delivered yet");
    words += and_some(summary.unchecked, "not checked");
    if (summary.without_input > 0)
        words += fmt::format("; {} without input", count_of(summary.without_input, "output"));
    if (summary.without_identity > 0)
        words += fmt::format("; {} without identity", count_of(summary.without_identity, "record"));
    return {.of = "delivery", .text = std::move(words), .causes = summary.causes};
}

SummaryText in_words(const checkers::GroupSummary& summary) {
    return {.of = "group",
            .text = fmt::format(
                "{}: {} processed once, {} duplicated, {} skipped{}{}{}{}", summary.group,
                count_of(summary.processed_once, "record"), grouped(summary.repeated),
                grouped(summary.skipped), and_some(summary.before_start, "from before it began"),
                and_some(summary.never_seen, "deleted before it read them"),
                and_some(summary.behind, "not processed yet"), backlog_in_words(summary.backlog)),
            .causes = causes_in_words(summary.causes, "record", "skipped")};
}

SummaryText in_words(const checkers::PipelineSummary& summary) {
    std::string words = fmt::format(
        "{} writes {}: {} took effect once, {} duplicated, {} lost{}{}", summary.group,
        summary.output, count_of(summary.processed_once, "input"), grouped(summary.repeated),
        grouped(summary.lost), and_some(summary.behind, "not processed yet"),
        and_some(summary.wrong_folds, "wrong results"));
    if (summary.committed + summary.aborted > 0) {
        words += fmt::format("; {} committed, {} aborted",
                             count_of(summary.committed, "transaction"), grouped(summary.aborted));
    }
    words += backlog_in_words(summary.backlog);
    return {.of = "pipeline",
            .text = std::move(words),
            .causes = causes_in_words(summary.causes, "input", "lost")};
}

SummaryText in_words(const checkers::ErrorSummary& summary) {
    return {
        .of = "errors",
        .text = fmt::format("{} of {} {} that failed with {} took effect", grouped(summary.applied),
                            grouped(summary.applied + summary.not_applied + summary.undecided),
                            requests_in_words(summary.request), summary.error),
        .causes = {}};
}

std::vector<SummaryText> summaries_of(const checkers::Verdict& verdict) {
    std::vector<SummaryText> summaries;
    for (const auto& each : verdict.deliveries) summaries.push_back(in_words(each));
    for (const checkers::GroupSummary& each : verdict.groups) summaries.push_back(in_words(each));
    for (const checkers::PipelineSummary& each : verdict.pipelines) {
        summaries.push_back(in_words(each));
    }
    for (const checkers::ErrorSummary& each : verdict.errors) {
        if (each.outcome == "fail" && each.applied > 0) summaries.push_back(in_words(each));
    }
    return summaries;
}

// --- Lines.

namespace {

// The number of causes that are shown of each summary.
TextWrapper summaries_with_causes(const std::vector<SummaryText>& summaries, std::size_t indent,
                                  std::size_t columns, std::size_t causes_most) {
    TextWrapper wrapper(columns);
    std::size_t left_out = 0;
    const std::string margin(indent, ' ');
    for (const SummaryText& summary : summaries) {
        wrapper.text(padded(summary.of, indent), summary.text);
        const std::size_t told = std::min(summary.causes.size(), causes_most);
        for (std::size_t i = 0; i < told; ++i) wrapper.text(margin, summary.causes[i]);
        left_out += summary.causes.size() - told;
    }
    if (left_out > 0) {
        wrapper.line(fmt::format("{}and {}, in report.html", margin,
                                 count_of(static_cast<std::int64_t>(left_out), "more cause")));
    }
    return wrapper;
}

}  // namespace

std::vector<std::string> summaries_in_lines(const std::vector<SummaryText>& summaries,
                                            std::size_t indent, std::size_t columns,
                                            std::size_t lines_most) {
    for (std::size_t causes = lines_most + 1; causes > 0; --causes) {
        const TextWrapper wrapper = summaries_with_causes(summaries, indent, columns, causes - 1);
        if (wrapper.lines().size() <= lines_most) return wrapper.lines();
    }
    TextWrapper wrapper = summaries_with_causes(summaries, indent, columns, 0);
    wrapper.lines().resize(lines_most - 1);
    wrapper.line(fmt::format("{}and more, in report.html", std::string(indent, ' ')));
    return wrapper.lines();
}

}  // namespace assize::reports
