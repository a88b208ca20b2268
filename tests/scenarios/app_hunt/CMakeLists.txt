assize_test(
  scenarios_app_hunt_test
  LABEL scenarios
  SOURCES ../run/plans.cpp aimed_faults_test.cpp shrink_by_sessions_test.cpp
  DEPENDS assize_tools)
