#!/usr/bin/env python3
"""Opens sweep.html in a browser.

    sweep_page_test.py PROGRAM
"""

import subprocess
import sys
import tempfile
import unittest

from chromium import By, open_browser

PROGRAM = sys.argv.pop(1)
TITLES = ["</script><i>a", "<i>b", "c"]


class SweepPage(unittest.TestCase):
    def test_has_plots_with_a_line_for_each_other_value_and_shows_values_as_text(self):
        with tempfile.TemporaryDirectory() as out, open_browser() as browser:
            subprocess.run([PROGRAM, "sweep", "acks_one_loses", "--out", out, "--quiet",
                            "--allow", "lost",
                            "--vary", "title=" + ",".join(TITLES),
                            "--vary", "producer.0.config.acks=1,all"], check=True)
            browser.get(f"file://{out}/sweep-acks_one_loses/sweep.html")

            def texts(selector):
                return [each.text for each in browser.find_elements(By.CSS_SELECTOR, selector)]
            self.assertEqual(browser.get_log("browser"), [])
            self.assertIn("Lost records", texts("h3:has(+ .plot)"))
            first = "h2 + h3 + .plot"
            self.assertEqual(texts(f"{first} .dygraph-axis-label-x"), TITLES)
            self.assertEqual(texts(f"{first} .legend li"),
                             ["producer.0.config.acks=1", "producer.0.config.acks=all"])
            self.assertEqual(texts(".matrix td:last-child"), ["lost 76"] * 3 + ["passed"] * 3)
            self.assertEqual(texts("h1"),
                             ["DATA LOST: 3 of 6 runs of acks_one_loses lost acknowledged records "
                              "(the sweep passes)"])


if __name__ == "__main__":
    unittest.main()
