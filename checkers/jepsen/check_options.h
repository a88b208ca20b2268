#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "checkers/jepsen/history/source.h"

namespace assize::checkers {

/// The way in which consumers get their partitions: by manual assignment, or by subscribing as a
/// group.
enum class SubVia : std::uint8_t { kAssign, kSubscribe };

/// Whether the order of records in the log also defines an order between their transactions.
enum class WwDeps : std::uint8_t { kNo, kYes };

/// The Kafka configuration with which a history was recorded. The defaults are Kafka's defaults. An
/// anomaly is not a failure if this configuration allows the anomaly.
/// Source: is_allowed_by() in anomaly.cpp.
struct KafkaContract {
    enum class Acks : std::uint8_t { kNone, kLeader, kAll };

    Acks acks = Acks::kAll;
    bool enable_idempotence = true;
    bool retries = true;            // True if retries > 0.
    bool several_in_flight = true;  // True if max.in.flight.requests.per.connection > 1.
    bool read_committed = false;    // True if isolation.level=read_committed.
    bool unclean_leader_election_enable = false;
};

/// A line of a properties file.
struct ContractSetting {
    std::string key;
    std::string value;
    SourcePosition place = {};
};

/// Returns the contract of Kafka's settings.
/// Only these keys are used: acks, enable.idempotence, retries,
/// max.in.flight.requests.per.connection, isolation.level, transactional.id and
/// unclean.leader.election.enable. Other keys are ignored.
/// Fails: A value is out of range, or a key looks like a typo.
tl::expected<KafkaContract, ReadError> contract_of(const std::vector<ContractSetting>& settings);

/// The options for checking a history. If `contract` (the Kafka configuration) is not set, the same
/// anomalies are allowed as in Jepsen.
struct Setting {
    SubVia sub_via = SubVia::kAssign;
    WwDeps ww_deps = WwDeps::kNo;
    std::optional<KafkaContract> contract = std::nullopt;
};

}  // namespace assize::checkers
