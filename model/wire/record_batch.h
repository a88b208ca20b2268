#pragma once

/// Record batches, version 2, as sent and stored (Source: Kafka, DefaultRecordBatch). A batch is a
/// range of bytes: first_batch() returns a view of it, RecordReader reads its records,
/// RecordBatchBuilder writes one, set_*() change it in place, BatchRange iterates over several.
#include "model/wire/batch_range.h"           // IWYU pragma: export
#include "model/wire/record.h"                // IWYU pragma: export
#include "model/wire/record_batch_builder.h"  // IWYU pragma: export
#include "model/wire/record_batch_view.h"     // IWYU pragma: export
#include "model/wire/record_reader.h"         // IWYU pragma: export
