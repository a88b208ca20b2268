#!/usr/bin/env python3
"""HTTP services, systems without COMMAND, agreements and costs (docs/guides/services.md)."""

import json
import platform
import re
import sys
import unittest
from pathlib import Path

from service_sessions import CONSUMER, FEED, Sessions
from serving import DEBIAN_PYTHON, assize, property_of, violated
from systems_test import CHAIN, FORWARD, MAIL, Systems

API = """
import http.server, os
class Charges(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    def do_POST(self):
        with open(os.environ["ASSIZE_APP_DIR"] + "/charges", "ab") as file:
            file.write(self.rfile.read(int(self.headers["Content-Length"])) + b"\\n")
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()
http.server.ThreadingHTTPServer(("127.0.0.1", 8470), Charges).serve_forever(60)
"""
CHARGES = f"""
[app]
identity = {{ orders = "key" }}
service = [{{ name = "api", command = "exec {DEBIAN_PYTHON} api.py", ready = {{ port = 8470 }} }}]
[[app.delivery]]
from = "orders"
to = {{ command = "cat $ASSIZE_APP_DIR/charges" }}
guarantee = "exactly-once"
within = "5s"
"""
# It keeps its connection, and has %d tries for each order.
CHARGE = """
import http.client
api = http.client.HTTPConnection("127.0.0.1", int(os.environ["API_PORT"]), timeout=2)
def handle(value):
    for _ in range(%d):
        try:
            api.request("POST", "/charges", value)
            with api.getresponse() as response:
                if response.read() == b"" and response.status == 200: return
        except OSError:
            api.close()
"""
STATUS = ('[[fault]]\nwhen = { service = "api", request = "POST" }\nfor = "10s"\n'
          'message = { service = "api", side = "%s", nth = 3, fate = "error", status = 503 }\n')


class HttpServices(Sessions):
    def charge(self, exit_code: int, fault: str, tries: int) -> dict:
        (self.folder / "api.py").write_text(API)
        return self.consume(exit_code, CHARGES + fault, CHARGE % tries)

    def test_a_status_for_a_request_keeps_it_from_the_service(self):
        self.assertEqual(self.charge(0, STATUS % "request", 2)["deliveries"][0]["once"], 20)
        verdict = self.charge(1, STATUS % "request", 1)
        self.assertEqual(verdict["deliveries"][0]["lost"], 1)
        self.assertIn("503 for `POST`, which does not reach service-api", self.text_of(verdict))

    def test_a_status_for_a_response_follows_the_work_of_the_service(self):
        verdict = self.charge(1, STATUS % "response", 2)
        self.assertEqual(verdict["deliveries"][0]["repeated"], 1)
        self.assertIn("although service-api has handled it", self.text_of(verdict))

    def test_a_paused_client_finds_the_response_that_has_arrived(self):
        pause = ('[[fault]]\npause = "app"\nfor = "3s"\n'
                 'when = { service = "api", response = "POST", nth = 3 }\n')
        self.assertEqual(self.charge(0, pause, 2)["deliveries"][0]["once"], 20)

    def test_the_session_ends_once_a_repetition_is_certain(self):
        (self.folder / "api.py").write_text(API)
        patient = CHARGES.replace('"5s"', '"10m"')
        verdict = self.consume(1, patient + STATUS % "response", CHARGE % 2)
        self.assertLess(verdict["stats"]["virtual_ns"], 60 * 10**9)

    def test_wrong_keys_are_rejected_with_their_line(self):
        for old, new, message in [(", status = 503", "", "the key 'status' is missing"),
                                  ("503", "200", "400"),
                                  ('"error"', '"drop"', "'status' is only allowed")]:
            with self.subTest(new):
                self.charge(65, (STATUS % "request").replace(old, new), 1)
                self.assertRegex(self.done.stderr, rf"app.toml:\d+.*{message}")


SERVICES = CHAIN.replace("service = [", f"""service = [
    {{ name = "biller", command = "exec {DEBIAN_PYTHON} biller.py" }},""")


class WithoutCommand(Sessions):
    def setUp(self):
        super().setUp()
        (self.folder / "biller.py").write_text(CONSUMER % FORWARD)
        (self.folder / "mailer.py").write_text(CONSUMER % MAIL)

    def test_the_services_are_the_application_and_the_faults_wait_for_the_setup(self):
        crash = '[[fault]]\ncrash = "mailer"\nat = "500ms"\nfor = "1s"\n'
        verdict = self.session(0, SERVICES + crash + FEED, "--virtual-time", "--set",
                               "app.setup=sleep 20")
        self.assertEqual(verdict["deliveries"][0]["records"], 20)
        self.assertNotIn(" -- ", verdict["reproduce"])
        self.assertGreater(verdict["stats"]["virtual_ns"], 20 * 10**9)
        self.assertIn("service-mailer crashes", self.text_of(verdict))

    def test_a_hunt_crashes_each_service(self):
        (self.folder / "app.toml").write_text(SERVICES + FEED)
        done = assize("hunt", self.folder / "app.toml", "--virtual-time", "--allow-commands",
                      "--runs", 3, "--json", "--out", self.folder / "hunt")
        self.assertEqual(done.returncode, 0, done.stderr)
        for name in "biller", "mailer":
            self.assertIn(f"request from service-{name}", done.stdout)
        self.assertRegex((self.folder / "hunt/hunt.html").read_text(),
                         r"CPU time of the sessions went to .*service-\w+ \(\d+%\)")

    def test_a_command_is_needed_for_its_faults_its_plans_and_a_lone_database(self):
        self.session(65, SERVICES + '[[fault]]\ncrash = "app"\nat = "1s"\n' + FEED)
        self.assertIn("the target 'app' needs -- COMMAND", self.done.stderr)
        self.session(64, '[[app.service]]\nname = "db"\nkind = "postgres"\n')
        plan = self.consume(0, CHAIN, FORWARD)["folder"] + "/plan.toml"
        self.assertEqual(assize("serve", plan, "--allow-commands").returncode, 64)

    def test_a_reader_may_remove_the_duplicates_of_a_program_that_has_crashed(self):
        (self.folder / "mailer.py").write_text(CONSUMER % """
seen = set()
def handle(value):
    if value not in seen: send("mails", value)
    seen.add(value)""")
        crash = ('[[fault]]\ncrash = "biller"\nfor = "1s"\n'
                 'when = { request = "OffsetCommit", by = "biller", nth = 5 }\n')
        verdict = self.session(0, SERVICES + crash + FEED, "--virtual-time")
        self.assertEqual(verdict["stats"]["records_acked"], 20 + 21 + 20)

    def test_different_records_with_one_identity_need_their_outputs_after_a_fault_too(self):
        (self.folder / "biller.py").write_text(
            CONSUMER % 'handle = lambda value: send("invoices", value, "same")')
        (self.folder / "mailer.py").write_text(
            CONSUMER % 'handle = lambda value: value == b"0" and send("mails", value, "same")')
        pause = '[[fault]]\npause = "broker-1"\nat = "0s"\nfor = "10ms"\n'
        verdict = self.session(1, SERVICES + pause + FEED, "--virtual-time", "--set",
                               "producer.0.rate=2")
        self.assertEqual(verdict["deliveries"][0]["lost"], 19)

    def test_a_hunt_shows_the_errors_of_the_scenario(self):
        (self.folder / "app.toml").write_text(SERVICES + "colour = 1\n")
        done = assize("hunt", self.folder / "app.toml", "--virtual-time")
        self.assertIn("unknown key 'colour'", done.stderr)

    def test_a_network_fault_may_concern_only_the_requests_that_a_service_sends(self):
        (self.folder / "mailer.py").write_text(
            CONSUMER % ('port = socket.create_server(("127.0.0.1", 8470))\n' + MAIL))
        cut = '[[fault]]\ncut = { from = ["mailer"], to = ["brokers"] }\nat = "0s"\nfor = "2s"\n'
        self.session(0, SERVICES + cut + FEED, "--virtual-time", "--set",
                     "app.service.1.ready.port=8470")


class Impact(Sessions):
    def test_a_send_that_a_producer_gives_up_is_no_outage_until_the_end(self):
        impatient = ('producer = Producer({**servers, "message.timeout.ms": 2000})\n'
                     'handle = lambda value: send("invoices", value)')
        drop = ('[[topic]]\nname = "invoices"\n[app]\n'
                'identity = { orders = "key", invoices = "key" }\n'
                'delivery = [{ from = "orders", to = "invoices", guarantee = "at-least-once", '
                'within = "200s" }]\n[[fault]]\nfor = "60s"\n'
                'when = { request = "OffsetCommit", by = "app", nth = 18 }\n'
                'message = { api = "Produce", from = "app", fate = "drop" }\n')
        verdict = self.consume(1, drop, impatient)
        self.assertEqual(verdict["deliveries"][0]["lost"], 2)
        self.assertNotRegex(self.text_of(verdict), r"write to \S+ for \d{3}")


AGREEMENT = """
[[app.agreement]]
of = { command = "printf '%s'" }
with = "rows"
columns = ["json:after.id", "json:after.state"]
within = "2s"
"""
CHANGES = [(1, {"after": {"id": 1, "state": "new"}}), (2, {"after": {"id": 2, "state": None}}),
           (3, {"after": {"id": 3, "state": "new"}}), (1, {"after": {"id": 1, "state": "paid"}}),
           (3, {"before": {"id": 3}, "after": None, "op": "d"}), (3, None)]


class Agreements(Systems):
    def test_the_last_record_of_each_key_is_a_row(self):
        for rows in r"1|paid\n2|\n", r"2\tNULL\n1\tpaid\n":
            verdict = self.write(0, AGREEMENT % rows, *CHANGES)
        self.assertIn("The rows in rows agree with `printf", self.text_of(verdict))

    def test_a_stale_a_missing_and_a_deleted_row_are_wrong(self):
        for rows, example in [(r"1|new\n2|\n", 'the key "1" has the value paid instead of new'),
                              (r"1|paid\n2|\n3|new\n", 'the row "3|new" of `printf'),
                              (r"2|\n", 'the row "1|paid" is one that `printf')]:
            with self.subTest(rows):
                verdict = self.write(1, AGREEMENT % rows, *CHANGES)
                self.assertEqual(violated(verdict), {"app.result"})
                self.assertIn(example, verdict["results"][0]["examples"][0])

    def test_two_tables_are_compared_unless_a_command_fails_or_both_are_empty(self):
        tables = '[[app.agreement]]\nof.command = "%s"\nwith.command = "%s"\n'
        self.write(0, tables % ("seq 3", "seq 3 | tac"))
        self.write(1, tables % ("seq 3", "seq 3; echo 3"))
        for commands, reason in [(("seq 3", "seq 3; false"), "failed with exit code 1"),
                                 (("true", ":"), "are empty")]:
            verdict = self.write(2, tables % commands)
            self.assertIn(reason, json.dumps(property_of(verdict, "app.result")))

    def test_a_record_that_gives_no_row_is_no_pass_and_no_accusation(self):
        for value in {"op": "t", "after": None}, {"after": {"id": 2, "state": {"code": 1}}}:
            verdict = self.write(2, AGREEMENT % r"1|paid\n2|\n", *CHANGES, (2, value))
            self.assertIn("check 'columns'", json.dumps(property_of(verdict, "app.result")))

    def test_a_topic_needs_columns(self):
        self.write(65, '[[app.agreement]]\nof.command = "true"\nwith = "rows"\n')
        self.assertRegex(self.done.stderr, "app.toml:1.*'columns' is missing")

    def test_long_commands_that_differ_only_in_their_middle_keep_their_outputs_apart(self):
        delivery = ('[[app.delivery]]\nfrom.command = "seq %d"\nguarantee = "at-least-once"\n'
                    f'to.command = "true;{"true;" * 9} seq %d;{"true;" * 12}"\n')
        verdict = self.write(0, delivery % (2, 2) + delivery % (3, 3))
        self.assertEqual([each["once"] for each in verdict["deliveries"]], [2, 3])
        self.assertNotEqual(*[each["to"] for each in verdict["deliveries"]])


CONNECT = """
[[app.service]]
name = "connect"
kind = "connect"
plugins = "plugins"
connectors = "sink.json"
"""


class ConnectInputs(Sessions):
    """These errors come before the search for Java."""

    def reject(self, connector: str, message: str, *options, scenario=CONNECT):
        (self.folder / "plugins").mkdir(exist_ok=True)
        (self.folder / "sink.json").write_text(connector)
        self.session(65, scenario, *options)
        self.assertRegex(self.done.stderr, message)
        self.assertNotIn("hunter2", self.done.stderr)

    def test_a_wrong_connector_is_rejected_with_its_file(self):
        self.reject('{\n"password": "hunter2\n}', r"sink.json:2: this is not valid JSON")
        self.reject('{"name": "sink", "config": {}}', r'sink.json: .* "connector.class"')
        self.reject('{"connector.class": "A", "topics": ["a"]}', r'sink.json: "topics" must be')

    def test_plugins_and_connectors_need_permissions(self):
        self.reject('{"connector.class": "A"}', r"--allow-jars \S*plugins")
        done = assize("serve", self.folder / "app.toml", "--allow-jars", self.folder / "plugins")
        self.assertRegex(done.stderr, "(?s)connect-distributed sink.json.*--allow-commands")

    def test_only_the_first_worker_has_connectors(self):
        self.reject("", "app.toml:11.*only the first service",
                    scenario=CONNECT + CONNECT.replace('name = "connect"', 'name = "second"'))


# Like .NET, it waits until a loop between two readings of the clock takes a microsecond.
CALIBRATION = """
import ctypes, time
ctypes.CDLL(None).sched_getcpu()
for size in range(40):
    began = time.monotonic_ns()
    if time.monotonic_ns() - began >= 1000: break
assert size < 20, size
"""
SETUP = """
[app]
setup = "psql -qc 'create table bills (id int)'%s"
identity = { orders = "key" }
service = [{ name = "db", kind = "postgres" }]
[[app.delivery]]
from = "orders"
to = { command = "psql -Atc 'select id from bills'" }
guarantee = "at-least-once"
"""
INSERT = """
import psycopg2
db = psycopg2.connect(os.environ["DATABASE_URL"])
db.autocommit = True
def handle(value):
    %s
    db.cursor().execute("insert into bills values (%%s)", [int(value)])
"""


class Costs(Systems):
    def test_a_program_that_keeps_the_clock_from_jumping_is_named(self):
        verdict = self.write(0, "", after="import time\nfor _ in range(3000): time.sleep(0.001)")
        self.assertIn("app-1 keeps the clock from jumping", " ".join(verdict["notes"]))
        self.assertNotIn("jumping", " ".join(self.write(0, "").get("notes", [])))

    def test_a_runtime_can_calibrate_itself_and_count_its_cores(self):
        self.write(0, "", after=CALIBRATION + 'assert "cpu cores" in open("/proc/cpuinfo").read()')

    def test_a_later_session_starts_from_the_databases_after_the_setup(self):
        for has_setup in True, False:
            verdict = self.consume(0, SETUP % "", INSERT % "pass", "--saved-setup",
                                   self.folder / "saved")
            self.assertEqual(Path(verdict["folder"], "logs/setup.log").exists(), has_setup)

    def test_a_setup_with_other_effects_is_not_saved(self):
        for more_setup, step in [("; rm -f $ASSIZE_APP_DIR/state", "pass"),
                                 ("; psql -c 'create unlogged table cache ()'", "pass"),
                                 ("; kcat -b $KAFKA_BOOTSTRAP_SERVERS -L", "pass"),
                                 ("", f"open('{self.folder}/state', 'a')")]:
            with self.subTest(more_setup or step):
                self.consume(0, SETUP % more_setup, INSERT % step, "--saved-setup",
                             self.folder / "saved")
                self.assertFalse((self.folder / "saved").exists())

    def test_a_hunt_reports_a_failure_from_a_session_that_has_run_the_setup(self):
        (self.folder / "app.toml").write_text(SETUP % "" + FEED)
        done = assize("hunt", self.folder / "app.toml", "--virtual-time", "--allow-commands",
                      "--max-fail", 1, "--seed", 1, "-j", 1, "--no-shrink", "--out",
                      self.folder / "hunt", "--", DEBIAN_PYTHON, "-c",
                      CONSUMER % (INSERT % "consumer.commit(record, asynchronous=False)"))
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        folder = re.search(r"assize replay (\S+)", done.stdout)[1]
        self.assertTrue(Path(folder, "logs/setup.log").exists())


if __name__ == "__main__":
    if platform.machine() != "x86_64":
        print("skipped: the supervisor needs x86-64")
        sys.exit(77)
    unittest.main()
