#!/usr/bin/env python3
"""Compares the reader of the image apache/kafka with KafkaDockerWrapper. See comparison.py."""

import json
import subprocess
from pathlib import Path

from brokers import DATA, KEYS, audited, has_volume, settings_of, variable_of
from comparison import Comparison, Input

# The folders that docker/jvm/launch passes to the wrapper. The wrapper overwrites the final file.
FOLDERS = {"default": "/etc/kafka/docker", "mounted": "/mnt/shared/config",
           "final": "/opt/kafka/config"}
# The compared keys in the image's default file, docker/server.properties.
DEFAULT = "node.id=1\noffsets.topic.replication.factor=1\nlog.dirs=/tmp/kraft-combined-logs\n"
LOGS = [DATA, DATA + "/logs", "/data", "/tmp/kraft-combined-logs", "/tmp/kafka-logs"]
NO_SETTINGS = {"CLUSTER_ID": "5L6g3nShT-eMCtK--X86sw", "KAFKA_HEAP_OPTS": "-Xmx1g",
               "KAFKA_LOG4J_ROOT_LOGLEVEL": "WARN", "MIN_INSYNC_REPLICAS": "2"}


def some_settings(chance) -> dict:
    choices = KEYS | {"log.dirs": LOGS + [f"{DATA},/data"], "log.dir": LOGS,
                      "metadata.log.dir": LOGS, "broker.rack": ["a"]}
    return {key: chance.choice(values) for key, values in choices.items() if chance.random() < 0.3}


def node_of(number: int) -> dict:
    return {"node.id": str(number), "process.roles": "broker,controller",
            "controller.quorum.voters": "1@k1:9093,2@k2:9093,3@k3:9093"}


def properties(chance, settings: dict) -> str:
    lines = [key + chance.choice(["=", "=", " = ", ": "]) + value
             for key, value in settings.items()]
    return "# The broker.\n" + "\n".join(lines) + chance.choice(["", "\n"])


def variables(chance, settings: dict) -> dict:
    def name(key: str) -> str:
        return chance.choice([variable_of(key)] * 8 + [f"KAFKA_{key}"])

    return {name(key): chance.choice([value] * 8 + [f" {value} "])
            for key, value in settings.items()}


class Image(Comparison):
    name = "image"

    def generate(self, chance):
        files, services = {}, {}
        source = chance.choice(["variables"] * 4 + ["mounted"] * 3 + ["both"] * 2 + ["default",
                                                                                     "nothing"])
        folders = [folder for folder in [*FOLDERS.values(), "/etc/kafka"]
                   if source != "nothing" and chance.random() < 0.3]
        if source == "default":
            folders = [FOLDERS["default"]]
        elif source in ("mounted", "both"):
            folders.append(FOLDERS["mounted"])
        in_files = {folder: some_settings(chance) for folder in folders}
        in_variables = some_settings(chance)
        for number in [1] if source == "nothing" else [1, 2, 3]:
            own = {name: value for name, value in NO_SETTINGS.items() if number == 1 and
                   chance.random() < 0.3}
            if source in ("variables", "both"):
                own |= variables(chance, in_variables | node_of(number))
            mounts = [f"./data/{number}{target}:{target}" for target in [*LOGS, "/var/lib/kafka"]
                      if chance.random() < 0.4]
            for folder, settings in in_files.items():
                path = f"k{number}{folder}"
                files[f"{path}/server.properties"] = properties(chance, settings | node_of(number))
                is_folder = folder == FOLDERS["mounted"] and chance.random() < 0.5
                end = "" if is_folder else "/server.properties"
                mounts.append(f"./{path}{end}:{folder}{end}")
            services[f"k{number}"] = {"image": "apache/kafka:4.4.0", "environment": own,
                                      "volumes": mounts}
        files["compose.yaml"] = json.dumps({"services": services}, indent=1)
        return Input(files, ["compose.yaml"])

    def real(self, inputs):
        from kafka_jars import java  # Only the peer tests have this module on their path.

        clusters = [json.loads(given.files["compose.yaml"])["services"] for given, _ in inputs]
        containers = []
        for (given, folder), services in zip(inputs, clusters):
            for name, service in services.items():
                files = {"variables.json": json.dumps(service["environment"]),
                         "default/server.properties": DEFAULT, "final/server.properties": DEFAULT}
                for role, path in FOLDERS.items():
                    if text := given.files.get(f"{name}{path}/server.properties"):
                        files[f"{role}/server.properties"] = text
                containers.append(Input(files, []).write(folder / "containers" / name))
        lines = subprocess.run(java(Path(__file__).with_name("ImageSettings.java"), *containers),
                               stdout=subprocess.PIPE, text=True, check=True).stdout.splitlines()
        configs = (json.loads(line) for line in lines if line.startswith("{"))
        return [self.cluster_of([(service, next(configs)) for service in services.values()])
                for services in clusters]

    @staticmethod
    def cluster_of(containers: list) -> dict:
        nodes = []
        for service, config in containers:
            config = {key: value.strip() for key, value in config.items()}
            logs = config.get("log.dirs", config.get("log.dir", "/tmp/kafka-logs")).split(",")
            mounts = {each.split(":")[1]: True for each in service["volumes"]}
            nodes.append([int(config["node.id"]), config.get("broker.rack"), all(
                has_volume(each, mounts) for each in [*logs, config.get("metadata.log.dir",
                                                                        logs[0])])])
        return {"nodes": nodes, "settings": settings_of(containers[0][1])}

    def ours(self, result, scenario):
        return audited(result, scenario)


if __name__ == "__main__":
    Image().main()
