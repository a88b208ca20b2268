#!/usr/bin/env python3
"""client_libraries.py accepts only the findings that docs/findings/client-libraries.md describes.

    client_libraries_test.py

The tests replace Assize and the installers, so they need neither a network nor a library.
"""

import contextlib
import io
import json
import re
import subprocess
import sys
import tempfile
import tomllib
import unittest
from pathlib import Path
from unittest import mock

import client_libraries
from library_cache import Library, NotInstalled

SKIPPED = {"property": "app.at-least-once", "signature": "app.at-least-once-1", "seeds": [2],
           "summary": "1 of 120 accepted records never reached orders",
           "observed": "its output shop/27 was sent, and is in no log",
           "fault_lines": ['shut_down = "leader(orders-1)"']}


class Page(unittest.TestCase):
    def test_describes_each_finding_with_its_version_and_with_faults_that_match(self):
        page = (client_libraries.ROOT / "docs/findings/client-libraries.md").read_text("utf-8")
        sections = dict(re.findall(r"^### (\S+)\n(.*?)(?=^##|\Z)", page, re.MULTILINE | re.DOTALL))
        self.assertCountEqual(sections, [each["id"] for each in client_libraries.FINDINGS])
        for finding in client_libraries.FINDINGS:
            with self.subTest(finding["id"]):
                text, faults = re.match(r"(?s)(.*)```toml(.*)```", sections[finding["id"]]).groups()
                for part in (*finding["versions"], f"`{finding['program']}`"):
                    self.assertIn(part, text)
                self.assertTrue(tomllib.loads(faults)["fault"])
                self.assertRegex(" ".join(faults.split()), finding["trigger"])


class Report(unittest.TestCase):
    def hunt(self, library: str, code: int, kinds: list | None, error=None) -> tuple[int, str]:
        """Returns the script's exit code and output. With `kinds` None, there is no hunt.json."""
        def assize(command, **_):
            if kinds is not None:
                Path(command[command.index("--out") + 1], "hunt.json").write_text(json.dumps(
                    {"completed": True, "interrupted": False, "errors": [], "seed": 1,
                     "kinds": kinds, "endings": {"held": 5, "violated": len(kinds), "crashed": 2}}))
            return subprocess.CompletedProcess(command, code)

        with (tempfile.TemporaryDirectory() as out, mock.patch("subprocess.run", assize),
              mock.patch.object(Library, "command", return_value=["shop"], side_effect=error),
              contextlib.redirect_stdout(io.StringIO()) as output):
            code = client_libraries.main([sys.executable, library, "--program=shop", "--out", out])
            return code, output.getvalue()

    def test_a_reviewed_failure_is_listed_with_its_shrunk_plan(self):
        status, report = self.hunt("kafkajs=2.2.4", 1, [SKIPPED])
        self.assertEqual(status, 0)
        self.assertIn("KafkaJS 2.2.4, shop: 8 runs, 5 held, 1 failed, 2 undecided", report)
        self.assertIn("kafkajs-retry-skips-new-leader: seed 2 violated app.at-least-once", report)
        self.assertIn('shut_down = "leader(orders-1)"', report)
        self.assertNotIn("NOT REVIEWED", report)

    def test_the_evidence_tells_two_findings_with_the_same_loss_apart(self):
        reused = {"evidence": "shop reused sequence number 13 of orders-2 for other records"}
        status, report = self.hunt("kafkajs=2.2.4", 1, [SKIPPED | {"responsible": reused}])
        self.assertEqual(status, 0)
        self.assertIn("kafkajs-sequence-reused: ", report)
        self.assertNotIn("kafkajs-retry-skips-new-leader", report)

    def test_another_library_version_symptom_or_fault_is_not_reviewed(self):
        for library, change in (("sarama=2.2.4", {}), ("kafkajs=2.2.3", {}),
                                ("kafkajs=2.2.4", {"property": "app.order"}),
                                ("kafkajs=2.2.4", {"fault_lines": ['crash = "app"']}),
                                ("kafkajs=2.2.4", {"fault_lines": []})):
            with self.subTest(library, **change):
                status, report = self.hunt(library, 1, [SKIPPED | change])
                self.assertEqual(status, 1)
                self.assertIn("NOT REVIEWED: seed 2", report)
                self.assertNotIn("kafkajs-retry-skips-new-leader", report)

    def test_a_hang_is_reviewed_only_if_the_output_shows_its_known_cause(self):
        run = Path(self.enterContext(tempfile.TemporaryDirectory()))
        hang = SKIPPED | {"property": "app.progress", "run": str(run),
                          "summary": "invoicing let its transaction time out, and began no other"}
        for output, expected in (
                (None, []), ('  File "/x/invoicing.py", line 49 in <module>\n', []),
                ('  File "/x/invoicing.py", line 27 in send_offsets\n', ["librdkafka"]),
                ("Got an exception when trying to find a node to send a transactional request to. "
                 "Going to back off and retry: KafkaConnectionError\n", ["kafka-python"])):
            if output:
                (run / "output.txt").write_text(output)
            self.assertEqual([each["library"] for each in client_libraries.FINDINGS
                              if client_libraries.matches(each, hang)], expected)

    def test_a_hunt_without_failures_passes_only_if_it_is_complete(self):
        self.assertEqual(self.hunt("java", 0, [])[0], 0)
        for code, kinds, error in ((2, [], None), (1, [], None), (4, None, None),
                                   (0, [], NotInstalled(""))):
            with self.subTest(code=code, error=error):
                self.assertEqual(self.hunt("java", code, kinds, error)[0], 1)


if __name__ == "__main__":
    unittest.main()
