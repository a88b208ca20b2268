#include "reports/story/story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>

#include "checkers/core/property_table.h"
#include "model/events.h"
#include "reports/story/caveat_text.h"
#include "reports/story/run_impact_text.h"
#include "reports/story/steps.h"
#include "reports/trace/timeline.h"
#include "reports/words/sentences.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

using checkers::PropertyVerdict;
using Sentences = std::vector<std::string>;

void add_sentence(Sentences& all, std::string_view clause) {
    const std::string sentence = as_sentence(clause);
    if (!sentence.empty() && !sim::contains(all, sentence)) all.push_back(sentence);
}

void add_cause_of_lag(Sentences& all, const checkers::Verdict& verdict) {
    const checkers::Lead lead = lead_of(verdict);
    if (lead.kind != checkers::Lead::Kind::kLag) return;
    const checkers::ReaderAccount& reader = *lead.reader;
    if (reader.busy * 2 < reader.longest_delay) return;
    add_sentence(
        all,
        fmt::format(
            "while one record waited for {}, the application spent {} on processing other records",
            short_duration(reader.longest_delay), short_duration(reader.busy)));
}

/// Says that the settings allow a violation, unless an experiment has had it without them too.
void add_allowance(Sentences& all, const PropertyVerdict& about, const RunSummary& run) {
    const auto refutes = [](const Dependence& each) { return !each.other_reason.empty(); };
    const Dependence* other =
        run.experiments ? sim::find_where(run.experiments->tried, refutes) : nullptr;
    const std::string allowed =
        about.name.starts_with("app.") ? "this is allowed: " : "Kafka allows this: ";
    add_sentence(all, other ? fmt::format("this also occurs {}, and then {}", other->what,
                                          other->other_reason)
                            : allowed + about.reason);
}

void add_split_keys(Sentences& all, const checkers::SplitKeys& split) {
    const std::string others = split.keys > 1 ? fmt::format(" The same holds for {}.",
                                                            count_of(split.keys - 1, "other key"))
                                              : "";
    all.push_back(fmt::format("The key {} is in both {}, so its records have no common order.{}",
                              split.example, listed(split.partitions), others));
}

void add_cause(Sentences& all, const RunSummary& run, const Headline& headline) {
    if (headline.limit) add_sentence(all, headline.limit->detail);
    if (headline.impact && !headline.about) add_sentence(all, headline.impact->sentence);
    const PropertyVerdict* about = headline.about;
    if (!about || !about->has_violation() || headline.limit) return;
    if (about->caveat) {
        if (!repeats(about->reason, headline.sentence)) add_sentence(all, about->reason);
        all.push_back(caveat_sentence(*about->caveat) + " " + as_sentence(about->caveat->summary));
    } else if (about->guaranteed == checkers::Guaranteed::kYes) {
        add_sentence(all, "this violates the guarantee " + about->name);
    } else if (!about->reason.empty()) {
        add_allowance(all, *about, run);
    }
}

/// Returns the violation whose responsible party the report names, or null. This is the violation
/// in the headline if it fails the run, and otherwise the first one that does.
const PropertyVerdict* failure_with_party(const checkers::Verdict& verdict,
                                          const Headline& headline) {
    const PropertyVerdict* found = nullptr;
    for (const checkers::Objection& each : objections_to(verdict)) {
        if (each.property && each.property->responsible &&
            (!found || each.property == headline.about))
            found = each.property;
    }
    return found;
}

void add_responsible(Sentences& all, const checkers::Verdict& verdict, const Headline& headline) {
    const auto add = [&](const PropertyVerdict& each) {
        if (&each != headline.about)
            add_sentence(all, fmt::format("in addition, {} ({})", each.summary, each.name));
        add_sentence(all, in_words(*each.responsible));
    };
    const PropertyVerdict* failure = failure_with_party(verdict, headline);
    if (!failure) return;
    add(*failure);
    const PropertyVerdict* protocol = verdict.find(checkers::Property::kClientProtocol);
    if (protocol && protocol->responsible &&
        protocol->responsible->party != failure->responsible->party)
        add(*protocol);
}

/// Adds sentences for what the headline does not mention: other serious impacts (such as lost
/// records or stuck clients), other known causes of violations, and other exceeded limits.
void add_other_effects(Sentences& all, const checkers::Verdict& verdict, const Headline& headline) {
    using checkers::Impact;
    for (const checkers::ImpactTotal& each : verdict.run_impact.impacts) {
        const bool is_reported =
            &each == headline.impact || (headline.about && each.property == headline.about->name);
        if (!is_reported && each.impact <= Impact::kStuck)
            add_sentence(all, "in addition, " + in_words(each));
    }
    std::vector<const checkers::CaveatInfo*> caveats = verdict.caveats();
    sim::stable_sort(caveats, is_more_urgent);
    for (const checkers::CaveatInfo* each : caveats) {
        if (headline.about && each == headline.about->caveat) continue;
        const auto* about = sim::find_by(verdict.properties, each, &PropertyVerdict::caveat);
        all.push_back(about ? as_sentence("in addition, " + about->summary) + " " +
                                  caveat_sentence(*each)
                            : fmt::format("Some of the violations also meet a known cause ({}).",
                                          caveat_label(*each)));
    }
    for (const checkers::LimitVerdict& each : verdict.limits) {
        if (each.is_exceeded() && &each != headline.limit)
            add_sentence(all, "a limit is exceeded: " + in_words(each));
    }
}

void add_unknowns(Sentences& all, const checkers::Verdict& verdict, const Headline& headline) {
    if (verdict.result != checkers::Result::kUndecided) return;
    const auto add = [&](const std::string& why) {
        if (!repeats(why, headline.sentence)) add_sentence(all, "the result is undecided: " + why);
    };
    const auto* open = sim::find_where(
        verdict.properties, [&](const PropertyVerdict& each) { return is_open(verdict, each); });
    if (!verdict.unknowns.empty() || !open) add(why_undecided(verdict));
    if (open && open != headline.about) add(fmt::format("{} ({})", open->summary, open->name));
}

std::string why_effect_fails(std::string_view effect, const checkers::Verdict& verdict) {
    if (verdict.policy.denied.contains(effect)) return fmt::format("\"{}\" is denied", effect);
    if (effect == checkers::effect::kFailedSends) return "no record was acknowledged";
    if (verdict.is_strict) return "--strict is set";
    return fmt::format("the run has the effect \"{0}\". --allow {0} accepts it", effect);
}

std::string why_failed(const checkers::Objection& objection, const checkers::Verdict& verdict) {
    if (objection.limit) return "a limit of the scenario is exceeded";
    if (!objection.effect.empty()) return why_effect_fails(objection.effect, verdict);
    if (objection.kind == checkers::Objection::Kind::kCommand) return "the command failed";
    if (objection.expectation && objection.property) {
        return fmt::format("the scenario expects {} to be {}", objection.property->name,
                           to_string(objection.expectation->expected));
    }
    if (objection.expectation) return "an expectation of the scenario is not met";
    const checkers::CaveatInfo* caveat = objection.property->caveat;
    if (!caveat) return "a guarantee was violated";
    if (objection.property->choice == checkers::CaveatChoice::kDenied)
        return fmt::format("{} is denied", caveat->id);
    return fmt::format("a guarantee was violated. --allow {} accepts this cause", caveat->id);
}

std::string why_not_failed(const checkers::Verdict& verdict, const Headline& headline) {
    const PropertyVerdict* about = headline.about;
    const bool is_expected =
        about && (expectation_of(verdict, *about) ||
                  (about->caveat && std::ranges::count(verdict.expectations, about->caveat->id,
                                                       &checkers::Expectation::caveat) > 0));
    if (is_expected) return "the scenario expects this result";
    if (about && about->choice == checkers::CaveatChoice::kAllowed)
        return fmt::format("{} is allowed", about->caveat->id);
    const auto is_broken = [](const PropertyVerdict& each) {
        return each.has_violation() && each.guaranteed == checkers::Guaranteed::kYes &&
               !each.caveat;
    };
    if (const auto* other = sim::find_where(verdict.properties, is_broken))
        return fmt::format("the scenario expects the violation of {}", other->name);
    const std::string_view effect = headline.impact ? effect_of(*headline.impact) : "";
    if (verdict.policy.allowed.contains(effect)) return fmt::format("\"{}\" is allowed", effect);
    const std::string reason = "no guarantee was violated";
    if (headline.is_about_service) return reason + ". [expect.limits] can make this a failure";
    if (sim::contains(checkers::kUnsafeEffects, effect)) return "the scenario expects its cause";
    return effect.empty() ? reason
                          : fmt::format("{}. --deny {} makes this a failure", reason, effect);
}

/// Explains why retention deleted unread records too early, and adds advice. Retention computes the
/// age of a record from its timestamp. This function handles timestamps that are clearly wrong,
/// because they make the records appear older than the run.
void add_old_timestamps(Story& story, const StoryEvents& events) {
    const checkers::ImpactTotal* impact = story.headline.impact;
    if (!impact || impact->impact != checkers::Impact::kSkipped || story.headline.about) return;
    for (const std::size_t each : events.of_partition({model::SegmentDeleted::kName})) {
        const auto age = sim::Duration::milliseconds(
            events.number(each, &model::SegmentDeleted::now_ms) -
            events.number(each, &model::SegmentDeleted::largest_timestamp_ms));
        if (events.text(each, &model::SegmentDeleted::reason) != "time" ||
            age.nanoseconds() <= events.time(each))
            continue;
        story.reasons.push_back(
            fmt::format("The records were written during this run, but by the clock of {} their "
                        "timestamps were {} old.",
                        events.log.process_of(each), short_duration(age)));
        return;
    }
}

/// Adds the advice for a full disk, if the steps have one.
void add_disk_space(Story& story, const StoryEvents& events) {
    for (const StoryEvents::Fault& fault : events.faults) {
        const auto has_it = [&](const StoryStep& each) {
            return sim::contains(each.faults, fault.number);
        };
        if (!has_effect(story.headline) ||
            events.text(fault.began, &model::FaultBegan::action) != "disk_full" ||
            std::ranges::none_of(story.steps, has_it))
            continue;
        return story.advice.push_back(
            {"Watch the free space of each log directory, and limit the topics with "
             "retention.bytes. A node whose disk was full needs a restart.",
             kNotTested});
    }
}

void add_logged_errors(Story& story, const RunSummary& run) {
    constexpr std::size_t kMaxLines = 3;
    if (story.headline.tone == Tone::kGood) return;
    const sim::Duration margin = sim::Duration::seconds(1);
    const auto time_of = [&](const StoryStep& step) {
        return run.verdict.time_zero + sim::Duration::nanoseconds(step.at_ns);
    };
    for (const LoggedError& each : run.logged_errors) {
        const bool is_near =
            story.steps.empty() || (time_of(story.steps.front()) - margin <= each.at &&
                                    each.at <= time_of(story.steps.back()) + margin);
        if (is_near && story.logged_errors.size() < kMaxLines &&
            !sim::contains(story.logged_errors, each.line))
            story.logged_errors.push_back(each.line);
    }
}

/// Returns the sentences that follow the headline. They say whether Kafka allows the result, give
/// its known cause, and list other important effects.
std::vector<std::string> reasons_for(const RunSummary& run, const Headline& headline) {
    Sentences all;
    add_cause_of_lag(all, run.verdict);
    add_cause(all, run, headline);
    add_responsible(all, run.verdict, headline);
    add_other_effects(all, run.verdict, headline);
    if (const auto& split = run.verdict.run_impact.split_keys) add_split_keys(all, *split);
    add_unknowns(all, run.verdict, headline);
    if (!run.bug.empty()) add_sentence(all, "this run has the planted bug " + run.bug);
    if (!run.verdict.not_checked.empty()) {
        add_sentence(all, count_of(std::ssize(run.verdict.not_checked), "guarantee") +
                              " about the inside of nodes could not be checked");
    }
    if (run.target)
        add_sentence(all, fmt::format("this run used a {} in {} time", run.target_name(),
                                      run.target->has_virtual_time ? "virtual" : "real"));
    return all;
}

/// Returns a sentence that gives the exit code and its reason. Returns an empty string if the
/// result is green with exit code 0, or if the run does not determine an exit code.
std::string exit_code_sentence(const RunSummary& run, const Headline& headline) {
    const auto objections = objections_to(run.verdict);
    const int code = run.exit_code.value_or(0);
    if (!run.exit_code || (code == 0 && headline.tone == Tone::kGood)) return "";
    if (code == 4) return "The exit code is 4, because no client made a request.";
    if (code > 2 || (code == 1 && objections.empty()))
        return fmt::format("The exit code is {}, because of the error in the notes below.", code);
    return fmt::format("The exit code is {}, because {}.", code,
                       code == 0   ? why_not_failed(run.verdict, headline)
                       : code == 1 ? why_failed(objections.front(), run.verdict)
                                   : "the result is undecided");
}

/// Returns the advice for a run. Returns nothing for a run in which nothing went wrong.
std::vector<AdviceText> advice_for(const RunSummary& run, const Headline& headline) {
    if (headline.tone == Tone::kGood) return {};
    // Advice about settings assumes a client that follows the protocol.
    const PropertyVerdict* failure = failure_with_party(run.verdict, headline);
    if (failure && !failure->caveat && failure->responsible->party == checkers::Party::kLibrary)
        return {
            {"Try the newest release of the client library. If it also fails, report this run "
             "to its maintainers."}};
    return advice_in_words(run, headline);
}

}  // namespace

Story make_story(const RunSummary& run, const EventLog& log) {
    return make_story(run, StoryEvents(log, run.verdict));
}

Story make_story(const RunSummary& run, const StoryEvents& events) {
    Story story{.headline = events.headline};
    story.origin_ns = events.origin_ns;
    story.partition = events.partition;
    story.reasons = reasons_for(run, story.headline);
    story.about_exit_code = exit_code_sentence(run, story.headline);
    if (story.reasons.empty() && has_effect(story.headline) && !main_wait(run.verdict)) {
        // No guarantee explains the result, so use the clients' errors instead.
        story.reasons = main_errors(run.verdict);
    }
    find_steps(story, run, events);
    add_logged_errors(story, run);
    std::string reported =
        fmt::format("{} {}", story.headline.sentence, fmt::join(story.reasons, " "));
    for (const StoryStep& step : story.steps) reported += step.sentence;
    // If the events that show the violation (its witness) are not available, the steps cannot
    // explain the violation. So we show the violation's summary instead.
    const checkers::PropertyVerdict* about = story.headline.about;
    if (about && events.witness.empty() && !is_said_in(reported, about->summary))
        story.reasons.insert(story.reasons.begin(), as_sentence(about->summary));
    story.clients = seen_by_clients(run.verdict, reported);
    if (run.experiments) story.dependences = in_words(*run.experiments);
    story.advice = advice_for(run, story.headline);
    add_old_timestamps(story, events);
    add_disk_space(story, events);
    return story;
}

std::string story_time(std::int64_t at_ns) {
    const std::int64_t ms = (std::abs(at_ns) + 500'000) / 1'000'000;
    return fmt::format("{}{}.{:03} s", at_ns < 0 && ms > 0 ? "-" : "", ms / 1000, ms % 1000);
}

}  // namespace assize::reports
