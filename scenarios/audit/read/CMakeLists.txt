# Reads the files of a user, and writes changes in their syntax.
assize_sources(scenarios
  HEADERS clients.h compose_services.h nodes.h places.h read_files.h reader.h yaml.h
  SOURCES clients.cpp
          compose.cpp compose_services.cpp edits.cpp helm.cpp nodes.cpp places.cpp read_files.cpp
          reader.cpp server_properties.cpp spring_boot.cpp strimzi.cpp topic_descriptions.cpp
          yaml.cpp)
