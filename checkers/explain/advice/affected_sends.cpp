#include "checkers/explain/advice/affected_sends.h"

#include <string_view>

#include "checkers/core/witness.h"

namespace assize::checkers {

using state::kNoNumber;
using state::Ledger;
using state::Send;
using state::SendRef;

namespace {

void add_failed(AffectedSends& affected, const Ledger& ledger, const Send& send,
                const std::string& producer, const std::string& topic) {
    const std::string_view error =
        send.error == kNoNumber ? std::string_view() : ledger.word(send.error);
    AffectedNames* names = nullptr;
    if (error == "MESSAGE_TOO_LARGE") {
        // A record that exceeds max.request.size gets into no batch.
        names = send.batch == kNoNumber ? &affected.too_large_to_send : &affected.too_large;
    } else if (error == "REQUEST_TIMED_OUT") {
        names = &affected.timed_out;
    }
    if (!names) return;
    names->producers.insert(producer);
    names->topics.insert(topic);
}

void add_expired(AffectedSends& affected, const Ledger& ledger,
                 const std::vector<GroupDelivery::Part>& parts) {
    for (const GroupDelivery::Part& part : parts) {
        if (part.skips.expired > 0) affected.unread.emplace(topic_of(part.partition));
    }
    const auto& logs = ledger.logs().partitions();
    for (std::uint32_t partition = 0; partition < logs.size(); ++partition) {
        for (const state::Logs::Deletion& deletion : logs[partition].deletions) {
            if (!deletion.is_by_retention()) continue;
            const bool by_time = deletion.by == state::Logs::DeletedBy::kRetentionMs;
            (by_time ? affected.expired_by_time : affected.expired_by_size)
                .emplace(topic_of(ledger.partition_name(partition)));
        }
    }
}

}  // namespace

AffectedSends find_affected_sends(const Ledger& ledger,
                                  const std::vector<GroupDelivery::Part>& parts) {
    AffectedSends affected;
    add_expired(affected, ledger, parts);
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        const std::string& name = ledger.sends().producer_name(producer);
        const auto& sends = ledger.sends().of(producer);
        for (std::uint32_t number = 0; number < sends.size(); ++number) {
            const Send& send = sends[number];
            if (!send.invoked_at_all()) continue;
            const std::string& topic = ledger.word(send.topic);
            const SendRef ref{producer, number};
            if (ledger.record_index().is_lost(ref)) {
                affected.lost.producers.insert(name);
                affected.lost.topics.insert(topic);
            }
            if (ledger.record_index().is_duplicated(ref)) {
                affected.repeated.producers.insert(name);
                affected.repeated.topics.insert(topic);
            }
            if (!send.ok()) add_failed(affected, ledger, send, name, topic);
        }
    }
    return affected;
}

}  // namespace assize::checkers
