set(test_headers model_test_headers)

assize_test_program(conformance conformance.cpp) # Plays transcripts from any directory.
target_link_libraries(conformance PRIVATE assize_conformance)

add_subdirectory(real)

assize_test(conformance_test LABEL conformance DEPENDS assize_all_messages assize_conformance
            SLOW "*/transactions_epoch_exhausted"
                 "ConformanceScripts.that_are_damaged_*")
assize_files(cases _test.cpp .)
assize_unit(conformance_test cases ${cases})

# The field descriptions of all messages, for the conversion from JSON. Only these tests link them.
set(layouts "${PROJECT_BINARY_DIR}/generated/tests/message_layouts.cpp")
add_custom_command(
  OUTPUT "${layouts}"
  COMMAND Python3::Interpreter -B "${schema}/generate.py" --layouts "${layouts}"
  DEPENDS ${schema_files}
  COMMENT "Writing the layouts of all messages"
  VERBATIM)
assize_test_library(assize_conformance . "${layouts}")
target_link_libraries(assize_conformance PRIVATE ZLIB::ZLIB)
