#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/config/broker_config.h"
#include "model/config/described_keys.h"
#include "model/config/key_definitions.h"
#include "model/config/values.h"

namespace assize::model::config {

/// An operation of IncrementalAlterConfigs on a key, by Kafka's numbers.
enum class Operation : std::int8_t { kSet = 0, kDelete = 1, kAppend = 2, kSubtract = 3 };
/// Returns none if no operation has that number.
std::optional<Operation> operation_of(std::int8_t number);

/// Changes a key of `settings`. kAppend and kSubtract start from the value that is set, or else
/// from Kafka's default.
/// Returns false if they are applied to a key that is not a list.
[[nodiscard]] bool apply(Scope scope, Operation operation, const std::string& key,
                         const std::string& value, Settings& settings);

enum class Brokers : std::uint8_t { kOne, kAll };

/// Checks `after`, the new dynamic settings of one broker or of all brokers.
/// Returns an error message, or none if a running broker can apply them. `config` is read from the
/// broker's file, and `now` has its current settings.
/// Source: DynamicBrokerConfig.validate.
std::optional<std::string> find_config_error(const Settings& after, Brokers whose,
                                             const BrokerConfig& config, const BrokerSettings& now);

}  // namespace assize::model::config
