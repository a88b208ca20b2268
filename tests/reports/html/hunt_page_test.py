#!/usr/bin/env python3
"""Opens hunt.html in a browser. `assize hunt --merge` makes the pages of made-up results.

    hunt_page_test.py PROGRAM
"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from chromium import By, open_browser
from paper import Paper

PROGRAM = Path(sys.argv.pop(1)).resolve()
MARKUP = "</script><i>a & b"
COMMAND = "assize run swarm --seed 0x7"


class HuntPage(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.browser = cls.enterClassContext(open_browser())
        cls.report = cls.assize("hunt", "--seed", "1", "--runs", "1", "-j", "1", "--no-shrink",
                                "--set", "phases.faults=3s")
        cls.result = json.loads((cls.folder / "out/hunt/hunt.json").read_text())

    @classmethod
    def assize(cls, *arguments):
        return subprocess.run([PROGRAM, *arguments], cwd=cls.folder, capture_output=True,
                              text=True).stdout

    def open(self, report):
        """Opens the page that a report names."""
        [path] = [line.split()[1] for line in report.splitlines() if line.startswith("Report:")]
        self.browser.get(f"file://{self.folder / path}")
        self.assertEqual(self.browser.get_log("browser"), [])

    def merge(self, *changes):
        """Opens the page of shards that differ from a real hunt; returns the report."""
        passed = {"kinds": [], "endings": {"held": 1}, "open": {}, "caveats": {},
                  "runs_with_loss": 0}
        for index, each in enumerate(changes):
            part = self.result["parts"][0] | {"shard": index, "shards": len(changes)}
            result = self.result | passed | {"parts": [part]} | each
            (self.folder / f"{index}.json").write_text(json.dumps(result))
        report = self.assize("hunt", "--merge", "-v",
                             *(f"{index}.json" for index in range(len(changes))))
        self.open(report)
        return " ".join(report.split())

    def texts(self, selector):
        return [each.get_attribute("textContent")
                for each in self.browser.find_elements(By.CSS_SELECTOR, selector)]

    def test_a_hunt_names_its_page_which_has_the_probes_that_it_missed(self):
        self.open(self.report)
        self.assertIn(" in 1 run", self.browser.title)
        self.browser.find_element(By.XPATH, "//summary[h2='Coverage']").click()
        listed = json.loads(self.assize("list", "probes", "--json"))["probes"]
        probes = {each["name"] for each in listed}
        self.assertEqual(set(self.texts("details:last-of-type td:first-child")),
                         probes - set(self.result["probes"]))
        self.assertIn(self.texts(".command code")[-1], self.report.splitlines()[-1])

    def test_the_fault_map_marks_untried_cells_and_is_whole_on_a_phone_and_on_paper(self):
        self.assize("init")
        self.open(self.assize("hunt", "scenario.toml", "--systematic", "--runs", "3", "-j1",
                              "--no-shrink", "--out", "map"))
        self.assertEqual({each[:4] for each in self.texts(".matrix .untried summary")}, {"not "})
        self.assertEqual(len(self.texts(".matrix td:not(.untried) summary")), 3)
        self.assertEqual(len(self.texts(".matrix button")), len(self.texts(".matrix summary")))
        paper = Paper(self.browser)
        self.assertLessEqual(len(paper.pages), 3)
        for cell in self.texts(".matrix td:last-child summary"):
            self.assertIn(cell.split()[-1], paper.text)

        self.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {
            "width": 390, "height": 800, "deviceScaleFactor": 1, "mobile": False})
        self.addCleanup(self.browser.execute_cdp_cmd, "Emulation.clearDeviceMetricsOverride", {})
        self.assertGreaterEqual(self.browser.execute_script("""
            document.querySelector(".matrix").parentElement.scrollLeft = 999;
            return document.querySelector(".matrix td").getBoundingClientRect().left"""), 0)

    def test_a_merge_reads_the_results_of_versions_that_counted_features(self):
        self.merge({"runs": 50, "growth": [{"runs": 50, "features": 600}]}, {"runs": 40}, {})
        self.assertEqual(self.texts("h1"), ["PASSED: no failure was found in 91 runs"])

    def test_a_hunt_that_does_not_pass_without_a_failure_says_why(self):
        self.merge({"endings": {"held": 1, "over limit": 1}})
        self.assertEqual(self.texts("main .unsure"),
                         ["INCOMPLETE: no failure was found in 1 run, but the hunt did not pass",
                          "A run exceeded its limits."])

    def test_a_failure_has_its_faults_and_its_command_as_text(self):
        kind = {"property": "order.key", "signature": "order.key-1", "summary": MARKUP,
                "expected": "", "observed": "", "unpromised": "", "runs": 2, "seeds": [],
                "also": [], "trace_hash": "0" * 16, "reproduce": COMMAND + MARKUP, "plan": "",
                "scenario": "", "known": False, "open_plan": "late_commit", "faults": 1,
                "faults_found": 9, "shrink_runs": 5, "first_run": 1, "fault_lines": [MARKUP]}
        self.merge({"runs": 3, "kinds": [kind]})
        self.assertEqual(self.texts("h1"), ["FAILED: 2 of 3 runs reordered records"])
        self.assertRegex(self.texts("main")[0], "(?s)order.key.*late_commit")
        self.assertEqual(self.texts("main > section code")[:2], [COMMAND + MARKUP, MARKUP])
        self.assertEqual(set(self.texts(".command button, i")), {"copy"})

        other = kind | {"property": "order.no-skip", "signature": "order.no-skip-1", "runs": 1}
        self.merge({"runs": 5, "kinds": [kind, other]})
        self.assertEqual(self.texts("h1"), ["FAILED: 3 of 5 runs failed, in 2 different ways"])
        self.assertEqual(self.texts("section > h2")[:2], ["Failure 1: 2 runs reordered records",
                                                          "Failure 2: 1 run skipped records"])

    def test_a_caveat_has_its_reference_and_an_undecided_run_its_command(self):
        caveat = json.loads(self.assize("list", "caveats", "--json"))[0]
        examples = {f"caveat: {caveat['id']}": {"seed": 42, "reproduce": "assize run x"},
                    "undecided: order.key": {"seed": 7, "reproduce": COMMAND}}
        self.merge({"runs": 9, "caveats": {caveat["id"]: 4}, "caveat_seeds": {caveat["id"]: 42},
                    "open": {"undecided: order.key": {"runs": 1, "seed": 7, "why": "no read"}},
                    "examples": examples})
        *_, known, undecided, _ = self.texts("main > section")
        for words in ("4 runs", caveat["summary"][1:], caveat["reference"], "assize run x"):
            self.assertIn(words, known)
        self.assertRegex(undecided, f"(?s)no read.*{COMMAND}")


if __name__ == "__main__":
    unittest.main()
