"""The safety of `assize run --on`, with JVMs in real time. The first argument is the program."""

import contextlib
import ipaddress
import os
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
PLAN = """
[cluster]
brokers = 1
{topology}
config = {{ "listeners" = "PLAINTEXT://0.0.0.0:9092", "log.dirs" = "{foreign}" }}
[[topic]]
name = "orders"
replication_factor = 1
[[producer]]
topic = "orders"
rate = 5
[phases]
faults = "10m"
[[fault]]
at = "0s"
pause = "broker-1"
for = "10m"
"""


def processes_in(folder: Path) -> list[Path]:
    """Returns the entries of /proc for the processes that work in the folder or below it."""
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if (process / "cwd").readlink().is_relative_to(folder):
                found.append(process)
    return found


def is_paused(process: Path) -> bool:
    return (process / "stat").read_text().rsplit(") ", 1)[1][0] == "T"


def listening_addresses(process: Path) -> list:
    sockets = set()
    for descriptor in (process / "fd").iterdir():
        with contextlib.suppress(OSError):
            sockets.add(str(descriptor.readlink()))
    found = []
    for table in Path("/proc/net").glob("tcp*"):
        for row in map(str.split, table.read_text().splitlines()[1:]):
            if row[3] == "0A" and f"socket:[{row[9]}]" in sockets:
                found.append(ipaddress.ip_address(bytes.fromhex(row[1].split(":")[0])[::-1]))
    return found


class RealNodes(unittest.TestCase):
    def check(self, version: str, topology: str, nodes: int):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        plan = folder / "plan.toml"
        plan.write_text(PLAN.format(topology=topology, foreign=folder / "foreign"))
        jmx = "-Dcom.sun.management.jmxremote"
        run = self.enterContext(subprocess.Popen(
            [PROGRAM, "run", plan, "--on", f"kafka:{version}", "--real-time", "--quiet",
             "--out", folder / "out"],
            env=os.environ | {"JAVA_TOOL_OPTIONS": f"{jmx}.port=0 {jmx}.authenticate=false"}))
        self.addCleanup(run.kill)
        while not any(map(is_paused, jvms := processes_in(folder))):
            self.assertIsNone(run.poll())
            time.sleep(0.1)

        self.assertEqual(len(jvms), nodes)
        for jvm in jvms:
            self.assertEqual({each.is_loopback for each in listening_addresses(jvm)}, {True})
        self.assertFalse((folder / "foreign").exists())
        run.kill()
        while any(jvm.exists() for jvm in jvms):  # A JVM that stays ends the test by its timeout.
            time.sleep(0.05)
        self.assertEqual(processes_in(folder), [])

    def test_kraft_listens_only_on_loopback_and_a_paused_jvm_ends_with_assize(self):
        self.check("4.4.0", 'roles = "combined"', nodes=1)

    def test_the_same_holds_with_zookeeper(self):
        self.check("3.9.2", 'zookeepers = 1', nodes=2)


if __name__ == "__main__":
    unittest.main()
