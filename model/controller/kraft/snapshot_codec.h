#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "model/controller/kraft/listener.h"
#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/record_batch_view.h"
#include "sim/result.h"

namespace assize::model::kraft {

/// Encodes a snapshot file: a header record, the records in batches, a footer record (KIP-630).
/// Offsets in the file begin at 0; the epoch is that of the snapshot.
std::vector<std::byte> encode_snapshot(const SnapshotContents& contents, std::int64_t now_ms,
                                       std::int32_t batch_bytes_max);

/// Fails: an invalid batch or checksum, a missing header or a missing footer.
sim::Result<SnapshotContents, wire::BatchError> decode_snapshot(const LogPosition& id,
                                                                std::span<const std::byte> file);

}  // namespace assize::model::kraft
