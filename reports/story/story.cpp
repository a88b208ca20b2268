#include "reports/story/story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <tuple>

#include "checkers/core/property_table.h"
#include "model/facts.h"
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

/// Returns the client that a quota throttled the longest, if this throttling can explain the
/// longest outage. The client's total throttle time must be at least as long as the outage.
/// Otherwise returns null.
const checkers::ThrottledClient* throttled_client(const checkers::Verdict& verdict,
                                                  const Headline& headline) {
    const auto& all = verdict.run_impact.throttled;
    const checkers::ClientOutage* outage = longest_outage(verdict.run_impact);
    if (!headline.is_about_service || all.empty() || !outage || outage->kind) return nullptr;
    const auto most = std::ranges::max_element(all, {}, &checkers::ThrottledClient::total);
    return most->total >= outage->length() ? &*most : nullptr;
}

void add_cause(Sentences& all, const Headline& headline) {
    if (headline.limit) add_sentence(all, headline.limit->detail);
    if (headline.impact && !headline.about) add_sentence(all, headline.impact->sentence);
    const PropertyVerdict* about = headline.about;
    if (!about || !about->has_violation() || headline.limit) return;
    if (about->caveat) {
        if (about->reason != headline.sentence) add_sentence(all, about->reason);
        all.push_back(caveat_sentence(*about->caveat) + " " + as_sentence(about->caveat->summary));
    } else if (about->promise == checkers::Promise::kPromised) {
        add_sentence(all, "this violates the guarantee " + about->name);
    } else if (!about->reason.empty()) {
        add_sentence(all, "Kafka allows this: " + about->reason);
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
        const bool is_told =
            &each == headline.impact || (headline.about && each.property == headline.about->name);
        if (!is_told && each.impact <= Impact::kStuck)
            add_sentence(all, "in addition, " + in_words(each));
    }
    std::vector<const checkers::CaveatInfo*> caveats = verdict.caveats();
    sim::stable_sort(caveats, is_more_urgent);
    for (const checkers::CaveatInfo* each : caveats) {
        if (headline.about && each == headline.about->caveat) continue;
        const auto* about = sim::find_by(verdict.properties, each, &PropertyVerdict::caveat);
        const std::string what = about ? as_sentence("in addition, " + about->summary)
                                       : "Further violations have another cause.";
        all.push_back(what + " " + caveat_sentence(*each));
    }
    for (const checkers::LimitVerdict& each : verdict.limits) {
        if (each.is_exceeded() && &each != headline.limit)
            add_sentence(all, "a limit is exceeded: " + in_words(each));
    }
}

void add_unknowns(Sentences& all, const checkers::Verdict& verdict, const Headline& headline) {
    if (verdict.result != checkers::Result::kUndecided) return;
    const auto add = [&](const std::string& why) {
        if (why != headline.sentence) add_sentence(all, "the result is undecided: " + why);
    };
    const auto* open = sim::find_where(
        verdict.properties, [&](const PropertyVerdict& each) { return is_open(verdict, each); });
    if (!verdict.unknowns.empty() || !open) add(why_undecided(verdict));
    if (open && open != headline.about) add(fmt::format("{} ({})", open->summary, open->name));
}

std::string why_failed(const checkers::Objection& objection) {
    if (objection.limit) return "a limit of the scenario is exceeded";
    if (objection.impact) return "--strict is set";
    if (objection.expectation && objection.property) {
        return fmt::format("the scenario expects {} to be {}", objection.property->name,
                           to_string(objection.expectation->expected));
    }
    if (objection.expectation) return "an expectation of the scenario is not met";
    const checkers::CaveatInfo* caveat = objection.property->caveat;
    if (!caveat) return "a guarantee was violated";
    if (objection.property->choice == checkers::CaveatChoice::kDenied)
        return fmt::format("--deny names {}", caveat->id);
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
        return fmt::format("--allow names {}", about->caveat->id);
    const std::string reason = "no guarantee was violated";
    if (headline.is_about_service) return reason + ". [expect.limits] can make this a failure";
    const bool is_strict_relevant =
        headline.impact && headline.impact->impact <= checkers::Impact::kStuck;
    return is_strict_relevant ? reason + ". --strict makes this a failure" : reason;
}

std::string change_in_words(const checkers::Advice& advice, const std::vector<std::string>& where) {
    // These two settings hold lists of addresses, but the advice has only the number of servers. So
    // we cannot use the usual sentence "Set key=value".
    if (advice.key == "controller.quorum.voters" || advice.key == "zookeeper.connect") {
        return fmt::format("Run the quorum on {} instead of {} (see {}).", advice.proposed,
                           advice.present, advice.key);
    }
    if (advice.present == "not used")
        return fmt::format("Use {} in {}.", advice.key, listed(where));
    if (advice.proposed == advice.where && where.size() > 1)
        return fmt::format("Give {} their own {}.", listed(where), advice.key);
    const bool is_general =
        advice.where == "brokers" || advice.where == "controllers" || advice.where == "cluster";
    return fmt::format("Set {}={} on {}{} (it is {} now).", advice.key, advice.proposed,
                       is_general ? "the " : "", listed(where),
                       advice.present.empty() ? "not set" : advice.present);
}

/// Adds the caveat's workaround to the advice. If the caveat is a Kafka bug, the workaround goes at
/// the start of the list. Other workarounds are generic, so they go after the advice that is
/// specific to this run.
void add_workaround(Sentences& all, const checkers::Verdict& verdict,
                    const checkers::CaveatInfo& caveat) {
    const auto is_repeated = [&](const checkers::Advice& each) {
        return caveat.workaround.find(each.key + "=" + each.proposed) != std::string_view::npos;
    };
    if (caveat.workaround.empty() || std::ranges::any_of(verdict.advice, is_repeated)) return;
    for (const std::string& each : all) {
        if (each.find(caveat.workaround) != each.npos) return;
    }
    const bool is_bug = caveat.kind == checkers::CaveatKind::kKafkaBug;
    all.insert(is_bug ? all.begin() : all.end(), as_sentence(caveat.workaround));
}

/// Advice for client errors whose fix depends on the application. This advice cannot propose a
/// specific value.
struct ErrorAdvice {
    checkers::ClientErrorKind kind;
    // A Kafka setting. This advice is omitted if other advice already names the setting.
    std::string_view key;
    std::string_view advice;  // "{}" is replaced by the client's name.
};

constexpr ErrorAdvice kErrorAdvice[] = {
    {checkers::ClientErrorKind::kLatePoll, "max.poll.",
     "Lower max.poll.records or raise max.poll.interval.ms on {}, so that it finishes the records "
     "of each poll() in time. Cost: more commits, or a longer wait for a member that hangs."},
    {checkers::ClientErrorKind::kNoRetries, "retries",
     "Allow retries on {}, together with enable.idempotence=true. Cost: a send can take up to "
     "delivery.timeout.ms."},
    {checkers::ClientErrorKind::kDeliveryTimeout, "delivery.timeout.ms",
     "Raise delivery.timeout.ms on {} above the length of the outage. Cost: the application "
     "learns of a failure later."},
    {checkers::ClientErrorKind::kAborted, "flush()",
     "Kafka reports such sends as failed by design. If {} must not see these errors, call flush() "
     "before it aborts."},
    {checkers::ClientErrorKind::kReplaced, "transactional.id",
     "If {} is meant to continue, give the newer producer its own transactional.id."},
};

void add_advice_without_values(Sentences& all, const checkers::Verdict& verdict,
                               const Headline& headline) {
    using checkers::Impact;
    const bool is_repeated = headline.impact && headline.impact->impact == Impact::kRepeated;
    if (!is_repeated && !headline.is_about_service) return;
    for (const checkers::ClientError& error : verdict.run_impact.client_errors) {
        for (const ErrorAdvice& row : kErrorAdvice) {
            const auto has_key = [&](const std::string& each) {
                return each.find(row.key) != each.npos;
            };
            const bool concerns_result =
                error.call == "commit" || (headline.is_about_service && error.call == "send");
            if (concerns_result && error.kind == row.kind && std::ranges::none_of(all, has_key))
                all.push_back(fmt::format(fmt::runtime(row.advice), error.client));
        }
    }
    if (const checkers::ThrottledClient* client = throttled_client(verdict, headline))
        all.insert(all.begin(),
                   fmt::format("Raise the quota {}, or reduce the traffic. Cost: other "
                               "clients get a smaller share.",
                               client->quota));
    const bool is_allowed_repeat = is_repeated && headline.about && !headline.about->caveat &&
                                   headline.about->promise != checkers::Promise::kPromised &&
                                   std::ranges::count(verdict.groups, headline.impact->group,
                                                      &checkers::GroupSummary::group) > 0;
    if (all.empty() && is_allowed_repeat) {
        all.emplace_back(
            "No setting prevents all such duplicates. Make the processing idempotent, or write its "
            "results and the offsets in one transaction.");
    }
}

/// Explains why retention deleted unread records too early, and adds advice. Retention computes the
/// age of a record from its timestamp. This function handles timestamps that are clearly wrong,
/// because they make the records appear older than the run.
void add_old_timestamps(Story& story, const checkers::Verdict& verdict, const StoryEvents& events) {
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
        // If the verdict has a known cause (a caveat), the error was in the broker's clock. We then
        // omit the following advice, because the producer's timestamps were correct.
        if (!verdict.caveats().empty()) return;
        story.advice.insert(story.advice.begin(),
                            "Correct the timestamps that the producer sets, or set "
                            "message.timestamp.type=LogAppendTime on the topic.");
        return;
    }
}

/// Returns the sentences that follow the headline. They say whether Kafka allows the result, give
/// its known cause, and list other important effects.
std::vector<std::string> reasons_for(const RunSummary& run, const Headline& headline) {
    Sentences all;
    const checkers::ClientOutage* outage = longest_outage(run.verdict.run_impact);
    if (headline.is_about_service && !headline.limit && outage &&
        outage->length() > kOrdinaryFailover)
        add_sentence(all, outage->cause);
    if (const checkers::ThrottledClient* client = throttled_client(run.verdict, headline))
        add_sentence(all, in_words(*client));
    add_cause(all, headline);
    add_responsible(all, run.verdict, headline);
    add_other_effects(all, run.verdict, headline);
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
    if (code > 2 || (code == 1 && objections.empty()))
        return fmt::format("The exit code is {}, because of the error in the notes below.", code);
    return fmt::format("The exit code is {}, because {}.", code,
                       code == 0   ? why_not_failed(run.verdict, headline)
                       : code == 1 ? why_failed(objections.front())
                                   : "the result is undecided");
}

/// Returns one paragraph for each change that would have prevented the result, with its cost.
/// Returns nothing for a run in which nothing went wrong.
std::vector<std::string> advice_for(const checkers::Verdict& verdict, const Headline& headline) {
    Sentences all;
    if (headline.tone == Tone::kGood) return all;
    // Advice about settings assumes a client that follows the protocol.
    const PropertyVerdict* failure = failure_with_party(verdict, headline);
    if (failure && !failure->caveat && failure->responsible->party == checkers::Party::kLibrary)
        return {
            "Try the newest release of the client library. If it also fails, report this run to "
            "its maintainers."};
    const auto& refusals = verdict.run_impact.refusals;
    if (!refusals.empty()) {
        const std::string& fix =
            std::ranges::max_element(refusals, {}, &checkers::AccessRefusal::times)->remedy;
        add_sentence(all, fix);
        // If the advice ends with a Kafka shell command, remove the final full stop. Otherwise the
        // user might copy the full stop as part of the command.
        if (fix.find("kafka-") != fix.npos) all.back().pop_back();
    }
    bool has_own_fix = !refusals.empty();
    for (const checkers::Obstacle* each : main_obstacles(verdict, headline)) {
        add_sentence(all, each->fix);
        has_own_fix |= headline.about && headline.about->reason == each->cause;
    }
    const auto change = [](const checkers::Advice& each) {
        // Advice entries with equal tuples are merged into one sentence. If the proposed value is
        // the client's own name, the tuple omits it, so that the entries of different clients are
        // equal.
        return std::tuple(each.key, each.proposed == each.where ? "" : each.proposed, each.present,
                          each.cost);
    };
    for (const checkers::Advice& advice : verdict.advice) {
        std::vector<std::string> where;
        for (const checkers::Advice& each : verdict.advice) {
            if (change(each) == change(advice) && !sim::contains(where, each.where))
                where.push_back(each.where);
        }
        add_sentence(all, fmt::format("{} Cost: {}", change_in_words(advice, where), advice.cost));
    }
    if (!has_own_fix && headline.about && headline.about->caveat)
        add_workaround(all, verdict, *headline.about->caveat);
    add_advice_without_values(all, verdict, headline);
    return all;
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
    if (story.reasons.empty() && has_effect(story.headline)) {
        // No guarantee or outage explains the result, so use the clients' errors instead.
        story.reasons = main_errors(run.verdict);
    }
    find_steps(story, run, events);
    std::string told = fmt::format("{} {}", story.headline.sentence, fmt::join(story.reasons, " "));
    for (const StoryStep& step : story.steps) told += step.sentence;
    // If the events that show the violation (its witness) are not available, the steps cannot
    // explain the violation. So we show the violation's summary instead.
    const checkers::PropertyVerdict* about = story.headline.about;
    if (about && events.witness.empty() && told.find(about->summary) == std::string::npos)
        story.reasons.insert(story.reasons.begin(), as_sentence(about->summary));
    story.clients = seen_by_clients(run.verdict, told);
    story.advice = advice_for(run.verdict, story.headline);
    add_old_timestamps(story, run.verdict, events);
    return story;
}

std::string story_time(std::int64_t at_ns) {
    const std::int64_t ms = (std::abs(at_ns) + 500'000) / 1'000'000;
    return fmt::format("{}{}.{:03} s", at_ns < 0 && ms > 0 ? "-" : "", ms / 1000, ms % 1000);
}

}  // namespace assize::reports
