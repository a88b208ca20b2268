"""A Java and a distribution of Kafka for tests: `assize serve` stands in for the only node.

As a module it has make(). As a program it is that `java`. The node keeps its records in memory, so
each restart loses them all. It runs only with `--real-time`, because it needs timers and the
environment of the test, which a supervised program does not get.
"""

import os
import socket
import sys
import threading
from pathlib import Path

CLUSTER = """
[cluster]
brokers = 1
roles = "combined"
timeouts = "short"
"""
TOPIC = """
[[topic]]
name = "orders"
replication_factor = 1
"""
# Tests append faults.
PLAN = CLUSTER + TOPIC + """
[[producer]]
topic = "orders"
rate = 20
config = { "enable.idempotence" = false, "request.timeout.ms" = 1000 }
[phases]
warm_up = "1s"
faults = "3s"
within = "120s"
"""


def make(folder: Path, assize: Path) -> tuple[str, dict[str, str]]:
    """Returns the value of `--on`, and the environment for `assize`."""
    for part in "bin", "libs":
        (folder / part).mkdir(parents=True)
    (folder / "libs/kafka_2.13-4.4.0.jar").touch()
    java = folder / "bin/java"
    java.write_text(f'#!/bin/sh\nexec "{sys.executable}" -B "{Path(__file__).resolve()}" '
                    f'"{assize}" "$@"\n')
    java.chmod(0o755)
    return f"kafka:{folder}", os.environ | {"JAVA_HOME": str(folder),
                                            "XDG_CACHE_HOME": str(folder / "cache")}


def copy(source: socket.socket, sink: socket.socket):
    while data := source.recv(65536):
        sink.sendall(data)
    sink.shutdown(socket.SHUT_WR)


def forward(address: tuple[str, int], to: tuple[str, int]):
    """Gives the node a controller's port. Its broker answers the questions that are sent there."""
    with socket.create_server(address) as server:
        while True:
            near = server.accept()[0]
            try:
                far = socket.create_connection(to)
            except ConnectionRefusedError:
                near.close()
                continue
            for ends in (near, far), (far, near):
                threading.Thread(target=copy, args=ends, daemon=True).start()


def run_node(assize: str, properties: Path):
    settings = dict(line.split("=", 1) for line in properties.read_text().splitlines())
    if failure := os.environ.get("STAND_IN_FAILURE"):
        sys.exit(failure)
    addresses = [each.split("//")[1].split(":") for each in settings["listeners"].split(",")]
    broker, controller = ((host, int(port)) for host, port in addresses)
    plan = Path(settings["log.dirs"]) / "plan.toml"
    print(f"process {os.getpid()} starts with", "its disk" if plan.exists() else "an empty disk",
          flush=True)
    # After each start the topic is there with the same id, but without records.
    has_restarted = plan.exists()
    loses_topic = has_restarted and "STAND_IN_LOSES_TOPIC" in os.environ
    plan.write_text(CLUSTER + ("" if loses_topic else TOPIC) + '[phases]\nfaults = "1h"\n')
    (plan.parent / "orders-0").mkdir(exist_ok=True)
    if has_restarted and (error := os.environ.get("STAND_IN_LOGS")):
        print("[2026-01-01 00:00:03,120] ERROR", error, flush=True)
    if os.fork() == 0:
        print(f"process {os.getpid()} forwards", flush=True)
        forward(controller, broker)
    os.execv(assize, [assize, "serve", plan, "--quiet", "--listen", broker[0], "--port",
                      str(broker[1]), "--advertise", properties.stem, "--out", plan.parent])


if __name__ == "__main__":
    if "--version" in sys.argv:
        print("openjdk 17.0.0")
    elif "kafka.tools.StorageTool" in sys.argv:
        Path("disk").mkdir()
    elif not any(each.startswith("-XX:ArchiveClassesAtExit") for each in sys.argv):
        run_node(sys.argv[1], Path(sys.argv[-1]))
