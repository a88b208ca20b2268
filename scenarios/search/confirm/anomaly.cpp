#include "scenarios/search/confirm/anomaly.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <map>

#include "checkers/core/property_table.h"

namespace assize::scenarios::confirm {

namespace {

using checkers::PropertyVerdict;

std::set<ViolationKind> symptoms_in(const checkers::Verdict& verdict) {
    std::set<ViolationKind> symptoms;
    for (const PropertyVerdict& property : verdict.properties) {
        for (const std::string& kind : property.anomalies)
            symptoms.insert({property.name, kind, property.guaranteed});
    }
    return symptoms;
}

std::set<std::string> stalled_in(const checkers::Verdict& verdict) {
    std::set<std::string> properties;
    for (const ViolationKind& symptom : symptoms_in(verdict)) {
        if (checkers::is_liveness(symptom.property)) properties.insert(symptom.property);
    }
    return properties;
}

/// Returns the kinds of violations that make up the anomaly, keyed by the name of the guarantee.
/// See anomaly_of() for how they are chosen.
std::map<std::string, std::vector<std::string>> finding_in(const checkers::Verdict& whole,
                                                           std::string_view caveat) {
    const auto is_guaranteed = [](const PropertyVerdict& each) {
        return each.guaranteed == checkers::Guaranteed::kYes;
    };
    std::vector<std::function<bool(const PropertyVerdict&)>> ranks{
        [&](const PropertyVerdict& each) { return is_guaranteed(each) && !each.caveat; },
        is_guaranteed, [](const PropertyVerdict&) { return true; }};
    if (!caveat.empty()) {
        ranks = {[caveat](const PropertyVerdict& each) {
            return each.caveat && each.caveat->id == caveat;
        }};
    }
    std::map<std::string, std::vector<std::string>> finding;
    for (const auto& belongs : ranks) {
        for (const PropertyVerdict& each : whole.properties) {
            if (each.has_violation() && belongs(each)) finding[each.name] = each.anomalies;
        }
        if (!finding.empty()) break;
    }
    return finding;
}

/// Returns true if clients would observe the violations in `finding` as `symptom`. Normally the
/// violation and the symptom name the same guarantee. The exception is a transaction that stays
/// open only at the partition leader. The model reports that a consumer does not catch up, but to
/// clients it looks like a transaction that never closes.
bool is_symptom_of(const ViolationKind& symptom,
                   const std::map<std::string, std::vector<std::string>>& finding) {
    if (symptom.property == to_string(checkers::Property::kTransactionsClose) &&
        finding.contains(std::string(to_string(checkers::Property::kConsumersCatchUp))))
        return true;
    const auto kinds = finding.find(symptom.property);
    return kinds != finding.end() && sim::contains(kinds->second, symptom.kind);
}

/// Completes `anomaly` with information from the verdict `whole`. `whole` is based on all events,
/// including the internal events of the nodes, so it knows the causes of violations. `of_clients`
/// is based only on what clients see.
Anomaly explained(Anomaly anomaly, const checkers::Verdict& whole,
                  const checkers::Verdict& of_clients,
                  const std::map<std::string, std::vector<std::string>>& finding) {
    const PropertyVerdict* tried = nullptr;
    // The violated guarantees that are not part of the anomaly, by the reason for leaving them out.
    std::map<std::string_view, std::vector<std::string>> others;
    for (const PropertyVerdict& each : whole.properties) {
        if (!each.has_violation()) continue;
        const auto is_its = [&](const ViolationKind& symptom) {
            return finding.contains(each.name) &&
                   is_symptom_of(symptom, {{each.name, each.anomalies}});
        };
        const PropertyVerdict* seen = of_clients.find(each.name);
        if (std::ranges::any_of(anomaly.symptoms, is_its)) {
            if (!tried || each.guaranteed == checkers::Guaranteed::kYes) tried = &each;
        } else if (seen && seen->has_violation()) {
            others["less serious, or with another cause"].push_back(each.name);
        } else {
            others["only the events inside the nodes show that"].push_back(each.name);
        }
    }
    for (const auto& [why, names] : others)
        anomaly.not_tried.push_back(fmt::format("{}: {}", fmt::join(names, ", "), why));
    if (!tried || tried->guaranteed == checkers::Guaranteed::kYes) return anomaly;
    anomaly.not_guaranteed =
        fmt::format("{} is not guaranteed here: {}", tried->name, tried->reason);
    if (const checkers::CaveatInfo* known = tried->caveat) {
        anomaly.not_guaranteed +=
            fmt::format(" ({} {}; see {})", to_string(known->kind), known->id, known->reference);
    }
    return anomaly;
}

}  // namespace

sim::Result<Anomaly, std::string> anomaly_of(const checkers::Verdict& whole,
                                             const checkers::Verdict& of_clients,
                                             std::string_view caveat) {
    const auto finding = finding_in(whole, caveat);
    if (finding.empty()) {
        return sim::Failure(
            fmt::format("the model violates no guarantee{}{}, so there is nothing to confirm. "
                        "To test a Kafka that differs from the model, use `assize run --on`",
                        caveat.empty() ? "" : " because of ", caveat));
    }
    std::set<ViolationKind> of_safety;
    std::set<ViolationKind> of_liveness;
    for (const ViolationKind& symptom : symptoms_in(of_clients)) {
        if (!is_symptom_of(symptom, finding)) continue;
        (checkers::is_liveness(symptom.property) ? of_liveness : of_safety).insert(symptom);
    }
    if (!of_safety.empty()) return explained({of_safety}, whole, of_clients, finding);
    if (!of_liveness.empty())
        return explained({of_liveness, stalled_in(of_clients)}, whole, of_clients, finding);
    const std::vector<std::string> names = sim::keys_of(finding);
    return sim::Failure(fmt::format(
        "the model violates {}, but only the events inside its nodes show that to the checkers, "
        "and a real Kafka has no such events",
        fmt::join(names, " and ")));
}

bool shows(const Anomaly& anomaly, const checkers::Verdict& verdict) {
    if (!anomaly.stalled.empty() && !std::ranges::includes(anomaly.stalled, stalled_in(verdict)))
        return false;
    return std::ranges::any_of(symptoms_in(verdict), [&](const ViolationKind& symptom) {
        return anomaly.symptoms.contains(symptom);
    });
}

std::string to_words(const Anomaly& anomaly) {
    std::map<std::string, std::vector<std::string>> by_kind;
    for (const ViolationKind& each : anomaly.symptoms) by_kind[each.kind].push_back(each.property);
    std::vector<std::string> parts;
    for (const auto& [kind, properties] : by_kind)
        parts.push_back(fmt::format("{} ({})", kind, fmt::join(properties, ", ")));
    return fmt::format("{}", fmt::join(parts, " or "));
}

}  // namespace assize::scenarios::confirm
