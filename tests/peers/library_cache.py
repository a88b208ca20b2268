"""Installs a version of a client library, and builds the programs of docs/examples/libraries.

Each version has a folder in ~/.cache/assize/libraries (or below XDG_CACHE_HOME). Nothing is written
into the repository. The installers are pip, npm, go and Maven, with their usual configuration.
"""

import fcntl
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from kafka_jars import HERE, jars, need

EXAMPLES = HERE.parents[1] / "docs/examples/libraries"
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "assize/libraries"
GO_TOOLCHAIN = "1.26.8"


class NotInstalled(Exception):
    """The failure of an installer or a compiler, with its output."""


def call(*command, cwd: Path | None = None) -> str:
    done = subprocess.run(command, cwd=cwd, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise NotInstalled(f"{' '.join(map(str, command))} failed:\n{done.stdout}{done.stderr}")
    return done.stdout.strip()


def fill_once(folder: Path, *installer):
    """Runs `installer` with a folder as its last argument. `folder` appears only on success."""
    if not folder.exists():
        with tempfile.TemporaryDirectory(dir=CACHE) as scratch:
            call(*installer, Path(scratch, "new"))
            Path(scratch, "new").rename(folder)


def with_pip(library: "Library", version: str, program: str, folder: Path) -> list:
    packages = folder / sys.implementation.cache_tag  # A wheel fits only one version of Python.
    fill_once(packages, sys.executable, "-m", "pip", "install", "--only-binary", ":all:",
              f"{library.package}=={version}", "--target")
    return ["env", f"PYTHONPATH={packages}", sys.executable, library.sources / f"{program}.py"]


def with_npm(library: "Library", version: str, program: str, folder: Path) -> list:
    fill_once(folder / "npm", need("npm"), "install", "--ignore-scripts",
              f"{library.package}@{version}", "--prefix")
    return ["env", f"NODE_PATH={folder}/npm/node_modules", need("node"),
            library.sources / f"{program}.js"]


def recent_go() -> str:
    """Returns a go command that can fetch the toolchain that a library requires.

    Go does this by itself from version 1.21. Debian 12 has 1.19, which can download a newer
    toolchain only as an ordinary module.
    """
    go = need("go")
    if int(re.search(r"go1\.(\d+)", call(go, "version"))[1]) >= 21:
        return go
    system, machine, modules = call(go, "env", "GOOS", "GOARCH", "GOMODCACHE").splitlines()
    module = f"golang.org/toolchain@v0.0.1-go{GO_TOOLCHAIN}.{system}-{machine}"
    call(go, "mod", "download", module, cwd=CACHE)
    root = Path(modules, module)
    for tool in (*root.glob("bin/*"), *root.glob("pkg/tool/*/*")):
        tool.chmod(0o555)  # The archive of a module has no file modes.
    return str(root / "bin/go")


def with_go(library: "Library", version: str, program: str, folder: Path) -> list:
    go = recent_go()
    if not (folder / "go.mod").exists():
        call(go, "mod", "init", "examples", cwd=folder)
    call(go, "get", f"{library.package}@v{version}", cwd=folder)
    shutil.copytree(library.sources / program, folder / program, dirs_exist_ok=True)
    call(go, "build", "-mod=mod", "-o", "bin/", f"./{program}", cwd=folder)
    return [folder / "bin" / program]


def with_maven(library: "Library", version: str, program: str, folder: Path) -> list:
    release = jars(version)
    # A JVM opens every jar of its class path, and these programs need only two.
    needed = [release / f"{library.package}-{version}.jar", *release.glob("slf4j-api-*.jar")]
    options = ["-cp", os.pathsep.join(map(str, [folder, *needed]))]
    name = program.capitalize()
    call(need("javac"), "-J-XX:TieredStopAtLevel=1", *options, "-d", folder,
         library.sources / f"{name}.java")
    return [need("java"), "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", *options, name]


@dataclass(frozen=True)
class Library:
    name: str  # The folder in EXAMPLES, and the name on the command line.
    title: str
    package: str
    version: str  # The default version.
    installer: Callable[["Library", str, str, Path], list]
    # True if a transaction commits offsets with the group's generation (KIP-447).
    fences_by_generation: bool = True

    @property
    def sources(self) -> Path:
        return EXAMPLES / self.name

    def command(self, version: str, program: str) -> list[str]:
        """Installs what is missing, and returns the program's command. Raises NotInstalled."""
        folder = CACHE / f"{self.name}-{version}"
        folder.mkdir(parents=True, exist_ok=True)
        with open(folder / "lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            return [str(word) for word in self.installer(self, version, program, folder)]


LIBRARIES = {each.name: each for each in (
    Library("java", "Java", "kafka-clients", "4.4.0", with_maven),
    Library("librdkafka", "librdkafka (confluent-kafka)", "confluent-kafka", "2.16.2", with_pip),
    Library("kafka-python", "kafka-python", "kafka-python", "3.0.13", with_pip),
    Library("aiokafka", "aiokafka", "aiokafka", "0.15.0", with_pip, fences_by_generation=False),
    Library("franz-go", "franz-go", "github.com/twmb/franz-go", "1.22.5", with_go),
    Library("sarama", "Sarama", "github.com/IBM/sarama", "1.62.0", with_go),
    Library("kafkajs", "KafkaJS", "kafkajs", "2.2.4", with_npm, fences_by_generation=False),
)}
