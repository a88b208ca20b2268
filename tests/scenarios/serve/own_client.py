"""A client for orders-0 that does exactly what a test says. All records have one timestamp."""

import socket
import struct
import time

NOW_MS = int(time.time() * 1000)
ORDERS_0 = struct.pack(">ih6sii", 1, 6, b"orders", 1, 0)  # One topic with one partition.
PRODUCE, FETCH, API_VERSIONS, DELETE_TOPICS = 0, 1, 18, 20


def crc32c(data: bytes) -> int:
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def varint(number: int) -> bytes:
    return uvarint(number * 2)


def uvarint(number: int) -> bytes:
    rest, encoded = number, b""
    while rest > 127:
        encoded, rest = encoded + bytes([rest & 127 | 128]), rest >> 7
    return encoded + bytes([rest])


def sized(data: bytes, form: str = ">i") -> bytes:
    return struct.pack(form, len(data)) + data


def batch(*values: bytes, sequence: int | None = None, epoch: int = 0) -> bytes:
    """Returns a batch, of an idempotent producer if it has a sequence. Its keys are not UTF-8."""
    producer = (-1, -1, -1) if sequence is None else (7, epoch, sequence)
    body = struct.pack(">hiqqqhii", 0, len(values) - 1, NOW_MS, NOW_MS, *producer, len(values))
    for index, value in enumerate(values):
        record = b"\0\0" + varint(index) + b"\2\xff" + varint(len(value)) + value + b"\0"
        body += varint(len(record)) + record
    return bytes(8) + sized(struct.pack(">ibI", -1, 2, crc32c(body)) + body)


def request(api: int, version: int, body: bytes = b"", client: bytes = b"own") -> bytes:
    return sized(struct.pack(">hhi", api, version, 1) + sized(client, ">h") + body)


def text(value: bytes) -> bytes:
    return sized(value, ">h")


def produce(records: bytes, acks: int = -1) -> bytes:
    return request(PRODUCE, 3, struct.pack(">hhi", -1, acks, 30000) + ORDERS_0 + sized(records))


def fetch(offset: int | None, session: int = 0, epoch: int = -1) -> bytes:
    """Without an offset it names no partition: that of the fetch session counts."""
    topics = bytes(4) if offset is None else ORDERS_0 + struct.pack(">qqi", offset, -1, 1 << 20)
    head = struct.pack(">iiiibii", -1, 0, 0, 1 << 20, 0, session, epoch)
    return request(FETCH, 7, head + topics + bytes(4))


class Client(socket.socket):
    def __init__(self, port: int):
        super().__init__()
        try:
            self.connect(("127.0.0.1", port))
        except OSError:
            self.close()
            raise

    def exactly(self, count: int) -> bytes:
        data = b""
        while len(data) < count:
            if not (more := self.recv(count - len(data))):
                raise ConnectionError("closed")
            data += more
        return data

    def response(self) -> bytes:
        """Returns the next response, without its header."""
        return self.exactly(int.from_bytes(self.exactly(4)))[4:]

    def ask(self, frame: bytes) -> bytes:
        self.sendall(frame)
        return self.response()

    def write(self, records: bytes, acks: int = -1) -> int | None:
        """Returns the offset, or None after an error."""
        error, offset = struct.unpack_from(">hq", self.ask(produce(records, acks)), len(ORDERS_0))
        return None if error else offset

    def wait_for_end(self):
        try:
            while self.recv(1 << 16):
                pass
        except ConnectionError:
            pass


def write_to_leader(ports: list[int], records: bytes, acks: int = -1) -> int:
    """Tries all brokers until one acknowledges the batch. Returns its offset."""
    while True:
        for port in ports:
            try:
                with Client(port) as client:
                    if (offset := client.write(records, acks)) is not None:
                        return offset
            except ConnectionError:
                pass
        time.sleep(0.02)
