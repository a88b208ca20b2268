"""The base class for tests of `assize serve --virtual-time`."""

import json
import shlex
from pathlib import Path

from serving import DEBIAN_PYTHON, ROOT, ServeTest, assize, violated

BILLING = ROOT / "tests/bench/billing"


class VirtualSessions(ServeTest):
    def session(self, exit_code: int, *arguments) -> tuple[dict, str]:
        """Returns the verdict and the application's output."""
        done = assize("serve", "--json", "--out", self.folder / "out", *self.options, *arguments)
        self.assertEqual(done.returncode, exit_code, done.stderr)
        verdict = json.loads(done.stdout)
        output = (Path(verdict["folder"]) / "command.log").read_text()
        for line in output.splitlines():
            self.assertIn(line, done.stderr)
        return verdict, output

    def python(self, exit_code: int, code: str, *options) -> tuple[dict, str]:
        return self.session(exit_code, *options, "--virtual-time", "--", DEBIAN_PYTHON, "-c", code)

    def assert_repeats(self, times: int, *command) -> dict:
        """Runs the consumer that loses an order, and then the command that its failure prints."""
        verdict, output = self.session(1, BILLING / "scenario.toml", "--virtual-time", "--",
                                       *command, 45_000)
        self.assertEqual(violated(verdict), {"app.at-least-once"})
        self.assertGreater(verdict["stats"]["virtual_ns"], 45 * 10**9)
        self.assertIn("billed 29 at", output)
        # A result hides some arguments of the command, which the user fills in.
        options, _, shown = verdict["reproduce"].partition(" -- ")
        filled = [own if word == "***" else word
                  for word, own in zip(shlex.split(shown), [*command, 45_000], strict=True)]
        for _ in range(times):
            again, its_output = self.session(1, *shlex.split(options)[2:], "--", *filled)
            self.assertEqual((again["trace_hash"], its_output), (verdict["trace_hash"], output))
        without_application = json.loads(assize("replay", verdict["folder"], "--json").stdout)
        self.assertEqual(without_application["trace_hash"], verdict["trace_hash"])
        return verdict
