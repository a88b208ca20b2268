#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "sim/enum_names.h"

namespace assize::checkers {

/// The effects of a run that two runs can be compared by. The worst one comes first. The names
/// appear in verdict.json. A name that ends in "Ms" is a duration, and the others are counts.
enum class EffectKind : std::uint8_t {
    kLost,
    kTorn,
    kSkipped,
    kWrong,
    kStuck,
    kRepeated,
    kReordered,
    kStale,
    kViolations,  // The promised guarantees that are violated.
    kRestartLoops,
    kStoppedClients,
    kFailedSends,
    kRejected,
    kUnstable,
    kWriteOutageMs,
    kReadOutageMs,
    kLagMs,
    kIdleReaders,
    kExceededLimits,
    /// Sends that failed because their application crashed or aborted them. No setting of Kafka
    /// prevents that, so they are not among kFailedSends.
    kAbandonedSends,
};
ENUM_NAMES(EffectKind);

inline constexpr auto kEffectKinds = [] {
    std::array<EffectKind, static_cast<std::size_t>(EffectKind::kAbandonedSends) + 1> all{};
    for (std::size_t i = 0; i < all.size(); ++i) all[i] = static_cast<EffectKind>(i);
    return all;
}();

constexpr bool is_duration(EffectKind kind) {
    return EffectKind::kWriteOutageMs <= kind && kind <= EffectKind::kLagMs;
}

/// The size of each effect in one run. An effect that did not occur has the size 0.
struct EffectSizes {
    std::array<std::int64_t, kEffectKinds.size()> sizes = {};

    std::int64_t& operator[](EffectKind kind) { return sizes[static_cast<std::size_t>(kind)]; }
    std::int64_t operator[](EffectKind kind) const { return sizes[static_cast<std::size_t>(kind)]; }
};

/// Returns true if `size` is below `other` by more than a different timing would explain. The
/// difference must be at least a fifth, and for a duration also at least half a second.
constexpr bool is_clearly_smaller(EffectKind kind, std::int64_t size, std::int64_t other) {
    return size * 5 <= other * 4 && other - size >= (is_duration(kind) ? 500 : 1);
}

}  // namespace assize::checkers
