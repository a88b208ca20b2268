"""This mock of a payment provider makes one charge for each idempotency key."""

import json
import os
import sqlite3
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any


def execute(statement: str, *values: object) -> list[Any]:
    path = os.path.join(os.environ["ASSIZE_SERVICE_DIR"], "state.db")
    with closing(sqlite3.connect(path)) as database, database:
        return database.execute(statement, values).fetchall()


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        execute("INSERT OR IGNORE INTO charges VALUES (?, ?, ?)",
                self.headers["Idempotency-Key"], body["id"], body["amount"])
        self.answer("ok\n")

    def do_GET(self) -> None:
        self.answer("".join(f"{row[0]}\n" for row in execute("SELECT id FROM charges")))

    def answer(self, text: str) -> None:
        self.send_response(200)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())


execute("CREATE TABLE IF NOT EXISTS charges (key text PRIMARY KEY, id int, amount int)")
ThreadingHTTPServer(("127.0.0.1", 8471), Handler).serve_forever()
