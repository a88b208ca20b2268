#include "checkers/app/app_verdict.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/app/client_error.h"
#include "checkers/app/client_protocol.h"
#include "checkers/app/comparison.h"
#include "checkers/app/listed_story.h"
#include "checkers/app/order.h"
#include "checkers/app/results.h"
#include "checkers/app/story.h"
#include "checkers/core/property_table.h"
#include "sim/stable_sort.h"

namespace assize::checkers::app {

namespace {

// --- Deliveries that the scenario does not name.

/// Returns the default delivery for the accepted IDs, if the traffic clearly shows one. The
/// application must have written exactly one topic. Most records of that topic must have an
/// accepted ID, and these IDs must be distinct.
std::optional<DeliveryRule> default_for_accepted(const Traffic& traffic) {
    const std::vector<std::string> topics = traffic.topics_written();
    if (topics.size() != 1) return std::nullopt;
    const DeliveryRule delivery{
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

bool has_delivery_of_accepted(const std::vector<DeliveryRule>& all) {
    return std::ranges::any_of(all, [](const DeliveryRule& each) { return each.from.empty(); });
}

std::vector<DeliveryRule> with_defaults(const Traffic& traffic) {
    std::vector<DeliveryRule> all = traffic.setup.deliveries;
    for (const auto& lines : traffic.history.processed()) {
        const DeliveryRule of_lines{.from = lines.first.second,
                                    .to = "",
                                    .group = lines.first.first,
                                    .at_most_once = false,
                                    .is_default = true};
        const auto is_same = [&](const DeliveryRule& each) {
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
                                          const std::vector<DeliveryRule>& all) {
    if (!traffic.history.accepted().empty() && !has_delivery_of_accepted(all)) {
        const std::vector<std::string> written = traffic.topics_written();
        return check_of_topics(
            fmt::format("whether the {} accepted IDs were delivered, because it is not clear which "
                        "topic and which part of a record has them",
                        traffic.history.accepted().size()),
            "", written.empty() ? "TOPIC" : written.front());
    }
    if (!all.empty() || !traffic.setup.has_only_deliveries()) return std::nullopt;
    const auto pipeline = traffic.apparent_pipeline();
    if (!pipeline && !traffic.setup.timeout) return std::nullopt;
    if (!pipeline) {
        const std::vector<std::string> written = traffic.topics_written();
        return MissingCheck{
            "the results of the application. To compare them with a run without faults, add these "
            "lines to the scenario (see docs/guides/services.md).",
            {"[[app.result]]",
             written.empty() ? R"(of = { command = "COMMAND THAT PRINTS THE RESULT" })"
                             : fmt::format("of = \"{}\"", written.back()),
             R"(compare = "records"    # or "distinct-records", or "last-value-per-key")"}};
    }
    return check_of_topics(
        fmt::format("whether each record of {} reached {} once", pipeline->from, pipeline->to),
        pipeline->from, pipeline->to);
}

/// Returns the guarantees of the cluster that also depend on a check of the application that did
/// not pass. Requests show which records a group received, but not which records it processed.
std::vector<Property> unproven_guarantees(const Traffic& traffic,
                                          const std::vector<Findings>& all) {
    const auto holds = [&](Property property) {
        const Findings& found = *sim::find_by(all, property, &Findings::property);
        return found.violations.empty() && found.doubts.empty();
    };
    std::vector<Property> unproven;
    const std::vector<std::string> read = traffic.topics_read();
    const bool has_group = std::ranges::any_of(
        read, [&](const std::string& topic) { return !traffic.groups_of({topic, ""}).empty(); });
    if (has_group && !holds(Property::kAppAtLeastOnce)) unproven.push_back(Property::kAtLeastOnce);
    if (has_group && !holds(Property::kAppAtMostOnce)) unproven.push_back(Property::kAtMostOnce);
    if (holds(Property::kAppAtLeastOnce) && holds(Property::kAppAtMostOnce)) return unproven;
    if (!read.empty() || !traffic.topics_written().empty())
        unproven.push_back(Property::kExactlyOnce);
    return unproven;
}

// --- The two guarantees: at-least-once and at-most-once.

/// Describes how to check one of the two guarantees.
struct Side {
    Property property;
    bool DeliveryRule::* is_guaranteed;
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
    {Property::kAppAtLeastOnce, &DeliveryRule::at_least_once,
     [](const Comparison& each) { return each.summary.lost; }, &Comparison::first_lost,
     &Comparison::doubt_of_loss, &tell_loss, Impact::kLost, "never reached {}", Impact::kSkipped,
     "were never processed by group {}"},
    {Property::kAppAtMostOnce, &DeliveryRule::at_most_once,
     [](const Comparison& each) { return each.summary.repeated; }, &Comparison::first_repeated,
     &Comparison::doubt_of_repeat, &tell_repeat, Impact::kRepeated, "reached {} more than once",
     Impact::kRepeated, "were processed more than once by group {}"},
    {Property::kAppAtMostOnce, &DeliveryRule::at_most_once,
     [](const Comparison& each) { return each.aborted; }, &Comparison::first_aborted,
     &Comparison::doubt_of_repeat, &tell_aborted, Impact::kWrong, "were aborted, and reached {}",
     Impact::kWrong, "were aborted, and processed by group {}"},
};

std::string inputs_in_words(const DeliveryRule& delivery, const Traffic& traffic) {
    if (!delivery.from.empty()) return "records of " + delivery.from;
    return traffic.history.accepted().empty() ? "records" : "accepted records";
}

ImpactTotal impact_on_delivery(const Side& side, const DeliveryRule& delivery,
                               const Comparison& found, const Traffic& traffic) {
    const DeliverySummary& sum = found.summary;
    const std::string records = inputs_in_words(delivery, traffic);
    const std::string what = delivery.to.empty()
                                 ? fmt::format(fmt::runtime(side.what_in_group), delivery.group)
                                 : fmt::format(fmt::runtime(side.what_in_topic), delivery.to);
    const bool has_more = side.in_topic == Impact::kRepeated && sum.extra_copies > sum.repeated;
    const std::string copies = has_more ? fmt::format(" ({} extra copies)", sum.extra_copies) : "";
    const bool is_skipped =
        side.in_topic == Impact::kLost && is_passed_over(*found.first_lost, delivery, traffic);
    return {.impact = delivery.to.empty() || is_skipped ? side.in_group : side.in_topic,
            .records = side.cases(found),
            .of = sum.records + (side.in_topic == Impact::kWrong ? found.aborted : 0),
            .what = records + " " + what + copies};
}

/// Collects the findings of one of the two guarantees, for all deliveries.
class DeliveryFindings {
public:
    DeliveryFindings(Property property, const Traffic& traffic)
        : traffic_(traffic), findings_{.property = property} {}

    void check(const Side& side, const DeliveryRule& delivery, Comparison& found) {
        DeliverySummary& sum = found.summary;
        const bool is_asked = delivery.*side.is_guaranteed;
        const std::string target = delivery.to.empty() ? "group " + delivery.group : delivery.to;
        Guarantee guarantee{
            Guaranteed{is_asked},
            fmt::format("{} {} delivery to {}",
                        delivery.is_default ? "the report implies" : "the scenario asks for",
                        sum.guarantee, target)};
        if (!findings_.guarantee || guarantee.guaranteed > findings_.guarantee->guaranteed) {
            findings_.guarantee = guarantee;
            findings_.exposure = {{"records", sum.records}};
        }
        PropertyVerdict description;
        const std::string& doubt = found.*side.doubt;
        if (side.cases(found) > 0) {
            sum.causes.push_back(side.tell(*(found.*side.first), delivery, traffic_, description));
            name_listings(delivery, traffic_.history, description);
            impacts_.push_back({client_error(description, guarantee, side.cases(found)),
                                impact_on_delivery(side, delivery, found, traffic_),
                                inputs_in_words(delivery, traffic_) + " for " + target});
            impacts_.back().impact.sentence = description.summary;
        } else if (!doubt.empty()) {
            // A delivery that the scenario does not declare must not make the run undecided.
            if (delivery.is_default) guarantee.guaranteed = Guaranteed::kNo;
            if (is_asked && delivery.is_default) sum.causes.push_back("undecided: " + doubt);
            description.summary = fmt::format("delivery to {}: {}", target, doubt);
            (is_asked ? findings_.doubts : unasked_doubts_)
                .push_back(client_error(description, guarantee, 0));
            findings_.reports_doubts_first |= guarantee.is_guaranteed();
        } else {
            findings_.was_tested = true;
        }
    }

    void add_to(OutsideEvidence& outside) {
        // The verdict describes the first promised violation, so put the largest one first.
        sim::stable_sort(impacts_, std::greater(), [](const auto& each) {
            return std::pair(each.violation.guarantee->guaranteed, each.violation.cases);
        });
        for (auto& [violation, impact, subject] : impacts_) {
            const bool is_described =
                violation.guarantee->is_guaranteed() || !findings_.reports_doubts_first;
            if (findings_.violations.empty() && is_described) {
                impact.property = to_string(findings_.property);
            } else {
                impact.what = subject;  // The report adds a verb to an impact without a property.
            }
            findings_.violations.push_back(std::move(violation));
            outside.impacts.push_back(std::move(impact));
        }
        PropertyVerdict unknown;
        unknown.summary = "requests do not show it: see docs/guides/applications.md";
        unasked_doubts_.push_back(
            client_error(unknown, not_guaranteed("the scenario has no [[app.delivery]]"), 0));
        if (!findings_.was_tested && findings_.doubts.empty()) findings_.doubts = unasked_doubts_;
        outside.findings.push_back(std::move(findings_));
    }

private:
    struct ViolatedDelivery {
        Violation violation;
        ImpactTotal impact;
        std::string subject;  // For example "records of orders for invoices".
    };

    const Traffic& traffic_;
    Findings findings_;
    std::vector<ViolatedDelivery> impacts_;
    std::vector<Violation> unasked_doubts_;
};

}  // namespace

void check_application(const AppSetup& setup, const AppHistory& history, CheckerSet& cluster,
                       OutsideEvidence& outside) {
    const Traffic traffic(setup, history, cluster.run_state());
    const std::vector<DeliveryRule> all = with_defaults(traffic);
    std::vector<Comparison> found;
    for (const DeliveryRule& each : all) found.push_back(compare(each, all, traffic));
    for (const Property property : {Property::kAppAtLeastOnce, Property::kAppAtMostOnce}) {
        DeliveryFindings findings(property, traffic);
        for (const Side& side : kSides) {
            for (std::size_t i = 0; side.property == property && i < all.size(); ++i)
                findings.check(side, all[i], found[i]);
        }
        findings.add_to(outside);
    }
    check_order(traffic, cluster, outside);
    check_results(traffic, outside);
    check_exit_of_check(traffic, outside);
    outside.is_app_unchecked = setup.timeout && all.empty() && setup.has_only_deliveries();
    if (const auto* load = history.end_of(model::AppCommand::kLoad); load && load->status != 0)
        outside.unknowns.push_back(failure_in_words("the load", load));
    std::vector<Breach> derived;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (!all[i].at_least_once || found[i].summary.lost == 0) continue;
        if (auto breach = breach_behind(*found[i].first_lost, all[i], traffic))
            derived.push_back(std::move(*breach));
    }
    for (Comparison& each : found) outside.deliveries.push_back(std::move(each.summary));
    if (auto check = missing_check(traffic, all))
        outside.missing_checks.push_back(std::move(*check));
    // An application that reports accepted records relies on their check.
    if (!history.accepted().empty() && !has_delivery_of_accepted(all))
        outside.unknowns.emplace_back("the accepted records were not found in a single topic");
    outside.unproven = unproven_guarantees(traffic, outside.findings);
    check_client_protocol(traffic, derived, cluster, outside);
    if (history.damaged_lines() > 0)
        outside.unknowns.emplace_back("the report of the application has lines that are damaged");
}

}  // namespace assize::checkers::app
