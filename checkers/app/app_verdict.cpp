#include "checkers/app/app_verdict.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/app/client_protocol.h"
#include "checkers/app/comparison.h"
#include "checkers/app/order.h"
#include "checkers/app/story.h"
#include "checkers/core/property_table.h"
#include "checkers/explain/impact/impact_totals.h"

namespace assize::checkers::app {

namespace {

// --- Deliveries that the scenario does not name.

/// Returns the default delivery for the accepted IDs, if the traffic clearly shows one. The
/// application must have written exactly one topic. Most records of that topic must have an
/// accepted ID, and these IDs must be distinct.
std::optional<Delivery> default_for_accepted(const Traffic& traffic) {
    const std::vector<std::string> topics = traffic.topics_written();
    if (topics.size() != 1) return std::nullopt;
    const Delivery delivery{
        .from = "", .to = topics.front(), .at_most_once = false, .is_default = true};
    std::set<std::int64_t> matched;
    std::size_t records = 0;
    for (const Item& each : traffic.outputs_of(delivery)) {
        if (each.identity == Item::kNoIdentity) continue;
        records += 1;
        const std::string& text =
            traffic.history.text_of(static_cast<std::uint32_t>(each.identity));
        if (traffic.history.was_accepted(text)) matched.insert(each.identity);
    }
    return matched.size() * 2 > records ? std::optional(delivery) : std::nullopt;
}

bool has_delivery_of_accepted(const std::vector<Delivery>& all) {
    return std::ranges::any_of(all, [](const Delivery& each) { return each.from.empty(); });
}

std::vector<Delivery> with_defaults(const Traffic& traffic) {
    std::vector<Delivery> all = traffic.setup.deliveries;
    for (const auto& lines : traffic.history.processed()) {
        const Delivery of_lines{.from = lines.first.second,
                                .to = "",
                                .group = lines.first.first,
                                .at_most_once = false,
                                .is_default = true};
        const auto is_same = [&](const Delivery& each) {
            return each.group == of_lines.group && each.from == of_lines.from;
        };
        if (std::ranges::none_of(traffic.setup.deliveries, is_same)) all.push_back(of_lines);
    }
    if (traffic.history.accepted().empty() || has_delivery_of_accepted(all)) return all;
    if (const auto delivery = default_for_accepted(traffic)) all.push_back(*delivery);
    return all;
}

// --- Checks that the scenario does not request.

MissingCheck check_of_topics(std::string sentence, const std::string& from, const std::string& to) {
    const auto key_of = [](const std::string& topic) {
        return fmt::format(
            fmt::runtime(topic.find('.') == topic.npos ? "{} = \"value\"" : "\"{}\" = \"value\""),
            topic);
    };
    return {
        std::move(sentence) +
            ". To check it, add these lines to the scenario. `identity` is the part that "
            "identifies a record: key, value, header:NAME or json:PATH.",
        {"[app]",
         fmt::format("identity = {{ {}{} }}", from.empty() ? "" : key_of(from) + ", ", key_of(to)),
         fmt::format("delivery = [{{ {}to = \"{}\", guarantee = \"exactly-once\" }}]",
                     from.empty() ? "" : "from = \"" + from + "\", ", to)}};
}

/// Suggests a check that is missing from the scenario. A check is suggested if the application
/// reported IDs, or if its traffic looks like a pipeline.
std::optional<MissingCheck> missing_check(const Traffic& traffic,
                                          const std::vector<Delivery>& all) {
    if (!traffic.history.accepted().empty() && !has_delivery_of_accepted(all)) {
        const std::vector<std::string> written = traffic.topics_written();
        return check_of_topics(
            fmt::format("whether the {} accepted IDs were delivered, because it is not clear which "
                        "topic and which part of a record has them",
                        traffic.history.accepted().size()),
            "", written.empty() ? "TOPIC" : written.front());
    }
    const auto pipeline = all.empty() ? traffic.apparent_pipeline() : std::nullopt;
    if (!pipeline) return std::nullopt;
    return check_of_topics(
        fmt::format("whether each record of {} reached {} once", pipeline->from, pipeline->to),
        pipeline->from, pipeline->to);
}

/// Some guarantees depend on the application as well as on the cluster. This function marks such a
/// guarantee as undecided unless the checks of the application passed. The requests alone are not
/// enough: they show which records a group received, but not which records it processed.
void withdraw_unknown(const Traffic& traffic, Verdict& verdict) {
    const auto holds = [&](Property property) {
        return verdict.find(property)->status == Status::kHeld;
    };
    const auto withdraw = [&](Property property) {
        const auto found =
            std::ranges::find(verdict.properties, to_string(property), &PropertyVerdict::name);
        if (found->status != Status::kHeld) return;
        found->status = Status::kUndecided;
        found->promise = Promise::kNone;
        found->reason = "it also depends on the real application";
        found->summary =
            "the cluster did its part; see app.at-least-once and app.at-most-once for the rest";
    };
    const std::vector<std::string> read = traffic.topics_read();
    const bool has_group = std::ranges::any_of(
        read, [&](const std::string& topic) { return !traffic.groups_of({topic, ""}).empty(); });
    if (has_group && !holds(Property::kAppAtLeastOnce)) withdraw(Property::kAtLeastOnce);
    if (has_group && !holds(Property::kAppAtMostOnce)) withdraw(Property::kAtMostOnce);
    if (holds(Property::kAppAtLeastOnce) && holds(Property::kAppAtMostOnce)) return;
    if (!read.empty() || !traffic.topics_written().empty()) withdraw(Property::kExactlyOnce);
}

// --- The two guarantees: at-least-once and at-most-once.

/// Describes how to check one of the two guarantees.
struct Side {
    Property property;
    bool Delivery::* is_promised;
    std::int64_t (*cases)(const Comparison&);
    std::optional<Case> Comparison::* first;
    std::string Comparison::* doubt;
    decltype(&tell_loss) tell;
    Impact in_topic;
    std::string_view what_in_topic;
    Impact in_group;
    std::string_view what_in_group;
};
constexpr Side kSides[] = {
    {Property::kAppAtLeastOnce, &Delivery::at_least_once,
     [](const Comparison& each) { return each.summary.lost; }, &Comparison::first_lost,
     &Comparison::doubt_of_loss, &tell_loss, Impact::kLost, "never reached {}", Impact::kSkipped,
     "were never processed by group {}"},
    {Property::kAppAtMostOnce, &Delivery::at_most_once,
     [](const Comparison& each) { return each.summary.repeated; }, &Comparison::first_repeated,
     &Comparison::doubt_of_repeat, &tell_repeat, Impact::kRepeated, "reached {} more than once",
     Impact::kRepeated, "were processed more than once by group {}"},
    {Property::kAppAtMostOnce, &Delivery::at_most_once,
     [](const Comparison& each) { return each.aborted; }, &Comparison::first_aborted,
     &Comparison::doubt_of_repeat, &tell_aborted, Impact::kWrong, "were aborted, and reached {}",
     Impact::kWrong, "were aborted, and processed by group {}"},
};

/// The verdict on one guarantee for one delivery.
struct Answer {
    PropertyVerdict property;
    std::optional<ImpactTotal> impact = std::nullopt;
    int urgency = 0;
};

Answer answer_for(const Side& side, const Delivery& delivery, Comparison& found,
                  const Traffic& traffic) {
    DeliverySummary& sum = found.summary;
    const bool is_asked = delivery.*side.is_promised;
    const std::string target = delivery.to.empty() ? "group " + delivery.group : delivery.to;
    Answer answer{
        {.name = std::string(to_string(side.property)),
         .promise = is_asked ? Promise::kPromised : Promise::kNone,
         .reason = fmt::format("{} {} delivery to {}",
                               delivery.is_default ? "the report implies" : "the scenario asks for",
                               sum.guarantee, target),
         .status = Status::kHeld,
         .cases = side.cases(found),
         .exposure = {{"records", sum.records}}}};
    PropertyVerdict& property = answer.property;
    answer.urgency = is_asked ? 2 : 1;
    if (property.cases > 0) {
        property.status = Status::kViolated;
        answer.urgency = is_asked ? 6 : 4;
        sum.causes.push_back(side.tell(*(found.*side.first), delivery, traffic, property));
        const bool has_source = !delivery.from.empty() || !traffic.history.accepted().empty();
        const std::string records = !delivery.from.empty() ? "records of " + delivery.from
                                    : has_source           ? "accepted records"
                                                           : "records";
        const std::string what = delivery.to.empty()
                                     ? fmt::format(fmt::runtime(side.what_in_group), delivery.group)
                                     : fmt::format(fmt::runtime(side.what_in_topic), delivery.to);
        const bool has_more = side.in_topic == Impact::kRepeated && sum.extra_copies > sum.repeated;
        const std::string copies =
            has_more ? fmt::format(" ({} extra copies)", sum.extra_copies) : "";
        answer.impact = {.impact = delivery.to.empty() ? side.in_group : side.in_topic,
                         .records = property.cases,
                         .of = sum.records + (side.in_topic == Impact::kWrong ? found.aborted : 0),
                         .what = records + " " + what + copies,
                         .property = {},
                         .sentence = property.summary};
    } else if (const std::string& doubt = found.*side.doubt; !doubt.empty()) {
        property.status = Status::kUndecided;
        property.summary = fmt::format("delivery to {}: {}", target, doubt);
        // A delivery that the scenario does not declare (`is_default`) must not change the exit
        // code merely because it is undecided. So mark it as not promised.
        if (delivery.is_default) property.promise = Promise::kNone;
        answer.urgency = !is_asked ? 0 : delivery.is_default ? 3 : 5;
        if (is_asked && delivery.is_default) sum.causes.push_back("undecided: " + doubt);
    }
    return answer;
}

void add_property(Property property, const std::vector<Delivery>& all,
                  std::vector<Comparison>& found, const Traffic& traffic, Verdict& verdict) {
    std::vector<Answer> answers;
    for (const Side& side : kSides) {
        for (std::size_t i = 0; side.property == property && i < all.size(); ++i)
            answers.push_back(answer_for(side, all[i], found[i], traffic));
    }
    answers.push_back(
        {.property = {.name = std::string(to_string(property)),
                      .reason = "the scenario has no [[app.delivery]]",
                      .status = Status::kUndecided,
                      .summary = "requests do not show it: see docs/applications.md"}});
    Answer& worst = *std::ranges::max_element(answers, {}, [](const Answer& each) {
        return std::pair(each.urgency, each.property.cases);
    });
    if (worst.impact) worst.impact->property = worst.property.name;
    verdict.properties.push_back(worst.property);
    for (const Answer& each : answers) {
        if (each.impact) verdict.run_impact.impacts.push_back(*each.impact);
    }
}

}  // namespace

void add_app_verdict(const AppSetup& setup, const AppHistory& history, const RunState& run,
                     Verdict& verdict) {
    const Traffic traffic(setup, history, run);
    const std::vector<Delivery> all = with_defaults(traffic);
    std::vector<Comparison> found;
    for (const Delivery& each : all) found.push_back(compare(each, all, traffic));
    for (const Property each : {Property::kAppAtLeastOnce, Property::kAppAtMostOnce})
        add_property(each, all, found, traffic, verdict);
    add_order(traffic, verdict);
    std::vector<Breach> derived;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (!all[i].at_least_once || found[i].summary.lost == 0) continue;
        if (auto breach = breach_behind(*found[i].first_lost, all[i], traffic))
            derived.push_back(std::move(*breach));
    }
    for (Comparison& each : found) verdict.deliveries.push_back(std::move(each.summary));
    if (auto check = missing_check(traffic, all))
        verdict.missing_checks.push_back(std::move(*check));
    withdraw_unknown(traffic, verdict);
    add_client_protocol(traffic, derived, verdict);

    sort_worst_first(verdict.run_impact.impacts);
    if (history.damaged_lines() > 0)
        verdict.unknowns.emplace_back("the report of the application has lines that are damaged");
    settle(verdict);
}

}  // namespace assize::checkers::app
