#!/usr/bin/env python3
"""Files as people save them, files beyond the limits, and names that must stay text.

    saved_text_test.py PROGRAM
"""

import json
import re
import resource
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
LOSS = (Path(__file__).resolve().parents[1] / "ordinary/inputs/loss.toml").read_text()
BAD_INPUT = 65
SMALL = """[[topic]]
name = "orders"
[[producer]]
topic = "orders"
rate = 50
file = "records.txt"
[phases]
faults = "1s"
"""
BROKER = "num.partitions=4\nnode.id=1\nprocess.roles=broker,controller\n"
SERVICE = "services:\n  kafka:\n    image: apache/kafka:3.9.0\n"
MSK = json.dumps({"format_version": "1.0", "terraform_version": "1.9.5", "values": {
    "root_module": {"resources": [{
        "address": "aws_msk_cluster.main", "mode": "managed", "type": "aws_msk_cluster",
        "name": "main", "values": {"cluster_name": "Shop \U0001f680", "kafka_version": "3.6.0",
                                   "number_of_broker_nodes": 3}}]}}}, indent=2) + "\n"
HISTORY = """; A comment.
{:type :invoke, :f :send, :process 0, :value [[:send :x 1]]}
{:type :ok, :f :send, :process 0, :value [[:send :x [0 1]]]}
{:type :invoke, :f :send, :process 0, :value [[:send :x 2]]}
{:type :ok, :f :send, :process 0, :value [[:send :x [1 2]]]}
{:type :invoke, :f :poll, :process 1, :value [[:poll]]}
{:type :ok, :f :poll, :process 1, :value [[:poll {:x [[1 2]]}]]}
"""
READ = "--runs=0", "--emit-scenario=read.toml"
RUN = "run", "small.toml", "--max-rerun-events=0"
# Each kind of input: its text, the command that reads it, and the file that shows what was read.
INPUTS = {
    "small.toml": (SMALL, RUN, "out/latest/plan.toml"),
    "records.txt": ("first\nsecond\n", RUN, "out/latest/plan.toml"),
    "broker.properties": (BROKER, (*RUN, "--broker-config=broker.properties"),
                          "out/latest/plan.toml"),
    "server.properties": (BROKER, ("audit", "server.properties", *READ), "read.toml"),
    "compose.yaml": (SERVICE + "    env_file: kafka.env\n", ("audit", "compose.yaml", *READ),
                     "read.toml"),
    "kafka.env": ("KAFKA_NUM_PARTITIONS=${PARTITIONS:-2}\nKAFKA_NODE_ID=1\n",
                  ("audit", "compose.yaml", *READ), "read.toml"),
    ".env": ("PARTITIONS=7\n", ("audit", "compose.yaml", *READ), "read.toml"),
    "msk.json": (MSK, ("audit", "msk.json", *READ), "read.toml"),
    "topics.txt": ("Topic: t\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=9\n"
                   "\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n",
                   ("audit", "server.properties", "topics.txt", *READ), "read.toml"),
    "history.edn": (HISTORY, ("check", "history.edn"), None),
    "contract.properties": ("acks=1\n", ("check", "history.edn", "--contract=contract.properties"),
                            None),
}


class Inputs(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, (text, _, _) in INPUTS.items():
            (self.folder / name).write_text(text)

    def call(self, *arguments, memory=None) -> subprocess.CompletedProcess:
        def limit():
            resource.setrlimit(resource.RLIMIT_AS, (memory, memory))
            resource.setrlimit(resource.RLIMIT_CPU, (20, 20))
        return subprocess.run([PROGRAM, *arguments], cwd=self.folder, capture_output=True,
                              text=True, preexec_fn=limit if memory else None, check=False)

    def result(self, name: str, content: bytes) -> tuple[int, str]:
        """Returns the exit code, and the error or what was read."""
        text, command, shown = INPUTS[name]
        (self.folder / name).write_bytes(content)
        done = self.call(*command)
        (self.folder / name).write_text(text)
        if done.returncode > 1:
            return done.returncode, done.stderr
        read = (self.folder / shown).read_text() if shown else done.stdout
        return done.returncode, re.sub(r"(?m)^#.*\n", "", read)


class SavedForms(Inputs):
    def test_line_ends_a_byte_order_mark_and_empty_lines_change_nothing(self):
        for name, (text, _, _) in INPUTS.items():
            clean = self.result(name, text.encode())
            self.assertLessEqual(clean[0], 1, clean[1])
            for form in ("\ufeff" + text, text.replace("\n", "\r\n"), text.replace("\n", "\r"),
                         "\n\n" + text + "\n\n", text.rstrip("\n")):
                with self.subTest(name, form=form[:30]):
                    self.assertEqual(self.result(name, form.encode()), clean)

    def test_utf_16_is_named(self):
        for name, (text, _, _) in INPUTS.items():
            for encoding in "utf-16", "utf-16-be":
                with self.subTest(name, encoding=encoding):
                    code, error = self.result(name, text.encode(encoding))
                    self.assertEqual(code, BAD_INPUT)
                    self.assertRegex(error, re.escape(name) + ".*UTF-16")

    def test_a_line_above_the_content_is_skipped_or_named(self):
        for name, (text, _, _) in INPUTS.items():
            clean = self.result(name, text.encode())
            for line, cause in (("$ cat file", "shell prompt"), ("```", "Markdown"),
                                ("me@host:~$ cat file", "shell prompt"),
                                ("PS C:\\shop> type file", "shell prompt"),
                                ("Our production cluster", "title")):
                with self.subTest(name, line=line):
                    found = self.result(name, f"{line}\n{text}".encode())
                    if found != clean and name != "records.txt":  # Any line is a record.
                        self.assertEqual(found[0], BAD_INPUT)
                        self.assertRegex(found[1], f"{re.escape(name)}:1:1: .*{cause}")

    def test_a_tab_or_a_non_breaking_space_in_yaml_is_named(self):
        self.assertRegex(self.result("compose.yaml", SERVICE.replace("a:", "a:\xa0").encode())[1],
                         "compose.yaml:2:.*non-breaking space")
        code, error = self.result("compose.yaml", SERVICE.replace("    ", "\t").encode())
        self.assertEqual(code, BAD_INPUT)
        self.assertRegex(error, "compose.yaml:3:.*a tab")

    def test_a_contract_is_read_like_any_properties_file(self):
        clean = self.result("contract.properties", b"acks=1")
        self.assertEqual(clean[0], 0)
        for form in b"acks: 1", b"acks 1", b"acks=all\nacks=\\\n  1 ", b"# Gr\xfc\xdfe\nacks=1":
            self.assertEqual(self.result("contract.properties", form), clean)
        for wrong in b"acks=", b"ACKS=1", b"Acks=1":
            self.assertEqual(self.result("contract.properties", wrong)[0], BAD_INPUT, wrong)

    def test_an_error_in_json_has_its_line(self):
        code, error = self.result("msk.json", MSK.replace('"3.6.0",', '"3.6.0",,').encode())
        self.assertEqual(code, BAD_INPUT)
        line = MSK[:MSK.index("3.6.0")].count("\n") + 1
        self.assertRegex(error, rf"msk.json:{line}:\d+: invalid JSON")


class Limits(Inputs):
    def rejected(self, *command) -> str:
        done = self.call(*command, memory=1 << 30)
        self.assertEqual(done.returncode, BAD_INPUT, done.stderr[:500])
        return done.stderr

    def test_a_huge_file_is_rejected_within_little_memory(self):
        for name, (text, command, _) in INPUTS.items():
            with self.subTest(name), open(self.folder / name, "r+b") as file:
                file.truncate(17 << 30)
                self.assertRegex(self.rejected(*command), r"more than \d+ [MG]iB")
                file.truncate(len(text.encode()))

    def test_a_history_of_zeros_is_rejected_at_its_start(self):
        with open(self.folder / "zero.edn", "wb") as file:
            file.truncate(1 << 30)
        self.assertIn("binary", self.rejected("check", "zero.edn"))

    def test_deep_nesting_is_rejected(self):
        deep = 100_000
        inline = "a = " + ("{a" + ".a" * 90 + " = ") * 200 + "1" + "}" * 200
        nested = '{"a":' * deep + "1" + "}" * deep
        for command, name, text in (
                ("run", "x.toml", "a" + ".a" * deep + " = 1"),
                ("run", "x.toml", "[a" + '."a"' * deep + "]"),
                ("run", "x.toml", 'b = """x""""\na' + ".a" * deep + " = 1"),
                ("run", "x.toml", "a = " + "[" * deep + "]" * deep),
                ("run", "x.toml", inline),
                ("audit", "x.yaml", SERVICE + "x-a: " + "[" * deep + "]" * deep),
                ("audit", "x.json", nested),
                ("check", "x.edn", "{:value " + "[" * deep + "]" * deep + "}"),
                ("check", "x.jsonl", nested),
                ("log", "x/verdict.json", nested[:-1] + ',"b":1,"c":2}'),
                ("hunt --merge", "x/hunt.json", nested[:-1] + ',"b":1,"c":2}')):
            with self.subTest(text[:20]):
                (self.folder / name).parent.mkdir(exist_ok=True)
                (self.folder / name).write_text(text)
                self.assertRegex(self.rejected(*command.split(), name.split("/")[0]),
                                 "100 levels|too deep")

    def test_millions_of_values_are_rejected(self):
        many = 20_000_000
        for command, name, text, limit in (
                ("run", "x.toml", "a = [" + "1," * many + "]", "2,000,000 lines and values"),
                ("run", "x.toml", "title = '" + "a" * many + "'", "16 KiB"),
                ("audit", "x.yaml", "[" * (many // 3), "too deeply"),
                ("audit", "x.json", "[" + "1," * many + "1]", "too large"),
                ("check", "x.edn", "{:value [" + "1 " * many + "]}", "4,000,000 values"),
                ("check", "x.jsonl", '{"value":[' + "1," * many + "1]}", "4,000,000 values"),
                ("hunt --merge", "hunt.json", "[" + "{}," * many + "1]", "4,000,000 values")):
            with self.subTest(name):
                (self.folder / name).write_text(text)
                self.assertIn(limit, self.rejected(*command.split(), name))

    def test_a_deep_key_of_an_option_is_rejected(self):
        self.rejected(*RUN, "--set", "a" + ".a" * 50_000 + "=1")

    def test_dots_in_strings_comments_and_numbers_are_no_levels(self):
        text = f"title = '{'.' * 200}' # {'.' * 200}\n{SMALL}"
        self.assertEqual(self.result("small.toml", text.encode())[0], 0)


class Names(Inputs):
    def test_names_stay_text_in_mermaid_metrics_and_markdown(self):
        name = "g\x1b[31m&amp;%%{init: {}}%% _x_ $y$"
        (self.folder / "x.toml").write_text(LOSS.replace('"billing"', json.dumps(name)))
        self.call("run", "x.toml", "--max-rerun-events=0", "--metrics=m.txt", "--summary=s", "-v")
        self.call("timeline", "out/latest", "--all", "-o", "m.mmd")
        for file, escaped in (("m.txt", r"g\\u001b[31m"), ("m.mmd", "#38;amp#59;#37;#37;{init"),
                              ("s", r"\&amp;%%{init: {}}%% \_x_ \$y\$")):
            text = (self.folder / file).read_text()
            self.assertNotIn("\x1b", text)
            self.assertIn(escaped, text)

    def test_a_printed_command_works_for_any_name_of_a_file(self):
        for name in b"a\x1b[0m'\\.toml", b"gr\xfc\xdfe.toml":
            open(bytes(self.folder) + b"/" + name, "w").write(SMALL)
            command = re.search(r"Reproduce: +assize (.*)", self.call("run", name).stdout)[1]
            again = subprocess.run(["bash", "-c", f'"$0" {command}', PROGRAM], cwd=self.folder,
                                   capture_output=True, text=True, check=False)
            self.assertEqual(again.returncode, 0, again.stderr)


if __name__ == "__main__":
    unittest.main()
