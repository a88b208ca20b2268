#!/usr/bin/python3
"""Producers send records from templates and files, in `assize run` and to an application.

    feed_test.py PROGRAM
"""

import base64
import json
import unittest

from serving import DEBIAN_PYTHON, ROOT, ServeTest, assize, property_of, violated

PRODUCER = '[[topic]]\nname = "orders"\n[[producer]]\ntopic = "orders"\nevery = "10ms"\n'
# Copies records with their headers, as Kafka Streams does, and keeps what it has read.
COPY = """
import json, os, sys
from confluent_kafka import Consumer, Producer, TopicPartition
common = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": "copy"}
consumer, producer = Consumer({**common, "group.id": "copy"}), Producer(common)
consumer.assign([TopicPartition("orders", 0, 0)])
seen = []
for record in consumer.consume(int(sys.argv[1])):
    headers = [(name, value.decode()) for name, value in record.headers()]
    seen.append([record.key().decode(), record.value().decode(), headers])
    producer.produce("copies", record.value(), headers=headers)
producer.flush()
json.dump(seen, open(os.environ["ASSIZE_APP_DIR"] + "/seen.json", "w"))
"""
# Keeps the bytes that it has read, in hexadecimal.
READ_BYTES = """
import json, os, sys
from confluent_kafka import Consumer, TopicPartition
consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "group.id": "g"})
consumer.assign([TopicPartition("orders", 0, 0)])
seen = [[each.key(), each.value(), each.headers()] for each in consumer.consume(int(sys.argv[1]))]
json.dump(seen, open(os.environ["ASSIZE_APP_DIR"] + "/seen.json", "w"), default=bytes.hex)
"""


class Feed(ServeTest):
    def written(self, text: str):
        path = self.folder / "feed.toml"
        path.write_text(text)
        return path

    def run_verdict(self, *arguments) -> dict:
        done = assize("run", *arguments, "--json", "--out", self.folder)
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def test_an_application_gets_all_lines_and_its_copies_are_its_own_sends(self):
        (self.folder / "items.txt").write_bytes('\ufeff"{n}"\r\n\n{"é": {}}\n3'.encode())
        scenario = self.written(PRODUCER + """
            file = "items.txt"
            key = "k{n}"
            value = '{"by":{"name":"{producer}"},"item":{line}}'
            headers = { id = "{n}{n}" }
            [[topic]]
            name = "copies"
            [[consumer]]
            topics = ["copies"]
            [phases]
            warm_up = "0s"
            faults = "15ms"
            [app]
            until = "exit"
            identity = { orders = "header:id", copies = "header:id" }
            delivery = [{ from = "orders", to = "copies", guarantee = "exactly-once" }]
            """)
        server = self.serve(scenario, "--strict", "--", DEBIAN_PYTHON, "-c", COPY, 3)
        verdict = server.verdict()
        self.assertEqual(json.loads((server.run / "app/seen.json").read_text()), [
            [f"k{n}", '{"by":{"name":"producer-1"},"item":' + line + "}",
             [["id", f"{n}{n}"], ["assize-send", f"producer-1/{n}"]]]
            for n, line in enumerate(['"{n}"', '{"é": {}}', "3"])])
        self.assertEqual((violated(verdict), verdict["deliveries"][0]["once"]), (set(), 3))
        read = assize("log", server.run, "--kind", "record_delivered", "--process", "consumer-1")
        self.assertRegex(read.stdout, r"copy[.\d]*/2")
        self.assertNotIn("producer-1", read.stdout)
        (self.folder / "items.txt").unlink()
        self.assert_replays(server, verdict)

    def test_an_application_gets_the_bytes_of_binary_records(self):
        records = [{"key": b"\xc8\x00", "value": bytes(range(256)), "headers": {"a": b"\x00\xff"}},
                   {"key": b"\xc9\x00", "value": None}, {"value": b""}]
        file = self.folder / "records.jsonl"
        file.write_text("\n".join(
            json.dumps(each, default=lambda raw: base64.b64encode(raw).decode())
            for each in records))
        scenario = self.written(PRODUCER + """
            binary_file = "records.jsonl"
            [[consumer]]
            topics = ["orders"]
            [phases]
            warm_up = "0s"
            faults = "15ms"
            [app]
            until = "exit"
            """)
        server = self.serve(scenario, "--", DEBIAN_PYTHON, "-c", READ_BYTES, 3)
        verdict = server.verdict()
        sends = [["assize-send", f"producer-1/{n}".encode().hex()] for n in range(3)]
        self.assertEqual(json.loads((server.run / "app/seen.json").read_text()), [
            ["c800", bytes(range(256)).hex(), [["a", "00ff"], sends[0]]],
            ["c900", None, [sends[1]]], [None, "", [sends[2]]]])
        self.assertEqual(violated(verdict), set())
        file.unlink()
        self.assert_replays(server, verdict)

    def test_the_checkers_find_the_same_harm_among_equal_records(self):
        for name, broken in (("acks_one_loses", "durability.acked-survives"),
                             ("retries_duplicate", "delivery.at-most-once")):
            text = next((ROOT / "scenarios/library").rglob(f"{name}.toml")).read_text()
            equal = self.written(text.replace("value_bytes = 100", 'value = "same"'))
            with self.subTest(name):
                own, templated = (self.run_verdict(each, "--allow", "lost,skipped")
                                  for each in (name, equal))
                self.assertNotEqual(templated["trace_hash"], own["trace_hash"])
                self.assertEqual(violated(templated), violated(own))
                self.assertGreater(property_of(templated, broken)["cases"], 0)

    def test_groups_pipelines_and_transactions_take_equal_records_and_tombstones(self):
        verdict = self.run_verdict(self.written(PRODUCER + """
            count = 2
            lines = ["a", "a", "b"]
            records = 60
            key = "{line}"
            tombstones = "20%"
            transactional_id = "shop"
            abort_ratio = "20%"
            [[topic]]
            name = "invoices"
            [[consumer]]
            group = "billing"
            config = { "isolation.level" = "read_committed" }
            topics = ["orders"]
            [[pipeline]]
            name = "accounting"
            from = ["orders"]
            to = "invoices"
            [phases]
            faults = "3s"
            """), "--strict")
        self.assertEqual(property_of(verdict, "delivery.exactly-once")["status"], "held")
        again = self.run_verdict(self.folder / "latest/plan.toml")
        self.assertEqual(again["trace_hash"], verdict["trace_hash"])

    def test_an_error_names_its_place(self):
        (self.folder / "latin.txt").write_bytes(b"a\n\n\xe9\n")
        (self.folder / "long.txt").write_text("x" * 20_000)
        (self.folder / "empty.txt").write_text("\n")
        for lines, error in (
                ('value = "{produser}"', "6:9: unknown placeholder '{produser}' (did you mean"),
                ('headers = { a = "{line}" }', "{line} needs the key 'file' or 'lines'"),
                ('headers = { assize-send = "" }', "Assize adds the header assize-send"),
                ('lines = ["a"]\nvalue = "b"', "the lines are not used"),
                ('key = "a"\nkeys = 2', "expected 'key' or 'keys', not both"),
                ('file = "absent.txt"', f"6:8: cannot read {self.folder}/absent.txt"),
                ('file = "/dev/zero"', "/dev/zero: expected a regular file"),
                ('file = "latin.txt"', "latin.txt:3: expected a line of at most 16 KiB in UTF-8"),
                ('file = "latin.txt"', "binary records need the key 'binary_file'"),
                ('file = "long.txt"', "long.txt:1: expected a line"),
                ('file = "empty.txt"', "empty.txt is empty")):
            with self.subTest(lines):
                done = assize("run", self.written(PRODUCER + lines), "--out", self.folder,
                              "--allow-files", "/dev/zero")
                self.assertEqual(done.returncode, 65)
                self.assertRegex(done.stderr, r"feed\.toml:[67]:\d+: ")
                self.assertIn(error, done.stderr)


if __name__ == "__main__":
    unittest.main()
