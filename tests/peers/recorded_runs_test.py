"""A run on real Kafka depends only on its plan, its JDK and its jars.

    recorded_runs_test.py PROGRAM [--record]

recorded/runs.json has the trace hash and the fingerprint of each scenario in that folder. Use
--record to rewrite it after a change of Assize that is meant to change these runs.
"""

import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import kafka_jars

PROGRAM = Path(sys.argv.pop(1)).resolve()
FOLDER = Path(__file__).resolve().parent / "recorded"
SCENARIOS = sorted(each.stem for each in FOLDER.glob("*.toml"))
RELEASE = "4.4.0"


def run(name: str, out: Path, release=RELEASE, prefix=(), environment=None) -> dict:
    """Returns the trace hash and the fingerprint of a run."""
    clients = ["--clients", f"java:{release}"] if name.startswith("java_clients") else []
    done = subprocess.run([*prefix, PROGRAM, "run", FOLDER / f"{name}.toml", "--on",
                           f"kafka:{release}", *clients, "--allow=lost", "--json", "--out", out],
                          capture_output=True, text=True, check=False, env=environment)
    assert done.returncode == 0, done.stderr
    verdict = json.loads(done.stdout)
    assert verdict["target"]["replayable"], verdict["notes"]
    return {key: verdict[key] for key in ("trace_hash", "environment")}


def run_all() -> dict:
    with tempfile.TemporaryDirectory() as out:
        return {name: run(name, Path(out)) for name in SCENARIOS}


def with_replaced_files(replacements: dict[Path, Path]) -> list[str]:
    """Returns the words that run a command on one core, while some files seem to be replaced."""
    mounts = "".join(shlex.join(["mount", "--bind", str(new), str(old)]) + " && "
                     for old, new in replacements.items())
    return ["taskset", "-c", str(max(os.sched_getaffinity(0))), "unshare", "--map-root-user",
            "--mount", "sh", "-c", mounts + 'exec "$@"', "sh"]


class RecordedRunsTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.runs = run_all()

    def test_a_recorded_run_repeats_unless_its_fingerprint_has_changed(self):
        recorded = json.loads((FOLDER / "runs.json").read_text())
        self.assertEqual(sorted(recorded), SCENARIOS)
        for name, before in recorded.items():
            now = self.runs[name]
            changed = sorted({key for key, _ in
                              before["environment"].items() ^ now["environment"].items()})
            is_same = before["trace_hash"] == now["trace_hash"]
            print(name, "repeats" if is_same else "differs", "with these changed inputs:", changed)
            with self.subTest(name):
                self.assertTrue(is_same or changed, "use --record if this change is intended")

    def test_nothing_else_on_the_machine_changes_a_run(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        out = Path(self.enterContext(tempfile.TemporaryDirectory(dir="/dev/shm")))
        # The jars get another path and new dates. The empty cache makes Assize generate the root
        # folder, the class archives, the formatted disks and the warm JVM again.
        jars = shutil.copytree(kafka_jars.jars(RELEASE), folder / "jars",
                               copy_function=shutil.copy)
        home = os.environ.get("JAVA_HOME") or Path(shutil.which("java")).resolve().parents[1]
        security = (Path(home) / "conf/security/java.security").resolve()
        (folder / "security").write_text("".join(
            line for line in security.read_text().splitlines(True) if not line.startswith("#")))
        loader_cache = Path("/etc/ld.so.cache")
        (folder / "loader").write_bytes(loader_cache.read_bytes() + bytes(20_000))
        prefix = with_replaced_files({security: folder / "security",
                                      loader_cache: folder / "loader"})
        environment = os.environ | {
            "XDG_CACHE_HOME": str(folder / ("a much longer path " * 3)), "PADDING": "x" * 5000,
            "LC_ALL": "POSIX", "TZ": "Asia/Tokyo", "JAVA_TOOL_OPTIONS": "-XX:UseAVX=3",
            "GLIBC_TUNABLES": "glibc.cpu.hwcaps=-AVX512F,-AVX2"}
        for name in SCENARIOS:
            with self.subTest(name):
                self.assertEqual(run(name, out, jars, prefix, environment), self.runs[name])


if __name__ == "__main__":
    if sys.argv[1:] == ["--record"]:
        (FOLDER / "runs.json").write_text(json.dumps(run_all(), indent=2) + "\n")
    else:
        unittest.main()
