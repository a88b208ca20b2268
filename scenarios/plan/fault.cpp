#include "scenarios/plan/fault.h"

#include <array>
#include <type_traits>

namespace assize::scenarios {

namespace {

template <class... Action>
constexpr std::array<FaultKind, sizeof...(Action)> kinds_in(
    std::type_identity<std::variant<Action...>>) {
    return {Action::kKind...};
}

constexpr auto kFaultKinds = kinds_in(std::type_identity<FaultAction>());

}  // namespace

std::span<const FaultKind> fault_kinds() {
    return kFaultKinds;
}

const FaultKind& kind_of(const FaultAction& action) {
    return kFaultKinds[action.index()];
}

}  // namespace assize::scenarios
