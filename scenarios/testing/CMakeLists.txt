# Assize in the tests of other projects: docs/library.md.
assize_sources(scenarios HEADERS any_plan.h gtest.h plan_check.h SOURCES plan_check.cpp)
