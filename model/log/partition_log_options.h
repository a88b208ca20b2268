#pragma once

#include "model/log/log_config.h"
#include "model/types.h"

namespace assize::model::log {

/// The identity and configuration of a log, and which part of its files needs no recovery.
struct PartitionLogOptions {
    TopicPartition partition;
    Uuid topic_id = {};  // Zero: as `partition.metadata` has it.
    LogConfig config = {};
    bool clean_shutdown = false;          // The last incarnation of the process ended in order.
    Offset recovery_point = Offset(0);    // As checkpointed.
    Offset log_start_offset = Offset(0);  // As checkpointed.
    Offset high_watermark = Offset(0);    // As checkpointed.
};

}  // namespace assize::model::log
