#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <vector>

#include "model/wire/bytes.h"

namespace assize::model::zookeeper::zab {

// The encoding of packets and files. A record is, in big endian: a 32-bit size of the rest, the
// complement of that size, a CRC-32C of the rest, some 64-bit numbers, and bytes.
// Departs: ZooKeeper uses jute, and has checksums only in its log and snapshots.

inline constexpr std::size_t kRecordSizeBytes = 4;
inline constexpr std::size_t kRecordHeaderBytes = 12;

void append_record(std::vector<std::byte>& to, std::initializer_list<std::int64_t> numbers,
                   std::span<const std::byte> bytes);

/// Returns the length of the record at the start of `bytes`, its header included. Returns none if
/// the header is incomplete or damaged.
std::optional<std::size_t> record_length(std::span<const std::byte> bytes);

/// Fills `numbers` from a record without its size, and returns its bytes. Returns none if the
/// record is damaged or too short.
std::optional<wire::Bytes> open_record(const wire::Bytes& record, std::span<std::int64_t> numbers);

}  // namespace assize::model::zookeeper::zab
