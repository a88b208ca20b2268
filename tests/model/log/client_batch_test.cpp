#include "model/log/append_rules.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/events.h"
#include "model/wire/big_endian.h"
#include "model/wire/crc32c.h"
#include "model/wire/record_batch_layout.h"
#include "tests/model/log/log_world.h"
#include "tests/model/log/transactional_verbs.h"

// What Kafka 4.4.0 answered to each of these is in tests/conformance/producer.
namespace assize::model::log {
namespace {

using wire::Compression;
using wire::ErrorCode;
namespace layout = wire::layout;

/// A record of a batch, as the tests write it down.
struct RecordOf {
    std::optional<std::string> key = "k";
    std::string value = "v";
    std::int64_t timestamp_ms = 1000;
};

std::vector<std::byte> batch_of(const std::vector<RecordOf>& records,
                                const wire::BatchOptions& options = {}) {
    wire::RecordBatchBuilder builder(options);
    for (const RecordOf& record : records) {
        const auto key = record.key ? std::optional(as_bytes(*record.key)) : std::nullopt;
        builder.append(record.timestamp_ms, key, as_bytes(record.value));
    }
    return builder.build();
}

/// Overwrites a number of the header, and makes the checksum right again.
template <class T>
std::vector<std::byte> patched(std::vector<std::byte> batch, std::size_t at, T number) {
    wire::store_big_endian(batch.data() + at, number);
    wire::store_big_endian(batch.data() + layout::kCrc,
                           wire::crc32c(std::span(batch).subspan(layout::kAttributes)));
    return batch;
}

/// What a leader answers to a client: "0-1", or the error and the places of the invalid records.
std::string client_response(sim::Fiber& fiber, PartitionLog& log,
                            const std::vector<std::byte>& records) {
    const auto appended =
        log.append_as_leader(fiber, records, LeaderEpoch(1), AppendOrigin::kClient);
    if (appended) {
        return std::to_string(appended->first_offset.value()) + "-" +
               std::to_string(appended->last_offset.value());
    }
    std::string text(to_string(appended.error().code));
    for (const InvalidRecord& record : appended.error().invalid_records) {
        text += " " + std::to_string(record.index);
    }
    return text;
}

/// The batches of a log, and the times of their records: "gzip[3000 9000]".
std::string kept(sim::Fiber& fiber, PartitionLog& log) {
    const auto data = log.read(
        fiber, {.from = Offset(0), .max_bytes = 1 << 20, .isolation = FetchIsolation::kLogEnd});
    std::string text;
    for (const wire::RecordBatchView& batch : wire::BatchRange(data->records.span())) {
        text += std::string(text.empty() ? "" : " ") + std::string(to_string(batch.compression()));
        text += "[";
        const auto records = batch.records();
        for (const wire::Record& record : *records) {
            if (text.back() != '[') text += " ";
            text += std::to_string(record.timestamp_ms);
        }
        text += "]";
    }
    return text;
}

TEST(ClientBatchTest, each_invalid_record_is_named_and_a_wrong_time_decides_the_error) {
    LogConfig config;
    config.cleanup_compact = true;
    config.message_timestamp_before_max = sim::Duration::seconds(600);
    with_log(config, [](sim::Fiber& fiber, PartitionLog& log) {
        const std::int64_t now = fiber.wall_time().since_origin() / sim::Duration::milliseconds(1);
        EXPECT_EQ(client_response(fiber, log,
                                  batch_of({{.timestamp_ms = now},
                                            {.key = std::nullopt, .timestamp_ms = now},
                                            {.key = std::nullopt, .timestamp_ms = now}})),
                  "INVALID_RECORD 1 2");
        EXPECT_EQ(client_response(fiber, log,
                                  batch_of({{.timestamp_ms = now},
                                            {.key = std::nullopt, .timestamp_ms = now},
                                            {.timestamp_ms = 5}},
                                           {.compression = Compression::kLz4})),
                  "INVALID_TIMESTAMP 1 2");
        EXPECT_EQ(client_response(fiber, log, batch_of({{.timestamp_ms = -1}})), "0-0")
            << "no timestamp";
        EXPECT_EQ(log.log_end_offset(), Offset(1));
    });
}

TEST(ClientBatchTest, by_default_the_past_is_open_and_the_future_ends_in_an_hour) {
    with_log({}, [](sim::Fiber& fiber, PartitionLog& log) {
        const std::int64_t now = fiber.wall_time().since_origin() / sim::Duration::milliseconds(1);
        EXPECT_EQ(client_response(fiber, log, batch_of({{.timestamp_ms = 0}})), "0-0");
        EXPECT_EQ(client_response(fiber, log, batch_of({{.timestamp_ms = now + 3'000'000}})),
                  "1-1");
        EXPECT_EQ(client_response(fiber, log, batch_of({{.timestamp_ms = now + 4'200'000}})),
                  "INVALID_TIMESTAMP 0");
    });
}

TEST(ClientBatchTest, only_the_log_itself_may_say_that_it_stamped_the_records) {
    const auto claims =
        patched(batch_of({{}}), layout::kAttributes, std::uint16_t{layout::kLogAppendTimeBit});
    with_log({}, [&](sim::Fiber& fiber, PartitionLog& log) {
        EXPECT_EQ(client_response(fiber, log, claims), "0-0") << "the claim is dropped";
    });
    LogConfig config;
    config.message_timestamp_type = TimestampPolicy::kLogAppendTime;
    with_log(config, [&](sim::Fiber& fiber, PartitionLog& log) {
        EXPECT_EQ(client_response(fiber, log, claims), "INVALID_TIMESTAMP 0");
    });
}

TEST(ClientBatchTest, a_topic_with_a_codec_keeps_all_batches_in_it) {
    const std::vector<RecordOf> records = {{.timestamp_ms = 3000}, {.timestamp_ms = 9000}};
    for (const auto codec : {Compression::kNone, Compression::kGzip, Compression::kSnappy,
                             Compression::kLz4, Compression::kZstd}) {
        LogConfig config;
        config.compression = codec;
        with_log(config, [&](sim::Fiber& fiber, PartitionLog& log) {
            EXPECT_EQ(client_response(fiber, log, batch_of(records)), "0-1");
            EXPECT_EQ(
                client_response(fiber, log, batch_of(records, {.compression = Compression::kZstd})),
                "2-3");
            const std::string one = std::string(to_string(codec)) + "[3000 9000]";
            EXPECT_EQ(kept(fiber, log), one + " " + one);
            const auto found = log.fetch_offset_by_timestamp(fiber, 3001);
            EXPECT_EQ(found.value()->offset, Offset(1));
        });
    }
}

TEST(ClientBatchTest, a_retry_is_known_though_the_broker_packed_the_batch_anew) {
    LogConfig config;
    config.compression = Compression::kGzip;
    with_log(config, [](sim::Fiber& fiber, PartitionLog& log) {
        const auto sent =
            batch_of({{}, {}}, {.producer = wire::ProducerStamp{ProducerId(9), ProducerEpoch(0),
                                                                Sequence(2'147'483'647)}});
        EXPECT_EQ(client_response(fiber, log, sent), "0-1");
        EXPECT_EQ(client_response(fiber, log, sent), "0-1");
        EXPECT_EQ(log.log_end_offset(), Offset(2));
    });
}

TEST(ClientBatchTest, the_size_limit_holds_before_and_after_packing) {
    LogConfig config;
    config.max_message_bytes = 300;
    const auto large = batch_of({{.value = std::string(3000, 'x')}});
    const auto packed =
        batch_of({{.value = std::string(3000, 'x')}}, {.compression = Compression::kGzip});
    with_log(config, [&](sim::Fiber& fiber, PartitionLog& log) {
        EXPECT_EQ(client_response(fiber, log, large), "MESSAGE_TOO_LARGE");
        EXPECT_EQ(client_response(fiber, log, packed), "0-0");
    });
    config.compression = Compression::kNone;
    with_log(config, [&](sim::Fiber& fiber, PartitionLog& log) {
        EXPECT_EQ(client_response(fiber, log, packed), "MESSAGE_TOO_LARGE");
    });
}

TEST(ClientBatchTest, headers_that_contradict_the_records_are_rejected) {
    const auto good = batch_of({{}, {}});
    with_log({}, [&](sim::Fiber& fiber, PartitionLog& log) {
        const auto with = [&](std::size_t at, auto number) {
            return client_response(fiber, log, patched(good, at, number));
        };
        EXPECT_EQ(with(layout::kRecordCount, std::int32_t{3}), "INVALID_RECORD");
        EXPECT_EQ(with(layout::kRecordCount, std::int32_t{-1}), "INVALID_RECORD");
        EXPECT_EQ(with(layout::kLastOffsetDelta, std::int32_t{5}), "INVALID_RECORD");
        EXPECT_EQ(with(layout::kProducerId, std::int64_t{5}), "INVALID_RECORD") << "no sequence";
        EXPECT_EQ(with(layout::kAttributes, std::uint16_t{layout::kControlBit}), "INVALID_RECORD");
        EXPECT_EQ(with(layout::kAttributes, std::uint16_t{7}), "UNKNOWN_SERVER_ERROR");
        EXPECT_EQ(with(layout::kAttributes, std::uint16_t{1}), "UNKNOWN_SERVER_ERROR") << "no gzip";
        EXPECT_EQ(with(layout::kAttributes, std::uint16_t{0x80}), "0-1") << "means nothing";
        EXPECT_EQ(with(layout::kMaxTimestamp, std::int64_t{5}), "2-3");
        const auto found = log.fetch_offset_by_timestamp(fiber, kMaxTimestamp);
        EXPECT_EQ(found.value()->timestamp_ms, 1000) << "the broker looks for itself";
    });
}

TEST(ClientBatchTest, bytes_behind_the_batch_are_dropped_if_they_are_no_other) {
    with_log({}, [&](sim::Fiber& fiber, PartitionLog& log) {
        auto records = batch_of({{}});
        const std::size_t size = records.size();
        records.resize(size + 5);
        EXPECT_EQ(client_response(fiber, log, records), "0-0");
        EXPECT_EQ(log.size_bytes(), static_cast<std::int64_t>(size));
        records.resize(size + 20);
        EXPECT_EQ(client_response(fiber, log, records), "CORRUPT_MESSAGE");
    });
}

// Kafka goes on with a snapshot, which has the last batch of each producer alone.
TEST(ClientBatchTest, after_a_restart_only_the_last_batch_of_a_producer_is_known) {
    LogWorld world;
    const auto sent = [](std::int32_t sequence) {
        return batch_of({{}}, {.producer = wire::ProducerStamp{ProducerId(9), ProducerEpoch(0),
                                                               Sequence(sequence)}});
    };
    world.run([&](sim::Fiber& fiber, LogDirectory& directory) {
        const auto log = must_open(fiber, directory);
        for (int i = 0; i < 3; ++i) client_response(fiber, *log, sent(i));
        EXPECT_EQ(client_response(fiber, *log, sent(1)), "1-1");
    });
    world.run([&](sim::Fiber& fiber, LogDirectory& directory) {
        const auto log = must_open(fiber, directory);
        EXPECT_EQ(client_response(fiber, *log, sent(2)), "2-2");
        EXPECT_EQ(client_response(fiber, *log, sent(1)), "OUT_OF_ORDER_SEQUENCE_NUMBER");
        EXPECT_EQ(client_response(fiber, *log, sent(3)), "3-3");
    });
}

// The response of a coordinator can arrive after the topic was deleted and created again.
TEST(ClientBatchTest, a_log_rejects_the_guard_of_an_earlier_log) {
    LogWorld world;
    world.run([&](sim::Fiber& fiber, LogDirectory& directory) {
        LogConfig config;
        config.verify_transactions = true;
        auto log = must_open(fiber, directory, orders(config));
        const auto act = [&](const TransactionalVerbs::Arguments& words) {
            return TransactionalVerbs::act(fiber, *log, words);
        };
        EXPECT_EQ(act({"verify", "7/0", "0"}), "guard 1");
        log.reset();
        log = must_open(fiber, directory, orders(config));
        EXPECT_EQ(act({"verify", "7/0", "0"}), "guard 2");
        EXPECT_EQ(act({"write", "7/0", "0", "1", "a"}), "error: INVALID_TXN_STATE");
        EXPECT_EQ(act({"write", "7/0", "0", "2", "a"}), "0..0");
    });
}

}  // namespace
}  // namespace assize::model::log
