#!/usr/bin/env python3
"""Applications with services, commands and results (docs/guides/services.md)."""

import json
import os
import platform
import re
import shlex
import socket
import subprocess
import sys
import time
import unittest
from pathlib import Path
from unittest import mock

from service_sessions import CONSUMER, FEED, Sessions
from serving import DEBIAN_PYTHON, PROGRAM, ROOT, assize, property_of, violated

BILLING = ROOT / "docs/examples/services/billing"
PIPELINE = """
[app]
identity = { orders = "key", invoices = "key" }
[[app.delivery]]
from = "orders"
to = "invoices"
guarantee = "at-least-once"
"""
CRASH = '[[fault]]\ncrash = "app"\nwhen = { request = "OffsetCommit", nth = 7 }\nfor = "1s"\n'


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as free:
        return free.getsockname()[1]


class Postgres(Sessions):
    def bill(self, exit_code: int, program: str, fault: str | None = None, *options) -> dict:
        scenario = (BILLING / "scenario.toml").read_text()
        if fault is not None:
            scenario = scenario[:scenario.index("[[fault]]")] + f"[[fault]]\n{fault}\n"
        return self.session(exit_code, scenario, *(options or ["--virtual-time"]), "--",
                            DEBIAN_PYTHON, BILLING / program)

    def test_a_crash_after_a_commit_repeats_exactly_and_the_story_names_the_command(self):
        verdict = self.bill(1, "buggy.py")
        self.assertEqual(violated(verdict), {"app.at-most-once"})
        run = Path(verdict["folder"])
        table = (run / "logs/listing.txt").read_text()
        self.assertEqual(len(table.split()), 50 + verdict["deliveries"][0]["extra_copies"])
        self.assertIn("app-1 crashed at `COMMIT`", self.text_of(verdict))
        self.assertIn("service-db", (run / "timeline.svg").read_text())
        _, command, *arguments = shlex.split(verdict["reproduce"])
        again = assize(command, "--json", "--out", self.folder / "again", *arguments)
        second = json.loads(again.stdout)
        self.assertEqual(second["trace_hash"], verdict["trace_hash"])
        self.assertEqual(Path(second["folder"], "logs/listing.txt").read_text(), table)

    def test_the_correct_consumer_passes_although_the_environment_names_another_server(self):
        with mock.patch.dict(os.environ, PGHOST="db.example.com", PGHOSTADDR="192.0.2.1"):
            self.assertEqual(self.bill(0, "correct.py")["deliveries"][0]["once"], 50)

    def test_each_way_to_lose_the_response_to_a_commit_makes_the_buggy_consumer_repeat_it(self):
        at_commit = 'when = { service = "db", response = "commit", nth = 5 }\n'
        for fault in ('at = "0s"\nmessage = { service = "db", command = "COMMIT", '
                      'side = "response", nth = 1, fate = "drop" }',
                      at_commit + 'reset = { from = ["app"], to = ["db"] }',
                      at_commit + 'crash = "db"\nfor = "6m"'):
            verdict = self.bill(1, "buggy.py", fault, "--virtual-time", "--set=phases.faults=1h")
            self.assertEqual(verdict["deliveries"][0]["repeated"], 1, fault)
        self.assertIn("got no response to `COMMIT`", self.text_of(verdict))

    def test_a_pause_a_partition_and_a_restart_only_delay_the_consumer(self):
        for fault in 'pause = "db"', 'cut = { from = ["app"], to = ["db"] }', 'shut_down = "db"':
            verdict = self.bill(0, "correct.py", f'when = {{ service = "db", nth = 20 }}\n{fault}\n'
                                                 'for = "15s"')
            times = [each["t"] for each in self.events(verdict, "service_message")]
            self.assertGreater(max(b - a for a, b in zip(times, times[1:])), 14 * 10**9, fault)

    def test_a_crash_of_the_database_in_real_time_leaves_nothing_behind(self):
        temporary = self.folder / "tmp"
        temporary.mkdir()
        self.folder.chmod(0o755)
        with mock.patch.dict(os.environ, TMPDIR=str(temporary)):
            verdict = self.bill(1, "buggy.py", 'crash = "db"\nfor = "1s"\n'
                                'when = { service = "db", response = "COMMIT", nth = 5 }',
                                "--set", "producer.0.rate=100")
        self.assertEqual(verdict["deliveries"][0]["repeated"], 1)
        self.assertEqual(list(temporary.iterdir()), [])
        self.assertEqual(subprocess.run(["pgrep", "-f", temporary], check=False).returncode, 1)

    def test_a_statement_times_out_on_the_virtual_clock(self):
        self.session(4, '[[app.service]]\nname = "db"\nkind = "postgres"\n', "--virtual-time", "--",
                     "psql", "-At", "-c", "create table t as select clock_timestamp() as began",
                     "-c", "set statement_timeout = '40s'", "-c", "select pg_sleep(3600)", "-c",
                     "select 'after ' || round(extract(epoch from clock_timestamp() - began), 1) "
                     "from t")
        self.assertIn("canceling statement due to statement timeout", self.done.stderr)
        self.assertIn("after 40.0", self.done.stderr)

    def test_a_missing_installation_gets_the_command_that_installs_it(self):
        with mock.patch.dict(os.environ, ASSIZE_POSTGRES_BIN="/no/such/folder"):
            self.bill(69, "correct.py")
        self.assertIn("apt-get install postgresql", self.done.stderr)

    def test_a_hunt_finds_the_bug_and_shrinks_it_to_one_fault(self):
        # With an empty cache, a session of the hunt has to run initdb.
        with mock.patch.dict(os.environ, XDG_CACHE_HOME=str(self.folder / "cache")):
            done = assize("hunt", BILLING / "scenario.toml", "--set", "fault=[]", "--virtual-time",
                          "--allow-commands", "--seed", 1, "--runs", 20, "--max-fail", 1, "-j", 1,
                          "--out", self.folder / "hunt", "--", DEBIAN_PYTHON, BILLING / "buggy.py")
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        (kind,) = json.loads((self.folder / "hunt/hunt.json").read_text())["kinds"]
        self.assertEqual(kind["faults"], 1)
        self.assertIn("--allow-commands", kind["reproduce"])


class OtherServices(Sessions):
    PUSH = """
def handle(value):
    while True:
        try:
            with socket.create_connection(("127.0.0.1", PORT)) as redis:
                redis.sendall(b"RPUSH bills " + value + b"\\r\\n")
                if redis.recv(99).startswith(b":"):
                    return
        except OSError:
            time.sleep(0.1)
"""

    def redis(self, port: int, fault: str) -> str:
        return f"""
[app]
identity = {{ orders = "key" }}
[[app.service]]
name = "cache"
command = 'exec redis-server --port {port} --appendonly yes --dir "$ASSIZE_SERVICE_DIR"'
ready = {{ port = {port} }}
[[app.delivery]]
from = "orders"
to = {{ command = "redis-cli -p $CACHE_PORT lrange bills 0 -1" }}
guarantee = "exactly-once"
[[fault]]
{fault}
"""

    def test_redis_keeps_its_folder_when_it_crashes(self):
        crash = ('crash = "cache"\nfor = "2s"\n'
                 'when = { service = "cache", response = "RPUSH", nth = 9 }')
        verdict = self.consume(1, self.redis(6379, crash), self.PUSH.replace("PORT", "6379"))
        self.assertEqual([verdict["deliveries"][0][each] for each in ("once", "repeated")], [19, 1])

    def test_an_application_may_wait_for_its_service_before_its_first_request(self):
        crash = 'crash = "cache"\nfor = "2m"\nwhen = { service = "cache", request = "RPUSH" }'
        scenario = self.redis(6379, crash).replace("exactly-once", "at-least-once") + FEED
        push = self.PUSH.replace("PORT", "6379")
        self.session(0, scenario, "--virtual-time", "--", DEBIAN_PYTHON, "-c",
                     f"import socket, time{push}handle(b'5')" + CONSUMER % "")

    def test_a_fault_that_matches_no_command_is_shown_the_commands(self):
        crash = 'crash = "cache"\nfor = "2s"\nwhen = { service = "cache", response = "LPUSH" }'
        verdict = self.consume(65, self.redis(6379, crash), self.PUSH.replace("PORT", "6379"))
        self.assertIn("service-cache received commands such as RPUSH", verdict["notes"])

    def test_in_real_time_network_faults_reach_only_the_port_in_the_variable(self):
        port = free_port()
        lost = 'at = "0s"\nreset = { from = ["app"], to = ["cache"] }'
        bypass = CONSUMER % self.PUSH.replace("PORT", str(port))
        self.session(2, self.redis(port, lost) + FEED, "--", DEBIAN_PYTHON, "-c", bypass)
        self.assertIn("CACHE_PORT", self.done.stdout)
        lost = lost.replace('at = "0s"', 'when = { service = "cache", response = "any" }')
        self.session(1, self.redis(port, lost) + FEED, "--", DEBIAN_PYTHON, "-c",
                     CONSUMER % self.PUSH.replace("PORT", 'int(os.environ["CACHE_PORT"])'))

    def test_a_server_that_assize_has_not_started_is_not_used(self):
        with socket.create_server(("127.0.0.1", 0)) as other:
            scenario = self.redis(other.getsockname()[1], 'at = "1s"\ncrash = "cache"')
            self.session(69, scenario + FEED, "--", "true")
        self.assertIn("another program listens on port", self.done.stderr)

    def test_a_second_kafka_application_can_crash_at_its_own_request(self):
        (self.folder / "mailer.py").write_text(CONSUMER % 'handle = lambda v: send("mails", v)')
        verdict = self.consume(1, f"""
[[topic]]
name = "invoices"
[app]
identity = {{ orders = "key", mails = "key" }}
service = [{{ name = "mailer", command = "FROM=invoices exec {DEBIAN_PYTHON} mailer.py" }}]
delivery = [{{ from = "orders", to = "mails", guarantee = "exactly-once" }}]
[[fault]]
crash = "mailer"
when = {{ request = "OffsetCommit", by = "mailer", nth = 7 }}
for = "1s"
""", 'handle = lambda value: send("invoices", value)')
        self.assertEqual([verdict["deliveries"][0][each] for each in ("once", "repeated")], [19, 1])

    def test_a_service_or_a_setup_that_fails_is_reported_with_the_end_of_its_log(self):
        service = '[[app.service]]\nname = "db"\nready = { port = 7000 }\ncommand = '
        for code, app, words in (
                (69, service + '"echo no $((40 + 2)); exit 3"', "failed with exit code 3"),
                (69, service + '"echo no $((40 + 2))"', "must stay in the foreground"),
                (69, service + '"echo no $((40 + 2)); sleep 999"', "was not ready after"),
                (4, '[app]\nsetup = "echo no $((40 + 2)); false"', "the setup failed")):
            self.consume(code, app + "\n", "print('it has started')")
            self.assertIn("no 42", self.done.stderr)
            self.assertIn(words, self.done.stderr)
            self.assertNotIn("it has started", self.done.stderr)

    def test_no_service_outlives_a_killed_session(self):
        marker = f"{os.getpid()}.5"
        (self.folder / "app.toml").write_text(
            f'[[app.service]]\nname = "db"\ncommand = "sleep {marker}"')
        def await_sleeps(expected: bool):
            for _ in range(600):
                found = subprocess.run(["pgrep", "-xf", f"sleep {marker}"], capture_output=True)
                if (found.returncode == 0) == expected:
                    return
                time.sleep(0.05)
            self.fail(f"the service runs: {not expected}")
        with subprocess.Popen([PROGRAM, "serve", self.folder / "app.toml", "--allow-commands", "-q",
                               "--port", "0", "--out", self.folder, "--", "sleep", "99"],
                              env={**os.environ, "TMPDIR": str(self.folder)}) as session:
            try:
                await_sleeps(True)
            finally:
                session.kill()
        await_sleeps(False)


class Results(Sessions):
    COUNT = """
def handle(value):
    with open(os.environ["ASSIZE_APP_DIR"] + "/count", "ab") as file:
        file.write(b".")
        send("counts", file.tell().to_bytes(8, "big"), b"all")
"""
    RESULT = '[[app.result]]\nof = "counts"\ncompare = "last-value-per-key"\n'
    LATER = """
due = []
def handle(value):
    due.append((time.time() + (100 if value == b"10" else 0), value))
def tick():
    for each in [each for each in due if each[0] <= time.time()]:
        send("invoices", each[1])
        due.remove(each)
"""

    def test_a_wrong_count_differs_from_the_run_without_faults(self):
        verdict = self.consume(1, self.RESULT + CRASH, self.COUNT)
        self.assertEqual(violated(verdict), {"app.result"})
        self.assertRegex(self.text_of(verdict), r"WRONG RESULTS: .* 21 \(int64\) instead of 20 ")

    def test_a_second_wrong_result_has_a_sentence_of_its_own(self):
        both = self.COUNT + '        send("sums", file.tell().to_bytes(8, "big"), b"all")\n'
        verdict = self.consume(1, self.RESULT + self.RESULT.replace("counts", "sums") + CRASH, both)
        self.assertIn("In addition, 1 of 1 results in sums was wrong.", self.text_of(verdict))

    def test_the_first_line_says_that_nothing_was_checked(self):
        verdict = self.consume(0, CRASH, self.COUNT)
        self.assertRegex(self.text_of(verdict), "PASSED: [^.]* the application were not checked")
        self.options = ()
        self.consume(2, CRASH, self.COUNT)

    def test_a_filter_is_a_result_and_no_loss(self):
        even = 'handle = lambda value: int(value) % 2 or send("invoices", value)'
        verdict = self.consume(1, PIPELINE, even)
        self.assertRegex(self.text_of(verdict), r"SKIPPED: .*\[\[app.result")
        result = '[[app.result]]\nof = "invoices"\ncompare = "distinct-records"\n'
        self.consume(0, result + CRASH, even)

    def test_an_application_that_removes_duplicates_is_told_how_to_check_that(self):
        first = 'handle = lambda value: value != b"10" or send("invoices", value, b"same")'
        for faults, headline in ("", "SKIPPED"), (CRASH, "DATA LOST"):
            verdict = self.consume(1, PIPELINE + faults, first, "--set", "producer.0.key=same")
            self.assertRegex(text := self.text_of(verdict),
                             f"{headline}: .*producer-1/1 .* removes? duplicates on purpose")
            self.assertNotIn("does not find the record", text)

    def test_a_result_that_differs_without_faults_is_not_stable(self):
        at_random = 'handle = lambda _: send("counts", os.urandom(3), b"k")'
        verdict = self.consume(2, self.RESULT, at_random)
        self.assertIn('not stable: in the second of two runs without faults, the key "k" has',
                      property_of(verdict, "app.result")["summary"])

    def test_postponed_work_is_waited_for_and_is_pending_if_the_time_ends_first(self):
        self.consume(0, PIPELINE + 'within = "2m"', self.LATER)
        verdict = self.consume(2, PIPELINE + 'within = "2m"', self.LATER, "--for", "90s")
        self.assertEqual([verdict["deliveries"][0][each] for each in ("lost", "behind")], [0, 1])
        self.consume(1, PIPELINE + 'within = "30s"', self.LATER)

    def test_a_postponed_row_is_waited_for_despite_seeded_rows_and_a_listing_that_fails(self):
        store = self.LATER.replace('send("invoices", each[1])',
                                   'open("t", "ab", 0).write(each[1] + b"\\n")')
        # The second listing fails, as it would during a fault of a database.
        self.consume(0, """
[app]
setup = "echo old >t"
identity = { orders = "key" }
[[app.delivery]]
from = "orders"
to.command = "echo >>calls; test $(wc -l <calls) != 2 && cat t"
guarantee = "exactly-once"
within = "2m"
""", f"os.chdir({str(self.folder)!r})" + store)

    def test_a_result_is_waited_for_until_it_has_each_repetition(self):
        later = self.LATER.replace("each[1])", 'b"same")')
        self.consume(0, '[[app.result]]\nof = "invoices"\nwithin = "2m"\n', later)

    def test_work_in_a_retry_topic_gets_more_time_than_the_timeout(self):
        self.consume(0, PIPELINE + '[[topic]]\nname = "retry"\n', """
import threading
def handle(value):
    send("retry" if value == b"10" else "invoices", value)
def retry():
    later = Consumer({**servers, "group.id": "retry", "auto.offset.reset": "earliest",
                      "enable.auto.commit": False})
    later.subscribe(["retry"])
    while True:
        if (record := later.poll(1)) is not None and not record.error():
            time.sleep(200)
            send("invoices", record.value())
            later.commit(record, asynchronous=False)
threading.Thread(target=retry, daemon=True).start()
""")

    def test_a_copy_that_sends_nothing_does_not_make_the_application_stuck(self):
        self.consume(0, PIPELINE, 'if os.environ["ASSIZE_COPY"] == "2": time.sleep(9999)\n'
                     'handle = lambda value: send("invoices", value)', "--set", "app.copies=2")

    def test_the_check_runs_at_the_end_in_the_folder_of_the_scenario(self):
        (self.folder / "check.sh").write_text(
            'echo "$(wc -c <$ASSIZE_APP_DIR/count) dots"; exit $1')
        self.consume(0, '[app]\ncheck = "sh check.sh 0"\n', self.COUNT)
        verdict = self.consume(1, '[app]\ncheck = "sh check.sh 3"\n', self.COUNT)
        self.assertIn("exit code 3: 20 dots", property_of(verdict, "app.check")["summary"])
        self.consume(2, '[app]\ncheck = "false"\nload = "false"\n', self.COUNT)

    def test_a_load_feeds_a_service_whose_dual_write_loses_an_event(self):
        scenario = """
[app]
ready = { port = 8080 }
load = "for n in $(seq 10); do curl -s http://127.0.0.1:8080/$n; sleep 1; done; exit %d"
identity = { orders = "key" }
[[app.delivery]]
from = { command = "cat $ASSIZE_APP_DIR/rows" }
to = "orders"
guarantee = "at-least-once"
[[topic]]
name = "orders"
"""
        service = ["--virtual-time", "--", DEBIAN_PYTHON, "-c", """
import confluent_kafka, http.server, os, socketserver
producer = confluent_kafka.Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]})
class Orders(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        with open(os.environ["ASSIZE_APP_DIR"] + "/rows", "a") as rows:
            print(self.path, file=rows)
        producer.produce("orders", b"", self.path)
        producer.flush()
socketserver.TCPServer(("127.0.0.1", 8080), Orders).serve_forever()
"""]
        self.assertEqual(self.session(0, scenario % 0, *service)["deliveries"][0]["once"], 10)
        self.session(2, scenario % 7, *service)
        self.assertIn("the load failed with exit code 7", self.done.stdout)
        verdict = self.session(1, scenario % 0 + CRASH.replace("OffsetCommit", "Produce"), *service)
        self.assertEqual(verdict["deliveries"][0]["lost"], 1)

    def test_a_command_that_fails_decides_nothing(self):
        failing = PIPELINE.replace('to = "invoices"', 'to.command = "echo no table >&2; false"')
        verdict = self.consume(2, failing, "handle = print")
        self.assertIn("exit code 1: no table", property_of(verdict, "app.at-least-once")["summary"])


class Waits(Sessions):
    FORWARD = 'handle = lambda value: send("invoices", value)'
    HANGS_AFTER_ERROR = FORWARD + "\nimport sys\nsys.excepthook = lambda *_: time.sleep(9999)"

    def test_a_send_ends_with_the_application_that_crashes(self):
        crash = CRASH.replace("OffsetCommit", "Produce")
        for setup in "", 'producer = Producer({**servers, "enable.idempotence": True})\n':
            verdict = self.consume(0, PIPELINE + crash, setup + self.FORWARD)
            self.assertNotRegex(self.text_of(verdict), "could not write|latency of a send rose")
            (crashed,) = self.events(verdict, "fault_began")
            (ended,) = [each for each in self.events(verdict, "send_ended")
                        if each["fact"]["outcome"] == "info"]
            self.assertLess(ended["t"] - crashed["t"], 10**6)

    def test_a_send_that_was_given_up_does_not_wait_until_the_end(self):
        drop = ('[[fault]]\nat = "0s"\nfor = "8s"\n'
                'message = { api = "Produce", from = ["app"], fate = "drop" }\n')
        impatient = 'producer = Producer({**servers, "message.timeout.ms": 3000})\n'
        verdict = self.consume(1, PIPELINE + drop, impatient + self.FORWARD)
        start, end = verdict["account"]["longest_write_outage"]["span_ms"]
        self.assertLess(end - start, 15_000)

    def test_a_loss_is_not_blamed_on_the_end_of_the_session(self):
        handler = ('handle = lambda value: value == b"5" or time.sleep(9999 * (value == b"15")) '
                   'or send("invoices", value)')
        harmless = '[[fault]]\nat = "0s"\npause = "broker-1"\nfor = "1ms"\n'
        verdict = self.consume(1, PIPELINE + harmless, handler)
        self.assertNotIn("was shut down", self.text_of(verdict))

    def test_the_errors_that_an_application_logged_are_shown_without_secrets(self):
        handler = ('handle = lambda value: send("invoices", value) if value != b"15" else print('
                   '"15\\nERROR\\t\\33[36mpassword\\33[0m=hunter" + "22", flush=True)')
        (logged,) = self.consume(1, PIPELINE, handler)["logged_errors"]
        self.assertEqual(logged["line"], "ERROR password=***")

    def test_an_application_that_commits_only_in_transactions_can_be_stopped_early(self):
        self.consume(2, PIPELINE, """
producer = Producer({**servers, "transactional.id": "invoices"})
producer.init_transactions()
consumer.subscribe([source])
while True:
    if (record := consumer.poll(0.5)) is not None:
        producer.begin_transaction()
        send("invoices", record.value())
        producer.send_offsets_to_transaction(consumer.position(consumer.assignment()),
                                             consumer.consumer_group_metadata())
        producer.commit_transaction()
""", "--set", "producer.0.rate=1", "--for", "12s")

    def test_a_pause_is_one_step(self):
        handler = 'handle = lambda value: value == b"6" or send("invoices", value)'
        pause = CRASH.replace("crash", "pause").replace("nth = 7", "nth = 6")
        text = self.text_of(self.consume(1, PIPELINE + pause, handler))
        self.assertIn("app-1 freezes", text)
        self.assertNotIn("is paused", text)

    def test_a_group_waits_for_the_copy_whose_member_has_expired(self):
        faults = """
[[fault]]
at = "8s"
pause = "app-%d"
for = "100ms"
[[fault]]
at = "9s"
crash = "app-%d"
for = "20s"
"""
        for paused, crashed in (1, 2), (2, 1):
            verdict = self.consume(0, PIPELINE + faults % (paused, crashed), self.FORWARD,
                                   "--set", "app.copies=2", "--set", "producer.0.rate=1")
            self.assertEqual(set(re.findall(r"counted the stopped app-(\d)", json.dumps(verdict))),
                             {str(crashed)})

    def test_a_group_that_reads_nothing_is_explained_by_its_stopped_application(self):
        verdict = self.consume(0, PIPELINE + CRASH.replace("1s", "40s"), self.FORWARD, "--set",
                               "producer.0.rate=1", "--set", "phases.faults=2m")
        self.assertRegex(self.text_of(verdict), r"reads stopped for .* app-1 was down \(crashed\)")

    def test_a_member_is_stopped_from_a_pause_that_ends_in_a_crash(self):
        faults = ('[[fault]]\nat = "8s"\npause = "app"\nfor = "9s"\n'
                  '[[fault]]\nat = "10s"\ncrash = "app"\nfor = "9s"\n')
        verdict = self.consume(0, PIPELINE + faults, self.FORWARD, "--set", "producer.0.rate=1")
        (expiry,) = [each["t"] / 1e9 for each in self.events(verdict, "group_member_removed")
                     if each["fact"]["reason"] == "session_expired"]
        (seconds,) = re.findall(r"as a member for ([\d.]+) s", self.text_of(verdict))
        paused = self.events(verdict, "fault_began")[0]["t"] / 1e9
        self.assertAlmostEqual(float(seconds), expiry - paused, delta=0.2)

    def test_aborted_records_at_the_end_of_the_input_need_no_commit(self):
        verdict = self.consume(0, '[app]\ncheck = "true"\n', """
def handle(value):
    if value != b"19": return
    other = Producer({**servers, "transactional.id": "other"})
    other.init_transactions(), other.begin_transaction()
    other.produce("orders", b"aborted"), other.flush(), other.abort_transaction()
""")
        self.assertEqual(verdict["clients"]["warnings"], [])

    def test_a_failed_request_is_not_said_to_be_retried_if_its_record_is_lost(self):
        error = ('[[fault]]\nat = "0s"\nmessage = { api = "Produce", from = ["app"], count = 1, '
                 'fate = "error", error = "UNKNOWN_SERVER_ERROR" }\n')
        self.assertIn("fails with UNKNOWN_SERVER_ERROR.",
                      self.text_of(self.consume(1, PIPELINE + error, self.FORWARD)))

    def test_the_last_step_of_a_member_that_drops_out_is_its_removal(self):
        pause = CRASH.replace("crash", "pause").replace("1s", "20s")
        verdict = self.consume(1, PIPELINE + pause, self.HANGS_AFTER_ERROR)
        self.assertIn(self.events(verdict, "group_member_removed")[0]["id"],
                      property_of(verdict, "app.progress")["witness"])

    def test_a_hunt_does_not_excuse_a_hang_by_an_error_that_the_hang_does_not_need(self):
        (self.folder / "app.toml").write_text(PIPELINE + FEED)
        # The number selects a random chain of faults that includes UNKNOWN_SERVER_ERROR.
        done = assize("hunt", self.folder / "app.toml", "--virtual-time", "--seed", 1, "--runs", 1,
                      "--from-case", 1007, "-j", 1, "--no-shrink", "--out", self.folder / "hunt",
                      "--", DEBIAN_PYTHON, "-c", CONSUMER % self.HANGS_AFTER_ERROR)
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        result = json.loads((self.folder / "hunt/hunt.json").read_text())
        self.assertEqual((result["repeated"], result["kinds"][0]["property"]), (1, "app.progress"))
        self.assertNotIn("UNKNOWN_SERVER_ERROR", Path(result["kinds"][0]["plan"]).read_text())

    def test_a_blocked_application_is_reported_although_its_library_has_fetched_everything(self):
        block = 'def handle(value): time.sleep(%d * (value == b"10")), send("invoices", value)'
        self.assertRegex(self.text_of(self.consume(0, PIPELINE, block % 50)),
                         "offsets of group orders did not advance for (49|50) s")
        self.assertEqual(self.consume(0, PIPELINE, block % 20)["clients"]["warnings"], [])


class BadInput(Sessions):
    def test_commands_run_only_with_the_option(self):
        file = self.folder / "app.toml"
        file.write_text('[app]\nsetup = "touch ran"\n' + FEED)
        for command in "serve", "hunt":
            done = assize(command, file, "--out", self.folder, "--", "true")
            self.assertEqual(done.returncode, 65)
            self.assertRegex(done.stderr, r"touch ran\n.*--allow-commands")
        self.assertEqual(assize("run", file, "--out", self.folder).returncode, 65)
        self.assertFalse((self.folder / "ran").exists())

    def test_a_mistake_is_reported_with_its_line(self):
        db = '[[app.service]]\nname = "db"\nkind = "postgres"\n[[fault]]\n'
        for text, line, words in (
                ('[[app.service]]\nname = "db"\n', 1, "needs a 'kind'"),
                ('[[app.service]]\nname = "db"\nkind = "mysql"\n', 3, "postgres.*'command'"),
                ('[[app.delivery]]\nto = "psql -c x"\nguarantee = "at-most-once"', 2, "command = "),
                ('[[app.service]]\nname = "brokers"\ncommand = "x"\n', 2, "another target"),
                ('[[app.result]]\nof = { comand = "x" }\n', 2, "did you mean command"),
                (db + 'crash = "app"\nwhen = { service = "dbb" }', 6, "did you mean db"),
                (db + 'crash = "app"\nwhen = { request = "COMMIT" }', 6, "unknown request"),
                (db + 'at = "1s"\nwipe = "db"', 6, "cannot affect a service"),
                (db + 'at = "1s"\nmessage = { fate = "drop" }', 6, "'api' is missing"),
                (db + 'at = "1s"\nmessage = { service = "db", fate = "corrupt" }', 6, '"hold"')):
            self.session(65, text, "--", "true")
            self.assertRegex(self.done.stderr, rf"app\.toml:{line}:.*{words}")


if __name__ == "__main__":
    if platform.machine() != "x86_64":
        print("skipped: the supervisor needs x86-64")
        sys.exit(77)
    unittest.main()
