#include "scenarios/plan/records/send_stream.h"

#include <algorithm>
#include <string>

#include "sim/reseeding.h"

namespace assize::scenarios {

namespace {

constexpr std::int64_t kMaxListedSends = 10'000;

sim::Duration mean_interval(const SendRule& rule) {
    return rule.rate ? sim::Duration::seconds(1) / *rule.rate : *rule.every;
}

}  // namespace

SendStream::SendStream(const ProducerPlan& plan) : plan_(plan) {
    if (!plan.rule) return;
    const SendRule& rule = *plan.rule;
    const auto own = sim::Random(rule.seed).split("plan").split("producers").split(plan.name);
    times_ = own.split("times");
    keys_ = own.split("keys");
    tombstones_ = own.split("tombstones");
    at_ = rule.from;
    drawn_.topic = rule.topic;
    drawn_.partition = rule.partition;
    draw();
}

const SendPlan* SendStream::peek() const {
    if (!plan_.rule) return index_ < plan_.sends.size() ? &plan_.sends[index_] : nullptr;
    const SendRule& rule = *plan_.rule;
    const bool has_all = rule.records && static_cast<std::int64_t>(index_) >= *rule.records;
    return has_all || at_ >= rule.until ? nullptr : &drawn_;
}

void SendStream::pop() {
    index_ += 1;
    if (plan_.rule) draw();
}

void SendStream::skip_to(sim::Duration time) {
    while (peek() && peek()->at < time) pop();
}

void SendStream::draw() {
    const SendRule& rule = *plan_.rule;
    const sim::WithoutReseeding as_planned;
    if (rule.rate) {
        at_ += times_.exponential(mean_interval(rule));
    } else {
        // Shorten the first interval by a random amount, so that producers do not send in lockstep.
        at_ += index_ == 0 ? times_.between(sim::Duration::zero(), *rule.every) : *rule.every;
    }
    drawn_.at = sim::Duration::microseconds(at_ / sim::Duration::microseconds(1));
    if (rule.keys > 0) drawn_.key = 'k' + std::to_string(keys_.between(1, rule.keys));
    const bool is_null =
        rule.tombstones != sim::Chance::never() && tombstones_.happens(rule.tombstones);
    drawn_.value_bytes = is_null ? kTombstone : rule.value_bytes;
}

std::int64_t expected_sends(const std::vector<ProducerPlan>& producers) {
    constexpr std::int64_t kAgainstOverflow = 1'000'000'000'000'000'000;
    std::int64_t sum = 0;
    for (const ProducerPlan& each : producers) {
        sum += std::ssize(each.sends);
        if (!each.rule || each.rule->until <= each.rule->from) continue;
        const std::int64_t sends = (each.rule->until - each.rule->from) / mean_interval(*each.rule);
        sum = std::min(sum + std::min(sends, each.rule->records.value_or(sends)), kAgainstOverflow);
    }
    return sum;
}

void list_sends_if_few(std::vector<ProducerPlan>& producers) {
    if (expected_sends(producers) > kMaxListedSends) return;
    for (ProducerPlan& each : producers) {
        if (!each.rule) continue;
        for (SendStream sends(each); sends.peek(); sends.pop()) each.sends.push_back(*sends.peek());
        each.rule.reset();
    }
}

}  // namespace assize::scenarios
