#!/usr/bin/python3
"""Makes the packages from a finished build, and prints their paths (docs/guides/install.md).

    build.py BUILD FOLDER [--only-wheel]
"""

import os
import platform
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from bundle import bundle, run

ROOT = Path(__file__).resolve().parents[2]
TESTING = ROOT / "scenarios/testing"
JUNIT = [Path("/usr/share/java", name + ".jar") for name in
         ("junit-jupiter-api", "junit-platform-commons", "opentest4j", "apiguardian-api")]
INTERNAL = 70  # As in scenarios/run/exit_code.h.

METADATA = """\
Metadata-Version: 2.1
Name: assize
Version: {version}
Summary: A deterministic simulator of a Kafka cluster, with checkers and a pytest fixture
License: Apache-2.0; bundled libraries: see assize/share/doc/assize/licenses
Classifier: Framework :: Pytest
Classifier: Operating System :: POSIX :: Linux
Classifier: Typing :: Typed
Requires-Python: >=3.9
"""
WHEEL = """\
Wheel-Version: 1.0
Generator: assize
Root-Is-Purelib: false
Tag: py3-none-manylinux_{glibc}_{machine}
"""
ENTRY_POINTS = """\
[console_scripts]
assize = assize.__main__:main

[pytest11]
assize = assize.pytest_plugin
"""


def make_wheel(build: Path, version: str, work: Path) -> Path:
    package, info = work / "wheel/assize", work / f"wheel/assize-{version}.dist-info"
    shutil.copytree(TESTING / "python/assize", package,
                    ignore=shutil.ignore_patterns("__pycache__"))
    run("cmake", "--install", build, "--component", "runtime", "--strip", "--prefix", package)
    bundle(package)

    info.mkdir()
    shutil.copy(ROOT / "LICENSE", info)
    # The bundled libraries were built for the glibc of this machine.
    glibc = platform.libc_ver()[1].replace(".", "_")
    (info / "WHEEL").write_text(WHEEL.format(glibc=glibc, machine=platform.machine()))
    (info / "METADATA").write_text(METADATA.format(version=version))
    (info / "entry_points.txt").write_text(ENTRY_POINTS)
    run(sys.executable, "-m", "wheel", "pack", package.parent, "--dest-dir", work)
    return next(work.glob("*.whl"))


def make_deb(build: Path, work: Path) -> Path:
    run("cpack", "--config", build / "CPackConfig.cmake", "-B", work)
    return next(work.glob("*.deb"))


def make_jar(version: str, work: Path) -> Path:
    classes, jar = work / "classes", work / f"assize-junit-{version}.jar"
    run("javac", "--release", "17", "-cp", ":".join(map(str, JUNIT)), "-d", classes,
        *sorted((TESTING / "junit/assize").rglob("*.java")))
    (classes / "META-INF").mkdir()
    shutil.copy(ROOT / "LICENSE", classes / "META-INF")
    run("jar", "--create", "--file", jar, "-C", classes, ".")
    return jar


def main(build: Path, folder: Path, only_wheel: bool):
    os.umask(0o022)  # The packages keep the permissions of their folders.
    version = run(build / "bin/assize", "--version").split()[1]
    folder.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=folder) as scratch:
        work = Path(scratch)
        wheel = make_wheel(build, version, work)
        if only_wheel:
            print(wheel.replace(folder / wheel.name))
            return
        packages = [wheel, make_deb(build, work)]
        if shutil.which("javac") and all(each.exists() for each in JUNIT):
            packages.append(make_jar(version, work))
        else:
            print("assize: the JUnit jar is skipped; it needs: sudo apt-get install "
                  "default-jdk-headless junit5", file=sys.stderr)
        # Commands such as `pip install assize-*.whl` must find only one version.
        for older in folder.glob("assize[-_]*"):
            older.unlink()
        for package in packages:
            print(package.replace(folder / package.name))


if __name__ == "__main__":
    try:
        main(*(Path(each).absolute() for each in sys.argv[1:3]), "--only-wheel" in sys.argv[3:])
    except (OSError, subprocess.CalledProcessError) as error:
        print(f"{getattr(error, 'stdout', '')}assize: {error}", file=sys.stderr)
        sys.exit(INTERNAL)
