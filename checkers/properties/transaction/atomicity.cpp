#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/property_table.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/properties/witness_builder.h"
#include "checkers/state/transaction_outcomes.h"

namespace assize::checkers {
namespace {

using state::kNoEvent;
using state::kNoNumber;
using state::Ledger;
using state::RecordLocation;
using state::SendRef;
using state::Transaction;
using state::WrittenBatch;

/// The ways in which a transaction can violate atomicity.
enum class Breach : std::uint8_t {
    kTorn,          // Only some of the transaction's records are committed.
    kNotCommitted,  // The transaction was reported as committed, but is aborted.
    kNotAborted,    // The transaction was reported as aborted, but is committed.
    /// The commit was reported as definitely failed, but the transaction is committed.
    kFalselyRejected,
};

struct BrokenTransaction {
    std::uint32_t number;  // An index into Transactions::all().
    TransactionTally tally;
    Breach breach;
};

/// Returns true if the send may belong to an earlier, aborted transaction. A real (not simulated)
/// producer can abort a transaction without an EndTxn request, so the aborted sends seem to belong
/// to the next transaction. Such a send ends without an acknowledgement before the next EndTxn
/// request, which no other send of a real producer does.
bool is_abandoned_send(SendRef ref, const RunState& run) {
    const Ledger& ledger = run.ledger();
    const state::Send send = ledger.sends().at(ref);
    if (!send.has_ended || send.reported != model::SendOutcome::kInfo) return false;
    const ProducerSetup* producer =
        run.setup().producer(ledger.sends().producer_name(ref.producer));
    return producer && producer->is_real &&
           send.ended < ledger.transactions().all()[send.transaction].end_began;
}

std::optional<Breach> breach_of(const Transaction& transaction, const TransactionTally& tally) {
    if (tally.is_torn()) return Breach::kTorn;
    if (transaction.is_reported(Transaction::End::kCommit) && tally.is_aborted()) {
        return Breach::kNotCommitted;
    }
    if (!tally.is_committed()) return std::nullopt;
    if (transaction.is_reported(Transaction::End::kAbort)) return Breach::kNotAborted;
    const bool is_rejected = transaction.asked == Transaction::End::kCommit &&
                             transaction.outcome == model::TransactionOutcome::kRefused;
    return is_rejected ? std::optional(Breach::kFalselyRejected) : std::nullopt;
}

bool is_broken_without_offsets(const Transaction& transaction, TransactionTally tally) {
    tally.offset_committed.reset();
    tally.offset_aborted.reset();
    return breach_of(transaction, tally).has_value();
}

/// Returns true if clients saw only that records of an aborted transaction were read as committed.
/// They cannot tell a wrong marker from a broker that returns aborted records.
bool is_aborted_read(const BrokenTransaction& broken, const Ledger& ledger) {
    return !ledger.sees_nodes() && broken.tally.committed > 0 &&
           ledger.transactions().all()[broken.number].is_reported(Transaction::End::kAbort);
}

/// Returns the numbers of the transactions that clients alone cannot check, because they wrote to a
/// topic that was deleted.
std::set<std::uint32_t> uncheckable_transactions(const RunState& run) {
    const Ledger& ledger = run.ledger();
    const auto& deleted = run.partition_history().deleted_topics();
    std::set<std::uint32_t> numbers;
    if (ledger.sees_nodes() || deleted.empty()) return numbers;
    ledger.sends().for_each([&](SendRef ref) {
        const state::Send send = ledger.sends().at(ref);
        if (send.invoked_at_all() && deleted.contains(ledger.word(send.topic)))
            numbers.insert(send.transaction);
    });
    return numbers;
}

Scope scope_of_broken(const BrokenTransaction& broken, const Ledger& ledger) {
    const Transaction& transaction = ledger.transactions().all()[broken.number];
    const TransactionTally& tally = broken.tally;
    Scope scope = scope_of_transaction(ledger, broken.number);
    scope.client = ledger.transactions().producer_name(transaction);
    if (!is_broken_without_offsets(transaction, tally)) {
        scope.group = ledger.group_name(
            (tally.offset_aborted ? tally.offset_aborted : tally.offset_committed)->group);
    }
    return scope;
}

class AtomicityWitness {
public:
    AtomicityWitness(PropertyVerdict& verdict, const Ledger& ledger,
                     const BrokenTransaction& broken)
        : verdict_(verdict),
          ledger_(ledger),
          broken_(broken),
          transaction_(ledger.transactions().all()[broken.number]),
          builder_(verdict, ledger) {}

    void tell() {
        const std::string name = fmt::format("transaction {} of {}", transaction_.number,
                                             ledger_.transactions().producer_name(transaction_));
        verdict_.subjects.push_back({"transaction", ledger_.word(transaction_.id),
                                     transaction_.producer_epoch, transaction_.producer_epoch + 1});
        verdict_.summary =
            is_aborted_read(broken_, ledger_)
                ? name + " was reported as aborted, but its records are read with read_committed"
                : fmt::format("{}{}", name, in_words(broken_.breach));
        verdict_.expected = fmt::format("all or nothing of {} (producer id {}, epoch {})", name,
                                        transaction_.producer_id, transaction_.producer_epoch);
        builder_.step(transaction_.began, "it begins");
        const TransactionTally& tally = broken_.tally;
        describe(tally.first_committed, "committed");
        describe(tally.first_aborted, "aborted");
        describe(tally.first_missing, "in no log");
        describe(tally.offset_committed, "committed");
        describe(tally.offset_aborted, "not committed");
        if (transaction_.ended != kNoEvent) {
            builder_.step(transaction_.ended, reported());
            verdict_.observed += "; its producer was told: " + reported();
        }
        builder_.close();
    }

private:
    static std::string_view in_words(Breach breach) {
        switch (breach) {
            case Breach::kTorn: return " is only partly committed";
            case Breach::kNotCommitted: return " was reported as committed, but is aborted";
            case Breach::kNotAborted: return " was reported as aborted, but is committed";
            case Breach::kFalselyRejected: return " was rejected, but is committed";
        }
        return "?";
    }

    std::string reported() const {
        const bool is_commit = transaction_.asked == Transaction::End::kCommit;
        const std::string_view asked = is_commit ? "commit" : "abort";
        std::string text = fmt::format("{} {}", asked, to_string(*transaction_.outcome));
        if (transaction_.error != kNoNumber) text += " (" + ledger_.word(transaction_.error) + ")";
        return text;
    }

    void observe(std::string_view what) {
        verdict_.observed += verdict_.observed.empty() ? "" : ", ";
        verdict_.observed += what;
    }

    void describe(SendRef send, std::string_view fate) {
        if (!send.known()) return;
        const std::string name = builder_.name(send);
        std::optional<RecordLocation> where;
        for (const RecordLocation& location : ledger_.record_index().locations_of(send)) {
            if (location.survives || location.deleted) where = location;
        }
        observe(
            fmt::format("{}{} is {}", name, where ? " at " + builder_.location(*where) : "", fate));
        builder_.about(send);
        if (!where) return describe_loss(send);
        if (ledger_.sees_nodes() || where->final_read == kNoEvent) {
            builder_.written(send, *where);
        } else {
            builder_.step(where->final_read, fmt::format("{} is in the log, {}", name, fate),
                          fate == "committed" ? StepKind::kReadAsCommitted : StepKind::kOther);
        }
        builder_.about(where->partition, where->offset);
        if (where->written == kNoNumber) return;
        const WrittenBatch& batch = ledger_.logs().written()[where->written];
        if (batch.closed_by == kNoNumber) return;
        const sim::EventId marker = ledger_.logs().written()[batch.closed_by].written;
        const bool commits =
            ledger_.logs().written()[batch.closed_by].part == state::TransactionPart::kCommitMarker;
        builder_.step(marker, fmt::format("the marker there: {}", fate),
                      commits ? StepKind::kCommitMarker : StepKind::kAbortMarker);
    }

    void describe_loss(SendRef send) {
        for (const RecordLocation& location : ledger_.record_index().locations_of(send)) {
            builder_.lost(send, location);
            builder_.about(location.partition, location.offset);
        }
    }

    void describe(const std::optional<TransactionTally::Offset>& offset, std::string_view fate) {
        if (!offset) return;
        observe(fmt::format("offset {} of group {} for {} is {}", offset->request->offset,
                            ledger_.group_name(offset->group),
                            ledger_.partition_name(offset->partition), fate));
        builder_.step(offset->request->began, "its offset");
    }

    PropertyVerdict& verdict_;
    const Ledger& ledger_;
    const BrokenTransaction& broken_;
    const Transaction& transaction_;
    WitnessBuilder builder_;
};

}  // namespace

Findings check_atomicity(const RunState& run) {
    const state::Ledger& ledger = run.ledger();
    const std::vector<TransactionTally> tallies =
        tally_transactions(ledger, [&](SendRef send) { return is_abandoned_send(send, run); });
    Findings findings{.property = Property::kAtomicity, .was_tested = !tallies.empty()};
    findings.exposure = {{"transactions", std::ssize(tallies)}, {"committed", 0}, {"aborted", 0}};
    const std::set<std::uint32_t> uncheckable = uncheckable_transactions(run);
    for (std::uint32_t number = 0; number < tallies.size(); ++number) {
        const TransactionTally& tally = tallies[number];
        findings.exposure["committed"] += tally.is_committed() ? 1 : 0;
        findings.exposure["aborted"] += tally.is_aborted() ? 1 : 0;
        const auto breach = breach_of(ledger.transactions().all()[number], tally);
        if (!breach || uncheckable.contains(number)) continue;
        const BrokenTransaction broken{number, tally, *breach};
        if (is_aborted_read(broken, ledger)) findings.exposure["aborted_but_read"] += 1;
        findings.violations.push_back(
            {.anomaly = Anomaly::kTornTransaction,
             .scope = scope_of_broken(broken, ledger),
             .at = std::max({settled_by(number, run), last_change_of(tally.first_committed, run),
                             last_change_of(tally.first_aborted, run),
                             last_change_of(tally.first_missing, run)}),
             .describe = [&ledger, broken](PropertyVerdict& verdict) {
                 AtomicityWitness(verdict, ledger, broken).tell();
             }});
    }
    return findings;
}

}  // namespace assize::checkers
