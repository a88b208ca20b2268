"""Two of these workers lease refund jobs for 30 seconds each, and book the refunds.

The buggy version finishes a job without a check that it still holds the lease. If it stalls for
longer than the lease, both workers book the refund. The twin checks its token in the transaction.
"""

import os
import time
import uuid

import pymysql

BUG = os.environ.get("SYSTEM_BUG") == "1"


def connect() -> pymysql.Connection:
    return pymysql.connect(host=os.environ["DB_HOST"], port=int(os.environ["DB_PORT"]),
                           user="root", database="app", read_timeout=20)


def work(database: pymysql.Connection) -> None:
    cursor, token = database.cursor(), uuid.uuid4().hex
    cursor.execute("UPDATE jobs SET token = %s, leased_until = NOW() + INTERVAL 30 SECOND "
                   "WHERE NOT done AND leased_until < NOW() ORDER BY id LIMIT 1", [token])
    cursor.execute("SELECT id FROM jobs WHERE token = %s", [token])
    job = cursor.fetchone()
    database.commit()
    if job is None:
        time.sleep(3)
        return
    time.sleep(0.5)  # This stands for the calculation of the refund.
    if BUG:
        cursor.execute("UPDATE jobs SET done = TRUE WHERE id = %s", job)
        owned = True
    else:
        owned = cursor.execute("UPDATE jobs SET done = TRUE WHERE token = %s", [token]) == 1
    if owned:
        cursor.execute("INSERT INTO refunds VALUES (%s)", job)
    database.commit()


while True:
    try:
        with connect() as connection:
            while True:
                work(connection)
    except (pymysql.Error, OSError):
        time.sleep(1)  # An unfinished job is taken again when its lease ends.
