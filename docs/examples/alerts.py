#!/usr/bin/env python3
"""Prints the alerts that fire in a run, according to promtool.

    alerts.py METRICS [RULES]      METRICS is a file of `assize run --metrics`

`promtool test rules` is the only command that evaluates alerts without a server. It gets the
samples as its input, and a query for which no result is expected: its complaint has the answer.
"""

import collections
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

EPOCH = 1_767_225_600  # Virtual time 0.


def read_series(path: str) -> dict[str, dict[int, str]]:
    series = collections.defaultdict(dict)
    for line in Path(path).read_text().split("\n"):
        if line and not line.startswith("#"):
            name, value, second = line.rsplit(" ", 2)
            series[name][int(second) - EPOCH] = value
    return series


def firing_times(series: dict[str, dict[int, str]], rules: Path) -> dict[str, list[int]]:
    """Returns the first and the last second of each alert."""
    scrapes = list(next(iter(series.values())))  # The first series, `up`, is in each scrape.
    begin, step, end = scrapes[0], scrapes[1] - scrapes[0], scrapes[-1]
    # A series that is missing in a scrape ends at once, as on a live server.
    inputs = [{"series": name, "values": " ".join(
                  values.get(second, "stale") for second in range(0, end + 1, step))}
              for name, values in series.items()]
    times = f'timestamp(ALERTS{{alertstate="firing"}})[{end - begin}s1ms:{step}s]'
    queries = [{"expr": f"{pick} by (alertname) ({pick}_over_time({times}))",
                "eval_time": f"{end}s"} for pick in ("min", "max")]
    with tempfile.NamedTemporaryFile("w") as test:
        json.dump({"rule_files": [str(rules.resolve())], "evaluation_interval": f"{step}s",
                   "tests": [{"interval": f"{step}s", "input_series": inputs,
                              "promql_expr_test": queries}]}, test, ensure_ascii=False)
        test.flush()
        result = subprocess.run(["promtool", "test", "rules", test.name], text=True, check=False,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    found = collections.defaultdict(list)
    for name, second in re.findall(r'\{alertname="(\w+)"\} ([0-9.E+]+)', result.stdout):
        found[name].append(round(float(second)))
    if result.returncode != 0 and not found:
        sys.exit(result.stdout)
    return found


def main():
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    rules = Path(sys.argv[2]) if sys.argv[2:] else Path(__file__).with_name("alerts.yml")
    fired = firing_times(read_series(sys.argv[1]), rules)
    for name in re.findall(r"- alert: (\w+)", rules.read_text()):
        print(f"{name:28}" + ("fires from {} s to {} s".format(*fired[name]) if name in fired
                              else "silent"))


if __name__ == "__main__":
    main()
