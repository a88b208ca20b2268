# The messages: schema/generate.py generates C++ from its tables into the build folder. `#include
# "model/wire/messages/fetch.h"` works as for any other header, also after installation.

set(schema "${CMAKE_CURRENT_LIST_DIR}/schema")
set(generated "${PROJECT_BINARY_DIR}/generated")
set(schema_files
    apis.tsv
    codec.py
    cpp.py
    errors.py
    errors.tsv
    fields.tsv
    generate.py
    layouts.py
    messages.tsv
    registry.py
    schema.py
    structs.py
    tables.py)
list(TRANSFORM schema_files PREPEND "${schema}/")
set_property(GLOBAL PROPERTY ASSIZE_SCHEMA_FILES ${schema_files}) # For the tests.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${schema_files})

# Stores in `variable` the files that generate.py writes: all, or those of the given units.
function(list_generated variable)
  execute_process(
    COMMAND "${Python3_EXECUTABLE}" -B "${schema}/generate.py" --list-outputs ${ARGN}
    OUTPUT_VARIABLE outputs
    OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  string(REPLACE "\n" ";" outputs "${outputs}")
  list(TRANSFORM outputs PREPEND "${generated}/")
  set(${variable} "${outputs}" PARENT_SCOPE)
endfunction()

list_generated(outputs) # Refuses a bad table when CMake runs.
add_custom_command(
  OUTPUT ${outputs}
  COMMAND Python3::Interpreter -B "${schema}/generate.py" --output "${generated}"
  DEPENDS ${schema_files}
  COMMENT "Writing the messages of Kafka"
  VERBATIM)
add_custom_target(assize_messages DEPENDS ${outputs})

# Units of messages.tsv that the model does not use yet: half of the generated lines. Only tests
# link them. Remove a unit from this list when the model uses it.
list_generated(
  unused
  group_records_later
  share
  streams)
set(message_sources ${outputs})
list(REMOVE_ITEM message_sources ${unused})
list(FILTER message_sources INCLUDE REGEX "\\.cpp$")

add_dependencies(assize_model assize_messages)
set_source_files_properties(${outputs} PROPERTIES GENERATED ON)
target_include_directories(assize_model PUBLIC "$<BUILD_INTERFACE:${generated}>")

set(unused_sources ${unused})
list(FILTER unused_sources INCLUDE REGEX "\\.cpp$")
add_library(assize_unused_messages STATIC EXCLUDE_FROM_ALL)
assize_hold_to_house_rules(assize_unused_messages)
assize_unit(assize_unused_messages unused_messages ${unused_sources})
target_link_libraries(assize_unused_messages PUBLIC assize::model)

# Only headers whose functions are in the installed library.
set(not_installed ${unused})
list(FILTER not_installed INCLUDE REGEX "\\.h$")
list(TRANSFORM not_installed REPLACE "^.*/(.*)$" "PATTERN;\\1;EXCLUDE")
install(
  DIRECTORY "${generated}/model"
  DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/assize"
  FILES_MATCHING
  PATTERN "*.h" ${not_installed})
