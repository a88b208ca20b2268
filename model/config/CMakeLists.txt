# Kafka's configuration keys: names, types, defaults, ranges. keys.py generates C++ from keys.tsv.
set(key_table "${PROJECT_BINARY_DIR}/generated/model/config/key_table.cpp")
add_custom_command(
  OUTPUT "${key_table}"
  COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/keys.py" "${key_table}"
  DEPENDS keys.py keys.tsv
  COMMENT "Writing the table of Kafka's configuration keys"
  VERBATIM)
assize_sources(
  model
  HEADERS
  broker_config.h
  client_config.h
  client_security.h
  decimal.h
  described_keys.h
  dynamic_settings.h
  iso_duration.h
  key.h
  key_facts.h
  key_text.h
  nearest.h
  parse.h
  release.h
  topic_config.h
  unsupported.h
  value.h
  values.h
  words.h
  SOURCES
  broker_keys.cpp
  client_keys.cpp
  decimal.cpp
  described_keys.cpp
  dynamic_settings.cpp
  iso_duration.cpp
  key_facts.cpp
  key_text.cpp
  nearest.cpp
  parse.cpp
  release.cpp
  topic_keys.cpp
  unsupported.cpp
  value.cpp)
# Targets of other folders do not see the command above, so the dependency is explicit.
add_custom_target(assize_config_keys DEPENDS "${key_table}")
add_dependencies(assize_model assize_config_keys)
target_sources(assize_model PRIVATE "${key_table}")
set_source_files_properties("${key_table}" TARGET_DIRECTORY assize_model PROPERTIES GENERATED ON)
