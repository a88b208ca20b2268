#include "checkers/properties/quota/quota_respected.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <limits>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

constexpr std::string_view kMutationRate = "controller_mutation_rate";

std::string charged_client(const model::QuotaCharged& charge) {
    return fmt::format("user {} with client id {}", charge.user, charge.client_id);
}

}  // namespace

std::int64_t QuotaRespected::Usage::after(sim::Duration time) const {
    if (sums.empty()) return 0;
    const auto later =
        std::ranges::partition_point(sums, [&](const auto& sum) { return sum.first <= time; });
    return sums.back().second - (later == sums.begin() ? 0 : std::prev(later)->second);
}

void QuotaRespected::on_event(const Events& event) {
    if (const auto* applied = event.as<model::MetadataApplied>()) return on_applied(*applied);
    if (const auto* changed = event.as<model::QuotaChanged>()) {
        records_.push_back({event.id, changed->epoch, changed->offset, std::string(changed->entity),
                            std::string(changed->key), changed->value});
        return;
    }
    const model::QuotaCharged& charge = *event.as<model::QuotaCharged>();
    throttled_until_ = std::max(throttled_until_, event.at + charge.throttle);
    if (is_metadata_lost_ || !event.emitter) return;
    const Node node{event.emitter->process, event.emitter->incarnation};
    const Quota quota = quota_of(charge);
    const bool is_throttled = charge.throttle > sim::Duration::zero();
    findings_.exposure["throttled"] += is_throttled ? 1 : 0;
    if (charge.key != kMutationRate) check_muting(event, node);
    if (quota.record) {
        findings_.exposure["requests_with_quota"] += 1;
        findings_.was_tested = true;
        check_rate(event, node, quota);
        if (charge.key == "consumer_byte_rate") check_progress(event, node, *quota.record);
    } else if (is_throttled) {
        report(event, "was throttled by a quota that does not exist",
               fmt::format("no throttling: the node knows no {} for it", charge.key),
               fmt::format("a throttle time of {} ms", sim::whole_ms(charge.throttle)),
               {{quota.removal ? quota.removal->event : sim::EventId(0), "the quota is removed"}});
    }
}

void QuotaRespected::on_applied(const model::MetadataApplied& applied) {
    // Snapshots can be ignored, because some node has already applied their records one by one.
    if (applied.snapshot) return;
    for (Record& record : records_) {
        if (record.offset < applied.from || record.offset >= applied.end) continue;
        const auto next = std::ranges::upper_bound(applied.epoch_begins, record.offset);
        const auto index = static_cast<std::size_t>(next - applied.epoch_begins.begin());
        const bool is_applied = index > 0 && applied.epochs.at(index - 1) == record.epoch;
        is_metadata_lost_ |= record.is_committed && !is_applied;
        record.is_committed |= is_applied;
    }
}

QuotaRespected::Quota QuotaRespected::quota_of(const model::QuotaCharged& charge) const {
    const std::string user = fmt::format("user {}", charge.user);
    const std::string client = fmt::format("client-id {}", charge.client_id);
    const std::string both = user + " and " + client;
    // The quota entities in Kafka's documented order of precedence. In each pair, the first string
    // is the entity, and the second string identifies the clients that share its quota.
    const std::pair<std::string, const std::string&> entities[] = {
        {both, both},
        {user + " and default client-id", both},
        {user, user},
        {"default user and " + client, both},
        {"default user and default client-id", both},
        {"default user", user},
        {client, client},
        {"default client-id", client}};
    Quota quota;
    for (const auto& entity : entities) {
        if (charge.client_id.empty() && entity.second != user) continue;
        const auto last = std::find_if(records_.rbegin(), records_.rend(), [&](const Record& each) {
            return each.is_committed && each.offset < charge.metadata_end &&
                   each.key == charge.key && each.entity == entity.first;
        });
        if (last == records_.rend()) continue;
        if (last->value) return {.record = &*last, .clients = entity.second};
        if (!quota.removal || quota.removal->event < last->event) quota.removal = &*last;
    }
    return quota;
}

void QuotaRespected::check_rate(const Events& event, const Node& node, const Quota& quota) {
    const model::QuotaCharged& charge = *event.as<model::QuotaCharged>();
    const bool is_mutation = charge.key == kMutationRate;
    // The quota per second, rounded down to an integer.
    const std::int64_t rate = *quota.record->value;
    // Mutations are counted separately for each quota record, because tokens that a client used
    // under an earlier, higher quota do not count against the new quota.
    const std::string key = is_mutation ? std::to_string(quota.record->offset) : quota.record->key;
    Usage& usage = usage_[{node, key, quota.clients}];
    const sim::Duration all = charge.window * charge.windows;
    const std::int64_t recent = usage.after(charge.clock - all);
    const std::int64_t older = usage.after(charge.clock - all - charge.window);
    if (!charge.rejected) {
        const std::int64_t before = usage.sums.empty() ? 0 : usage.sums.back().second;
        usage.sums.emplace_back(charge.clock, before + charge.amount);
    }
    std::int64_t least = 0;
    std::int64_t most = std::numeric_limits<std::int32_t>::max();
    if (is_mutation) {
        least = recent * 1000 / (rate + 1) > 2 * sim::whole_ms(all) ? 1 : 0;
    } else if (rate > 0) {
        const std::int64_t window = sim::whole_ms(charge.window);
        least = (recent + charge.amount) * 1000 / (rate + 1) - sim::whole_ms(all) - window - 1;
        most = std::clamp<std::int64_t>(
            (older + charge.amount) * 1000 / rate - sim::whole_ms(all) + window + 1, 0, most);
    }
    const std::int64_t throttle = sim::whole_ms(charge.throttle);
    if (throttle >= std::min(least, most) && throttle <= most) return;
    const bool is_short = throttle < most;
    report(event, is_short ? "was not held to its quota" : "was held below its quota",
           fmt::format("a throttle time of at {} {} ms: {} in the last {} ms, with {}={} of {}",
                       is_short ? "least" : "most", is_short ? least : most, recent + charge.amount,
                       sim::whole_ms(all), charge.key, rate, quota.record->entity),
           fmt::format("{} ms", throttle), {{quota.record->event, "the quota is set"}});
}

void QuotaRespected::check_muting(const Events& event, const Node& node) {
    const model::QuotaCharged& charge = *event.as<model::QuotaCharged>();
    Connection& connection = connections_[{node, charge.peer, charge.peer_port}];
    if (charge.clock < connection.muted_until) {
        report(
            event, "was served while it was throttled",
            "no request of the connection is read until its throttle time has passed",
            fmt::format("one {} ms earlier", sim::whole_ms(connection.muted_until - charge.clock)),
            {{connection.muted_at, "the connection is throttled"}});
    }
    connection = {charge.clock + charge.throttle, event.id};
}

void QuotaRespected::check_progress(const Events& event, const Node& node, const Record& quota) {
    const model::QuotaCharged& charge = *event.as<model::QuotaCharged>();
    const std::tuple client{node, std::string(charge.user), std::string(charge.client_id)};
    const sim::Duration longest = charge.window * charge.windows + charge.window;
    if (!charge.rejected || charge.amount * 1000 / (*quota.value + 1) <= sim::whole_ms(longest)) {
        rejections_.erase(client);
        return;
    }
    const auto [first, is_first] = rejections_.try_emplace(client, event.id);
    if (is_first) return;
    report(event, "gets no records: each fetch is too large for its quota",
           fmt::format("some records, with {}={} of {}", charge.key, *quota.value, quota.entity),
           fmt::format("another empty response, in place of {} bytes", charge.amount),
           {{quota.event, "the quota is set"}, {first->second, "the first empty response"}},
           charge.batches > 1 ? Anomaly::kBrokenQuota : Anomaly::kConsumerBehind);
}

void QuotaRespected::report(const Events& event, std::string summary, std::string expected,
                            std::string observed, std::vector<WitnessStep> witness,
                            Anomaly anomaly) {
    summary = charged_client(*event.as<model::QuotaCharged>()) + " " + summary;
    witness.push_back({event.id, "violated here"});
    keep_few(witness);
    const auto describe = [=](PropertyVerdict& verdict) {
        verdict.summary = summary;
        verdict.expected = expected;
        verdict.observed = observed;
        verdict.witness = witness;
    };
    findings_.violations.push_back({anomaly, {}, event.id, describe});
    raise(Property::kQuotaRespected, findings_.violations.back());
}

Findings QuotaRespected::finish(const RunState&) {
    Findings findings = findings_;
    if (!findings.was_tested && findings.violations.empty())
        findings.lacks = "a client that has a quota";
    return findings;
}

}  // namespace assize::checkers
