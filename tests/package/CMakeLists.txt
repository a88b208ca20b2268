# Installs the build, and builds and runs a project that knows only the install directory.
set(prefix "${CMAKE_CURRENT_BINARY_DIR}/prefix")
assize_label_needs(house_slow assize assize-bench)

add_test(NAME package_installs COMMAND "${CMAKE_COMMAND}" -D "BUILD=${PROJECT_BINARY_DIR}" -D
                                       "PREFIX=${prefix}" -P
                                       "${CMAKE_CURRENT_SOURCE_DIR}/install_afresh.cmake")

# Adds a test that builds the project in a folder, and then runs the remaining arguments.
function(add_outside_project name folder)
  add_test(
    NAME ${name}
    COMMAND
      "${CMAKE_CTEST_COMMAND}" --build-and-test "${CMAKE_CURRENT_SOURCE_DIR}/${folder}"
      "${CMAKE_CURRENT_BINARY_DIR}/${folder}" --build-generator Ninja --build-options
      "-DCMAKE_PREFIX_PATH=${prefix}" "-DCMAKE_CXX_COMPILER=${CMAKE_CXX_COMPILER}"
      "-DCMAKE_CXX_FLAGS=${CMAKE_CXX_FLAGS}" "-DCMAKE_BUILD_TYPE=${CMAKE_BUILD_TYPE}"
      --test-command ${ARGN})
endfunction()

add_outside_project(package_is_usable outside "${CMAKE_CURRENT_BINARY_DIR}/outside/outside")
add_outside_project(
  package_runs_properties properties "${Python3_EXECUTABLE}" -B
  "${CMAKE_CURRENT_SOURCE_DIR}/properties_test.py"
  "${CMAKE_CURRENT_BINARY_DIR}/properties/properties")

add_test(NAME package_has_the_program COMMAND "${prefix}/${CMAKE_INSTALL_BINDIR}/assize" --version)

set_tests_properties(package_installs PROPERTIES FIXTURES_SETUP package)
set(users package_is_usable package_runs_properties package_has_the_program)
set_tests_properties(${users} PROPERTIES FIXTURES_REQUIRED package)
set_tests_properties(package_installs ${users} PROPERTIES LABELS house_slow TIMEOUT 300)

# Other builds are too large for a wheel. These tests and package_installs write the same manual.
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  set(packages "${CMAKE_CURRENT_BINARY_DIR}/packages")
  assize_script_test(packages_are_complete SCRIPT packages_test.py LABEL house_slow
                     ARGUMENTS "${PROJECT_BINARY_DIR}" "${packages}")
  set_tests_properties(packages_are_complete PROPERTIES FIXTURES_SETUP packages)
  set_tests_properties(package_installs packages_are_complete PROPERTIES RESOURCE_LOCK manual)

  assize_script_test(pip_installs_from_git SCRIPT pip_test.py LABEL house_slow ARGUMENTS FromGit)
  set_tests_properties(pip_installs_from_git PROPERTIES TIMEOUT 3600)

  add_test(NAME packages_work_in_minimal_roots COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/minimal_roots"
                                                       "${packages}")
  add_test(NAME packages_work_in_the_image COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/image_test.py"
                                                   "${packages}")
  set_tests_properties(packages_work_in_minimal_roots packages_work_in_the_image PROPERTIES
                       FIXTURES_REQUIRED packages LABELS peers TIMEOUT 1800 SKIP_RETURN_CODE 77)
  set_tests_properties(packages_work_in_the_image PROPERTIES RUN_SERIAL ON) # It has fixed ports.
endif()

assize_script_test(readme_shows_the_package SCRIPT readme_test.py LABEL house)
assize_script_test(action SCRIPT action_test.py LABEL house)
assize_script_test(pip_names_missing_packages SCRIPT pip_test.py LABEL house ARGUMENTS Missing)
