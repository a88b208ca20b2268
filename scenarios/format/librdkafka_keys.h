#pragma once

#include <cstdint>
#include <string_view>

#include "model/config/words.h"

namespace assize::scenarios {

/// A key of Java's clients for which librdkafka has another name, unit or default.
/// Source: the table of configuration properties of librdkafka 2.0.
struct LibrdkafkaKey {
    std::string_view java;
    std::string_view names;              // Separated by blanks. The first is the usual one.
    std::string_view default_text = {};  // In Java's unit. Empty if it is the same as Java's.
    std::int32_t factor = 1;             // Java's value for librdkafka's value 1.
};

inline constexpr LibrdkafkaKey kLibrdkafkaKeys[] = {
    {"bootstrap.servers", "bootstrap.servers metadata.broker.list"},
    {"sasl.mechanism", "sasl.mechanism sasl.mechanisms"},
    {"metadata.max.age.ms", "topic.metadata.refresh.interval.ms"},
    {"reconnect.backoff.ms", "reconnect.backoff.ms", "100"},
    {"reconnect.backoff.max.ms", "reconnect.backoff.max.ms", "10000"},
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
    {"max.request.size", "message.max.bytes"},
    {"compression.type", "compression.type compression.codec"},

    {"enable.auto.commit", "enable.auto.commit auto.commit.enable"},
    {"isolation.level", "isolation.level", "read_committed"},
    {"session.timeout.ms", "session.timeout.ms", "45000"},
    {"fetch.max.wait.ms", "fetch.wait.max.ms"},
    {"max.partition.fetch.bytes", "max.partition.fetch.bytes fetch.message.max.bytes"},
    {"check.crcs", "check.crcs", "false"},
    {"allow.auto.create.topics", "allow.auto.create.topics", "false"},
};

/// Returns the row that has this name of librdkafka, or null.
constexpr const LibrdkafkaKey* find_librdkafka_key(std::string_view name) {
    for (const LibrdkafkaKey& key : kLibrdkafkaKeys) {
        for (const std::string_view each : model::config::Words(key.names)) {
            if (each == name) return &key;
        }
    }
    return nullptr;
}

}  // namespace assize::scenarios
