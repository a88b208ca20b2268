#!/usr/bin/env python3
"""Runs either the quick or the slow cases of a unittest script.

    tests/select_cases.py quick|slow PATTERN[:PATTERN...] SCRIPT [ARGUMENTS...]

A case is slow if its name, such as "Fixes.test_acks", matches a pattern. In a pattern, * stands for
any text. The script fails if a pattern matches no case.
"""

import runpy
import sys
import unittest
from fnmatch import fnmatchcase
from pathlib import Path


def main(wanted: str, patterns: str, script: str, *arguments: str) -> None:
    unused = set(patterns.split(":"))
    all_names = unittest.TestLoader.getTestCaseNames

    def is_wanted(case: str) -> bool:
        matching = {pattern for pattern in patterns.split(":") if fnmatchcase(case, pattern)}
        unused.difference_update(matching)
        return bool(matching) == (wanted == "slow")

    unittest.TestLoader.getTestCaseNames = lambda loader, suite: [
        name for name in all_names(loader, suite) if is_wanted(f"{suite.__name__}.{name}")]
    sys.argv = [script, *arguments]
    sys.path[0] = str(Path(script).parent)
    try:
        runpy.run_path(script, run_name="__main__")
    except SystemExit as end:
        if end.code:
            raise
    if unused:
        sys.exit(f"{script} has no case that matches {', '.join(sorted(unused))}")


if __name__ == "__main__":
    main(*sys.argv[1:])
