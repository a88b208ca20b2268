"""The second step of action.yml. It runs the command, and adds the result to the job's summary.

No shell reads the arguments, because they may contain text from a pull request.
"""

import glob
import os
import shlex
import subprocess
import sys

USAGE = 64  # As in scenarios/run/exit_code.h.


def run(command: str, arguments: str) -> int:
    if command not in ("hunt", "audit"):
        print(f"::error::The input 'command' is {command!r}, but must be hunt or audit.")
        return USAGE
    try:
        words = shlex.split(arguments)
    except ValueError as error:
        print(f"::error::The input 'arguments' cannot be read: {error}.")
        return USAGE
    expanded = [match for word in words for match in sorted(glob.glob(word)) or [word]]
    return subprocess.call(
        ["assize", command, "--summary", os.environ["GITHUB_STEP_SUMMARY"], *expanded])


if __name__ == "__main__":
    exit_code = run(os.environ["ASSIZE_COMMAND"], os.environ["ASSIZE_ARGUMENTS"])
    with open(os.environ["GITHUB_OUTPUT"], "a", encoding="utf-8") as outputs:
        print(f"exit-code={exit_code}", file=outputs)
    sys.exit(exit_code)
