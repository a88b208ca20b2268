#!/usr/bin/env python3
"""Tests the HTTP server of `assize serve`: its routes, who may use them, and hostile clients."""

import copy
import gzip
import json
import os
import random
import socket
import subprocess
import tomllib
import unittest
import urllib.parse
from pathlib import Path
from unittest import mock

from serving import IDLE_FAULT, ServeTest, assize

# A request that succeeds for each route that needs more than its path.
EXAMPLES = {"getRecords": ("?topic=orders&partition=0&last=3", None),
            "addFault": ("", {"pause": "broker-3"}),
            "wait": ("", {"until": "healthy"}),
            "setClock": ("", {"speed": 2})}
JSON_TYPES = {"object": dict, "array": list, "string": str, "integer": int, "boolean": bool,
              "number": (int, float), "null": type(None)}
ODD_VALUES = [None, True, 0, -1, 1, 7, 2**31, 2**63, -2**63, 10**30, 0.5, 1e308, "", "*", "0s",
              "1ms", "-5s", "9999999999d", "100%", "broker-1", "broker-99", "leader(orders-9)",
              "nodes", "clients", "orders", "orders-0", "coordinator()", "<b>\"\\\n", "\0", "é😀",
              "x" * 40_000, [], [[]], {}, [1, 1], ["brokers", None], {"": {}},
              {"event": "fault_began"}]


def routes_of(server) -> list[tuple[str, str, dict]]:
    paths = server.api("GET", "/api/openapi.json")["paths"]
    return [(method.upper(), path, operation)
            for path, methods in paths.items() for method, operation in methods.items()]


def connect(server) -> socket.socket:
    return socket.create_connection(("127.0.0.1", urllib.parse.urlsplit(server.url).port))


def head(server, line: str, *headers: str) -> bytes:
    return "\r\n".join([f"{line} HTTP/1.1", "Host: localhost",
                        f"Authorization: Bearer {server.token}", *headers, "", ""]).encode()


def exchange(server, request: bytes) -> bytes:
    """Returns all that the server sends before it closes the connection."""
    with connect(server) as client:
        client.sendall(request)
        client.shutdown(socket.SHUT_WR)
        return client.makefile("rb").read()


def mutated(value, rng: random.Random):
    """Returns the value with one part replaced, removed or added."""
    if not isinstance(value, (dict, list)) or not value or rng.random() < 0.1:
        return copy.deepcopy(rng.choice(ODD_VALUES))
    value = copy.copy(value)
    key = rng.choice(list(value) if isinstance(value, dict) else range(len(value)))
    if (chance := rng.random()) < 0.1:
        del value[key]
    elif chance < 0.3 and isinstance(value, dict):
        value[rng.choice(["for", "at", "when", "then", "note", "crash", "x"])] = mutated(0, rng)
    else:
        value[key] = mutated(value[key], rng)
    return value


def damaged(data: bytes, rng: random.Random) -> bytes:
    at = rng.randrange(len(data))
    return data[:at] + rng.randbytes(rng.randrange(3)) + data[at + rng.randrange(3):]


class RouteTest(ServeTest):
    def assert_fits(self, value, schema: dict):
        names = schema.get("type", list(JSON_TYPES))
        names = [names] if isinstance(names, str) else names
        self.assertIsInstance(value, tuple(JSON_TYPES[name] for name in names))
        for name in schema.get("required", []):
            self.assertIn(name, value)
        for name, member in schema.get("properties", {}).items():
            self.assert_fits(value.get(name), member)
        for item in value if "items" in schema else []:
            self.assert_fits(item, schema["items"])

    def test_each_route_answers_as_its_description_says(self):
        server = self.serve(self.scenario())
        for method, path, operation in routes_of(server):
            query, body = EXAMPLES.get(operation["operationId"], ("", None))
            with (self.subTest(operation["operationId"]),
                  server.request(method, path.replace("{id}", "1") + query, body) as reply):
                self.assertEqual(reply.status, 200)
                self.assertIn("default-src 'none'", reply.getheader("Content-Security-Policy"))
                self.assertEqual(reply.getheader("X-Content-Type-Options"), "nosniff")
                self.assertEqual(reply.getheader("Cache-Control"), "no-store")
                content = operation["responses"]["200"]["content"][reply.getheader("Content-Type")]
                if content["schema"]["type"] != "string":
                    self.assert_fits(json.load(reply), content["schema"])

    def test_each_route_refuses_other_sites_and_each_of_the_api_needs_the_token(self):
        server = self.serve(self.scenario())
        wrong = server.token[:-1] + ("0" if server.token[-1] != "0" else "1")
        for method, path, operation in routes_of(server):
            query, body = EXAMPLES.get(operation["operationId"], ("", None))
            path = path.replace("{id}", "1") + query
            self.assertEqual("security" not in operation, path.startswith("/api/"))
            for given in None, f"Bearer {wrong}", f"Bearer {server.token}0", "Bearer", server.token:
                text = server.api(method, path, body, 401 if path.startswith("/api/") else 200,
                                  {"Authorization": given})
                self.assertNotIn(server.token, str(text))
            for name, value in [("Origin", "http://example.org"), ("Origin", "null"),
                                ("Origin", "http://127.0.0.1:1"), ("Host", "example.org"),
                                ("Host", "localhost.example.org"), ("Host", "127.0.0.1.a.org"),
                                ("Host", "10.0.0.1"), ("Host", "")]:
                self.assertEqual(server.api(method, path, body, 403, {name: value})["field"], name)
        self.assertEqual(server.api("GET", "/api/faults", headers={"Origin": server.url}), [])
        self.assertEqual(server.api("GET", "/api/clock")["resets"], 0)
        with server.request("OPTIONS", "/api/faults", headers={"Origin": "http://a.org"}) as reply:
            self.assertFalse([name for name in reply.headers if name.startswith("Access-Control")])

    def test_a_server_for_other_machines_accepts_addresses_and_its_advertised_name(self):
        server = self.serve("--listen", "0.0.0.0", "--advertise", "kafka.test")
        self.assertRegex(server.url, r"^http://kafka\.test:\d+$")
        for host, status in [("Kafka.test:80", 200), ("10.0.0.1", 200), ("[fe80::1]:9", 200),
                             ("localhost", 200), ("other.test", 403)]:
            reply = exchange(server, f"GET / HTTP/1.1\r\nHost: {host}\r\n\r\n".encode())
            self.assertEqual(int(reply.split()[1]), status, host)

    def test_a_bad_request_is_told_its_field_and_what_was_expected(self):
        server = self.serve(self.scenario())
        for body, field, text in [(b'{"cut": {"from": ["broker-1" }}', "cut.from", "expected ']'"),
                                  (b'{"crash": "\xff"}', "crash", "UTF-8"),
                                  (b'{"crash": ' + b"[" * 60_000, "crash", "16 levels"),
                                  (b"[]", None, "a JSON object"),
                                  ({"crash": "broker-1", "for": "soon"}, "for", "soon")]:
            error = server.api("POST", "/api/faults", body, 400)
            self.assertEqual(error["field"], field)
            self.assertIn(text, error["error"])
        for path, field in [("/api/records", "topic"), ("/api/records?topic=a&last=-1", "last"),
                            ("/api/faults/x", "id"), ("/api/cluster?topic=a", "topic")]:
            self.assertEqual(server.api("GET", path, status=400)["field"], field)
        server.api("GET", "/api/nothing", status=404)
        self.assertIn("POST", server.api("GET", "/api/reset", status=405)["error"])

    def test_a_connection_carries_several_requests_with_any_framing(self):
        server = self.serve()
        with connect(server) as client:
            client.sendall(head(server, "POST /api/clock", "Transfer-Encoding: chunked")
                           + b'5\r\n{"spe\r\n6\r\ned":3}\r\n0\r\n\r\n'
                           + head(server, "POST /api/clock")
                           + head(server, "GET /api/clock", "Connection: close"))
            self.assertEqual(client.makefile("rb").read().count(b'"speed":3'), 3)

    def test_events_tell_of_a_fault_and_a_reset_and_end_with_the_session(self):
        server = self.serve(self.scenario())
        with server.request("GET", "/api/events") as stream:
            def data_of(name: str) -> dict:
                self.assertIn(f"event: {name}\n".encode(), stream)
                return json.loads(stream.readline().removeprefix(b"data: "))

            self.assertEqual(data_of("verdict")["violated"], [])
            server.api("POST", "/api/faults", {"crash": "broker-1", "for": "10ms"})
            self.assertIn("broker-1", data_of("fault_began")["line"])
            data_of("fault_ended")
            server.api("POST", "/api/reset")
            self.assertEqual(data_of("reset"), {"resets": 1})
            server.api("POST", "/api/faults", {"pause": "broker-2"})
            self.assertIn("broker-2", data_of("fault_began")["line"])
            server.stop()
            self.assertTrue(stream.read().endswith(b"event: end\ndata: {}\n\n"))


class HostileTest(ServeTest):
    def assert_unharmed(self, server):
        """Ends the session, which must have a verdict that replays, and the token in no file."""
        server.api("DELETE", "/api/faults")
        server.process.terminate()
        text, _ = server.process.communicate()
        self.assertIn(server.process.returncode, (0, 1, 2, IDLE_FAULT))
        server.run = self.folder / "latest"  # There may have been a reset.
        self.assert_replays(server, json.loads(text))
        files = [each for each in self.folder.rglob("*") if each.is_file()]
        self.assertIn("session.bin", [each.name for each in files])
        for data in text, assize("log", server.run).stdout.encode(), *map(Path.read_bytes, files):
            self.assertNotIn(server.token.encode(), data)

    def test_no_endless_request_is_read_to_its_end(self):
        server = self.serve()
        block = b"f" * (1 << 20)
        chunked = head(server, "POST /api/faults", "Transfer-Encoding: chunked")
        for beginning in (head(server, "POST /api/faults", f"Content-Length: {1 << 30}"),
                          chunked, chunked + b"40000000\r\n", b"GET / HTTP/1.1\r\nHost: "):
            with self.subTest(beginning), connect(server) as client:
                client.sendall(beginning + block)
                server.api("GET", "/api/cluster")
                self.assertEqual(int(client.recv(100).split()[1]), 413)
                with self.assertRaises(OSError):
                    for _ in range(1024):
                        client.sendall(block)
        bomb = gzip.compress(b"{" + b" " * (30 << 20) + b"}")
        server.api("POST", "/api/clock", bomb, 400, {"Content-Encoding": "gzip"})
        page = server.api("GET", "/", headers={"Range": "bytes=0-" + ",0-" * 2500})
        self.assertEqual(page, server.api("GET", "/", headers={"Accept-Encoding": "br"}))
        self.assert_unharmed(server)

    def test_stalled_clients_neither_lock_out_another_nor_delay_the_end(self):
        server = self.serve(self.scenario())
        never = json.dumps({"until": {"group": "g", "members": 1}, "timeout": "1h"}).encode()
        wait = head(server, "POST /api/wait", f"Content-Length: {len(never)}") + never
        waiting = self.enterContext(connect(server))
        waiting.sendall(head(server, "GET /api/clock") + wait)
        self.assertIn(b" 200 ", waiting.recv(100))
        stalls = [b"", b"GET / HT", head(server, "POST /api/faults", "Content-Length: 9"), wait,
                  head(server, "GET /api/events"), head(server, "GET /api/openapi.json") * 60]
        for stall in stalls * 5 + stalls[:2] * 150:
            self.enterContext(connect(server)).sendall(stall)
        fault = server.api("POST", "/api/faults", {"crash": "broker-3"})
        self.assertEqual(fault["state"], "active")
        self.assert_unharmed(server)
        self.assertIn(b"the session has ended", waiting.makefile("rb").read())

    def test_a_reader_that_makes_room_for_others_is_not_told_that_the_session_ended(self):
        server = self.serve(self.scenario())
        with server.request("GET", "/api/events") as stream:
            for _ in range(256):
                other = self.enterContext(connect(server))
                other.sendall(head(server, "GET /api/clock"))
                self.assertIn(b" 200 ", other.recv(100))
            self.assertNotIn(b"event: end", stream.read())
        server.stop()

    def test_a_fuzzer_gets_no_internal_error_and_the_session_replays(self):
        rng = random.Random(int(os.environ.get("ASSIZE_FUZZ_SEED", 44)))
        server = self.serve(self.scenario())
        faults = [tomllib.loads(each["example"]) for each in server.api("GET", "/api/actions")]
        waits = [{"until": each} for each in ("healthy", {"group": "g", "members": 0},
                                              {"fault": 1, "hits": 1}, {"event": "fault_began"})]
        statuses = []

        def send(method: str, path: str, body=None):
            with server.request(method, path, body) as reply:
                statuses.append(reply.status)
                self.assertLess(reply.status, 500, (method, path, body))
                if reply.status != 200:
                    self.assertEqual(list(json.load(reply)), ["error", "field"])

        for method, path, operation in routes_of(server) * 8:
            odd = {each["name"]: str(rng.choice(ODD_VALUES))[:99]
                   for each in operation.get("parameters", [])}
            path = path.replace("{id}", urllib.parse.quote(odd.pop("id", "")))
            body = rng.randbytes(9) if method == "POST" else None
            send(method, f"{path}?{urllib.parse.urlencode(odd)}", body)
            request = head(server, f"{method} {path}", "Content-Length: 3") + b"[1]"
            self.assertNotIn(b"HTTP/1.1 500", exchange(server, damaged(request, rng)))
            exchange(server, rng.randbytes(200) + b"\r\n\r\n")
        for fault in faults:
            for _ in range(12):
                send("POST", "/api/faults", mutated(fault, rng))
            send("POST", "/api/faults", damaged(json.dumps(fault).encode(), rng))
            send("DELETE", "/api/faults")
            wait = mutated(rng.choice(waits), rng)
            send("POST", "/api/wait", wait | {"timeout": "1ms"} if isinstance(wait, dict) else wait)
            send("POST", "/api/clock", mutated({"speed": 1, "paused": False}, rng))
            send("POST", "/api/clock", {"speed": 1, "paused": False})
        self.assertGreater(min(statuses.count(200), statuses.count(400)), 100)
        self.assert_unharmed(server)


class StartTest(ServeTest):
    def test_a_command_inherits_no_socket_and_no_change_of_signals(self):
        probe = ["sh", "-c", "grep -E '^Sig(Blk|Ign)' /proc/self/status; "
                             "ls -l /proc/self/fd/ </dev/null | grep -cE 'socket|eventfd'"]
        alone = subprocess.run(probe, capture_output=True, text=True, check=False)
        served = assize("serve", "-q", "--port", 0, "--out", self.folder, "--", *probe)
        self.assertIn(alone.stdout, served.stdout)

    def test_the_port_can_be_chosen_and_one_in_use_is_named(self):
        port = urllib.parse.urlsplit((first := self.serve()).url).port
        refused = assize("serve", "--port", 0, "--http", port, "--out", self.folder)
        self.assertEqual(refused.returncode, 74)
        self.assertIn(f"cannot listen on port {port}", refused.stderr)
        first.stop()
        second = self.serve("--http", port)
        self.assertEqual(second.url, first.url)
        self.assertNotEqual(second.token, first.token)

    def test_the_browser_gets_a_private_file_in_place_of_the_token(self):
        browser = self.folder / "browser"
        os.mkfifo(opened := self.folder / "opened")
        browser.write_text(f'#!/bin/sh\necho "$@" >{opened}\n')
        browser.chmod(0o700)
        with mock.patch.dict(os.environ, BROWSER=str(browser)):
            server = self.serve("--open")
        file = Path(opened.read_text().strip())
        self.assertIn(server.page, file.read_text())
        self.assertEqual(file.parent.stat().st_mode & 0o077, 0)
        server.stop()
        self.assertFalse(file.exists())


if __name__ == "__main__":
    unittest.main()
