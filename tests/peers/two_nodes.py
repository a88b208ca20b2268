"""Two real Kafka nodes, for tests that repeat the bugs of client libraries without Assize."""

import contextlib
import json
import signal
import socket
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from kafka_jars import java, need

PROPERTIES = """\
node.id={node}
process.roles={roles}
listeners=PLAINTEXT://127.0.0.1:{port}{more_listeners}
controller.listener.names=CONTROLLER
controller.quorum.voters=1@127.0.0.1:{controller}
log.dirs={folder}/data-{node}
log.cleaner.dedupe.buffer.size=2097152
auto.create.topics.enable=false
offsets.topic.num.partitions=1
transaction.state.log.num.partitions=2
broker.session.timeout.ms={session_ms}
replica.lag.time.max.ms={session_ms}
"""


def wait_until(condition):
    deadline = time.monotonic() + 300
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError("the real nodes did not reach the expected state")
        time.sleep(0.5)


class TwoNodes(unittest.TestCase):
    """A base class whose tests share the brokers 1 and 2. Node 1 is also the controller."""

    # For this time, a paused node keeps its partitions, and a restarted node cannot register.
    session_ms = 600000

    @classmethod
    def start(cls, command: list, **options) -> subprocess.Popen:
        process = cls.enterClassContext(subprocess.Popen(command, text=True, **options))
        cls.addClassCleanup(process.kill)
        return process

    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        with contextlib.ExitStack() as stack:
            controller, *ports = [
                stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
                for _ in range(3)]
        cls.addresses = [f"127.0.0.1:{port}" for port in ports]
        cls.nodes = {}
        for node, port in enumerate(ports, start=1):
            file = cls.folder / f"{node}.properties"
            file.write_text(PROPERTIES.format(
                node=node, port=port, controller=controller, folder=cls.folder,
                session_ms=cls.session_ms, roles="broker,controller" if node == 1 else "broker",
                more_listeners=f",CONTROLLER://127.0.0.1:{controller}" if node == 1 else ""))
            subprocess.run(java("kafka.tools.StorageTool", "format", "-t", "A" * 21 + "Q", "-c",
                                file), check=True)
            cls.nodes[node] = cls.start(java("kafka.Kafka", file))
        cls.wait_for_both_nodes()

    @classmethod
    def wait_for_both_nodes(cls):
        wait_until(lambda: all(len(cls.metadata(each).get("brokers", [])) == 2
                               for each in cls.addresses))

    @staticmethod
    def metadata(address: str) -> dict:
        done = subprocess.run([need("kcat"), "-b", address, "-L", "-J"], capture_output=True,
                              check=False)
        return json.loads(done.stdout) if done.returncode == 0 else {}

    @classmethod
    def wait_for_leaders(cls, topic: str, leaders: list[int]):
        def known_to(address: str) -> dict:
            return {partition["partition"]: partition["leader"]
                    for each in cls.metadata(address).get("topics", []) if each["topic"] == topic
                    for partition in each["partitions"]}
        wait_until(lambda: all(known_to(each) == dict(enumerate(leaders))
                               for each in cls.addresses))

    def read(self, topic: str) -> list[str]:
        return sorted(subprocess.check_output(
            [need("kcat"), "-b", self.addresses[0], "-C", "-e", "-q", "-t", topic],
            text=True).split())

    @contextlib.contextmanager
    def paused(self, node: int):
        self.nodes[node].send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self.nodes[node].send_signal(signal.SIGCONT)

    @contextlib.contextmanager
    def shut_down(self, node: int):
        """Shuts the node down cleanly, and starts it again at the end of the block."""
        self.nodes[node].terminate()
        self.nodes[node].wait()
        try:
            yield
        finally:
            self.nodes[node] = self.start(self.nodes[node].args)
            self.wait_for_both_nodes()
