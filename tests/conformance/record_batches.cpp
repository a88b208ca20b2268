#include "tests/conformance/record_batches.h"

#include <fmt/format.h>
#include <zlib.h>

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string_view>

#include "model/wire/batch_range.h"
#include "model/wire/big_endian.h"
#include "model/wire/control_batch.h"
#include "model/wire/crc32c.h"
#include "model/wire/record_batch_builder.h"
#include "model/wire/record_batch_layout.h"
#include "model/wire/record_reader.h"
#include "model/wire/writer.h"
#include "tests/conformance/message_layout.h"

namespace assize::conformance {

namespace {

namespace layout = wire::layout;
using BytesOut = std::vector<std::byte>;
using Blob = std::optional<std::string>;

/// A record in a script.
struct GivenRecord {
    std::int64_t offset;
    std::int64_t timestamp_ms;
    Blob key;
    Blob value;
};

/// A batch in a script.
struct GivenBatch {
    std::vector<GivenRecord> records;
    std::int64_t timestamp_ms;
    std::int64_t base_offset;
    std::int64_t magic;
    wire::Compression compression;
    const Json* source;
};

std::int64_t number_in(const Json& object, const char* name, std::int64_t otherwise) {
    const auto found = object.find(name);
    return found != object.end() && found->is_number() ? found->get<std::int64_t>() : otherwise;
}

Blob blob_of(const Json& value) {
    return value.is_null() ? std::nullopt : Blob(as_text(value));
}

std::optional<std::span<const std::byte>> span_of(const Blob& blob) {
    if (!blob) return std::nullopt;
    return std::as_bytes(std::span(blob->data(), blob->size()));
}

sim::Result<GivenBatch, std::string> read_batch(const Json& source, std::int64_t now_ms) {
    if (!source.is_object() || !source.contains("records") || !source.at("records").is_array()) {
        return sim::Failure(std::string("expected a batch with a list of records"));
    }
    GivenBatch batch{.records = {},
                     .timestamp_ms = number_in(source, "timestamp", now_ms),
                     .base_offset = number_in(source, "baseOffset", 0),
                     .magic = number_in(source, "magic", layout::kMagic2),
                     .compression = wire::Compression::kNone,
                     .source = &source};
    const auto compression = source.find("compression");
    const std::string codec = compression == source.end() ? "none" : as_text(*compression);
    const auto named = wire::compression_named(codec);
    if (!named) return sim::Failure(fmt::format("there is no compression {}", codec));
    batch.compression = *named;
    if (batch.magic < 0 || batch.magic > layout::kMagic2) {
        return sim::Failure(fmt::format("there is no record format {}, see patch", batch.magic));
    }
    std::int64_t next_offset = batch.base_offset;
    for (const Json& record : source.at("records")) {
        if (!record.is_array() || record.size() < 2) {
            return sim::Failure(std::string("expected a record [key, value]"));
        }
        const Json more = record.size() > 2 ? record[2] : Json::object();
        const std::int64_t offset = number_in(more, "offset", next_offset);
        if (offset < next_offset) {
            return sim::Failure(std::string("expected offsets that ascend within a batch"));
        }
        batch.records.push_back({offset, number_in(more, "timestamp", batch.timestamp_ms),
                                 blob_of(record[0]), blob_of(record[1])});
        next_offset = offset + 1;
    }
    return batch;
}

template <class Integer>
void overwrite(BytesOut& batch, std::size_t at, std::int64_t value) {
    wire::store_big_endian(batch.data() + at, static_cast<Integer>(value));
}

void correct_checksum(BytesOut& batch) {
    const auto covered = std::span<const std::byte>(batch).subspan(layout::kAttributes);
    wire::store_big_endian(batch.data() + layout::kCrc, wire::crc32c(covered));
}

/// Builds a header without records, as compaction may leave.
BytesOut empty_batch(const GivenBatch& given) {
    BytesOut batch(layout::kHeaderSize);
    overwrite<std::int64_t>(batch, layout::kBaseOffset, given.base_offset);
    overwrite<std::int32_t>(batch, layout::kBatchLength, layout::kHeaderSize - layout::kLengthEnd);
    batch[layout::kMagic] = static_cast<std::byte>(given.magic);
    overwrite<std::int64_t>(batch, layout::kBaseTimestamp, -1);
    overwrite<std::int64_t>(batch, layout::kMaxTimestamp, given.timestamp_ms);
    return batch;
}

BytesOut batch_of_today(const GivenBatch& given) {
    BytesOut batch;
    if (given.records.empty()) {
        batch = empty_batch(given);
    } else {
        wire::RecordBatchBuilder builder(
            {.base_offset = model::Offset(given.base_offset), .compression = given.compression});
        for (const GivenRecord& record : given.records) {
            builder.append(wire::RecordView{.offset = model::Offset(record.offset),
                                            .timestamp_ms = record.timestamp_ms,
                                            .key = span_of(record.key),
                                            .value = span_of(record.value),
                                            .headers = {}});
        }
        batch = builder.build();
    }
    const Json& source = *given.source;
    overwrite<std::int32_t>(batch, layout::kLeaderEpoch, number_in(source, "leaderEpoch", -1));
    overwrite<std::int64_t>(batch, layout::kProducerId, number_in(source, "producerId", -1));
    overwrite<std::int16_t>(batch, layout::kProducerEpoch, number_in(source, "producerEpoch", -1));
    overwrite<std::int32_t>(batch, layout::kBaseSequence, number_in(source, "baseSequence", -1));
    if (source.value("transactional", Json(false)) == true) {
        batch[layout::kAttributes + 1] |= static_cast<std::byte>(layout::kTransactionalBit);
    }
    correct_checksum(batch);
    return batch;
}

void write_blob(const Blob& blob, wire::Writer& writer) {
    writer.int32(blob ? static_cast<std::int32_t>(blob->size()) : -1);
    if (blob) writer.raw(*span_of(blob));
}

/// Writes a message of the formats before record batches: magic 0 or 1.
void write_message(const GivenBatch& batch, const GivenRecord& record, wire::Compression codec,
                   wire::Writer& writer) {
    wire::Writer checked;
    checked.int8(static_cast<std::int8_t>(batch.magic));
    checked.int8(static_cast<std::int8_t>(codec));
    if (batch.magic > 0) checked.int64(record.timestamp_ms);
    write_blob(record.key, checked);
    write_blob(record.value, checked);
    const BytesOut bytes = checked.take();
    const auto* begin = reinterpret_cast<const Bytef*>(bytes.data());
    writer.int64(record.offset);
    writer.int32(static_cast<std::int32_t>(bytes.size() + 4));
    writer.uint32(static_cast<std::uint32_t>(crc32(0, begin, static_cast<uInt>(bytes.size()))));
    writer.raw(bytes);
}

BytesOut messages_of_old(const GivenBatch& batch) {
    wire::Writer writer;
    const bool is_packed = batch.compression != wire::Compression::kNone;
    GivenRecord wrapper{batch.base_offset, batch.timestamp_ms, std::nullopt, std::nullopt};
    for (GivenRecord record : batch.records) {
        wrapper.offset = record.offset;
        wrapper.timestamp_ms = std::max(wrapper.timestamp_ms, record.timestamp_ms);
        // Since magic 1, offsets in a compressed message are relative to its first one.
        if (is_packed && batch.magic > 0) record.offset -= batch.base_offset;
        write_message(batch, record, wire::Compression::kNone, writer);
    }
    if (!is_packed) return writer.take();
    const BytesOut packed = wire::compress(batch.compression, writer.take());
    wrapper.value.emplace(reinterpret_cast<const char*>(packed.data()), packed.size());
    write_message(batch, wrapper, batch.compression, writer);
    return writer.take();
}

/// A number in the header of a batch.
struct HeaderNumber {
    std::string_view name;
    std::size_t at;
    std::size_t size;
};

constexpr std::array<HeaderNumber, 13> kHeaderNumbers{{
    {"baseOffset", layout::kBaseOffset, 8},
    {"length", layout::kBatchLength, 4},
    {"leaderEpoch", layout::kLeaderEpoch, 4},
    {"magic", layout::kMagic, 1},
    {"crc", layout::kCrc, 4},
    {"attributes", layout::kAttributes, 2},
    {"lastOffsetDelta", layout::kLastOffsetDelta, 4},
    {"baseTimestamp", layout::kBaseTimestamp, 8},
    {"maxTimestamp", layout::kMaxTimestamp, 8},
    {"producerId", layout::kProducerId, 8},
    {"producerEpoch", layout::kProducerEpoch, 2},
    {"baseSequence", layout::kBaseSequence, 4},
    {"count", layout::kRecordCount, 4},
}};

/// Overwrites numbers of the header. Returns the error, if any.
std::optional<std::string> patch(const Json& numbers, BytesOut& batch) {
    for (const auto& [name, value] : numbers.items()) {
        const auto number =
            std::ranges::find(kHeaderNumbers, std::string_view(name), &HeaderNumber::name);
        if (number == kHeaderNumbers.end()) return fmt::format("a batch has no {}", name);
        if (!value.is_number_integer()) return fmt::format("patch: {} is no whole number", name);
        if (batch.size() < number->at + number->size) return "the batch is too short to patch";
        std::array<std::byte, 8> wide;
        wire::store_big_endian(wide.data(), value.get<std::int64_t>());
        std::copy(wide.end() - static_cast<std::ptrdiff_t>(number->size), wide.end(),
                  batch.begin() + static_cast<std::ptrdiff_t>(number->at));
    }
    if (!numbers.empty() && !numbers.contains("crc")) correct_checksum(batch);
    return std::nullopt;
}

/// Returns bytes as a text in a script: as $repeat if it is long and of one letter.
Json text_json(const std::optional<std::span<const std::byte>>& bytes) {
    if (!bytes) return nullptr;
    std::string text(reinterpret_cast<const char*>(bytes->data()), bytes->size());
    const bool is_one_letter = text.find_first_not_of(text.substr(0, 1)) == std::string::npos;
    if (text.size() >= 40 && is_one_letter) {
        Json repeat;
        repeat["$repeat"] = Json::array({text.substr(0, 1), text.size()});
        return repeat;
    }
    return Json::parse(to_line(text));  // Replaces bytes that are not UTF-8.
}

void describe_producer(const wire::RecordBatchView& batch, Json& to) {
    const auto producer = batch.producer();
    if (!producer) return;
    to["producerId"] = producer->id.value();
    to["producerEpoch"] = producer->epoch.value();
    to["baseSequence"] = producer->base_sequence ? producer->base_sequence->value() : -1;
}

std::string control_name(const wire::RecordBatchView& batch) {
    std::string name(control_type(batch) ? to_string(*control_type(batch)) : "UNKNOWN");
    std::ranges::transform(name, name.begin(), [](char letter) {
        if (letter == ' ') return '_';
        return 'a' <= letter && letter <= 'z' ? static_cast<char>(letter - 'a' + 'A') : letter;
    });
    return name;
}

Json describe_batch(const wire::RecordBatchView& batch) {
    Json reported{{"baseOffset", batch.base_offset().value()},
                  {"lastOffset", batch.last_offset().value()},
                  {"leaderEpoch", batch.leader_epoch() ? batch.leader_epoch()->value() : -1}};
    if (batch.compression() != wire::Compression::kNone) {
        reported["compression"] = to_string(batch.compression());
    }
    if (batch.timestamp_type() == wire::TimestampType::kLogAppendTime)
        reported["logAppendTime"] = true;
    describe_producer(batch, reported);
    if (batch.is_transactional()) reported["transactional"] = true;
    Json& records = reported["records"] = Json::array();
    if (batch.is_control()) {
        reported["control"] = control_name(batch);
        return reported;
    }
    const auto read = wire::for_each_record(batch, [&](const wire::RecordView& record) {
        records.push_back(Json::array({text_json(record.key), text_json(record.value)}));
    });
    if (!read) records.push_back("a record that cannot be read");
    return reported;
}

}  // namespace

sim::Result<std::vector<std::byte>, std::string> build_batches(const Json& batches,
                                                               std::int64_t now_ms) {
    if (!batches.is_array()) return sim::Failure(std::string("$batches: expected a list"));
    BytesOut all;
    for (const Json& source : batches) {
        const auto given = read_batch(source, now_ms);
        if (!given) return sim::Failure("$batches: " + given.error());
        const bool is_old = given->magic < layout::kMagic2 && !given->records.empty();
        BytesOut batch = is_old ? messages_of_old(*given) : batch_of_today(*given);
        if (const auto wrong = patch(source.value("patch", Json::object()), batch)) {
            return sim::Failure("$batches: " + *wrong);
        }
        all.insert(all.end(), batch.begin(), batch.end());
    }
    return all;
}

Json describe_batches(const Json::binary_t& bytes) {
    Json all = Json::array();
    for (const wire::RecordBatchView batch :
         wire::BatchRange(std::as_bytes(std::span(bytes.data(), bytes.size())))) {
        all.push_back(describe_batch(batch));
    }
    return all;
}

}  // namespace assize::conformance
