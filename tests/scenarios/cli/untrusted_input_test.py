"""Gives the program hostile scenarios, plans, folders and configurations. See SECURITY.md.

    untrusted_input_test.py PROGRAM
"""

import json
import os
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
BAD_INPUT, UNAVAILABLE = 65, 69
SECRET = "a-private-line"
# Tests append lines. The first of them has the number 7.
SCENARIO = """cluster = { brokers = 1, roles = "combined", timeouts = "short" }
phases = { warm_up = "1s", faults = "1s" }
topic = [{ name = "orders", replication_factor = 1 }]
[[producer]]
topic = "orders"
rate = 5
"""
COMPOSE = "services:\n  kafka:\n    image: apache/kafka:4.0.0\n"


class HostileFolder(unittest.TestCase):
    """The input is in `in/`. The file `secret` is outside it, and `in/link` leads there."""

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.secret = self.write("secret", SECRET)
        self.write("in/s.toml", SCENARIO)
        self.link("in/link")
        self.write("in/jars/kafka_2.13-4.4.0.jar", "")
        for name in "java", "mvn":
            self.write(f"bin/{name}", '#!/bin/sh\n[ "$1" = --version ] && echo openjdk 17 && exit\n'
                       f'echo "$@" >>{self.folder}/started; exit 1\n').chmod(0o755)
        self.env = os.environ | {"JAVA_HOME": self.folder, "XDG_CACHE_HOME": self.folder,
                                 "PATH": f"{self.folder}/bin:/usr/bin:/bin"}

    def write(self, name: str, text: str) -> Path:
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def read(self, name: str) -> str:
        return (self.folder / name).read_text()

    def link(self, name: str):
        self.write(name, "").unlink()
        (self.folder / name).symlink_to(self.secret)

    def assize(self, line: str, code=0) -> str:
        done = subprocess.run([PROGRAM, *shlex.split(line)], cwd=self.folder, env=self.env,
                              capture_output=True, encoding="utf-8", timeout=120)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def assert_refused(self, line: str, error: str):
        with self.subTest(line, error=error):
            said = self.assize(line, BAD_INPUT)
            self.assertRegex(said, error)
            self.assertNotIn(SECRET, said)
            self.assertFalse((self.folder / "started").exists())

    def plan(self) -> str:
        self.assize("run in/s.toml")
        return self.read("out/latest/plan.toml")


class Scenarios(HostileFolder):
    def test_a_producer_reads_only_below_the_folder_of_the_scenario(self):
        self.write("in/.git/config", SECRET)
        self.write("inside/a", SECRET)
        for name in self.secret, "../secret", "link", ".git/config", "../inside/a":
            self.write("in/s.toml", f'{SCENARIO}file = "{name}"')
            self.assert_refused("run in/s.toml", "s.toml:7:8: .*--allow-files")
            self.write("in/s.toml", f'{SCENARIO}binary_file = "{name}"')
            self.assert_refused("run in/s.toml", "s.toml:7:15: .*--allow-files")

    def test_the_command_line_allows_a_file_and_the_printed_command_does_too(self):
        self.assize("run in/s.toml --set producer.0.file=secret")
        self.write("in/s.toml", SCENARIO + 'file = "link"')
        self.assize("run --allow-files secret in/s.toml")
        self.assertIn(SECRET, self.read("out/latest/plan.toml"))
        verdict = json.loads(self.read("out/latest/verdict.json"))
        self.assize(verdict["reproduce"].removeprefix("assize "))

    def test_an_unknown_setting_keeps_its_value_only_if_the_command_line_names_it(self):
        self.write("in/s.toml", SCENARIO)
        self.write("in/server.properties", "num.partitions=1\nmy.flag=true\n")
        line = "run in/s.toml --broker-config in/server.properties"
        self.assize(line)
        self.assertIn('"my.flag" = "[hidden]"', self.read("out/latest/plan.toml"))
        self.assize(line + " --allow-setting my.flag")
        self.assertIn('"my.flag" = "true"', self.read("out/latest/plan.toml"))
        self.assize("replay out/latest --allow-setting my.flag")

    def test_a_real_node_loads_a_class_only_if_the_command_line_names_the_setting(self):
        self.write("in/s.toml", SCENARIO.replace(
            "brokers = 1", 'brokers = 1, config = { "metric.reporters" = "a.Reporter" }'))
        line = "run in/s.toml --on kafka:in/jars --real-time"
        self.assert_refused(line, "s.toml: metric.reporters .*--allow-setting metric.reporters")
        self.assize(line + " --allow-setting metric.reporters", BAD_INPUT)  # The fake JVM exits.
        self.assertIn("kafka", self.read("started"))

    def test_a_varied_value_is_not_trusted_like_an_option(self):
        for line in ('"producer.0.file" = ["secret"]',
                     '''"producer.0" = ['{ topic = "orders", rate = 5, file = "secret" }']''',
                     """'producer.0.file="secret" #' = [1]"""):
            self.write("in/s.toml", f"{SCENARIO}[hunt.vary]\n{line}")
            self.assert_refused("hunt in/s.toml --runs 1 -j1", "s.toml:8:.*--allow-files")

    def test_the_name_in_a_plan_does_not_choose_the_output_folder(self):
        self.write("in/p.toml", self.plan().replace('scenario = "s"', 'scenario = "../s"'))
        self.assert_refused("run in/p.toml", r"p.toml:\d+:.*without '/'")

    def test_serve_reads_no_key_store_outside_the_folder(self):
        self.write("in/t.toml", '[cluster.config]\n"ssl.keystore.location" = "secret"\n'
                                '"ssl.keystore.type" = "PEM"')
        self.write("in/b.properties", "\nssl.truststore.location=secret\nssl.truststore.type=PEM")
        for files in "in/t.toml", "--broker-config in/b.properties":
            self.assert_refused(f"serve {files} --security ssl --port 0 --for 1ms",
                                files.split()[-1] + ":2: .*--allow-files")


class Jars(HostileFolder):
    def test_a_plan_does_not_choose_a_folder(self):
        plan = self.plan()
        for line in 'on = "kafka:in/jars"', 'clients = "java:in/jars"':
            self.write("in/p.toml", f"{line}\n{plan}")
            for command in "run", "replay", "shrink", "confirm", "hunt --runs 1 -j1":
                self.assert_refused(f"{command} in/p.toml", "p.toml:1:.*--allow-jars in/jars")

    def test_an_upgrade_does_not_choose_a_folder(self):
        for lines in ('[kafka]\nreleases = { nodes = "in/jars" }',
                      '[[fault]]\nrolling_restart = { release = "in/jars" }\nat = "0s"'):
            self.write("in/s.toml", SCENARIO + lines)
            self.assert_refused("run in/s.toml --on kafka:4.4.0", "s.toml:8:.*--allow-jars")

    def test_the_command_line_replaces_or_allows_one_folder(self):
        self.write("in/p.toml", 'on = "kafka:in/jars"\n' + self.plan())
        self.assize("run in/p.toml --on model")
        self.assert_refused("run in/p.toml --allow-jars in", "--allow-jars in/jars")
        self.assize("run in/p.toml --real-time --allow-jars ./in/jars/", BAD_INPUT)  # Java fails.
        self.assertIn("in/jars", self.read("started"))

    def test_a_cache_with_other_jars_is_not_executed(self):
        self.write("assize/jars-4.4.0/kafka_2.13-4.4.0.jar", "")
        said = self.assize("run in/s.toml --on kafka:4.4.0 --real-time", UNAVAILABLE)
        self.assertIn("SHA-256", said)
        self.assertFalse((self.folder / "started").exists())

    def test_maven_checks_sums_and_has_a_fixed_plugin(self):
        self.assize("run in/s.toml --on kafka:4.4.0 --real-time", UNAVAILABLE)
        self.assertRegex(self.read("started"), r"--strict-checksums.*dependency-plugin:\d")

    def test_without_a_home_the_cache_is_not_in_the_current_folder(self):
        self.env |= {"HOME": "", "XDG_CACHE_HOME": ""}
        self.write(".cache/assize/jars-4.4.99/kafka_2.13-4.4.99.jar", "")
        self.write("started", "")
        self.assize("run in/s.toml --on kafka:4.4.99 --real-time", UNAVAILABLE)
        self.assertNotIn(".jar", self.read("started"))


class Folders(HostileFolder):
    def test_a_link_does_not_lead_out_of_a_run_folder(self):
        self.plan()
        self.link("out/latest/plan.toml")
        for command in "timeline {} -o a.html", "replay {}", "shrink {}", "confirm {}":
            self.assert_refused(command.format("out/latest"), "plan.toml .*--allow-files")

    def test_a_link_does_not_redirect_a_file_that_is_written(self):
        self.plan()
        self.link("out/latest/a.txt.part")
        self.assize("timeline out/latest -o out/latest/a.txt")
        self.assertEqual(self.read("secret"), SECRET)

    def test_a_link_does_not_lead_out_of_a_corpus(self):
        self.link("in/corpus/a.toml")
        self.assert_refused("hunt in/s.toml --runs 1 --corpus in/corpus", "a.toml .*--allow-files")

    def test_a_link_in_a_corpus_does_not_redirect_a_new_entry(self):
        self.assize("run acks_one_loses", 1)
        add = "corpus add out/latest --strict --corpus in/corpus"
        self.assize(add)
        entry = next(self.folder.glob("in/corpus/*/*.toml"))
        entry.unlink()
        entry.parent.rmdir()
        entry.parent.symlink_to(self.folder)
        self.assertIn("leaves the corpus", self.assize(add, 74))

    def test_a_shard_chooses_neither_the_source_nor_the_target_of_a_copy(self):
        self.assize("hunt in/s.toml --runs 1 --seed 1 -j1 --out in", 2)  # It has no fault.
        shard = json.loads(self.read("in/hunt.json"))
        kind = dict.fromkeys("property signature summary expected observed unpromised reproduce "
                             "scenario".split(), "a")
        kind |= {"runs": 1, "seeds": [1], "also": [], "trace_hash": shard["trace_hash"],
                 "plan": "in/s.toml", "known": False, "faults": 0, "faults_found": 0,
                 "shrink_runs": 0}
        for change, error in (({"plan": "secret"}, "--allow-files"),
                              ({"plan": "in/link"}, "--allow-files"),
                              ({"property": "../.."}, "not paths"),
                              ({"signature": "../../../a"}, "not paths")):
            self.write("in/hunt.json", json.dumps(shard | {"kinds": [kind | change]}))
            self.assert_refused("hunt --merge in --out out/merged", f"hunt.json: .*{error}")
        (self.folder / "in/later").symlink_to("../out/merged/corpus/../../../secret")
        self.write("in/hunt.json", json.dumps(shard | {"kinds": [kind | {"plan": "in/later"}]}))
        self.assize("hunt --merge in --out out/merged", 1)
        self.assertFalse((self.folder / "out/merged/corpus/a/a.toml").exists())

    def test_a_link_does_not_choose_the_folder_that_a_run_replaces(self):
        self.write("other/nodes/file", SECRET)
        (self.folder / "in/s-1").symlink_to("../other")
        self.assize("run in/s.toml --out in")
        self.assertEqual(self.read("other/nodes/file"), SECRET)

    def test_a_link_does_not_send_a_shrunk_plan_to_a_device(self):
        self.write("in/s.toml", SCENARIO + 'config = { "enable.idempotence" = false }\n[[fault]]\n'
                   'at = "0s"\nmessage = { api = "Produce", side = "response", fate = "drop" }\n')
        self.plan()
        (self.folder / "out/latest/shrunk.toml").symlink_to("/dev/null")
        self.assert_refused("shrink out/latest --strict --budget 1s", "shrunk.toml .*--allow-files")


class Audit(HostileFolder):
    AUDIT = "audit in/c.yml --runs 0 --emit-scenario a.toml"

    def test_a_compose_file_reads_only_its_own_project(self):
        self.write("secret", "num.partitions=2\n")
        self.write("base.yml", COMPOSE)
        for line in ("env_file: ../secret", "env_file: link",
                     "extends: { file: ../base.yml, service: kafka }",
                     "volumes: [../secret:/etc/kafka/server.properties]"):
            self.write("in/c.yml", f"{COMPOSE}    {line}\n")
            self.assert_refused(self.AUDIT, "c.yml:4:.*--allow-files")
        self.write("in/c.yml", COMPOSE)
        self.link("in/.env")
        self.assert_refused(self.AUDIT, r"\.env .*--allow-files")

    def test_the_option_or_a_git_repository_extends_the_project(self):
        self.write("in/c.yml", COMPOSE + "    env_file: ../secret\n")
        self.assize(self.AUDIT + " --allow-files .")
        self.write(".git/config", "")
        self.assize(self.AUDIT)
        self.env["HOME"] = self.folder
        self.assert_refused(self.AUDIT, "--allow-files")

    def test_a_command_config_names_no_code_and_no_outside_file(self):
        audit = "audit --bootstrap-server 127.0.0.1:1 --command-config in/c"
        for line, option in (("sasl.kerberos.kinit.cmd=touch started", "commands"),
                             ("sasl.kerberos.principal=a; touch started", "commands"),
                             ('sasl.jaas.config=M required keyTab="in/$(>started)";', "commands"),
                             ("ssl.engine.location=in/a.so", "commands"),
                             ("ssl.providers=in/a.so", "commands"),
                             ("ssl.key.location=secret", "files"),
                             ("ssl.keystore.location=secret", "files")):
            self.write("in/c", f"security.protocol=SASL_PLAINTEXT\n{line}\n")
            self.assert_refused(audit, f"in/c:2:.*--allow-{option}")
        self.write("in/c", "sasl.kerberos.kinit.cmd=true\nsasl.unknown=1\n")
        self.assert_refused(audit + " --allow-commands", "in/c:2:.*sasl.unknown")


if __name__ == "__main__":
    unittest.main()
