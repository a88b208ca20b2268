#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>

namespace assize::scenarios {

/// Returns the transactional id of a request, or nothing if it has none or cannot be decoded. If an
/// AddPartitionsToTxn between brokers has several transactions, returns the first.
std::optional<std::string> transactional_id_in(std::span<const std::byte> request);

}  // namespace assize::scenarios
