# Reads a running cluster through librdkafka.
assize_sources(scenarios HEADERS read_cluster.h)
