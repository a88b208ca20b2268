# The install component `runtime`, from which build.py makes the wheel and the Debian package.
# scenarios/cli adds the program and the scenario library to it.

set(documents "${CMAKE_INSTALL_DATADIR}/doc/assize")
install(FILES CHANGELOG.md LICENSE cmake/package/copyright DESTINATION "${documents}"
        COMPONENT runtime)
install(
  DIRECTORY "${PROJECT_SOURCE_DIR}/docs/examples"
  DESTINATION "${documents}"
  COMPONENT runtime
  PATTERN __pycache__ EXCLUDE)

# These are compiled into the program, and their licences demand a notice.
foreach(package libcli11-dev libjs-dygraphs nlohmann-json3-dev)
  install(FILES /usr/share/doc/${package}/copyright DESTINATION "${documents}/licenses"
          RENAME ${package} COMPONENT runtime OPTIONAL)
endforeach()

# The manual and the completions are generated at install time, so that no build waits for them.
install(
  CODE "execute_process(
          COMMAND [[${Python3_EXECUTABLE}]] -B [[${CMAKE_CURRENT_LIST_DIR}/manual.py]]
                  [[$<TARGET_FILE:assize>]] [[${PROJECT_BINARY_DIR}/manual]]
          COMMAND_ERROR_IS_FATAL ANY)"
  COMPONENT runtime)
install(DIRECTORY "${PROJECT_BINARY_DIR}/manual/" DESTINATION "${CMAKE_INSTALL_DATADIR}"
        COMPONENT runtime)

if(PROJECT_IS_TOP_LEVEL)
  set(CPACK_GENERATOR DEB)
  set(CPACK_INSTALL_CMAKE_PROJECTS "${PROJECT_BINARY_DIR};assize;runtime;/")
  set(CPACK_STRIP_FILES ON)
  set(CPACK_PACKAGE_CONTACT "The maintainers of Assize <maintainers@assize.example>")
  set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "deterministic simulator of a Kafka cluster, with checkers")
  set(CPACK_DEBIAN_PACKAGE_DESCRIPTION
      "Assize runs a simulated Kafka cluster under faults, and checks which guarantees\n\
held. Real clients and applications can use the cluster, and are checked too.")
  set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
  # Also finds libgvc6, which contains the plugins of Graphviz.
  set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
  set(CPACK_DEBIAN_PACKAGE_DEPENDS fonts-dejavu-core)
  include(CPack)
endif()
