"""One configuration of a cluster: as a scenario for `assize serve`, and as the files of Kafka."""

import json
from pathlib import Path

from serving import assize

RACKS = {1: "a", 2: "a", 3: "b"}
CONFIG = {"default.replication.factor": 2, "offsets.topic.replication.factor": 3,
          "replica.lag.time.max.ms": 10000}
# The replicas of each partition, and the settings.
TOPICS = {"clicks": ([[1], [2]], {}),
          "orders": ([[1, 2, 3], [2, 3, 1]], {"min.insync.replicas": 2})}


def scenario() -> str:
    text = ('[phases]\nwarm_up = "0s"\nfaults = "1h"\n'
            '[cluster]\nbrokers = 3\nroles = "combined"\n[cluster.config]\n')
    text += "".join(f'"{key}" = {value}\n' for key, value in CONFIG.items())
    text += "".join(f'[cluster.nodes.broker-{node}]\nrack = "{RACKS[node]}"\n' for node in RACKS)
    for name, (replicas, config) in TOPICS.items():
        text += f'[[topic]]\nname = "{name}"\npartitions = {len(replicas)}\n'
        text += f"assignment = {replicas}\n[topic.config]\n"
        text += "".join(f'"{key}" = {value}\n' for key, value in config.items())
    return text


def write_server_properties(folder: Path, ports: list[int]) -> list[Path]:
    """The first three ports are those of the brokers, the others those of the controllers."""
    voters = ",".join(f"{node}@127.0.0.1:{ports[node + 2]}" for node in RACKS)
    for node, rack in RACKS.items():
        own = {"process.roles": "broker,controller", "node.id": node, "broker.rack": rack,
               "controller.quorum.voters": voters, "controller.listener.names": "CONTROLLER",
               "listeners": f"PLAINTEXT://127.0.0.1:{ports[node - 1]},"
                            f"CONTROLLER://127.0.0.1:{ports[node + 2]}",
               "log.dirs": folder / f"data-{node}", **CONFIG}
        (folder / f"server-{node}.properties").write_text(
            "".join(f"{key}={value}\n" for key, value in own.items()))
    return [folder / f"server-{node}.properties" for node in RACKS]


def audit(out: Path, *arguments, runs: int = 1) -> dict:
    done = assize("audit", "--json", "--seed", 1, "--runs", runs, "--out", out, *arguments)
    assert done.returncode in (0, 1, 2), done.stderr
    return json.loads(done.stdout)


def table_of(result: dict) -> dict:
    columns = ("runs", "lost", "duplicated", "reordered", "skipped",
               "write_outage_s", "read_outage_s")
    return {row["fault"]: [row[each] for each in columns] for row in result["rows"]}
