#!/usr/bin/env python3
"""Kafka's jars, and commands that run them.

    kafka_jars.py       fetches the jars unless they are there, and prints their folder

Maven fetches a release once, into ~/.cache/assize/jars-VERSION (or below XDG_CACHE_HOME).
`assize run --on` has the same folder, lock and pom.xml: scenarios/kafka/nodes/distribution.cpp.
ASSIZE_KAFKA_JARS may name a folder that has the jars already, such as libs/ of a distribution.
"""

import fcntl
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

VERSION = "4.4.0"
HERE = Path(__file__).resolve().parent
POM = HERE.parents[1] / "scenarios/kafka/nodes/pom.xml"
GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies"


def need(program: str) -> str:
    return shutil.which(program) or sys.exit(
        f"{program} is not installed; the last part of packages.txt lists what these tests need")


def jars(version: str = VERSION) -> Path:
    """Returns the folder with the jars of the broker, the clients, the tools and Streams."""
    if own := os.environ.get("ASSIZE_KAFKA_JARS"):
        if not (Path(own) / f"kafka-clients-{version}.jar").exists():
            sys.exit(f"ASSIZE_KAFKA_JARS is {own}, which has no kafka-clients-{version}.jar")
        return Path(own)
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "assize"
    cache.mkdir(parents=True, exist_ok=True)
    folder = cache / f"jars-{version}"
    with open(f"{folder}.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not folder.exists():
            fetch(version, folder)
    return folder


def fetch(version: str, folder: Path):
    """The folder appears only when it is complete."""
    with tempfile.TemporaryDirectory(dir=folder.parent) as scratch:
        shutil.copy(POM, scratch)
        maven = subprocess.run(
            [need("mvn"), "--batch-mode", "--quiet", f"-Dkafka.version={version}",
             "--strict-checksums", GOAL, f"-DoutputDirectory={scratch}/jars"],
            cwd=scratch, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        if maven.returncode != 0:
            sys.exit(f"{maven.stdout}\nMaven could not fetch Kafka {version}. It needs the "
                     "network; without one, set ASSIZE_KAFKA_JARS to a folder with the jars")
        Path(scratch, "jars").rename(folder)


def java(*arguments) -> list:
    """Returns the command for a main class or a source file, with options for a quick start."""
    return [need("java"), "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-cp", f"{jars()}/*", *arguments]


if __name__ == "__main__":
    need("java")
    print(jars())
