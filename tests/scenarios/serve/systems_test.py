#!/usr/bin/env python3
"""Systems of several programs, with databases and change data capture (docs/guides/services.md)."""

import json
import os
import platform
import shutil
import sys
import unittest
from pathlib import Path
from unittest import mock

from service_sessions import CONSUMER, FEED, Sessions
from serving import DEBIAN_PYTHON, PROGRAMS, assize, property_of, violated

FORWARD = 'handle = lambda value: send("invoices", value)'
CHAIN = f"""
[[topic]]
name = "invoices"
[[topic]]
name = "mails"
[app]
identity = {{ orders = "key", mails = "key", invoices = "key" }}
service = [{{ name = "mailer", command = "FROM=invoices exec {DEBIAN_PYTHON} mailer.py" }}]
delivery = [{{ from = "invoices", to = "mails", guarantee = "at-least-once", within = "30s" }}]
"""
MAIL = 'handle = lambda value: send("mails", value)'
MAIL_ONCE = """
sent = set()
def handle(value):
    if value not in sent:
        send("mails", value)
    sent.add(value)
"""
COMMIT_FIRST = """
def handle(value):
    consumer.commit(record, asynchronous=False)
    %s
"""
# Sends the arguments to the topic `rows`. Each one is the JSON of a key and a value.
WRITER = """
import confluent_kafka, json, os, sys
producer = confluent_kafka.Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]})
for key, value in map(json.loads, sys.argv[1:]):
    producer.produce("rows", None if value is None else json.dumps(value), str(key))
producer.flush()
"""
# It waits 20 s for its second commit, and then crashes. A service crashes much earlier.
COMMITTER = """
import confluent_kafka, os
if os.path.exists(marker := os.environ["ASSIZE_APP_DIR"] + "/started"):
    exit()
open(marker, "w")
producer = confluent_kafka.Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                                     "transactional.id": "rows"})
producer.init_transactions()
for _ in range(2):
    producer.begin_transaction()
    producer.produce("rows", "x")
    producer.commit_transaction()
"""
HELD_COMMIT = """
[app]
until = "exit"
service = [{ name = "other", command = "exec sleep infinity" }]
[[fault]]
message = { api = "EndTxn", side = "response", fate = "hold" }
when = { request = "EndTxn", nth = 2 }
for = "21s"
[[fault]]
crash = "other"
when = { request = "EndTxn", nth = 2 }
then = "1s"
for = "200ms"
[[fault]]
crash = "app"
when = { request = "EndTxn", nth = 2 }
then = "20s"
for = "200ms"
"""
ROWS = '[[topic]]\nname = "rows"\n'
MARIADB = """
[app]
setup = "mariadb --no-defaults -h $DB_HOST -P $DB_PORT -u root -e 'create table bills (id int)' app"
identity = { orders = "key" }
[[app.service]]
name = "db"
kind = "mariadb"
config = { max_connections = 77 }
[[app.delivery]]
from = "orders"
to.command = "mariadb --no-defaults -h $DB_HOST -P $DB_PORT -u root -Ne 'select id from bills' app"
guarantee = "exactly-once"
within = "5s"
[[fault]]
crash = "db"
for = "1s"
when = { service = "db", response = "COMMIT", nth = 5 }
"""
BILL = """
import pymysql
def handle(value):
    while True:
        try:
            with pymysql.connect(host=os.environ["DB_HOST"], port=int(os.environ["DB_PORT"]),
                                 user="root", database="app") as db, db.cursor() as cursor:
                cursor.execute("insert into `bills` select %s from dual where %s != '' "
                               "and @@max_connections = 77", (int(value), "it's a secret"))
                return db.commit()
        except pymysql.OperationalError:
            time.sleep(0.2)
"""


class Systems(Sessions):
    def write(self, exit_code: int, scenario: str, *records, after="") -> dict:
        return self.session(exit_code, scenario + ROWS, "--virtual-time", "--", DEBIAN_PYTHON, "-c",
                            WRITER + after, *map(json.dumps, records or [(1, 1)]))

    def hunt(self, exit_code: int, mailer: str, *options) -> str:
        (self.folder / "mailer.py").write_text(CONSUMER % mailer)
        (self.folder / "app.toml").write_text(CHAIN + FEED.replace("records = 20", "records = 3"))
        done = assize("hunt", self.folder / "app.toml", "--virtual-time", "--allow-commands",
                      "--seed", 1, "-j", 1, "--out", self.folder / "hunt", *options, "--",
                      DEBIAN_PYTHON, "-c", CONSUMER % FORWARD)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return " ".join(done.stdout.split())


class SecondProgram(Systems):
    def test_a_hunt_crashes_it_at_its_own_steps(self):
        output = self.hunt(1, COMMIT_FIRST % 'send("mails", value)', "--runs", 30, "--max-fail", 1,
                           "--no-shrink")
        self.assertRegex(output, "service-mailer crashes.* from service-mailer to broker")
        self.assertNotIn("not the steps of", output)

    def test_the_session_waits_until_it_has_joined_its_group(self):
        (self.folder / "mailer.py").write_text(CONSUMER % ("time.sleep(20)\n" + MAIL))
        self.assertEqual(self.consume(0, CHAIN, FORWARD)["deliveries"][0]["once"], 20)

    def test_it_has_its_own_account_although_it_has_the_client_id_of_the_first(self):
        (self.folder / "mailer.py").write_text(CONSUMER % MAIL)
        readers = self.consume(0, CHAIN, FORWARD)["readers"]
        self.assertEqual(sorted((each["kind"], each["reader"], each["topic"]) for each in readers),
                         [("group", "invoices", "invoices"), ("group", "orders", "orders")])

    def test_its_crash_does_not_end_the_wait_of_the_first_for_a_commit(self):
        verdict = self.session(0, HELD_COMMIT + ROWS, "--virtual-time", "--", DEBIAN_PYTHON, "-c",
                               COMMITTER)
        start, end = verdict["account"]["longest_write_outage"]["span_ms"]
        self.assertAlmostEqual(end - start, 20_000, delta=1000)

    def test_it_must_remove_the_duplicates_of_the_first_unless_the_delivery_keeps_them(self):
        crash = '[[fault]]\ncrash = "app"\nfor = "1s"\nwhen = { response = "Produce", nth = 9 }\n'
        scenario = CHAIN.replace("at-least-once", "exactly-once") + crash
        (self.folder / "mailer.py").write_text(CONSUMER % MAIL)
        delivery = self.consume(1, scenario, FORWARD)["deliveries"][0]
        self.assertEqual((delivery["once"], delivery["repeated"]), (19, 1))
        self.assertIn("written again at invoices-0@9 after app-1 crashed", delivery["causes"][0])
        self.consume(0, scenario, FORWARD, "--set", "app.delivery.0.keep_duplicates=true")
        (self.folder / "mailer.py").write_text(CONSUMER % MAIL_ONCE)
        self.consume(0, scenario, FORWARD)

    def test_its_exit_is_a_step_and_no_topic_is_blamed(self):
        (self.folder / "mailer.py").write_text(CONSUMER % (COMMIT_FIRST % "os._exit(3)"))
        harmless = '[[fault]]\nat = "0s"\npause = "app"\nfor = "10ms"\n'
        text = self.text_of(self.consume(1, CHAIN + harmless, FORWARD, "--set",
                                         "producer.0.records=1"))
        self.assertRegex(text, r"s service-mailer exits with code 3\..* then service-mailer exited")
        self.assertNotIn("check the topic's name", text)

    def test_a_loss_behind_the_first_program_is_not_blamed_on_its_commit(self):
        (self.folder / "mailer.py").write_text(CONSUMER % (COMMIT_FIRST % 'send("mails", value)'))
        crash = ('[[fault]]\ncrash = "mailer"\nfor = "1s"\n'
                 'when = { response = "OffsetCommit", by = "mailer", nth = 9 }\n')
        verdict = self.consume(1, CHAIN + crash, FORWARD, "--set", "app.delivery.0.from=orders")
        self.assertRegex(verdict["deliveries"][0]["causes"][0],
                         r"did reach invoices-0@\d+, so the reader of invoices may have lost it")
        verdict = self.consume(1, CHAIN.replace(', invoices = "key"', "") + crash, FORWARD, "--set",
                               "app.delivery.0.from=orders")
        self.assertIn("service-mailer crashed after the fetch, but that program does not read "
                      "orders", verdict["deliveries"][0]["causes"][0])

    def test_a_fault_that_overlooks_its_message_says_how_to_select_it(self):
        (self.folder / "mailer.py").write_text(CONSUMER % (
            'producer = Producer({**servers, "enable.idempotence": True})\n' + MAIL))
        fault = '[[fault]]\ncrash = "mailer"\nfor = "1s"\nwhen = { request = "InitProducerId" }\n'
        self.consume(65, CHAIN + fault, FORWARD)
        self.assertIn(r"service-mailer had; add by = \"mailer\"", self.done.stdout)


class DuplicatedInputs(Systems):
    COPY = """
[[topic]]
name = "orders"
[[topic]]
name = "mails"
[app]
identity = { orders = "value", mails = "value" }
delivery = [{ from = "orders", to = "mails", guarantee = "exactly-once", within = "10s" }]
"""

    def copy(self, exit_code: int, scenario: str, handler: str) -> None:
        self.session(exit_code, self.COPY + scenario, "--virtual-time", "--", DEBIAN_PYTHON, "-c",
                     CONSUMER % handler)

    def test_equal_inputs_after_a_fault_of_another_program_are_no_duplicates(self):
        (self.folder / "load.py").write_text(
            CONSUMER.partition("%s")[0] + "time.sleep(5)\n"
            "for each in 'tea', 'milk', 'tea': send('orders', each)\n")
        self.copy(0, f'load = "{DEBIAN_PYTHON} load.py"\n'
                     '[[fault]]\nat = "0s"\npause = "app"\nfor = "10ms"\n', MAIL)

    def test_a_resend_of_the_scenario_is_a_duplicate(self):
        scenario = """
[[producer]]
topic = "orders"
every = "1s"
records = 3
value = "{n}"
config = { "enable.idempotence" = false, "request.timeout.ms" = 1000, retries = 0 }
resend = {}
[[fault]]
at = "0s"
message = { api = "Produce", side = "response", fate = "drop", count = 1, to = "producer-1" }
"""
        self.copy(0, scenario, MAIL_ONCE)
        self.copy(1, scenario, MAIL)


class Transactions(Systems):
    # The second commit is in the second segment of the coordinator's log.
    COORDINATOR_CRASH = """
[cluster]
brokers = 3
controllers = 1
timeouts = "short"
[cluster.config]
"group.initial.rebalance.delay.ms" = 0
"offsets.topic.num.partitions" = 1
"transaction.state.log.num.partitions" = 1
"log.roll.ms" = 5000
[phases]
faults = "20s"
[[topic]]
name = "orders"
[[fault]]
at = "13s"
crash = "coordinator(billing)"
for = "3s"
"""

    def test_an_offset_that_a_transaction_has_committed_must_survive(self):
        command = "--virtual-time", "--", DEBIAN_PYTHON, PROGRAMS / "commits_in_transaction.py"
        self.session(0, self.COORDINATOR_CRASH, *command)
        verdict = self.session(1, self.COORDINATOR_CRASH, "--bug", "groups_loaded_from_first_read",
                               *command)
        self.assertIn("group.offsets-survive", violated(verdict))


class Lifecycle(Systems):
    SLOW_START = """
[app]
setup = "curl -sf http://$API_HOST:$API_PORT/warm"
timeout = "6s"
[[app.service]]
name = "api"
command = "cd $ASSIZE_SERVICE_DIR; (sleep 3; touch warm) & exec %s -m http.server 8000"
ready = { port = 8000%s }
"""

    def test_a_command_can_say_when_a_service_is_ready(self):
        self.write(4, self.SLOW_START % (DEBIAN_PYTHON, ""))
        self.assertIn("The application will not be started", self.done.stderr)
        probe = ', command = "curl -sSf http://$API_HOST:$API_PORT/%s"'
        self.write(0, self.SLOW_START % (DEBIAN_PYTHON, probe % "warm"))
        self.write(69, self.SLOW_START % (DEBIAN_PYTHON, probe % "never"))
        self.assertRegex(self.done.stderr, "(?s)404.*command in 'ready' never succeeded")

    def test_the_load_waits_for_the_command_of_the_application(self):
        scenario = ('[app]\nready.command = "test -e $ASSIZE_APP_DIR/up"\nuntil = "exit"\n'
                    'load = "mv $ASSIZE_APP_DIR/up $ASSIZE_APP_DIR/loaded"\n')
        self.write(0, scenario, after="import time; os.chdir(os.environ['ASSIZE_APP_DIR'])\n"
                   "time.sleep(5); open('up', 'w'); time.sleep(5); os.stat('loaded')")

    def test_a_load_that_never_starts_is_no_pass(self):
        self.consume(2, '[app]\nready.command = "false"\nload = "true"\ntimeout = "5s"\n',
                     FORWARD)
        self.assertIn("the load never ran", self.done.stdout)

    def test_a_service_has_time_to_become_ready_while_a_fault_holds_up_another(self):
        service = ('[[app.service]]\nname = "%s"\nready = { port = %d, command = "curl -sf '
                   'http://127.0.0.1:8001" }\ncommand = "exec %s -m http.server %d"\n')
        faults = ('[[fault]]\nat = "0s"\npause = "x"\nfor = "12s"\n'
                  '[[fault]]\nat = "1s"\ncrash = "y"\nfor = "1s"\n')
        self.consume(0, '[app]\ntimeout = "5s"\nload = "sleep 4"\n' + faults + "".join(
            service % (name, port, DEBIAN_PYTHON, port) for name, port in (("x", 8001), ("y", 8002))
        ), FORWARD, "--set", "producer.0.rate=1")

    def test_a_kill_after_stop_within_is_no_failure(self):
        scenario = '[app]\nload = "sleep 1"\n%s[[app.service]]\nname = "deaf"\n' \
                   "command = \"trap '' TERM; sleep 9999\"\nstop_within = \"2s\"\n"
        deaf = "import signal, time; signal.signal(15, signal.SIG_IGN); time.sleep(9999)"
        self.write(137, scenario % "", after=deaf)
        self.write(0, scenario % 'stop_within = "3s"\n', after=deaf)
        self.assertRegex(self.done.stderr, "(?s)app-1 .* 3s after SIGTERM.*deaf still ran 2s")

    def test_a_program_sees_one_processor_and_may_probe_for_a_system_call(self):
        verdict = self.write(0, "[app]\n", after="import ctypes; ctypes.CDLL(None).syscall(206)\n"
                             "assert open('/sys/devices/system/cpu/possible').read() == '0\\n'")
        self.assertIn("app-1 had to do without these system calls in virtual time: io_setup",
                      verdict["notes"])


class Databases(Systems):
    POSTGRES = '[app]\nsetup = "%s"\n[[app.service]]\nname = "db"\nkind = "postgres"\n'

    def test_postgres_has_logical_replication_and_takes_settings(self):
        slot = self.POSTGRES % (
            "psql -v ON_ERROR_STOP=1 -c \\\"select pg_create_logical_replication_slot('s', "
            "'pgoutput')\\\" -c begin -c \\\"prepare transaction 't'\\\"")
        self.write(0, slot)
        self.write(4, slot + 'config = { wal_level = "replica" }\n')
        self.assertIn("logical decoding requires", self.done.stderr)

    def test_a_setting_needs_the_permission_for_commands_and_stays_one_argument(self):
        name = "a 'b' $(false); c"
        scenario = (self.POSTGRES % "psql -Atc 'show cluster_name'"
                    + f'config.cluster_name = "{name}"\n')
        verdict = self.write(0, scenario)
        self.assertEqual(Path(verdict["folder"], "logs/setup.log").read_text(), name + "\n")
        (self.folder / "only.toml").write_text(scenario[scenario.index("[[app.service"):])
        done = assize("serve", self.folder / "only.toml", "--out", self.folder, "--", "true")
        self.assertEqual(done.returncode, 65)
        self.assertRegex(done.stderr, "(?s)postgres --cluster_name=.*--allow-commands")

    def test_a_secret_in_a_setting_reaches_the_server_but_no_report(self):
        verdict = self.write(0, self.POSTGRES % "psql -Atc 'show primary_conninfo'" + (
            'config = { password_encryption = "md5", primary_conninfo = "password=hunter22" }\n'))
        run = Path(verdict["folder"])
        self.assertEqual((run / "logs/setup.log").read_text(), "password=hunter22\n")
        for report in "report.html", "verdict.json":
            self.assertNotIn("hunter22", (run / report).read_text())

    @unittest.skipUnless(os.geteuid() == 0, "only root runs the server as another user")
    def test_root_passes_over_an_installation_that_only_root_can_enter(self):
        closed = self.folder / "conda"
        closed.mkdir(mode=0o700)
        for program in "postgres", "initdb":
            shutil.copy("/bin/false", closed / program)
        with mock.patch.dict(os.environ, PATH=f"{closed}:{os.environ['PATH']}"):
            self.write(0, self.POSTGRES % "true")
        with mock.patch.dict(os.environ, ASSIZE_POSTGRES_BIN=str(closed)):
            self.write(69, self.POSTGRES % "true")
        self.assertIn("the user nobody cannot enter", self.done.stderr)

    def test_mariadb_keeps_a_commit_in_a_crash_and_its_messages_have_no_literals(self):
        verdict = self.consume(1, MARIADB, BILL)
        self.assertEqual([verdict["deliveries"][0][each] for each in ("once", "repeated")], [19, 1])
        texts = {each["fact"]["text"] for each in self.events(verdict, "service_message")}
        self.assertIn("insert into bills select *** from dual where ***", texts)
        self.assertIn("got no response to `COMMIT`", self.text_of(verdict))

    def test_wrong_keys_are_rejected_with_their_line(self):
        service = '[[app.service]]\nname = "db"\n'
        for scenario, words in (
                (service + 'kind = "postgres"\nconfig.Listen-Addresses = "*"', "Assize chooses"),
                (service + 'kind = "mariadb"\nconfig."a=b" = 1', "expected a setting"),
                (service + 'command = "true"\nconfig.a = 1', "only allowed with 'kind'"),
                (service + 'kind = "mariadb"\nready.port = 1', "Assize chooses the port"),
                (service + 'command = "true"\nready = {}', "a 'port', a 'command' or both")):
            self.write(65, scenario + "\n")
            self.assertRegex(self.done.stderr, rf"app\.toml:4:.*{words}")


class ChangeEvents(Systems):
    DELIVERY = """
[app]
identity = { rows = "json:%s" }
[[app.delivery]]
from = { command = "%s" }
to = "rows"
guarantee = "exactly-once"
"""

    def test_deletes_and_tombstones_can_be_ignored_but_hide_no_loss(self):
        inserts = [(n, {"op": "c", "before": None, "after": {"id": n}}) for n in (1, 2)]
        for path, wrap in (("after.id", lambda event: event),
                           ("payload.after.id", lambda event: {"schema": {}, "payload": event})):
            records = [(key, wrap(event)) for key, event in
                       [*inserts, (2, {"op": "d", "before": None, "after": None}),
                        (1, {"before": {"id": 1}, "after": None})]] + [(2, None)]
            scenario = self.DELIVERY % (path, "seq 2")
            self.write(2, scenario, *records)
            scenario += "ignore_deletes = true\n"
            self.assertEqual(self.write(0, scenario, *records)["deliveries"][0]["once"], 2)
        self.assertEqual(violated(self.write(1, scenario, *records[1:])), {"app.at-least-once"})
        # Another record without an identity is still not understood.
        self.write(2, scenario, *records, (0, wrap({"op": "t", "after": None})))

    def test_an_unwrapped_delete_event_is_no_duplicate(self):
        records = (1, {"id": 1, "__deleted": "false"}), (1, {"id": 1, "__deleted": "true"})
        self.write(1, self.DELIVERY % ("id", "seq 1"), *records)
        self.write(0, self.DELIVERY % ("id", "seq 1") + "ignore_deletes = true\n", *records)

    def test_the_lines_of_a_command_give_the_order_of_the_inputs(self):
        records = [(key, {"id": n}) for key, n in (("a", 1), ("b", 3), ("a", 2), ("b", 4))]
        self.write(0, self.DELIVERY % ("id", "seq 4") + 'order = "key"\n', *records)
        verdict = self.write(1, self.DELIVERY % ("id", "seq 4") + 'order = "partition"\n', *records)
        self.assertEqual(property_of(verdict, "app.order")["summary"],
                         'record "3" overtook record "2", which is in `seq 4` before it')
        self.write(1, self.DELIVERY % ("id", "seq 4 -1 1") + 'order = "key"\n', *records)

    def test_the_lines_of_a_command_give_the_order_of_the_outputs(self):
        scenario = ('[app]\nidentity.orders = "key"\n[[app.delivery]]\nfrom = "orders"\n'
                    'to.command = "%s $ASSIZE_APP_DIR/t"\nguarantee = "at-least-once"\n'
                    'order = "partition"\n')
        store = ('handle = lambda value: open(os.environ["ASSIZE_APP_DIR"] + "/t", "ab", 0)'
                 '.write(value + b"\\n")')
        self.consume(0, scenario % "cat", store)
        self.assertEqual(violated(self.consume(1, scenario % "tac", store)), {"app.order"})

    def test_a_loss_between_commands_names_both_and_a_second_one_is_a_sentence(self):
        delivery = ('[[app.delivery]]\nfrom.command = "seq 2 | sed s/^/\\\\$/"\nto.command = "%s"\n'
                    'guarantee = "at-least-once"\n')
        text = self.text_of(self.write(1, delivery % "echo '$2'" + delivery % "echo \\\\$2"))
        self.assertRegex(text, r"At the end, `seq 2[^`]*` prints `\$1`\..* At the end, `echo[^`]*` "
                               "has no line for that record")
        self.assertRegex(text, r"In addition, 1 of 2 records of `[^`]*` for `echo[^`]*` was lost\.")


class SlowSystems(Systems):
    def test_a_hunt_does_not_accuse_a_correct_second_program(self):
        output = self.hunt(0, MAIL, "--runs", 30)
        self.assertIn("service-mailer", output)

    def test_mariadb_runs_in_real_time(self):
        verdict = self.session(1, MARIADB + FEED, "--", DEBIAN_PYTHON, "-c", CONSUMER % BILL)
        self.assertEqual([verdict["deliveries"][0][each] for each in ("once", "repeated")], [19, 1])

    def test_mariadb_with_its_own_defaults_runs_in_virtual_time(self):
        self.write(0, """
[app]
setup = "mariadb --no-defaults -h $DB_HOST -P $DB_PORT -e 'select sleep(30)'"
[[app.service]]
name = "db"
command = '''cd $ASSIZE_SERVICE_DIR && mariadb-install-db --no-defaults --datadir=./data &&
  exec /usr/sbin/mariadbd --no-defaults --datadir=$PWD/data --socket=s --skip-grant-tables'''
ready = { port = 3306 }
""")


if __name__ == "__main__":
    if platform.machine() != "x86_64":
        print("skipped: the supervisor needs x86-64")
        sys.exit(77)
    unittest.main()
