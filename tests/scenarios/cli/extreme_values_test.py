#!/usr/bin/env python3
"""Any numeric key at 0, 1, -1 or its maximum is refused with file and line, or gives a verdict.

    extreme_values_test.py PROGRAM [--all] [KEY_REGEX]

The keys are those of `assize list schema`. Without --all, only a fixed sample of Kafka's settings
runs.
"""

import copy
import json
import random
import re
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path

SAMPLE = 100
# Settings that are always tried, since they have stopped virtual time or crashed the model.
ALWAYS = re.compile(r"^(auto.commit|heartbeat|log.flush.offset.checkpoint|leader.imbalance.check)"
                    r".interval|^reconnect.backoff.ms|setup.timeout.ms|cleaner.threads")
NOTHING_RAN, BAD_INPUT = 4, 65
# No line is to blame if valid values, such as a byte per second, leave nothing to judge.
REFUSAL = r"tiny\.toml(:\d+|: (the cluster did not start|the topics were not|nothing ran))"
REFUSAL += "|needs real Kafka"
PATIENCE = 60  # Seconds.
LIMITS = ["--max-events", "20000", "--max-memory", "1GiB"]

SCENARIO = {
    "cluster": {"brokers": 2, "controllers": 1, "config": {
        "group.initial.rebalance.delay.ms": 0, "offsets.topic.num.partitions": 1,
        "offsets.topic.replication.factor": 2, "transaction.state.log.num.partitions": 1,
        "transaction.state.log.replication.factor": 2}},
    "phases": {"warm_up": "500ms", "faults": "500ms", "within": "5s"},
    "topic": [{"name": name, "partitions": 1, "replication_factor": 2} for name in ("a", "b")],
    "producer": [{"topic": "a", "rate": 20}],
    "consumer": [{"group": "g", "topics": ["a"]}],
}
BROKER = {"target": "broker-1"}
EVENT = {"event": "batch_appended"}
LATENCY = {"least": "1ms", "mean_excess": "1ms"}
# Valid contents of the tables that have required keys, by name.
# A fault without a row gets its example.
TABLES = {
    "pipeline": {"name": "p", "from": ["a"], "to": "b"},
    "random_faults": {"kinds": ["crash"], "every": "300ms"},
    "fault": {"at": "100ms"},
    "latency": LATENCY,
    "read": LATENCY,
    "sync": LATENCY,
    "when": EVENT,
    "before": EVENT,
    "message": {"api": "Produce", "fate": "delay", "by": "1ms"},
    "create_topic": {"name": "c", "replication_factor": 1},
    "add_partitions": {"topic": "a"},
    "alter_brokers": {"config": {"log.retention.ms": 1000}},
    "delete_records": {"partition": "a-0"},
    "slow_processing": {"target": "consumer-1"},
    "read_offsets": {"group": "g"},
    "dns": {"effect": "slow"},
    "reset_offsets": {"group": "g"},
    "poison": {"group": "g", "partition": "a-0", "policy": "skip"},
    "quota": {"user": "client"},
    "set_quota": {"user": "client"},
    "certificate": {"of": "broker-1"},
    "rotate_certificate": {"of": "broker-1"},
    "rotate_password": {"user": "client"},
    "log_in": {"user": "client", "topic": "a"},
}
DISK_FAULT = {**BROKER, "operation": "write", "effect": "slow", "by": "1ms"}
# Kafka's settings are tried in one place each.
SETTINGS = [("cluster", "config"), ("topic", "config"), ("producer", "config"),
            ("consumer", "config")]


def extremes(schema, is_setting):
    """Returns the values to try for a key, none if it is not numeric."""
    if is_setting:
        text = schema["description"]
        if text.startswith("no effect") or not re.search(r"(default:|at least|from) -?\d", text):
            return []
        bound = re.search(r"(?:from -?\d+ to|at most) (\d+)", text)
        return [0, 1, -1] + ([int(bound[1])] if bound else [2**31 - 1, 2**63 - 1])
    if schema.get("type") in ("integer", "number"):
        return [0, 1, -1, schema.get("maximum", 2**63 - 1)]
    if re.search(schema.get("pattern", "^$"), "1ns"):
        return ["0s", "1ns", "-1ns", f"{2**63 - 1}ns"]
    return []


def cases(schema, path=()):
    """Yields the path of each numeric key with each of its values."""
    is_setting = path[:-1] in SETTINGS
    for value in extremes(schema, is_setting):
        yield path, value
    for each in schema.get("anyOf", []):
        yield from cases(each, path)
    if schema.get("items", {}).get("type") == "object":
        yield from cases(schema["items"], path)
    if path == ("cluster", "nodes"):
        yield from cases(schema["additionalProperties"], (*path, "broker-1"))
    if path in SETTINGS or not (path and path[-1].endswith("config")):
        for key, each in schema.get("properties", {}).items():
            yield from cases(each, (*path, key))


def scenario_with(path, value):
    scenario = table = copy.deepcopy(SCENARIO)
    if any(word in path[-1] for word in ("transaction", "txn", "abort")) and path[0] != "pipeline":
        scenario["producer"][0]["transactional_id"] = "t"
    if path[-1].startswith("group.consumer."):
        scenario["consumer"][0]["config"] = {"group.protocol": "consumer"}
    if "zookeeper" in ".".join(path) or path[-1].startswith("controlled.shutdown"):
        del scenario["cluster"]["controllers"]
        scenario["cluster"]["zookeepers"] = 3
    if re.search("^security|set_quota|rotate_|log_in", ".".join(path[:2])):
        scenario["security"] = {"protocol": "sasl_ssl", "mechanism": "SCRAM-SHA-256"}
    for key in path[:-1]:
        new = dict(DISK_FAULT if (path[0], key) == ("fault", "disk") else TABLES.get(key, {}))
        is_array = table is scenario and key in ("pipeline", "fault", "random_faults")
        is_array = is_array or key in ("quota", "certificate")
        table = table.setdefault(key, [new] if is_array else new)
        table = table[0] if isinstance(table, list) else table
    table[path[-1]] = value
    if path == ("producer", "every"):
        del table["rate"]
    if path[0] == "fault":
        fault = scenario["fault"][0]
        if path[1] in ("then", "since"):
            fault["when"] = EVENT
        if "when" in fault:
            del fault["at"]
        if len(path) == 2 or path[1] in ("when", "before"):
            fault["crash"] = "broker-1"
    return scenario


def toml(value):
    if isinstance(value, dict):
        return "{" + ", ".join(f'"{key}" = {toml(each)}' for key, each in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ", ".join(map(toml, value)) + "]"
    return json.dumps(value)


def run(program, scenario):
    """Returns "refused", "verdict" or a description of what went wrong, and the error output."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "tiny.toml"
        file.write_text("".join(f"{key} = {toml(each)}\n" for key, each in scenario.items()),
                        encoding="utf-8")
        words = [program, "run", file, "--json", "--out", folder, *LIMITS]
        if "app" in scenario:
            words = [program, "serve", *words[2:], "--port", "0", "--", "true"]
        try:
            answer = subprocess.run(words, capture_output=True, text=True, timeout=PATIENCE,
                                    check=False)
        except subprocess.TimeoutExpired:
            return "it hangs", ""
    if answer.returncode in (BAD_INPUT, NOTHING_RAN) and re.search(REFUSAL, answer.stderr):
        return "refused", answer.stderr
    # The application `true` sends no request.
    codes = (2, NOTHING_RAN) if "app" in scenario else (0, 1, 2)
    if answer.returncode in codes and '"result"' in answer.stdout:
        return "verdict", answer.stderr
    return f"exit code {answer.returncode}", answer.stderr


def main():
    program, *pattern = [each for each in sys.argv[1:] if each != "--all"]
    schema = json.loads(subprocess.check_output([program, "list", "schema"]))
    listed = json.loads(subprocess.check_output([program, "list", "faults", "--json"]))
    for fault in listed["faults"]:
        example = tomllib.loads(fault["example"].replace("orders", "a").replace("billing", "g"))
        if isinstance(example[fault["name"]], dict) and fault["name"] != "disk":
            TABLES.setdefault(*example.popitem())
    of_plans = json.loads(subprocess.check_output([program, "list", "schema", "--plan"]))
    keys = schema["properties"]["cluster"]["properties"]
    keys |= of_plans["properties"]["cluster"]["properties"] | keys  # Adds the hidden keys.
    chosen = [each for each in dict.fromkeys(cases(schema))
              if re.search("".join(pattern), ".".join(each[0]))]
    random.Random(1).shuffle(chosen)
    if "--all" not in sys.argv:
        optional = [(path, value) for path, value in chosen
                    if path[:-1] in SETTINGS and not ALWAYS.search(path[-1])]
        chosen = [each for each in chosen if each not in optional[SAMPLE:]]
    endings = []
    for path, value in chosen:
        ending, errors = run(program, scenario_with(path, value))
        endings.append(ending)
        if ending not in ("refused", "verdict"):
            print(f"{'.'.join(path)} = {value}: {ending}: {errors[:300]}", flush=True)
        # The schema has no bounds for durations and sizes, but the refusal names them.
        bounds = re.search(r"expected a (?:duration|size) from (\S+) to (\S+),", errors)
        if bounds and value in (-1, f"{2**63 - 1}ns"):
            chosen += [(path, each) for each in bounds.groups()]
    refused, verdicts = endings.count("refused"), endings.count("verdict")
    print(f"{len(endings)} cases: {refused} refused, {verdicts} with a verdict")
    # If the scenario itself were refused, all cases would pass.
    return 0 if refused + verdicts == len(endings) and verdicts > len(endings) / 4 else 1


if __name__ == "__main__":
    sys.exit(main())
