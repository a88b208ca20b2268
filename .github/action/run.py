"""The second step of action.yml. It runs the command, and adds the result to the job's summary.

No shell reads the arguments, because they may contain text from a pull request.
"""

import glob
import itertools
import os
import shlex
import subprocess
import sys

USAGE = 64  # As in scenarios/run/exit_code.h.
BAD_INPUT = 65


def expand(word: str) -> list[str]:
    """Expands a pattern. "./" keeps a file such as --corpus=x.toml from becoming an option."""
    matches = sorted(glob.glob(word)) if glob.escape(word) != word else []
    return [each if each.startswith("./") else os.path.join(".", each)
            for each in matches] or [word]


def leaves_checkout(word: str) -> bool:
    """Returns true for a relative path that a link leads out of the checkout, or into .git."""
    path = word.partition("=")[2] if word.startswith("--") else word
    if os.path.isabs(path) or os.path.realpath(path) == os.path.abspath(path):
        return False
    return bool({"..", ".git"} & set(os.path.relpath(os.path.realpath(path)).split("/")))


def run(command: str, arguments: str) -> int:
    if command not in ("hunt", "audit"):
        print(f"::error::The input 'command' is {command!r}, but must be hunt or audit.")
        return USAGE
    try:
        words = shlex.split(arguments)
    except ValueError as error:
        print(f"::error::The input 'arguments' cannot be read: {error}.")
        return USAGE
    expanded = [match for word in words for match in expand(word)]
    for word in itertools.takewhile(lambda each: each != "--", expanded):
        if leaves_checkout(word):
            print(f"::error::A link leads {word!r} out of the checkout. Use its absolute path.")
            return BAD_INPUT
    return subprocess.call(
        ["assize", command, "--summary", os.environ["GITHUB_STEP_SUMMARY"], *expanded])


if __name__ == "__main__":
    exit_code = run(os.environ["ASSIZE_COMMAND"], os.environ["ASSIZE_ARGUMENTS"])
    with open(os.environ["GITHUB_OUTPUT"], "a", encoding="utf-8") as outputs:
        print(f"exit-code={exit_code}", file=outputs)
    sys.exit(exit_code)
