#!/usr/bin/env python3
"""Compares the audit with Spring Boot's own loader and binder. See comparison.py."""

import random
import subprocess
import tempfile
from collections import defaultdict
from pathlib import Path

from client_settings import clients_in
from comparison import Comparison, Input

HERE = Path(__file__).resolve().parent
PROFILES = ["dev", "prod", "eu", "fast", "default"]
CONDITIONS = PROFILES + ["!dev", "prod & eu", "dev | fast", "prod,dev", "!(dev | eu)",
                         "(dev | prod) & fast", "prod & !(eu & fast)"]
# The values of Spring's own properties, and of Kafka's keys below `properties`.
TYPED = {
    "producer.acks": ["all", "1", "0", "-1"],
    "producer.retries": ["0", "3", "2147483647", "010", "0x10", "5_000"],
    "producer.batch-size": ["16384", "32KB", "1MB", "32 KB", "512B"],
    "producer.buffer-memory": ["33554432", "64MB"],
    "producer.transaction-id-prefix": ["tx-"],
    "consumer.enable-auto-commit": ["true", "false", "yes", "no", "on", "OFF", "1", "0", ""],
    "consumer.auto-commit-interval": ["1000", "2s", "1500ms", "1m", "PT3S", "2S"],
    "consumer.auto-offset-reset": ["earliest", "latest", "none"],
    "consumer.isolation-level": ["read_committed", "READ_UNCOMMITTED", "read-committed",
                                 "readCommitted"],
    "consumer.fetch-max-wait": ["100", "1s", "PT0.2S", "250000us"],
    "consumer.max-poll-interval": ["10m", "1h", "200000"],
    "consumer.max-poll-records": ["1", "100"],
    "listener.ack-mode": ["record", "BATCH", "count-time", "manual", "MANUAL_IMMEDIATE"],
}
PLAIN = {
    "producer": {"acks": ["all", "1", "0"], "linger.ms": ["0", "20"], "retries": ["0", "7"],
                 "enable.idempotence": ["false", "FALSE"], "delivery.timeout.ms": ["90000"]},
    "consumer": {"isolation.level": ["read_committed", "read_uncommitted"],
                 "enable.auto.commit": ["true", "false"], "session.timeout.ms": ["20000"],
                 "auto.offset.reset": ["earliest", "latest"], "max.poll.records": ["5"]},
}
MISTAKES = [("consumer.auto-commit-interval", "1.5s"), ("producer.batch-size", "16kb"),
            ("producer.retries", "5s"), ("listener.ack-mode", "automatic")]
COMPARED = {"producer": [*PLAIN["producer"], "batch.size", "buffer.memory", "transactional.id"],
            "consumer": [*PLAIN["consumer"], "auto.commit.interval.ms", "fetch.max.wait.ms",
                         "max.poll.interval.ms"]}


def spelled(name: str, chance: random.Random) -> str:
    first, *others = name.split("-")
    return chance.choice([name, name, name.replace("-", "_"), name.upper().replace("-", "_"),
                          first + "".join(each.title() for each in others)])


def settings(chance: random.Random, is_yaml: bool) -> dict[tuple, str]:
    """Returns the properties of one document by their paths."""
    found = {("server", "port"): "8080"}
    if chance.random() < 0.4:
        found["shop", spelled("kafka-acks", chance)] = chance.choice(["0", "1", "all"])
    if chance.random() < 0.2:
        return found
    chosen = {name: chance.choice(TYPED[name]) for name in chance.sample(list(TYPED), 3)}
    for name in ("producer.transaction-id-prefix", "listener.ack-mode"):
        if chance.random() < 0.93:  # These two often conflict with other settings.
            chosen.pop(name, None)
    if chance.random() < 0.003:
        chosen.update([chance.choice(MISTAKES)])
    if chance.random() < 0.3:
        name = chance.choice(["shop.kafka-acks", "shop.kafkaAcks", "ACKS", "shop.kafka_acks"])
        chosen["producer.acks"] = "${%s:%s}" % (name, chance.choice(["1", "${OTHER:all}"]))
    for name, value in chosen.items():
        client, own = name.split(".")
        value = value if is_yaml else value.replace("5_000", "5000")
        if is_yaml and name.endswith("auto-commit") and value.isdigit() and chance.random() < 0.9:
            value = "true"  # Spring does not convert a YAML number to a Boolean.
        found["spring", "kafka", client, spelled(own, chance)] = value
    for client, keys in PLAIN.items():
        key = chance.choice(list(keys))
        parent = chance.choice([(client, "properties"), ("properties",), ("admin", "properties")])
        value = chance.choice(keys[key])
        found["spring", "kafka", *parent, chance.choice([key, f"[{key}]"])] = (
            "no" if is_yaml and value == "FALSE" else value)
    return found


def yaml_text(document: dict, chance: random.Random, indent: str = "") -> str:
    text, groups = "", defaultdict(dict)
    for path, value in document.items():
        groups[path[0]][path[1:]] = value
    for name, below in groups.items():
        if () not in below and len(below) == 1 and chance.random() < 0.3:
            (path, value), = below.items()
            name, below = ".".join([name, *path]), {(): value}
        key = f'{indent}"{name}":' if "[" in name else f"{indent}{name}:"
        if () not in below:
            text += f"{key}\n{yaml_text(below, chance, indent + '  ')}"
        elif isinstance(value := below[()], list):
            text += key + "".join(f"\n{indent}  - {each}" for each in value) + "\n"
        else:
            text += f'{key} "{value}"\n' if set(value) & set("!(") else f"{key} {value}\n"
    return text


def properties_text(document: dict, chance: random.Random) -> str:
    text = ""
    for path, value in document.items():
        name, separator = ".".join(path).replace(".[", "["), chance.choice(["=", " = ", " ", ": "])
        separator = separator if name.startswith("spring.") else "="
        items = ({f"{name}[{index}]": each for index, each in enumerate(value)}
                 if isinstance(value, list) else {name: value})
        text += "".join(f"{key}{separator}{each}\n" for key, each in items.items())
    return text


def selection(chance: random.Random) -> dict:
    def some() -> list[str] | str:
        names = chance.sample(PROFILES[:-1], chance.randint(1, 2))
        return chance.choice([names, ",".join(names), ", ".join(names), "${P:%s}" % names[0]])
    odds = {("active",): 0.6, ("include",): 0.15, ("default",): 0.2, ("group", "prod"): 0.3,
            ("group", "fast"): 0.1}
    return {("spring", "profiles", *path): some() for path, odd in odds.items()
            if chance.random() < odd}


def file_text(name: str, first: dict, chance: random.Random) -> str:
    is_yaml = not name.endswith(".properties")
    documents = [first | settings(chance, is_yaml)]
    for _ in range(chance.choice([0, 0, 1, 2])):
        condition = {("spring", "config", "activate", "on-profile"): chance.choice(CONDITIONS)}
        documents.append((condition if chance.random() < 0.85 else {}) | settings(chance, is_yaml))
    if is_yaml:
        return "---\n".join(yaml_text(each, chance) for each in documents)
    separator = chance.choice(["#---\n", "!---\n", "\n#--- \n"])
    if len(documents) == 2 and not first and chance.random() < 0.3:
        separator = chance.choice(["# Next\n#---\n", "#---\n\n# Next\n", "! Next\n#---\n",
                                   "#----\n"])
    return separator.join(properties_text(each, chance) for each in documents)


def compared(clients: dict[str, dict[str, str]], is_manual: bool) -> dict:
    """Keeps the compared keys, each with one spelling and with the defaults of the consumer."""
    defaults = {"enable.auto.commit": "false", "auto.offset.reset": "latest",
                "isolation.level": "read_uncommitted"}
    return {"manual": is_manual} | {
        f"{client} {key}": "set" if key.endswith(".id") else value.lower().replace("-1", "all")
        for client, keys in COMPARED.items() for key in keys
        if (value := (defaults | clients[client]).get(key)) is not None}


def is_rejected_at_start(found: dict) -> bool:
    """Returns true for the conflicts that the producer or the listener container rejects."""
    is_weak = (found.get("producer acks", "all") != "all" or found.get("producer retries") == "0"
               or found.get("producer enable.idempotence") == "false")
    return (found["manual"] and found["consumer enable.auto.commit"] == "true"
            or "producer transactional.id" in found and is_weak)


class Spring(Comparison):
    name = "spring"

    def generate(self, chance):
        def named(stem: str) -> str:
            return (chance.choice(["", "", "", "config/"]) + stem +
                    chance.choice([".yml", ".yml", ".yaml", ".properties"]))
        both = {("spring", "kafka", client, "client-id"): "shop" for client in PLAIN}
        selected = selection(chance)
        firsts = {named("application"): selection(chance) if chance.random() < 0.5 else {}
                  for _ in range(chance.choice([0, 0, 1]))}
        firsts[named("application")] = both | selected
        # If no profile is selected, the audit takes a profile's file as the user's choice.
        is_selected = ("spring", "profiles", "active") in selected
        for profile in chance.sample(PROFILES, chance.randint(0, 4)) if is_selected else []:
            firsts[named(f"application-{profile}")] = {}
        if not is_selected and not any(first.keys() - both.keys() for first in firsts.values()):
            firsts[named("application-default")] = {}
        files = {name: file_text(name, first, chance) for name, first in firsts.items()}
        return Input(files, chance.sample(list(files), len(files)))

    def real(self, inputs):
        import maven_project  # It is on the path only with --peers.
        with tempfile.TemporaryDirectory() as scratch:
            project = maven_project.copy_project(HERE.parents[2] / "peers/spring", Path(scratch))
            maven_project.maven(project, "dependency:build-classpath", "-Dmdep.outputFile=path")
            output = subprocess.run(
                [maven_project.need("java"), *maven_project.QUICK_START, "-cp",
                 (project / "path").read_text(), HERE / "SpringSettings.java",
                 *(folder for _, folder in inputs)], text=True, stdout=subprocess.PIPE, check=True)
        printed = defaultdict(lambda: defaultdict(dict))
        for line in output.stdout.splitlines():
            if line.startswith("="):
                folder, client, key, value = line[1:].split("\t")
                printed[Path(folder)][client][key] = value
        found = [None if "rejected" in own else
                 compared(own, "MANUAL" in own["listener"]["ack-mode"])
                 for own in (printed[folder] for _, folder in inputs)]
        return [None if each is None or is_rejected_at_start(each) else each for each in found]

    def ours(self, result, scenario):
        return compared(clients_in(scenario),
                        any("acknowledge()" in note["text"] for note in result["assumed"]))


if __name__ == "__main__":
    Spring().main()
