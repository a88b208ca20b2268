#pragma once

#include <cstdint>
#include <string_view>

#include "model/wire/error_code.h"

namespace assize::model::wire {

/// Reason why bytes are not a valid record batch.
enum class BatchError : std::uint8_t {
    kPartial,        // Shorter than the header, or than its length field: possibly truncated.
    kBadLength,      // The length field is too small for a batch.
    kBadMagic,       // Not version 2 of the format.
    kBadCrc,         // The checksum does not match the bytes.
    kBadAttributes,  // Undefined compression codec.
    kBadCount,       // Negative, or different from the number of records.
    kBadRecord,      // Invalid length or number in a record.
    kBadControl,     // A control batch without a valid control record.
    kBadPacking,     // The codec cannot decompress the records.
    kTooLarge,       // The decompressed records exceed the reader's limit.
};

std::string_view to_string(BatchError error);

}  // namespace assize::model::wire
