"""`assize serve` as a child process."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Any

from .cluster import AssizeError, Cluster, Json

BUNDLED_PROGRAM = Path(__file__).resolve().parent / "bin" / "assize"  # Only a wheel has it.
TIMEOUT_S = 60  # For the start, and for the end.


def find_program() -> str:
    """Returns ASSIZE_PROGRAM, or else the program of the wheel, or else the one in PATH."""
    if chosen := os.environ.get("ASSIZE_PROGRAM"):
        found = shutil.which(chosen)
        missing = f"ASSIZE_PROGRAM is {chosen}, which is not an executable file"
    else:
        found = shutil.which(str(BUNDLED_PROGRAM)) or shutil.which("assize")
        missing = "the program assize is not in PATH; install it, or set ASSIZE_PROGRAM to its path"
    if not found:
        raise AssizeError(missing)
    return os.path.abspath(found)


class Server(Cluster):
    """A session on free ports, which ends with stop(), with its `with`, or with this process."""

    def __init__(self, *arguments: str | Path, cwd: Path | None = None):
        """Takes the arguments of `assize serve`, and returns when the cluster is ready."""
        command = [find_program(), "serve", "--port", "0", "--until-eof", *arguments]
        # A pipe would stop the session once it is full.
        self._log = tempfile.TemporaryFile()
        self._last_output = ""
        try:
            # In a session of its own, so that Ctrl-C leaves the cluster to clients that close.
            self._process = subprocess.Popen(
                command, stdin=subprocess.PIPE, stdout=self._log, stderr=self._log, bufsize=0,
                cwd=cwd, start_new_session=True)
        except OSError as error:
            self._log.close()
            raise AssizeError(f"cannot start {command[0]}: {error}") from None
        assert self._process.stdin
        # The pipe must close with this process, also if multiprocessing has forked it.
        os.register_at_fork(after_in_child=self._process.stdin.close)
        deadline = time.monotonic() + TIMEOUT_S
        while not re.search(r"^ASSIZE_TOKEN=\w+\n", self.output(), re.MULTILINE):
            if not self.is_running() or time.monotonic() > deadline:
                raise self._ended("did not start")
            time.sleep(0.001)
        super().__init__(dict(re.findall(r"^([A-Z_]+)=(.*)$", self.output(), re.MULTILINE)))

    def __enter__(self) -> Server:
        return self

    def __exit__(self, *exception: object) -> None:
        self.stop()

    def is_running(self) -> bool:
        return self._process.poll() is None

    def output(self) -> str:
        """Returns all that the session has printed; after stop(), with the last verdict."""
        if self._log.closed:
            return self._last_output
        file = self._log.fileno()
        return os.pread(file, os.fstat(file).st_size, 0).decode(errors="replace")

    def stop(self) -> int:
        """Ends the session, and returns its exit code, which covers all of its clusters."""
        with self._process:
            self._process.terminate()
            try:
                self._process.wait(TIMEOUT_S)
            except subprocess.TimeoutExpired:
                self._process.kill()
        self._last_output = self.output()
        self._log.close()
        return self._process.returncode

    def request(self, method: str, path: str, body: Json | None = None) -> Any:
        try:
            return super().request(method, path, body)
        except AssizeError as error:
            if error.status in (None, 503):
                raise self._ended("stopped responding") from None
            raise

    def _ended(self, what: str) -> AssizeError:
        exit_code = self.stop()
        last_lines = "\n".join(self.output().splitlines()[-50:])
        return AssizeError(f"assize serve {what} (exit code {exit_code}):\n{last_lines}")
