#!/usr/bin/env python3
"""Opens the audit.html of a real audit in headless Chromium, and uses it as a reader would.

    page_test.py PROGRAM
"""

import shutil
import sys
import unittest
from pathlib import Path
from urllib.parse import unquote, urlparse

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "reports/html"))

from audits import FILES, Folder
from chromium import By, Keys, open_browser
from paper import Paper
from selenium.webdriver import ActionChains

PROGRAM = Path(sys.argv.pop(1)).resolve()
NAME = "<img src=x onerror=alert(1)>\"'&.yml"


class Page(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = Folder(PROGRAM)
        shutil.copy(FILES / "docker-compose.yml", folder.path / NAME)
        cls.audit = folder.audit(NAME, runs=1)
        # Without the rest of its folder, as after it was sent by mail.
        cls.page = Path(shutil.copy(cls.audit.path / "audit.html", folder.path))
        cls.browser = open_browser()
        cls.addClassCleanup(cls.browser.quit)

    def setUp(self):
        self.browser.get(self.page.as_uri())

    def tearDown(self):
        self.assertEqual([each["message"] for each in self.browser.get_log("browser")], [])

    def all(self, selector: str) -> list:
        return self.browser.find_elements(By.CSS_SELECTOR, selector)

    def value(self, expression: str):
        return self.browser.execute_script(f"return {expression}")

    def test_it_begins_with_the_answer_and_the_table(self):
        self.assertEqual(self.all("h1")[0].text, "AT RISK: " + self.audit.json["answer"])
        self.assertEqual([each.text for each in self.all("#faults td:first-child")],
                         [name for name, row in self.audit.rows.items() if row["runs"]])
        self.assertEqual(len(self.all("#faults td:is(.bad, .unsure) a")), len(self.audit.cells))

    def test_it_has_all_notes_and_edits(self):
        text = self.value("document.querySelector('main').textContent")
        notes = self.audit.json["assumed"] + self.audit.json["ignored"]
        for each in notes + self.audit.json["all_fixes"]["edits"]:
            self.assertIn(each["text"], text)

    def test_the_keyboard_leads_from_a_cell_to_its_fix_and_to_the_picture_of_an_example(self):
        for link in ("#faults td a", ":target .links a[href^='#']:not([href='#shared-edits'])"):
            for _ in range(20):
                ActionChains(self.browser).send_keys(Keys.TAB).perform()
                if self.value(f'document.activeElement.matches("{link}")'):
                    break
            self.browser.switch_to.active_element.send_keys(Keys.ENTER)
        [picture] = self.all("details[open] img")
        self.assertTrue(picture.is_displayed())
        self.assertLess(self.value("document.querySelector('details[open]')"
                                   ".getBoundingClientRect().top / innerHeight"), 1)

    def test_each_timeline_is_in_the_file_and_each_link_has_a_target(self):
        widths = self.value("[...document.images].map((each) => each.naturalWidth)")
        self.assertEqual(len(widths), len(self.audit.cells))
        self.assertGreater(min(widths), 300)
        self.assertEqual(self.value("performance.getEntriesByType('resource').length"), 0)
        for link in self.value("[...document.links].map((each) => each.getAttribute('href'))"):
            if link.startswith("#"):
                self.assertEqual(self.value(f"document.querySelectorAll('{link}').length"), 1, link)
            else:
                self.assertTrue((self.audit.path / unquote(urlparse(link).path)).exists(), link)

    def test_the_printed_page_has_the_edits_and_the_examples(self):
        paper = Paper(self.browser)
        self.assertEqual(paper.text.count("assize replay"),
                         self.value("document.body.textContent.split('assize replay').length - 1"))
        self.assertLessEqual(len(paper.pages), 4 + len(self.audit.cells) * 2 // 3 + 1)
        self.assertEqual(self.all("details[open]"), [])

    def test_the_name_of_a_file_is_text(self):
        self.assertIn(NAME, self.all("#input")[0].text)
        self.assertEqual(self.all("[onerror]"), [])

    def test_the_button_changes_between_light_and_dark(self):
        color = "getComputedStyle(document.body).backgroundColor"
        before = self.value(color)
        self.all("#theme")[0].send_keys(Keys.ENTER)
        self.assertNotEqual(self.value(color), before)

    def test_the_whole_table_fits_on_a_phone(self):
        self.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {
            "width": 390, "height": 800, "deviceScaleFactor": 1, "mobile": False})
        self.addCleanup(self.browser.execute_cdp_cmd, "Emulation.clearDeviceMetricsOverride", {})
        self.value("document.querySelectorAll('details').forEach((each) => { each.open = true; })")
        self.assertLessEqual(self.value("document.documentElement.scrollWidth"), 390)
        table = "document.querySelector('#faults table')"
        self.assertLessEqual(self.value(table + ".getBoundingClientRect().right"), 390)


if __name__ == "__main__":
    unittest.main()
