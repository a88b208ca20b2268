#!/usr/bin/env python3
"""The audit reads Compose files as Compose does, and containers as their images do.

    containers_test.py PROGRAM
"""

import json
import sys
import tomllib
import unittest
from pathlib import Path

from audits import BAD_INPUT, Folder

PROGRAM = Path(sys.argv.pop(1)).resolve()
DATA = "/var/lib/kafka/data"
APACHE, CONFLUENT, BITNAMI = "apache/kafka:4.1.0", "confluentinc/cp-kafka:8.1.0", "bitnami/kafka"
MIN_ISR, UNCLEAN = "min.insync.replicas", "unclean.leader.election.enable"
TWO = "KAFKA_MIN_INSYNC_REPLICAS: 2"
TOPIC = ("apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: {name: %s}\n"
         "spec: {partitions: 1, replicas: 1}\n")


def compose(*lines: str, image: str = CONFLUENT, variables: str = "") -> str:
    """Returns a file with one broker. The first of the lines is line 5."""
    return (f"services:\n  k:\n    image: {image}\n"
            f"    environment: {{KAFKA_PROCESS_ROLES: 'broker,controller', {variables}}}\n" +
            "".join(f"    {line}\n" for line in lines))


class Reading(unittest.TestCase):
    def run_audit(self, files: dict, arguments: tuple):
        self.folder = Folder(PROGRAM)
        for name, text in files.items():
            path = self.folder.path / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(text if isinstance(text, bytes) else text.encode())
        return self.folder.assize("audit", *(arguments or ["compose.yaml"]), "--runs=0", "--json",
                                  "--emit-scenario=read.toml")

    def read(self, text: str, others: dict = {}, *arguments: str) -> dict:
        """Returns the settings of the brokers, and sets `volumes`, `topics` and `notes`."""
        done = self.run_audit({"compose.yaml": text} | others, arguments)
        self.assertEqual(done.returncode, 0, done.stderr)
        result = json.loads(done.stdout)
        self.volumes = [node["volume"] for node in result["read"]["nodes"]]
        self.topics = [name for group in result["read"]["groups"] for name in group["topics"]]
        self.questions = result["questions"]
        self.notes = " ".join(note["text"] for note in result["assumed"] + result["ignored"])
        return tomllib.loads((self.folder.path / "read.toml").read_text())["cluster"]["config"]

    def has_volume(self, *arguments) -> bool:
        self.read(*arguments)
        return all(self.volumes)

    def assert_rejected(self, error: str, text: str, others: dict = {}, *arguments: str):
        done = self.run_audit({"compose.yaml": text} | others, arguments)
        self.assertEqual(done.returncode, BAD_INPUT, done.stderr)
        self.assertRegex(done.stderr, error)


class EnvFiles(Reading):
    USER = compose(variables="KAFKA_MIN_INSYNC_REPLICAS: '${LEAST:-3}'")

    def test_an_env_file_can_have_colons(self):
        text = 'KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: "true"\n'
        self.assertEqual(self.read(compose("env_file: k.env"), {"k.env": text})[UNCLEAN], "true")

    def test_dotenv_has_the_syntax_of_compose(self):
        for text in ("LEAST: 2", "export\tLEAST=2", "N=2\nLEAST=${N}", "LEAST = '2' # Two.",
                     'LEAST=2\nTEXT="a\nLEAST=1\n"', "\ufeffLEAST=2\r\n"):
            with self.subTest(text):
                self.assertEqual(self.read(self.USER, {".env": text})[MIN_ISR], "2")

    def test_single_quotes_prevent_expansion(self):
        self.assert_rejected("k.env:1:", compose("env_file: k.env"),
                             {".env": "N=2\n", "k.env": "KAFKA_MIN_INSYNC_REPLICAS='$N'\n"})

    def test_a_line_that_cannot_be_read_stops_the_audit(self):
        for line in ("LEAST 2", 'LEAST="2', "- LEAST=2"):
            with self.subTest(line):
                self.assert_rejected(r"\.env:3:", self.USER, {".env": f"A='a\nb'\n{line}\n"})
        self.assert_rejected(r"\.env.*UTF-16", self.USER, {".env": "LEAST=2\n".encode("utf-16")})

    def test_an_error_names_the_line_of_the_variable(self):
        self.assert_rejected("k.env:4:.*invalid value", compose("env_file: k.env"),
                             {"k.env": "A='a\nb'\n\nKAFKA_MIN_INSYNC_REPLICAS: many\n"})


class Merging(Reading):
    BASE = compose(f"volumes: ['data:{DATA}']", variables=TWO)

    def merged(self, line: str, base: str = BASE, others: dict = {}) -> tuple:
        files = {"more/later.yml": f"services:\n  {line}\n"} | others
        return base, files, "compose.yaml", "more/later.yml"

    def test_tags_remove_volumes(self):
        self.assertTrue(self.has_volume(*self.merged("k: {volumes: ['./s:/s']}")))
        self.assertFalse(self.has_volume(*self.merged("k: {volumes: !reset []}")))
        self.assertFalse(self.has_volume(*self.merged("k: {volumes: !override ['./s:/s']}")))

    def test_a_tag_removes_a_variable(self):
        line = "k: {environment: {KAFKA_MIN_INSYNC_REPLICAS: !reset null}}"
        self.assertNotIn(MIN_ISR, self.read(*self.merged(line)))

    def test_a_tag_removes_a_service(self):
        self.read(*self.merged("j: !reset null", self.BASE + "  j: {extends: k}\n"))
        self.assertEqual(len(self.volumes), 1)

    def test_a_removed_voter_is_not_assumed_to_run_elsewhere(self):
        base = compose(variables="KAFKA_CONTROLLER_QUORUM_VOTERS: '1@k:9093,2@j:9093'")
        self.assert_rejected(":4:.*names j, which Compose does not start",
                             *self.merged("j: !reset null", base + "  j: {extends: k}\n"))

    def test_the_override_file_next_to_the_file_is_read(self):
        text = f"services:\n  k:\n    environment: {{{TWO}}}\n"
        self.assertEqual(self.read(compose(), {"compose.override.yaml": text})[MIN_ISR], "2")
        self.assertIn("compose.override.yaml overrides compose.yaml", self.notes)
        self.read(compose(), {"compose.override.yaml": "# Nothing yet.\n"})
        self.assert_rejected("override.yaml:", compose(), {"compose.override.yaml": "a: [\n"})

    def test_the_paths_of_all_files_start_at_the_first_file(self):
        files = {"k.env": TWO, "more/k.env": "KAFKA_MIN_INSYNC_REPLICAS=3"}
        read = self.read(*self.merged("k: {env_file: k.env}", compose(), files))
        self.assertEqual(read[MIN_ISR], "2")

    def test_an_override_of_deploy_keeps_the_replicas(self):
        self.read(*self.merged("k: {deploy: {mode: replicated}}", compose("deploy: {replicas: 2}")))
        self.assertEqual(len(self.volumes), 2)

    def test_volumes_from_lends_volumes(self):
        lender = f"  data: {{image: busybox, volumes: ['d:{DATA}']}}\n"
        self.assertTrue(self.has_volume(compose("volumes_from: ['data:rw']") + lender))
        self.assert_rejected(":5:", compose("volumes_from: ['container:data']"))

    def test_dotenv_selects_profiles(self):
        text = compose() + "  j: {extends: k, profiles: [large]}\n"
        self.read(text, {".env": "COMPOSE_PROFILES=large\n"})
        self.assertEqual(len(self.volumes), 2)
        text = compose("profiles: [a]") + f"  j: {{image: {APACHE}, profiles: [b]}}\n"
        self.assert_rejected(":5:.*COMPOSE_PROFILES", text)

    def test_what_could_hide_a_service_stops_the_audit(self):
        for error, text in ((":5:.*repeats the key in line 2", compose() + "  k: {image: a}\n"),
                            (":5:.*repeats the key in line 1", compose() + compose()),
                            (":5:.*top-level", compose() + f"j: {{image: {APACHE}}}\n"),
                            (":1:.*docker compose config", "include: [more/kafka.yml]\n"),
                            (":5:.*tag", compose("hostname: !vault a"))):
            with self.subTest(error):
                self.assert_rejected(error, text)
        self.assert_rejected("COMPOSE_FILE", compose(), {".env": "COMPOSE_FILE=compose.yaml:b.yml"})


class Images(Reading):
    FILE = {"s.properties": "process.roles=broker,controller\nmin.insync.replicas=2\n"}

    def test_a_mounted_file_counts_only_where_the_image_reads_it(self):
        for image, folder, counts in ((CONFLUENT, "/etc/kafka", False),
                                      (APACHE, "/etc/kafka/docker", False),
                                      (APACHE, "/opt/kafka/config", False),
                                      (APACHE, "/mnt/shared/config", True),
                                      (BITNAMI, "/etc/kafka", False),
                                      (BITNAMI, "/bitnami/kafka/config", True)):
            with self.subTest(image=image, folder=folder):
                mount = f"volumes: ['./s.properties:{folder}/server.properties']"
                read = self.read(compose(mount, image=image), self.FILE)
                self.assertEqual(MIN_ISR in read, counts)
                self.assertEqual("does not start Kafka with it" in self.notes, not counts)

    def test_bitnami_finds_a_file_in_a_mounted_folder(self):
        text = compose("volumes: ['./k:/bitnami/kafka']", image=BITNAMI)
        files = {"k/config/server.properties": self.FILE["s.properties"]}
        self.assertEqual(self.read(text, files)[MIN_ISR], "2")

    def test_bitnami_has_only_some_aliases(self):
        variables = "KAFKA_NUM_REPLICA_FETCHERS: 2, KAFKA_SHARE_STATE_MIN_ISR: 2"
        self.read(compose(image=BITNAMI, variables=variables))
        self.assertIn("The image ignores KAFKA_SHARE_STATE_MIN_ISR", self.notes)
        self.assertFalse(self.has_volume(compose("volumes: ['d:/bitnami']", image=BITNAMI,
                                                 variables="KAFKA_LOGS_DIRS: /logs")))

    def test_the_volume_of_an_image_hides_a_parent_volume(self):
        for image in (APACHE, "confluentinc/confluent-local:8.1.0", CONFLUENT + "@sha256:1"):
            with self.subTest(image):
                self.assertFalse(self.has_volume(compose(
                    "volumes: ['d:/var/lib/kafka']", image=image,
                    variables=f"KAFKA_LOG_DIRS: {DATA}")))

    def test_log_dir_counts_only_if_the_image_does_not_set_log_dirs(self):
        for image, counts in ((CONFLUENT, False), (APACHE, True)):
            text = compose("volumes: ['d:/data']", image=image, variables="KAFKA_LOG_DIR: /data")
            self.assertEqual(self.has_volume(text), counts)

    def test_apache_without_variables_has_the_logs_of_its_default_file(self):
        self.assertTrue(self.has_volume(
            f"services:\n  k: {{image: {APACHE}, volumes: ['./d:/tmp/kraft-combined-logs']}}\n"))

    def test_a_mounted_script_is_read(self):
        text = compose("command: /s/start.sh", "volumes: ['./s:/s']")
        script = "export KAFKA_MIN_INSYNC_REPLICAS=2\nexec /etc/confluent/docker/run\n"
        self.assertEqual(self.read(text, {"s/start.sh": script})[MIN_ISR], "2")
        text = compose("volumes: ['./i.sh:/docker-entrypoint-initdb.d/i.sh']", image=BITNAMI)
        self.assert_rejected("i.sh:2:", text, {"i.sh": "\necho min.insync.replicas=1 >> s\n"})

    def test_a_mounted_script_creates_topics(self):
        text = compose() + "  init: {image: a, command: sh /t.sh, volumes: ['./t.sh:/t.sh']}\n"
        self.read(text, {"t.sh": "kafka-topics --create --topic orders --replication-factor 1\n"})
        self.assertIn("orders", self.topics)


class Documents(Reading):
    def test_each_document_can_have_a_byte_order_mark(self):
        topics = "---\n".join("\ufeff" + TOPIC % name for name in ("clicks", "orders"))
        self.read(compose(), {"t.yaml": topics}, "compose.yaml", "t.yaml")
        self.assertIn("orders", self.topics)

    def test_resources_without_a_separator_stop_the_audit(self):
        self.assert_rejected("t.yaml:6:.*---", compose(), {"t.yaml": TOPIC % "a" + TOPIC % "b"},
                             "compose.yaml", "t.yaml")


class UnreadTopics(Reading):
    def test_a_script_that_the_audit_cannot_follow_prevents_a_pass(self):
        create = "--create --topic %s --replication-factor 1"
        described = ("Topic: b\tPartitionCount: 1\tReplicationFactor: 1\tConfigs:\n"
                     "\tTopic: b\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n")
        for script, asks in ((f"kafka-topics {create % 'a'}; kafka-console-producer --topic b", 0),
                             (f"T=kafka-topics; $$T {create % 'a'}; $$T {create % 'b'}", 1),
                             (f"kafka-topics {create % 'a'}; kafka-configs --alter --topic a", 1),
                             (f"kafka-topics {create % 'a'}; kafka-topics --create --topic b", 1)):
            with self.subTest(script):
                text = compose() + f"  init:\n    image: alpine\n    command: sh -c '{script}'\n"
                self.read(text)
                self.assertIn("a", self.topics)
                self.assertEqual(len(self.questions), asks, self.questions)
                self.read(text, {"topics.txt": described}, "compose.yaml", "topics.txt")
                self.assertEqual(self.questions, [])

    def test_a_file_with_only_networks_belongs_to_the_project(self):
        self.read(compose(), {"common.yml": "networks: {a: {}}\n"}, "common.yml", "compose.yaml")
        self.assertEqual(len(self.volumes), 1)


if __name__ == "__main__":
    unittest.main()
