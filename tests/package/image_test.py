#!/usr/bin/python3
"""Builds the image and runs the services of the Compose example, without a Docker engine.

    sudo tests/package/image_test.py build/packages [BASE]

BASE is a minimal Debian 12 from debootstrap. Without it, the test makes one. The containers share
the network of this machine, so ports 8080 and 9092 to 9094 must be free.
"""

import os
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
EXAMPLE = ROOT / "docs/examples/compose"
SERVICES = yaml.safe_load((EXAMPLE / "compose.yaml").read_text())["services"]
KAFKA, SHOP = SERVICES["kafka"], SERVICES["shop"]
SKIPPED = 77


def buildah(*arguments) -> list:
    return ["buildah", "--root", WORK / "storage", "--runroot", WORK / "run",
            "--storage-driver", "vfs", *arguments]


def output_of(command: list) -> str:
    done = subprocess.run(command, capture_output=True, encoding="utf-8", check=False)
    assert done.returncode == 0, f"{command}\n{done.stdout}{done.stderr}"
    return done.stdout.strip()


def import_base():
    base = Path(sys.argv[2]) if sys.argv[2:] else WORK / "base"
    if not base.exists():
        output_of(["debootstrap", "--variant=minbase", "bookworm", base,
                   os.environ.get("MIRROR", "http://deb.debian.org/debian")])
    (base / "etc/apt/apt.conf.d/proxy").write_text(
        output_of(["apt-config", "dump", "Acquire::http::Proxy"]))
    container = output_of(buildah("from", "scratch"))
    output_of(buildah("add", container, base, "/"))
    output_of(buildah("commit", "--rm", container, "localhost/base"))


def setUpModule():
    global WORK
    WORK = Path(unittest.enterModuleContext(tempfile.TemporaryDirectory(dir="/var/tmp")))
    WORK.chmod(0o755)
    os.environ["BUILDAH_ISOLATION"] = "chroot"
    import_base()
    build = "build", "--build-arg", "BASE=localhost/base", "--tag"
    output_of(buildah(*build, KAFKA["image"], "--build-context",
                      f"packages={Path(sys.argv[1]).resolve()}", ROOT))
    context = EXAMPLE / SHOP["build"]["context"]
    output_of(buildah(*build, "localhost/shop", "--file", context / SHOP["build"]["dockerfile"],
                      context))
    (WORK / "hosts").write_text("127.0.0.1 localhost kafka\n")


def container_of(image: str, *options) -> list:
    """Creates a container, and returns the words that run a command in it."""
    name = output_of(buildah("from", image))
    return buildah("run", "--volume", f"{WORK}/hosts:/etc/hosts:ro", *options, name, "--")


def setting_of(image: str, name: str) -> list[str]:
    template = "{{range .OCIv1.Config.%s}}{{println .}}{{end}}" % name
    return output_of(buildah("inspect", "--type", "image", "--format", template, image)).split("\n")


class Image(unittest.TestCase):
    def setUp(self):
        volumes = [f"--volume={EXAMPLE / each}" for each in KAFKA["volumes"]]
        self.inside = container_of(KAFKA["image"], *volumes)
        self.assize = self.inside + setting_of(KAFKA["image"], "Entrypoint")

    def test_it_runs_a_scenario_and_draws_it_without_root(self):
        self.assertEqual(output_of([*self.inside, "id", "-u"]), "1000")
        output_of([*self.assize, "doctor"])
        self.assertRegex(output_of([*self.assize, "run", "leader_crash"]), r"\APASSED")
        output_of([*self.inside, "grep", "-q", "broker-1", "/data/out/latest/timeline.svg"])

    def test_the_application_of_the_example_gets_a_verdict_when_the_service_is_stopped(self):
        healthcheck = self.inside + KAFKA["healthcheck"]["test"][1:]
        self.assertNotEqual(subprocess.run(healthcheck, capture_output=True).returncode, 0)
        with subprocess.Popen(self.assize + KAFKA["command"], stdout=subprocess.PIPE,
                              encoding="utf-8") as server:
            try:
                while subprocess.run(healthcheck, capture_output=True).returncode != 0:
                    self.assertIsNone(server.poll())
                    time.sleep(1)
                variables = [f"--env={name}={value}" for name, value in SHOP["environment"].items()]
                sent = output_of(container_of("localhost/shop", *variables) +
                                 setting_of("localhost/shop", "Cmd"))
            finally:
                # Docker sends SIGTERM to the program, but buildah would turn it into SIGKILL.
                subprocess.run(["pkill", "--full", "--exact",
                                " ".join(["/usr/bin/assize", *KAFKA["command"]])], check=False)
                verdict, _ = server.communicate()
        self.assertEqual(sent, "1000 of 1000 orders were acknowledged")
        self.assertIn("Fault started: crash", verdict)
        self.assertIn("PASSED: none of the 1,000 acknowledged records", verdict)


if __name__ == "__main__":
    if os.geteuid() != 0 or not shutil.which("buildah"):
        print("skipped: needs root and buildah")
        sys.exit(SKIPPED)
    unittest.main(argv=sys.argv[:1])
