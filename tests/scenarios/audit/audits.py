"""Runs `assize audit` in a folder of its own, for the tests of the command and of its page."""

import atexit
import json
import shutil
import subprocess
import tempfile
from pathlib import Path

FILES = Path(__file__).resolve().parent / "files/findings"
HELD, VIOLATED, UNDECIDED, USAGE, BAD_INPUT = 0, 1, 2, 64, 65  # As in scenarios/run/exit_code.h.
CANNOT_WRITE = 74
# The seeds take turns among victims and lengths. Two runs from either of these hit a coordinator
# and a leader. Long faults cost twice as much.
RUNS = 2
LONG_FAULTS, SHORT_FAULTS = 1, 11


class Folder:
    """A working directory with input files."""

    def __init__(self, program: Path, *inputs: Path):
        self.program = program
        self.path = Path(tempfile.mkdtemp())
        atexit.register(shutil.rmtree, self.path)
        for file in inputs:
            shutil.copy(file, self.path)

    def assize(self, *arguments: str) -> subprocess.CompletedProcess:
        return subprocess.run([self.program, *arguments], cwd=self.path, capture_output=True,
                              text=True, encoding="utf-8", check=False)

    def audit(self, *arguments: str, seed: int = SHORT_FAULTS, runs: int = RUNS) -> "Audit":
        done = self.assize("audit", *arguments, f"--runs={runs}", f"--seed={seed}", "--out=out")
        if done.returncode not in (HELD, VIOLATED, UNDECIDED):
            raise AssertionError(f"exit code {done.returncode}: {done.stdout}{done.stderr}")
        return Audit(self, done, self.path / "out/audit.json")

    def apply(self, edits: list[dict]) -> None:
        """Edits the files as audit.json says, from the last line to the first."""
        for edit in reversed(edits):
            if edit["kind"] == "manual":
                continue
            file = self.path / edit["path"]
            lines = file.read_text(encoding="utf-8").splitlines()
            begin = edit["line"] - (edit["kind"] == "replace")
            lines[begin:begin + edit["lines"]] = edit["text"].splitlines()
            file.write_text("\n".join(lines) + "\n", encoding="utf-8")


class Audit:
    def __init__(self, folder: Folder, done: subprocess.CompletedProcess, file: Path):
        self.folder, self.done, self.path = folder, done, file.parent
        self.json = json.loads(file.read_text(encoding="utf-8"))
        self.rows = {row["fault"]: row for row in self.json["rows"]}
        # The harmed cells, by fault and harm.
        self.cells = {(fault, harm): cell for fault, row in self.rows.items()
                      for harm, cell in row["harms"].items()}
