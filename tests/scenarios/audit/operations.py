"""Writes the state of a cluster as Kafka's tools print it, and audits operations on it."""

import json
import subprocess
from dataclasses import dataclass, field
from pathlib import Path


@dataclass
class Partition:
    replicas: list[int]
    isr: list[int] | None = None  # By default, all replicas are in sync.
    elr: list[int] = field(default_factory=list)
    adding: list[int] = field(default_factory=list)
    removing: list[int] = field(default_factory=list)
    leader: int | None = -1  # By default, the first member of the ISR leads.
    size: int = 1_000_000

    def __post_init__(self) -> None:
        if self.isr is None:
            self.isr = list(self.replicas)
        if self.leader == -1:
            self.leader = self.isr[0] if self.isr else None


# For each topic, its value of min.insync.replicas and its partitions.
Topics = dict[str, tuple[int | None, list[Partition]]]


def ids(brokers) -> str:
    return ",".join(map(str, brokers))


def described(topics: Topics) -> str:
    lines = []
    for name, (min_isr, partitions) in topics.items():
        config = f"min.insync.replicas={min_isr}" if min_isr else ""
        lines.append(f"Topic: {name}\tTopicId: {'A' * 22}\tPartitionCount: {len(partitions)}\t"
                     f"ReplicationFactor: {len(partitions[0].replicas)}\tConfigs: {config}")
        for number, each in enumerate(partitions):
            moving = (f"\tAdding Replicas: {ids(each.adding)}\tRemoving Replicas: "
                      f"{ids(each.removing)}" if each.adding or each.removing else "")
            lines.append(f"\tTopic: {name}\tPartition: {number}\tLeader: "
                         f"{'none' if each.leader is None else each.leader}\tReplicas: "
                         f"{ids(each.replicas)}\tIsr: {ids(each.isr)}{moving}\tElr: {ids(each.elr)}"
                         "\tLastKnownElr: ")
    return "\n".join(lines) + "\n"


def log_dirs(topics: Topics, brokers) -> str:
    """A follower has half of the size, which must not count."""
    replicas = {broker: [] for broker in brokers}
    for name, (_, partitions) in topics.items():
        for number, each in enumerate(partitions):
            for broker in replicas.keys() & each.replicas:
                replicas[broker].append({
                    "partition": f"{name}-{number}",
                    "size": each.size if broker == each.leader else each.size // 2,
                    "offsetLag": 0, "isFuture": False})
    listed = [{"broker": broker, "logDirs": [{"partitions": own, "error": None, "logDir": "/data"}]}
              for broker, own in replicas.items()]
    return ("Querying brokers for log directories information\n"
            f"Received log directory information from brokers {ids(brokers)}\n"
            f"{json.dumps({'brokers': listed, 'version': 1}, separators=(',', ':'))}\n")


def endpoints(racks: dict[int, str | None], fenced=()) -> str:
    return "ID         HOST      PORT       RACK STATE      ENDPOINT_TYPE\n" + "".join(
        f"{broker:<10} localhost 9092       {rack or 'null':<4} "
        f"{'fenced' if broker in fenced else 'unfenced':<10} broker\n"
        for broker, rack in racks.items())


def quorum(voters: list[int], behind=()) -> str:
    """The first voter is the leader."""
    now = 1_800_000_000_000
    return ("NodeId\tDirectoryId\tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\t"
            "Status\n") + "".join(
        f"{voter}\t{'A' * 22}\t900\t0\t{time}\t{time}\t"
        f"{'Leader' if voter == voters[0] else 'Follower'}\n"
        for voter in voters for time in [now - (60_000 if voter in behind else 300)])


def reassignment(moves: dict[str, list[int]]) -> str:
    entries = (json.dumps({"topic": name.rpartition("-")[0],
                           "partition": int(name.rpartition("-")[2]), "replicas": replicas})
               for name, replicas in moves.items())
    return '{"version":1,"partitions":[\n' + ",\n".join(entries) + "\n]}\n"


def run_audit(program: Path, folder: Path, files: dict[str, str], *options,
              moves: dict[str, list[int]] | None = None) -> subprocess.CompletedProcess:
    for name, text in files.items():
        (folder / name).write_text(text, encoding="utf-8")
    if moves:
        (folder / "move.json").write_text(reassignment(moves), encoding="utf-8")
        options += ("--reassign", "move.json")
    return subprocess.run([program, "audit", *files, "--out=out", *options], cwd=folder,
                          capture_output=True, text=True, check=False)


def risks_in(result: dict) -> set[tuple[str, str, str | None]]:
    return {(step["step"], risk["kind"], risk["partition"])
            for step in result["operation"] for risk in step["risks"]}
