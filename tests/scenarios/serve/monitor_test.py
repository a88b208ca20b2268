#!/usr/bin/env python3
"""The status and the metrics agree with real clients, and work with Debian's Prometheus.

    monitor_test.py PROGRAM
"""

import json
import re
import socket
import subprocess
import sys
import time
import unittest
import urllib.parse
import urllib.request

from serving import DEBIAN_PYTHON, PROGRAMS, ROOT, ServeTest, assize, property_of, violated

EXAMPLES = ROOT / "docs/examples"
PAGE = (ROOT / "docs/reference/sessions.md").read_text()


def samples(text: str) -> dict[str, float]:
    pairs = (line.rsplit(" ", 1) for line in text.split("\n") if line and line[0] != "#")
    return {series: float(value) for series, value in pairs}


def total(text: str, pattern: str) -> float:
    return sum(value for series, value in samples(text).items() if re.match(pattern, series))


def eventually(look):
    """Returns the first true result. The limit only keeps a failing test from hanging."""
    for _ in range(2400):
        if result := look():
            return result
        time.sleep(0.05)
    raise AssertionError("the condition never held")


class Status(ServeTest):
    def test_the_status_the_records_and_the_metrics_agree_with_real_clients(self):
        # The client reads a transaction that it leaves open.
        server = self.serve(self.scenario(), "--allow", "torn")
        client = self.enterContext(subprocess.Popen(
            [DEBIAN_PYTHON, PROGRAMS / "observed_client.py", f"127.0.0.1:{server.ports[0]}"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        seen = json.loads(client.stdout.readline())
        cluster = server.api("GET", "/api/cluster")
        self.assertEqual({str(node["id"]): node["address"] for node in cluster["nodes"]
                          if "broker" in node["roles"]}, seen["brokers"])
        self.assertEqual({topic["name"]: [[each["leader"], each["replicas"], each["isr"]]
                                          for each in topic["partitions"]]
                          for topic in cluster["topics"]}, seen["topics"])
        orders = next(topic for topic in cluster["topics"] if topic["name"] == "orders")
        self.assertEqual((orders["config"], orders["min_insync_replicas"]),
                         ({"min.insync.replicas": "2"}, 2))
        partition = orders["partitions"][0]
        self.assertEqual([partition["log_start"], partition["high_watermark"]], seen["offsets"])
        self.assertEqual((partition["last_stable_offset"], partition["log_ends"]), (303, [304] * 3))
        [group] = cluster["groups"]
        self.assertEqual([group["name"], group["state"], group["coordinator"],
                          [[each["id"], each["client_id"]] for each in group["members"]]],
                         seen["group"])
        self.assertEqual(group["members"][0]["assignment"], [{"topic": "orders", "partition": 0}])
        self.assertEqual(group["offsets"],
                         [{"topic": "orders", "partition": 0, "committed": 100, "lag": 204}])
        self.assertEqual([(each["transactional_id"], each["state"], each["partitions"])
                          for each in cluster["transactions"]],
                         [("tx", "Ongoing", [{"topic": "orders", "partition": 0}])])
        self.check_records(server)
        self.check_metrics(server.api("GET", "/metrics"))
        client.stdin.close()
        client.wait()
        self.assert_replays(server, server.stop())

    def check_records(self, server):
        records = server.api("GET", "/api/records?topic=orders&partition=0&last=100")["records"]
        self.assertEqual([each["offset"] for each in records], list(range(204, 304)))
        self.assertEqual([(each["value"]["text"], each["compression"]) for each in records[:96]],
                         [(f"{n:0100}", "gzip") for n in range(204, 300)])
        odd, committed, marker, unfinished = records[96:]
        self.assertEqual(odd["key"], {"hex": "ff00", "bytes": 2, "truncated": False})
        self.assertEqual(odd["value"], {"text": "€" * 341, "bytes": 3000, "truncated": True})
        self.assertEqual((odd["headers"][0]["key"]["text"], len(odd["headers"]),
                          odd["header_count"]), ("h0", 16, 20))
        self.assertEqual([(each["transactional"], each["control"])
                          for each in (odd, committed, marker, unfinished)],
                         [(False, None), (True, None), (True, "commit"), (True, None)])
        self.assertIsNone(unfinished["value"])
        server.api("GET", "/api/records?topic=orders&partition=1", status=404)

    def check_metrics(self, text: str):
        values = samples(text)
        self.assertEqual(values['kafka_consumergroup_lag{consumergroup="a\\"b\\\\c\\nd",'
                                'partition="0",topic="orders"}'], 204)
        self.assertEqual(values['kafka_server_brokertopicmetrics_messagesin_total{'
                                'instance="broker-1",topic="orders"}'], 304)
        self.assertEqual(total(text, "kafka_controller_kafkacontroller_activecontrollercount"), 1)
        self.assertEqual(total(text, r"kafka_network_\w+_requests_total.*EndTxn"), 1)
        self.assertEqual(total(text, "assize_request_duration_seconds_count.*EndTxn"), 1)
        check = subprocess.run(["promtool", "check", "metrics"], input=text, text=True,
                               capture_output=True, check=False)
        for line in (check.stdout + check.stderr).splitlines():
            self.assertRegex(line, r"^kafka_\w+ ")
        for name in re.findall(r"^# TYPE (\w+)", text, re.MULTILINE):
            self.assertIn(f"`{name}`", PAGE)

    def test_the_status_shows_cuts_and_has_topics_without_a_controller(self):
        for mode, control in ([], "controller-101"), (["--set", "cluster.zookeepers=1"], None):
            with self.subTest(mode):
                server = self.serve(self.scenario(), *mode)
                nodes = server.api("GET", "/api/cluster")["nodes"]
                [active] = [node["name"] for node in nodes if node["active_controller"]]
                self.assertEqual([node["name"] for node in nodes if node["zookeeper_leader"]],
                                 [] if control else ["zookeeper-1"])
                paused = "broker-2" if active == "broker-3" else "broker-3"
                for fault in ({"cut": {"from": ["broker-1"], "to": ["broker-2"], "one_way": True}},
                              {"pause": paused}, {"power_loss": active}):
                    server.api("POST", "/api/faults", fault)
                cluster = eventually(lambda: (now := server.api("GET", "/api/cluster")) and any(
                    node["state"] == "without_power" for node in now["nodes"]) and now)
                states = {node["name"]: node["state"] for node in cluster["nodes"]}
                self.assertEqual((states[paused], states[active]), ("paused", "without_power"))
                self.assertEqual(cluster["blocked_links"],
                                 [{"from": "broker-1", "to": "broker-2", "state": "cut"}])
                self.assertEqual([(each["name"], each["config"]) for each in cluster["topics"]],
                                 [("orders", {"min.insync.replicas": "2"})])
                silent = [f'up{{instance="{name}"}}' for name in (paused, active)]
                self.assertEqual({series: value for series, value
                                  in samples(server.api("GET", "/metrics")).items()
                                  if paused in series or active in series},
                                 dict.fromkeys(silent, 0))


class Prometheus(ServeTest):
    def test_prometheus_sees_under_replicated_partitions_rise_and_fall_with_a_crash(self):
        server = self.serve(self.scenario())
        config = self.folder / "prometheus.yml"
        config.write_text((EXAMPLES / "prometheus.yml").read_text()
                          .replace("127.0.0.1:9404", server.url.removeprefix("http://"))
                          .replace("alerts.yml", str(EXAMPLES / "alerts.yml")))
        with socket.create_server(("127.0.0.1", 0)) as free:
            address = f"127.0.0.1:{free.getsockname()[1]}"
        prometheus = self.enterContext(subprocess.Popen(
            ["prometheus", f"--config.file={config}", f"--storage.tsdb.path={self.folder}/data",
             f"--web.listen-address={address}", "--log.level=error"]))
        self.addCleanup(prometheus.kill)
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))

        def holds(query: str) -> bool:
            self.assertIsNone(prometheus.poll())
            try:
                url = f"http://{address}/api/v1/query?query={urllib.parse.quote(query)}"
                with direct.open(url) as reply:
                    return bool(json.load(reply)["data"]["result"])
            except OSError:  # It has not started yet.
                return False

        count = 'kafka_server_replicamanager_underreplicatedpartitions{instance="broker-1"}'
        eventually(lambda: holds(f"{count} == 0"))
        server.api("POST", "/api/faults", {"crash": "broker-2"})
        eventually(lambda: holds(f"{count} == 1"))
        self.assertTrue(holds('kafka_topic_partition_in_sync_replica{topic="orders"} == 2'))
        self.assertFalse(holds('kafka_server_replicamanager_leadercount{instance="broker-2"}'))
        eventually(lambda: holds('ALERTS{alertname="NodeDown",instance="broker-2"}'))
        server.api("DELETE", "/api/faults")
        eventually(lambda: holds(f"{count} == 0"))
        eventually(lambda: holds("kafka_server_replicamanager_isrexpands_total == 1"))


class History(ServeTest):
    def run_with_metrics(self, *arguments) -> tuple[dict, str]:
        """Returns the verdict, and the alerts of the run."""
        verdict = json.loads(
            assize("run", *arguments, "--out", self.folder, "--json", "--metrics").stdout)
        return verdict, subprocess.check_output(
            [sys.executable, EXAMPLES / "alerts.py", self.folder / "latest/metrics.txt"], text=True)

    def test_the_alerts_of_a_loss_are_those_of_the_same_faults_without_a_loss(self):
        lossy, alerts = self.run_with_metrics("acks_one_loses", "--seed", 1)
        self.assertIn("durability.acked-survives", violated(lossy))
        self.assertIn(alerts, PAGE)
        lost = property_of(lossy, "durability.acked-survives")["exposure"]["lost"]
        self.assertIn(f"loses {lost} acknowledged", PAGE)
        text = (self.folder / "latest/metrics.txt").read_text()
        self.assertEqual(set(re.findall(r'error="(\w+)",request="Produce"', text)), {"NONE"})
        safe, safe_alerts = self.run_with_metrics(
            "acks_one_loses", "--seed", 1, "--set", "producer.0.config.acks=all")
        self.assertEqual(violated(safe), set())
        self.assertEqual(safe_alerts, alerts)

    def test_metrics_change_no_trace_and_promtool_imports_them(self):
        for scenario in "exactly_once_under_fire", "zk_controller_crash":
            with self.subTest(scenario):
                assize("run", scenario, "--seed", 1, "--out", self.folder)
                file = self.folder / "metrics.txt"
                again = assize("replay", self.folder / "latest", "--metrics", file)
                self.assertEqual(again.returncode, 0, again.stderr)
                blocks = subprocess.check_output(
                    ["promtool", "tsdb", "create-blocks-from", "openmetrics", file,
                     self.folder / scenario], text=True)
                lines = [line for line in file.read_text().splitlines() if line[0] != "#"]
                self.assertIn(str(len(lines)), blocks.split())  # The number of samples.

    def test_a_run_with_too_many_samples_keeps_each_second_scrape(self):
        file = self.folder / "metrics.txt"
        scenario = self.scenario('[[topic]]\nname = "wide"\npartitions = 1000\n'
                                 'replication_factor = 3\n[[producer]]\ntopic = "orders"\nrate = 1')
        run = assize("run", scenario, "--seed", 1, "--out", self.folder, "--metrics", file,
                     "--set", "phases.faults=60s")
        lines = file.read_text().splitlines()
        self.assertLess(len(lines), 1_025_000)  # A scrape has 22 000 samples.
        times = [int(line.split()[2]) - 1_767_225_600 for line in lines
                 if line.startswith('up{instance="broker-1"}')]
        step = times[1] - times[0]
        self.assertEqual(times, list(range(times[0], times[-1] + 1, step)))
        self.assertGreater(step, 1)
        self.assertGreaterEqual(times[-1], 60)
        self.assertIn(f"Metrics for every {step} s", run.stdout)

    def test_a_shrunk_isr_and_an_unclean_election_fire_their_alerts(self):
        scenario = self.scenario("""
            [[producer]]
            topic = "orders"
            rate = 10
            config = { acks = "1" }
            [[fault]]
            at = "2s"
            cut = { from = ["broker-1"], to = ["broker-2", "broker-3"] }
            for = "9s"
            [[fault]]
            at = "10s"
            crash = "broker-1"
            for = "5s"
            """)
        # With min.insync.replicas=2 a follower stays eligible, so that its election is clean.
        for min_isr, more in ((2, {"UnderMinIsr"}),
                              (1, {"UncleanLeaderElection", "HighWatermarkWentBack"})):
            _, alerts = self.run_with_metrics(
                scenario, "--seed", 1, "--set", "phases.faults=18s",
                "--set", "topic.0.config.unclean.leader.election.enable=true",
                "--set", f"topic.0.config.min.insync.replicas={min_isr}")
            self.assertEqual(set(re.findall(r"(\w+) +fires", alerts)),
                             {"NodeDown", "UnderReplicatedPartitions", "IsrShrinks"} | more)


if __name__ == "__main__":
    unittest.main()
