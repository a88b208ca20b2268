#!/usr/bin/env python3
"""The identities of records and the report of COMMAND decide whether it delivers each once.

    delivery_test.py PROGRAM
"""

import json
import re
import unittest

from serving import DEBIAN_PYTHON, PROGRAMS, ServeTest, assize, property_of

INVOICES = '[[topic]]\nname = "invoices"\n'
TWO_ORDERS = ["send orders 1 a", "send orders 2 b"]
FEED = '[[producer]]\ntopic = "orders"\nkey = "{n}"\nevery = "1ms"\nrecords = 2\n'
BOTH_INVOICES = ["send invoices 0 a", "send invoices 1 b"]


def pipeline(orders: str, invoices: str) -> str:
    return (f'{INVOICES}[app]\nidentity = {{ orders = "{orders}", invoices = "{invoices}" }}\n'
            '[[app.delivery]]\nfrom = "orders"\nto = "invoices"\nguarantee = "exactly-once"\n')


def status_of(verdict: dict, *names: str) -> list[str]:
    return [property_of(verdict, name)["status"] for name in names]


class Delivery(ServeTest):
    def judge(self, tables: str, exit_code: int, *steps: str) -> dict:
        """Runs a session and its replay. Keeps the page, also without its line breaks."""
        ended = assize("serve", self.scenario(tables), "--port", 0, "--out", self.folder, "--speed",
                       5, "--", DEBIAN_PYTHON, PROGRAMS / "reports_its_work.py", *steps)
        self.assertEqual(ended.returncode, exit_code, ended.stdout + ended.stderr)
        self.page, self.words = ended.stdout, " ".join(ended.stdout.split())
        verdict = json.loads((self.folder / "latest/verdict.json").read_text())
        replayed = assize("replay", self.folder / "latest", "--json")
        self.assertEqual(replayed.returncode, exit_code, replayed.stderr)
        for key in "trace_hash", "properties", "deliveries":
            self.assertEqual(json.loads(replayed.stdout)[key], verdict[key])
        return verdict

    def test_a_json_field_equals_a_header_with_the_same_text(self):
        ids = ['41', '"a\\u0062"', "123456789012345678901", "123456789012345678902", "true"]
        texts = ["41", "ab", *ids[2:]]
        orders = [f'send orders - {{"id":0,"order":{{"id":{each}\t}}}}' for each in ids]
        verdict = self.judge(pipeline("json:order.id", "header:order"), 0, *orders,
                             *(f"send invoices - same {each}" for each in texts))
        self.assertEqual(verdict["deliveries"][0]["once"], 5)
        self.assertEqual(status_of(verdict, "app.at-least-once", "app.at-most-once",
                                   "delivery.exactly-once"), ["held"] * 3)
        self.assertEqual(verdict["missing_checks"], [])

    def test_a_record_without_identity_is_named_and_leaves_the_check_undecided(self):
        verdict = self.judge(pipeline("key", "json:id"), 2, "send orders 1 a",
                             'send invoices - {"id":1}', "send invoices - {", 'send invoices - 7',
                             'send invoices - {"id":null}', 'send invoices - {"id":[1]}')
        self.assertEqual(verdict["deliveries"][0]["without_identity"], 4)
        self.assertIn("invoices-0@1, which has no JSON field id", self.words)

    def test_an_aborted_output_is_lost_and_a_huge_binary_identity_is_printed_safely(self):
        verdict = self.judge(pipeline("key", "key"), 1, *TWO_ORDERS, "send orders big c",
                             "consume 3", "abort invoices 1", "send invoices 2 b",
                             *["send invoices big c"] * 3)
        self.assertIn("DATA LOST: 1 of 3 records of orders never reached invoices", self.words)
        self.assertIn("1 record was duplicated and 1 record was lost. There are 2 extra copies",
                      self.words)
        self.assertIn("The transaction was aborted", self.words)
        self.assertRegex(property_of(verdict, "app.at-most-once")["summary"],
                         r'^record "(\\xff\\x1b){3}\.\.\.#\w{16}" at orders-0@2 is in invoices 3 ')
        self.assertIn("aborted", (self.folder / "latest/timeline.txt").read_text())

    def test_an_exit_before_the_end_of_the_feed_leaves_each_guarantee_undecided(self):
        steps = "consume 2", *BOTH_INVOICES
        self.judge(FEED + pipeline("key", "key"), 0, *steps)
        for guarantee, more in (("exactly-once", FEED + 'starts = "30m"\n'),
                                ("at-most-once", '[[producer]]\ntopic = "orders"\nevery = "1s"\n'
                                                 'starts = "30m"\n')):
            self.judge(FEED + more + pipeline("key", "key").replace("exactly-once", guarantee), 2,
                       *steps)
            self.assertIn("the application ended after 2 of the feed's records", self.words)

    def test_without_a_group_a_missing_output_is_awaited_for_the_whole_timeout(self):
        tables = FEED + pipeline("key", "key").replace("exactly-once", "at-least-once")
        first = "fetch 2", BOTH_INVOICES[0], BOTH_INVOICES[0]
        self.judge(tables, 0, *first, "sleep 8", BOTH_INVOICES[1])
        self.assertIn("although the first send had succeeded", self.words)
        self.judge(tables.replace("[app]", '[app]\ntimeout = "5s"'), 1, *first, "sleep 1000")
        self.assertIn("SKIPPED: 1 of 2", self.words)
        self.assertIn("Assize stopped the idle application: raise app.timeout", self.words)

    def test_an_output_of_an_aborted_input_breaks_at_most_once(self):
        verdict = self.judge(pipeline("key", "key"), 1, "send orders 0 a", "abort orders 1",
                             *BOTH_INVOICES)
        self.assertEqual(status_of(verdict, "app.at-least-once", "app.at-most-once"),
                         ["held", "violated"])
        self.assertIn("1 of 2 records of orders were aborted, and reached invoices", self.words)
        self.assertIn("set isolation.level=read_committed", self.words)

    def test_outputs_must_keep_the_order_that_the_delivery_states(self):
        orders = "send orders k a", "send orders other b", "send orders k c"
        for order, outputs, code, status in [
                ("partition", "abc", 0, "held"), ("partition", "bac", 1, "violated"),
                ("key", "bac", 0, "held"), ("key", "cab", 1, "violated"),
                ("", "cab", 0, "vacuous")]:
            tables = pipeline("value", "value") + (f'order = "{order}"\n' if order else "")
            verdict = self.judge(tables, code, *orders, *(f"send invoices - {x}" for x in outputs))
            self.assertEqual(status_of(verdict, "app.order"), [status], (order, outputs))
            self.assertEqual("REORDERED: 1 of 3 records" in self.words, code == 1)
        self.judge(pipeline("value", "value") + 'order = "key"\n', 2, *TWO_ORDERS, *BOTH_INVOICES)
        self.assertIn("no two delivered records have the same key", self.words)

    def test_accepted_and_processed_records_have_an_order_too(self):
        promise = '[[app.delivery]]\nguarantee = "at-least-once"\norder = "partition"\n'
        tables = '[app]\nidentity = { orders = "key" }\n' + promise
        steps = *TWO_ORDERS, "report accepted 2|accepted 1|"
        for sending, code in ("", 0), ("sending 1|sending 2|", 0), ("sending 2|sending 1|", 1):
            verdict = self.judge(tables + 'to = "orders"', code, f"report {sending}", *steps)
        self.assertIn('"1" overtook record "2"', property_of(verdict, "app.order")["summary"])
        for offsets, code in ("0101", 0), ("101", 1):
            self.judge(promise + 'from = "orders"\ngroup = "billing"', code, *TWO_ORDERS,
                       "consume 2", *(f"report processed billing orders 0 {x}|" for x in offsets))

    def test_an_output_in_any_of_several_topics_counts(self):
        tables = '[[topic]]\nname = "dead"\n' + pipeline("key", 'key", dead = "key').replace(
            'to = "invoices"', 'to = ["invoices", "dead"]')
        steps = *TWO_ORDERS, "send invoices 1 a"
        self.judge(tables, 0, *steps, "send dead 2 b")
        self.judge(tables, 1, *steps)
        self.assertIn("1 of 2 records of orders never reached invoices or dead", self.words)
        self.judge(tables, 1, *steps, "send dead 2 b", "send dead 1 a")
        self.assertIn("DUPLICATED: 1 of 2", self.words)

    def test_records_below_the_start_offset_count_as_delivered(self):
        tables = FEED + pipeline("key", "key") + "[app.offsets]\nbilling = { orders-0 = 1 }\n"
        verdict = self.judge(tables, 0, "resume 1", BOTH_INVOICES[1])
        self.assertEqual(verdict["deliveries"][0]["once"], 2)
        self.assertEqual(verdict["clients"]["warnings"], [])
        self.judge(tables, 1, "consume 2", *BOTH_INVOICES)
        self.assertIn("went back behind the offset in app.offsets", self.words)
        ended = assize("serve", self.scenario(tables.replace("0 = 1", "0 = 3")), "--port", 0,
                       "--out", self.folder, "--", "true")
        self.assertEqual(ended.returncode, 65, ended.stderr)
        self.assertIn("app.offsets", ended.stderr)

    def test_processed_lines_need_no_scenario(self):
        self.judge("", 1, *TWO_ORDERS, "consume 2", "report processed billing orders 0 1|")
        self.assertIn("SKIPPED: 1 of 2 records of orders were never processed by group billing",
                      self.words)

    def test_accepted_lines_are_compared_with_the_keys_or_values_of_the_only_topic(self):
        for first, second in "12", "ab":
            self.judge("", 1, f"report accepted {first}|accepted x y\r||", *TWO_ORDERS,
                       f"report accepted {second}|")
            self.assertIn("DATA LOST: 1 of 3 accepted records never reached orders", self.words)
        verdict = self.judge("", 2, *TWO_ORDERS, "report accepted elsewhere|")
        self.assertEqual(status_of(verdict, "app.at-least-once"), ["undecided"])
        self.assertIn('delivery = [{ to = "orders"', self.words)

    def test_a_damaged_line_is_named_by_its_number(self):
        verdict = self.judge("", 65, "send orders 1 a", "consume 1",
                             "report processed billing orders 0 0||processed billing orders 0 x|",
                             "report done\x1b|accepted 1")
        self.assertEqual([each for each in verdict["notes"] if "ASSIZE_REPORT" in each], [
            'ASSIZE_REPORT, line 3: expected `processed GROUP TOPIC PARTITION OFFSET`, found '
            '"processed billing orders 0 x"',
            'ASSIZE_REPORT, line 4: expected `sending ID`, `accepted ID` or `processed GROUP TOPIC '
            'PARTITION OFFSET`, found "done\\x1b"',
            'ASSIZE_REPORT, line 5: expected a line feed at its end, found "accepted 1"'])
        self.assertEqual((verdict["result"], *status_of(verdict, "app.at-least-once")),
                         ("undecided", "undecided"))

    def test_a_report_that_is_overwritten_is_damaged(self):
        self.judge("", 65, "send orders 1 a", "report accepted 1|", "truncate")
        self.assertIn("the file has become shorter", self.words)

    def test_the_lines_that_the_page_proposes_make_the_check_decidable(self):
        steps = "send orders 1 a", "consume 1", "send invoices 1 a"
        verdict = self.judge(INVOICES, 0, *steps)
        names = "delivery.exactly-once", "delivery.at-least-once", "app.at-most-once"
        self.assertEqual(status_of(verdict, *names), ["undecided"] * 3)
        self.assertFalse((self.folder / "latest/app_report.txt").exists())
        proposed = re.search(r" +\[app\]\n.*\n.*\n", self.page)[0]
        verdict = self.judge(INVOICES + proposed, 0, *steps)
        self.assertEqual(status_of(verdict, *names), ["held"] * 3)


if __name__ == "__main__":
    unittest.main()
