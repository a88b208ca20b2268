"""The report that fidelity.py prints about the results that it has kept."""

import json
import re
from pathlib import Path
from typing import Any

from confirmed_runs import run_in

Json = dict[str, Any]

REJECTION = re.compile(r"cannot be given to (?:a real Kafka|the Java clients): (.*)")


def results_in(folder: Path, side: str) -> dict[str, Json]:
    """Returns the results of one side, "model" or "kafka", by the name of their subject."""
    return {file.parent.name: json.loads(file.read_bytes())
            for file in sorted(folder.glob(f"*/{side}.json"))}


def left_out(results: dict[str, Json]) -> list[str]:
    """Returns a line with the reason for each result that has no verdict."""
    lines = []
    for name, result in results.items():
        if result["output"]:
            continue
        errors = result["errors"] or [f"exit code {result['status']}"]
        rejection = next(filter(None, map(REJECTION.search, errors)), None)
        lines.append(f"  {name} was rejected: {rejection[1]}" if rejection else
                     f"  {name} has no verdict: {errors[0]}")
    return lines


def violated(verdict: Json) -> list[str]:
    return sorted(each["name"] for each in verdict["properties"]
                  if each["status"] == "violated" or each.get("caveat"))


def comparison(folder: Path, page: str) -> list[str]:
    """A difference is explained if `page` has a list item that starts with its scenario's name."""
    models, reals = results_in(folder, "model"), results_in(folder, "kafka")
    both = {name: (violated(models[name]["output"]), violated(real["output"]))
            for name, real in reals.items() if real["output"]}
    agreeing = [model for model, real in both.values() if model == real]
    lines = [f"{folder.name}: {len(agreeing)} of {len(both)} violate the same guarantees on both "
             f"sides, and {sum(map(bool, agreeing))} of these violate at least one"]
    for name, (model, real) in both.items():
        if model != real:
            mark = "explained" if f"\n- `{name}`:" in page else "UNEXPLAINED"
            lines.append(f"  {name} differs ({mark}): the model violates "
                         f"{', '.join(model) or 'none'}; Kafka violates "
                         f"{', '.join(real) or 'none'}")
        lines += [f"  {name}: in the real run, {idle[0]}" for error in reals[name]["errors"]
                  if (idle := re.search(r"fault \d+ \(\w+\) never fired", error))]
    return lines + left_out(models | reals)


def findings(folder: Path) -> list[str]:
    results = results_in(folder, "kafka")
    tried = {name: result["output"] for name, result in results.items() if result["output"]}
    runs = {name: run_in(found) for name, found in tried.items()}
    lines = [f"findings: Kafka confirmed {sum(map(bool, runs.values()))} of {len(runs)}"]
    for name, run in runs.items():
        why_not = "the control run shows it too" if tried[name]["shown"] else "no attempt shows it"
        lines.append(f"  {name}: {run.result() if run else f'NOT CONFIRMED: {why_not}'}")
    return lines + left_out(results)


def report(out: Path, page: str) -> str:
    """Returns a section for each kind of measurement that has a folder in `out`."""
    lines = [line for what in ("scenarios", "clients") if (out / what).exists()
             for line in comparison(out / what, page)]
    if (out / "findings").exists():
        lines += findings(out / "findings")
    return "\n".join(lines) or f"{out} has no results"
