"""The build backend of pyproject.toml (PEP 517). It has `./assize package` make the wheel."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

WRAPPER = Path(__file__).resolve().parents[2] / "assize"


class UnsupportedOperation(Exception):
    """PEP 517 prescribes this name."""


def build_wheel(wheel_directory: str, config_settings: object = None,
                metadata_directory: str | None = None) -> str:
    # With these variables, pip would hide Debian's modules from the scripts of the build.
    environment = {name: value for name, value in os.environ.items()
                   if not name.startswith("PYTHON")}
    done = subprocess.run([WRAPPER, "package", "--wheel", wheel_directory], env=environment,
                          stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode != 0:
        raise SystemExit(done.returncode)  # The wrapper has printed the reason.
    return Path(done.stdout.strip()).name


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    raise UnsupportedOperation("Assize has no source package; install it from its repository")
