#include "checkers/app/client_protocol.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>

#include "checkers/app/client_error.h"
#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"

namespace assize::checkers::app {

namespace {

using state::kNoEvent;
using state::kNoNumber;
using state::SentBatch;
using Reported = ProtocolHistory::Reported;

bool is_real_producer(std::string_view name, const Traffic& traffic) {
    const ProducerSetup* producer = traffic.run.setup().producer(name);
    return producer && producer->is_real;
}

std::vector<std::uint32_t> sends_in(const SentBatch& batch, const state::Sends& sends) {
    std::vector<std::uint32_t> numbers;
    sends.for_each_send_in(batch, [&](std::uint32_t, std::uint32_t n) { numbers.push_back(n); });
    return numbers;
}

/// A producer may reuse the sequence numbers of a batch that was not written, for example after it
/// has split the batch. We therefore object only if the leader mistook the new records for a retry.
void add_reused_sequences(const Traffic& traffic, std::vector<Breach>& all) {
    const state::Sends& sends = traffic.book.sends();
    std::map<std::tuple<std::uint32_t, std::uint32_t, std::int64_t, std::int64_t>, const SentBatch*>
        written;
    const auto key_of = [](const SentBatch& each) {
        return std::tuple(each.producer, each.partition, each.producer_epoch, each.base_sequence);
    };
    for (const SentBatch& each : sends.batches()) {
        if (each.base_sequence >= 0 && each.appends > 0) written[key_of(each)] = &each;
    }
    for (const SentBatch& each : sends.batches()) {
        if (each.appends > 0 || each.base_offset == state::kNoOffset) continue;
        const auto found = written.find(key_of(each));
        const std::string& client = sends.producer_name(each.producer);
        if (found == written.end() || !is_real_producer(client, traffic)) continue;
        const SentBatch& first = *found->second;
        const std::string& partition = traffic.book.partition_name(each.partition);
        if (sends_in(first, sends) == sends_in(each, sends) ||
            traffic.history.protocol.has_denied_write(partition, first.first_sent, each.first_sent))
            continue;
        all.push_back(
            {.summary = fmt::format("{} reused sequence number {} of {} for other records, which "
                                    "the leader therefore dropped as duplicates",
                                    client, each.base_sequence, partition),
             .expected = "a new producer epoch after giving up a batch that may have been written",
             .responsible = {Party::kLibrary, "only the library chooses sequence numbers", client},
             .witness = {{first.first_sent, "the first use of the sequence number"},
                         {first.retried, "the batch may have been written"},
                         {each.first_sent, "other records with the same sequence number"},
                         {each.ended, "they are not written"}},
             .subjects = {{"records", partition, each.base_offset,
                           each.base_offset + each.records}},
             .batch = static_cast<std::uint32_t>(&each - sends.batches().data())});
    }
}

/// After a commit without a successful response, a producer must retry, abort or get a new epoch.
/// Otherwise its next records join the old transaction, and both have the same outcome.
void add_unfinished_commits(const Traffic& traffic, std::vector<Breach>& all) {
    const state::Transactions& transactions = traffic.book.transactions();
    std::map<std::pair<std::int64_t, std::int64_t>, const state::Transaction*> last;
    for (const state::Transaction& next : transactions.all()) {
        const auto* open = std::exchange(last[{next.producer_id, next.producer_epoch}], &next);
        const std::string client(transactions.producer_name(next));
        if (!open || open->asked != state::Transaction::End::kCommit || open->ended != kNoEvent ||
            !is_real_producer(client, traffic))
            continue;
        all.push_back(
            {.summary = fmt::format("{} started its next transaction in the same producer epoch "
                                    "although the commit of transaction {} had not succeeded",
                                    client, open->number),
             .expected = "a retry, an abort or a new producer epoch after a commit has failed",
             .responsible = {Party::kLibrary, "only the library knows whether EndTxn succeeded",
                             client},
             .witness = {{open->began, "the first transaction"},
                         {open->end_began, "this commit does not succeed"},
                         {next.began, "for the coordinator, this is still the first transaction"}},
             .transaction = static_cast<std::uint32_t>(open - transactions.all().data())});
    }
}

// --- Breaches that only a lost record reveals.

/// Returns the first read span that starts past an input that was never fetched, or null.
const state::ReadSpan* span_past(const Item& input, const Traffic& traffic) {
    for (const state::ReadSpan* span : traffic.spans_of(input.partition)) {
        if (span->from > input.offset) return span;
    }
    return nullptr;
}

std::optional<Breach> jump_over(const Item& input, const DeliveryRule& delivery,
                                const Traffic& traffic) {
    const state::Ledger& book = traffic.book;
    const state::ReadSpan* span = span_past(input, traffic);
    if (!span || !traffic.fetches_of(input).empty() || is_passed_by_reset(input, traffic))
        return std::nullopt;
    std::optional<state::Delivery> last;
    for (const state::ReadSpan* each : traffic.spans_of(input.partition)) {
        if (each->reader == span->reader && each->assigned < span->assigned)
            last = each->deliveries[each->deliveries.size() - 1];
    }
    if (!last) return std::nullopt;
    const auto is_between = [&](sim::EventId event) {
        return event > last->event && event < span->assigned;
    };
    for (const AppHistory::Stop& each : traffic.history.stops()) {
        if (is_between(each.moment.event)) return std::nullopt;
    }
    for (const std::uint32_t group : traffic.groups_of(delivery)) {
        for (const auto& each : book.commits().find(group, input.partition).written) {
            if (each.offset == span->from && each.written < span->assigned) return std::nullopt;
        }
    }
    const std::string& client = book.read_spans().reader_name(span->reader);
    const std::string& partition = book.partition_name(input.partition);
    Breach breach{
        fmt::format("{} moved its position in {} from {} to {}, which is neither a committed "
                    "offset nor the result of an offset reset",
                    client, partition, last->offset + 1, span->from),
        "a fetch that continues at the offset at which the last one ended",
        {Party::kUnknown, "a call of seek() looks the same as a mistake of the library", client},
        {{last->event, "the last record before the gap"}, {span->assigned, "after the gap"}}};
    for (const auto& error :
         traffic.history.protocol.reported(Reported::kFetchFailed, client, partition)) {
        if (!is_between(error.moment.event) || error.value > input.offset) continue;
        breach.responsible = {Party::kLibrary,
                              "the jump followed a retriable error of a fetch, which a library "
                              "handles without its application",
                              client};
    }
    // An application that has not declared this delivery may skip records on purpose.
    if (delivery.is_default && breach.responsible.party == Party::kUnknown) return std::nullopt;
    return breach;
}

/// An accepted record that was never acknowledged usually means that the application ignored an
/// error. But an idempotent producer has no reason to report an error while it can still retry.
std::optional<Breach> dropped_batch(const Item& output, const Moment& accepted,
                                    const Traffic& traffic) {
    // A producer that gives up reports the error at once. It does not wait for a backoff first.
    constexpr sim::Duration kBackoff = sim::Duration::milliseconds(100);
    // The new leader counts as reachable if it acknowledged the next batch within this time.
    constexpr sim::Duration kSoon = sim::Duration::seconds(1);
    const state::Sends& sends = traffic.book.sends();
    const SentBatch* failed = sends.batch_of(output.send);
    if (!failed || failed->producer_id < 0 || failed->retried == kNoEvent) return std::nullopt;
    const auto next = std::ranges::find_if(sends.batches(), [&](const SentBatch& each) {
        return each.producer == failed->producer && each.partition == failed->partition &&
               each.first_sent > failed->last_sent;
    });
    if (next == sends.batches().end() || next->producer_epoch != failed->producer_epoch ||
        next->ended == kNoEvent || next->retried != kNoEvent || next->broker == failed->last_broker)
        return std::nullopt;
    const auto& lines = traffic.history.accepted();
    const auto line = std::ranges::find_if(
        lines, [&](const AppHistory::Accepted& each) { return each.line.event > next->ended; });
    if (line == lines.end() || line->line.at > accepted.at + kSoon) return std::nullopt;
    const std::string& client = sends.producer_name(failed->producer);
    const std::string& partition = traffic.book.partition_name(failed->partition);
    for (const auto& leader :
         traffic.history.protocol.reported(Reported::kLeader, client, partition)) {
        if (leader.value != next->broker || leader.moment.event < failed->last_sent ||
            leader.moment.at + kBackoff > accepted.at)
            continue;
        return Breach{
            fmt::format("{} learned the new leader of {} after {}, but never sent the failed batch "
                        "to that leader",
                        client, partition, traffic.book.word(failed->retry_error)),
            "retries of a batch until it is acknowledged or its time is up",
            {Party::kLibrary,
             "the application, which waited for every other acknowledgement, then accepted the "
             "record",
             client},
            {{failed->last_sent, "the last attempt"},
             {leader.moment.event, "it names the new leader"},
             {accepted.event, std::string(kTheGuarantee), StepKind::kPromise},
             {next->first_sent, "the next batch goes to the new leader"}}};
    }
    return std::nullopt;
}

std::optional<Breach> false_success(const Case& lost, const DeliveryRule& delivery,
                                    const Traffic& traffic) {
    const Item& output = lost.outputs.back();
    const state::Send send = traffic.book.sends().at(output.send);
    const auto& lines = traffic.history.accepted();
    const auto line =
        std::ranges::find(lines, lost.input.identity, &AppHistory::Accepted::identity);
    if (line == lines.end()) return std::nullopt;
    if (send.transaction == kNoNumber) {
        if (send.ok() || !habit_of(delivery, traffic).waits()) return std::nullopt;
        return dropped_batch(output, line->line, traffic);
    }
    const state::Transaction& transaction = traffic.book.transactions().all()[send.transaction];
    if (output.presence != Presence::kAborted || transaction.end_began == kNoEvent ||
        transaction.end_began > line->line.event ||
        transaction.is_reported(state::Transaction::End::kCommit))
        return std::nullopt;
    const std::string& client = traffic.book.sends().producer_name(output.send.producer);
    return Breach{fmt::format("transaction {} of {} was reported as committed, but was aborted",
                              transaction.number, client),
                  "a successful commit before the records count as written",
                  {Party::kUnknown,
                   "the library may have reported success, or the application may have ignored "
                   "the error",
                   client},
                  {{transaction.end_began, "the transaction is not committed"},
                   {line->line.event, std::string(kTheGuarantee), StepKind::kPromise}}};
}

// --- The guarantees of the cluster.

bool is_behind(const Breach& breach, const PropertyVerdict& property) {
    for (const SubjectRange& one : breach.subjects) {
        for (const SubjectRange& other : property.subjects) {
            if (one.kind == other.kind && one.name == other.name && one.begin < other.end &&
                other.begin < one.end)
                return true;
        }
    }
    return std::ranges::any_of(breach.witness, [&](const WitnessStep& step) {
        return step.event != kNoEvent &&
               std::ranges::count(property.witness, step.event, &WitnessStep::event) > 0;
    });
}

/// Returns a violation that the breach has caused and that a known bug of Kafka's own client
/// explains, or null.
const Violation* effect_of_known_bug(const Breach& breach, CheckerSet& cluster) {
    for (const Findings& findings : cluster.findings()) {
        if (findings.violations.empty()) continue;
        const Violation& first = findings.violations.front();
        const Occurrence* found = cluster.attribution().cause_of(first);
        if (!found || found->caveat->cause_in != CausePlace::kClient ||
            found->caveat->kind != CaveatKind::kKafkaBug)
            continue;
        PropertyVerdict description;
        first.describe(description);
        std::ranges::copy(found->cause.witness, std::back_inserter(description.witness));
        if (is_behind(breach, description)) return &first;
    }
    return nullptr;
}

/// Returns the party for a violation that no breach explains, and whose check has named no party.
Responsibility party_by_guarantee(const PropertyVerdict& property, bool has_breach) {
    const PropertyRow* row = find_property(property.name);
    if (property.caveat) {
        const bool concerns_client = property.caveat->cause_in == CausePlace::kClient;
        return {concerns_client ? Party::kUnknown : Party::kCluster,
                fmt::format("the known cause {} is in {}", property.caveat->id,
                            concerns_client ? "Kafka's Java client, and this client may differ"
                                            : "the cluster")};
    }
    if (!row || row->category == PropertyCategory::kApp)
        return {Party::kUnknown, "the application and its library send the same requests"};
    // The invariants of these protocols include rules for clients.
    const bool binds_clients = row->category == PropertyCategory::kProducer ||
                               row->category == PropertyCategory::kTransaction ||
                               row->category == PropertyCategory::kGroup;
    if ((needs_nodes(row->property) && !binds_clients) ||
        row->property == Property::kClusterRecovers)
        return {Party::kCluster, "this guarantee does not depend on what clients do"};
    if (row->property == Property::kAckedSurvives && !has_breach) {
        if (property.acks == 1)
            return {Party::kApplication, "it writes with acks=1, which allows losses"};
        return {Party::kCluster, "a broker had acknowledged the records"};
    }
    return {Party::kUnknown, "this guarantee depends on both the cluster and its clients"};
}

}  // namespace

std::vector<Breach> breaches_in(const Traffic& traffic) {
    std::vector<Breach> all;
    add_reused_sequences(traffic, all);
    add_unfinished_commits(traffic, all);
    for (const auto& [group, breach] : traffic.history.protocol.foreign_commits()) {
        if (!traffic.setup.simulated_groups.contains(group)) all.push_back(breach);
    }
    return all;
}

std::optional<Breach> breach_behind(const Case& one, const DeliveryRule& delivery,
                                    const Traffic& traffic) {
    for (const Item& each : one.outputs) {
        if (const Breach* breach = traffic.breach_of(each)) return *breach;
    }
    if (std::ranges::count(one.outputs, Presence::kPresent, &Item::presence) > 0)
        return std::nullopt;
    if (delivery.from_listing) return std::nullopt;
    if (delivery.from.empty())
        return one.outputs.empty() ? std::nullopt : false_success(one, delivery, traffic);
    return one.outputs.empty() ? jump_over(one.input, delivery, traffic) : std::nullopt;
}

bool is_passed_by_reset(const Item& input, const Traffic& traffic) {
    const state::ReadSpan* span = span_past(input, traffic);
    if (!span) return false;
    const auto offsets = traffic.history.protocol.reported(
        Reported::kOffset, traffic.book.read_spans().reader_name(span->reader),
        traffic.book.partition_name(input.partition));
    return std::ranges::any_of(offsets, [&](const ProtocolHistory::Value& each) {
        return each.value == span->from && each.moment.event < span->assigned;
    });
}

Habit habit_of(const DeliveryRule& delivery, const Traffic& traffic) {
    constexpr std::int64_t kSample = 2'000;  // The search for each commit takes linear time.
    if (delivery.has_listing()) return {};   // A listing does not show when its lines were written.
    const std::vector<Item> outputs = traffic.outputs_of(delivery);
    const std::vector<std::uint32_t> groups = traffic.groups_of(delivery);
    Habit habit;
    for (const Item& input : traffic.inputs_of(delivery)) {
        if (input.identity == Item::kNoIdentity || habit.all == kSample) continue;
        const Items same = with_identity(outputs, input.identity);
        const auto output = std::ranges::find_if(same, [&](const Item& each) {
            return !each.send.known() || traffic.book.sends().at(each.send).ok();
        });
        const sim::EventId marked =
            delivery.from.empty() ? input.event : traffic.first_commit_past(input, groups);
        if (output == same.end() || output->is_assumed || marked == kNoEvent) continue;
        const bool is_line = !output->send.known();
        habit.all += 1;
        if (marked < (is_line ? output->event : traffic.book.sends().at(output->send).ended))
            habit.early += 1;
    }
    return habit;
}

void check_client_protocol(const Traffic& traffic, const std::vector<Breach>& derived,
                           CheckerSet& cluster, OutsideEvidence& outside) {
    std::vector<Breach> all = traffic.breaches;
    for (const Breach& each : derived) {
        if (std::ranges::count(all, each.summary, &Breach::summary) == 0) all.push_back(each);
    }
    Findings protocol{
        .property = Property::kClientProtocol,
        .was_tested = !traffic.topics_read().empty() || !traffic.topics_written().empty(),
        .guarantee = guaranteed("Kafka's guarantees require clients to follow the protocol")};
    if (!all.empty()) {
        const Breach& first = all.front();
        PropertyVerdict description;
        description.observed = description.summary = first.summary;
        description.expected = first.expected;
        description.witness = first.witness;
        description.subjects = first.subjects;
        description.responsible = first.responsible;
        Violation& breach = protocol.violations.emplace_back(
            client_error(description, *protocol.guarantee, std::ssize(all)));
        // The same cause must match the breach and its effect, so that --allow accepts both.
        if (const Violation* effect =
                all.size() == 1 ? effect_of_known_bug(first, cluster) : nullptr) {
            breach.anomaly = effect->anomaly;
            breach.scope = effect->scope;
            breach.at = effect->at;
        }
    }
    outside.findings.push_back(std::move(protocol));
    outside.party_for = [all](const PropertyVerdict& property) {
        if (property.responsible) return *property.responsible;
        const auto* breach =
            sim::find_where(all, [&](const Breach& each) { return is_behind(each, property); });
        return breach ? breach->as_cause() : party_by_guarantee(property, !all.empty());
    };
}

}  // namespace assize::checkers::app
