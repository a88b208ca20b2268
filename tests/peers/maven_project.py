"""Runs Maven in a copy of a project, so that nothing is written into the repository."""

import os
import shutil
import subprocess
from pathlib import Path

from kafka_jars import need

QUICK_START = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"]


def copy_project(source: Path, parent: Path) -> Path:
    return shutil.copytree(source, parent / source.name, ignore=shutil.ignore_patterns("target"))


def maven(project: Path, *arguments: str, **variables: str) -> str:
    """Returns the output of Maven. Raises AssertionError if Maven fails."""
    done = subprocess.run(
        [need("mvn"), "--batch-mode", "--quiet", *arguments], cwd=project,
        env={"MAVEN_OPTS": " ".join(QUICK_START)} | os.environ | variables,
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    assert done.returncode == 0, done.stdout
    return done.stdout
