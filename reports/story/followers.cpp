#include "reports/story/followers.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "model/events.h"
#include "reports/story/step_words.h"
#include "reports/trace/timeline.h"
#include "reports/words/sentences.h"
#include "sim/events.h"

namespace assize::reports {

namespace {

class FollowerSearch {
    using Fault = StoryEvents::Fault;
    using Kind = Follower::Kind;
    using Events = std::vector<std::size_t>;

public:
    FollowerSearch(const RunSummary& run, const StoryEvents& events)
        : run_(run), events_(events), log_(events.log) {}

    std::vector<Follower> search(const std::vector<const Fault*>& faults,
                                 const checkers::ClientOutage* outage) && {
        const Events elections = find_elections();
        for (std::size_t i = 0; i < faults.size(); ++i) {
            // Faults that begin together have common followers.
            const checkers::TimeSpan span{
                log_[faults[i]->began].at,
                i + 1 < faults.size() ? log_[faults[i + 1]->began].at : healing_time()};
            add_end_of_operation(*faults[i]);
            if (span.length() > sim::Duration::zero()) add_followers(span, elections, outage);
        }
        if (outage) add_parts_of(*outage, elections);
        return std::move(found_);
    }

private:
    sim::Instant healing_time() const {
        return log_[events_.start_of_healing().value_or(log_.size() - 1)].at;
    }

    Events within(Events all, checkers::TimeSpan span) const {
        std::erase_if(all, [&](std::size_t each) {
            return log_[each].at < span.from || log_[each].at >= span.to;
        });
        return all;
    }

    void add(Kind kind, std::size_t event, std::string sentence = {}) {
        if (sentence.empty()) sentence = event_sentence(events_, event).text;
        found_.push_back({kind, event, events_.time(event), std::string(log_.process_of(event)),
                          std::move(sentence)});
    }

    void add_first(Kind kind, const Events& all) {
        if (!all.empty()) add(kind, all.front());
    }

    /// Returns the first event about the story's partition, or else the first event.
    std::size_t main_among(const Events& all) const {
        const std::size_t* own = sim::find_where(all, [&](std::size_t each) {
            return events_.describer.partition_of(each) == events_.partition;
        });
        return own ? *own : all.front();
    }

    /// Returns the events with which a partition of a user gets a leader that it did not have.
    Events find_elections() const {
        Events all;
        std::map<std::string, std::string_view> leaders;
        for (const std::size_t each :
             events_.of({model::BecameLeader::kName, sim::ProcessDied::kName})) {
            const std::string_view process = log_.process_of(each);
            if (log_.is<sim::ProcessDied>(each)) {
                for (auto& [partition, leader] : leaders) {
                    if (leader == process) leader = "";
                }
                continue;
            }
            const auto [known, is_new] =
                leaders.try_emplace(events_.describer.partition_of(each), process);
            if (!is_new && known->second != process && !known->first.starts_with("__"))
                all.push_back(each);
            known->second = process;
        }
        return all;
    }

    void add_election(const Events& elections) {
        if (elections.empty()) return;
        const std::size_t event = main_among(elections);
        std::set<std::string> partitions;
        for (const std::size_t each :
             within(elections, {log_[event].at - kMoment, log_[event].at + kMoment}))
            partitions.insert(events_.describer.partition_of(each));
        const std::int64_t others = std::ssize(partitions) - 1;
        add(Kind::kElection, event,
            fmt::format("{} becomes the leader of {}{}.", log_.process_of(event),
                        events_.describer.partition_of(event),
                        others == 0 ? ""
                                    : fmt::format(", and {} {} a new leader",
                                                  count_of(others, "other partition"),
                                                  others == 1 ? "gets" : "get")));
    }

    void add_error(checkers::TimeSpan span) {
        for (const checkers::ClientError& each : run_.verdict.run_impact.client_errors) {
            const auto event = log_.find(each.first);
            if (!event || within({*event}, span).empty()) continue;
            add(Kind::kError, *event, error_sentence(each));
            break;
        }
    }

    void add_wait(checkers::TimeSpan span, const checkers::ClientOutage* outage) {
        const auto* wait =
            sim::find_where(run_.verdict.waits, [&](const checkers::ClientOutage& each) {
                using enum checkers::WaitReason;
                return span.from - kMoment <= each.span.from && each.span.from < span.to &&
                       each.reason != kProcessing && each.reason != kOtherPartitions &&
                       each.reason != kSilence;
            });
        if (!wait || (outage && outage->client == wait->client &&
                      overlap(outage->span, wait->span) > sim::Duration::zero()))
            return;
        constexpr const char* kVerbs[] = {"cannot write to", "receives nothing from",
                                          "cannot commit its offset of"};
        found_.push_back(
            {Kind::kWait, std::nullopt,
             std::max(wait->span.from, span.from).since_origin().nanoseconds(), wait->client,
             as_sentence(fmt::format("{} {} {} for {}", wait->client,
                                     kVerbs[static_cast<std::size_t>(wait->activity)],
                                     wait->partition, short_duration(wait->length())))});
    }

    void add_followers(checkers::TimeSpan span, const Events& elections,
                       const checkers::ClientOutage* outage) {
        add_first(
            Kind::kFailure,
            within(events_.of({model::NodeFailed::kName, model::KraftFailed::kName,
                               model::ControllerFailed::kName, model::LogDirectoryFailed::kName}),
                   span));
        add_error(span);
        add_election(within(elections, span));
        add_wait(span, outage);
        // The first assignment of a group is no rebalance.
        Events assignments = within(events_.of({model::PartitionAssigned::kName}), span);
        std::erase_if(assignments, [&](std::size_t each) {
            return events_.number(each, &model::PartitionAssigned::generation) <= 1;
        });
        if (!assignments.empty()) add(Kind::kRebalance, main_among(assignments));
        add_first(Kind::kController, within(events_.of({model::ControllerActivated::kName}), span));
    }

    void add_end_of_operation(const Fault& fault) {
        const std::string action = events_.text(fault.began, &model::FaultBegan::action);
        if (action == "reassign") add_end_of_reassignment(fault);
        if (action != "rolling_restart" || !fault.ended) return;
        std::set<std::string_view> restarted;
        for (const std::size_t each : events_.of({sim::ProcessStarted::kName})) {
            if (fault.began < each && each < *fault.ended &&
                sim::contains(fault.targets, log_.process_of(each)))
                restarted.insert(log_.process_of(each));
        }
        add(Kind::kOperation, *fault.ended,
            fmt::format("The rolling restart ends after {}. It has started {} of {} again.",
                        short_duration(log_[*fault.ended].at - log_[fault.began].at),
                        restarted.size(), count_of(std::ssize(fault.targets), "node")));
    }

    /// Returns the partitions that a reassign names, separated by spaces.
    std::string partitions_of(const Fault& fault) const {
        const std::string arguments = events_.text(fault.began, &model::FaultBegan::arguments);
        return arguments.substr(0, arguments.find('\t'));
    }

    /// Returns true if another reassign of the partition began between `fault` and an event.
    bool is_replaced(const Fault& fault, const std::string& partition, std::size_t before) const {
        return std::ranges::any_of(events_.faults, [&](const Fault& each) {
            return fault.began < each.began && each.began < before &&
                   events_.text(each.began, &model::FaultBegan::action) == "reassign" &&
                   (" " + partitions_of(each) + " ").contains(" " + partition + " ");
        });
    }

    void add_end_of_reassignment(const Fault& fault) {
        const std::string names = partitions_of(fault);
        const std::string padded = " " + names + " ";
        std::set<std::string> moving;
        for (const std::size_t each : events_.of({model::PartitionChanged::kName})) {
            const std::string partition =
                fmt::format("{}-{}", events_.text(each, &model::PartitionChanged::topic),
                            events_.number(each, &model::PartitionChanged::partition));
            if (each < fault.began || !padded.contains(" " + partition + " ")) continue;
            if (is_replaced(fault, partition, each)) return;
            const auto has = [&](const char* field) {
                const auto brokers = log_.numbers(each, field);
                return brokers && !brokers->empty();
            };
            if (has("adding") || has("removing")) {
                moving.insert(partition);
            } else if (moving.erase(partition) > 0 && moving.empty()) {
                const std::int64_t count = std::ranges::count(padded, ' ') - 1;
                add(Kind::kOperation, each,
                    fmt::format("The reassignment of {} ends after {}.",
                                count == 1 ? names : count_of(count, "partition"),
                                short_duration(log_[each].at - log_[fault.began].at)));
                return;
            }
        }
    }

    /// Adds the first time that each limit was reached. Also adds the last timer of each key that
    /// expired in the waiting client, or just before something else happened.
    void add_timers(const checkers::ClientOutage& outage, checkers::TimeSpan span) {
        std::map<std::string, std::size_t> last;
        for (const std::size_t each : within(events_.of({model::LimitReached::kName}), span)) {
            const std::string_view process = log_.process_of(each);
            if (log_.number(each, &model::LimitReached::value)) {
                last.try_emplace(events_.text(each, &model::LimitReached::key), each);
                continue;
            }
            const auto precedes = [&](const Follower& other) {
                return other.event >= each &&
                       other.time - events_.time(each) < kMoment.nanoseconds();
            };
            const bool is_own = process == outage.client ||
                                (outage.client.starts_with("group ") && members_.contains(process));
            if (is_own ||
                (is_node(model::role_of_process(process)) &&
                 (span.to - log_[each].at < kMoment * 10 || std::ranges::any_of(found_, precedes))))
                last.insert_or_assign(events_.text(each, &model::LimitReached::key), each);
        }
        for (const auto& [key, event] : last) add(Kind::kLimit, event);
    }

    void add_changes_of_isr(checkers::TimeSpan span) {
        constexpr int kMaxChanges = 2;
        const Events all =
            events_.of_partition({model::BecameLeader::kName, model::IsrCommitted::kName});
        int count = 0;
        for (std::size_t i = 1; i < all.size() && count < kMaxChanges; ++i) {
            if (!log_.is<model::IsrCommitted>(all[i]) || within({all[i]}, span).empty() ||
                std::ranges::is_permutation(*log_.numbers(all[i], "isr"),
                                            *log_.numbers(all[i - 1], "isr")))
                continue;
            add(Kind::kMembership, all[i]);
            count += 1;
        }
    }

    void add_parts_of(const checkers::ClientOutage& outage, const Events& elections) {
        // The log of a real node is read every 10 ms.
        const checkers::TimeSpan span{
            outage.span.from, outage.span.to + sim::Duration::milliseconds(run_.target ? 11 : 1)};
        const auto add_last = [&](Kind kind, std::string_view name, auto is_wanted) {
            Events all = within(events_.of({name}), span);
            std::erase_if(all, [&](std::size_t each) { return !is_wanted(each); });
            if (!all.empty()) add(kind, all.back());
        };
        const auto is_own_group = [&](std::size_t each) {
            return outage.client == "group " + events_.text(each, "group");
        };
        for (const std::size_t each : events_.of({model::PartitionAssigned::kName})) {
            if (is_own_group(each)) members_.insert(log_.process_of(each));
        }
        const auto is_own_partition = [&](std::size_t each) {
            return events_.describer.partition_of(each) == outage.partition;
        };
        Events own = within(elections, span);
        std::erase_if(own, [&](std::size_t each) { return !is_own_partition(each); });
        add_election(own);
        if (outage.kind <= checkers::OutageKind::kStalledIsr) {
            add_changes_of_isr(span);
            add_last(Kind::kMembership, model::BrokerFencingChanged::kName, [&](std::size_t each) {
                return events_.describer.flag(&model::BrokerFencingChanged::fenced, each);
            });
        }
        add_last(Kind::kMembership, model::GroupMemberRemoved::kName, is_own_group);
        add_last(Kind::kMembership, model::PartitionAssigned::kName,
                 [&](std::size_t each) { return is_own_group(each) && is_own_partition(each); });
        add_last(Kind::kMembership, model::CoordinatorLoaded::kName, [&](std::size_t each) {
            return !members_.empty() &&
                   events_.number(each, &model::CoordinatorLoaded::groups) != 0;
        });
        add_last(Kind::kMembership, model::TransactionStateChanged::kName, [&](std::size_t each) {
            return events_.text(each, &model::TransactionStateChanged::reason) ==
                   model::kTransactionTimeoutReason;
        });
        add_timers(outage, span);
    }

    static constexpr sim::Duration kMoment = sim::Duration::milliseconds(100);

    const RunSummary& run_;
    const StoryEvents& events_;
    const EventLog& log_;
    std::set<std::string_view> members_;  // The members of the group that waits.
    std::vector<Follower> found_;
};

}  // namespace

std::vector<Follower> followers_of(const std::vector<const StoryEvents::Fault*>& faults,
                                   const checkers::ClientOutage* outage, const RunSummary& run,
                                   const StoryEvents& events) {
    return FollowerSearch(run, events).search(faults, outage);
}

}  // namespace assize::reports
