#pragma once

// The fixtures report each violation here, so that fired_test.py can verify that every invariant
// and every guarantee has a test in which it is violated.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <string_view>

#include "checkers/invariants/invariant_table.h"
#include "checkers/invariants/white_box.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Prints the name and the source file of the current test, if $ASSIZE_PRINT_FIRED is set.
inline void note_fired(std::string_view name) {
    const testing::TestInfo* test = testing::UnitTest::GetInstance()->current_test_info();
    if (!test || !std::getenv("ASSIZE_PRINT_FIRED")) return;
    fmt::print("fired {} {}\n", name, test->file());
}

inline void note_fired(const WhiteBox& box) {
    for (const InvariantViolation& each : box.violations()) note_fired(to_string(each.invariant));
}

inline void note_fired(const PropertyVerdict& verdict) {
    if (verdict.status == Status::kViolated) note_fired(verdict.name);
}

}  // namespace assize::checkers
