#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "model/security/scram.h"
#include "model/wire/float64.h"

namespace assize::model::metadata {

/// The order in which Kafka lists entity types: "client-id", "user", "ip".
struct EntityTypeOrder {
    bool operator()(std::string_view a, std::string_view b) const {
        return std::pair(a == "ip", a) < std::pair(b == "ip", b);
    }
};

/// The clients of a quota: a name for each entity type. No name means the default entity.
using QuotaEntity = std::map<std::string, std::optional<std::string>, EntityTypeOrder>;

/// Returns a text such as "user alice and default client-id".
std::string to_string(const QuotaEntity& entity);

/// The quotas of each entity by their key.
using ClientQuotas = std::map<QuotaEntity, std::map<std::string, wire::Float64>>;

/// A user with one of its SCRAM mechanisms, by Kafka's number.
using ScramUser = std::pair<std::string, std::int8_t>;

using ScramCredentials = std::map<ScramUser, security::ScramCredential>;

}  // namespace assize::model::metadata
