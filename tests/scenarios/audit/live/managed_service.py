"""A mock of a managed service with three brokers, which do not describe all their settings."""

import socketserver
import struct
import threading

API_VERSIONS, METADATA, DESCRIBE_CONFIGS = 18, 3, 32
TOPIC = 2
UNSUPPORTED_VERSION = 35
DEFAULT_CONFIG = 5


def text(value: str) -> bytes:
    return struct.pack("!h", len(value)) + value.encode()


def ints(*values: int) -> bytes:
    return struct.pack(f"!{len(values)}i", *values)


def array(items: list[bytes]) -> bytes:
    return ints(len(items)) + b"".join(items)


class Connection(socketserver.StreamRequestHandler):
    def handle(self):
        while size := self.rfile.read(4):
            frame = self.rfile.read(*struct.unpack("!i", size))
            api, version, number, name_size = struct.unpack_from("!hhih", frame)
            response = ints(number) + self.server.respond(api, version, frame[10 + name_size:])
            self.wfile.write(ints(len(response)) + response)


class ManagedService:
    """The topic `orders` has three replicas, and inherits all of its `topic` settings. If `topic`
    is None, there is no topic. DescribeConfigs for a broker returns the code `error`."""

    def __init__(self, test, topic: dict | None, broker: dict, error: int = 0):
        self.topic, self.broker, self.error = topic, broker, error
        self.ports = []
        for _ in range(3):
            server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Connection)
            test.enterContext(server)
            server.daemon_threads, server.respond = True, self.respond
            threading.Thread(target=server.serve_forever, args=[0.02], daemon=True).start()
            test.addCleanup(server.shutdown)
            self.ports.append(server.server_address[1])

    def respond(self, api: int, version: int, body: bytes) -> bytes:
        if api == API_VERSIONS:
            offers = (API_VERSIONS, 0, 0), (METADATA, 0, 1), (DESCRIBE_CONFIGS, 1, 1)
            return (struct.pack("!h", UNSUPPORTED_VERSION if version else 0)
                    + array([struct.pack("!3h", *each) for each in offers]))
        if api == METADATA:
            brokers = [ints(node) + text("127.0.0.1") + ints(port) + text("")
                       for node, port in enumerate(self.ports)]
            partition = bytes(2) + ints(0, 0) + ints(3, 0, 1, 2) * 2
            orders = bytes(2) + text("orders") + bytes(1) + array([partition])
            return array(brokers) + ints(0) + array([] if self.topic is None else [orders])
        kind, size = struct.unpack_from("!bh", body, 4)
        settings, error = (self.topic, 0) if kind == TOPIC else (self.broker, self.error)
        entries = [text(key) + text(str(value)) + bytes([0, DEFAULT_CONFIG, 0]) + array([])
                   for key, value in settings.items()]
        return ints(0) + array([struct.pack("!hhb", error, -1, kind) + body[5:7 + size]
                                + array(entries)])
