#!/bin/bash
# Writes 20 orders and reads them, with the settings in the folder that is its argument.
set -euo pipefail
cluster=(-F "$1/librdkafka.properties")

seq 20 | kcat "${cluster[@]}" -P -t orders -p 0 -X batch.num.messages=1 -X max.in.flight=1 \
    -X topic.metadata.refresh.interval.ms=200
echo "read $(kcat "${cluster[@]}" -C -q -t orders -e | sort -u | wc -l) orders"
