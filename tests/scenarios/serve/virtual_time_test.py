#!/usr/bin/env python3
"""`assize serve --virtual-time` and `assize hunt --virtual-time`, with Debian's packages."""

import json
import platform
import shlex
import socket
import sys
import unittest

from serving import DEBIAN_PYTHON, EXAMPLES, assize, go_program, property_of
from virtual_sessions import BILLING, VirtualSessions

ADVICE = "; run it in real time, without --virtual-time"
ASYNC_CLIENT = """
import asyncio, os, struct, time
async def ask(address):
    await asyncio.sleep(300)
    reader, writer = await asyncio.open_connection(*address.split(":"))
    writer.write(struct.pack(">ihhih", 10, 18, 0, 7, -1))  # ApiVersions
    return struct.unpack(">ii", await reader.readexactly(8))[1]
async def main():
    start = time.monotonic()
    numbers = await asyncio.gather(*map(ask, os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(",")))
    print(numbers, int(time.monotonic() - start))
asyncio.run(main())
"""


class VirtualTimeTest(VirtualSessions):
    def test_a_failure_of_a_python_program_repeats_even_with_more_logging(self):
        verdict = self.assert_repeats(1, DEBIAN_PYTHON, BILLING / "billing.py")
        source = "import logging\n" + (BILLING / "billing.py").read_text().replace(
            "consumer.commit", "logging.error('got %s', order.offset()); consumer.commit")
        (self.folder / "logs.py").write_text(source)
        again, output = self.session(1, BILLING / "scenario.toml", "--virtual-time", "--",
                                     DEBIAN_PYTHON, self.folder / "logs.py", 45_000)
        self.assertIn("got", output)
        self.assertEqual(again["trace_hash"], verdict["trace_hash"])

    def test_a_failure_of_a_go_program_repeats(self):
        self.assert_repeats(1, go_program(BILLING / "billing.go", self.folder))

    def limits_in_an_outage(self, exit_code: int, timestamp: str) -> list[dict]:
        outage = self.scenario('[[fault]]\nat = "2500ms"\ncrash = "brokers"\nfor = "12s"\n'
                               '[expect.limits]\nwrite_outage = "10s"\nsend_latency_p99 = "90s"\n')
        verdict, _ = self.python(exit_code, f"""
import confluent_kafka, os, time
producer = confluent_kafka.Producer({{"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}})
for _ in range(6):
    producer.produce("orders", b"book", timestamp={timestamp})
    producer.flush()
    time.sleep(1)
""", outage)
        self.assertEqual([each["met"] for each in verdict["limits"]], [False, True])
        return verdict["limits"]

    def test_a_send_starts_before_the_producer_can_send_its_request(self):
        for each in self.limits_in_an_outage(1, "0"):  # With 0, the library sets the timestamp.
            self.assertGreater(each["observed"], 11_000)

    def test_the_limit_is_undecided_if_the_timestamps_do_not_show_the_start(self):
        limits = self.limits_in_an_outage(2, "int(time.time() - 60) * 1000")
        self.assertIn("wrote nothing to orders-0", limits[0]["detail"])

    def test_no_limit_is_met_if_sends_may_never_have_reached_the_cluster(self):
        scenario = self.folder / "unseen.toml"
        for topic, fault in (("t", '{ at = "0s", crash = "broker-2", for = "99s" }'), ("u", "")):
            scenario.write_text(f"""
cluster.config = {{ "auto.create.topics.enable" = false }}
topic = [{{ name = "t", assignment = [[1], [2]] }}]
fault = [{fault}]
expect.limits.failed_sends = 0""")
            self.python(2, f"""
import confluent_kafka, os, time
time.sleep(3)
producer = confluent_kafka.Producer({{"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                                     "message.timeout.ms": 15000}})
producer.produce("t", b"arrives", partition=0)
producer.produce("{topic}", b"expires", partition=1)
producer.flush()
""", scenario)

    def test_the_first_line_says_that_the_command_failed_or_was_stopped(self):
        for end, code, line in (("exit(9)", 9, r"COMMAND FAILED: .* 9 \(the run fails\)"),
                                ("time.sleep(999)", 0, r"COMMAND STOPPED: .*\(the run passes\)")):
            done = assize("serve", "--virtual-time", "--for", "320s", "--out", self.folder,
                          *self.options, "--", DEBIAN_PYTHON, "-c", ASYNC_CLIENT + end)
            self.assertEqual(done.returncode, code, done.stderr)
            self.assertRegex(done.stdout + done.stderr, f"(?m)^{line}$")

    def test_a_session_without_a_scenario_repeats_from_its_saved_plan(self):
        program = """
import confluent_kafka, os
producer = confluent_kafka.Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]})
producer.produce("new", b"book")
producer.flush()
"""
        verdict, _ = self.python(0, program)
        again, _ = self.python(0, program, f"{verdict['folder']}/plan.toml")
        self.assertEqual(again["trace_hash"], verdict["trace_hash"])

    def test_asyncio_waits_on_the_virtual_clock(self):
        self.assertEqual(self.python(0, ASYNC_CLIENT)[1], "[7, 7, 7] 300\n")

    def test_a_broker_refuses_connections_only_while_it_is_down(self):
        crash = self.scenario('[[fault]]\nat = "1s"\ncrash = "broker-1"\nfor = "10s"\n')
        _, output = self.python(0, """
import socket, time
for pause in 5, 60:
    time.sleep(pause)
    print(socket.socket().connect_ex(("127.0.0.1", 9092)))
""" + ASYNC_CLIENT, crash)
        self.assertEqual(output.split()[:2], ["111", "0"])

    def test_each_copy_and_each_restart_has_its_own_process_id(self):
        crash = self.scenario('[app]\ncopies = 2\ntimeout = "900s"\n[[fault]]\ncrash = "app-1"\n'
                              'when = { request = "ApiVersions" }\nfor = "1s"\n')
        _, output = self.python(0, "import os; print(os.getpid())" + ASYNC_CLIENT, crash)
        ids = [line for line in output.splitlines() if line.isdigit()]
        self.assertEqual(sorted(ids), ["102", "2", "202"])

    def test_a_session_and_its_replay_name_the_library_that_the_script_imports(self):
        (self.folder / "hangs.py").write_text("""
import os, time
from kafka import KafkaProducer
KafkaProducer(bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"], client_id="shop",
              api_version=(2, 5)).send("orders", b"book").get()
time.sleep(999)
""")
        verdict, _ = self.session(1, self.scenario('[app]\ntimeout = "5s"\n'), "--virtual-time",
                                  "--", DEBIAN_PYTHON, self.folder / "hangs.py")
        for each in verdict, json.loads(assize("replay", verdict["folder"], "--json").stdout):
            self.assertEqual(property_of(each, "app.progress")["responsible"]["library"],
                             "kafka-python")

    def test_a_program_with_threads_can_replace_itself(self):
        _, output = self.python(0, f"""
import os, sys, threading, time
threading.Thread(target=time.sleep, args=[9999]).start()
os.execv(sys.executable, [sys.executable, "-c", {ASYNC_CLIENT!r}])
""")
        self.assertEqual(output, "[7, 7, 7] 300\n")

    def test_whatever_needs_real_time_is_named_and_the_session_is_undecided(self):
        database = self.enterContext(socket.socket(socket.AF_UNIX))
        database.bind(str(self.folder / "db"))
        database.listen()
        verdict, _ = self.python(2, f"""
import contextlib, ctypes, socket
for address in ("10.1.2.3", 5432), ("127.0.0.1", 6379), ("db.example.com", 80):
    with contextlib.suppress(OSError):
        socket.create_connection(address)
assert socket.socket(socket.AF_UNIX).connect_ex({database.getsockname()!r}) != 0
ctypes.CDLL(None).syscall(159, 0)
""" + ASYNC_CLIENT)
        text = json.dumps(verdict)
        for name in "10.1.2.3:5432", "127.0.0.1:6379", "db.example.com", self.folder / "db":
            self.assertIn(f"reach {name}, which is outside the supervisor{ADVICE}", text)
        self.assertIn(f"system call adjtimex, which is not supported{ADVICE}", text)

    def test_the_application_is_an_ordinary_user_and_can_run_ldd(self):
        _, output = self.python(0, "import os; os.system('id -u; id -un; ldd /bin/sh')"
                                + ASYNC_CLIENT)
        self.assertRegex(output, r"(?s)^1000\nassize\n.*libc.so")

    def test_a_thread_that_polls_inside_a_lock_lets_a_waiter_have_it(self):
        _, output = self.python(0, """
import select, threading, time
lock, start = threading.Lock(), time.monotonic()
waiter = threading.Timer(1, lambda: lock.acquire() and lock.release())
waiter.start()
while waiter.is_alive() and time.monotonic() < start + 5:
    with lock:
        select.select([], [], [], 0)
print(int(time.monotonic() - start))
""" + ASYNC_CLIENT)
        self.assertEqual(output.split()[0], "1")

    def test_short_lines_in_a_pipe_take_no_time(self):
        line = "for i in $(seq 999); do echo $i; done | grep 1 >/dev/null && date -u +%T"
        _, output = self.python(0, f"import os; os.system({line!r})" + ASYNC_CLIENT)
        self.assertRegex(output, "^00:00:0[01]")

    def test_a_program_that_never_waits_is_stopped_at_the_cpu_limit(self):
        program = "import signal; signal.signal(15, signal.SIG_IGN)\nwhile True: pass"
        verdict, _ = self.python(2, ASYNC_CLIENT.replace("300", "0") + program, "--max-cpu", "1s")
        self.assertIn("--max-cpu 1s", json.dumps(verdict["notes"]))

    def test_what_cannot_work_is_rejected(self):
        for code, words, *arguments in [
                (64, "needs -- COMMAND"),
                (64, "--speed", "--speed", 2, "--", "true"),
                (64, "TLS or SASL", "--security", "ssl", "--", "true"),
                (127, "cannot start no-such-program", "--", "no-such-program")]:
            done = assize("serve", "--virtual-time", "--out", self.folder, *arguments)
            self.assertEqual(done.returncode, code, done.stderr)
            self.assertIn(words, done.stdout + done.stderr)

    def test_a_hunt_prints_a_command_that_repeats_its_failure_exactly(self):
        example = EXAMPLES / "commit_before_processing"
        done = assize("hunt", example / "scenario.toml", "--virtual-time", "--seed", 1, "--runs",
                      40, "--max-fail", 1, "-j", 1, "--out", self.folder / "hunt", "--",
                      DEBIAN_PYTHON, example / "buggy.py")
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        (kind,) = json.loads((self.folder / "hunt/hunt.json").read_text())["kinds"]
        self.assertEqual((kind["tries"], kind["failed_tries"]), (1, 1))
        again, _ = self.session(1, *shlex.split(kind["reproduce"])[2:])
        self.assertEqual(again["trace_hash"], kind["trace_hash"])


if __name__ == "__main__":
    if platform.machine() != "x86_64":
        print("skipped: the supervisor needs x86-64")
        sys.exit(77)
    unittest.main()
