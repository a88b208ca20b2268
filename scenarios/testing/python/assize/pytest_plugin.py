"""The fixture `kafka`: docs/guides/fixtures.md."""

from __future__ import annotations

import os
import shlex
import shutil
import warnings
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from .cluster import AssizeError, Cluster, Run
from .server import Server

# The teardown of `kafka`, for a test that has the fixture and has not passed yet.
TEARDOWNS: dict[pytest.Item, Callable[[], object]] = {}


class Clusters:
    """Gives the tests of one process their clusters, one at a time."""

    def __init__(self, root: Path, folders: pytest.TempPathFactory):
        self._root = root
        self._folders = folders
        self._server: Server | None = None
        self._out = Path()  # Of that server.
        self._serves: list[str] | None = None  # Its arguments; None if no test may get it again.

    def begin(self, arguments: list[str]) -> Cluster:
        cluster: Cluster
        # Only a COMMAND has ASSIZE_COPY. Workers of xdist would reset each other's clusters.
        is_command = os.environ.get("ASSIZE_COPY") == "1"
        if is_command and not arguments and "PYTEST_XDIST_WORKER" not in os.environ:
            cluster = Cluster()
        elif self._server and self._server.is_running() and self._serves == arguments:
            cluster = self._server
        else:
            self.stop()
            self._out, self._serves = self._folders.mktemp("assize"), arguments
            self._server = Server(*arguments, "--out", self._out, cwd=self._root)
            return self._server
        # This cluster has run since the last test, and so have the faults of its scenario.
        remove_if_held(cluster.reset())
        return cluster

    def end(self, cluster: Cluster, report: bool) -> Run:
        run = cluster.reset(report, forbid_loss=True)
        if cluster is self._server:
            # Open clients would find the next cluster on these ports. A fault can hide them.
            if run.open_connections or run.verdict["stats"]["faults"]:
                self._serves = None
        elif run.open_connections:
            warnings.warn("this test left a Kafka client open; close it, or it may write to the "
                          "cluster of the next test")
        return run

    def stop(self) -> None:
        if not self._server:
            return
        was_running = self._server.is_running()
        self._server.stop()
        self._server = None
        latest = self._out / "latest"
        if was_running and latest.exists():  # No test has used that cluster.
            shutil.rmtree(latest.resolve())
            latest.unlink()
        if not any(self._out.iterdir()):
            self._out.rmdir()


def remove_if_held(run: Run) -> None:
    # The first folder of a session also has the ASSIZE_APP_DIR and ASSIZE_REPORT of its COMMAND.
    is_in_use = run.folder == Path(os.environ.get("ASSIZE_APP_DIR", "")).parent
    if run.exit_code == 0 and not is_in_use:
        shutil.rmtree(run.folder)


def arguments_of(request: pytest.FixtureRequest) -> list[str]:
    marker = request.node.get_closest_marker("assize")
    if marker and marker.kwargs:
        raise AssizeError("the marker takes the arguments of `assize serve`, and no keywords: "
                          '@pytest.mark.assize("leader_crash", "--strict")')
    own = marker.args if marker else ()
    return [*map(str, own), *shlex.split(request.config.getoption("assize"))]


@pytest.fixture(scope="session")
def _assize_clusters(pytestconfig: pytest.Config,
                     tmp_path_factory: pytest.TempPathFactory) -> Iterator[Clusters]:
    clusters = Clusters(pytestconfig.rootpath, tmp_path_factory)
    yield clusters
    clusters.stop()


@pytest.fixture
def _assize_runs(request: pytest.FixtureRequest) -> Iterator[list[Run]]:
    """Outlasts `kafka`: only the teardown knows of failures in unittest and in other fixtures."""
    runs: list[Run] = []
    failures_before = request.session.testsfailed
    yield runs
    for run in runs:
        if request.session.testsfailed > failures_before:
            print(run)
        else:
            remove_if_held(run)


@pytest.fixture
def kafka(request: pytest.FixtureRequest, _assize_clusters: Clusters,
          _assize_runs: list[Run]) -> Iterator[Cluster]:
    """An empty, simulated Kafka cluster.

    The test fails whenever a session would, but it does not have to send a record.
    """
    try:
        cluster = _assize_clusters.begin(arguments_of(request))
    except AssizeError as error:
        raise pytest.fail.Exception(str(error), pytrace=False) from None
    yield cluster
    has_passed = TEARDOWNS.pop(request.node, None) is None
    run = _assize_clusters.end(cluster, report=not has_passed)
    if has_passed and run.exit_code != 0:
        hint = "\nIf this test is meant to lose records, call kafka.expect_loss() in it."
        pytest.fail(f"{run}{hint if run.verdict['account']['lost'] else ''}", pytrace=False)
    _assize_runs.append(run)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.getgroup("assize").addoption(
        "--assize", default="", metavar="ARGUMENTS",
        help='arguments of `assize serve` for the fixture kafka: --assize="--strict --speed 5"')


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line(
        "markers", "assize(*arguments): arguments of `assize serve` for the fixture kafka")


@pytest.hookimpl(tryfirst=True)
def pytest_fixture_setup(fixturedef: Any, request: pytest.FixtureRequest) -> None:
    if fixturedef.argname == "kafka" and fixturedef.func.__module__ == __name__:
        TEARDOWNS[request.node] = lambda: fixturedef.finish(request)


@pytest.hookimpl(trylast=True)
def pytest_runtest_call(item: pytest.Item) -> None:
    """Runs after a test that has raised nothing, and ends `kafka` and the fixtures that use it.

    So they close their clients before the verdict, and a violation is a failure of the test itself.
    """
    if teardown := TEARDOWNS.pop(item, None):
        teardown()
