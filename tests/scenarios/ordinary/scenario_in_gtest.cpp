// A user's test of the scenario that the variable SCENARIO names.

#include <cstdlib>

#include "scenarios/testing/gtest.h"

ASSIZE_SCENARIO_TEST(Scenario, passes, std::getenv("SCENARIO"))
ASSIZE_SYSTEMATIC_TEST(EveryStep, passes, std::getenv("SCENARIO"), 1)
