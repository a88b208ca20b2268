#!/usr/bin/env python3
"""Builds the site of the manual, and searches it in a browser."""

import subprocess
import tempfile
import unittest
from pathlib import Path

from chromium import By, Keys, open_browser

ROOT = Path(__file__).resolve().parents[3]


class Search(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.site = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        subprocess.run(["/usr/bin/python3", "-B", ROOT / "docs/tools/build_site.py", cls.site],
                       check=True, stdout=subprocess.DEVNULL)
        cls.browser = cls.enterClassContext(open_browser())

    def found(self, query):
        self.browser.get((self.site / "findings/index.html").as_uri())
        self.browser.find_element(By.CSS_SELECTOR, "#search input").send_keys(query)
        return [link.get_attribute("href").removeprefix(self.site.as_uri() + "/")
                for link in self.browser.find_elements(By.CSS_SELECTOR, "#results a")]

    def test_an_option_leads_to_its_command(self):
        self.assertIn("reference/commands.html#assize-hunt", self.found("--systematic")[:3])
        self.assertIn("reference/commands.html#assize-run", self.found("--strict"))

    def test_guides_and_the_reference_come_before_the_findings(self):
        for query in "insync", "min.insync.replicas":
            folders = [address.split("/")[0] for address in self.found(query)[:8]]
            self.assertEqual(len(folders), 8)
            self.assertFalse({"findings", "internals"} & set(folders), query)

    def test_enter_opens_the_first_section(self):
        [first, *_] = self.found("both_ways")
        self.browser.switch_to.active_element.send_keys(Keys.ENTER)
        self.assertTrue(self.browser.current_url.endswith(first))
        self.assertTrue(self.browser.find_element(By.CSS_SELECTOR, ":target").is_displayed())

    def test_a_word_that_no_page_has_is_said_to_be_missing(self):
        self.assertEqual(self.found("<b>zzzz"), [])
        self.assertIn("No section", self.browser.find_element(By.ID, "results").text)


if __name__ == "__main__":
    unittest.main()
