#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "model/client/consumer/record.h"
#include "model/types.h"
#include "model/wire/record.h"
#include "sim/process.h"

namespace assize::scenarios {

// Facts about the records that applications read.

/// Returns the name of the send of a record, which is unique in the run. Its value begins with
/// that. A tombstone and a record from a template have it in their last header, and no other record
/// has headers. Requires: a record of a real client is labelled (ExternalClients::labelled).
std::string_view identity(const model::wire::Record& record);

/// Returns the part of a record's value after its identity, up to the next space.
std::string_view text_of(const model::wire::Record& record);

/// Emits that an application assigns a partition to its consumer, which starts at `from`, or if
/// unset as auto.offset.reset requires.
void emit_assigned(const sim::Incarnation& incarnation, const model::TopicPartition& partition,
                   std::optional<model::Offset> from);
/// Emits that a consumer returned a record to its application.
void emit_delivered(const sim::Incarnation& incarnation, const model::TopicPartition& partition,
                    const model::wire::Record& record);
/// Emits that poll() returned an error.
void emit_poll_failed(const sim::Incarnation& incarnation,
                      const model::client::ConsumerError& error);
/// Emits that the application of a group has processed a record. `value`: its identity().
void emit_processed(const sim::Incarnation& incarnation, std::string_view group,
                    const model::TopicPartition& partition, model::Offset offset,
                    std::string_view value);

/// A record that a pipeline created from an input record.
struct Transformation {
    std::string_view group;  // Of the pipeline.
    const model::TopicPartition& partition;
    const model::wire::Record& record;
    std::string_view output;  // See FoldedKeys.
    std::int64_t send;
    std::optional<std::int64_t> transaction;
};
void emit_transformed(const sim::Incarnation& incarnation, const Transformation& made);

}  // namespace assize::scenarios
