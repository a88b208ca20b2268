"""One table of scenarios, with the exit code that every command must have for each."""

import time
from pathlib import Path
from typing import NamedTuple

CLUSTER = """
cluster = { controllers = 1, timeouts = "short" }
phases = { warm_up = "1s", faults = "8s" }
topic = [{ name = "t", assignment = [[1, 2, 3]] }]
producer = [{ topic = "t", every = "50ms", records = 120, config = { acks = 1 } }]
"""
END_OF_PLAN_NS = 12 * 10**9  # The cluster needs about two seconds to start.
CRASH = 'fault = [{ at = "1s", crash = "broker-3", for = "1s" }]\n'
LOSS = """
fault = [{ at = "1s", cut = { from = "broker-1", to = "brokers" }, for = "1500ms" },
         { at = "2s", crash = "broker-1", for = "4s" }]
"""
TYPO = 'fault = [{ when = { event = "topic_deleted" }, crash = "broker-3" }]\n'
SURVIVES = '[expect]\n"durability.acked-survives" = '


class Case(NamedTuple):
    text: str
    exit_code: int
    options: tuple[str, ...] = ()

    def write(self, path: Path) -> Path:
        path.write_text(CLUSTER + self.text)
        return path


CASES = {
    "holds": Case(CRASH, 0),
    "loses": Case(LOSS, 1),
    "loses_as_the_options_allow": Case(LOSS, 0, ("--allow", "lost")),
    "loses_as_the_scenario_allows": Case(LOSS + '[expect]\nallow = ["lost"]', 0),
    "loses_strictly": Case(LOSS + '[expect]\nallow = ["lost"]', 1, ("--strict",)),
    "loses_as_expected": Case(LOSS + SURVIVES + '"violated"', 0),
    "loses_against_expectation": Case(LOSS + SURVIVES + '"held"', 1),
    "holds_against_expectation": Case(CRASH + SURVIVES + '"violated"', 1),
    "stays_within_limits": Case(
        CRASH + '[expect.limits]\nwrite_outage = "500ms"\nfailed_sends = 0', 0),
    "exceeds_a_limit": Case(CRASH.replace("broker-3", "broker-1")
                            + '[expect.limits]\nwrite_outage = "500ms"', 1),
    "has_nothing_to_measure": Case(CRASH + '[expect.limits]\nread_outage = "1s"', 2),
    "has_an_idle_fault": Case(TYPO, 65),
}
# The arguments of `assize serve` that run the clients of a case, faster than in real time.
SERVED = ("--traffic", "--speed", "10")


def wait_for_end_of_plan(cluster) -> None:
    """Takes an assize.Cluster."""
    while cluster.request("GET", "/api/clock")["now_ns"] < END_OF_PLAN_NS:
        time.sleep(0.05)
