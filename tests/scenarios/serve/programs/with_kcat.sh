#!/bin/bash
# An introduction to Kafka with kcat. It cannot create topics: the first producer causes that.
set -euo pipefail
cluster=(-b "$KAFKA_BOOTSTRAP_SERVERS" -m 60 -q)

expect() {
    [[ $2 == "$3" ]] || { echo "$1: expected '$2', got '$3'"; exit 1; }
    echo "ok $1"
}

seq 10 | kcat "${cluster[@]}" -P -t orders -p 0
expect metadata 1 "$(kcat "${cluster[@]}" -L | grep -c 'topic "orders"')"
expect poll "$(seq 10)" "$(kcat "${cluster[@]}" -C -t orders -e)"
expect seek 8 "$(kcat "${cluster[@]}" -C -t orders -p 0 -o 7 -c 1)"

group=(-X auto.offset.reset=earliest -G billing orders)
expect group "$(seq 10)" "$(kcat "${cluster[@]}" -c 10 "${group[@]}")"
seq 11 12 | kcat "${cluster[@]}" -P -t orders -p 0 -X transactional.id=payments
expect "transaction and committed offset" "$(seq 11 12)" \
    "$(kcat "${cluster[@]}" -c 2 "${group[@]}")"
