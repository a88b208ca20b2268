#!/usr/bin/python3
"""`./assize bench page`: the time from a selection in report.html until Chromium has drawn it.

It opens the reports of a run of one hour, of a run with 30 brokers, and of the largest kind of run
whose report has all events (docs/internals/benchmarks.md).
"""

import argparse
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path[:0] = ["@CMAKE_CURRENT_SOURCE_DIR@", "@PROJECT_SOURCE_DIR@/tests/reports/html"]
sys.dont_write_bytecode = True

from chromium import open_browser  # noqa: E402
from commands import CRASH, FILES, fault, group, scenario  # noqa: E402

SCENARIOS = {
    "hour": FILES["hour.toml"],
    "brokers_30": scenario(20, brokers=30, topics=5, partitions=30, producers=5,
                           more=group(5) + fault(5, CRASH, 12)),
    "all_events": scenario(55, rate=100, more=group() + fault(5, CRASH, 15)),
}
SELECTIONS = {
    "record": "about=t0-0@1", "partition": "about=t0-0", "topic": "about=t0",
    "group": "about=group:g", "processes": "about=broker-1&about=broker-2",
    "period": "from=0&to=10", "word": "word=truncated", "nothing": "timeline",
}
# The diagram is drawn in the frame after the one in which its controls have changed.
SELECT = """
    const [hash, done] = arguments;
    const start = performance.now();
    new MutationObserver((changes, observer) => {
      observer.disconnect();
      requestAnimationFrame(() => requestAnimationFrame(() => done(performance.now() - start)));
    }).observe(document.getElementById("legend"), {childList: true});
    location.hash = hash;"""
LOAD = """
    const [done] = arguments;
    const poll = () => document.body.dataset.ready ? done(performance.now()) : setTimeout(poll, 5);
    poll();"""


def measure(program: str, text: str, folder: Path) -> dict[str, float]:
    (folder / "scenario.toml").write_text(text)
    subprocess.run([program, "run", "scenario.toml", "--max-rerun-events", "0", "--quiet"],
                   cwd=folder, check=True, stdout=subprocess.DEVNULL)
    report = (folder / "out/latest/report.html").resolve()
    with open_browser() as browser:
        browser.get(report.as_uri())
        figures = {"open_ms": browser.execute_async_script(LOAD)}
        for name, selection in SELECTIONS.items():
            figures[f"{name}_ms"] = browser.execute_async_script(SELECT, selection)
        figures["events"] = browser.execute_script(
            "return JSON.parse(document.getElementById('run').textContent).stats.events")
    return figures | {"report_kib": report.stat().st_size / 1024}


def main() -> None:
    parser = argparse.ArgumentParser(prog="./assize bench page", description=__doc__)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        results = {name: measure(options.program, text, Path(folder))
                   for name, text in SCENARIOS.items()}
    if options.json:
        print(json.dumps(results))
        return
    print(f"{'':14}" + "".join(f"{name:>12}" for name in results))
    for figure in results["hour"]:
        print(f"{figure:14}" + "".join(f"{each[figure]:12,.0f}" for each in results.values()))


if __name__ == "__main__":
    main()
