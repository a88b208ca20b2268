#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Producers, consumers and their users.
inline constexpr EventWords kClientWords[] = {
    {"send_invoked", "",
     "sends {value} to {topic}[-{partition}][, key {key}], acks={acks:acks}[, again "
     "after send {repeats} failed][, in transaction {transaction}]",
     "send {value}", Mark::kSend, kHigh, kRecords},
    {"send_ended", "outcome=ok", "{value} is acknowledged[ at {partition}[@{offset}]]",
     "acked[ @{offset}]", Mark::kPromise, kHigh, kRecords},
    {"send_ended", "outcome=fail", "the send of {value} failed[: {error}]", "failed",
     Mark::kRefusal, kHigh, kRecords, "{error}"},
    {"send_ended", "", "does not know whether {value} is written[: {error}]", "result unknown",
     Mark::kUnknown, kHigh, kRecords, "{error}"},
    {"record_delivered", "", "read {value} at {partition}@{offset}", "read @{offset}",
     Mark::kDelivery, kHigh, kRecords},
    {"reader_assigned", "", "reads {partition}[ from @{from} on]", "reads[ from @{from}]",
     Mark::kDelivery, kMiddle, kPartition},
    {"call_failed", "", "{call}() failed[ for {partition}]: {error}", "{call}() failed",
     Mark::kRefusal, kHigh, kPartition, "{error}"},
    {"final_read_ended", "", "read {partition} from @{from} to its end @{end}", "read {from..end}",
     Mark::kDelivery, kHigh, kPartition},

    {"record_identified", "", "{value} has the identity {identity}", "", Mark::kSend},
    {"app_accepted", "", "reports {identity} as accepted", "accepted", Mark::kPromise, kHigh,
     kRecords},
    {"app_processed", "", "reports {partition}@{offset} as processed by group {group}",
     "processed @{offset}", Mark::kDelivery, kHigh, kRecords},
    {"app_line_damaged", "", "line {line} of the report: {why}", "", Mark::kRefusal},

    {"producer_batch_sent", "attempt=1",
     "sends batch {batch} of {partition} to {broker:node}, {records} records",
     "sends batch {batch}", Mark::kSend, kMiddle, kRecords},
    {"producer_batch_sent", "",
     "sends batch {batch} of {partition} to {broker:node}, {records} records, attempt {attempt}",
     "batch {batch}, attempt {attempt}", Mark::kSend, kMiddle, kRecords},
    {"producer_batch_acknowledged", "",
     "batch {batch} of {partition} is written[ at @{base_offset}], {records} records",
     "batch written", Mark::kPromise, kMiddle, kRecords},
    {"producer_batch_retried", "",
     "attempt {attempt} to send batch {batch} of {partition} failed with {error}", "attempt failed",
     Mark::kRefusal, kMiddle, kRecords, "{error}"},
    {"producer_batch_failed", "maybe_written=true",
     "batch {batch} of {partition} failed: {error}; it may be in the log nevertheless",
     "batch failed", Mark::kUnknown, kHigh, kRecords, "{error}"},
    {"producer_batch_failed", "", "batch {batch} of {partition} failed: {error}", "batch failed",
     Mark::kRefusal, kHigh, kRecords, "{error}"},
    {"producer_batch_split", "",
     "split batch {batch} of {partition}, {records} records: it was too large for the broker",
     "splits batch {batch}", Mark::kSend, kHigh, kRecords, "too large: {records} records"},

    {"records_consumed", "", "consumed {position_before..position_after} of {partition}",
     "read {position_before..position_after}", Mark::kDelivery, kMiddle, kRecords},
    {"consumer_position_set", "reason=truncation",
     "its position in {partition} was reset[ from @{position_before}] to @{position_after}: the "
     "log "
     "was truncated",
     "reset to @{position_after}", Mark::kDelivery, kHigh, kPartition,
     "[from @{position_before}, ]the log was truncated"},
    {"consumer_position_set", "reason=committed",
     "continues in {partition} at the committed offset @{position_after}",
     "reads from @{position_after}", Mark::kDelivery, kMiddle, kOwnership, "the committed offset"},
    {"consumer_position_set", "reason=reset&position_before=none",
     "starts to read {partition} at @{position_after} (auto.offset.reset)",
     "reads from @{position_after}", Mark::kDelivery, kLow, kPartition, "auto.offset.reset"},
    {"consumer_position_set", "reason=reset",
     "its position in {partition} was reset[ from @{position_before}] to @{position_after}",
     "reset to @{position_after}", Mark::kDelivery, kHigh, kPartition,
     "[from @{position_before}, ]auto.offset.reset"},
    {"consumer_position_set", "",
     "reads {partition} from @{position_after} on[, not from @{position_before}] ({reason:words})",
     "position @{position_after}", Mark::kDelivery, kLow, kPartition},
};

}  // namespace assize::reports::words
