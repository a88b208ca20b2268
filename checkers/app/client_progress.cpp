#include "checkers/app/client_progress.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "checkers/app/client_error.h"
#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/properties/property.h"

namespace assize::checkers::app {

namespace {

/// Work counts as stuck after it has been idle for the timeout (`patience`). Work that has been
/// idle for a shorter time, but for at least `patience / kDoubtDivisor`, counts as doubtful.
constexpr std::int64_t kDoubtDivisor = 4;
/// After a longer wait for a coordinator, the clients have their whole timeout again. The usual
/// group.initial.rebalance.delay.ms is shorter.
constexpr sim::Duration kShortHold = sim::Duration::seconds(5);
/// Clients that wait for longer than the default of group.max.session.timeout.ms, and make no
/// progress, keep causing the wait themselves.
constexpr sim::Duration kLongestHolds = sim::Duration::seconds(1800);

std::string whole_seconds(sim::Duration duration) {
    return fmt::format("{} s", duration / sim::Duration::seconds(1));
}

}  // namespace

void ClientProgress::on_fault_ended(std::int64_t fault, Moment now) {
    faults_.erase(fault);
    last_fault_end_ = now.event;
    healthy_since_.reset();
}

void ClientProgress::on_request(const RequestOrigin& origin) {
    clients_.insert(origin.client);
    connections_.try_emplace(origin.socket, Connection{origin});
}

void ClientProgress::on_closed(std::uint32_t socket, ClosedBy by) {
    const auto found = connections_.find(socket);
    if (found == connections_.end()) return;
    found->second.is_open = false;
    if (by == ClosedBy::kClient) connections_.erase(found);
}

void ClientProgress::on_copy_ended(std::int32_t copy) {
    std::erase_if(connections_, [&](const auto& each) { return each.second.origin.copy == copy; });
}

void ClientProgress::on_progress(sim::Instant now, std::int32_t copy) {
    progress_.insert_or_assign(copy, now);
    first_held_.reset();
}

void ClientProgress::observe(sim::Instant now, Cluster cluster,
                             const std::vector<UnfinishedWork>& all) {
    if (cluster == Cluster::kHolding && !first_held_) first_held_ = now;
    const bool is_held = cluster == Cluster::kHolding && now - *first_held_ < kLongestHolds;
    held_since_ = is_held ? std::optional(held_since_.value_or(now)) : std::nullopt;
    if (cluster == Cluster::kImpaired || !faults_.empty() ||
        (is_held && now - *held_since_ > kShortHold)) {
        healthy_since_.reset();
    } else if (!healthy_since_) {
        healthy_since_ = now;
    }
    const std::map<std::string, Waiting> before = std::exchange(waiting_, {});
    for (const UnfinishedWork& work : all) {
        const auto known = before.find(work.key);
        waiting_.emplace(work.key,
                         Waiting{work, known == before.end() ? now : known->second.seen_first});
    }
}

sim::Instant ClientProgress::progress_of(std::int32_t copy) const {
    return sim::value_or(progress_, copy, sim::Instant::origin());
}

sim::Duration ClientProgress::healthy_for(sim::Instant now) const {
    const bool is_healthy = healthy_since_ && faults_.empty() && !held_since_;
    return is_healthy ? now - *healthy_since_ : sim::Duration::zero();
}

sim::Duration ClientProgress::own_part(sim::Duration idle, sim::Instant now) const {
    return std::max(std::min(idle, healthy_for(now)) - delay_, sim::Duration::zero());
}

sim::Duration ClientProgress::stalled_for(sim::Instant now) const {
    sim::Duration stalled = healthy_for(now);
    for (const auto& [copy, last] : progress_) stalled = std::min(stalled, now - last);
    return own_part(stalled, now);
}

sim::Duration ClientProgress::idle_for(const Waiting& waiting, sim::Instant now) const {
    const std::int32_t copy = waiting.work.origin.copy;
    const sim::Instant since = std::max(waiting.seen_first, waiting.work.advanced.at);
    // One instance of the application (a `copy`) is a single program. Its consumer may be waiting
    // for its producer, or for other work that appears in the application's report file. Progress
    // in any of these therefore resets the idle time.
    return now - (copy > 0 ? std::max({since, progress_of(copy), progress_of(0)}) : since);
}

sim::Duration ClientProgress::longest_wait(sim::Instant now) const {
    sim::Duration longest = sim::Duration::zero();
    for (const auto& [key, waiting] : waiting_) {
        if (waiting.work.is_certain && still_runs(waiting.work, Command::kRuns))
            longest = std::max(longest, idle_for(waiting, now));
    }
    return own_part(longest, now);
}

bool ClientProgress::has(Work kind) const {
    return std::ranges::any_of(waiting_, [&](const auto& each) {
        const UnfinishedWork& work = each.second.work;
        return (kind == Work::kAny || work.is_awaited) && still_runs(work, Command::kRuns);
    });
}

/// Returns true if the client that started `work` is still running. If the cluster has closed the
/// client's connection, we cannot see whether the client hangs or has exited. We then assume that
/// the client hangs if the user's command is still running, and has made no progress since `work`
/// last advanced.
bool ClientProgress::still_runs(const UnfinishedWork& work, Command command) const {
    // A consumer that has lost its group may close the connection to the coordinator, and keep its
    // other connections.
    const auto is_its = [&](const auto& each) {
        const RequestOrigin& origin = each.second.origin;
        return each.second.is_open && origin.copy == work.origin.copy &&
               origin.client == work.origin.client;
    };
    if (work.is_awaited && work.origin.copy > 0 && std::ranges::any_of(connections_, is_its))
        return true;
    const auto found = connections_.find(work.origin.socket);
    if (found == connections_.end()) return false;
    if (found->second.is_open || work.origin.copy > 0) return true;
    return command == Command::kRuns && progress_of(0) <= work.advanced.at;
}

void ClientProgress::stop(sim::Instant now, sim::Duration patience, Command command) {
    if (patience_) return;
    patience_ = patience;
    healed_by_ = last_fault_end_;
    for (auto& [key, waiting] : waiting_) {
        const UnfinishedWork& work = waiting.work;
        if (!still_runs(work, command)) continue;
        waiting.idle = idle_for(waiting, now);
        waiting.idle_while_healthy = own_part(waiting.idle, now);
        if (work.is_certain && waiting.idle_while_healthy >= patience) {
            stuck_.push_back(waiting);
        } else if (waiting.idle >= patience / kDoubtDivisor) {
            doubtful_.push_back(waiting);
        }
    }
}

void ClientProgress::describe(const Waiting& waiting, PropertyVerdict& verdict) const {
    const UnfinishedWork& work = waiting.work;
    verdict.summary = fmt::format("{} {}", work.origin.client, work.what);
    const bool has_app = verdict.guaranteed == Guaranteed::kYes;
    verdict.expected = fmt::format("progress within {} while its brokers are available",
                                   has_app ? "its timeout" : whole_seconds(*patience_));
    verdict.observed =
        fmt::format("none for {} until it was stopped; its brokers were available for the last {}",
                    whole_seconds(waiting.idle), whole_seconds(waiting.idle_while_healthy));
    verdict.responsible = work.responsible;
    verdict.responsible->client = work.origin.client;
    verdict.witness = work.witness;
    verdict.witness.push_back({work.advanced.event, "its last step"});
    keep_few(verdict.witness);
    // Add the end of the last fault to the witness (the list of events that shows the violation).
    // Skip this event if it would come last, because the printed timeline marks the last event as
    // the violation.
    if (healed_by_ < work.advanced.event || verdict.witness.empty() ||
        healed_by_ >= verdict.witness.back().event) {
        return;
    }
    verdict.witness.push_back({healed_by_, "the last fault"});
    keep_few(verdict.witness);
}

void ClientProgress::on_failed_part(const std::string& part, const std::string& reason,
                                    sim::EventId event) {
    PropertyVerdict& verdict = failed_part_.emplace();
    verdict.summary = fmt::format("{} has failed: {}", part, reason);
    verdict.expected = "a task that keeps running";
    verdict.observed = "it has stopped, and nothing starts it again";
    verdict.responsible = {Party::kApplication, "it has reported the failure itself"};
    verdict.witness = {{event, "it fails"}};
}

Findings ClientProgress::findings(Guaranteed guaranteed) const {
    const Guarantee guarantee{guaranteed,
                              guaranteed == Guaranteed::kYes
                                  ? "[app] timeout limits the time without progress"
                                  : "Kafka does not guarantee that a client makes progress"};
    Findings found{.property = Property::kAppProgress,
                   .was_tested = !progress_.empty(),
                   .exposure = {{"clients", std::ssize(clients_)}},
                   .guarantee = guarantee};
    PropertyVerdict description;
    description.guaranteed = guaranteed;
    const std::vector<Waiting>& cases = stuck_.empty() ? doubtful_ : stuck_;
    if (!cases.empty()) describe(cases.front(), description);
    if (failed_part_) {
        found.exposure["failed_tasks"] = 1;
        found.violations = {client_error(*failed_part_, guarantee, 1)};
    } else if (!stuck_.empty() || lacks_) {
        if (cases.empty()) description.responsible = UnfinishedWork().responsible;
        if (cases.empty() && !clients_.empty()) description.responsible->client = *clients_.begin();
        std::set<std::string> names;
        for (const Waiting& each : stuck_) {
            names.insert(each.work.origin.client);
            ++found.exposure[std::string(each.work.kind)];
        }
        if (stuck_.empty())
            description.summary = *lacks_ + (cases.empty() ? "" : "; " + description.summary);
        found.violations = {
            client_error(description, guarantee, std::max<std::int64_t>(1, std::ssize(names)))};
    } else if (!doubtful_.empty()) {
        description.responsible.reset();
        found.doubts = {client_error(description, guarantee, std::ssize(doubtful_))};
    }
    return found;
}

}  // namespace assize::checkers::app
