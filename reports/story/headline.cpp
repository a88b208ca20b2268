#include "reports/story/headline.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <utility>

#include "reports/story/caveat_text.h"
#include "reports/story/run_impact_text.h"
#include "reports/trace/timeline.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

using checkers::Expectation;
using checkers::Impact;
using checkers::ImpactTotal;
using checkers::Lead;
using checkers::Promise;
using checkers::PropertyVerdict;
using checkers::Status;
using checkers::Verdict;

bool is_promised(const PropertyVerdict& property) {
    return property.promise == Promise::kPromised;
}

std::int64_t count(const Verdict& verdict, const PropertyVerdict* about, Status status) {
    return std::ranges::count_if(verdict.properties, [&](const PropertyVerdict& each) {
        return &each != about && is_promised(each) && each.status == status;
    });
}

// "it held", "nothing put it at risk"
std::string_view outcome(Status status) {
    switch (status) {
        case Status::kHeld: return "it held";
        case Status::kViolated: return "it is violated";
        case Status::kVacuous: return "nothing put it at risk";
        case Status::kUndecided: return "it cannot be told";
    }
    return "?";
}

std::string upper(std::string_view word) {
    std::string letters(word);
    std::ranges::transform(letters, letters.begin(),
                           [](unsigned char each) { return std::toupper(each); });
    return letters;
}

// Uses the standard name of the anomaly, which can be more specific than the kind of impact.
std::string label_of_impact(const ImpactTotal& impact) {
    if (impact.impact == Impact::kRepeated) return "DUPLICATED";
    if (impact.property == "isolation.read-committed") return "ABORTED READ";
    if (impact.property == "order.offset-stable") return "OFFSET CONFLICT";
    return upper(to_string(impact.impact));
}

// "113 of 205 acknowledged records"
std::string amount_of(const ImpactTotal& impact) {
    return fmt::format("{} of {} {}", grouped(impact.records), grouped(impact.of), impact.what);
}

std::string in_capitals(const ImpactTotal& impact) {
    return fmt::format("{} {}", label_of_impact(impact), amount_of(impact));
}

// The user's choice about a violation: ", as expected", ", allowed", ", denied", or nothing.
std::string_view choice_in_words(const Lead& lead, const Verdict& verdict) {
    const checkers::CaveatInfo* caveat = lead.property ? lead.property->caveat : nullptr;
    if (caveat && lead.property->choice == checkers::CaveatChoice::kDenied) return ", denied";
    if (lead.expectation) return lead.expectation->met ? ", as expected" : ", not as expected";
    if (!caveat || lead.property->choice == checkers::CaveatChoice::kNone) return "";
    const bool is_expected =
        std::ranges::count(verdict.expectations, caveat->id, &Expectation::caveat) > 0;
    return is_expected ? ", as expected" : ", allowed";
}

// --- A headline for each kind of lead.

Headline not_as_expected(const Lead& lead, const Verdict& verdict) {
    if (!lead.expectation->caveat.empty()) {
        return {Tone::kBad, "NOT AS EXPECTED", nullptr,
                fmt::format("the scenario expects a violation caused by {}, and {} none",
                            lead.expectation->caveat,
                            verdict.not_checked.empty() ? "the run has" : "clients saw")};
    }
    if (!lead.property) {
        return {Tone::kBad, "NOT AS EXPECTED", nullptr,
                fmt::format("the scenario expects something of {}, which nobody judged",
                            lead.expectation->property)};
    }
    return {Tone::kBad, "NOT AS EXPECTED", lead.property,
            fmt::format("the scenario expects it {}, and {}{}",
                        to_string(lead.expectation->expected), outcome(lead.property->status),
                        lead.impact ? ": " + in_capitals(*lead.impact) : ""),
            lead.property->summary};
}

// With the number of records that were affected, if there is one.
Headline violated(const Lead& lead, const Verdict& verdict) {
    const bool is_open = lead.property->status == Status::kUndecided;
    std::string label = is_open ? "UNDECIDED" : "VIOLATED";
    label += choice_in_words(lead, verdict);
    if (!is_promised(*lead.property)) label += ", not promised";
    Headline headline{is_open ? Tone::kUnsure : Tone::kBad, std::move(label), lead.property,
                      lead.property->summary};
    if (!lead.impact) return headline;
    headline.sentence = in_capitals(*lead.impact);
    headline.detail = lead.property->summary;
    return headline;
}

Headline affected(const Lead& lead, const Verdict& verdict) {
    const ImpactTotal& impact = *lead.impact;
    return {.tone = Tone::kUnsure,
            .label = label_of_impact(impact),
            .about = lead.property,
            .sentence = amount_of(impact).append(choice_in_words(lead, verdict)),
            .detail = lead.property ? lead.property->summary : impact.sentence,
            .has_impact = true};
}

Headline undecided(const Lead& lead, const Verdict& verdict) {
    if (!lead.property) return {Tone::kUnsure, "UNDECIDED", nullptr, why_undecided(verdict)};
    return {Tone::kUnsure, "UNDECIDED", lead.property,
            lead.property->summary.empty() ? lead.property->reason : lead.property->summary};
}

Headline held(const Verdict& verdict) {
    const std::int64_t held = count(verdict, nullptr, Status::kHeld);
    if (!verdict.not_checked.empty()) {
        return {Tone::kGood, "HELD", nullptr,
                fmt::format("{} promised guarantee{} of clients held", held, held == 1 ? "" : "s")};
    }
    return {Tone::kGood, "HELD", nullptr,
            held == 1 ? "the one promised guarantee held"
                      : fmt::format("all {} promised guarantees held", held)};
}

Headline headline_for(const Lead& lead, const Verdict& verdict) {
    switch (lead.kind) {
        case Lead::Kind::kBroken:
        case Lead::Kind::kExpected: return violated(lead, verdict);
        case Lead::Kind::kNotAsExpected: return not_as_expected(lead, verdict);
        case Lead::Kind::kOverLimit:
            return {Tone::kBad, "LIMIT EXCEEDED", nullptr, in_words(*lead.limit),
                    lead.limit->detail};
        case Lead::Kind::kRecords:
        case Lead::Kind::kImpact: return affected(lead, verdict);
        case Lead::Kind::kUndecided: return undecided(lead, verdict);
        case Lead::Kind::kNothing: break;
    }
    return held(verdict);
}

// Impacts that are worse than the one that leads, those that no number of the summary shows, other
// known causes of violations, and the reason for an exit code that the headline does not give.
std::vector<std::string> others(const Lead& lead, const Verdict& verdict) {
    std::vector<std::string> also;
    for (const ImpactTotal& each : verdict.run_impact.impacts) {
        const bool is_worse = !lead.impact || each.impact < lead.impact->impact;
        const bool is_counted_nowhere =
            each.impact == Impact::kTorn || each.impact == Impact::kStuck;
        const bool is_told =
            &each == lead.impact || (lead.property && each.property == lead.property->name);
        if (!is_told && (is_worse || is_counted_nowhere)) also.push_back(in_capitals(each));
    }
    std::vector<const checkers::CaveatInfo*> caveats = verdict.caveats();
    sim::stable_sort(caveats, is_more_urgent);
    for (const checkers::CaveatInfo* each : caveats) {
        if (lead.property && each == lead.property->caveat) continue;
        // Below HELD, nothing else says what happened.
        const auto about = std::ranges::find(verdict.properties, each, &PropertyVerdict::caveat);
        const bool is_alone =
            lead.kind == Lead::Kind::kNothing && about != verdict.properties.end();
        also.push_back(is_alone ? fmt::format("{} ({})", about->summary, caveat_label(*each))
                                : caveat_label(*each));
    }
    for (const checkers::LimitVerdict& each : verdict.limits) {
        if (each.is_exceeded() && &each != lead.limit)
            also.push_back("EXCEEDED: " + in_words(each));
    }
    if (verdict.result != checkers::Result::kUndecided) return also;
    const bool has_open_property = std::ranges::any_of(
        verdict.properties, [&](const PropertyVerdict& each) { return is_open(verdict, each); });
    const bool is_told = lead.kind == Lead::Kind::kUndecided && !lead.property;
    if (!is_told && (!verdict.unknowns.empty() || !has_open_property))
        also.push_back("UNDECIDED " + why_undecided(verdict));
    if (lead.kind == Lead::Kind::kUndecided) return also;
    for (const PropertyVerdict& each : verdict.properties) {
        if (!is_open(verdict, each)) continue;
        // Without this, records would be called both lost and unchecked.
        const bool is_beside_loss = lead.impact && lead.impact->impact == Impact::kLost &&
                                    !each.caveat && each.name == "durability.acked-survives";
        if (is_beside_loss) {
            also.push_back(fmt::format("UNDECIDED {}, which needs the final read", each.name));
        }
        also.push_back((is_beside_loss ? "where " : "UNDECIDED ") + each.summary);
        break;
    }
    return also;
}

std::vector<std::string> names(const Verdict& verdict, const PropertyVerdict* about,
                               Promise promise, Status status) {
    std::vector<std::string> found;
    for (const PropertyVerdict& each : verdict.properties) {
        if (&each != about && each.promise == promise && each.status == status) {
            found.push_back(each.name);
        }
    }
    return found;
}

}  // namespace

Headline headline_of(const Verdict& verdict) {
    const Lead lead = checkers::lead_of(verdict);
    Headline headline = headline_for(lead, verdict);
    headline.also = others(lead, verdict);
    if (headline.tone == Tone::kGood && !headline.also.empty()) headline.tone = Tone::kUnsure;
    return headline;
}

std::vector<std::string> rest_of(const Verdict& verdict, const PropertyVerdict* about) {
    std::vector<std::string> phrases;
    const std::int64_t held = count(verdict, about, Status::kHeld);
    if (about) {
        phrases.push_back(
            fmt::format("{} other promised guarantee{} held", held, held == 1 ? "" : "s"));
    } else if (!verdict.run_impact.impacts.empty()) {
        phrases.push_back(fmt::format("{} promised guarantee{} held", held, held == 1 ? "" : "s"));
    }
    if (const std::int64_t vacuous = count(verdict, about, Status::kVacuous)) {
        phrases.push_back(fmt::format("{} never at risk", vacuous));
    }
    if (!verdict.not_checked.empty())
        phrases.push_back(fmt::format("{} about nodes not checked", verdict.not_checked.size()));
    const auto name = [&](std::string_view words, Promise promise, Status status) {
        constexpr std::size_t kNamed = 2;
        const auto found = names(verdict, about, promise, status);
        if (found.size() > kNamed) {
            phrases.push_back(fmt::format("{} {} others", words, found.size()));
        } else if (!found.empty()) {
            phrases.push_back(fmt::format("{} {}", words, fmt::join(found, ", ")));
        }
    };
    name("also violated:", Promise::kPromised, Status::kViolated);
    name("undecided:", Promise::kPromised, Status::kUndecided);
    name("violated, but not promised:", Promise::kNone, Status::kViolated);
    return phrases;
}

}  // namespace assize::reports
