#!/usr/bin/env python3
"""Explores the reports of real runs in a browser, on a screen, on a phone and on paper.

    explore_test.py PROGRAM Chromium|Firefox
"""

import json
import re
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from chromium import Keys, open_browser  # First: it may change the Python.

from firefox import open_firefox
from paper import Paper
from selenium.webdriver import ActionChains

PROGRAM = Path(sys.argv.pop(1)).resolve()
LOSS, PIPELINE = "acks_one_loses", "exactly_once_pipeline"
FOLDER = tempfile.TemporaryDirectory()

# Returns the texts of the next frame of the diagram, each with its place on the canvas.
DRAWN = """
    const done = arguments[0];
    const canvas = document.getElementById("canvas");
    const context = canvas.getContext("2d");
    const texts = [];
    context.fillText = function (text, x, y) {
      const {a, e, f} = this.getTransform();
      const left = e + a * (this.textAlign === "left" ? x : x - this.measureText(text).width);
      texts.push({text, x: left, y: f + y, right: left + a * this.measureText(text).width,
                  isHead: x === 0 && y === 0});
      CanvasRenderingContext2D.prototype.fillText.apply(this, arguments);
    };
    document.getElementById("pan").dispatchEvent(new Event("input"));
    requestAnimationFrame(() => requestAnimationFrame(() => {
      delete context.fillText;
      done(texts);
    }));"""


def assize(*arguments):
    return subprocess.run([PROGRAM, *arguments], cwd=FOLDER.name, capture_output=True,
                          text=True).stdout


def run_of(scenario):
    folder = Path(FOLDER.name, "out", f"{scenario}-1")
    if not folder.exists():
        assize("run", scenario, "--max-rerun-events", "0")
    return folder


class MainCases:
    """Both browsers run these."""

    def open(self, scenario, place="", width=1280):
        self.resize(width)
        self.browser.get("about:blank")
        self.browser.get((run_of(scenario) / "report.html").as_uri() + place)
        self.until(lambda: self.value("document.body.dataset.ready"))

    def until(self, is_so):
        for _ in range(600):
            if is_so():
                return
            time.sleep(0.05)
        self.fail("the page never showed it")

    def value(self, expression):
        return self.browser.execute_script(f"return {expression}")

    def text(self, selector):
        return self.value(f"document.querySelector({selector!r}).innerText").replace("\xa0", " ")

    def find(self, selector, text=""):
        found = self.browser.execute_script("""
            const found = [...document.querySelectorAll(arguments[0])].find((each) =>
              each.textContent.includes(arguments[1]));
            found.scrollIntoView({block: "center"});
            return found;""", selector, text)
        return found

    def press(self, *keys):
        ActionChains(self.browser).send_keys(*keys).perform()

    def search(self, query):
        field = self.find("#search")
        field.clear()
        field.send_keys(query + Keys.ENTER)
        self.until(lambda: query.split()[0] in self.text("#selected"))

    def drawn(self):
        return self.browser.execute_async_script(DRAWN)

    def lanes(self):
        return [each["text"] for each in self.drawn() if each["isHead"]]

    def rows(self):
        return [" ".join(each["text"].split()) for each in self.drawn() if "  " in each["text"]]

    def selected(self):
        return int(re.sub(r"\D", "", self.text("#layers [data-key=everything]")))

    def is_in_window(self, selector):
        return self.value(f"""(({{top, bottom, height}}) => height > 0 && top >= 0 &&
            bottom <= innerHeight)(document.querySelector({selector!r}).getBoundingClientRect())""")

    def test_a_name_in_the_story_leads_to_the_life_of_its_record_and_back_returns(self):
        self.open(LOSS)
        self.find(".steps a", "offset 418").click()
        self.until(lambda: "producer-2/221" in self.text("#selected"))
        self.assertIn("about=producer-2/221", self.browser.current_url)
        self.assertEqual(self.lanes(), ["producer-2", "broker-1"])
        self.assertRegex("\n".join(self.rows()),
                         r"(?s)\Aproducer-2 sends producer-2/221 .*broker-1 appended @418 .*"
                         r"acknowledged .*broker-1 crashed.*truncated orders-0 from @494 to @418\Z")
        self.assertIn("Leaders of orders-0: broker-1 from -2.000 s to 4.000 s, broker-2 from 6.022",
                      self.text("#about-selection"))
        self.assertTrue(self.is_in_window("#view"))
        self.browser.back()
        self.until(lambda: self.text("#selected") == "")
        self.assertGreater(self.selected(), 40_000)
        self.assertEqual(self.value("document.activeElement.textContent"), "offset 418")

    def test_the_details_are_in_view_and_the_focus_follows_the_keyboard(self):
        for width in 1280, 390:
            self.open(LOSS, width=width)
            self.find(".steps li:last-child .at a").send_keys(Keys.ENTER)
            self.until(lambda: "truncated orders-0" in self.text("#details h3"))
            self.assertTrue(self.is_in_window("#details"))
            self.assertEqual(self.value("document.activeElement.id"), "view")
            self.press(Keys.UP)
            self.assertNotIn("truncated orders-0", self.text("#details h3"))
            self.press(Keys.ESCAPE)
            self.assertTrue(self.is_in_window("#legend"))
            self.find("#layers button", "State changes").send_keys(Keys.ENTER)
            self.assertEqual(self.value("document.activeElement.ariaPressed"), "true")

    def test_a_narrow_diagram_has_its_text_and_reaches_all_lanes(self):
        self.open(PIPELINE, "#timeline", width=390)
        self.find("#layers button", "Everything").click()
        width = self.value("document.getElementById('canvas').clientWidth")
        rows = [each for each in self.drawn() if "  " in each["text"]]
        self.assertGreater(len(rows), 4)
        self.assertLessEqual(max(each["right"] for each in rows), width)
        first = self.lanes()
        seen = set(first)
        for _ in range(12):
            self.find("#view").send_keys(Keys.RIGHT)
            seen.update(self.lanes())
        self.assertNotIn("broker-3", first)
        self.assertLessEqual({"accounting-1", "accounting-2", "accounting-3", "controller-101",
                              "controller-102", "controller-103", "broker-3", "reader-1"}, seen)
        self.assertLessEqual(self.value("document.documentElement.scrollWidth - innerWidth"), 0)
        self.assertTrue(self.is_in_window("nav a[href='#plots']"))

    def test_a_period_of_a_plot_is_the_period_of_the_diagram_and_of_the_list(self):
        self.open(PIPELINE)
        self.assertRegex(self.text("#milestones h3"), "4 rebalances.*2 aborted transactions")
        self.assertRegex(self.text("#marks"), "(?s)fault.*election.*rebalance.*aborted")
        ActionChains(self.browser).move_to_element(self.find(".plot .canvas")).click_and_hold() \
            .move_by_offset(-60, 0).move_by_offset(-60, 0).release().perform()
        self.until(lambda: "from=" in self.browser.current_url)
        start, end = map(float, re.search("from=(.*)&to=(.*)", self.browser.current_url).groups())
        self.assertTrue(4.2 < start < 5 < 7 < end < 8, (start, end))
        self.assertNotIn("aborted", self.text("#milestones"))
        self.find("nav a", "Diagram").click()
        times = [float(each["text"][:-2]) for each in self.drawn() if "\xa0s" in each["text"]]
        self.assertTrue(start - 0.001 <= min(times) <= max(times) <= end + 0.001, times)

    def test_a_printed_report_has_a_few_pages_with_whole_plots_and_without_the_plan(self):
        self.open(PIPELINE)
        paper = Paper(self.browser)
        self.assertLessEqual(len(paper.pages), 6)
        self.assertNotIn("[[producer]]", paper.text)
        self.assertRegex(paper.text, "Sends a second .*? 15 s 20 s .*?acknowledged")
        self.assertGreater(paper.pixels_of_fault_bands(), 10_000)
        self.assertIn("Held: atomicity.transaction", paper.text)
        self.assertGreater(self.value("document.querySelector('.plot canvas').clientWidth"), 1000)


class Firefox(MainCases, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.browser = cls.enterClassContext(open_firefox())

    def resize(self, width):
        self.browser.set_window_rect(width=width, height=880)


class Chromium(MainCases, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.browser = cls.enterClassContext(open_browser())

    def tearDown(self):
        self.assertEqual([each["message"] for each in self.browser.get_log("browser")], [])

    def resize(self, width):
        self.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {
            "width": width, "height": 800, "deviceScaleFactor": 1, "mobile": False})

    def test_the_page_selects_as_many_events_as_the_commands(self):
        self.open(PIPELINE, "#timeline")
        run = run_of(PIPELINE)
        for name in ("orders-0@101", "totals-1@200..230", "accounting-2/101", "totals-0", "orders",
                     "group:accounting", "transaction:accounting-1:2/3", "broker-2"):
            self.search(name)
            listed = assize("log", run, "--about", name).splitlines()
            self.assertEqual(self.selected(), len(listed), name)

    def test_the_page_describes_events_in_the_words_of_the_log(self):
        self.open(PIPELINE)
        events = json.loads(assize("log", run_of(PIPELINE), "--json"))["events"]
        lines = self.browser.execute_async_script("""
            const run = JSON.parse(document.getElementById("run").textContent);
            unpackEvents(document.getElementById("events").textContent).then((events) => {
              const describer = new Describer(run, events);
              arguments[0]([...events.kindOf.keys()].map((index) => describer.line(index)));
            });""")
        wrong = [(line, event["line"]) for line, event in zip(lines, events, strict=True)
                 if line != event["line"].replace("->", "→")]
        self.assertEqual(wrong[:3], [])

    def test_an_offset_names_the_other_record_that_it_had(self):
        self.open(LOSS, "#about=orders-0@418")
        self.assertEqual(self.selected(), 7)
        self.find("#about-selection a", "producer-1/229").click()
        self.until(lambda: "producer-1/229" in self.text("#selected"))
        self.assertNotIn("truncated", " ".join(self.rows()))
        self.assertIn("consumer-1", self.lanes())
        self.assertIn("about=orders-0@418&about=orders-0:1@418", self.value(
            "[...document.querySelectorAll('#properties a')].map((each) => each.hash).join()"))

    def test_processes_have_only_their_events_and_lanes(self):
        self.open(LOSS, "#timeline")
        self.search("by:broker-2")
        self.assertEqual(self.lanes(), ["broker-2"])
        self.assertEqual({row.split()[0] for row in self.rows()}, {"broker-2"})
        self.find("#selected button").click()
        for name in "broker-1", "consumer-2":
            self.find("#processes button", name).send_keys(Keys.ENTER)
            self.assertEqual(self.value("document.activeElement.textContent"), name)
        self.assertEqual(self.lanes(), ["consumer-2", "broker-1"])

    def test_names_in_tables_and_details_are_links(self):
        self.open(PIPELINE)
        self.find("#milestones a", "follow it").click()
        self.until(lambda: "transaction:accounting-1/11" in self.text("#selected"))
        self.find("#layers button", "Everything").click()
        self.find("#view").send_keys(Keys.END)
        self.find("#details p a", "totals-").click()
        self.until(lambda: "totals-" in self.text("#selected"))
        self.find("#outage-causes a", "accounting").click()
        self.until(lambda: "group:accounting" in self.text("#selected"))

    def test_a_wrong_address_selects_nothing_and_says_so(self):
        self.open(LOSS, "#about=<b>orders-9&from=x&e99999999")
        self.assertIn("No event of this report fits", self.text("#about-selection"))
        self.assertIn("<b>orders-9", self.text("#selected"))

    def test_a_swipe_on_a_plot_is_left_to_the_page(self):
        self.open(LOSS, width=390)
        self.assertTrue(self.value("""document.querySelector(".plot canvas + canvas").dispatchEvent(
            new Event("touchstart", {bubbles: true, cancelable: true}))"""))

    def test_violations_come_first_and_a_figure_has_one_value(self):
        self.open(LOSS)
        statuses = self.value("[...document.querySelectorAll('#properties .status')]"
                              ".map((each) => each.textContent)")
        self.assertEqual(statuses[:4], ["violated"] * 4)
        p99 = re.search("rose from .* to (.*) during", self.text("#story .words"))[1]
        self.assertEqual(re.search("during\t.*?\t.*?\t(.*?)\t", self.text("#latency"))[1], p99)
        self.open(PIPELINE)
        wait = re.search("write to totals-0 for (.*? s)", self.text("#story .words"))[1]
        self.assertIn(f"write to totals-0\t{wait}", self.text("#waits"))
        self.assertEqual(len(self.text("#errors tbody").strip().splitlines()), 2)


if __name__ == "__main__":
    unittest.main()
