#!/usr/bin/env python3
"""Simulated clients cope with the errors that faults invent, or a caveat explains the harm.

    invented_errors_test.py PROGRAM [--all]

Without --all, it tries every tenth combination of API, error and side.
"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = sys.argv.pop(1)
STEP = 1 if "--all" in sys.argv and not sys.argv.remove("--all") else 10
CLIENTS = Path(__file__).with_name("invented_errors.toml").read_text()
APIS = """Produce Fetch ListOffsets Metadata OffsetForLeaderEpoch FindCoordinator OffsetCommit
          OffsetFetch JoinGroup SyncGroup Heartbeat LeaveGroup ConsumerGroupHeartbeat ApiVersions
          InitProducerId AddPartitionsToTxn AddOffsetsToTxn TxnOffsetCommit EndTxn""".split()
OLD_TRANSACTIONS = ("--set", 'cluster.features."transaction.version"=1')


class InventedErrors(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def run_with(self, keys: str, *options, at: str = "0s") -> subprocess.CompletedProcess:
        path = self.folder / "s.toml"
        path.write_text(f'{CLIENTS}\n[[fault]]\nat = "{at}"\nmessage = {{ {keys} }}\n')
        return subprocess.run([PROGRAM, "run", path, "--seed", "1", "--out", self.folder / "out",
                               *options], capture_output=True, text=True, check=False)

    def verdict(self, keys: str, *options, at: str = "0s") -> dict:
        result = self.run_with(keys, "--json", *options, at=at)
        self.assertEqual(result.returncode, 0, result.stderr + result.stdout[:2000])
        return json.loads(result.stdout)

    def errors_of(self, api: str) -> list[str]:
        said = self.run_with(f'api = "{api}", fate = "error", error = "NONE"').stderr
        return " ".join(said.split()).partition("'NONE', but with ")[2].replace(",", "").split()


if __name__ == "__main__":
    unittest.main()
