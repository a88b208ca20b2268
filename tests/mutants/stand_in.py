"""Stands in for cmake, ninja and assize in score_test.py, by the name under which it is called."""

import json
import os
import shutil
import sys
import time
from pathlib import Path

# By mutant: the runs that fail, as (run, property, whether the plan also fails without a mutant).
FAILURES = {"found": [(7, "order.key", False)],
            "found_late": [(2, "order.key", True), (9, "crash", False)],
            "missed": [(2, "order.key", True)]}


def option(name: str) -> str:
    return [value for key, value in zip(sys.argv, sys.argv[1:]) if key == name][-1]


def hunt() -> None:
    name, out = os.environ.get("ASSIZE_MUTANT"), Path(option("--out"))
    result = {"runs": 0, "replayed": 0, "corpus": {}, "kinds": [], "endings": {},
              "interrupted": False, "parts": [{"ended": False}]}

    def write() -> None:
        (out / "part").write_text(json.dumps(result))
        (out / "part").replace(out / "hunt.json")

    if name is None and "--corpus" not in sys.argv:
        for guard in ("dies", *FAILURES):
            Path(os.environ["ASSIZE_MUTANT_SEEDS"], guard).write_text("2\n2\n7\n")
        result |= {"runs": int(option("--runs")), "parts": [{"ended": True}]}
        return write()
    if name is None:
        plans = [plan.read_text() for plan in Path(option("--corpus")).iterdir()]
        result |= {"replayed": len(plans), "kinds": [{} for plan in plans if plan == "True"]}
        return write()
    with open(os.environ["HUNTS"], "a") as hunts:
        print(name, os.getpid(), *sys.argv[1:], file=hunts)
    for run, guarantee, fails_anyway in FAILURES.get(name, []):
        plan = out / f"{run}.toml"
        plan.write_text(str(fails_anyway))
        result["kinds"].append({"first_run": run, "property": guarantee, "signature": guarantee,
                                "plan": str(plan)})
        write()
    while name.startswith("found") or name == os.environ.get("ENDLESS"):
        time.sleep(1)
    result |= {"runs": int(option("--runs")), "parts": [{"ended": name != "dies"}]}
    write()


if Path(sys.argv[0]).name == "ninja":
    Path(option("-C"), "bin").mkdir(parents=True, exist_ok=True)
    shutil.copy(sys.argv[0], Path(option("-C"), "bin/assize"))
elif sys.argv[1] == "run":  # The scenario is named after its exit codes without and with a mutant.
    sys.exit(int(sys.argv[2].split("_")["ASSIZE_MUTANT" in os.environ]))
elif Path(sys.argv[0]).name == "assize":
    hunt()
