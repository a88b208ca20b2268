"""This mock of a CRM keeps the phone number with the highest version for each contact."""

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
    def do_PUT(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        execute("INSERT INTO contacts VALUES (?1, ?2, ?3) ON CONFLICT (id) "
                "DO UPDATE SET version = ?2, phone = ?3 WHERE version < ?2",
                body["id"], body["version"], body["phone"])
        self.answer("ok\n")

    def do_GET(self) -> None:
        rows = execute("SELECT id, phone FROM contacts")
        self.answer("".join(f"{contact}|{phone}\n" for contact, phone in rows))

    def answer(self, text: str) -> None:
        self.send_response(200)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())


execute("CREATE TABLE IF NOT EXISTS contacts (id int PRIMARY KEY, version int, phone int)")
ThreadingHTTPServer(("127.0.0.1", 8472), Handler).serve_forever()
