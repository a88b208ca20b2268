"""The run of a real Kafka that showed each known cause, as stored in confirmed_runs.toml."""

import json
import tomllib
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

FILE = Path(__file__).with_suffix(".toml")
HEAD = "# Written by `tests/peers/fidelity.py findings`, and shown in docs/reference/caveats.md.\n"
CONTROLS = {"held": "the control run held",
            "none": "no control run",
            "idle": "the control run did not show it, but had a fault without effect",
            "other-violation": "the control run had another violation",
            "no-verdict": "the control run had no verdict"}


@dataclass(frozen=True, kw_only=True)
class ConfirmedRun:
    """The result of `assize confirm`. It has a seed only if that seed determines the run."""
    kafka: str
    clients: str  # The value of --clients.
    clock: str
    seed: int | None = None
    shown: int | None = None
    attempts: int | None = None
    control: str  # A key of CONTROLS.

    def result(self) -> str:
        when = (f"in {self.shown} of {self.attempts} attempts" if self.seed is None else
                f"with seed {self.seed}")
        return f"shown {when}; {CONTROLS[self.control]}"

    def command(self, name: str) -> str:
        seeds = f"--runs {self.attempts}" if self.seed is None else f"--seed {self.seed}"
        clock = " --real-time" if self.clock == "real" else ""
        return (f"assize confirm {name} --on kafka:{self.kafka} --clients {self.clients} "
                f"{seeds}{clock}")


def run_in(found: dict[str, Any]) -> ConfirmedRun | None:
    """Takes the JSON of `assize confirm`. Returns None if Kafka did not show the failure, or also
    showed it in the control run."""
    control = found["control"]["outcome"] if found["control"] else "none"
    if not found["shown"] or control == "shown":
        return None
    versions, has_seed = found["versions"], found["replayable"]
    return ConfirmedRun(kafka=versions["kafka"],
                        clients=f"java:{versions['clients']}" if versions["clients"] else "model",
                        clock=found["clock"],
                        seed=found["seed"] if has_seed else None,
                        shown=None if has_seed else found["shown"],
                        attempts=None if has_seed else len(found["attempts"]),
                        control=control)


def read(file: Path = FILE) -> dict[str, ConfirmedRun]:
    """Returns the runs by the id of their known cause."""
    tables = tomllib.loads(file.read_text("utf-8")) if file.exists() else {}
    return {name: ConfirmedRun(**table) for name, table in tables.items()}


def write(runs: dict[str, ConfirmedRun], file: Path) -> None:
    text = HEAD
    for name in sorted(runs):
        text += f"\n[{name}]\n" + "".join(f"{key} = {json.dumps(value)}\n" for key, value
                                          in asdict(runs[name]).items() if value is not None)
    file.write_text(text, "utf-8")


def record(name: str, found: dict[str, Any], file: Path) -> None:
    """Stores the run of a known cause, or removes the stored run if `found` does not confirm it."""
    runs = read(file)
    runs.pop(name, None)
    if run := run_in(found):
        runs[name] = run
    write(runs, file)
