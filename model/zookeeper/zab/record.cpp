#include "model/zookeeper/zab/record.h"

#include <algorithm>

#include "model/wire/big_endian.h"
#include "model/wire/crc32c.h"

namespace assize::model::zookeeper::zab {

namespace {

constexpr std::size_t kNumberBytes = 8;
constexpr std::size_t kChecksumAt = 8;

}  // namespace

void append_record(std::vector<std::byte>& to, std::initializer_list<std::int64_t> numbers,
                   std::span<const std::byte> bytes) {
    const std::size_t length = kRecordHeaderBytes + numbers.size() * kNumberBytes + bytes.size();
    to.resize(to.size() + length);
    const std::span<std::byte> record = std::span(to).last(length);
    std::byte* next = record.data() + kRecordHeaderBytes;
    for (const std::int64_t number : numbers) {
        wire::store_big_endian(next, number);
        next += kNumberBytes;
    }
    std::ranges::copy(bytes, next);
    const auto size = static_cast<std::uint32_t>(length - kRecordSizeBytes);
    wire::store_big_endian(record.data(), size);
    wire::store_big_endian(record.data() + kRecordSizeBytes, ~size);
    wire::store_big_endian(record.data() + kChecksumAt,
                           wire::crc32c(record.subspan(kRecordHeaderBytes)));
}

std::optional<std::size_t> record_length(std::span<const std::byte> bytes) {
    if (bytes.size() < kRecordHeaderBytes) return std::nullopt;
    const auto size = wire::load_big_endian<std::uint32_t>(bytes.data());
    const auto complement = wire::load_big_endian<std::uint32_t>(bytes.data() + kRecordSizeBytes);
    if (size != ~complement) return std::nullopt;
    return kRecordSizeBytes + size;
}

std::optional<wire::Bytes> open_record(const wire::Bytes& record, std::span<std::int64_t> numbers) {
    std::size_t next = kRecordHeaderBytes - kRecordSizeBytes;
    if (record.size() < next + numbers.size() * kNumberBytes) return std::nullopt;
    const auto size = ~wire::load_big_endian<std::uint32_t>(record.data());
    const auto checksum =
        wire::load_big_endian<std::uint32_t>(record.data() + kChecksumAt - kRecordSizeBytes);
    if (size != record.size() || checksum != wire::crc32c(record.span().subspan(next))) {
        return std::nullopt;
    }
    for (std::int64_t& number : numbers) {
        number = wire::load_big_endian<std::int64_t>(record.data() + next);
        next += kNumberBytes;
    }
    return record.slice(next);
}

}  // namespace assize::model::zookeeper::zab
