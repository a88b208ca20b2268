"""Targets and facts of `assize run --on`, with real JVMs. The first argument is the program."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
PLAN = """
[cluster]
brokers = 2
{topology}
[cluster.config]
"auto.leader.rebalance.enable" = false
{session} = 6000
[[topic]]
name = "orders"
assignment = [[1, 2]]
[[producer]]
topic = "orders"
rate = 5
[phases]
faults = "{length}"
within = "300s"
"""


class RealViewTest(unittest.TestCase):
    def run_on(self, version: str, plan: str) -> tuple[Path, list[str]]:
        """Returns the folder of a run in which all holds, and the targets of its faults."""
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "plan.toml").write_text(plan)
        run = subprocess.run([PROGRAM, "run", folder / "plan.toml", "--on", f"kafka:{version}",
                              "--json", "--out", folder], capture_output=True, text=True,
                             check=False)
        self.assertEqual(run.returncode, 0, run.stderr + run.stdout)
        out = Path(json.loads(run.stdout)["folder"])
        log = json.loads(subprocess.check_output([PROGRAM, "log", out, "--json"]))["events"]
        return out, [each["fact"]["targets"] for each in log if each["kind"] == "fault_began"]

    def test_a_leader_that_is_cut_off_is_no_longer_the_target_once_it_is_replaced(self):
        plan = PLAN.format(topology="controllers = 1", session='"broker.session.timeout.ms"',
                           length="21s")
        _, targets = self.run_on("4.4.0", plan + """
            [[fault]]
            at = "0s"
            cut = { from = "leader(orders-0)", to = "controllers" }
            [[fault]]
            at = "20s"
            pause = "leader(orders-0)"
            for = "100ms"
            """)
        self.assertEqual(targets, ["broker-1 controller-101", "broker-2"])

    def test_a_controller_whose_session_is_closed_learns_that_it_has_expired(self):
        plan = PLAN.format(topology="zookeepers = 1", session='"zookeeper.session.timeout.ms"',
                           length="10s")
        out, targets = self.run_on("3.9.2", plan + """
            [[fault]]
            at = "0s"
            expire_session = "controller"
            [[fault]]
            at = "8s"
            pause = "zookeeper leader"
            for = "100ms"
            """)
        self.assertIn("Session expired", (out / f"nodes/{targets[0]}.log").read_text())
        self.assertEqual(targets[1], "zookeeper-1")


if __name__ == "__main__":
    unittest.main()
