"""The command `assize` of the wheel."""

import os
import signal
import sys
from pathlib import Path

from .server import BUNDLED_PROGRAM


def main() -> None:
    """Becomes the program, without the changes that Python makes to a process when it starts."""
    for number in signal.SIGPIPE, signal.SIGXFSZ:
        signal.signal(number, signal.SIG_DFL)
    try:
        entries = Path("/proc/self/environ").read_bytes().split(b"\0")
        pairs = (each.partition(b"=") for each in entries)
        environment = {name: value for name, _, value in pairs if name}
        os.execve(BUNDLED_PROGRAM, [str(BUNDLED_PROGRAM), *sys.argv[1:]], environment)
    except OSError as error:
        print(f"assize: cannot start {BUNDLED_PROGRAM}: {error}", file=sys.stderr)
        sys.exit(127)


if __name__ == "__main__":
    main()
