#!/usr/bin/env python3
"""Prints the number of compilers that may run at the same time (docs/internals/building.md).

    cmake/build_jobs.py [GNU|Clang]

That is CMAKE_BUILD_PARALLEL_LEVEL if it is set. Otherwise each compiler gets one core and its share
of the memory that is available now, within the limits of the cgroups of this process.
"""

import math
import os
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path("/")
GIB = 1 << 30
CLANG_GIB, GCC_GIB = 2.5, 5  # The memory for the largest unit.


def text_of(file: Path) -> str:
    """Returns "" if the file cannot be read: each system has only some of these files."""
    try:
        return file.read_text()
    except OSError:
        return ""


def cgroups(controller: str) -> list[Path]:
    """Returns the folders of the cgroup of this process and of its ancestors, in v1 and v2. A
    container may mount its own cgroup as the root, and then only that folder exists."""
    folders = []
    for line in text_of(ROOT / "proc/self/cgroup").splitlines():
        _, controllers, name = line.split(":", 2)
        if not controllers or controller in controllers.split(","):
            mount = ROOT / "sys/fs/cgroup" / (controller if controllers else "")
            own = Path(name.lstrip("/"))
            folders += [mount / each for each in (own, *own.parents)]
    return folders


def available_memory() -> float:
    """Returns bytes, or infinity if the system does not say."""
    found = re.findall(r"^MemAvailable: +(\d+) kB", text_of(ROOT / "proc/meminfo"), re.MULTILINE)
    amounts = [int(each) * 1024 for each in found]
    for folder in cgroups("memory"):
        # The page cache does not count as used, because the kernel reclaims it.
        used = re.findall(r"^(?:anon|shmem|total_rss|total_shmem) (\d+)",
                          text_of(folder / "memory.stat"), re.MULTILINE)
        for name in ("memory.max", "memory.high", "memory.limit_in_bytes"):
            if (limit := text_of(folder / name).strip()).isdigit():
                amounts.append(max(0, int(limit) - sum(map(int, used))))
    return min(amounts, default=math.inf)


def usable_cores() -> int:
    counts = [int(subprocess.check_output(["nproc"]))]
    for folder in cgroups("cpu"):
        files = ("cpu.max", "cpu.cfs_quota_us", "cpu.cfs_period_us")
        # The quota and its period. Without a limit the quota is "max" in v2 and -1 in v1.
        if quota := re.match(r"(\d+)\s+(\d+)", "".join(text_of(folder / each) for each in files)):
            counts.append(math.ceil(int(quota[1]) / int(quota[2])))
    return min(counts)


def build_jobs(compiler: str = "Clang") -> int:
    """Warns on stderr if memory is short. Exits if CMAKE_BUILD_PARALLEL_LEVEL is invalid."""
    if chosen := os.environ.get("CMAKE_BUILD_PARALLEL_LEVEL"):
        if not re.fullmatch(r"0*[1-9][0-9]{0,5}", chosen):
            sys.exit(f"assize: CMAKE_BUILD_PARALLEL_LEVEL is '{chosen}'; expected a number from 1")
        return int(chosen)
    memory = available_memory()
    gib = GCC_GIB if compiler == "GNU" else CLANG_GIB
    if memory < gib * GIB:  # This is no error, because swap space may be enough.
        print(f"assize: warning: one compiler needs up to {gib} GiB of memory, but "
              f"only {memory * 10 // GIB / 10} GiB is available. If the build is killed, add "
              "memory or swap space, or raise the limit of the container.", file=sys.stderr)
    return max(1, int(min(usable_cores(), memory / GIB / gib)))


if __name__ == "__main__":
    print(build_jobs(*sys.argv[1:]))
