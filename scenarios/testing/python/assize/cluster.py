"""A client of the HTTP API of `assize serve`: docs/reference/http-api.md."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from pathlib import Path
from typing import Any, NamedTuple, cast

Json = dict[str, Any]


class AssizeError(Exception):
    """A request was refused, a wait timed out, or the session could not be started or reached."""

    def __init__(self, sentence: str, status: int | None = None, field: str | None = None):
        super().__init__(f"{field}: {sentence}" if field else sentence)
        self.status = status  # Of HTTP; None without a reply.
        self.field = field  # The key of the request that caused it, such as "cut.from".


class Run(NamedTuple):
    """The result of a cluster that a reset has ended."""

    folder: Path
    exit_code: int  # 0 if the run passes.
    page: str  # The verdict and its story, as on a terminal.
    open_connections: int  # Those that clients had not closed.
    verdict: Json

    def __str__(self) -> str:
        return self.page


class Cluster:
    """A session that is running. Threads may share it. Each method raises AssizeError.

    Durations are texts such as "500ms", and targets those of scenarios: "leader(orders-0)".
    """

    def __init__(self, variables: Mapping[str, str] = os.environ):
        """Takes the variables that `assize serve` prints, and sets for its COMMAND."""
        needed = "KAFKA_BOOTSTRAP_SERVERS", "ASSIZE_URL", "ASSIZE_TOKEN"
        for name in needed:
            if name not in variables:
                raise AssizeError(f"{name} is not set; copy it from the output of `assize serve`")
        names = *needed, "ASSIZE_CLIENT_CONFIG", "ASSIZE_REPORT", "ZOOKEEPER_CONNECT"
        self.environment = {name: variables[name] for name in names if name in variables}
        self.bootstrap_servers = variables["KAFKA_BOOTSTRAP_SERVERS"]
        self._expects_loss = False

    def fault(self, duration: str | None = None, **keys: Any) -> int:
        """Begins any [[fault]], now or at its `when`, and returns its id. `duration` is `for`."""
        body = keys if duration is None else {**keys, "for": duration}
        return int(self.request("POST", "/api/faults", body)["id"])

    def crash(self, target: str, duration: str | None = None, **keys: Any) -> int:
        """Crashes a node. It starts again after the duration, or else with heal()."""
        return self.fault(duration, crash=target, **keys)

    def heal(self, fault: int | None = None) -> None:
        """Ends one fault, or all."""
        self.request("DELETE", "/api/faults" if fault is None else f"/api/faults/{fault}")

    def wait(self, until: str | Json = "healthy", timeout: str = "30s") -> None:
        """Waits for "healthy", {"group": "g", "members": 3}, {"fault": 1} or {"event": ...}."""
        self.request("POST", "/api/wait", {"until": until, "timeout": timeout})

    def create_topic(self, name: str, **keys: Any) -> None:
        """Takes the keys of a [[topic]], and returns when the controller has made it."""
        fault = self.fault(create_topic={"name": name, **keys})
        self.wait({"fault": fault, "state": "over"})
        if error := self.request("GET", f"/api/faults/{fault}")["error"]:
            raise AssizeError(f"cannot create the topic {name}: {error}")

    def cluster(self) -> Json:
        """Returns the nodes, topics, groups and transactions at this instant."""
        return cast(Json, self.request("GET", "/api/cluster"))

    def verdict(self) -> Json:
        """Returns verdict.json so far."""
        return cast(Json, self.request("GET", "/api/verdict"))

    def accepted(self, identity: str) -> None:
        """States that the application must write a record with this key or value."""
        if "ASSIZE_REPORT" not in self.environment:
            raise AssizeError("ASSIZE_REPORT is not set; the session needs --until-eof or COMMAND")
        with open(self.environment["ASSIZE_REPORT"], "ab", buffering=0) as report:
            report.write(f"accepted {identity}\n".encode())

    def expect_loss(self) -> None:
        """States that this cluster must lose acknowledged records. It fails if it loses none."""
        self._expects_loss = True

    def reset(self, report: bool = False, forbid_loss: bool = False) -> Run:
        """Heals and judges this cluster, and starts an empty one on the same ports.

        With `report` the folder has report.html even if no guarantee was violated. With
        `forbid_loss` the cluster counts as a test's cluster, so its faults must have started even
        if no client has used it. A loss fails in any case, unless it is expected or allowed.
        """
        loss = "&loss=expected" if self._expects_loss else "&loss=forbidden" if forbid_loss else ""
        self._expects_loss = False
        reply = self.request("POST", f"/api/reset?report={report:d}{loss}")
        return Run(Path(reply["folder"]), *(reply[name] for name in Run._fields[1:]))

    def request(self, method: str, path: str, body: Json | None = None) -> Any:
        """Calls any route. Returns the JSON of the reply, or its text if it has another type."""
        import http.client  # Slow to import, and pytest imports this package for every suite.

        url, token = self.environment["ASSIZE_URL"], self.environment["ASSIZE_TOKEN"]
        connection = http.client.HTTPConnection(url.removeprefix("http://").rstrip("/"))
        try:
            connection.request(method, path, None if body is None else json.dumps(body).encode(),
                               {"Authorization": f"Bearer {token}", "Connection": "close"})
            with connection.getresponse() as reply:
                text = reply.read().decode()
        except (OSError, http.client.HTTPException) as error:
            raise AssizeError(f"cannot reach assize serve at {url}: {error}") from None
        finally:
            connection.close()
        is_json = reply.getheader("Content-Type") == "application/json"
        if reply.status == 200:
            return json.loads(text) if is_json else text
        refusal = json.loads(text) if is_json else {"error": text}
        raise AssizeError(refusal["error"], reply.status, refusal.get("field"))
