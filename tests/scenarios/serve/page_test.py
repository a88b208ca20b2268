#!/usr/bin/env python3
"""Steers `assize serve` from its live page, in a browser.

    page_test.py PROGRAM
"""

import json
import unittest

from live_page import ACKS_ONE, Keys, LivePage, open_browser  # First: it may change the Python.

from confluent_kafka import Consumer, Producer
from serving import ServeTest, assize, violated

MARKUP = "</td><img src=x onerror=alert(1)>"


class Page(ServeTest):
    @classmethod
    def setUpClass(cls):
        cls.browser = cls.enterClassContext(open_browser())

    def open(self, *arguments) -> LivePage:
        self.server = self.serve(*arguments)
        self.browser.get_log("browser")
        self.addCleanup(self.browser.get, "about:blank")
        page = LivePage(self.browser, self.server.page)
        page.wait_for("[data-connection=open]")
        return page

    def errors(self) -> list[str]:
        return [each["message"] for each in self.browser.get_log("browser")]

    def active(self) -> list[dict]:
        return [each for each in self.server.api("GET", "/api/faults") if each["state"] == "active"]

    def test_a_leader_that_is_cut_and_crashed_loses_records_also_in_the_saved_scenario(self):
        page = self.open(*ACKS_ONE)
        self.assertEqual(page.texts("#story.bad"), [])
        page.lose_records()
        page.wait_for(".tile.down", "broker-1")
        page.wait_for("#story .steps li", "crashes")
        # The page has only some events, so it cannot know which offsets the replicas have.
        self.assertNotIn("It is the only replica", "".join(page.texts("#story .steps li")))
        page.wait_for("#event-list td", "crashed")
        page.wait_for("#lanes .span.down")
        page.wait_for("#plots h3", "Sends a second")

        self.browser.execute_cdp_cmd("Browser.setDownloadBehavior",
                                     {"behavior": "allow", "downloadPath": str(self.folder)})
        page.click("#save")
        saved = self.folder / "acks_one_loses_session.toml"
        page.until(lambda: saved.exists() and saved.stat().st_size)
        verdict = json.loads(assize("run", saved, "--json", "--out", self.folder / "again").stdout)
        self.assertIn("durability.acked-survives", violated(verdict))
        self.assertGreater(verdict["account"]["lost"], 0)

        page.choose("#reset", "", "Reset to a new, empty cluster")
        page.wait_for("#story.good")
        page.wait_for("#fault-list", "No fault is active")
        page.until(lambda: "crashed" not in page.texts("#event-list")[0])
        self.assertEqual(self.errors(), [])

    def test_the_keyboard_alone_steers_and_updates_keep_the_focus_and_the_menu(self):
        page = self.open(self.scenario())
        page.tab_to("Pause")
        page.press(Keys.ENTER)
        page.wait_for("#pause", "Resume")
        self.assertTrue(self.server.api("GET", "/api/clock")["paused"])
        page.press(Keys.ENTER, Keys.TAB, Keys.DOWN)
        page.until(lambda: self.server.api("GET", "/api/clock")["speed"] == 2)

        page.tab_to("broker-2")
        page.press(Keys.ENTER, Keys.DOWN)
        self.server.api("POST", "/api/faults", {"crash": "broker-3"})
        page.wait_for(".tile.down", "broker-3")
        self.assertEqual(page.focused(), "Pause")
        page.press(Keys.ENTER)
        page.wait_for(".tile.paused", "broker-2")
        self.assertIn("broker-2", page.focused())
        page.press(Keys.ENTER)
        self.assertRegex(page.focused(), "^Heal: .*broker-2")
        page.press(Keys.ENTER)
        page.wait_for(".tile.up", "broker-2")

        page.tab_to("Link between broker-1 and clients")
        page.press(Keys.ENTER, Keys.ESCAPE, Keys.SPACE, Keys.ENTER)
        page.until(lambda: page.focused() == "Link between broker-1 and clients: cut")
        page.tab_to("Heal all")
        page.press(Keys.ENTER)
        page.until(lambda: not self.active())

        page.tab_to("Create a topic")
        page.press(Keys.ENTER, "typed", Keys.TAB, "2", Keys.TAB, "1", Keys.ENTER)
        page.wait_for("#topic-list", "typed-1")
        self.assertEqual(self.errors(), [])

    def test_the_form_has_every_action_and_changes_topics_and_names_a_wrong_field(self):
        page = self.open(self.scenario())
        page.click("#any-action")
        for action in self.server.api("GET", "/api/actions"):
            self.browser.execute_script(
                """const names = document.getElementById("action-name");
                   names.value = arguments[0];
                   names.dispatchEvent(new Event("change"));""", action["name"])
            self.assertEqual(page.texts("#action .meaning"), [action["meaning"]])
        page.click("#action button", "Cancel")

        page.choose("#topic-list .topic button", "orders", "Change a setting")
        page.press("retention.ms", Keys.TAB, "3600000", Keys.ENTER)
        page.wait_for("#topic-list .topic", "retention.ms=3600000")
        page.choose("#topic-list button", "orders-0", "Reassign")
        page.fill("reassign.replicas", "3, 2" + Keys.ENTER)
        page.until(lambda: len(page.texts("#topic-list .replica")) == 2)
        self.assertEqual(self.errors(), [])

        page.choose("#topic-list .topic button", "orders", "Add partitions")
        page.fill("add_partitions.count", "many" + Keys.ENTER)
        page.wait_for("#action-error", "expected")
        page.wait_for("[name='add_partitions.count'][aria-invalid]:focus")
        page.fill("add_partitions.count", "3" + Keys.ENTER)
        page.wait_for("#topic-list", "orders-2")

    def test_a_form_stays_open_with_the_error_and_sends_one_request(self):
        page = self.open(self.scenario())
        page.click("#create-topic")
        page.press("orders", Keys.ENTER)
        page.wait_for("dialog[open] #action-error", "TOPIC_ALREADY_EXISTS")
        page.click("#action button", "Cancel")

        page.choose("#topic-list .topic button", "orders", "Add partitions")
        page.fill("add_partitions.topic", "missing" + Keys.ENTER)
        page.wait_for("dialog[open] #action-error", "the topic missing does not exist")
        page.fill("add_partitions.topic", "orders")
        page.fill("add_partitions.count", "1" + Keys.ENTER)
        page.wait_for("dialog[open] #action-error", "INVALID_PARTITIONS")
        self.assertEqual(len(self.server.api("GET", "/api/faults")), 2)

        self.server.api("POST", "/api/clock", {"paused": True})
        page.fill("add_partitions.count", "3" + Keys.ENTER + Keys.ENTER)
        page.wait_for("dialog[open] #apply", "Waiting for Kafka")
        self.server.api("POST", "/api/clock", {"paused": False})
        page.wait_for("dialog#action:not([open])")
        self.assertEqual([each["error"] for each in self.server.api("GET", "/api/faults")[2:]],
                         [None])

    def test_menus_act_on_what_they_show_and_a_filter_leaves_the_picture(self):
        page = self.open(*ACKS_ONE)
        page.choose("#links button", "broker-1 and broker-2", "Pause")
        page.wait_for(".link[aria-label$='broker-2: stalled']")
        page.choose("#links button", "broker-2 and broker-3", "Slow down")
        page.click("#apply")
        page.wait_for(".link[aria-label$='broker-3: slow']", "≈")
        page.click("#heal-all")

        page.click("#filter")
        page.press("nothing")
        page.wait_for("#topic-list", "No partition matches")
        self.server.api("POST", "/api/faults", {"crash": "controllers"})
        page.until(lambda: len(page.texts(".tile.down")) == 3)
        leader = page.texts(".tile:has(.replica.leader) b")[0]
        page.choose("#picture .replica.leader", "orders-0", "Crash the leader")
        page.wait_for(".tile.down", leader)
        self.assertEqual(self.errors(), [])

    def test_members_have_the_names_of_their_tiles_and_outlast_their_coordinator(self):
        page = self.open("coordinator_crash", *ACKS_ONE[1:])
        page.wait_for("#group-list td", "consumer-2")
        self.server.api("POST", "/api/faults", {"crash": "controllers"})
        page.choose("#group-list button", "", "Crash the coordinator")
        page.wait_for("#group-list .topic", "Unknown, because its coordinator is down")
        page.wait_for("#group-list td", "consumer-2")
        self.browser.refresh()
        page.wait_for("#group-list", "The groups are unknown")

    def test_the_verdict_mentions_failed_sends(self):
        page = self.open(*ACKS_ONE, "--speed", 10, "--set", "producer.0.config.acks=all",
                         "--set", "producer.0.config.retries=0")
        page.until(lambda: min(page.log_ends(), default=0) > 0)
        self.server.api("POST", "/api/faults", {"crash": "followers(orders-0)"})
        self.assertRegex(page.wait_for("#story.unsure h1", "failed"), r"\d of [\d,]+ sends failed")

    def test_names_and_records_of_real_clients_stay_text(self):
        page = self.open(self.scenario(), "--speed", 4)
        cluster = {"bootstrap.servers": f"127.0.0.1:{self.server.ports[0]}", "client.id": MARKUP}
        producer = Producer(cluster | {"transactional.id": MARKUP})
        producer.init_transactions()
        producer.begin_transaction()
        producer.produce("orders", MARKUP, MARKUP, headers={MARKUP: MARKUP})
        producer.flush()
        consumer = Consumer(cluster | {"group.id": MARKUP})
        consumer.subscribe(["orders"])
        page.until(lambda: consumer.poll(0) or consumer.assignment())
        page.wait_for("#transaction-list td", MARKUP)
        page.wait_for("#group-list .bytes", MARKUP)
        page.wait_for("#event-list td", "onerror")
        page.choose("#group-list button", MARKUP, "Answer commits with an error")
        page.click("#action button", "Apply")
        page.wait_for("#fault-list li", "OffsetCommit")
        self.assertEqual(self.active()[0]["fault"]["message"]["group"], MARKUP)
        page.click("#topic-list button", "Show the last records of orders-0")
        page.wait_for("#record-list td")
        self.assertEqual(page.texts("#record-list .bytes"), [MARKUP, MARKUP, f"{MARKUP}={MARKUP}"])
        self.assertEqual(page.texts("img"), [])
        self.assertEqual(self.errors(), [])
        consumer.close()

    def test_2000_partitions_are_paged_and_filtered_in_a_narrow_window(self):
        path = self.folder / "large.toml"
        path.write_text('[cluster]\nbrokers = 50\ncontrollers = 1\n[[topic]]\nname = "orders"\n'
                        "partitions = 2000\nreplication_factor = 1\n")
        page = self.open(path)
        page.resize(360, 800)
        self.addCleanup(self.browser.execute_cdp_cmd, "Emulation.clearDeviceMetricsOverride", {})
        page.wait_for("#topic-list .pager", "1 to 20 of 2,000")
        self.assertEqual(len(page.texts(".brokers .tile")), 50)
        self.assertLess(len(page.texts("main *")), 4000)
        page.until(lambda: self.browser.execute_script(
            "return document.documentElement.scrollWidth <= innerWidth"))
        page.click("#topic-list button", "Next partitions")
        page.wait_for("#topic-list", "orders-39")
        page.click("#filter")
        page.press("orders-1999")
        self.assertEqual(page.texts("#topic-list .more"), ["orders", "orders-1999"])
        page.choose("#topic-list button", "orders-1999", "Pause the leader")
        page.wait_for(".tile.paused")
        self.assertEqual(self.errors(), [])

    def test_it_asks_for_a_token_and_tells_an_ended_session_from_a_lost_connection(self):
        page = self.open(self.scenario())
        self.assertNotIn(self.server.token, self.browser.current_url)
        self.browser.execute_script("sessionStorage.clear()")
        self.browser.refresh()
        page.wait_for("#connection", "needs the token")
        for token, state in ("wrong", "wrong_token"), (self.server.token, "open"):
            page.click("#token")
            page.press(token, Keys.ENTER)
            page.wait_for(f"[data-connection={state}]")
        self.server.api("POST", "/api/faults", {"pause": "broker-3"})
        page.wait_for(".tile.paused")  # A later poll, so the stream of events is open.
        self.server.stop()
        page.wait_for("#connection", "The session has ended")

        page = self.open(self.scenario())
        self.server.kill()
        page.wait_for("#connection", "does not answer")
        page.choose("#picture button", "broker-1", "Crash")
        page.wait_for("#message.bad", "Not done")


if __name__ == "__main__":
    unittest.main()
