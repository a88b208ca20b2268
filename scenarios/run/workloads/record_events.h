#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/client/consumer/record.h"
#include "model/types.h"
#include "model/wire/record.h"
#include "sim/process.h"

namespace assize::scenarios {

// Functions that emit events about the records that applications read.

/// Returns the name of the send that produced a record. The name is unique within the run. It is
/// normally stored at the start of the value. Tombstones and records from a template store the name
/// in their last header instead. Other records have no headers.
/// Requires: A record from a real client has been converted by ExternalClients::labelled().
std::string_view identity(const model::wire::Record& record);

/// Returns the part of a record's value after its identity, up to the next space.
std::string_view text_of(const model::wire::Record& record);

/// Returns a record's key as events show it. A key that is not UTF-8 is replaced by its hash,
/// because a trace is JSON, and the checkers only compare keys.
std::string key_in_events(std::string_view key);

/// Emits the event that an application has assigned a partition to its consumer. The consumer
/// starts at offset `from`. If `from` is unset, auto.offset.reset determines the start.
void emit_assigned(const sim::Incarnation& incarnation, const model::TopicPartition& partition,
                   std::optional<model::Offset> from);
/// Emits the event that a consumer has returned a record to its application.
void emit_delivered(const sim::Incarnation& incarnation, const model::TopicPartition& partition,
                    const model::wire::Record& record);
/// Emits the event that poll() has returned an error.
void emit_poll_failed(const sim::Incarnation& incarnation,
                      const model::client::ConsumerError& error);
/// Emits the event that a group member has processed a record. `value` is the record's identity().
void emit_processed(const sim::Incarnation& incarnation, std::string_view group,
                    const model::TopicPartition& partition, model::Offset offset,
                    std::string_view value);

/// A record that a pipeline created from an input record.
struct Transformation {
    std::string_view group;  // The consumer group of the pipeline.
    const model::TopicPartition& partition;
    const model::wire::Record& record;
    std::string_view output;  // The text of the output record. See FoldedKeys::fold().
    std::int64_t send;
    std::optional<std::int64_t> transaction;
};
void emit_transformed(const sim::Incarnation& incarnation, const Transformation& made);

}  // namespace assize::scenarios
