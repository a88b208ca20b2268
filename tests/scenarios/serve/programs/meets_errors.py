"""confluent-kafka gets the errors of the scenario in errors_test.py, each where it was aimed."""

import os

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

CLUSTER = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}


def error_of(call) -> int | None:
    try:
        call()
    except KafkaException as failure:
        return failure.args[0].code()
    return None


def result_of_send(client_id: str):
    producer = Producer(CLUSTER | {"client.id": client_id, "enable.idempotence": True})
    results = []
    producer.produce("orders", client_id, partition=0, on_delivery=lambda error, message:
                     results.append(error.code() if error else message.offset()))
    producer.flush()
    return results[0]


admin = AdminClient(CLUSTER)
for expected in KafkaError.POLICY_VIOLATION, None:
    created = admin.create_topics([NewTopic("refunds", 1, 3)], operation_timeout=30)
    assert error_of(created["refunds"].result) == expected

assert result_of_send("refused") == KafkaError.INVALID_RECORD
assert result_of_send("retries") == 0
assert result_of_send("other") == 1

consumer = Consumer(CLUSTER | {"group.id": "billing", "enable.auto.commit": False})
consumer.assign([TopicPartition("orders", 0, 0)])
assert [consumer.poll().value() for _ in range(2)] == [b"retries", b"other"]
for expected in KafkaError.REBALANCE_IN_PROGRESS, KafkaError.REBALANCE_IN_PROGRESS, None:
    assert error_of(lambda: consumer.commit(asynchronous=False)) == expected
consumer.close()
print("all as expected")
