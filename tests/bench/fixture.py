#!/usr/bin/python3
"""The part of `./assize bench serve` that compares the pytest fixture with a real Kafka's start.

    fixture.py PROGRAM      prints the figures as JSON; those of Kafka only if its jars are there

The jars are those of `./assize test --peers`, or those in the folder ASSIZE_KAFKA_JARS.
"""

import contextlib
import json
import os
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

TESTS = 50
NODES = 1, 2, 3
# Each test notes when it runs, so the distances include all of setup, verdict and teardown.
SUITE = f"""
import json, socket, statistics, time
import pytest

times = dict(without=[], with_fixture=[], with_open_client=[])
clients = []
repeated = pytest.mark.parametrize("_", range({TESTS}))

@repeated
def test_without(_):
    times["without"].append(time.perf_counter())

@repeated
def test_with_fixture(_, kafka):
    times["with_fixture"].append(time.perf_counter())

@repeated
def test_with_open_client(_, kafka):
    times["with_open_client"].append(time.perf_counter())
    clients.append(socket.create_connection(kafka.bootstrap_servers.split(",")[0].split(":")))

def test_write_the_figures():
    with open("ms.json", "w") as file:
        json.dump({{name: 1000 * statistics.median(b - a for a, b in zip(each, each[1:]))
                   for name, each in times.items()}}, file)
"""


def fixture_figures(program: str, folder: Path) -> dict:
    (folder / "test_speed.py").write_text(SUITE)
    environment = {"ASSIZE_PROGRAM": os.path.abspath(program),
                   "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
                   "PYTHONPATH": str(Path(__file__).resolve().parent / "python")}
    subprocess.run([sys.executable, "-B", "-m", "pytest", "-p", "assize.pytest_plugin",
                    "--basetemp", folder / "runs"], cwd=folder, env=os.environ | environment,
                   stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=True)
    ms = json.loads((folder / "ms.json").read_text())
    return {"fixture_ms": ms["with_fixture"] - ms["without"],
            "fixture_new_server_ms": ms["with_open_client"] - ms["without"]}


def find_jars() -> Path | None:
    if own := os.environ.get("ASSIZE_KAFKA_JARS"):
        return Path(own)
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    return max(cache.glob("assize/jars-[0-9]*[0-9]"), default=None)


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def kafka_start_ms(jars: Path, folder: Path) -> float:
    """Returns the time until three formatted nodes listen for clients, which they do when ready."""
    with contextlib.ExitStack() as stack:
        ports = [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
                 for _ in 2 * NODES]
    # These options give the quickest start.
    java = ["java", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", f"{jars}/*"]
    voters = ",".join(f"{node}@127.0.0.1:{ports[node + 2]}" for node in NODES)
    for node in NODES:
        (folder / f"{node}.properties").write_text(
            f"process.roles=broker,controller\nnode.id={node}\nlog.dirs={folder}/data-{node}\n"
            f"controller.quorum.voters={voters}\ncontroller.listener.names=CONTROLLER\n"
            f"listeners=PLAINTEXT://127.0.0.1:{ports[node - 1]},"
            f"CONTROLLER://127.0.0.1:{ports[node + 2]}\n")
        subprocess.run([*java, "kafka.tools.StorageTool", "format", "-t", "A" * 21 + "Q", "-c",
                        folder / f"{node}.properties"], stdout=subprocess.PIPE,
                       stderr=subprocess.STDOUT, text=True, check=True)
    with contextlib.ExitStack() as stack:
        log = stack.enter_context(open(folder / "kafka.log", "a"))
        began, nodes = time.perf_counter(), []
        for node in NODES:
            nodes.append(stack.enter_context(subprocess.Popen(
                [*java, "kafka.Kafka", folder / f"{node}.properties"], stdout=log, stderr=log)))
            stack.callback(nodes[-1].kill)
        while not all(map(is_listening, ports[:3])):
            if any(each.poll() is not None for each in nodes) or time.perf_counter() > began + 300:
                said = Path(log.name).read_text(errors="replace")[-2000:]
                sys.exit(f"{said}the Kafka of {jars} did not start")
            time.sleep(0.02)
        return (time.perf_counter() - began) * 1000


def main(program: str):
    with tempfile.TemporaryDirectory() as scratch:
        try:
            figures = fixture_figures(program, Path(scratch))
            if jars := find_jars():
                figures["kafka_start_ms"] = kafka_start_ms(jars, Path(scratch))
                figures["kafka_start_to_fixture"] = (
                    figures["kafka_start_ms"] / figures["fixture_ms"])
        except (subprocess.CalledProcessError, OSError) as error:
            sys.exit(f"{getattr(error, 'output', '')}{error}")
    print(json.dumps(figures))


if __name__ == "__main__":
    main(*sys.argv[1:]) if len(sys.argv) == 2 else sys.exit(__doc__)
