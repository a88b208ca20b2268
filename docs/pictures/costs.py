#!/usr/bin/env python3
"""Draws costs.svg: ./assize bench scale --only records,partitions,hour --json | costs.py"""

import json
import subprocess
import sys
from pathlib import Path

figures = json.load(sys.stdin)
script = """
set terminal svg size 960,520 font "DejaVu Sans,12" background "white"
set output "costs.svg"
set border 3; set tics nomirror; set grid ytics; unset key; set rmargin 4
set xrange [0:*]; set yrange [0:*]; set format x "%.1s%c"
set multiplot layout 2,3 columnsfirst
"""
for part, size in (("records", "records"), ("partitions", "partitions, with 5 to 50 brokers"),
                   ("hour", "virtual seconds")):
    costs = figures[part]["costs"]
    ticks = ",".join(str(row[0]) for row in costs[1:])
    script += f"${part} << END\n" + "".join("{} {} {}\n".format(*row) for row in costs) + "END\n"
    for column, cost, color in ((2, "CPU seconds", "#0072b2"), (3, "MiB", "#e69f00")):
        script += (f'set xlabel "{size}"; set ylabel "{cost}"; set xtics ({ticks})\n'
                   f'plot ${part} using 1:{column} with linespoints pt 7 ps 0.6 lc "{color}"\n')
subprocess.run(["gnuplot"], input=script, text=True, cwd=Path(__file__).parent, check=True)
