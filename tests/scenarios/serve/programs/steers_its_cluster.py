"""A test of an application that steers its cluster through the HTTP API, and never sleeps."""

import json
import os
import urllib.request

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

CLUSTER = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}


def api(method, path, body=None):
    request = urllib.request.Request(
        os.environ["ASSIZE_URL"] + path, body and json.dumps(body).encode(), method=method,
        headers={"Authorization": "Bearer " + os.environ["ASSIZE_TOKEN"],
                 "Content-Type": "application/json"})
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as reply:
        return json.load(reply)


def pass_on(values):
    for value in values:
        producer.produce("payments", value)
    producer.flush()
    assert [consumer.poll().value() for _ in values] == values


def commit_error():
    try:
        consumer.commit(offsets=[TopicPartition("payments", 0, 4)], asynchronous=False)
        return None
    except KafkaException as failure:
        return failure.args[0].code()


admin = AdminClient(CLUSTER)
admin.create_topics([NewTopic("payments", 1, 3)], operation_timeout=30)["payments"].result()
producer = Producer(CLUSTER | {"enable.idempotence": True})
consumer = Consumer(CLUSTER | {"group.id": "ledger", "auto.offset.reset": "earliest",
                               "enable.auto.commit": False, "heartbeat.interval.ms": 200})
consumer.subscribe(["payments"])
api("POST", "/api/wait", {"until": {"group": "ledger", "members": 1}})
pass_on([b"a", b"b"])

assert api("POST", "/api/faults", {"crash": "leader(payments-0)"})["state"] == "active"
pass_on([b"c", b"d"])

errors = api("POST", "/api/faults", {"message": {
    "api": "OffsetCommit", "fate": "error", "error": "OFFSET_METADATA_TOO_LARGE",
    "group": "ledger", "count": 2}})
assert [commit_error() for _ in range(3)] == [KafkaError.OFFSET_METADATA_TOO_LARGE] * 2 + [None]
api("POST", "/api/wait", {"until": {"fault": errors["id"], "hits": 2}})
assert api("GET", f"/api/faults/{errors['id']}")["hits"] == 2

assert {each["state"] for each in api("DELETE", "/api/faults")} == {"over"}
api("POST", "/api/wait", {"until": "healthy"})
verdict = api("GET", "/api/verdict")
assert (verdict["result"], verdict["stats"]["records_acked"]) == ("held", 4), verdict
consumer.close()
