#include "checkers/without_nodes.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "checkers/caveats/catalogue.h"
#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

namespace {

/// Returns true if `scope` starts with a transactional record whose producer saw no commit, and if
/// the consumer or group of the scope reads with read_committed.
bool may_be_hidden_rightly(const Scope& scope, const RunState& run) {
    const ConsumerSetup* consumer = run.setup().consumer(scope.client);
    const bool hides_aborted =
        (consumer && consumer->reads_committed) || run.setup().group_reads_committed(scope.group);
    const state::Ledger& ledger = run.ledger();
    const std::uint32_t partition = ledger.find_partition(scope.partition);
    if (partition >= ledger.record_index().partitions() || scope.offsets.begin < 0 ||
        !hides_aborted)
        return false;
    const auto row = ledger.record_index().offsets(partition).find(scope.offsets.begin);
    if (!row || row->seen_fate != state::TransactionFate::kCommitted) return false;
    const std::uint32_t number = ledger.sends().at(row->send).transaction;
    return !ledger.transactions().all()[number].is_reported(state::Transaction::End::kCommit);
}

/// A partition that has had a permitted unclean election.
struct ReplacedLog {
    sim::EventId last_election{0};
    /// The transactions whose markers may have reached the partition before that election.
    std::set<std::int64_t> transactions;
};

std::map<std::string, ReplacedLog> replaced_logs(const RunState& run) {
    std::map<std::string, ReplacedLog> logs;
    for (const auto& [partition, elected] : run.losses().unclean_in_view())
        logs[partition].last_election = elected.decided_at;
    if (logs.empty()) return logs;
    const state::Sends& sends = run.ledger().sends();
    sends.for_each([&](state::SendRef ref) {
        const state::Send send = sends.at(ref);
        if (send.transaction == state::kNoNumber || send.partition == state::kNoNumber) return;
        ReplacedLog* log = sim::lookup(logs, run.ledger().partition_name(send.partition));
        if (!log || log->last_election < send.invoked) return;
        const state::Transaction& sent_in = run.ledger().transactions().all()[send.transaction];
        const bool ended_at_new_leader =
            sent_in.is_reported(sent_in.asked) && log->last_election < sent_in.end_began;
        if (!ended_at_new_leader) log->transactions.insert(send.transaction);
    });
    return logs;
}

bool may_follow_from_election(const Violation& violation, const std::string& partition,
                              const ReplacedLog& log, const state::Ledger& ledger) {
    constexpr Anomalies kOfReads =
        kDirtyReads | Anomalies{Anomaly::kPollSkip, Anomaly::kOpenTransaction};
    const Scope& scope = violation.scope;
    const bool may_lack_marker = log.transactions.contains(scope.transactions.begin);
    if (violation.anomaly == Anomaly::kTornTransaction)
        return may_lack_marker && scope.group.empty();
    if (scope.partition != partition || !kOfReads.contains(violation.anomaly)) return false;
    if (may_lack_marker) return true;
    if (violation.anomaly == Anomaly::kPollSkip) return violation.at < log.last_election;
    // The scope of an open transaction has only the offset at which the final read stopped.
    if (violation.anomaly != Anomaly::kOpenTransaction || scope.offsets.begin < 0) return false;
    state::SendRef next{};
    ledger.record_index()
        .offsets(ledger.find_partition(partition))
        .for_each_in(scope.offsets.begin, Range().end,
                     [&](std::int64_t, const state::OffsetRow& row) {
                         if (!next.known()) next = row.send;
                     });
    return next.known() && log.transactions.contains(ledger.sends().at(next).transaction);
}

}  // namespace

bool is_inside_node(const sim::Event& event, const RunState& run) {
    const bool is_shown = event.as<model::MessageSent>() || event.as<model::MessageReceived>() ||
                          event.as<model::PartitionChanged>() || event.as<model::TopicDeleted>() ||
                          event.as<model::ControllerActivated>() ||
                          event.as<model::ControllerResigned>() || event.as<model::NodeKilled>() ||
                          event.as<model::NodeFailed>() || event.as<model::NodeBecameReady>() ||
                          event.as<model::NodeRolled>();
    return !is_shown && event.emitter &&
           run.setup().is_node(run.trace().name(event.emitter->process)) &&
           !WorldEvents::lists(event.kind);
}

bool is_logged_by_nodes(const sim::Event& event) {
    using namespace model;
    return EventOf<BecameFollower, BecameLeader, BrokerFencingChanged, BrokerRegistered,
                   BrokerRegistrationAccepted, BrokerRegistrationFailed, CoordinatorLoaded,
                   GroupMemberRemoved, IsrCommitted, LogDirectoryFailed, LogTruncated,
                   SegmentDeleted, TransactionStateChanged>::lists(event.kind);
}

void WithoutNodes::discard_unfounded(Findings& findings) const {
    const auto& deleted = run_.partition_history().deleted_topics();
    if (deleted.empty() || category_of(findings.property) == PropertyCategory::kLiveness) return;
    std::vector<Violation> founded;
    findings.for_each_violation([&](const Violation& each) {
        const std::string_view topic = topic_of(each.scope.partition);
        if (!deleted.contains(topic) || run_.deletions().of_topic(topic)) founded.push_back(each);
    });
    findings.violations = std::move(founded);
    findings.long_searches.clear();
}

void WithoutNodes::question_final_read(Findings& findings) const {
    constexpr Anomalies kSkips{Anomaly::kPollSkip, Anomaly::kSkippedProcessing};
    for (Violation& each : findings.violations) {
        if (!kSkips.contains(each.anomaly) || !may_be_hidden_rightly(each.scope, run_)) continue;
        each.append_to_summary(
            ". The consumer may be right, because the producer never saw this transaction "
            "commit. In that case, a broker returned aborted records to the final read");
    }
}

void WithoutNodes::doubt_replaced_logs(std::vector<Findings>& all) const {
    const std::map<std::string, ReplacedLog> logs = replaced_logs(run_);
    if (logs.empty()) return;
    for (Findings& findings : all) {
        if (unexplained_in(findings).empty()) continue;
        std::vector<Violation> kept;
        findings.for_each_violation([&](const Violation& each) {
            const auto* replaced = sim::find_where(logs, [&](const auto& log) {
                return may_follow_from_election(each, log.first, log.second, run_.ledger());
            });
            if (!replaced || attribution_.cause_of(each) ||
                !contract_.of(findings.property, each).is_guaranteed())
                return kept.push_back(each);
            findings.doubts.emplace_back(each).append_to_summary(
                fmt::format(". The unclean election in {} may be the cause, but only the nodes "
                            "show which records and markers the new leader had",
                            replaced->first));
            findings.reports_doubts_first = true;
        });
        findings.violations = std::move(kept);
        findings.long_searches.clear();
    }
}

Anomalies WithoutNodes::unexplained_in(const Findings& findings) const {
    Anomalies found;
    findings.for_each_violation([&](const Violation& each) {
        if (found.contains(each.anomaly) || attribution_.cause_of(each)) return;
        if (contract_.of(findings.property, each).is_guaranteed())
            found = found | Anomalies{each.anomaly};
    });
    return found;
}

std::vector<Expectation> WithoutNodes::decidable(const std::vector<Expectation>& expectations,
                                                 const std::vector<Findings>& all) {
    std::vector<Expectation> kept;
    bool expects_unseen = false;  // True if only the nodes could show the expected violations.
    for (const Expectation& each : expectations) {
        const PropertyRow* row = find_property(each.property);
        const bool is_unseen = row && needs_nodes(row->property) &&
                               !sim::find_by(all, row->property, &Findings::property);
        if (each.caveat.empty() && !is_unseen) {
            kept.push_back(each);
        } else if (row) {
            expects_unseen |= each.expected == Status::kViolated;
            open_.push_back(
                {fmt::format("whether {} {}, as expected: only nodes show that", each.property,
                             each.expected == Status::kViolated ? "is violated" : "holds")});
        }
    }
    std::vector<Expectation> of_caveats;
    for (const Caveat* caveat : caveat_catalogue()) {
        const auto* expected = sim::find_by(expectations, caveat->info.id, &Expectation::caveat);
        if (!expected) continue;
        bool has_effect = false;
        for (const Findings& findings : all) {
            const Anomalies found = unexplained_in(findings);
            if (found.empty() || !found.without(caveat->explains).empty()) continue;
            has_effect = true;
            const std::string name(to_string(findings.property));
            if (std::ranges::count(kept, name, &Expectation::property) == 0)
                kept.push_back({name, Status::kViolated});
        }
        if (has_effect) {
            open_.push_back({fmt::format(
                "whether the cause is {}, as expected: only nodes show that", caveat->info.id)});
        } else {
            of_caveats.push_back(*expected);
        }
    }
    if (!of_caveats.empty() && !run_.partition_history().deleted_topics().empty())
        expects_unseen = true;
    if (std::ranges::count(kept, Status::kViolated, &Expectation::expected) > 0)
        expects_unseen = false;
    for (const Expectation& each : of_caveats) {
        if (!expects_unseen) {
            kept.push_back(each);
            continue;
        }
        open_.push_back(
            {fmt::format("whether {} occurred, as expected: only nodes show that", each.caveat)});
    }
    return kept;
}

void WithoutNodes::complete(Verdict& verdict) {
    if (!open_.empty())
        verdict.unknowns.push_back("[expect] could not be checked: " + open_.front().sentence);
    for (const auto& [topic, event] : run_.partition_history().deleted_topics()) {
        if (!run_.losses().in_force(topic + "-0")) continue;
        verdict.unknowns.emplace_back("clients alone do not show the result of this run");
        open_.push_back({fmt::format(
            "whether {} kept its records: it was created again, and clients cannot tell the new "
            "topic from the old one",
            topic)});
    }
    const auto is_unexplained = [&](const PropertyVerdict& each) {
        return each.status == Status::kViolated && each.guaranteed == Guaranteed::kYes &&
               !each.caveat && !verdict.is_accepted(each);
    };
    if (std::ranges::any_of(verdict.properties, is_unexplained)) {
        open_.push_back({"whether the cause is a known one: only nodes show most caveats"});
    }
    verdict.missing_checks = std::move(open_);
    for (const PropertyRow& row : all_properties()) {
        if (needs_nodes(row.property) && !verdict.find(row.name))
            verdict.not_checked.emplace_back(row.name);
    }
}

}  // namespace assize::checkers
