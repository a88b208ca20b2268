#include "checkers/explain/impact/run_times.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>

#include "checkers/explain/impact/fault_times.h"

namespace assize::checkers {

void RunTimes::on_event(const Events& event) {
    times_.grow_to(event.id.value(), times_.empty() ? sim::Instant::never() : times_.back());
    times_.grow_to(event.any().last_id().value() + 1, event.at);
    if (!event.emitter) return;
    note_producer_id(event);
    if (const auto* send = event.as<model::SendInvoked>(); send && send->buffered_ms > 0)
        buffered_.try_emplace(event.any().last_id(), event.id, send->buffered_ms);
    if (event.as<model::ProducerFailed>() || event.as<model::ClientRejected>() ||
        event.as<model::LoginFailed>() || event.as<model::ClientWaited>())
        return on_failure(event);
    if (const auto* change = event.as<model::TransactionStateChanged>();
        change && change->reason == model::kTransactionTimeoutReason)
        transaction_timeouts_[std::string(change->transactional_id)].push_back(event.id);
    if (!ProcessEvents::lists(event.any().kind)) return;
    const std::string name(run_.trace().name(event.emitter->process));
    if (const auto* started = event.as<sim::ProcessStarted>()) hosts_.emplace(started->host, name);
    std::vector<Absence>& absences = processes_[name].absences;
    if (!absences.empty()) absences.back().span.to = std::min(absences.back().span.to, event.at);
    const ProcessHistory::Process& state = run_.processes().find(name);
    if (!state.is_dead() && !state.paused) return;
    absences.push_back({{event.at, sim::Instant::never()},
                        state.paused ? name + " was paused"
                                     : fmt::format("{} was down ({})", name, state.why_down()),
                        !state.paused && state.deaths.back().how == sim::Death::kReturned,
                        name});
}

void RunTimes::note_producer_id(const Events& event) {
    const auto* failed = event.as<model::ProducerFailed>();
    const bool needs_id = event.as<sim::ProcessStarted>() || (failed && failed->fatal);
    if (!needs_id && !event.as<model::ProducerIdObtained>() && !event.as<sim::ProcessDied>())
        return;
    auto& spans =
        sim::entry_named(processes_, run_.trace().name(event.emitter->process)).without_id;
    const bool is_open = !spans.empty() && spans.back().to == sim::Instant::never();
    if (needs_id && !is_open) spans.push_back({event.at, sim::Instant::never()});
    if (!needs_id && is_open) spans.back().to = event.at;
}

const std::vector<TimeSpan>& RunTimes::without_id(const std::string& producer) const {
    return sim::value_or_empty(processes_, producer).without_id;
}

void RunTimes::on_failure(const Events& event) {
    // Rejections of a client that are at most this far apart count as one series of retries.
    constexpr sim::Duration kMaxBetweenRejections = sim::Duration::seconds(5);
    constexpr sim::Duration kBackoffAfterRejection = sim::Duration::seconds(1);
    const auto found = processes_.find(run_.trace().name(event.emitter->process));
    if (found == processes_.end()) return;
    auto& [name, process] = *found;
    if (run_.setup().is_node(name)) return;
    if (const auto* error = event.as<model::ProducerFailed>()) {
        if (error->fatal)
            fatal_errors_.insert_or_assign(name, FatalError{std::string(error->error), event.id});
    } else if (const auto* wait = event.as<model::ClientWaited>()) {
        process.waits.push_back(
            {{event.at - wait->waited, event.at}, hosts_[wait->peer], std::string(wait->api)});
    } else if (!process.rejections.empty() &&
               event.at - process.rejections.back().span.to <= kMaxBetweenRejections) {
        process.rejections.back().span.to = event.at + kBackoffAfterRejection;
    } else if (const AccessRejection* why =
                   run_.access_rejections().last_of(name, run_.processes())) {
        process.rejections.push_back({{event.at, event.at + kBackoffAfterRejection},
                                      name + " had no access: " + why->reason,
                                      false,
                                      name,
                                      why->resource});
    }
}

sim::Instant RunTimes::of(sim::EventId event) const {
    if (times_.empty()) return run_.now();
    return std::min(times_[std::min<std::size_t>(event.value(), times_.size() - 1)], run_.now());
}

std::int64_t RunTimes::buffered_ms(sim::EventId invoked) const {
    const auto run = buffered_.lower_bound(invoked);
    return run != buffered_.end() && run->second.first <= invoked ? run->second.second : 0;
}

sim::EventId RunTimes::first_at(sim::Instant at) const {
    std::uint64_t last = run_.last_event().value();
    for (std::uint64_t step = std::bit_floor(last); step > 0; step /= 2) {
        if (step < last &&
            times_[std::min(last - step, times_.size() - 1)] != sim::Instant::never() &&
            of(sim::EventId(last - step)) >= at)
            last -= step;
    }
    return sim::EventId(last);
}

sim::Instant RunTimes::start_of(std::string_view process) const {
    const auto& starts = run_.processes().find(process).starts;
    return starts.empty() ? run_.now() : starts.front();
}

sim::Instant RunTimes::death_of(std::string_view process, sim::Instant from) const {
    const auto& deaths = run_.processes().find(process).deaths;
    const auto next = std::ranges::lower_bound(deaths, from, {}, &ProcessHistory::Death::at);
    return next == deaths.end() ? run_.now() : next->at;
}

const RunTimes::Absence* RunTimes::absence_of(std::string_view process, TimeSpan span) const {
    const auto found = processes_.find(process);
    if (found == processes_.end() || found->second.absences.empty()) return nullptr;
    const auto shared = [&](const Absence& each) { return overlap(each.span, span); };
    const Absence& longest = *std::ranges::max_element(found->second.absences, {}, shared);
    return shared(longest) > sim::Duration::zero() ? &longest : nullptr;
}

sim::Duration RunTimes::time_absent(std::string_view process, TimeSpan span) const {
    sim::Duration sum = sim::Duration::zero();
    for (const Absence& each : sim::value_or_empty(processes_, std::string(process)).absences)
        sum += std::max(overlap(each.span, span), sim::Duration::zero());
    return sum;
}

sim::Instant RunTimes::stopped_since(std::string_view process, TimeSpan span) const {
    sim::Instant since = std::min(death_of(process, span.from), span.to);
    while (const Absence* before =
               absence_of(process, {since - sim::Duration::nanoseconds(1), since}))
        since = before->span.from;
    return since;
}

bool RunTimes::was_mostly_absent(std::string_view process, TimeSpan span) const {
    const Absence* absence = absence_of(process, span);
    return absence && overlap(absence->span, span) * 2 >= span.length();
}

const RunTimes::Absence* RunTimes::rejection_of(std::string_view client, std::string_view topic,
                                                TimeSpan span) const {
    const auto found = processes_.find(client);
    if (found == processes_.end()) return nullptr;
    for (const Absence& each : found->second.rejections) {
        if (each.resource.starts_with("Topic:") && each.resource != fmt::format("Topic:{}", topic))
            continue;
        if (overlap(each.span, span) * 2 >= span.length()) return &each;
    }
    return nullptr;
}

std::span<const RunTimes::ServerWait> RunTimes::server_waits(const std::string& client,
                                                             TimeSpan span) const {
    const std::vector<ServerWait>& all = sim::value_or_empty(processes_, client).waits;
    const auto after = [&](sim::Instant at) {
        return std::ranges::upper_bound(all, at, {},
                                        [](const ServerWait& each) { return each.span.to; });
    };
    return {after(std::min(span.from, span.to)), after(span.to)};
}

std::optional<sim::EventId> RunTimes::transaction_timeout(const std::string& id,
                                                          TimeSpan span) const {
    for (const sim::EventId each : sim::value_or_empty(transaction_timeouts_, id)) {
        if (span.from <= of(each) && of(each) <= span.to) return each;
    }
    return std::nullopt;
}

}  // namespace assize::checkers
