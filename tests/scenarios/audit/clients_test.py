#!/usr/bin/env python3
"""The audit reads the files of Spring Boot, librdkafka and Java clients as these programs do.

    clients_test.py PROGRAM
"""

import sys
import tomllib
import unittest
from pathlib import Path

from audits import BAD_INPUT, Folder
from compare.client_settings import clients_in

PROGRAM = Path(sys.argv.pop(1)).resolve()
ACKS = "spring.kafka.producer.acks: "
CONSUMER = "spring.kafka.consumer."
FAST = f"---\nspring.config.activate.on-profile: fast\n{ACKS}1\n"


class ClientTest(unittest.TestCase):
    """A file is given in the order of `files`. The files in `beside` exist, but are not given."""

    def audit(self, files: dict[str, str], beside: dict[str, str] | None, option: str = "-v"):
        folder = Folder(PROGRAM)
        for name, text in (files | (beside or {})).items():
            (folder.path / name).parent.mkdir(exist_ok=True)
            (folder.path / name).write_text(text)
        done = folder.assize("audit", *files, "--runs=0", "--emit-scenario=e.toml", option)
        return done, folder.path / "e.toml"

    def read(self, files: dict[str, str], beside: dict[str, str] | None = None) -> dict:
        done, scenario = self.audit(files, beside)
        self.assertEqual(done.returncode, 0, done.stderr)
        output = {"output": " ".join(done.stdout.split())}
        return clients_in(tomllib.loads(scenario.read_text())) | output

    def rejection(self, files: dict[str, str], beside: dict[str, str] | None = None) -> str:
        done, _ = self.audit(files, beside)
        self.assertEqual(done.returncode, BAD_INPUT, done.stdout)
        return " ".join(done.stderr.split())

    def acks(self, files: dict[str, str], beside: dict[str, str] | None = None) -> str:
        return self.read(files, beside)["producer"]["acks"]


class SpringProfiles(ClientTest):
    def test_a_profile_that_the_environment_may_select_prevents_a_pass(self):
        for main, asks in (("a: b", True), ("spring.profiles.active: ${PROFILE:dev}", True),
                           ("spring.profiles.active: dev", False)):
            done, _ = self.audit({"application.yml": f"{main}\n{ACKS}all\n{FAST}"}, None, "--json")
            self.assertEqual("Name the active profile" in done.stdout, asks, main)

    def test_the_last_active_profile_wins_in_any_order_of_files(self):
        files = {"application-fast.yml": ACKS + "1", "application-prod.yml": ACKS + "all",
                 "application.yml": "spring.profiles.active: prod,fast"}
        self.assertEqual(self.acks(files), "1")
        self.assertEqual(self.acks(dict(reversed(files.items()))), "1")

    def test_a_group_or_the_default_selects_a_profile(self):
        for selection in ("{active: prod, group: {prod: [db, fast]}}", "{default: fast}"):
            text = f"spring.profiles: {selection}\n{ACKS}all\n{FAST}"
            self.assertEqual(self.acks({"application.yml": text}), "1")

    def test_a_later_selection_replaces_an_earlier_selection(self):
        text = f"spring.profiles.active: fast\n{ACKS}0\n---\nspring.profiles.active: b\n{FAST}"
        self.assertEqual(self.acks({"application.yml": text}), "0")

    def test_a_profile_file_can_have_any_keys(self):
        for text in ("server:\n  port: 8081\n", "debug: true\n", "# Nothing yet.\n", ""):
            files = {"application-dev.yml": text, "application.yml": ACKS + "1"}
            self.assertEqual(self.acks(files), "1")

    def test_a_profile_file_decides_a_placeholder(self):
        base = f"spring.profiles.active: prod\n{ACKS}${{shop.acks:all}}"
        files = {"application-prod.yml": "shop:\n  acks: 1", "application.yml": base}
        self.assertEqual(self.acks(files), "1")

    def test_a_given_file_does_not_replace_the_selected_profile(self):
        files = {"application.yml": f"spring.profiles.active: fast\n{FAST}",
                 "application-dev.yml": ACKS + "all"}
        self.assertEqual(self.acks(files), "1")

    def test_the_user_can_choose_one_profile_by_its_file(self):
        files = {"application.yml": "spring.profiles.active: dev", "application-a.yml": ACKS + "1"}
        read = self.read(files, {"application-dev.yml": ACKS + "0"})
        self.assertEqual(read["producer"]["acks"], "1")
        self.assertIn("The profile a is active, because its file is given", read["output"])

    def test_an_open_choice_of_profiles_is_rejected(self):
        for files in ({"application-a.yml": ACKS + "1", "application-b.yml": ACKS + "all"},
                      {"application.yml": f"spring.profiles.active: ${{P}}\n{ACKS}all\n{FAST}"}):
            self.assertRegex(self.rejection(files), "yml:1:1: .* depend on the profile")

    def test_a_file_that_spring_also_reads_must_be_given(self):
        files = {"application.yml": f"{ACKS}all\nspring.profiles.active: prod"}
        for name in ("application-prod.yml", "application.properties", "config/application.yml"):
            self.assertRegex(self.rejection(files, {name: ACKS + "1"}),
                             rf"application.yml:\d:1: Spring Boot also reads {name}")

    def test_an_import_is_rejected_unless_it_is_optional_and_absent(self):
        def importing(location):
            return {"application.yml": f"{ACKS}all\nspring.config.import: '{location}'"}
        for location in ("classpath:k.yml", "optional:k.yml", "optional:configserver:"):
            self.assertIn("application.yml:2:1: spring.config.import",
                          self.rejection(importing(location), {"k.yml": ACKS + "1"}))
        self.assertIn("optional files", self.read(importing("optional:file:absent.yml"))["output"])

    def test_what_spring_rejects_or_decides_at_run_time_is_rejected(self):
        for text in ("---\nspring.config.activate.on-cloud-platform: kubernetes",
                     "---\nspring.config.activate.on-profile: a & b | c",
                     "---\nspring.config.activate.on-profile: a\nspring.profiles.include: b",
                     ACKS + "1", "spring.kafka.producer.ACKS: 1",
                     CONSUMER + "enable-auto-commit: 0"):
            self.assertRegex(self.rejection({"application.yml": f"{ACKS}all\n{text}\n"}),
                             r"application.yml:\d:1")


class SpringValues(ClientTest):
    def test_a_common_isolation_level_has_no_effect(self):
        read = self.read({"a.yml": "spring.kafka.properties.isolation.level: read_committed"})
        self.assertNotIn("isolation.level", read["consumer"])
        self.assertIn("isolation.level has no effect", read["output"])

    def test_booleans_have_many_spellings(self):
        for text, meaning in (("no", "false"), ("yes", "true"), ("'ON'", "true")):
            read = self.read({"a.yml": f"{CONSUMER}enable-auto-commit: {text}"})
            self.assertEqual(read["consumer"]["enable.auto.commit"], meaning)

    def test_names_and_amounts_have_many_spellings(self):
        read = self.read({"application.yml": """
            spring.kafka:
              producer:
                properties: {"[linger.ms]": 5_000, enable.idempotence: off}
                batch-size: 32 KB
              consumer: {groupId: g, ENABLE_AUTO_COMMIT: true, fetch-max-wait: 1s}"""})
        self.assertEqual(read["producer"], {"linger.ms": "5000", "enable.idempotence": "false",
                                            "batch.size": "32768"})
        self.assertEqual(read["consumer"]["fetch.max.wait.ms"], "1000")
        self.assertEqual(read["consumer"]["enable.auto.commit"], "true")

    def test_the_error_for_a_duration_names_its_form(self):
        for text in ("1.5s", "2 s", "2min"):
            self.assertRegex(self.rejection({"a.yml": f"{CONSUMER}auto-commit-interval: {text}"}),
                             "a.yml:1:1: .*auto-commit-interval; expected a whole number and a")

    def test_a_manual_ack_mode_is_an_assumption_and_excludes_automatic_commits(self):
        mode = "spring.kafka.listener.ack-mode: manual_immediate\n"
        self.assertIn("calls acknowledge() only after", self.read({"a.yml": mode})["output"])
        self.assertIn("a.yml:1:1: Spring rejects a manual ack-mode",
                      self.rejection({"a.yml": f"{mode}{CONSUMER}enable-auto-commit: true"}))

    def test_a_client_outside_spring_kafka_is_an_open_question(self):
        def is_asked(text):
            done, _ = self.audit({"a.yml": text}, None, "--json")
            return "outside spring.kafka" in done.stdout
        self.assertTrue(is_asked(f"shop.kafka.acks: 0\n{ACKS}all"))
        self.assertTrue(is_asked(f"spring.cloud.stream.bindings.out.destination: t\n{ACKS}all"))
        self.assertFalse(is_asked(f"shop.kafka.acks: 0\n{ACKS}${{shop.kafka.acks}}"))


class Properties(ClientTest):
    def test_a_group_ignores_the_key_of_the_legacy_consumer(self):
        read = self.read({"rdkafka.conf": "group.id=g\nauto.commit.enable=false\n"})
        self.assertEqual(read["consumer"]["stores early"], "true")
        self.assertIn("auto.commit.enable has no effect", read["output"])

    def test_a_key_that_only_java_has_is_rejected_for_librdkafka(self):
        self.assertIn("rdkafka.conf:2:1: librdkafka rejects the Java client's key max.block.ms",
                      self.rejection({"rdkafka.conf": "acks=1\nmax.block.ms=5\n"}))

    def test_a_key_before_a_blank_can_have_escapes(self):
        self.assertEqual(self.acks({"p.properties": "linger.ms=1\n\\u0061cks 1\n"}), "1")

    def test_a_java_client_can_have_the_name_of_a_spring_file(self):
        self.assertEqual(self.acks({"application.properties": "acks=1\n"}), "1")


if __name__ == "__main__":
    unittest.main()
