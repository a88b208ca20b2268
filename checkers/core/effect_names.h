#pragma once

// The names that --allow, --deny and [expect] accept beside the ids of caveats. Users rely on these
// names, so they must not change (docs/guides/results.md#when-a-run-passes).

#include <array>
#include <span>
#include <string_view>

namespace assize::checkers {

namespace effect {

inline constexpr std::string_view kLost = "lost";
inline constexpr std::string_view kSkipped = "skipped";
inline constexpr std::string_view kTorn = "torn";    // Includes aborted reads.
inline constexpr std::string_view kWrong = "wrong";  // Includes conflicting offsets.
inline constexpr std::string_view kStuck = "stuck";
inline constexpr std::string_view kDuplicated = "duplicated";
inline constexpr std::string_view kReordered = "reordered";
inline constexpr std::string_view kFailedSends = "failed-sends";
inline constexpr std::string_view kOutage = "outage";

}  // namespace effect

inline constexpr std::array kEffectNames{
    effect::kLost,       effect::kSkipped,   effect::kTorn,        effect::kWrong, effect::kStuck,
    effect::kDuplicated, effect::kReordered, effect::kFailedSends, effect::kOutage};
/// The effects that fail a run unless the user allows them.
inline constexpr auto kUnsafeEffects = std::span(kEffectNames).first<5>();
/// The effects that fail a run with --strict.
inline constexpr auto kStrictEffects = std::span(kEffectNames).first<7>();

/// If this name is allowed, a run can pass although it has nothing to check: its application
/// declares no results, it has no record, or its faults met no record.
inline constexpr std::string_view kNothingToCheck = "unchecked";
/// Allowing this name accepts only the first of these cases. A hunt with a COMMAND, but without
/// [app], puts it into its plans.
inline constexpr std::string_view kNothingDeclared = "undeclared";

}  // namespace assize::checkers
