#!/usr/bin/env python3
"""Opens report.html in headless Chromium, and uses it as a reader would.

    browser_test.py WRITE_SAMPLE_REPORT
"""

import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from chromium import By, Keys, open_browser

WRITE_SAMPLE_REPORT = sys.argv.pop(1)


class Report(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        cls.browser = open_browser()

    @classmethod
    def tearDownClass(cls):
        cls.browser.quit()
        cls.folder.cleanup()

    def open(self, run: str, sends: int = 2, shows_diagram: bool = True) -> None:
        file = Path(self.folder.name) / f"{run}-{sends}.html"
        if not file.exists():
            subprocess.run([WRITE_SAMPLE_REPORT, run, file, str(sends)], check=True)
        self.browser.get("about:blank")
        self.browser.get(file.as_uri() + ("#timeline" if shows_diagram else ""))
        self.wait_until("the events are read", lambda: self.run_js(
            "return document.body.dataset.ready === 'yes'"))

    def tearDown(self):
        self.assertEqual([each["message"] for each in self.browser.get_log("browser")], [])

    def run_js(self, script: str):
        return self.browser.execute_script(script)

    def wait_until(self, what: str, is_so) -> None:
        for _ in range(600):  # A loaded machine may take its time; nothing here is a measurement.
            if is_so():
                return
            time.sleep(0.05)
        self.fail(f"never: {what}")

    def text(self, selector: str) -> str:
        return self.browser.find_element(By.CSS_SELECTOR, selector).text

    def press(self, keys: str) -> None:
        self.browser.find_element(By.TAG_NAME, "body").send_keys(keys)

    def pitch(self) -> float:
        return float(self.run_js("return document.getElementById('view').dataset.pitch"))

    # How many pixels of a canvas are not as most of them.
    def painted(self, selector: str) -> int:
        return self.run_js(f"""
            const canvas = document.querySelector({selector!r});
            const {{width, height}} = canvas;
            // Chromium warns when one canvas is read repeatedly: a copy is read instead.
            const copy = Object.assign(document.createElement('canvas'), {{width, height}});
            const context = copy.getContext('2d', {{willReadFrequently: true}});
            context.drawImage(canvas, 0, 0);
            const {{data}} = context.getImageData(0, 0, width, height);
            let count = 0;
            for (let i = 3; i < data.length; i += 4) count += data[i] > 0;
            return count;""")

    def test_the_witness_is_told_step_by_step(self):
        self.open("losing")
        self.assertEqual(self.text("#badge"), "DATA LOST")
        self.assertEqual(self.text("h1"), "DATA LOST: 1 of 42 acknowledged records (the run fails)")
        self.assertIn("violates the guarantee", self.text("#story .words"))
        steps = [each.text for each in self.browser.find_elements(By.CSS_SELECTOR, ".steps li")]
        self.assertEqual(len(steps), 6)
        self.assertIn("A network partition separates broker-1", steps[0])
        self.assertIn("broker-1 truncates offset 41", steps[5])

    def test_the_answer_is_on_the_first_screen_and_the_message_diagram_is_collapsed(self):
        for run in ("losing", "harmed", "repeating", "torn", "quiet"):
            self.open(run, shows_diagram=False)
            for part in ("#picture", "#story .words"):
                top = self.browser.find_element(By.CSS_SELECTOR, part).rect["y"]
                self.assertLess(top, 250, run)
            self.assertFalse(self.run_js("return document.getElementById('timeline').open"))

    def test_texts_of_the_run_are_shown_and_nothing_else_is_done_with_them(self):
        self.open("quiet")
        self.assertIn("</script><script>document.title = 'broken'", self.text("#story"))
        self.assertIn('# </script> <!-- & "quotes"', self.text("pre.plan"))
        self.assertEqual(self.browser.title, "PASSED · rolling_crash")

    def test_a_step_of_the_story_is_shown_in_the_timeline_with_all_of_its_fields(self):
        self.open("losing", shows_diagram=False)
        self.browser.find_elements(By.CSS_SELECTOR, ".steps .number")[5].click()
        details = self.text("#details")
        for words in ("#38", "truncated orders-0 from @42 to @41", "recovery_point",
                      "producer-1/41"):
            self.assertIn(words, details)
        self.press("k")
        self.assertIn("#34", self.text("#details"))
        self.press("j")
        self.assertIn("#38", self.text("#details"))

    def test_search_selects_by_words_kinds_processes_and_offsets(self):
        self.open("losing", 50)
        for query, count in (("producer-1/7 acknowledged", 1), ("kind:log_truncated", 1),
                             ("by:broker-2 appended", 50), ("orders-0@41 kind:append", 1),
                             ("#3", 1), ("no such thing", 0)):
            self.press("/")
            self.browser.switch_to.active_element.send_keys(query + Keys.ENTER)
            self.wait_until(query, lambda: query.split()[0] in self.text("#selected"))
            self.assertEqual(self.text("[data-key=everything]"), f"Everything {count}", query)

    def test_durations_and_times_are_written_as_on_the_terminal(self):
        self.open("losing", shows_diagram=False)
        self.assertEqual(
            self.run_js("return [999e3, 9.99e6, 999.9e6, 2.49e9, 10.9e9, 3 * 3600e9, 50 * 3600e9]"
                        ".map(lasting)"),
            ["999 us", "9.9 ms", "999 ms", "2.4 s", "10 s", "3 h", "2 days"])
        self.assertEqual(self.run_js("return onClock(timeZero + 6021797000)"), "6.022\xa0s")

    def test_zoom_changes_what_is_in_sight(self):
        self.open("losing", 500)
        self.browser.find_element(By.CSS_SELECTOR, "[data-key=everything]").click()
        before = self.pitch()
        self.press("+")
        self.assertGreater(self.pitch(), before)
        for _ in range(30):
            self.press("-")
        self.assertLess(self.pitch(), 1)
        self.wait_until("all is drawn", lambda: self.painted("#canvas") > 5000)

    def test_timeline_overview_and_plots_are_drawn(self):
        self.open("losing", 50)
        for selector in ("#canvas", "#overview canvas"):
            self.wait_until(f"{selector} is drawn", lambda s=selector: self.painted(s) > 1000)
        self.assertEqual(len(self.browser.find_elements(By.CSS_SELECTOR, ".plot")), 4)
        for number in range(1, 5):
            self.assertGreater(self.painted(f".plot:nth-of-type({number}) canvas"), 100)

    def test_the_account_says_what_became_of_the_records(self):
        self.open("harmed")
        self.assertEqual(self.text(".fates .legend"),
                         "30 acknowledged\n12 acknowledged, then lost\n"
                                               "5 failed\n1 no response")
        self.assertIn("12 acknowledged, and lost from the log", self.text("#records"))
        self.assertIn("7 deleted by retention.ms before a consumer read them",
                      self.text("#records"))
        self.assertIn("NOT_ENOUGH_REPLICAS 5 2", self.text("#failures"))
        self.assertIn("12 of 42 acknowledged records", self.text("#harms"))
        self.assertIn("producer-1 acks 1 all", self.text("#advice"))

    def test_latency_is_told_before_during_and_after_the_faults(self):
        self.open("harmed")
        self.assertIn("before 20 1.2 ms 3.0 ms 4.0 ms", self.text("#latency"))
        self.assertIn("during 22 1.5 ms 250 ms 1.2 s", self.text("#latency"))

    def test_partitions_that_could_not_be_used_are_bars_over_the_time_of_the_run(self):
        self.open("harmed")
        self.assertRegex(self.text("#outages"), r"orders-0\s+505 ms\s+2.0 s\s+1, 1 unclean")
        left, width = self.run_js("""
            const bar = document.querySelector('#outages .time-bar').getBoundingClientRect();
            const part = document.querySelector('#outages .none').getBoundingClientRect();
            return [(part.left - bar.left) / bar.width, part.width / bar.width];""")
        self.assertAlmostEqual(left, 2195 / 3101.204, 2)
        self.assertAlmostEqual(width, 505 / 3101.204, 2)
        self.assertEqual(len(self.browser.find_elements(By.CSS_SELECTOR, "#outages .fault")), 2)

    def test_outages_and_the_waits_of_clients_have_their_lengths_and_causes(self):
        self.open("harmed")
        self.assertIn("orders-0 had no leader 505 ms 2.195 s 1 broker-1 was down (crashed)",
                      self.text("#outage-causes"))
        self.assertIn("consumer-1 got nothing from orders-0 2.0 s 1.000 s consumer-1 was paused",
                      self.text("#waits"))

    def test_groups_have_their_account_with_causes_and_their_lag(self):
        self.open("repeating", shows_diagram=False)
        self.assertIn("812 3 0", self.text("#groups"))
        self.assertIn("before it committed", self.text("#groups"))
        plots = [each.text for each in self.browser.find_elements(By.CSS_SELECTOR, ".plot h3")]
        self.assertIn("Records that a group has not committed or processed yet", plots)
        self.browser.find_element(By.CSS_SELECTOR, "#groups a[href^='#e']").click()
        self.wait_until("it is shown", lambda: "commit" in self.text("#details"))

    def test_transactions_have_lanes_and_pipelines_an_account(self):
        self.open("torn")
        self.assertIn("enrich totals 812 3 0", self.text("#pipelines"))
        self.assertIn("enrich-1 crashed", self.text("#pipelines"))
        self.assertIn("NOT_ENOUGH_REPLICAS failed 1 16 0", self.text("#errors"))
        lanes = self.run_js("return JSON.parse(document.getElementById('run').textContent)"
                            ".lanes.map((each) => each.lane)")
        for lane in ("transaction ledger", "partition orders-0", "partition payments-0"):
            self.assertIn(lane, lanes)

    def test_without_groups_there_is_no_section_about_them(self):
        self.open("losing")
        self.assertFalse(self.browser.find_element(By.ID, "groups").is_displayed())

    def test_a_link_to_an_event_leads_to_it(self):
        self.open("losing")
        url = self.browser.current_url.partition("#")[0]
        self.browser.get("about:blank")
        self.browser.get(url + "#e33")
        self.wait_until("it is shown", lambda: "#33" in self.text("#details"))

    def test_what_is_left_out_is_said(self):
        self.open("losing", 50)
        self.assertRegex(self.text("#left-out"), r"Left out here: \d+ of 375 events: .*append")
        self.browser.find_element(By.CSS_SELECTOR, "[data-key=everything]").click()
        self.assertEqual(self.text("#left-out"), "All 375 events are shown.")

    def test_every_guarantee_has_a_row(self):
        self.open("losing")
        self.assertIn("durability.acked-survives", self.text("#properties"))
        self.assertIn("control.one-leader-per-epoch", self.text("#properties"))
        self.assertIn("42 acknowledged", self.text("#properties"))

    def test_the_report_has_a_dark_and_a_light_theme(self):
        self.open("losing")
        back = "return getComputedStyle(document.body).backgroundColor"
        before = self.run_js(back)
        self.browser.find_element(By.ID, "theme").click()
        self.assertNotEqual(self.run_js(back), before)

    def test_commands_can_be_copied(self):
        self.open("losing", shows_diagram=False)
        self.assertIn("assize run scenarios/rolling_crash.toml --seed 41",
                      self.text("#reproduction"))
        self.assertRegex(self.text("#reproduction"), r"assize replay \S+ --allow-jars=kafka")
        button = self.browser.find_element(By.CSS_SELECTOR, ".command button")
        button.click()
        self.wait_until("it is copied", lambda: button.text == "copied")


if __name__ == "__main__":
    unittest.main()
