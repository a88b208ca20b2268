#pragma once

#include <cstdint>
#include <string_view>

#include "model/config/words.h"

namespace assize::scenarios {

/// A setting of the Java clients for which librdkafka has a different name, unit or default.
/// Source: The table of configuration properties of librdkafka 2.0.
struct LibrdkafkaKey {
    std::string_view java;
    /// The names in librdkafka, separated by spaces. The first name is the usual one.
    std::string_view names;
    /// The default value in librdkafka, converted to the Java client's unit. This string is empty
    /// if both clients have the same default.
    std::string_view default_text = {};
    std::int32_t factor = 1;  // Multiplying librdkafka's value by this factor gives Java's value.
};

inline constexpr LibrdkafkaKey kLibrdkafkaKeys[] = {
    {"bootstrap.servers", "bootstrap.servers metadata.broker.list"},
    {"sasl.mechanism", "sasl.mechanism sasl.mechanisms"},
    {"metadata.max.age.ms", "topic.metadata.refresh.interval.ms"},
    {"reconnect.backoff.ms", "reconnect.backoff.ms", "100"},
    {"reconnect.backoff.max.ms", "reconnect.backoff.max.ms", "10000"},
    {"connections.max.idle.ms", "connections.max.idle.ms", "2147483647"},
    {"request.timeout.ms", "request.timeout.ms socket.timeout.ms"},

    {"acks", "acks request.required.acks", "all"},
    {"enable.idempotence", "enable.idempotence", "false"},
    {"retries", "retries message.send.max.retries"},
    {"max.in.flight.requests.per.connection", "max.in.flight.requests.per.connection max.in.flight",
     "1000000"},
    {"delivery.timeout.ms", "delivery.timeout.ms message.timeout.ms", "300000"},
    {"linger.ms", "linger.ms queue.buffering.max.ms", "5"},
    {"batch.size", "batch.size", "1000000"},
    {"buffer.memory", "queue.buffering.max.kbytes", "1073741824", 1024},
    {"max.request.size", "message.max.bytes", "1000000"},
    {"compression.type", "compression.type compression.codec"},

    {"isolation.level", "isolation.level", "read_committed"},
    {"session.timeout.ms", "session.timeout.ms", "45000"},
    {"fetch.max.wait.ms", "fetch.wait.max.ms"},
    {"max.partition.fetch.bytes", "max.partition.fetch.bytes fetch.message.max.bytes"},
    {"check.crcs", "check.crcs", "false"},
    {"allow.auto.create.topics", "allow.auto.create.topics", "false"},
};

/// Returns the entry for a librdkafka setting, or null if the table has no such entry.
constexpr const LibrdkafkaKey* find_librdkafka_key(std::string_view name) {
    for (const LibrdkafkaKey& key : kLibrdkafkaKeys) {
        for (const std::string_view each : model::config::Words(key.names)) {
            if (each == name) return &key;
        }
    }
    return nullptr;
}

}  // namespace assize::scenarios
