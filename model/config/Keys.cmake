# Kafka's configuration keys: names, types, defaults, ranges. keys.py generates C++ from keys.tsv.
set(key_table "${PROJECT_BINARY_DIR}/generated/model/config/key_table.cpp")
add_custom_command(
  OUTPUT "${key_table}"
  COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_LIST_DIR}/keys.py" "${key_table}"
  DEPENDS config/keys.py config/keys.tsv config/broker_config.h config/client_config.h
          config/client_security.h config/topic_config.h
  COMMENT "Writing the table of Kafka's configuration keys"
  VERBATIM)
