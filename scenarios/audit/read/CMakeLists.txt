# Reads the files of a user, and writes changes in their syntax.
assize_sources(scenarios
  HEADERS compose_services.h nodes.h places.h read_files.h reader.h yaml.h
  SOURCES compose.cpp compose_services.cpp edits.cpp helm.cpp nodes.cpp places.cpp read_files.cpp
          reader.cpp server_properties.cpp strimzi.cpp yaml.cpp)
