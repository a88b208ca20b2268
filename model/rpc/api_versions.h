#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "model/wire/api_key.h"

namespace assize::model::rpc {

/// The versions [min, max] of an API that a server supports.
struct ApiVersionRange {
    wire::ApiKey key;
    std::int16_t min;
    std::int16_t max;
};

/// All APIs that a server supports. Invariant: ordered by key, without duplicates.
class ApiVersionTable {
public:
    explicit ApiVersionTable(std::vector<ApiVersionRange> ranges);

    std::span<const ApiVersionRange> ranges() const { return ranges_; }
    /// Returns null if the API is not supported.
    const ApiVersionRange* find(wire::ApiKey key) const;
    bool offers(wire::ApiKey key, std::int16_t version) const;

private:
    std::vector<ApiVersionRange> ranges_;
};

}  // namespace assize::model::rpc
