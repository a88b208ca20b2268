# Reads a running cluster through librdkafka.
assize_sources(scenarios
  HEADERS admin_client.h command_config.h read_cluster.h
  SOURCES admin_client.cpp command_config.cpp read_cluster.cpp)
