#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/wire/control_batch.h"
#include "tests/model/log/log_world.h"

namespace assize::model::log {

/// The commands of a transcript about producers:
///
///     verify <producer>/<epoch> <sequence> [old]   begins to verify a transaction; for an old
///     client,
///                                                  an unknown producer may begin with any sequence
///     write <producer>/<epoch> <sequence> <guard> <values>   a transactional batch; guard 0: none
///     plain <producer>/<epoch> <sequence> <values>           an idempotent one
///     mark <producer>/<epoch> commit|abort <transaction version> [<coordinator epoch>]
///     readers                                      what readers of committed transactions are
///     given
class TransactionalVerbs {
public:
    using Arguments = std::vector<std::string>;

    static bool knows(const std::string& verb) {
        return verb == "verify" || verb == "write" || verb == "plain" || verb == "mark" ||
               verb == "readers";
    }

    static std::string act(sim::Fiber& fiber, PartitionLog& log, const Arguments& words) {
        if (words.at(0) == "readers") return readers(fiber, log);
        if (words[0] == "verify") return verify(fiber, log, words);
        if (words[0] == "mark") return mark(fiber, log, words);
        return write(fiber, log, words);
    }

private:
    static std::int64_t numeral(const Arguments& words, std::size_t at) {
        return std::stoll(words.at(at));
    }
    static wire::ProducerStamp producer(const Arguments& words) {
        const std::size_t slash = words.at(1).find('/');
        return {ProducerId(std::stoll(words[1])),
                ProducerEpoch(static_cast<std::int16_t>(std::stoi(words[1].substr(slash + 1)))),
                std::nullopt};
    }

    static std::string verify(sim::Fiber& fiber, PartitionLog& log, const Arguments& words) {
        const auto stamp = producer(words);
        const auto guard = log.start_verification(
            fiber,
            {.producer_id = stamp.id,
             .producer_epoch = stamp.epoch,
             .base_sequence = Sequence(static_cast<std::int32_t>(numeral(words, 2))),
             .first_sequence = words.back() == "old" ? FirstSequence::kAny : FirstSequence::kZero});
        if (!guard) return "error: " + std::string(to_string(guard.error()));
        return *guard ? fmt::format("guard {}", (*guard)->value()) : "the transaction is open here";
    }

    static std::string write(sim::Fiber& fiber, PartitionLog& log, const Arguments& words) {
        const bool is_transactional = words[0] == "write";
        BatchOf what;
        what.options.producer = producer(words);
        what.options.producer->base_sequence =
            Sequence(static_cast<std::int32_t>(numeral(words, 2)));
        what.options.transactional = is_transactional;
        what.values.assign(words.begin() + (is_transactional ? 4 : 3), words.end());
        TransactionContext terms;
        const std::int64_t guard = is_transactional ? numeral(words, 3) : 0;
        if (guard != 0) terms.guard = VerificationGuard(static_cast<std::uint64_t>(guard));
        return reported(
            log.append_as_leader(fiber, batch(what), LeaderEpoch(0), AppendOrigin::kClient, terms));
    }

    static std::string mark(sim::Fiber& fiber, PartitionLog& log, const Arguments& words) {
        const auto stamp = producer(words);
        const auto marker = wire::end_transaction_batch(
            {.timestamp_ms = 1000},
            {.result = words.at(2) == "commit" ? wire::TransactionResult::kCommit
                                               : wire::TransactionResult::kAbort,
             .producer_id = stamp.id,
             .producer_epoch = stamp.epoch,
             .coordinator_epoch =
                 words.size() > 4 ? static_cast<std::int32_t>(numeral(words, 4)) : 0});
        return reported(log.append_as_leader(
            fiber, marker, LeaderEpoch(0), AppendOrigin::kCoordinator,
            {.transaction_version = static_cast<std::int8_t>(numeral(words, 3))}));
    }

    static std::string reported(const sim::Result<AppendInfo, AppendError>& appended) {
        if (!appended) return "error: " + std::string(to_string(appended.error().code));
        return fmt::format("{}..{}{}", appended->first_offset.value(),
                           appended->last_offset.value(),
                           appended->appended == Appended::kEarlier ? " again" : "");
    }

    static std::string readers(sim::Fiber& fiber, PartitionLog& log) {
        const auto data = log.read(fiber, {.from = log.log_start_offset(),
                                           .max_bytes = 1 << 20,
                                           .isolation = FetchIsolation::kTxnCommitted});
        if (!data) return "error: " + std::string(to_string(data.error()));
        std::string text = fmt::format("below {}", log.last_stable_offset().value());
        for (const AbortedTxn& txn : data->aborted) {
            text += fmt::format(", without those of {} from {} on", txn.producer_id.value(),
                                txn.first_offset.value());
        }
        return text;
    }
};

}  // namespace assize::model::log
