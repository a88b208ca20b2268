# Reads a running cluster through librdkafka.
