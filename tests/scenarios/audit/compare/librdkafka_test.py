#!/usr/bin/env python3
"""Compares the audit with the configuration dump of librdkafka's clients. See comparison.py."""

import ctypes
from ctypes import POINTER, byref, c_char_p, c_int, c_size_t, c_void_p

from client_settings import clients_in
from comparison import Comparison, Input

NEVER = 2147483647
BOOLEANS = ["true", "false", "TRUE", "False", "t", "F", "1", "0"]
# The values of each setting, by its names.
VALUES = {
    "acks request.required.acks topic.acks topic.request.required.acks":
        ["all", "-1", "1", "0", "ALL", "1 # The leader"],
    "retries message.send.max.retries": ["0", "5", "010", "0x10"],
    "max.in.flight max.in.flight.requests.per.connection": ["1", "5", "100"],
    "message.timeout.ms delivery.timeout.ms topic.message.timeout.ms": ["0", "20000", "50000"],
    "linger.ms queue.buffering.max.ms": ["0", "0.5", "20", "1e2"],
    "request.timeout.ms topic.request.timeout.ms": ["5000", "45000"],
    "socket.timeout.ms": ["8000", "40000"],
    "batch.size": ["16384", "65536"],
    "queue.buffering.max.kbytes": ["2048", "2097151"],
    "topic.metadata.refresh.interval.ms": ["-1", "10000"],
    "metadata.max.age.ms": ["180000"],
    "connections.max.idle.ms": ["0", "180000"],
    "reconnect.backoff.ms": ["50", "500"],
    "enable.auto.commit": BOOLEANS,
    "auto.commit.enable topic.auto.commit.enable topic.enable.auto.commit": BOOLEANS,
    "enable.auto.offset.store": BOOLEANS,
    "auto.commit.interval.ms topic.auto.commit.interval.ms": ["100", "1000"],
    "auto.offset.reset topic.auto.offset.reset":
        ["smallest", "earliest", "Beginning", "largest", "LATEST", "end", "error"],
    "isolation.level": ["read_committed", "read_uncommitted", "READ_UNCOMMITTED"],
    "session.timeout.ms": ["10000", "30000ms"],
    "max.poll.interval.ms": ["60000", "600000"],
    "fetch.wait.max.ms": ["100", "1000"],
    "fetch.message.max.bytes max.partition.fetch.bytes": ["65536", "2000000"],
    "socket.keepalive.enable": BOOLEANS,
    "queue.buffering.max.messages": ["1000"],
}
MISTAKES = ["buffer.memory=1000000", "fetch.max.wait.ms=100", "enable.auto.commit=yes",
            "auto.offset.reset=none", "session.timeout.ms=0", "max.block.ms=1000"]
# The Java client's defaults, for the settings that the audit leaves out of the scenario.
DEFAULTS = {"retries": NEVER, "metadata.max.age.ms": 300000, "auto.commit.interval.ms": 5000,
            "max.poll.interval.ms": 300000, "fetch.max.wait.ms": 500,
            "max.partition.fetch.bytes": 1048576, "transactional.id": "unset"}
COMMON = "request.timeout.ms metadata.max.age.ms connections.max.idle.ms reconnect.backoff.ms "
COMPARED = {
    "producer": (COMMON + "acks retries enable.idempotence max.in.flight.requests.per.connection "
                 "delivery.timeout.ms linger.ms batch.size buffer.memory transactional.id").split(),
    "consumer": (COMMON + "enable.auto.commit auto.commit.interval.ms auto.offset.reset "
                 "isolation.level session.timeout.ms max.poll.interval.ms fetch.max.wait.ms "
                 "max.partition.fetch.bytes").split() + ["stores early"]}


class Library:
    def __init__(self):
        self.library = ctypes.CDLL("librdkafka.so.1")

    def call(self, name: str, *arguments, returns=c_void_p):
        function = getattr(self.library, "rd_kafka_" + name)
        function.restype = returns
        result = function(*arguments)
        return c_void_p(result) if returns is c_void_p else result

    def dump(self, name: str, conf: c_void_p) -> dict[str, str]:
        count = c_size_t()
        texts = self.call(name, conf, byref(count), returns=POINTER(c_char_p))
        return {texts[at].decode(): (texts[at + 1] or b"").decode()
                for at in range(0, count.value, 2)}

    def settings(self, kind: int, lines: list[list[str]]) -> dict[str, str] | None:
        """Creates a producer (0) or a consumer (1). It has no brokers, so it never connects."""
        conf, error = self.call("conf_new"), ctypes.create_string_buffer(512)
        self.call("conf_set_default_topic_conf", conf, self.call("topic_conf_new"))
        for key, value in [["log_level", "0"], *lines]:
            if self.call("conf_set", conf, key.encode(), value.encode(), error, c_size_t(512),
                         returns=c_int):
                return None
        client = self.call("new", kind, conf, error, c_size_t(512))
        if not client:
            return None
        conf = self.call("conf", client)
        topics = self.dump("topic_conf_dump", self.call("conf_get_default_topic_conf", conf))
        found = topics | self.dump("conf_dump", conf)
        self.call("destroy", client)
        return found


def in_terms_of_java(client: str, dump: dict[str, str]) -> dict:
    def time(name: str) -> int:
        return int(dump[name]) if int(dump[name]) > 0 else NEVER
    linger, delivery = int(float(dump["queue.buffering.max.ms"])), time("message.timeout.ms")
    timeouts = [time("socket.timeout.ms")]
    if client == "producer":
        timeouts += [time("request.timeout.ms"), delivery - linger]
    stores_early = dump["enable.auto.commit"] == dump["enable.auto.offset.store"] == "true"
    return dump | {
        "acks": dump["request.required.acks"].replace("-1", "all"),
        "retries": dump["message.send.max.retries"],
        "linger.ms": linger, "delivery.timeout.ms": delivery, "request.timeout.ms": min(timeouts),
        "buffer.memory": int(dump["queue.buffering.max.kbytes"]) * 1024,
        "transactional.id": "set" if "transactional.id" in dump else "unset",
        "metadata.max.age.ms": time("topic.metadata.refresh.interval.ms"),
        "connections.max.idle.ms": time("connections.max.idle.ms"),
        "auto.commit.interval.ms": time("auto.commit.interval.ms"),
        "auto.offset.reset": {"smallest": "earliest", "largest": "latest",
                              "error": "none"}[dump["auto.offset.reset"]],
        "fetch.max.wait.ms": dump["fetch.wait.max.ms"],
        "max.partition.fetch.bytes": dump["fetch.message.max.bytes"],
        "stores early": str(stores_early).lower()}


def compared(clients: dict[str, dict]) -> dict:
    return {client: " ".join(f"{key}={(DEFAULTS | clients[client]).get(key)}" for key in keys)
            for client, keys in COMPARED.items()}


class Librdkafka(Comparison):
    name = "librdkafka"

    def generate(self, chance):
        kinds = list(VALUES)
        lines = ["group.id=billing", "acks=all"]
        if chance.random() < 0.3:
            lines += chance.choice([["enable.idempotence=T"], ["transactional.id=a"],
                                    ["transactional.id=a", "transaction.timeout.ms=55000"]])
            kinds = kinds if chance.random() < 0.1 else kinds[3:]  # These often conflict.
        for names in chance.choices(kinds, k=chance.randint(1, 12)):
            lines.append(chance.choice(names.split()) + chance.choice(["=", "=", " = "]) +
                         chance.choice(VALUES[names]))
        if chance.random() < 0.1:
            lines.append("auto.commit.interval.ms=0")
        if chance.random() < 0.03:
            lines.append(chance.choice(MISTAKES))
        text = "# A client\n" + chance.choice(["\n", "\r\n"]).join(lines) + "\n"
        return Input({"rdkafka.properties": text}, ["rdkafka.properties"])

    def real(self, inputs):
        library, found = Library(), []
        for given, _ in inputs:
            lines = [[part.strip() for part in line.split("=", 1)]
                     for line in given.files["rdkafka.properties"].splitlines()[1:]]
            dumps = {client: library.settings(kind, lines) for kind, client in enumerate(COMPARED)}
            found.append(None if None in dumps.values() else compared(
                {client: in_terms_of_java(client, dump) for client, dump in dumps.items()}))
        return found

    def ours(self, result, scenario):
        return compared(clients_in(scenario))


if __name__ == "__main__":
    Librdkafka().main()
