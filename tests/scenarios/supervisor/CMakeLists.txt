# The guest has no sanitizer, because the runtime of a sanitizer makes system calls of its own.
add_executable(supervisor_guest guest.cpp)
target_compile_options(supervisor_guest PRIVATE -pthread -fno-sanitize=all)
target_link_options(supervisor_guest PRIVATE -pthread -fno-sanitize=all)

assize_test(scenarios_supervisor_test LABEL scenarios SOURCES supervisor_test.cpp
            DEPENDS assize::scenarios GTest::gmock)
add_dependencies(scenarios_supervisor_test supervisor_guest)
target_compile_definitions(
  scenarios_supervisor_test PRIVATE ASSIZE_GUEST_FOLDER="${CMAKE_CURRENT_SOURCE_DIR}"
                                    ASSIZE_GUEST_PROGRAM="$<TARGET_FILE:supervisor_guest>")
