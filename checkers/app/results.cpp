#include "checkers/app/results.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "checkers/app/client_error.h"
#include "checkers/app/listed_story.h"
#include "checkers/core/property_table.h"
#include "sim/running_hash.h"
#include "sim/stable_sort.h"

namespace assize::checkers::app {

namespace {

using ResultRecords = std::vector<ResultRecord>;
using ResultOrProblem = sim::Result<ResultRecords, std::string>;

/// Returns why the results may be incomplete without any fault of the application, or "".
std::string why_incomplete(const AppHistory& history) {
    if (!history.completed()) return "the application did not finish its work";
    const auto* load = history.end_of(model::AppCommand::kLoad);
    return load && load->status != 0 ? failure_in_words("the load", load) : "";
}

// --- The results of this run.

std::optional<ResultRecord> content_of(const Item& item, const Traffic& traffic) {
    const auto* content = traffic.history.content_of(
        traffic.book.sends().producer_name(item.send.producer), item.send.number);
    if (!content) return std::nullopt;
    return ResultRecord{traffic.history.text_of(content->first),
                        traffic.history.text_of(content->second)};
}

/// Returns the content of the committed records of a topic, in the order in which they were
/// written. `content_of_item` returns std::nullopt for a record that the final read has missed.
template <class Content>
sim::Result<std::vector<Content>, std::string> records_of_topic(const ResultRule& rule,
                                                                const Traffic& traffic,
                                                                const auto& content_of_item) {
    if (!traffic.run.setup().topic(rule.of))
        return sim::Failure(fmt::format("the topic {} never existed", rule.of));
    std::vector<Item> items = traffic.records_in(rule.of);
    sim::stable_sort(items, {},
                     [](const Item& each) { return std::pair(each.written, each.offset); });
    // Compaction deletes only values that a later value has replaced.
    const bool may_be_compacted = rule.compare == ResultRule::Comparison::kLastValuePerKey;
    std::vector<Content> records;
    for (const Item& each : items) {
        if (each.presence > Presence::kUnknown) continue;
        if (each.presence == Presence::kDeleted && may_be_compacted) continue;
        const auto record = content_of_item(each, traffic);
        if (each.presence != Presence::kPresent || !record)
            return sim::Failure(traffic.name_of(each) + " was deleted, or unreadable at the end");
        records.push_back(*record);
    }
    return records;
}

ResultOrProblem records_of_listing(const ResultRule& rule, const AppHistory& history) {
    const AppHistory::Listing& listing = history.listing(*rule.listing);
    if (!listing.end || listing.end->status != 0)
        return sim::Failure(failure_in_words(rule.of, listing.end ? &*listing.end : nullptr));
    return sim::collect<ResultRecord>(listing.lines, [&](const AppHistory::Accepted& each) {
        return record_of_line(history.text_of(each.identity), rule.compare);
    });
}

/// Returns the records that count for the comparison, sorted.
ResultRecords in_comparable_form(ResultRecords records, ResultRule::Comparison compare) {
    using enum ResultRule::Comparison;
    if (compare == kLastValuePerKey) {
        std::map<std::string, std::string> last;
        for (const ResultRecord& each : records) last[each.key] = each.value;
        records.clear();
        for (const auto& [key, value] : last) records.push_back({key, value});
    }
    std::ranges::sort(records);
    if (compare == kDistinctRecords)
        records.erase(std::ranges::unique(records).begin(), records.end());
    return records;
}

/// The hash does not depend on the order, but changes if a record is missing or repeated.
std::uint64_t hash_of_input(const Traffic& traffic) {
    std::uint64_t sum = 0;
    for (const TopicSetup& topic : traffic.run.setup().topics) {
        for (const Item& each : traffic.records_in(topic.name)) {
            const ProducerSetup* producer = traffic.run.setup().producer(
                traffic.book.sends().producer_name(each.send.producer));
            if (each.presence > Presence::kDeleted || !producer || producer->is_real) continue;
            const ResultRecord record = content_of(each, traffic).value_or(ResultRecord());
            sim::RunningHash hash;
            for (const std::string& part : {topic.name, record.key, record.value})
                hash.add(std::string_view(part));
            sum += hash.value();
        }
    }
    return sum;
}

ObservedResults observe_results(const Traffic& traffic) {
    const AppHistory& history = traffic.history;
    if (std::string why = why_incomplete(history); !why.empty()) return {std::move(why)};
    ObservedResults observed{.input = hash_of_input(traffic)};
    for (const ResultRule& rule : traffic.setup.results) {
        auto records = rule.listing ? records_of_listing(rule, history)
                                    : records_of_topic<ResultRecord>(rule, traffic, content_of);
        if (!records) return {records.error()};
        observed.results.push_back(in_comparable_form(std::move(*records), rule.compare));
    }
    return observed;
}

// --- The comparison.

std::string record_in_words(const ResultRecord& record) {
    return record.key.empty() ? fmt::format("\"{}\"", record.value)
                              : fmt::format("\"{}\" with the key \"{}\"", record.value, record.key);
}

std::string row_in_words(const ResultRecord& row) {
    return fmt::format("the row \"{}{}{}\"", row.key, row.value.empty() ? "" : "|", row.value);
}

/// `table` is the name of the expected records, unless they are those of a run without faults.
ResultSummary difference_of(const ResultRule& rule, const ResultRecords& expected,
                            const ResultRecords& found, const std::string& table = "") {
    constexpr std::size_t kMaxExamples = 3;
    ResultRecords missing, surplus;
    std::ranges::set_difference(expected, found, std::back_inserter(missing));
    std::ranges::set_difference(found, expected, std::back_inserter(surplus));
    ResultSummary summary{.of = rule.of, .records = std::ssize(expected), .table = table};
    if (!table.empty()) summary.records = std::max(summary.records, std::ssize(found));
    const auto add = [&](std::string example) {
        summary.differing += 1;
        if (summary.examples.size() < kMaxExamples) summary.examples.push_back(std::move(example));
    };
    const auto with_key = [&](const ResultRecords& all, const std::string& key) {
        const auto same = std::ranges::lower_bound(all, key, {}, &ResultRecord::key);
        const bool has_keys = rule.compare == ResultRule::Comparison::kLastValuePerKey;
        return has_keys && same != all.end() && same->key == key ? &*same : nullptr;
    };
    for (const ResultRecord& each : missing) {
        const ResultRecord* other = with_key(surplus, each.key);
        add(other           ? fmt::format("the key \"{}\" has the value {} instead of {}", each.key,
                                          other->value, each.value)
            : table.empty() ? fmt::format("the record {} is missing", record_in_words(each))
                            : fmt::format("{} of {} is missing", row_in_words(each), table));
    }
    for (const ResultRecord& each : surplus) {
        if (with_key(missing, each.key)) continue;
        const bool is_repeated = std::ranges::binary_search(expected, each);
        add(table.empty()
                ? fmt::format("the record {} is {}", record_in_words(each),
                              is_repeated ? "repeated" : "additional")
                : row_in_words(each) +
                      (is_repeated ? " is repeated" : " is one that " + table + " does not have"));
    }
    return summary;
}

/// Returns why the run cannot be compared with the runs without faults, or an empty string.
std::string doubt_about(const ObservedResults& observed, const AppSetup& setup) {
    const ObservedResults& first = setup.references.front();
    for (const ObservedResults& each : setup.references) {
        if (!each.problem.empty()) return "in a run without faults, " + each.problem;
        if (each.input != first.input) return "the input differs between two runs without faults";
        for (std::size_t i = 0; i < setup.results.size(); ++i) {
            const ResultRule& rule = setup.results[i];
            const ResultSummary unstable = difference_of(rule, first.results[i], each.results[i]);
            if (unstable.differing > 0) {
                return fmt::format(
                    "the result of {} is not stable: in the second of two runs without faults, {}",
                    rule.of, unstable.examples.front());
            }
            if (each.results[i].empty()) return rule.of + " is empty in a run without faults";
        }
    }
    if (!observed.problem.empty() || observed.input == first.input) return observed.problem;
    return "the producers wrote other records than in the run without faults";
}

void tell_difference(const ResultSummary& summary, const AppHistory& history,
                     PropertyVerdict& verdict) {
    verdict.summary = fmt::format("in {}, {}", summary.of, summary.examples.front());
    verdict.expected = summary.table.empty() ? "the result of the run without faults"
                                             : "the rows of " + summary.table;
    verdict.observed = summary.examples.front();
    verdict.responsible = {Party::kUnknown,
                           "a result depends on the application, its libraries and their settings"};
    add_disturbances(history, sim::EventId(0), history.completed()->event, verdict);
    verdict.witness.push_back({history.completed()->event, "the end"});
    keep_few(verdict.witness);
}

void add_doubt(Findings& findings, std::string why) {
    PropertyVerdict description;
    description.summary = std::move(why);
    findings.doubts.push_back(client_error(description, *findings.guarantee, 0));
}

/// `found` is the number of records in this run.
void add_comparison(const ResultSummary& summary, std::int64_t found, const AppHistory& history,
                    Findings& findings, OutsideEvidence& outside) {
    outside.results.push_back(summary);
    findings.was_tested = true;
    findings.exposure["records"] += summary.records;
    if (summary.differing == 0) return;
    PropertyVerdict description;
    tell_difference(summary, history, description);
    const bool is_first = findings.violations.empty();
    const std::string other = summary.table.empty() ? "the run without faults" : summary.table;
    outside.impacts.push_back(
        {Impact::kWrong, summary.differing, std::max({summary.differing, summary.records, found}),
         (summary.table.empty() ? "results in " : "rows in ") + summary.of +
             (is_first ? " differ from " + other : ""),
         is_first ? std::string(to_string(findings.property)) : "", description.summary});
    findings.violations.push_back(
        client_error(description, *findings.guarantee, summary.differing));
}

void compare_with_references(const Traffic& traffic, Findings& findings, OutsideEvidence& outside) {
    const AppSetup& setup = traffic.setup;
    outside.observed = observe_results(traffic);
    if (setup.references.empty()) return add_doubt(findings, "there was no run without faults");
    if (std::string doubt = doubt_about(outside.observed, setup); !doubt.empty())
        return add_doubt(findings, std::move(doubt));
    for (std::size_t i = 0; i < setup.results.size(); ++i) {
        const ResultRecords& found = outside.observed.results[i];
        add_comparison(difference_of(setup.results[i], setup.references.front().results[i], found),
                       std::ssize(found), traffic.history, findings, outside);
    }
}

// --- Agreements.

ResultOrProblem rows_of_side(const AgreementRule& rule, const AgreementRule::Side& side,
                             const Traffic& traffic) {
    const ResultRule as_result{side.name, ResultRule::Comparison::kLastValuePerKey, side.listing};
    if (side.listing) {
        TRY(records_of_listing(as_result, traffic.history));
        return side.rows;
    }
    const auto change_of = [&](const Item& item, const Traffic&) {
        return sim::optional_at(
            rule.changes,
            fmt::format("{}/{}", traffic.book.sends().producer_name(item.send.producer),
                        item.send.number));
    };
    const auto changes = TRY(records_of_topic<RowChange>(as_result, traffic, change_of));
    RowsByKey table;
    for (const RowChange& each : changes) {
        if (!each.problem.empty())
            return sim::Failure(fmt::format("a record of {} {}", side.name, each.problem));
        table.apply(each);
    }
    return table.rows();
}

void check_agreement(const AgreementRule& rule, const Traffic& traffic, Findings& findings,
                     OutsideEvidence& outside) {
    if (std::string why = why_incomplete(traffic.history); !why.empty())
        return add_doubt(findings, std::move(why));
    const auto expected = rows_of_side(rule, rule.of, traffic);
    const auto found = rows_of_side(rule, rule.with, traffic);
    if (!expected || !found) return add_doubt(findings, (expected ? found : expected).error());
    if (expected->empty() && found->empty())
        return add_doubt(findings,
                         fmt::format("{} and {} are empty", rule.of.name, rule.with.name));
    const ResultSummary summary =
        difference_of({rule.with.name, ResultRule::Comparison::kLastValuePerKey}, *expected, *found,
                      rule.of.name);
    add_comparison(summary, std::ssize(*found), traffic.history, findings, outside);
}

}  // namespace

void check_results(const Traffic& traffic, OutsideEvidence& outside) {
    const AppSetup& setup = traffic.setup;
    Findings& findings = outside.findings.emplace_back(Findings{
        .property = Property::kAppResult,
        .guarantee = !setup.results.empty() ? guaranteed("the scenario has an [[app.result]]")
                     : !setup.agreements.empty()
                         ? guaranteed("the scenario has an [[app.agreement]]")
                         : not_guaranteed("the scenario has no [[app.result]]")});
    if (!setup.results.empty()) compare_with_references(traffic, findings, outside);
    for (const AgreementRule& each : setup.agreements)
        check_agreement(each, traffic, findings, outside);
}

void check_exit_of_check(const Traffic& traffic, OutsideEvidence& outside) {
    const std::string& check = traffic.setup.check;
    Findings& findings = outside.findings.emplace_back(
        Findings{.property = Property::kAppCheck,
                 .guarantee = check.empty() ? not_guaranteed("the table [app] has no check")
                                            : guaranteed("the table [app] has a check")});
    if (check.empty()) return;
    if (std::string why = why_incomplete(traffic.history); !why.empty())
        return add_doubt(findings, std::move(why));
    const AppHistory::CommandEnd* end = traffic.history.end_of(model::AppCommand::kCheck);
    findings.was_tested = end && end->status == 0;
    if (findings.was_tested) return;
    PropertyVerdict description;
    description.summary = failure_in_words("the check " + check, end);
    // The shell gives these two exit codes if it cannot start the check.
    if (!end || !end->status || end->status == 126 || end->status == 127)
        return add_doubt(findings, description.summary);
    description.expected = "the exit code 0";
    description.observed = fmt::format("the exit code {}", *end->status);
    description.responsible = {Party::kUnknown, "only the check knows what is wrong"};
    add_disturbances(traffic.history, sim::EventId(0), end->event, description);
    description.witness.push_back({end->event, "the check fails"});
    keep_few(description.witness);
    findings.was_tested = true;
    findings.violations.push_back(client_error(description, *findings.guarantee, 1));
}

std::string failure_in_words(const std::string& command, const AppHistory::CommandEnd* end) {
    if (!end) return command + " has not run";
    if (!end->status) return command + " did not end within the timeout of [app]";
    return fmt::format("{} failed with exit code {}{}{}", command, *end->status,
                       end->message.empty() ? "" : ": ", end->message);
}

ResultRecord record_of_line(const std::string& line, ResultRule::Comparison compare) {
    if (compare != ResultRule::Comparison::kLastValuePerKey) return {"", line};
    constexpr std::string_view kTab = "\\x09";  // Lines are in printable form.
    const std::size_t bar = line.find('|'), tab = line.find(kTab);
    if (bar == tab) return {line, ""};
    return {line.substr(0, std::min(bar, tab)),
            line.substr(bar < tab ? bar + 1 : tab + kTab.size())};
}

}  // namespace assize::checkers::app
