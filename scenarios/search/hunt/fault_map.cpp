#include "scenarios/search/hunt/fault_map.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "reports/drawing/svg.h"
#include "reports/story/table_picture.h"
#include "reports/trace/timeline.h"
#include "reports/words/quoting.h"
#include "reports/words/sentences.h"
#include "scenarios/search/hunt/systematic_source.h"
#include "sim/containers.h"
#include "sim/stable_sort.h"

namespace assize::scenarios {

namespace {

using reports::count_of;
using reports::Document;
using reports::grouped;
using reports::Tone;

struct ImpactInMap {
    std::string_view word;    // It precedes a number in a cell.
    std::string_view phrase;  // It follows a number of cases.
};

ImpactInMap words_in_map(checkers::Impact impact) {
    using enum checkers::Impact;
    switch (impact) {
        case kLost: return {"lost", "lost records"};
        case kTorn: return {"torn", "exposed an aborted or partial transaction"};
        case kSkipped: return {"skipped", "skipped records"};
        case kRepeated: return {"duplicated", "duplicated records"};
        case kWrong: return {"wrong", "gave wrong results"};
        case kReordered: return {"reordered", "reordered records"};
        case kStuck: return {"stuck", "left clients or partitions stuck"};
        case kRefused: return {"refused", "failed sends on a healthy cluster"};
        case kUnstable: return {"unstable", "changed leaders on a healthy cluster"};
        case kStale: return {"stale", "accepted revoked permissions"};
        default: return {};
    }
}

/// After the default delivery.timeout.ms, an outage makes sends fail.
constexpr sim::Duration kLongOutage = sim::Duration::seconds(120);

/// Returns a phrase that can follow "12 cases".
std::string phrase_for_cases(const CaseEffect& effect, CaseEffect without_faults) {
    using enum CaseState;
    if (effect.impact) {
        return fmt::format("{}{}", words_in_map(*effect.impact).phrase,
                           effect.state == kKnownCause ? " for a known cause" : "");
    }
    if (effect.state == kFailed) return "failed";
    if (effect.state == kKnownCause) return "met a known cause of violations";
    if (effect.state == kUndecided) return "could not be fully checked";
    // Any fault moves the end of an outage a little.
    without_faults.outage += sim::Duration::seconds(1);
    if (effect.reprocessed > without_faults.reprocessed) return "processed records again";
    if (effect.failed_sends > without_faults.failed_sends) return "had failed sends";
    if (effect.outage <= without_faults.outage) return "added no effect";
    return effect.outage < kLongOutage ? "had only an outage" : "had an outage of minutes";
}

/// Returns true if the case had only effects that every user of Kafka has to expect.
bool is_harmless_case(const CaseEffect& effect) {
    return effect.state == CaseState::kPassed && !effect.impact;
}

std::optional<Tone> tone_in_map(const CaseEffect& effect) {
    if (effect.impact || effect.state == CaseState::kFailed) return Tone::kBad;
    const bool is_notable = effect.state > CaseState::kPassed ||
                            effect.reprocessed + effect.failed_sends > 0 ||
                            effect.outage >= kLongOutage;
    return is_notable ? std::optional(Tone::kUnsure) : std::nullopt;
}

/// Returns a text such as "lost 3, 12 s".
std::string text_in_map(const CaseEffect& effect) {
    using enum CaseState;
    if (!effect.is_tried()) return effect.state == kNotStarted ? "not started" : "not tried";
    std::vector<std::string> parts;
    if (effect.state != kPassed)
        parts.emplace_back(effect.state == kFailed       ? "FAILED"
                           : effect.state == kKnownCause ? "known"
                                                         : "undecided");
    if (effect.impact) {
        parts.push_back(
            fmt::format("{} {}", words_in_map(*effect.impact).word, grouped(effect.records)));
    } else if (effect.reprocessed > 0) {
        parts.push_back(grouped(effect.reprocessed) + " again");
    } else if (effect.failed_sends > 0) {
        parts.push_back(count_of(effect.failed_sends, "error"));
    }
    if (parts.empty()) parts.emplace_back("ok");
    if (effect.outage > sim::Duration::zero())
        parts.push_back(reports::short_duration(effect.outage));
    return fmt::format("{}", fmt::join(parts, ", "));
}

std::string case_in_words(const CaseResults& results, std::size_t index) {
    const CaseResult& one = results.cases[index];
    return fmt::format("#{}: {} at {}{}", index + 1, one.fault, one.step,
                       one.after == 0 ? "" : fmt::format(", after #{}", one.after));
}

/// The cases that share a cell of a map, or a row of the table of effects.
struct CaseGroup {
    std::int64_t cases = 0;
    std::int64_t tried = 0;
    std::size_t worst = 0;  // An index in CaseResults::cases.

    void add(const CaseResults& results, std::size_t index) {
        tried += results.cases[index].effect.is_tried();
        if (cases++ == 0 || results.cases[index].effect.is_worse_than(results.cases[worst].effect))
            worst = index;
    }
};

/// Returns the tried cases by their effect, the worst first.
std::vector<CaseGroup> cases_by_effect(const CaseResults& results) {
    std::map<std::string, CaseGroup> groups;
    for (std::size_t i = 0; i < results.cases.size(); ++i) {
        const CaseEffect& effect = results.cases[i].effect;
        if (effect.is_tried())
            groups[phrase_for_cases(effect, results.without_faults)].add(results, i);
    }
    auto sorted = sim::collect<CaseGroup>(groups, [](const auto& each) { return each.second; });
    sim::stable_sort(sorted, [&](const CaseGroup& one, const CaseGroup& other) {
        return results.cases[one.worst].effect.is_worse_than(results.cases[other.worst].effect);
    });
    return sorted;
}

struct FaultMapTable {
    Document::Row headings;
    std::vector<Document::Row> rows;
};

/// Returns the map of the cases with this CaseResult::after.
FaultMapTable fault_map_after(const CaseResults& results, std::int64_t after) {
    std::vector<std::string> faults;
    std::map<std::string, std::map<std::string, CaseGroup>> cells;  // By step and fault.
    for (std::size_t i = 0; i < results.cases.size(); ++i) {
        const CaseResult& each = results.cases[i];
        if (each.after != after) continue;
        if (!sim::contains(faults, each.fault)) faults.push_back(each.fault);
        cells[each.step][each.fault].add(results, i);
    }
    std::ranges::sort(faults);
    FaultMapTable map{{"step"}, {}};
    map.headings.insert(map.headings.end(), faults.begin(), faults.end());
    for (const auto& [step, by_fault] : cells) {
        Document::Row& row = map.rows.emplace_back(1, step);
        for (const std::string& fault : faults) {
            Document::Cell& cell = row.emplace_back("");
            const CaseGroup* group = sim::lookup(by_fault, fault);
            if (!group) continue;
            const CaseEffect& effect = results.cases[group->worst].effect;
            cell.text = fmt::format("{} #{}{}", text_in_map(effect), group->worst + 1,
                                    effect.is_tried() && group->tried < group->cases ? "*" : "");
            cell.command = command_of_case(results, group->worst);
            cell.tone = tone_in_map(effect);
            cell.is_untried = !effect.is_tried();
        }
    }
    return map;
}

std::vector<std::string> notes_on_map(const CaseResults& results) {
    return {
        "A cell shows the worst of its cases: its effect, its longest outage, and its number. A "
        "star "
        "means that other cases of the cell were not tried. The client of a step sends the "
        "request, and the server "
        "responds. \"known\" marks a violation with a known cause, \"again\" counts the records "
        "that were processed again, and \"errors\" are failed sends.",
        fmt::format("The run without an added fault has this result: {}.",
                    text_in_map(results.without_faults))};
}

void add_remaining_cases(Document& document, const HuntResult& result, const std::string& out,
                         const std::string& junit) {
    const CaseResults& results = *result.systematic;
    if (const std::int64_t idle = results.count(CaseState::kNotStarted); idle > 0) {
        document.paragraph(
            fmt::format("The fault never started or had no effect in {}. Such a case "
                        "does not count as tried.",
                        count_of(idle, "case")),
            Tone::kUnsure);
    }
    if (const std::int64_t others = results.count(CaseState::kElsewhere); others > 0) {
        document.paragraph(fmt::format("--shard or the choice of the merged hunts left out {}.",
                                       count_of(others, "case")));
    }
    const auto next = std::ranges::find(results.cases, CaseState::kRemains,
                                        [](const CaseResult& each) { return each.effect.state; });
    if (next == results.cases.end() && !results.lacks_second_faults) return;
    document.paragraph(
        fmt::format(
            "The hunt has not run {}{}.", count_of(results.count(CaseState::kRemains), "case"),
            results.lacks_second_faults ? " of one fault, nor the cases of two faults" : ""),
        Tone::kUnsure);
    std::string options = fmt::format(" --from-case {}", next - results.cases.begin() + 1);
    const Shard& shard = result.parts.front().shard;
    if (shard.count > 1 &&
        std::ranges::count(result.parts, shard, &HuntPart::shard) == std::ssize(result.parts))
        options += fmt::format(" --shard {}/{}", shard.number(), shard.count);
    if (!out.empty() && out != "out/hunt") options += " --out " + reports::for_shell(out);
    if (!junit.empty()) options += " --junit " + reports::for_shell(junit);
    document.code("Continue", with_hunt_options(results.command, options));
}

}  // namespace

std::string coverage_in_words(const CaseResults& results) {
    std::set<std::string_view> steps;
    for (const CaseResult& each : results.cases) {
        if (each.effect.is_tried()) steps.insert(each.step);
    }
    const std::string all = count_of(std::ssize(results.cases), "case");
    const bool has_pairs = results.depth > 1 && !results.lacks_second_faults;
    std::string words =
        fmt::format("{}{} of {} {} tried, at {} of steps",
                    results.tried() < std::ssize(results.cases) ? grouped(results.tried()) + " of "
                    : results.untried.empty()                   ? "all "
                                                                : "",
                    all, has_pairs ? "one or two faults" : "one fault",
                    results.tried() == 1 ? "was" : "were", count_of(std::ssize(steps), "kind"));
    if (!results.untried.empty())
        words += ", but not the steps of " + reports::listed(results.untried);
    const std::vector<CaseGroup> groups = cases_by_effect(results);
    if (groups.empty() || is_harmless_case(results.cases[groups.front().worst].effect))
        return words;
    return fmt::format(
        "{}; {} of them {}", words, grouped(groups.front().cases),
        phrase_for_cases(results.cases[groups.front().worst].effect, results.without_faults));
}

bool is_clean_search(const CaseResults& results) {
    return results.is_complete() &&
           std::ranges::all_of(results.cases, is_harmless_case, &CaseResult::effect);
}

void add_case_sections(Document& document, const HuntResult& result, const std::string& out,
                       const std::string& junit) {
    const CaseResults& results = *result.systematic;
    const std::vector<CaseGroup> groups = cases_by_effect(results);
    if (!groups.empty()) {
        document.heading("What the faults did");
        document.table({"cases", "effect", "worst case"},
                       sim::collect<Document::Row>(groups, [&](const CaseGroup& each) {
                           const CaseEffect& effect = results.cases[each.worst].effect;
                           return Document::Row{
                               grouped(each.cases),
                               phrase_for_cases(effect, results.without_faults),
                               fmt::format("{} ({})", case_in_words(results, each.worst),
                                           text_in_map(effect))};
                       }));
        document.paragraph(notes_on_map(results).back());
        document.code(fmt::format("Timeline of #{}", groups.front().worst + 1),
                      command_of_case(results, groups.front().worst));
    }
    document.heading("What the search covered");
    if (const std::string coverage = coverage_in_words(results); coverage != document.sentence())
        document.paragraph(reports::as_sentence(coverage));
    add_remaining_cases(document, result, out, junit);
    document.paragraph(fmt::format("This is no proof. The search did not vary these things: {}.",
                                   fmt::join(results.not_varied, "; ")));
}

void add_fault_maps(Document& document, const CaseResults& results) {
    std::set<std::int64_t> firsts{0};
    for (const CaseResult& each : results.cases) {
        if (each.effect.is_tried()) firsts.insert(each.after);
    }
    for (const std::int64_t after : firsts) {
        if (after == 0) {
            document.heading("Fault map");
            document.paragraph(notes_on_map(results).front() +
                               " Click a cell to see the command that draws its timeline.");
        } else {
            document.heading("Second faults after " +
                                 case_in_words(results, static_cast<std::size_t>(after - 1)),
                             Document::Level::kDetail);
        }
        FaultMapTable map = fault_map_after(results, after);
        document.table(std::move(map.headings), std::move(map.rows));
        if (after == 0) document.links({{"Open the map as a picture", kFaultMapFile}});
    }
}

std::string fault_map_svg(const CaseResults& results) {
    const FaultMapTable map = fault_map_after(results, 0);
    std::vector<std::string> notes = notes_on_map(results);
    notes.push_back("To draw the timeline of case #N: " +
                    with_hunt_options(results.command, " --case N"));
    return reports::to_svg(reports::table_picture("Fault map: " + coverage_in_words(results),
                                                  map.headings, map.rows, notes));
}

}  // namespace assize::scenarios
