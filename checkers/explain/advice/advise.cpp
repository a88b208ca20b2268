#include "checkers/explain/advice/advise.h"

#include <algorithm>
#include <cstdlib>
#include <tuple>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/explain/advice/advice_row.h"
#include "checkers/explain/advice/fixes.h"

namespace assize::checkers {

namespace advice_rules {

namespace {

void add_expired(AffectedSends& affected, const state::Ledger& ledger, const RunConfig& setup,
                 const std::vector<GroupDelivery::Part>& parts) {
    for (const GroupDelivery::Part& part : parts) {
        if (part.skips.expired > 0) affected.unread.emplace(topic_of(part.partition));
    }
    const auto& logs = ledger.logs().partitions();
    for (std::uint32_t partition = 0; partition < logs.size(); ++partition) {
        for (const state::WrittenBatches::Deletion& deletion : logs[partition].deletions) {
            if (!deletion.is_by_retention()) continue;
            const bool by_time = deletion.by == state::WrittenBatches::DeletedBy::kRetentionMs;
            const std::string name(topic_of(ledger.partition_name(partition)));
            // An operator has lowered the limit, so the value of the scenario is not the cause.
            const TopicSetup* topic = setup.topic(name);
            if (by_time && topic && deletion.age_ms < topic->retention_ms) continue;
            (by_time ? affected.expired_by_time : affected.expired_by_size).insert(name);
        }
    }
}

AffectedSends find_affected_sends(const state::Ledger& ledger, const RunConfig& setup,
                                  const std::vector<GroupDelivery::Part>& parts) {
    AffectedSends affected;
    add_expired(affected, ledger, setup, parts);
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        const auto& sends = ledger.sends().of(producer);
        for (std::uint32_t number = 0; number < sends.size(); ++number) {
            const state::Send& send = sends[number];
            if (!send.invoked_at_all()) continue;
            const auto add_to = [&](AffectedNames& names) {
                names.producers.insert(ledger.sends().producer_name(producer));
                names.topics.insert(ledger.word(send.topic));
            };
            if (ledger.record_index().is_lost({producer, number})) add_to(affected.lost);
            if (ledger.record_index().is_duplicated({producer, number})) add_to(affected.repeated);
            if (send.ok() || send.error == state::kNoNumber) continue;
            const std::string& error = ledger.word(send.error);
            if (error == "REQUEST_TIMED_OUT") add_to(affected.timed_out);
            if (error != "MESSAGE_TOO_LARGE") continue;
            // A record that exceeds max.request.size is never added to a batch.
            add_to(send.batch == state::kNoNumber ? affected.too_large_to_send
                                                  : affected.too_large);
        }
    }
    return affected;
}

}  // namespace

void Situation::propose(std::string where, ValueText present, ValueText proposed) {
    changes.push_back({"", std::move(where), std::string(key), present.text, proposed.text});
}

std::vector<const ProducerSetup*> Situation::producers(const std::set<std::string>& names) const {
    std::vector<const ProducerSetup*> found;
    for (const std::string& name : names) {
        if (const ProducerSetup* producer = setup.producer(name)) found.push_back(producer);
    }
    return found;
}

std::vector<const TopicSetup*> Situation::topics(const std::set<std::string>& names) const {
    std::vector<const TopicSetup*> found;
    for (const std::string& name : names) {
        if (const TopicSetup* topic = setup.topic(name)) found.push_back(topic);
    }
    return found;
}

bool Situation::has_error_by(std::string_view client, std::string_view setting) const {
    return std::ranges::any_of(verdict.run_impact.client_errors, [&](const ClientError& each) {
        return each.client == client &&
               std::ranges::count(each.settings, setting, &KeySetting::key) > 0;
    });
}

bool Situation::is_by_power_loss(const Loss& loss) const {
    return loss.cause == Loss::Cause::kAllLost &&
           std::ranges::all_of(loss.affected, [&](std::int32_t broker) {
               const ProcessHistory::Process& process =
                   state.processes().find(setup.node_name(broker));
               return process.lost_power_at && !process.wiped_at && !process.has_false_syncs;
           });
}

void add_if_new(std::vector<Advice>& advice, Advice change) {
    const auto is_same = [&](const Advice& each) {
        return each.where == change.where && each.key == change.key;
    };
    if (change.present != change.proposed && std::ranges::none_of(advice, is_same))
        advice.push_back(std::move(change));
}

std::vector<AdviceRow> advice_table() {
    std::vector<AdviceRow> rows;
    for (const auto part : {replication_rows(), processing_rows(), rejection_rows()})
        rows.insert(rows.end(), part.begin(), part.end());
    return rows;
}

}  // namespace advice_rules

std::vector<Advice> advise(const Verdict& verdict, const RunState& state,
                           const std::vector<GroupDelivery::Part>& parts,
                           const ImpactCollector& impacts) {
    // No setting of Kafka helps against a new cluster.
    if (!state.obstacles().cluster_replacements.empty()) return {};
    advice_rules::AffectedSends affected;
    if (!verdict.run_impact.impacts.empty())
        affected = advice_rules::find_affected_sends(state.ledger(), state.setup(), parts);
    const advice_rules::Situation situation{verdict, state.setup(), affected, state, impacts};
    std::vector<Advice> all;
    std::set<std::tuple<std::string, std::string_view, std::string>> given;
    std::set<Impact> treated;
    for (const ImpactTotal& impact : verdict.run_impact.impacts) {
        if (!treated.insert(impact.impact).second) continue;
        // Give no advice for rejections if authentication or authorization failed. Each such
        // failure already names its own fix, and advice such as a longer timeout would not help.
        if (impact.impact == Impact::kRefused && !verdict.run_impact.rejections.empty()) continue;
        for (const advice_rules::AdviceRow& row : advice_rules::advice_table()) {
            if (row.impact != impact.impact) continue;
            advice_rules::Situation run = situation;
            run.key = row.key;
            row.find(run);
            for (Advice& change : run.changes) {
                if (!given.emplace(change.where, row.key, change.present).second) continue;
                if (row.property) change.property = to_string(*row.property);
                all.push_back(std::move(change));
            }
        }
    }
    advice_rules::add_advice_for_causes(all, situation);
    // No further run tests the advice for real nodes. If it were only about an outage, it would
    // seem to be the remedy for the violation.
    const auto breaks_safety = [](const PropertyVerdict& each) {
        return each.has_violation() && each.guaranteed == Guaranteed::kYes &&
               !is_liveness(each.name);
    };
    if (state.setup().sees_nodes || !all.empty() ||
        std::ranges::none_of(verdict.properties, breaks_safety))
        advice_rules::add_advice_for_outages(all, situation);
    for (Advice& each : all)
        each.cost = cost_of_change(
            each.key, std::atoll(each.proposed.c_str()) > std::atoll(each.present.c_str()));
    return all;
}

}  // namespace assize::checkers
